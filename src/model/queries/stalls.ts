// Decides whether a consumer group has stopped advancing in a partition, and describes why.
import { formatList, pluralize } from '../../util/text.js';
import type { Cluster } from '../cluster.js';
import { partitionName } from '../plan/replicas.js';
import type { PartitionProgress, PartitionStall, StallCause } from '../stalls.js';
import { formatSecondsOrMinutes } from './transactions.js';

/** Three commit intervals of a consumer that commits once a minute, as those of Kafka 0.8 do. */
export const DEFAULT_STALLED_SECONDS = 180;
const MAX_SUSPECT_MS = 60_000;
/** Fewer may be a deployment and its rollback. */
export const LOOP_REJOINS = 3;

export interface StallLimits {
  readonly now: number;
  readonly stalledMs: number;
  /** A record that has waited this long is worth a diagnosis. A known cause is reported from then on. */
  readonly suspectMs: number;
}

export function stallLimitsOf({ thresholds }: Pick<Cluster, 'thresholds'>, now: number): StallLimits {
  const stalledMs = (thresholds['kafka.lag']?.['stalledSeconds'] ?? DEFAULT_STALLED_SECONDS) * 1000;
  return { now, stalledMs, suspectMs: Math.min(stalledMs, MAX_SUSPECT_MS) };
}

type Judgement = Pick<PartitionStall, 'since' | 'cause'> | null;

/**
 * A stall needs three things for the whole period: a record to read, a running consumer, and an unchanged offset.
 * @param readableSince since when the next record has been there to read
 */
export function judgeStandstill(progress: PartitionProgress, readableSince: number, { now, stalledMs }: StallLimits): Judgement {
  const { unchangedSince, ownerSince, standaloneCommitAt } = progress;
  const since = Math.max(unchangedSince, readableSince, ownerSince ?? 0);
  const runningAt = ownerSince === null ? standaloneCommitAt : now;
  return runningAt !== null && runningAt - since >= stalledMs ? { since, cause: { kind: 'consumer' } } : null;
}

/** Only rejoins while a record was waiting count: a scheduled job also joins again and again, but reads all there is. */
export function judgeRebalancing(progress: PartitionProgress, readableSince: number, { now, suspectMs }: StallLimits): Judgement {
  const { unchangedSince, ownerSince, pollIntervalMs } = progress;
  // Lag without a consumer is a problem even if the last one committed something.
  const since = ownerSince === null ? readableSince : Math.max(unchangedSince, readableSince);
  const rejoins = progress.rejoins.filter((at) => at > since);
  const first = rejoins.at(-LOOP_REJOINS);
  const last = rejoins.at(-1);
  if (first === undefined || last === undefined || now - since < suspectMs) return null;
  const hasEnded = now - last > Math.max(suspectMs, last - first);
  return hasEnded ? null : { since, cause: { kind: 'rebalancing', rejoins: rejoins.length, pollIntervalMs } };
}

export interface StallVerdict extends Pick<PartitionStall, 'since' | 'cause'> {
  readonly status: 'ok' | 'warn' | 'unknown';
  readonly message: string;
  /** The partitions with this kind of cause, longest stall first. */
  readonly partitions: readonly [PartitionStall, ...PartitionStall[]];
}

const RANK: Readonly<Record<StallCause['kind'], number>> = { rebalancing: 0, consumer: 1, transaction: 2, unknown: 3 };
const isHarmless = (cause: StallCause): boolean => cause.kind === 'transaction' && cause.reportedAs === null;
const rankOf = ({ cause }: PartitionStall): number => (isHarmless(cause) ? RANK.unknown + 1 : RANK[cause.kind]);

/** The most pressing cause among the stalls of a group, or of one of its topics; null if there is no stall. */
export function summarizeStalls(stalls: readonly PartitionStall[], now: number): StallVerdict | null {
  const [first, ...others] = stalls.toSorted((a, b) => rankOf(a) - rankOf(b) || a.since - b.since);
  if (first === undefined) return null;
  const { cause, since } = first;
  const partitions: StallVerdict['partitions'] = [first, ...others.filter((stall) => rankOf(stall) === rankOf(first))];
  const places = partitions.map((stall) => `${partitionName(stall)} offset ${stall.offset}`);
  const status = cause.kind === 'unknown' ? 'unknown' : isHarmless(cause) ? 'ok' : 'warn';
  return { status, cause, since, partitions, message: describe(cause, formatList(places, 3), formatSecondsOrMinutes(now - since)) };
}

function describe(cause: StallCause, places: string, duration: string): string {
  switch (cause.kind) {
    case 'consumer':
      return `consumers are running, but have not advanced for at least ${duration} at ${places}`;
    case 'rebalancing':
      return `rebalancing loop: consumers left and rejoined ${pluralize(cause.rejoins, 'time')} within ${duration}`;
    case 'transaction':
      return `waits for the ${cause.name} at ${places}`;
    case 'unknown':
      return `could not tell whether the group advances: ${cause.reason}`;
  }
}
