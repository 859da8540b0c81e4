// How `verify` and `replace --replica` describe corrupt replicas, and the ways on.
import type { Remedy } from '../../model/check.js';
import { changes, conditional, destroys, NO_REMEDY, ops, remedy, restarts } from '../../model/checks/remedy.js';
import type { HostName } from '../../model/cluster.js';
import { isCorrupt, replicaName, type OffsetRange, type ReplicaCondition } from '../../model/corruption.js';
import type { GroupWithOffsets } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { KAFKA_INTERNAL_TOPICS } from '../../model/queries/internal-topics.js';
import { groupBy } from '../../util/collections.js';
import { formatList, pluralize } from '../../util/text.js';
import { groupNameArgs } from '../live/consumer-groups.js';
import type { PartitionDamage } from '../live/corruption/sources.js';

const formatRanges = (ranges: readonly OffsetRange[]): string => formatList(ranges.map(({ from, to }) => `${from} to ${to - 1}`));

export const describeDamage = (replicas: readonly ReplicaCondition[]): string =>
  [...groupBy(replicas.filter(isCorrupt), ({ unreadable }) => formatRanges(unreadable))]
    .map(([offsets, alike]) => `offsets ${offsets} are unreadable on ${formatList(alike.map(({ host }) => host))}`)
    .join('; ');

export const joinRemedies = (parts: readonly Remedy[], separator: string): Remedy =>
  parts.reduce((all, part, i) => remedy`${all}${i === 0 ? '' : separator}${part}`, NO_REMEDY);

export const replaceReplicaCommand = (host: HostName, partition: PartitionId): Remedy =>
  restarts('fams-ops replace', host, '--replica', replicaName(partition));

export function copyAgainRemedy(hosts: readonly HostName[], partition: PartitionId): Remedy {
  const commands = hosts.map((host) => replaceReplicaCommand(host, partition));
  return remedy`Run ${joinRemedies(commands, ', then ')}. It checks all replicas, and restarts the broker to copy an intact one.`;
}

/** One step for each group that has yet to pass damage on the leader. */
export function skipRemedies({ partition, replicas }: PartitionDamage, groups: readonly GroupWithOffsets[]): readonly Remedy[] {
  const unreadable = replicas.find(({ broker }) => broker === partition.leader)?.unreadable ?? [];
  return groups.flatMap(({ name, partitions }) => {
    const committed = partitions.find((other) => partitionName(other) === partitionName(partition))?.committed ?? Infinity;
    const range = unreadable.find(({ to }) => committed < to);
    if (range === undefined) return [];
    const reset = conditional(
      destroys(
        'fams-ops groups reset',
        '--topic',
        partition.topic,
        '--partition',
        String(partition.partition),
        '--to',
        String(range.to),
        ...groupNameArgs(name),
      ),
    );
    const early =
      committed < range.from
        ? ` It is at ${committed}, so this now also skips ${pluralize(range.from - committed, 'readable offset')}.`
        : '';
    return [remedy`To let a group go on without these records, stop its consumers and run ${reset}.${early}`];
  });
}

function stuckFollowerRemedies({ partition: { topic, isr, replicas } }: PartitionDamage): readonly Remedy[] {
  if (isr.length > 1 || replicas.length === 1) return [];
  return [
    remedy`The followers cannot fetch past the damage, so writes with acks=all may be rejected. To accept them on one replica, set min.insync.replicas to 1 for ${topic} in the inventory and run ${conditional(ops.provision)}.`,
  ];
}

/** The ways on if no replica is intact. */
export function lostRecordsRemedies(damage: PartitionDamage, groups: readonly GroupWithOffsets[]): readonly Remedy[] {
  const { topic, isCompacted } = damage.partition;
  const internal = KAFKA_INTERNAL_TOPICS.get(topic);
  if (internal !== undefined)
    return [
      remedy`The partition holds ${internal.contents}, which a broker may fail to load when it becomes the leader. Restart no broker. Save the records and offsets with ${conditional(changes('fams-ops backup DIR'))}, and restore them to a new cluster.`,
    ];
  const restore = conditional(changes('fams-ops restore DIR --topics', topic, '--as', `${topic}-restored`));
  const until = isCompacted ? 'the topic is deleted' : 'retention deletes the segment';
  return [
    ...stuckFollowerRemedies(damage),
    ...skipRemedies(damage, groups),
    remedy`To get the records from a backup, run ${restore}. Until ${until}, new consumers must start after these offsets.`,
  ];
}
