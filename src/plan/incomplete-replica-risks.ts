// Invariant: unless the user accepts it, no action lets a replica lead or be copied that is incomplete or could not be checked, and none
// stops or removes the last replica that could show what another one lacks.
import { incompleteReplicaRemedy } from '../model/checks/incomplete-replica-remedy.js';
import { replicaName } from '../model/corruption.js';
import { describeIncomplete, type IncompleteReplica, type ReplicaComparison } from '../model/incomplete-replicas.js';
import type { ClusterMetadata, PartitionState } from '../model/observed.js';
import { componentsRestartedBy, type Action, type Risk } from '../model/plan/action.js';
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import { activePartitions, registeredBrokerIds } from '../model/queries/topics.js';
import { groupBy } from '../util/collections.js';
import { formatList } from '../util/text.js';
import type { Reassignment } from '../model/plan/replicas.js';

export interface BrokerChange {
  readonly action: Action;
  readonly broker: number;
  readonly starts: boolean;
  readonly stops: boolean;
  readonly deletesData?: boolean;
}

export interface ComparedCluster {
  readonly comparison: ReplicaComparison;
  readonly metadata: ClusterMetadata;
  /** By broker id. */
  readonly hosts: ReadonlyMap<number, string>;
  /** The brokers that the plan stops and does not start again. */
  readonly stopped: ReadonlySet<number>;
  /** The running brokers whose host SSH cannot reach. */
  readonly unreachable: ReadonlySet<number>;
  /** Whether the Kafka generation has `replace --replica`. */
  readonly canReplace: boolean;
}

export interface ReplicaGuard {
  readonly risksOfChange: (change: BrokerChange) => readonly Risk[];
  readonly risksOfMove: (move: Reassignment) => readonly Risk[];
}

export const restartsBroker = (action: Action): boolean =>
  action.kind === 'segments-restart' || componentsRestartedBy(action).includes(KAFKA_COMPONENT);

const uncheckedRisk = (host: string, reason: string): Risk => ({
  name: 'data-loss',
  detail: `could not check that the replicas on ${host} are complete: ${reason}`,
  lasting: true,
  remedy: 'Run "fams-ops verify" for the cause, and try again once it is gone.',
});

function unreadReplicaRisks(host: string, { unread }: ReplicaComparison): readonly Risk[] {
  const reason = unread.get(host);
  return reason === undefined ? [] : [uncheckedRisk(host, reason)];
}

/** For a start while Kafka's metadata cannot be read. The intact replicas must lead before the others can be copied from them. */
export function blindStartRisks(host: string, comparison: ReplicaComparison, brokerHosts: readonly string[]): readonly Risk[] {
  const own = comparison.incomplete.filter((replica) => replica.host === host);
  if (own.length === 0) return unreadReplicaRisks(host, comparison);
  const intact = brokerHosts.filter((name) => !comparison.incomplete.some((replica) => replica.host === name));
  const remedy =
    intact.length === 0
      ? 'Every broker lacks some segments. Put the deleted files back first.'
      : `Run "fams-ops start controller" and "fams-ops start kafka --limit ${intact.join()}". Then "fams-ops verify" says what remains to be done.`;
  return [{ name: 'data-loss', detail: discardedBy(own), lasting: true, remedy }];
}

const discardedBy = (replicas: readonly IncompleteReplica[]): string =>
  `${formatList(replicas.map(describeIncomplete), 3)}, and would discard those records as the leader`;

const lastCopyOf = (replicas: readonly IncompleteReplica[]): string =>
  `${formatList(replicas.map(describeIncomplete), 3)}, and no broker with those records would be left running`;

