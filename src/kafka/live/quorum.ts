// Data source for checks: the state that each ZooKeeper server or KRaft controller reports. See model/queries/quorum.ts.
import { remedy, ops } from '../../model/checks/remedy.js';
import type { QuorumMember } from '../../model/queries/quorum.js';
import { defineClusterDataSource } from '../../model/checks/check.js';
import type { HostName } from '../../model/cluster.js';
import { readQuorumMembers } from './generations.js';

/** Timeout for querying the whole quorum. The request to each member also has its own timeout. */
const DEADLINE_MS = 9000;

export const quorumMembers = defineClusterDataSource<readonly QuorumMember[]>({
  id: 'voters',
  what: 'the state of the metadata quorum',
  fix: remedy`Run ${ops.status}.`,
  deadlineMs: DEADLINE_MS,
  read: readQuorumMembers,
});

export const availableMemberHosts = (members: readonly QuorumMember[]): ReadonlySet<HostName> =>
  new Set(members.filter(({ role }) => role !== null).map(({ host }) => host));
