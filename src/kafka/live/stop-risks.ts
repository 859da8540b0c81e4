import type { HostName } from '../../model/cluster.js';
import type { PartitionState, ClusterMetadata, TopicState } from '../../model/observed.js';
import type { Risk } from '../../model/plan/action.js';
import { pluralize, formatList } from '../../util/text.js';
import { predictPartitionOutage } from '../../model/queries/partition-losses.js';
import { minIsr, activeTopics } from '../../model/queries/topics.js';
import { outOfSyncReplicas } from './readiness.js';
import {
  formatBrokerIds,
  validBrokerRegistrations,
  findBrokerRegistration,
  runningBrokerId,
  type PlacedBroker,
} from '../../model/queries/instances.js';

/**
 * The risks of stopping a broker, identified by the id that it is running with, which may differ from the id in the inventory.
 * @param reaches returns false for a host that is considered down, whose broker is not expected to come back
 * @param leaving hosts whose brokers leave the cluster at the same time
 */
export function assessBrokerStopRisks(
  broker: PlacedBroker,
  brokers: readonly PlacedBroker[],
  metadata: ClusterMetadata,
  reaches: (host: HostName) => boolean,
  leaving: readonly HostName[] = [],
): { readonly risks: readonly Risk[]; readonly detail: string; readonly left?: number } {
  const { host } = broker.instance;
  const id = idOf(broker, metadata);
  const registered = metadata.brokers.some((other) => other.id === id);
  // An unregistered broker stays in the ISR if it is the last member. While it is still the leader, clients may keep using it.
  const serves = ({ isr, leader }: PartitionState): boolean => isr.includes(id) && (registered || leader === id);
  const served = activeTopics(metadata).flatMap((topic) => topic.partitions.filter(serves).map((partition) => ({ topic, partition })));
  // No client uses this broker, so stopping it is safe.
  if (!registered && served.length === 0) return { risks: [], detail: `broker ${id} is not registered and leads no partitions` };
  const leaves = ({ instance }: PlacedBroker): boolean => leaving.includes(instance.host.name);
  const others = brokers.filter((other) => other.instance.host.name !== host.name && !leaves(other));
  // A broker in no ISR may be stopped without waiting for the others: a bad config or certificate may need this restart to be fixed.
  const hasReplicas = activeTopics(metadata).some(({ partitions }) => partitions.some(({ replicas }) => replicas.includes(id)));
  if (served.length === 0 && hasReplicas && others.length > 0)
    return { risks: reassignmentRisks(metadata), detail: `broker ${id} is not in any ISR and serves no clients` };
  const down = others.filter((other) => findBrokerRegistration(other, metadata) === undefined);
  const lost = new Set(down.filter(({ instance }) => !reaches(instance.host.name)).map(runningBrokerId));
  const outOfSync = outOfSyncReplicas(others.map(runningBrokerId), metadata);
  const leavingIds = brokers.filter(leaves).map((other) => idOf(other, metadata));
  const downtime = leaving.length === 0 ? `${host.name} is the only broker` : 'no broker would be left';
  const risks = [
    ...(others.length === 0 ? [{ name: 'downtime', detail: downtime, lasting: true } as const] : []),
    ...partitionRisks([id, ...leavingIds], served, lost).map((risk) =>
      hasOrphanedReplicas(served, brokers, metadata) ? { ...risk, remedy: REBALANCE_FIX } : risk,
    ),
    ...otherBrokerRisks(down, lost, outOfSync),
    ...reassignmentRisks(metadata),
  ];
  const detail = `broker ${id} is in the ISR of ${pluralize(served.length, 'partition')}; all other brokers are in sync`;
  return { risks, left: down.length + outOfSync.length, detail };
}

const REBALANCE_FIX = 'Run "fams-ops rebalance" to reassign the replicas of brokers that were removed from the inventory.';

/** Whether any replica is assigned to a broker that is neither registered nor in the inventory. */
const hasOrphanedReplicas = (served: readonly ServedPartition[], brokers: readonly PlacedBroker[], metadata: ClusterMetadata): boolean => {
  const known = new Set([...brokers.map((broker) => idOf(broker, metadata)), ...metadata.brokers.map(({ id }) => id)]);
  return served.some(({ partition }) => partition.replicas.some((id) => !known.has(id)));
};

