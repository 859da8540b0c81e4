// Parses the responses of Connect's REST API and of the fams-ops extension.
import { z } from 'zod';
import type { ConfigValidation, ConnectorOffset, DeployedConnector, ReportedState, TaskActivity } from '../model/admin.js';
import { shortenError } from '../model/root-cause.js';
import type { ConnectorConfig } from '../model/settings.js';
import { tryParseJson } from '../../../util/json.js';

/** Connect accepts null as a value. */
export const configSchema: z.ZodType<ConnectorConfig> = z.record(
  z.string(),
  z
    .string()
    .nullable()
    .transform((value) => value ?? ''),
);

const reported = z.object({
  state: z.string(),
  worker_id: z.string().nullish(),
  trace: z.string().nullish(),
  version: z.string().nullish(),
});

const reportedState = ({ state, worker_id: worker, trace, version }: z.output<typeof reported>): ReportedState => ({
  state,
  worker: worker ?? null,
  trace: trace ?? null,
  ...(typeof version === 'string' && { version }),
});

const connector = z.object({
  info: z.object({ name: z.string(), config: configSchema }),
  status: z.object({ type: z.string().nullish(), connector: reported, tasks: z.array(reported.extend({ id: z.number() })) }),
});

export const connectorsSchema: z.ZodType<readonly DeployedConnector[]> = z.record(z.string(), connector).transform((all) =>
  Object.values(all)
    .map(({ info, status }) => ({
      ...info,
      type: status.type ?? 'unknown',
      ...reportedState(status.connector),
      tasks: status.tasks.map((task) => ({ id: task.id, ...reportedState(task) })),
    }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1)),
);

const result = z.object({ name: z.string(), errors: z.array(z.string().nullable()) });

export const validationSchema: z.ZodType<ConfigValidation> = z
  .object({ configs: z.array(z.object({ definition: z.object({ name: z.string() }).nullish(), value: result.nullish() })) })
  .transform(({ configs }) => ({
    errors: configs.flatMap(({ value }) => value?.errors.map((message) => ({ key: value.name, message: message ?? 'is invalid' })) ?? []),
    knownKeys: configs.flatMap(({ definition }) => definition?.name ?? []),
  }));

const pluginData = z.record(z.string(), z.unknown()).nullable();

export const offsetsSchema: z.ZodType<readonly ConnectorOffset[]> = z
  .object({ offsets: z.array(z.object({ partition: pluginData, offset: pluginData })) })
  .transform(({ offsets }) => offsets);

export const topicsSchema: z.ZodType<readonly string[]> = z
  .record(z.string(), z.object({ topics: z.array(z.string()) }))
  .transform((all) => Object.values(all).flatMap(({ topics }) => topics));

export const activitySchema: z.ZodType<readonly TaskActivity[]> = z.array(
  z.object({
    connector: z.string(),
    task: z.number(),
    records: z.number().nullable(),
    idleMs: z.number(),
    failureAgesMs: z.array(z.number()),
    failure: z.string().nullable(),
    retrying: z.object({ errors: z.number(), ageMs: z.number(), trace: z.string() }).nullable(),
    sending: z.object({ topic: z.string(), waitedMs: z.number() }).nullable(),
    lagByMinute: z.array(z.number()),
    committed: z.number(),
    runningMs: z.number(),
    starting: z.boolean(),
    warning: z.string().nullable(),
    unpublished: z.array(z.string()).exactOptional(),
    readAgeMs: z.number().nullable(),
    offsetAgeMs: z.number().nullable(),
    saturatedBytesPerSecond: z.number().nullable().exactOptional(),
    uncommitted: z.array(
      z.object({
        topic: z.string(),
        partition: z.number(),
        offset: z.number(),
        end: z.number().default(0),
        isSkipped: z.boolean().default(false),
        ageMs: z.number(),
        rereads: z.number(),
      }),
    ),
    committedBeforeFailure: z.number(),
    repeats: z.number(),
    heldBack: z.enum(['repeats', 'crashes', 'suspect']).nullable(),
    rejectedInARow: z.number(),
    rejection: z.string().nullable(),
    rejected: z
      .object({ dropped: z.number(), deadLettered: z.number(), deleted: z.number().default(0), droppedAgeMs: z.number() })
      .nullable()
      .default(null),
  }),
);

/** Null if the text is not JSON of that shape. */
export const parseResponse = <T>(schema: z.ZodType<T>, text: string): T | null => schema.safeParse(tryParseJson(text)).data ?? null;

/** The message of an error response, in one line. The web server's own errors are HTML pages. */
export const errorMessageIn = (text: string): string =>
  shortenError(parseResponse(z.object({ message: z.string() }), text)?.message ?? /<title>(.*)<\/title>/.exec(text)?.[1] ?? text);
