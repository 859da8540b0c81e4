// A consumer that assigns itself the partitions that it finds at its start never reads one that is added later. It then has no lag there,
// because it has no offset. Another client may read only some partitions by design, so this covers only the groups of applications.
import type { ClusterMetadata, ConsumerGroup } from '../../../model/observed.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { hasMembers } from '../../../model/queries/group-activity.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { PartitionStall } from '../../../model/stalls.js';
import { groupBy } from '../../../util/collections.js';
import { readLogOffsets, withoutOffset, type GroupReader } from '../consumer-groups.js';
import type { DiagnosisContext } from './diagnose.js';

interface Observed {
  readonly admin: GroupReader;
  readonly resolved: ResolvedCluster;
  readonly metadata: ClusterMetadata;
}

/** The partitions after the last one with an offset, if the group has gone on committing long after they got their first record. */
export async function findUnreadPartitions(
  group: ConsumerGroup,
  { admin, resolved, metadata }: Observed,
  { stalledMs, samples }: DiagnosisContext,
): Promise<readonly PartitionStall[]> {
  const isOfApplication = resolved.components.includes(applicationComponentOf(group.name));
  if (!isOfApplication || hasMembers(group) || group.application !== undefined) return [];
  const byTopic = groupBy(
    group.partitions.filter(({ committed, reason }) => committed !== null || reason !== ''),
    ({ topic }) => topic,
  );
  const added = metadata.topics.flatMap(({ name, partitions }) => {
    const last = byTopic.get(name)?.reduce((most, { partition }) => Math.max(most, partition), 0) ?? Infinity;
    return partitions.filter(({ partition }) => partition > last).map(({ partition }) => withoutOffset({ topic: name, partition }));
  });
  if (added.length === 0) return [];
  const filled = added.map(await readLogOffsets(admin, added)).filter(({ earliest, latest }) => (latest ?? 0) > (earliest ?? 0));
  if (filled.length === 0) return [];
  const sampled = await samples();
  return filled.flatMap(({ topic, partition, earliest }) => {
    const offset = earliest ?? 0;
    const since = sampled.series({ topic, partition }, 0, Infinity).find(({ end }) => end > offset)?.at ?? Infinity;
    const isIgnored = byTopic.get(topic)?.some((other) => (other.committedAt ?? 0) - since >= stalledMs) === true;
    return isIgnored ? [{ topic, partition, offset, since, cause: { kind: 'consumer' } } as const] : [];
  });
}
