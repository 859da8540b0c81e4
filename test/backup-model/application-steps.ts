// The steps of a history with an application, and their generators.
import * as fc from 'fast-check';
import { COMPACTED_TOPIC, keys, oneIn, upTo, weighted, withOptions, type ClusterStep, type TopicName } from './steps.js';

export interface SaveStep {
  readonly do: 'backup';
  readonly keepHours?: number;
  /** A first run is killed there. */
  readonly killAt?: number;
  /** Before this request, producers write and the application commits a batch. */
  readonly batchAt?: number;
}

/** A loss, and the restore that the manual gives for it. `records` empties the topic, which keeps its id. */
export interface LossStep {
  readonly do: 'lose';
  readonly what: 'host' | 'topic' | 'records' | 'cluster';
  /** --until, as the number of backups to go back. */
  readonly back?: number;
  /** A first run is killed there, or finishes before. */
  readonly killAt?: number;
}

export interface CheckpointDamageStep {
  readonly do: 'damage';
  readonly how: 'remove' | 'shorten' | 'flip';
  readonly index: number;
}

export type ApplicationStep =
  | ClusterStep
  | SaveStep
  | LossStep
  | CheckpointDamageStep
  | { readonly do: 'new-directory' }
  | { readonly do: 'launch'; readonly sizes: readonly number[] };

export interface ApplicationHistory {
  readonly topic: TopicName;
  readonly isOnS3: boolean;
  readonly steps: readonly ApplicationStep[];
}

const { constantFrom: oneOf, record } = fc;

function steps(topic: fc.Arbitrary<TopicName>): fc.Arbitrary<ApplicationStep> {
  const partition = oneOf(0, 0, 1, 2);
  const backup = withOptions<SaveStep>(
    record({ do: oneOf('backup') }),
    oneIn(3, record({ keepHours: oneOf(1) })),
    oneIn(4, record({ killAt: upTo(50) })),
    oneIn(4, record({ batchAt: upTo(20) })),
  );
  const loss = withOptions<LossStep>(
    record({ do: oneOf('lose'), what: oneOf('host', 'topic', 'records', 'cluster', 'cluster') }),
    oneIn(4, record({ back: upTo(2) })),
    oneIn(2, record({ killAt: upTo(30) })),
  );
  return weighted<ApplicationStep>(
    [5, record({ do: oneOf('produce'), topic, partition, keys })],
    [4, record({ do: oneOf('produce'), topic, partition, keys, transaction: oneOf('committed', 'committed', 'aborted', 'open') })],
    [1, record({ do: oneOf('end-transactions'), topic, as: oneOf('committed', 'aborted') })],
    [3, record({ do: oneOf('delete-records'), topic, partition, percent: oneOf(100, 30, 60) })],
    [3, record({ do: oneOf('clean', 'clean', 'add-partition'), topic })],
    [2, record({ do: oneOf('wait'), hours: oneOf(2) })],
    [8, record({ do: oneOf('launch'), sizes: fc.tuple(oneOf(100, 4), oneOf(100, 0, 1, 3)) })],
    [8, backup],
    [6, loss],
    [1, record({ do: oneOf('damage'), how: oneOf('remove', 'shorten', 'flip'), index: fc.nat(7) })],
  );
}

const historiesOf = (topic: fc.Arbitrary<TopicName>): fc.Arbitrary<ApplicationHistory> =>
  record({ topic, isOnS3: oneOf(false, false, true), steps: fc.array(steps(topic), { maxLength: 30, size: 'max' }) });

export const applicationHistories = weighted([2, historiesOf(oneOf('orders'))], [1, historiesOf(oneOf(COMPACTED_TOPIC))]);
