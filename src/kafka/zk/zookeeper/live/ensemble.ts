// Converts the responses of ZooKeeper servers into the quorum model of model/queries/quorum.ts.
import type { HostName } from '../../../../model/cluster.js';
import { quorumStatus, quorumStopRisks, type QuorumMemberLabels, type QuorumMember } from '../../../../model/queries/quorum.js';
import { isZkServingRequests } from '../serving.js';
import type { ZkServerReply } from './servers.js';

const SERVER_NOUNS: QuorumMemberLabels = { one: 'ZooKeeper server', all: 'ZooKeeper servers' };

export const zkRepliesToQuorumMembers = (replies: readonly ZkServerReply[]): readonly QuorumMember[] =>
  replies.map((reply) => {
    const { host, answers, reached } = reply;
    return {
      host,
      reached,
      answers: answers !== null,
      leads: answers?.mode === 'leader',
      role: isZkServingRequests(answers, replies.length) ? (answers?.mode ?? null) : null,
      elects: answers?.mode === null,
      complaint: serverProblem(reply, replies.length),
    };
  });

function serverProblem({ answers, reason }: ZkServerReply, size: number): string {
  if (answers === null) return `is not responding (${reason})`;
  return answers.mode !== null && size > 1 ? `is running in ${answers.mode} mode` : 'is not serving requests yet';
}

/** The host of a standalone server, if no other server is serving: the ensemble of the inventory has yet to be formed around it. */
function onlyServer(replies: readonly ZkServerReply[]): HostName | null {
  const [first, ...others] = replies.filter(({ answers }) => (answers?.mode ?? null) !== null);
  return first?.answers?.mode === 'standalone' && others.length === 0 ? first.host : null;
}

export function ensembleReadiness(replies: readonly ZkServerReply[], hosts: readonly HostName[]): ReturnType<typeof quorumStatus> {
  const awaitsOnlyServer = hosts.length === 1 && hosts[0] === onlyServer(replies);
  return quorumStatus(zkRepliesToQuorumMembers(awaitsOnlyServer ? replies.filter(({ host }) => hosts.includes(host)) : replies), hosts);
}

/** @param leaving hosts whose servers leave the ensemble at the same time */
export const ensembleStopRisks = (
  replies: readonly ZkServerReply[],
  host: HostName,
  leaving?: readonly HostName[],
): ReturnType<typeof quorumStopRisks> =>
  quorumStopRisks(zkRepliesToQuorumMembers(replies), host, {
    named: SERVER_NOUNS,
    behind: followerSyncProblem(replies),
    alone: onlyServer(replies) === host,
    ...(leaving && { leaving }),
  });

/** Null if the leader reports that all followers are in sync. */
function followerSyncProblem(replies: readonly ZkServerReply[]): string | null {
  const leader = replies.find(({ answers }) => answers?.mode === 'leader');
  const synced = leader?.answers?.mntr['zk_synced_followers'];
  if (leader === undefined || synced === undefined) return 'no ZooKeeper leader reports which followers are in sync';
  const followers = replies.length - 1;
  return Number(synced) >= followers ? null : `only ${synced} of ${followers} ZooKeeper followers are in sync with ${leader.host}`;
}