export function replicaGuardOf(cluster: ComparedCluster): ReplicaGuard {
  const { comparison, metadata, hosts, stopped, unreachable } = cluster;
  const leavesOne = metadata.brokers.some(({ id }) => !stopped.has(id));
  const states = new Map(activePartitions(metadata).map((state) => [replicaName(state), state]));
  const isUnread = (broker: number): boolean => comparison.unread.has(hosts.get(broker) ?? '');
  const unreadRisks = (brokers: readonly number[]): readonly Risk[] =>
    [...new Set(brokers)].flatMap((broker) => unreadReplicaRisks(hosts.get(broker) ?? '', comparison));

  /** The incomplete replicas whose missing records this broker may be the last to have. */
  function dependentsOf({ broker, deletesData }: BrokerChange): readonly IncompleteReplica[] {
    return comparison.incomplete.filter((replica) => {
      if (replica.sources.some((source) => source !== broker && !stopped.has(source))) return false;
      if (deletesData === true) return states.get(replicaName(replica))?.replicas.includes(broker) === true;
      return replica.broker === broker ? replica.isOpen === true : replica.sources.includes(broker);
    });
  }

  function risksOfChange(change: BrokerChange): readonly Risk[] {
    const { action, broker, starts, stops } = change;
    const dependents = starts ? [] : dependentsOf(change);
    if (dependents.length > 0) return risksOf(dependents, cluster, lastCopyOf);
    if (change.deletesData === true) return lastSourceRisks(cluster, (source) => source === broker || stopped.has(source));
    if (starts && isUnread(broker)) return unreadRisks([broker]);
    const led = stops && leavesOne ? [...states].filter(([, { leader }]) => leader === broker) : [];
    const successors = new Map(led.map(([name, state]) => [name, successorsOf(state, stopped)]));
    const isCopied = (replica: IncompleteReplica): boolean =>
      action.kind === 'replica-set-aside' && replicaName(action.replica) === replicaName(replica);
    // A running broker still serves its deleted segments. It may take over from one that needs a repair too, or neither could go first.
    const needsRepair = comparison.incomplete.some((replica) => replica.broker === broker);
    const takesOver = (replica: IncompleteReplica): boolean =>
      successors.get(replicaName(replica))?.includes(replica.broker) === true && !(needsRepair && replica.isOpen === true);
    const canLead = (replica: IncompleteReplica): boolean => (replica.broker === broker ? starts : takesOver(replica));
    const atRisk = comparison.incomplete.filter((replica) => !isCopied(replica) && canLead(replica));
    return [...risksOf(atRisk, cluster, discardedBy), ...unreadRisks([...successors.values()].flat())];
  }

  /** A kept replica can become the preferred leader, which Kafka then elects by itself. New replicas are copied from the leader. */
  function risksOfMove(move: Reassignment): readonly Risk[] {
    const { leader = -1, isr = [] } = states.get(replicaName(move)) ?? {};
    const kept = move.from.filter((broker) => move.to.includes(broker));
    // A new order of the same replicas removes none, and is how a repair lets an intact one lead.
    const onlyReorders = kept.length === move.from.length && kept.length === move.to.length;
    const sources = onlyReorders ? move.to.slice(0, 1) : [...kept, ...(move.to.length > kept.length ? [leader] : [])];
    const atRisk = comparison.incomplete.filter((one) => replicaName(one) === replicaName(move) && sources.includes(one.broker));
    // A gap shows only beside a peer, so a single readable replica proves nothing.
    const isCompared = isr.filter((broker) => !isUnread(broker)).length > 1;
    const unseen = kept.length < move.from.length ? kept.filter((broker) => unreachable.has(broker)) : [];
    return [
      ...risksOf(atRisk, cluster, discardedBy),
      ...(onlyReorders ? [] : lastSourceRisks(cluster, (source, name) => name === replicaName(move) && !sources.includes(source))),
      ...unreadRisks(isCompared ? sources : [...sources, ...isr]),
      ...unseen.map((broker) => uncheckedRisk(hosts.get(broker) ?? '', 'SSH cannot reach the host')),
    ];
  }

  return { risksOfChange, risksOfMove };
}

/** @param isRemoved whether a broker loses its replica of the partition, and nothing is copied from it */
function lastSourceRisks({ comparison, hosts }: ComparedCluster, isRemoved: (broker: number, name: string) => boolean): readonly Risk[] {
  const lost = (comparison.shorter ?? []).filter((replica) => replica.sources.every((source) => isRemoved(source, replicaName(replica))));
  return [...groupBy(lost, replicaName)].map(([name, [{ from, sources }]]) => ({
    name: 'data-loss',
    detail: `only ${formatList(sources.map((source) => hosts.get(source) ?? ''))} has the oldest records of ${name}, from offset ${from}`,
    lasting: true,
    remedy: 'Keep that replica until its retention has deleted them.',
  }));
}

/** Kafka elects the first in-sync replica of the assignment, and the next one if that broker stops too. */
function successorsOf({ leader, replicas, isr }: PartitionState, stopped: ReadonlySet<number>): readonly number[] {
  const candidates = replicas.filter((broker) => broker !== leader && isr.includes(broker));
  const last = candidates.findIndex((broker) => !stopped.has(broker));
  return last === -1 ? candidates : candidates.slice(0, last + 1);
}

function risksOf(
  atRisk: readonly IncompleteReplica[],
  { comparison, metadata, canReplace }: ComparedCluster,
  describe: (replicas: readonly IncompleteReplica[]) => string,
): readonly Risk[] {
  const byHost = groupBy(comparison.incomplete, ({ host }) => host);
  return [...groupBy(atRisk, ({ host }) => host)].map(([host, own]) => ({
    name: 'data-loss',
    detail: describe(own),
    lasting: true,
    remedy: incompleteReplicaRemedy(byHost.get(host) ?? own, canReplace && registeredBrokerIds(metadata).has(own[0].broker)).fix,
  }));
}
