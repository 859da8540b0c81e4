import {
  formatBrokerIds,
  KAFKA_COMPONENT,
  runningBrokerId,
  majorityOf,
  quorumComponent,
  quorumMembersOf,
  placedInstancesOf,
} from '../model/queries/instances.js';
import { partitionsInSyncOnlyOn } from '../model/queries/partition-losses.js';
import { pluralize, formatList } from '../util/text.js';
import type { FactsByHost } from '../model/facts.js';
import type { HostName } from '../model/cluster.js';
import type { Action, Risk, ReadinessGateRef, Stage } from '../model/plan/action.js';
import type { ClusterMetadata, ReadResult } from '../model/observed.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { partitionName } from '../model/plan/replicas.js';
import { isServiceActive } from '../service-files/actions.js';

/**
 * Adds data-loss risks to the actions that delete broker data. For a running broker, they are assessed after its stop, as ISRs may shrink.
 * @param leaves whether the instances on a host are leaving
 */
export function withDataLossRisks(
  removal: readonly Stage[],
  { placed, specs }: ResolvedCluster,
  { facts, metadata }: { readonly facts: FactsByHost; readonly metadata: ReadResult<ClusterMetadata> },
  leaves: (host: HostName) => boolean,
): readonly Stage[] {
  const isRunning = ({ instance: { component, host } }: PlacedInstance): boolean =>
    isServiceActive(facts.get(host.name)?.services[component]);
  const brokers = placedInstancesOf({ placed }, KAFKA_COMPONENT).filter(({ instance }) => leaves(instance.host.name));
  const withRisks = (action: Action): Action => {
    const broker = brokers.find(({ instance, layout }) => instance.host.name === action.host && removesDataOf(layout, action));
    return broker === undefined
      ? action
      : { ...action, risks: dataLossRisks(broker, brokers.map(runningBrokerId), isRunning(broker), metadata) };
  };
  const stages = removal.map((stage) => ({ ...stage, actions: stage.actions.map(withRisks) }));
  const running = brokers.filter(isRunning);
  if (running.length === 0) return stages;
  const members = quorumMembersOf({ placed, specs });
  const remaining = members.filter((member) => isRunning(member) && !leaves(member.instance.host.name));
  // If the quorum leader is leaving, wait for a new one to be elected.
  const before: readonly ReadinessGateRef[] =
    remaining.length >= majorityOf(members.length) ? [{ component: quorumComponent(specs), hosts: [] }] : [];
  const late = `the broker on ${formatList(running.map(({ instance }) => instance.host.name))} is still running`;
  return stages.map((stage) => ({ ...stage, late, before }));
}

export const removesDataOf = ({ dataDirs }: PlacedInstance['layout'], action: Action): boolean =>
  action.kind === 'remove' && dataDirs.some(({ path }) => path === action.path);

/** @param leaving ids of all departing brokers */
function dataLossRisks(
  broker: PlacedInstance,
  leaving: readonly number[],
  running: boolean,
  metadata: ReadResult<ClusterMetadata>,
): readonly Risk[] {
  const id = runningBrokerId(broker);
  const host = broker.instance.host.name;
  const again = 'Then run the same command again.';
  const risk = (detail: string, remedy: string): readonly Risk[] => [{ name: 'data-loss', detail, lasting: true, remedy }];
  if (!metadata.ok)
    return risk(
      `cannot tell whether other brokers have the records of broker ${id}: ${metadata.reason}`,
      `Start the stopped services (see "fams-ops status"). ${again}`,
    );
  const atRisk = partitionsInSyncOnlyOn(leaving, metadata.value).filter(({ isr }) => isr.includes(id));
  if (atRisk.length === 0) return [];
  const start = running ? '' : `Start the broker with "fams-ops start --limit ${host}". `;
  // If all replicas are on departing brokers, waiting does not help: they must be reassigned.
  const remedy = atRisk.some(({ replicas }) => replicas.every((replica) => leaving.includes(replica)))
    ? `Move the replicas to other brokers with "fams-ops drain ${host}".`
    : 'Wait until "fams-ops verify --only kafka.isr" exits with 0.';
  return risk(
    `the only in-sync replicas of ${pluralize(atRisk.length, 'partition')} (${formatList(atRisk.map(partitionName), 3)}) are on ${formatBrokerIds(leaving)}`,
    `${start}${remedy} ${again}`,
  );
}
