// Evidence that two logs may differ between their ends. Only a comparison of the whole topic settles it.
import { isCompacted } from '../../../../model/queries/topics.js';
import type { MirrorLink } from '../state.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import { retentionOfTopic } from '../configs.js';
import type { MirrorTopic } from '../member.js';
import type { PartitionSnapshot } from './snapshot.js';

export interface Doubt {
  /** Differs for each incident, and is stored once a comparison has settled it. */
  readonly key: string;
  /** A clause. */
  readonly reason: string;
}

/** The history of a topic that the workers of 0.6.0 have copied is unknown. */
export const UNWATCHED: Doubt = { key: 'unwatched', reason: 'it was copied by fams-ops 0.6.0, which noted no incidents' };

/** Without retention, only delete-records or an earlier cleanup.policy moves the log start. @param starts of both clusters, by partition */
export function logStartsOf(topic: MirrorTopic, starts: readonly (readonly [primary: number, standby: number])[]): string {
  if (retentionOfTopic(topic).cleanup !== 'compact') return '';
  return starts.flatMap(([primary, standby], partition) => (primary + standby === 0 ? [] : [`${partition}:${primary}:${standby}`])).join();
}

type Positioned = PartitionId & Pick<PartitionSnapshot, 'position'>;

export interface Gap extends Doubt {
  readonly at: number;
  /** At most this many records. */
  readonly records: number;
}

/** The last offsets that the primary deleted before they were copied. 0.6.0 set no position for a log that did not start at 0. */
export function gapOf(snapshot: Positioned, link: MirrorLink | null): readonly Gap[] {
  const { gapAt, gapFrom = 0, gapTo = 0 } = snapshot.position ?? {};
  if (gapAt === undefined || (gapFrom === 0 && link?.logStarts === undefined)) return [];
  const reason = `the primary deleted offsets ${gapFrom} to ${gapTo - 1} of ${partitionName(snapshot)} before they were copied`;
  return [{ key: `gap ${snapshot.partition} ${gapAt}`, reason, at: gapAt, records: gapTo - gapFrom }];
}

export function incidentsOf(snapshot: Positioned): readonly Doubt[] {
  const { truncatedAt, tombstonesAt } = snapshot.position ?? {};
  const doubt = (kind: string, at: number | undefined, reason: string): readonly Doubt[] =>
    at === undefined ? [] : [{ key: `${kind} ${snapshot.partition} ${at}`, reason: `${reason} (${new Date(at).toISOString()})` }];
  const name = partitionName(snapshot);
  return [
    ...doubt('truncated', truncatedAt, `${name} was truncated on the primary`),
    ...doubt(
      'tombstones',
      tombstonesAt,
      `the mirror was further behind than delete.retention.ms, so it may have missed tombstones of ${name}`,
    ),
  ];
}

export function logStartDoubts(topic: MirrorTopic, snapshots: readonly PartitionSnapshot[], link: MirrorLink | null): readonly Doubt[] {
  const starts = logStartsOf(
    topic,
    snapshots.map(({ primary, standby }) => [primary.first, standby.first]),
  );
  if (!isCompacted(topic.effective) || starts === '' || starts === (link?.logStarts ?? starts)) return [];
  return [{ key: `starts ${starts}`, reason: 'records were deleted from the start of a compacted log' }];
}
