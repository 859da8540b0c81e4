import {
  attributeToHostOutage,
  CLUSTER_FINDING_TARGET,
  crit,
  isMissingNode,
  ok,
  restartRemedy,
  warn,
  check,
  sshLoginTimeSource,
} from '../../../../model/checks/check.js';
import { conditional, ops, remedy } from '../../../../model/checks/remedy.js';
import { formatList } from '../../../../util/text.js';
import type { Finding } from '../../../../model/check.js';
import type { ZooKeeperStatus } from '../../../../model/observed.js';
import { zkCommandRefusedFinding } from './unavailable.js';
import { isZkServingRequests } from '../serving.js';
import { majorityOf } from '../../../../model/queries/instances.js';
import { zookeeperStatus } from '../live/sources.js';

const SERVER_LIST_FIX = remedy`Run ${ops.plan} to check that zookeeper.properties lists all servers, then run ${conditional(ops.provision)}.`;
const START_FIX = remedy`Start the stopped servers with ${ops.start('zookeeper')} and check ${ops.logs('zookeeper')}.`;

export const zookeeperQuorum = check({
  id: 'zookeeper.quorum',
  title: 'ZooKeeper has a quorum',
  needs: { reach: sshLoginTimeSource, member: zookeeperStatus },
  of: 'zookeeper',
  transient: true,
  impact: ({ target, status }) => (target === CLUSTER_FINDING_TARGET && status === 'crit' ? 'no-quorum' : null),
  showsDown: isMissingNode,
  explain:
    'Exactly one ZooKeeper server must be the leader, and all others must be followers. An unavailable server is a warning as long as ' +
    'a majority is available. Losing the majority is critical: brokers cannot register, partition leaders cannot be elected, and ' +
    'topics cannot be created.',
  judge: ({ reach, member }, { oldInventory }, placed) => {
    const size = placed.length;
    const replies = placed.map((placement): ServerState => {
      const host = placement.instance.host.name;
      const answers = member.get(host) ?? null;
      return { host, answers, reachable: reach.has(host), serves: isZkServingRequests(answers, size) };
    });
    // A server that responds but is not serving requests is waiting for the others, so the unresponsive servers are the cause.
    const unresponsive = replies.filter(({ answers }) => answers === null).map(({ host }) => host);
    const majorityDown = replies.length - unresponsive.length < majorityOf(replies.length);
    return [
      ...judgeEnsemble(replies, oldInventory === undefined).map((finding) =>
        attributeToHostOutage(majorityDown ? unresponsive : notServing(replies), finding),
      ),
      ...replies.flatMap((reply) =>
        judgeServer(reply, size).map((finding) => (majorityDown ? attributeToHostOutage(unresponsive, finding) : finding)),
      ),
    ];
  },
});

interface ServerState {
  readonly host: string;
  readonly answers: ZooKeeperStatus | null;
  /** False if the host is unreachable, so that the server's state is unknown. */
  readonly reachable: boolean;
  readonly serves: boolean;
}

const notServing = (replies: readonly ServerState[]): readonly string[] => replies.filter((reply) => !reply.serves).map(({ host }) => host);

function judgeEnsemble(replies: readonly ServerState[], knowsAllServers: boolean): readonly Finding[] {
  const size = replies.length;
  const serving = replies.filter((reply) => reply.serves);
  const leaders = serving.filter(({ answers }) => answers?.mode === 'leader').map(({ host }) => host);
  const unavailable = replies.filter((reply) => reply.reachable && !reply.serves).map(({ host }) => host);
  const value = `${serving.length}/${size}`;
  if (size === 1 && serving.length === 1) return [ok(CLUSTER_FINDING_TARGET, value, 'the only ZooKeeper server is available')];
  if (leaders.length > 1) {
    const fix = remedy`The servers are not in the same ensemble. ${SERVER_LIST_FIX}`;
    return [crit(CLUSTER_FINDING_TARGET, value, `${formatList(leaders)} each claim to be the leader`, fix)];
  }
  if (serving.length === 0) return judgeNoQuorum(replies, unavailable, value);
  if (leaders.length === 0 && knowsAllServers && replies.every(({ reachable }) => reachable))
    return [
      crit(
        CLUSTER_FINDING_TARGET,
        value,
        'the ensemble has no leader',
        remedy`An election may be in progress, so try again in a few seconds. ${START_FIX}`,
      ),
    ];
  const leaderText = leaders.length === 1 ? `${formatList(leaders)} is the leader` : 'the leader is on a host that could not be queried';
  if (serving.length === size) return [ok(CLUSTER_FINDING_TARGET, value, `${leaderText}, all other servers are followers`)];
  return [
    warn(CLUSTER_FINDING_TARGET, value, `${leaderText}; ${value} servers are available, and a quorum needs ${majorityOf(size)}`, START_FIX),
  ];
}

/** Handles the case where no server is available. If no server could be queried at all, the state of the ensemble is unknown. */
function judgeNoQuorum(replies: readonly ServerState[], unavailable: readonly string[], value: string): readonly Finding[] {
  const answered = replies.some(({ answers }) => answers !== null);
  const lost = answered || unavailable.length > replies.length - majorityOf(replies.length);
  return lost ? [crit(CLUSTER_FINDING_TARGET, value, `no quorum: ${formatList(unavailable)} not serving requests`, START_FIX)] : [];
}

function judgeServer({ host, answers, reachable, serves }: ServerState, size: number): readonly Finding[] {
  const target = `${host}/zookeeper`;
  if (!reachable) return [];
  if (serves) return [ok(target, answers?.mode ?? null, `is running as ${answers?.mode ?? 'a quorum member'}`)];
  const fix = restartRemedy('zookeeper', host);
  if (answers === null) return [warn(target, null, 'is not responding', fix)];
  const refused = zkCommandRefusedFinding(host, answers, 'srvr');
  if (refused !== null) return [refused];
  if (answers.mode === 'standalone' && size > 1)
    return [crit(target, 'standalone', `is running in standalone mode, outside the ensemble of ${size} servers`, SERVER_LIST_FIX)];
  return [warn(target, answers.mode, `is not serving requests${answers.sentence === null ? '' : `: ${answers.sentence}`}`, fix)];
}
