import type { CommittedPartitionOffset, GroupMember } from '../observed.js';

/** Kafka 4 reports the owner as a member id; Kafka 0.8 as a consumer thread id, `<member id>-<number>`. */
export function partitionOwnerLookup(
  members: readonly GroupMember[],
): (place: Pick<CommittedPartitionOffset, 'owner' | 'owners'>) => readonly GroupMember[] {
  const byId = new Map(members.map((member) => [member.id, member]));
  return ({ owner, owners }) =>
    (owners ?? (owner === null ? [] : [owner])).flatMap((id) => byId.get(id) ?? byId.get(id.replace(/-\d+$/, '')) ?? []);
}
