// Plans a host replacement while the metadata quorum is available: the whole Kafka tier, plus the new broker's catch-up.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { registeredBrokerIds, activeTopics } from '../../model/queries/topics.js';
import type { Action, Stage } from '../../model/plan/action.js';
import type { HostName } from '../../model/cluster.js';
import type { ClusterMetadata } from '../../model/observed.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { preferredElectionStage } from '../../plan/preferred-election.js';
import { checkBrokerIdNotInUse, instanceHasNoData } from '../../plan/refusals/empty-brokers.js';
import { emptyQuorumRefusals } from '../../plan/refusals/data.js';
import { lostPartitionRisks } from '../../plan/unclean-election.js';
import { planKafkaTier } from '../provision.js';
import { planUncleanElections, type UncleanElectionPlan } from '../reassign/unclean-election.js';
import type { ObservationWithReadCache, ClusterObservation } from '../../run/observe.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';
import type { Run } from '../../run/run.js';
import { omitOtherEmptyHosts } from './other-empty-hosts.js';
import type { ProvisionParticipant } from '../../run/participants.js';
import { brokerRacksOf, unevenlySpreadPartitionsOn } from '../../model/queries/racks.js';
import { pluralize } from '../../util/text.js';
import { withoutStricterRetention } from './stricter-retention.js';
import { findLostLogDirs, planElectionsForLostDirs } from './lost-log-dirs.js';

export const decideHostReplacement =
  (host: HostName, participants: readonly ProvisionParticipant[]) =>
  async (observation: ObservationWithReadCache, run: Run, probing: boolean): Promise<ReconcileDecision> => {
    let decision = withoutStricterRetention(await planReplacement(host, participants)(observation, run, probing), observation);
    for (const one of participants) decision = (await one.planReplacement?.(decision, observation, run)) ?? decision;
    return { ...decision, notes: [...decision.notes, ...rackSpreadNotes(host, observation), ...throttleNotes(observation)] };
  };

const throttleNotes = ({ metadata }: ObservationWithReadCache): readonly string[] =>
  metadata.ok && metadata.value.throttle !== undefined
    ? [`a drain or rebalance has set a replication throttle of ${metadata.value.throttle / 1e6} MB/s, which can also slow this copy`]
    : [];

