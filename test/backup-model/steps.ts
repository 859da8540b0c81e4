// The steps of a history, and their generators. Every step is valid in every state, so that fast-check can drop any of them.
import * as fc from 'fast-check';

export const REPARTITION_TOPIC = 'counter-counts-repartition';
export const COMPACTED_TOPIC = 'accounts';
export type TopicName = 'orders' | typeof COMPACTED_TOPIC | typeof REPARTITION_TOPIC;

interface OnTopic {
  readonly topic: TopicName;
}

interface OnPartition extends OnTopic {
  /** Modulo the number of partitions; 0 if absent. */
  readonly partition?: number;
}

/** Client and broker events. */
export type ClusterStep =
  | (OnPartition & {
      readonly do: 'produce';
      /** The keys of each batch, as in `ab c`. In a compacted topic, a capital letter is a tombstone. */
      readonly keys: string;
      readonly transaction?: 'committed' | 'aborted' | 'open';
      /** `large`: four more batches of 900 kB. `future`: the first record has a timestamp from a fast clock. */
      readonly oddity?: 'large' | 'future';
    })
  | (OnTopic & { readonly do: 'end-transactions'; readonly as: 'committed' | 'aborted' })
  | (OnPartition & { readonly do: 'delete-records' | 'commit'; readonly percent: number })
  | (OnPartition & { readonly do: 'unclean-election' | 'cold-copy'; readonly batches: number; readonly keys: string })
  /** Produces, then cleans before and after delete.retention.ms, which removes tombstones. */
  | (OnTopic & { readonly do: 'clean-twice'; readonly keys: string })
  /** `clean` is compaction or retention. `purge` is what Kafka Streams does. */
  | (OnTopic & { readonly do: 'clean' | 'purge' | 'delete-topic' | 'recreate' | 'add-partition' | 'move-leaders' })
  | { readonly do: 'restart' }
  | { readonly do: 'wait'; readonly hours: number };

export interface BackupStep {
  readonly do: 'backup';
  readonly only?: TopicName;
  readonly exclude?: TopicName;
  readonly keepHours?: number;
  readonly verify?: true;
  readonly allowDataLoss?: true;
  readonly killAt?: number;
  readonly timeoutAt?: number;
  readonly unreadable?: OnTopic & { readonly what: 'configs' | 'partition' | 'groups' | 'group' | 'restores' };
  readonly during?: { readonly request: number; readonly steps: readonly ClusterStep[] };
}

export interface RestoreStep extends OnTopic {
  readonly do: 'restore';
  /** `deleted` and `emptied` restore in place, after that has happened to the topic. */
  readonly into: 'deleted' | 'emptied' | 'existing' | 'another';
  /** How far into the history so far, in percent of its steps. */
  readonly until?: number;
  readonly staging?: true;
  readonly killAt?: number;
  readonly timeoutAt?: number;
}

export interface DamageStep {
  readonly do: 'damage';
  readonly file: 'data' | 'manifest' | 'identity';
  readonly how: 'remove' | 'shorten' | 'flip';
  /** Modulo the number of such files. */
  readonly index: number;
}

export type Step =
  | ClusterStep
  | BackupStep
  | RestoreStep
  | DamageStep
  /** Runs the last restore again. `inFull` drops its --until and --staging. */
  | { readonly do: 'restore-again'; readonly inFull?: true }
  | { readonly do: 'set-local-clock'; readonly hoursAhead: number };

export interface History {
  /** `foreign` is a cluster that is read with --bootstrap-server. */
  readonly cluster: 'kafka-4' | 'foreign' | 'kafka-0.8';
  readonly topics: readonly TopicName[];
  readonly partitions: number;
  /** Whether retention.ms and a short delete.retention.ms come from broker defaults. */
  readonly inherits: boolean;
  readonly steps: readonly Step[];
}

