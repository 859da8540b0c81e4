// topics produce: writes lines from standard input or a file to a topic.
import { randomInt } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { addAbortSignal } from 'node:stream';
import { KAFKA_INTERNAL_TOPICS } from '../../cluster/internal-topics.js';
import { isStaging } from '../../cluster/staging.js';
import { isCompacted } from '../../cluster/topics.js';
import { AppError } from '../../errors/app-error.js';
import { pluralize } from '../../errors/format.js';
import { errorMessageOf } from '../../errors/reason.js';
import { openProducer } from '../../kafka/live.js';
import type { TopicState } from '../../model/observed.js';
import { CHECK_BROKER_REMEDY } from '../../wire/dial.js';
import type { OutgoingRecord, RecordProducer } from '../../wire/kafka-4/producer.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { requireTopic, withKafkaAdmin, type KafkaAdminContext } from './kafka-context.js';
import { linesOf, parseInputLine, type InputFormat } from './produce-input.js';

export interface ProduceOptions extends FlowOptions, InputFormat {
  readonly topic: string;
  /** Null reads standard input. */
  readonly file: string | null;
  readonly partition: number | null;
}

export interface ProduceResult {
  readonly topic: string;
  /** Number of records that all in-sync replicas have acknowledged. */
  readonly acknowledged: number;
}

/** @throws AppError USAGE for an invalid line, TOPIC_FAILED if a broker rejects records; both say how many were written before */
export async function produceToTopic(options: ProduceOptions): Promise<Outcome<ProduceResult>> {
  const { topic, file, keySeparator } = options;
  if (keySeparator === '') throw new AppError('USAGE', '--key-separator is empty.', { todo: ['For example: --key-separator :'] });
  if (file !== null && (await stat(file).catch(() => null))?.isDirectory() !== false)
    throw new AppError('USAGE', `${file} is not a file.`, {
      where: { file },
      todo: ['Check the path, or omit it to read standard input.'],
    });
  return withKafkaAdmin(options, async (context) => {
    const state = requireWritableTopic(options, context);
    const producer = await openProducer(context.resolved, context.live, context.metadata).catch((error: unknown) => {
      throw new AppError('WIRE_FAILED', `Could not connect to the brokers: ${errorMessageOf(error)}`, { todo: [CHECK_BROKER_REMEDY] });
    });
    try {
      const input = addAbortSignal(options.signal, file === null ? process.stdin : createReadStream(file));
      return successOutcome(context.cluster.name, { topic, acknowledged: await sendAll(input, state, producer, options) });
    } finally {
      await producer.close();
    }
  });
}

function requireWritableTopic({ topic, partition }: ProduceOptions, { cluster, metadata }: KafkaAdminContext): TopicState {
  const state = requireTopic(topic, metadata);
  if (KAFKA_INTERNAL_TOPICS.has(topic) || cluster.topics.some(({ name, internal }) => internal && name === topic))
    throw new AppError('DATA_REFUSED', `The cluster uses ${topic} itself, so nothing was written.`, { todo: ['Choose another topic.'] });
  if (isStaging(state))
    throw new AppError('DATA_REFUSED', `${topic} is being restored, so nothing was written.`, {
      todo: ['Finish the restore first, by running it without --staging.'],
    });
  if (partition !== null && partition >= state.partitions.length)
    throw new AppError('USAGE', `${topic} has no partition ${partition}.`, {
      todo: [`Use a partition from 0 to ${state.partitions.length - 1}.`],
    });
  return state;
}

async function sendAll(
  input: AsyncIterable<Buffer>,
  topic: TopicState,
  producer: RecordProducer,
  options: ProduceOptions,
): Promise<number> {
  const { partitionerFor } = await import('../../wire/kafka-4/producer.js');
  const partitionOfKey = partitionerFor(topic.partitions.length);
  const needsKeys = isCompacted({ ...topic.inherited, ...topic.config });
  let [acknowledged, lineNumber, nextPartition] = [0, 0, randomInt(topic.partitions.length)];
  const toRecord = (line: Buffer): OutgoingRecord | null => {
    const record = parseInputLine(line, options);
    if (record === null) return null;
    // On Kafka 0.8, a record without a key would stop the log cleaner.
    if (needsKeys && record.key === null) throw new Error('it has no key, but the topic is compacted');
    const partition = options.partition ?? (record.key === null ? nextPartition++ % topic.partitions.length : partitionOfKey(record.key));
    return { ...record, partition, time: record.time ?? Date.now() };
  };
  const send = async (records: readonly OutgoingRecord[]): Promise<void> => {
    if (records.length === 0) return;
    await producer.send(topic.name, records).catch((cause: unknown) => {
      const problem = `Could not write to ${topic.name}: ${errorMessageOf(cause).replace(/\.$/, '')}. The first ${pluralize(acknowledged, 'record')} were acknowledged, and up to ${records.length} more may have been written.`;
      throw new AppError('TOPIC_FAILED', problem, { todo: ['Fix the cause, then send the remaining lines.'], cause });
    });
    acknowledged += records.length;
  };
  let records: OutgoingRecord[] = [];
  try {
    for await (const lines of linesOf(input)) {
      for (const line of lines) {
        const record = toRecord(line);
        if (record !== null) records.push(record);
        lineNumber += 1;
      }
      await send(records);
      records = [];
    }
  } catch (cause) {
    if (cause instanceof AppError || options.signal.aborted) throw cause;
    await send(records);
    const problem = `Cannot use line ${lineNumber + 1}: ${errorMessageOf(cause)}. The ${pluralize(acknowledged, 'record')} before it were acknowledged.`;
    throw new AppError('USAGE', problem, {
      todo: [`Correct the line, then send the input from there on: tail -n +${lineNumber + 1}`],
      cause,
    });
  }
  return acknowledged;
}