const planReplacement =
  (host: HostName, participants: readonly ProvisionParticipant[]) =>
  async (observation: ObservationWithReadCache, run: Run, probing: boolean): Promise<ReconcileDecision> => {
    // Check this before dropping the other empty hosts, or a quorum that lost all its data would look like a single empty member.
    const emptyQuorumErrors = emptyQuorumRefusals(observation.resolved, observation.facts);
    if (emptyQuorumErrors.length > 0) return { stages: [], notes: [], refusals: emptyQuorumErrors };
    const filtered = omitOtherEmptyHosts(host, observation);
    const { resolved, facts, metadata } = filtered;
    const broker = placedInstancesOf(observation.resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
    if (broker === undefined || !metadata.ok) return planKafkaTier(filtered, run, probing, { participants, replaced: [host] });
    const refusals = checkBrokerIdNotInUse(broker, metadata.value);
    if (refusals.length > 0) return { stages: [], notes: [], refusals };
    const live = { ...run.connections.live, signal: run.options.signal };
    const lostDirs = await findLostLogDirs(broker, filtered, run.dependencies.createAdmin(resolved, live));
    if (lostDirs.length > 0) {
      const after = await planElectionsForLostDirs({ ...broker, lostDirs }, metadata.value, resolved, live);
      const placed = resolved.placed.map((one) => (one === broker ? { ...one, lostDirs } : one));
      const declared: ObservationWithReadCache = {
        ...filtered,
        resolved: { ...resolved, placed },
        metadata: { ok: true, value: after.metadata },
      };
      const planned = await planKafkaTier(declared, run, probing, { participants, replaced: [host] });
      // The elections come first: once the directory is prepared, a rerun would no longer see that it was lost.
      return { ...planned, stages: [...after.stages, ...withCatchUp(planned.stages, broker, { ...after, stages: [] })] };
    }
    if (!instanceHasNoData(broker, facts)) {
      // The broker has data, so an interrupted run already started it; its replicas may still need to catch up.
      const remaining = await planKafkaTier(filtered, run, probing, { participants, replaced: [host] });
      const stages = remaining.stages.filter((stage) => stage.id !== 'leaders');
      return isOutOfSync(broker, metadata.value) ? { ...remaining, stages: [...stages, ...catchUpStages(broker)] } : remaining;
    }
    const lost = placedInstancesOf(observation.resolved, KAFKA_COMPONENT).filter((other) => instanceHasNoData(other, observation.facts));
    const lostIds = lost.map(({ instance }) => instance.id);
    const elections = await planUncleanElections(lostIds, { metadata: metadata.value, resolved, live, host });
    const decision = await planKafkaTier({ ...filtered, metadata: { ok: true, value: elections.metadata } }, run, probing, {
      participants,
      replaced: [host],
    });
    return { ...decision, stages: withCatchUp(decision.stages, broker, elections) };
  };

/** True if the broker is out of sync for a partition that has a live in-sync replica. */
function isOutOfSync({ instance: { id } }: PlacedInstance, metadata: ClusterMetadata): boolean {
  const registered = registeredBrokerIds(metadata);
  return activeTopics(metadata).some(({ partitions }) =>
    partitions.some(({ replicas, isr }) => replicas.includes(id) && !isr.includes(id) && isr.some((other) => registered.has(other))),
  );
}

/**
 * Starts the empty broker only after the partitions for which it was the last in-sync replica have new leaders; otherwise it would lead
 * with an empty log and its followers would shut down. Preferred leader election waits until the broker has caught up.
 */
function withCatchUp(stages: readonly Stage[], placed: PlacedInstance, elections: UncleanElectionPlan): readonly Stage[] {
  const { id, host } = placed.instance;
  const starts = (action: Action): boolean =>
    action.component === KAFKA_COMPONENT &&
    (action.kind === 'service-start' || (action.kind === 'service-restart' && action.host === host.name));
  const first = stages.findIndex(({ actions }) => actions.some(starts));
  if (first === -1) return stages;
  const risks = lostPartitionRisks(id, elections.leaderless);
  const fromStart = stages.slice(first).map((stage): Stage => ({
    ...stage,
    actions: stage.actions.map((action) => (starts(action) && action.host === host.name ? { ...action, risks } : action)),
  }));
  return [...stages.slice(0, first), ...elections.stages, ...fromStart.filter(({ id }) => id !== 'leaders'), ...catchUpStages(placed)];
}

function catchUpStages({ instance: { id, host } }: PlacedInstance): readonly Stage[] {
  const summary = `wait until all replicas on broker ${id} are in sync`;
  const head = { id: `${host.name}/kafka/catch-up`, host: host.name, risks: [] };
  const action: Action = { ...head, component: KAFKA_COMPONENT, kind: 'catch-up', summary, broker: id };
  return [
    { id: 'catch-up', title: 'Wait for replicas to catch up', actions: [action], width: 'one', after: [] },
    preferredElectionStage(host.name),
  ];
}

/** Judges the replicas that the new broker inherits instead of comparing racks, because the old rack is lost with the old host. */
export function rackSpreadNotes(
  host: HostName,
  { resolved, metadata }: Pick<ClusterObservation, 'resolved' | 'metadata'>,
): readonly string[] {
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host)?.instance;
  if (broker?.host.rack === undefined || !metadata.ok) return [];
  const uneven = unevenlySpreadPartitionsOn(broker.id, metadata.value, brokerRacksOf(resolved));
  if (uneven.length === 0) return [];
  return [
    `with ${host} in rack ${broker.host.rack}, the replicas of ${pluralize(uneven.length, 'partition')} are not spread evenly ` +
      'over the racks: run "fams-ops rebalance" once the host is replaced',
  ];
}
