// Refuses empty brokers where the cluster expects data (exit 5), so that a lost disk is not mistaken for a new host.
import { KAFKA_COMPONENT, instanceHoldsData, placedInstancesOf } from '../../model/queries/instances.js';
import { partitionsInSyncOnlyOn } from '../../model/queries/partition-losses.js';
import { activeTopics } from '../../model/queries/topics.js';
import { pluralize, formatList } from '../../util/text.js';
import { AppError, firstNonEmptyRefusals, refusal } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { FactsByHost } from '../../model/facts.js';
import type { ClusterMetadata, ReadResult } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { hasIdentityFile } from './identity-files.js';

/** Whether the host was inspected and has no data for the instance. */
export const instanceHasNoData = (placed: PlacedInstance, facts: FactsByHost): boolean =>
  facts.has(placed.instance.host.name) && placed.layout.dataDirs.length > 0 && !instanceHoldsData(placed, facts);

/** No data and no identity file: fams-ops has never used this disk. */
export const isUnprovisioned = (placed: PlacedInstance, facts: FactsByHost): boolean =>
  instanceHasNoData(placed, facts) &&
  !placed.layout.dataDirs.some(({ path }) => hasIdentityFile(facts.get(placed.instance.host.name)?.dirs[path]));

/** @param replaced hosts that the user has declared as replaced */
export function emptyBrokerRefusals(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  metadata: ReadResult<ClusterMetadata>,
  replaced: readonly HostName[],
): readonly AppError[] {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const empty = brokers.filter((broker) => instanceHasNoData(broker, facts));
  const unprovisioned = empty.filter((broker) => isUnprovisioned(broker, facts));
  if (!metadata.ok) {
    if (!brokers.some((broker) => instanceHoldsData(broker, facts))) return [];
    // The error suggests "fams-ops start", which refuses hosts with a service that was never installed, so leave those out.
    const others = resolved.placed.filter(
      (other) => instanceHoldsData(other, facts) && !unprovisioned.some(({ instance }) => instance.host === other.instance.host),
    );
    const hosts = [...new Set(others.map(({ instance }) => instance.host.name))];
    return unprovisioned.map((broker) => metadataNeededError(broker, metadata.reason, hosts));
  }
  const undeclared = unprovisioned.filter(({ instance }) => !replaced.includes(instance.host.name));
  return empty.flatMap((broker) =>
    firstNonEmptyRefusals(
      undeclared.includes(broker) ? replacedHostRefusals(broker, metadata.value) : [],
      lastReplicaRefusals(broker, facts, metadata.value),
    ),
  );
}

const metadataNeededError = ({ instance: { host } }: PlacedInstance, reason: string, others: readonly HostName[]): AppError =>
  new AppError('NOT_READY', `${host.name} has no data although other brokers do, and its replica assignment cannot be read: ${reason}.`, {
    where: { host: host.name },
    todo: [`Run "fams-ops start --limit ${others.join()}" first, then run the same command again.`],
  });

function replacedHostRefusals({ instance: { host, id } }: PlacedInstance, metadata: ClusterMetadata): readonly AppError[] {
  const assigned = activeTopics(metadata).flatMap(({ partitions }) => partitions.filter(({ replicas }) => replicas.includes(id)));
  if (assigned.length === 0) return [];
  const problem =
    `${host.name} has no data, but its broker ${id} is assigned ${pluralize(assigned.length, 'replica')}: ` +
    'either the host was replaced or a disk is missing.';
  return refusal('IDENTITY_REFUSED', problem, {
    where: { host: host.name },
    todo: [
      `Check that the disks are mounted (run findmnt on ${host.name}).`,
      `If the host was replaced or its data is permanently lost, run "fams-ops replace ${host.name}".`,
    ],
  });
}

/** Refuses an id that a broker at another address is using. A replaced host may come back while its replacement is being set up. */
export function checkBrokerIdNotInUse({ instance: { host, id } }: PlacedInstance, { brokers }: ClusterMetadata): readonly AppError[] {
  const other = brokers.find((broker) => broker.id === id && broker.host !== host.address);
  if (other === undefined) return [];
  return refusal('IDENTITY_REFUSED', `Cannot give broker id ${id} to ${host.name}: a broker with that id is running at ${other.host}.`, {
    where: { host: host.name },
    todo: [
      `Shut down the host at ${other.host} permanently, wait 30 seconds, then run the same command again.`,
      `To keep that host instead, set address: ${other.host} for ${host.name} in the inventory again.`,
    ],
  });
}

/** Refuses an empty broker that was the last in-sync replica: it would become leader, and followers with longer logs would halt. */
function lastReplicaRefusals(broker: PlacedInstance, facts: FactsByHost, metadata: ClusterMetadata): readonly AppError[] {
  const { host, id } = broker.instance;
  const isRunning = facts.get(host.name)?.services[KAFKA_COMPONENT]?.state === 'running' && !isUnprovisioned(broker, facts);
  // A running broker may have got its first partition after its directories were listed.
  const partitions = partitionsInSyncOnlyOn([id], metadata)
    .filter(({ leader, replicas }) => !(isRunning && leader === id && replicas.length === 1))
    .map(partitionName);
  if (partitions.length === 0) return [];
  const problem =
    `Broker ${id} on ${host.name} is empty but was the last in-sync replica of ${pluralize(partitions.length, 'partition')} (${formatList(partitions, 3)}). ` +
    'Starting it would halt the brokers that have more data.';
  return refusal('DATA_REFUSED', problem, {
    where: { host: host.name },
    todo: [
      `If its data disk still exists, reattach it to ${host.name}.`,
      `If the data is permanently lost, run "fams-ops replace ${host.name}": it shows which records are lost and elects other leaders.`,
    ],
  });
}