/** Prefers the id that is registered for the broker's address and port, because the inventory may specify a different one. */
function idOf(broker: PlacedBroker, { brokers }: ClusterMetadata): number {
  const match = brokers.find((registered) =>
    validBrokerRegistrations(broker).some(({ host, port }) => registered.host === host && registered.port === port),
  );
  return match?.id ?? runningBrokerId(broker);
}

interface ServedPartition {
  readonly topic: TopicState;
  readonly partition: PartitionState;
}

interface Loss {
  readonly name: 'downtime' | 'min-isr';
  readonly where: string;
  /** True if the risk remains even after the other replicas catch up. */
  readonly lasting: boolean;
}

/**
 * Returns one risk for all partitions that would go offline, and one for all that would fall below min ISR, each split by `lasting`.
 * @param ids the brokers to be stopped
 * @param lost ids of brokers that will not come back on their own
 */
function partitionRisks(ids: readonly number[], served: readonly ServedPartition[], lost: ReadonlySet<number>): readonly Risk[] {
  const losses = served.flatMap((partition) => lossOf(ids, partition, lost));
  const risk = (name: Loss['name'], lasting: boolean, detail: (where: string) => string): readonly Risk[] => {
    const where = losses.filter((loss) => loss.name === name && loss.lasting === lasting).map((loss) => loss.where);
    if (where.length === 0) return [];
    return [{ name, lasting, detail: detail(`${pluralize(where.length, 'partition')} (${formatList(where, 3)})`) }];
  };
  const broker = formatBrokerIds(ids);
  return [
    ...risk('downtime', true, (where) => `the only ${lost.size === 0 ? '' : 'reachable '}replicas of ${where} are on ${broker}`),
    ...risk('downtime', false, (where) => `the ISR of ${where} contains only ${broker}`),
    ...risk('min-isr', true, (where) =>
      lost.size === 0 && ids.length === 1
        ? `${where} cannot lose a replica: min.insync.replicas is at least the replication factor`
        : `without ${broker}, ${where} would stay below min.insync.replicas`,
    ),
    ...risk('min-isr', false, (where) => `without ${broker}, ${where} would fall below min.insync.replicas`),
  ];
}

function lossOf(ids: readonly number[], { topic, partition }: ServedPartition, lost: ReadonlySet<number>): readonly Loss[] {
  const where = `${topic.name}/${partition.partition}`;
  const required = minIsr(topic, partition);
  const survivors = partition.replicas.filter((replica) => !ids.includes(replica) && !lost.has(replica)).length;
  const loss = predictPartitionOutage(partition, required, (replica) => ids.includes(replica));
  if (loss === 'offline') return [{ name: 'downtime', where, lasting: survivors === 0 }];
  return loss === 'read-only' ? [{ name: 'min-isr', where, lasting: survivors < required }] : [];
}

/** On Kafka 0.8.2.1, a controller failover while one of a reassignment's brokers is down leaves that reassignment half finished. */
const reassignmentRisks = ({ reassigning }: ClusterMetadata): readonly Risk[] =>
  reassigning.length === 0 ? [] : [{ name: 'min-isr', detail: `reassignment in progress: ${formatList(reassigning, 3)}`, lasting: false }];

/** Stopping a broker while another is down or out of sync would be a second simultaneous failure. */
function otherBrokerRisks(down: readonly PlacedBroker[], lost: ReadonlySet<number>, outOfSync: readonly string[]): readonly Risk[] {
  const names = down.map((broker) => `${runningBrokerId(broker)} on ${broker.instance.host.name}`);
  const problem = lost.size === 0 ? 'is not registered' : 'is not registered, and its host cannot be reached';
  return [
    ...(down.length === 0 ? [] : [{ name: 'min-isr', detail: `broker ${formatList(names)} ${problem}`, lasting: lost.size > 0 } as const]),
    ...(outOfSync.length === 0
      ? []
      : [{ name: 'min-isr', detail: `not yet in the ISR: ${formatList(outOfSync, 3)}`, lasting: false } as const]),
  ];
}
