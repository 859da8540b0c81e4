// Committed records that an elected leader lacks: a follower truncates below its high watermark, or the leader starts below its own.
import type { Cluster } from '../../../model/cluster.js';
import { parseReplicaName, replicaName, type OffsetRange } from '../../../model/corruption.js';
import type { PartitionId } from '../../../model/plan/replicas.js';
import { groupBy } from '../../../util/collections.js';
import { DAY_MS } from '../../../util/units.js';

/** After a crash, `to` is the checkpointed high watermark, so later offsets may be lost too. */
export interface Truncation extends PartitionId, OffsetRange {
  /** Epoch ms on the broker's clock. */
  readonly at: number;
}

export const REPORTED_DAYS = 7;
/** The host's record is written from one command-line argument. */
const MAX_PER_BROKER = 500;

export const formatTruncationEvent = (truncation: Truncation): string =>
  `truncated ${replicaName(truncation)} ${truncation.from} ${truncation.to} ${new Date(truncation.at).toISOString()}`;

/**
 * @param elections `REPLICA LOG_END TIME`
 * @param watermarks `REPLICA OFFSET SECONDS`, as saved at each start after a crash; newest first
 */
export function truncationEventsOfLeader(elections: readonly string[], watermarks: readonly string[]): readonly string[] {
  const byReplica = groupBy(
    watermarks.map((line) => line.split(' ')),
    ([name = '']) => name,
  );
  return elections.flatMap((line) => {
    const [name = '', end = '', time = ''] = line.split(' ');
    const [, watermark = '0'] = byReplica.get(name)?.find(([, , savedAt]) => Number(savedAt) * 1000 <= Date.parse(time)) ?? [];
    return Number(end) < Number(watermark) ? [`truncated ${name} ${end} ${watermark} ${time}`] : [];
  });
}

/** Picks the recent truncations from the events of corruption-log.sh. */
export const parseTruncationEvents = (events: readonly string[], now: number): readonly Truncation[] =>
  events
    .flatMap((event) => {
      const [, name = '', from, to, time = ''] = /^truncated (\S+) (\d{1,15}) (\d{1,15}) (\S+)$/.exec(event) ?? [];
      const partition = parseReplicaName(name);
      const at = Date.parse(time);
      return partition !== null && now - at < REPORTED_DAYS * DAY_MS ? [{ ...partition, from: Number(from), to: Number(to), at }] : [];
    })
    .slice(-MAX_PER_BROKER);

/** Merges the replicas' reports of each loss, and omits those that the inventory accepts. */
export function unacceptedLosses(truncations: readonly Truncation[], { thresholds }: Pick<Cluster, 'thresholds'>): readonly Truncation[] {
  const acceptedUntilMs = (thresholds['kafka.truncation']?.['acceptedUntil'] ?? 0) * 1000;
  // A replica that returns later logs the same loss again.
  const rangeOf = (truncation: Truncation): string => `${replicaName(truncation)} ${truncation.from} ${truncation.to}`;
  const accepted = new Set(truncations.filter(({ at }) => at <= acceptedUntilMs).map(rangeOf));
  const open = truncations.filter((truncation) => !accepted.has(rangeOf(truncation)));
  return [...groupBy(open, (truncation) => `${replicaName(truncation)} ${truncation.from}`).values()].map((alike) => ({
    ...alike[0],
    to: Math.max(...alike.map(({ to }) => to)),
    at: Math.max(...alike.map(({ at }) => at)),
  }));
}
