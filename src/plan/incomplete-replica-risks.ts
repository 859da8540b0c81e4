// Invariant: no action makes an incomplete replica the leader, or starts its broker, which lets Kafka do so, unless the user accepts that.
import { incompleteReplicaRemedy } from '../model/checks/incomplete-replica-remedy.js';
import { replicaName } from '../model/corruption.js';
import { describeIncomplete, type IncompleteReplica, type ReplicaComparison } from '../model/incomplete-replicas.js';
import type { ClusterMetadata } from '../model/observed.js';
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
}

export const restartsBroker = (action: Action): boolean =>
  action.kind === 'segments-restart' || componentsRestartedBy(action).includes(KAFKA_COMPONENT);

function unreadReplicaRisks(host: string, { unread }: ReplicaComparison): readonly Risk[] {
  const reason = unread.get(host);
  const remedy = 'Run "fams-ops verify" for the cause, and try again once it is gone.';
  return reason === undefined
    ? []
    : [{ name: 'data-loss', detail: `could not check that its replicas are complete: ${reason}`, lasting: true, remedy }];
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

/** A move can make the replica the preferred leader, which Kafka then elects by itself, or remove the replicas that have its records. */
export function moveRisks(
  move: Reassignment,
  comparison: ReplicaComparison,
  metadata: ClusterMetadata,
  canReplace: boolean,
): readonly Risk[] {
  const kept = comparison.incomplete.filter((replica) => replicaName(replica) === replicaName(move) && move.to.includes(replica.broker));
  return risksOfLeading(kept, comparison.incomplete, metadata, canReplace);
}

/** @param canReplace whether the Kafka generation has `replace --replica` */
export function incompleteReplicaRisks(
  { action, broker, starts, stops }: BrokerChange,
  comparison: ReplicaComparison,
  metadata: ClusterMetadata,
  canReplace: boolean,
): readonly Risk[] {
  const { incomplete, unread } = comparison;
  if (starts && unread.has(action.host)) return unreadReplicaRisks(action.host, comparison);
  if (incomplete.length === 0) return [];
  const states = new Map(activePartitions(metadata).map((state) => [replicaName(state), state]));
  const isCopied = (replica: IncompleteReplica): boolean =>
    action.kind === 'replica-set-aside' && replicaName(action.replica) === replicaName(replica);
  const takesOver = (replica: IncompleteReplica): boolean => {
    const state = states.get(replicaName(replica));
    return state?.leader === broker && state.replicas.find((id) => id !== broker && state.isr.includes(id)) === replica.broker;
  };
  const atRisk = incomplete.filter((replica) => !isCopied(replica) && (replica.broker === broker ? starts : stops && takesOver(replica)));
  return risksOfLeading(atRisk, incomplete, metadata, canReplace);
}

function risksOfLeading(
  atRisk: readonly IncompleteReplica[],
  incomplete: readonly IncompleteReplica[],
  metadata: ClusterMetadata,
  canReplace: boolean,
): readonly Risk[] {
  const byHost = groupBy(incomplete, ({ host }) => host);
  return [...groupBy(atRisk, ({ host }) => host)].map(([host, own]) => ({
    name: 'data-loss',
    detail: discardedBy(own),
    lasting: true,
    remedy: incompleteReplicaRemedy(byHost.get(host) ?? own, canReplace && registeredBrokerIds(metadata).has(own[0].broker)).fix,
  }));
}
