// topics produce: writes lines from standard input or a file to a topic.
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { addAbortSignal } from 'node:stream';
import { KAFKA_INTERNAL_TOPICS } from '../../model/queries/internal-topics.js';
import { isStaging, isCompacted } from '../../model/queries/topics.js';
import { effectiveTopicSetting, withTopicDefaults } from '../../model/queries/topic-settings.js';
import { AppError } from '../../errors/app-error.js';
import { disableMaxListenersWarning, whenAborted } from '../../util/signals.js';
import { createAdmin } from '../../kafka/live.js';
import type { TopicState } from '../../model/observed.js';
import { DATA_REQUEST_MS, Retrier } from '../../run/transfer.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../run/options.js';
import { readBrokerConfigs, requireTopic, withKafkaAdmin, type KafkaAdminContext } from '../../run/kafka-context.js';
import { produceError } from './produce/failure.js';
import type { InputFormat } from './produce/input.js';
import { ALL_LINES, parseLinesFlag } from './produce/line-ranges.js';
import { produceLines } from './produce/lines.js';
import type { ProduceContext } from './produce/find-records.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import { systemClock } from '../../util/clock.js';

export interface ProduceOptions extends FlowOptions, InputFormat {
  readonly topic: string;
  /** Null reads standard input. */
  readonly file: string | null;
  readonly partition: number | null;
  /** The value of --lines; null selects all lines. */
  readonly lines: string | null;
}

export interface ProduceResult {
  readonly topic: string;
  /** Number of records that all in-sync replicas have acknowledged. */
  readonly acknowledged: number;
}

/** After Ctrl-C, the current round gets this long to finish, so that the outcome of every line is known. */
const INTERRUPT_GRACE_MS = 10_000;

/** @throws AppError USAGE for an invalid line, TOPIC_FAILED or INTERRUPTED; each says which lines are stored */
export async function produceToTopic(options: ProduceOptions): Promise<Outcome<ProduceResult>> {
  const { topic, file, keySeparator } = options;
  if (keySeparator === '') throw new AppError('USAGE', '--key-separator is empty.', { todo: ['For example: --key-separator :'] });
  if (file !== null && (await stat(file).catch(() => null))?.isDirectory() !== false)
    throw new AppError('USAGE', `${file} is not a file.`, {
      where: { file },
      todo: ['Check the path, or omit it to read standard input.'],
    });
  const lines = options.lines === null ? ALL_LINES : await parseLinesFlag(options.lines);
  const requests = new AbortController();
  let graceMs = 0;
  options.signal.throwIfAborted();
  whenAborted(options.signal, () => setTimeout(() => requests.abort(options.signal.reason), graceMs).unref());
  return withKafkaAdmin({ ...options, signal: disableMaxListenersWarning(requests.signal) }, async (context) => {
    const produceContext = await produceContextOf(requireWritableTopic(options, context), context);
    const input = addAbortSignal(options.signal, file === null ? process.stdin : createReadStream(file));
    // The stream can fail before it is read, and reading it then reports the error.
    input.on('error', () => undefined);
    graceMs = INTERRUPT_GRACE_MS;
    const report = await produceLines(input, { ...options, lines }, produceContext, options.signal).finally(() => input.destroy());
    if (report.failures.length > 0) throw await produceError(topic, report, options.signal.aborted);
    return successOutcome(context.cluster.name, { topic, acknowledged: report.acknowledged });
  });
}

async function produceContextOf(state: TopicState, context: KafkaAdminContext): Promise<ProduceContext> {
  const { resolved, facts, metadata, live } = context;
  const configs = await readBrokerConfigs(context.admin, resolved, facts, metadata);
  const [configured = state] = withTopicDefaults({ ...metadata, topics: [state] }, configs).topics;
  const maxBytes = effectiveTopicSetting(configured, 'max.message.bytes');
  const topic = {
    name: state.name,
    partitions: state.partitions.length,
    maxBytes: maxBytes === '' ? Infinity : Number(maxBytes),
    isCompacted: isCompacted({ ...configured.inherited, ...configured.config }),
  };
  const admin = createAdmin(resolved, live, DATA_REQUEST_MS, metadata);
  return { topic, admin, retrier: new Retrier(admin, live.signal, systemClock), clock: systemClock, signal: live.signal };
}

function requireWritableTopic({ topic, partition }: ProduceOptions, { cluster, metadata, resolved }: KafkaAdminContext): TopicState {
  const state = requireTopic(topic, metadata);
  featureResourcesOf(resolved).requireWritesAllowed(topic);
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
