// Schema of the `streaming` section: the page-view producer and the calculator that ranks pages.
import { z } from 'zod';
import { INVENTORY_DEFAULTS } from '../build/defaults.js';
import * as fields from './fields.js';
import { validatedStringSchema, memorySchema } from './shared.js';
import { validateTimeZone } from '../build/time-zone.js';
import { hotListFields } from './hot-list.js';

const { FIELD_PATTERNS } = fields;

const topic = (description: string, fallback: string) =>
  validatedStringSchema(fields.validateTopicName, description, { pattern: FIELD_PATTERNS.topic, default: fallback }).optional();
const duration = (description: string, fallback: string) =>
  validatedStringSchema(fields.validateDuration, description, { pattern: FIELD_PATTERNS.duration, default: fallback }).optional();

const count = (description: string, fallback: number, max = 1_000_000) =>
  z.int().min(1).max(max).meta({ description, default: fallback }).optional();
const weight = (description: string, fallback: number) =>
  z.number().min(-1_000_000).max(1_000_000).meta({ description, default: fallback }).optional();

const range = (bound: z.ZodType<number>, description: string, fallback: readonly [number, number]) =>
  z.array(bound).length(2).meta({ description, default: fallback }).optional();
/** The calculator job treats a record with more clicks than this as malformed. */
const MAX_CLICKS = 1_000_000_000;
const MAX_STAY_MINUTES = 1_000_000;

const producer = z
  .strictObject({
    topic: topic('Topic that the producer writes page-view events to.', INVENTORY_DEFAULTS.producer.topic),
    samples: z
      .boolean()
      .meta({
        description:
          'Whether the producer generates events. By default it does, unless the calculator reads access logs or JSON from that topic. Without samples, "fams-ops feed" still works.',
      })
      .optional(),
    every: duration("Interval between the producer's batches of events.", INVENTORY_DEFAULTS.producer.every),
    messages: range(
      z.int().min(0).max(1_000_000),
      'Number of events in each batch of the producer, as [min, max], inclusive.',
      INVENTORY_DEFAULTS.producer.messages,
    ),
    pages: count('Number of distinct pages in the generated events (page1, page2, ...).', INVENTORY_DEFAULTS.producer.pages),
    clicks: range(
      z.int().min(0).max(MAX_CLICKS),
      'Number of clicks per generated event, as [min, max], inclusive.',
      INVENTORY_DEFAULTS.producer.clicks,
    ),
    stay: range(
      z.number().min(0).max(MAX_STAY_MINUTES),
      'Time spent on the page per generated event, in minutes, as [min, max].',
      INVENTORY_DEFAULTS.producer.stay,
    ),
    likes: z
      .array(z.int().min(0).max(1_000_000))
      .length(3)
      .meta({
        description: 'Relative frequencies of the like values -1, 0 and 1 in the generated events.',
        default: INVENTORY_DEFAULTS.producer.likes,
      })
      .optional(),
    seed: z
      .int()
      .nullable()
      .meta({
        description: 'Random seed of the producer. The same seed generates the same events. If null, the events differ on each start.',
      })
      .optional(),
  })
  .meta({ description: 'Settings for the producer, which generates page-view events.' });

const calculator = z
  .strictObject({
    topic: topic('Topic that the calculator reads page-view events from.', INVENTORY_DEFAULTS.calculator.topic),
    ...hotListFields,
    interval: duration(
      'Batch interval of the calculator. Each batch must be processed within this time.',
      INVENTORY_DEFAULTS.calculator.interval,
    ),
    top: count('Number of pages in the hot list.', INVENTORY_DEFAULTS.calculator.top, 1000),
    weights: z
      .strictObject({
        clicks: weight('Weight of one click in the popularity score.', INVENTORY_DEFAULTS.calculator.weights.clicks),
        stay: weight('Weight of one minute on the page in the popularity score.', INVENTORY_DEFAULTS.calculator.weights.stay),
        like: weight('Weight of one like in the popularity score.', INVENTORY_DEFAULTS.calculator.weights.like),
      })
      .meta({ description: 'Weights of clicks, minutes on the page and likes in the popularity score.' })
      .optional(),
    zone: validatedStringSchema(
      validateTimeZone,
      'Time zone that determines when the daily hot list starts a new day: a region such as Asia/Shanghai, or an offset such as +08:00.',
      { default: INVENTORY_DEFAULTS.calculator.zone },
    ).optional(),
    output: topic('Topic that the calculator publishes the hot list to.', INVENTORY_DEFAULTS.calculator.output),
    cores: count("Total number of cores for the calculator's executors.", INVENTORY_DEFAULTS.calculator.cores, 1024),
    driverMemory: memorySchema("Heap size of the calculator's Spark driver.", INVENTORY_DEFAULTS.calculator.driverMemory),
    executorMemory: memorySchema("Heap size of each of the calculator's Spark executors.", INVENTORY_DEFAULTS.calculator.executorMemory),
    maxRatePerPartition: count(
      'Maximum number of records per second that the calculator reads from each partition. It limits the batch size while there is a backlog.',
      INVENTORY_DEFAULTS.calculator.maxRatePerPartition,
      100_000_000,
    ),
  })
  .meta({ description: 'Settings for the calculator, the Spark application that ranks pages by popularity.' });

export const streamingSchema = z
  .strictObject({ producer: producer.optional(), calculator: calculator.optional() })
  .meta({ description: 'Settings for the streaming jobs that "fams-ops launch" starts.' });

export type StreamingSection = z.output<typeof streamingSchema>;