export const weighted = <T>(...choices: readonly (readonly [number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> =>
  fc.oneof(...choices.map(([weight, arbitrary]) => ({ weight, arbitrary })));

/** Fields that are present once in `times`, and shrink to absent. */
export const oneIn = <T extends object>(times: number, fields: fc.Arbitrary<T>): fc.Arbitrary<Partial<T>> =>
  fc.oneof({ withCrossShrink: true }, { weight: times - 1, arbitrary: fc.constant({}) }, { weight: 1, arbitrary: fields });

const merged = <A extends object, B extends object>(a: fc.Arbitrary<A>, b: fc.Arbitrary<B>): fc.Arbitrary<A & B> =>
  fc.tuple(a, b).map(([first, second]) => ({ ...first, ...second }));

export const withOptions = <T extends object>(step: fc.Arbitrary<T>, ...options: readonly fc.Arbitrary<Partial<T>>[]): fc.Arbitrary<T> =>
  options.reduce<fc.Arbitrary<T>>(merged, step);

const { constantFrom: oneOf, record } = fc;
export const upTo = (max: number): fc.Arbitrary<number> => fc.noBias(fc.integer({ min: 1, max }));
export const keys = oneOf('a', 'a b', 'ab c', 'A b', 'c d e', 'B C a', 'abc de a b', 'd D f', 'abc abc def def abc def abc def');

function clusterSteps(topic: fc.Arbitrary<TopicName>, isDuringRun: boolean): fc.Arbitrary<ClusterStep> {
  const partition = oneOf(0, 0, 1, 2);
  const betweenRuns = isDuringRun ? 0 : 1;
  const produce = withOptions<ClusterStep & { do: 'produce' }>(
    record({ do: oneOf('produce'), topic, partition, keys }),
    oneIn(4, record({ transaction: oneOf('committed', 'aborted', 'open') })),
    oneIn(16, record({ oddity: oneOf('future') })),
    oneIn(150, record({ oddity: oneOf('large') })),
  );
  return weighted<ClusterStep>(
    [30, produce],
    [2, record({ do: oneOf('end-transactions'), topic, as: oneOf('committed', 'aborted') })],
    [isDuringRun ? 25 : 6, record({ do: oneOf('clean'), topic })],
    [4, record({ do: oneOf('delete-records'), topic, partition, percent: oneOf(100, 30, 60) })],
    [4, record({ do: oneOf('unclean-election'), topic, partition, batches: upTo(4), keys: fc.oneof(oneOf(''), keys, keys) })],
    [6, record({ do: oneOf('delete-topic', 'recreate', 'add-partition', 'move-leaders'), topic })],
    [2 * betweenRuns, record({ do: oneOf('cold-copy'), topic, partition, batches: upTo(4), keys })],
    [6 * betweenRuns, record({ do: oneOf('commit'), topic, partition, percent: oneOf(100, 0, 30, 60) })],
    [4 * betweenRuns, record({ do: oneOf('clean-twice'), topic, keys: oneOf('', 'A c', 'B C d') })],
    [2 * betweenRuns, record({ do: oneOf('purge'), topic })],
    [betweenRuns, record({ do: oneOf('restart') })],
    [6 * betweenRuns, record({ do: oneOf('wait'), hours: oneOf(2, 0.11, 50, 200) })],
  );
}

function steps(topic: fc.Arbitrary<TopicName>): fc.Arbitrary<Step> {
  // The new values lie several fetches beyond the end offsets that the run has read.
  const overwriteAndClean = topic.map((name): readonly ClusterStep[] => [
    { do: 'produce', topic: name, keys: 'g h i abc def j' },
    { do: 'clean', topic: name },
  ]);
  const events = weighted<readonly ClusterStep[]>(
    [3, fc.array(clusterSteps(topic, true), { minLength: 1, maxLength: 4 })],
    [1, overwriteAndClean],
  );
  const backup = withOptions<BackupStep>(
    record({ do: oneOf('backup') }),
    oneIn(8, fc.oneof(record({ only: topic }), record({ exclude: topic }))),
    oneIn(5, record({ keepHours: oneOf(1, 24, 168) })),
    oneIn(8, record({ verify: oneOf(true) })),
    oneIn(12, record({ allowDataLoss: oneOf(true) })),
    oneIn(5, record({ killAt: upTo(50) })),
    oneIn(15, record({ timeoutAt: upTo(20) })),
    oneIn(8, record({ unreadable: record({ what: oneOf('configs', 'partition', 'groups', 'group'), topic }) })),
    oneIn(4, record({ during: record({ request: upTo(15), steps: events }) })),
  );
  const restore = withOptions<RestoreStep>(
    record({ do: oneOf('restore'), topic, into: oneOf('deleted', 'deleted', 'emptied', 'existing', 'another') }),
    oneIn(3, record({ until: upTo(100) })),
    oneIn(5, record({ staging: oneOf(true) })),
    oneIn(3, record({ killAt: upTo(25) })),
    oneIn(8, record({ timeoutAt: upTo(20) })),
  );
  const file = oneOf('data', 'data', 'data', 'data', 'manifest', 'identity');
  return weighted<Step>(
    [55, clusterSteps(topic, false)],
    [28, backup],
    // A file is pruned only after one run has seen Kafka delete its records, and another follows later.
    [8, oneOf({ do: 'backup', keepHours: 1 }, { do: 'wait', hours: 2 })],
    [8, restore],
    [3, oneOf({ do: 'restore-again' }, { do: 'restore-again', inFull: true })],
    [3, record({ do: oneOf('damage'), file, how: oneOf('remove', 'shorten', 'flip'), index: fc.nat(7) })],
    [2, record({ do: oneOf('set-local-clock'), hoursAhead: oneOf(0, 50, -50, 1000) })],
  );
}

// Few topics, so that the steps of a history interact.
const TOPIC_SETS: readonly (readonly [TopicName, ...TopicName[]])[] = [
  ['orders'],
  [COMPACTED_TOPIC],
  ['orders', COMPACTED_TOPIC],
  [REPARTITION_TOPIC, 'orders'],
];

export const histories: fc.Arbitrary<History> = fc.oneof(
  ...TOPIC_SETS.map((topics, i) => ({
    weight: i < 2 ? 3 : 1,
    arbitrary: record({
      cluster: oneOf('kafka-4', 'kafka-4', 'kafka-4', 'foreign', 'kafka-0.8'),
      topics: fc.constant(topics),
      partitions: oneOf(1, 1, 2),
      inherits: fc.boolean(),
      steps: fc.array(steps(oneOf(...topics)), { maxLength: 30, size: 'max' }),
    }),
  })),
);
