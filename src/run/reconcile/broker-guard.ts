// Keeps a plan from starting or stopping a broker where Kafka would then lose or reject records.
import type { ApplyContext } from '../../apply/context.js';
import { errorReasonOf } from '../../errors/app-error.js';
import { kafkaGenerationOf } from '../../kafka/index.js';
import type { Action, Risk, Stage } from '../../model/plan/action.js';
import { harmfulClocks } from '../../model/queries/clocks.js';
import { instanceHoldsData, KAFKA_COMPONENT, placedInstancesOf, quorumMembersOf, runningBrokerId } from '../../model/queries/instances.js';
import { registeredBrokerIds } from '../../model/queries/topics.js';
import { removesDataOf } from '../../plan/data-loss.js';
import { blindStartRisks, replicaGuardOf, restartsBroker, type BrokerChange } from '../../plan/incomplete-replica-risks.js';
import type { ClusterObservation } from '../observe.js';
import type { HostFacts } from '../../model/facts.js';
import type { ReplicaComparison } from '../../model/incomplete-replicas.js';
import { listenersOn } from '../../model/queries/sockets.js';
import type { PlacedInstance } from '../../model/resolved.js';

type Observation = Pick<ClusterObservation, 'resolved' | 'facts' | 'metadata'>;
type GuardContext = Pick<ApplyContext, 'live' | 'probeWrite' | 'createAdmin'>;

export async function guardBrokers(stages: readonly Stage[], observation: Observation, context: GuardContext): Promise<readonly Stage[]> {
  const { resolved, metadata } = observation;
  const actions = stages.flatMap((stage) => stage.actions);
  const changes = brokerChangesOf(actions, observation);
  const moves = actions.filter((action) => action.kind === 'reassign');
  if (moves.length === 0 && !changes.some(({ starts }) => starts || metadata.ok)) return stages;
  const riskOfHost = async ({ action, starts }: BrokerChange): Promise<readonly Risk[]> =>
    starts ? hostRisks(action, observation, context) : [];
  const [comparison, ofHosts] = await Promise.all([compare(observation, context), Promise.all(changes.map(riskOfHost))]);
  const hosts = new Map(placedInstancesOf(resolved, KAFKA_COMPONENT).map((broker) => [runningBrokerId(broker), broker.instance.host.name]));
  const stopped = new Set(changes.flatMap(({ broker, starts }) => (starts ? [] : broker)));
  const canReplace = kafkaGenerationOf(resolved.cluster.software.kafka.version).supports.followerFetching;
  const registered = metadata.ok ? registeredBrokerIds(metadata.value) : new Set();
  const unreachable = new Set([...hosts].flatMap(([id, host]) => (registered.has(id) && !context.live.isReachable(host) ? id : [])));
  const guard =
    comparison && metadata.ok
      ? replicaGuardOf({ comparison, metadata: metadata.value, hosts, stopped, unreachable, canReplace })
      : undefined;
  const ofReplicas = (change: BrokerChange): readonly Risk[] => {
    if (guard !== undefined) return guard.risksOfChange(change);
    return comparison && change.starts && !change.stops ? blindStartRisks(change.action.host, comparison, [...hosts.values()]) : [];
  };
  const risks = new Map<Action, readonly Risk[]>([
    ...changes.map((change, i) => [change.action, [...(ofHosts[i] ?? []), ...ofReplicas(change)]] as const),
    ...moves.map((action) => [action, guard?.risksOfMove(action.move) ?? []] as const),
  ]);
  const withRisks = (action: Action): Action => {
    const added = risks.get(action) ?? [];
    return added.length === 0 ? action : { ...action, risks: [...action.risks, ...added] };
  };
  return stages.map((stage) => ({ ...stage, actions: stage.actions.map(withRisks) }));
}

/** A cluster that is down must still start, so only proof holds a broker back. One that runs, but does not answer, can wait. */
async function compare(
  { resolved, facts, metadata }: Observation,
  { createAdmin, live }: GuardContext,
): Promise<ReplicaComparison | undefined> {
  const hasData = placedInstancesOf(resolved, KAFKA_COMPONENT).some((broker) => instanceHoldsData(broker, facts));
  if (metadata.ok && metadata.value.topics.length === 0 && !hasData) return undefined;
  if (metadata.ok) return createAdmin(resolved, live, undefined, metadata.value).compareReplicas?.(metadata.value);
  const runs = ({ instance }: PlacedInstance): boolean => facts.get(instance.host.name)?.services[instance.component]?.state === 'running';
  const isUp = quorumMembersOf(resolved).every(runs) && placedInstancesOf(resolved, KAFKA_COMPONENT).some(runs);
  if (!isUp && !hasData) return undefined;
  const comparison = await createAdmin(resolved, live).compareReplicaFiles?.();
  return isUp || comparison === undefined ? comparison : { ...comparison, unread: new Map() };
}

/** A plan that deletes the data of all brokers leaves nothing to protect. */
function brokerChangesOf(actions: readonly Action[], { resolved, facts }: Observation): readonly BrokerChange[] {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const runs = (host: string): boolean => facts.get(host)?.services[KAFKA_COMPONENT]?.state === 'running';
  const stopped = actions.filter(({ kind, component }) => kind === 'service-stop' && component === KAFKA_COMPONENT).map(({ host }) => host);
  const deletionsOn = ({ instance, layout }: PlacedInstance): readonly Action[] =>
    actions.filter((action) => action.host === instance.host.name && removesDataOf(layout, action));
  const deletions = brokers.flatMap((broker) =>
    deletionsOn(broker).map((action) => ({ action, broker: runningBrokerId(broker), starts: false, stops: false, deletesData: true })),
  );
  if (deletions.length > 0 && brokers.every((broker) => deletionsOn(broker).length > 0 || !instanceHoldsData(broker, facts))) return [];
  const startsAndStops = actions.flatMap((action) => {
    const restarts = restartsBroker(action);
    if (!restarts && action.component !== KAFKA_COMPONENT) return [];
    const starts = restarts || (action.kind === 'service-start' && (!runs(action.host) || stopped.includes(action.host)));
    const stops = restarts || action.kind === 'service-stop';
    const broker = starts || stops ? brokers.find(({ instance }) => instance.host.name === action.host) : undefined;
    return broker === undefined ? [] : [{ action, broker: runningBrokerId(broker), starts, stops }];
  });
  return [...startsAndStops, ...deletions];
}

async function hostRisks({ host }: Action, { resolved, facts }: Observation, { live, probeWrite }: GuardContext): Promise<readonly Risk[]> {
  const { headersAndTimestamps } = kafkaGenerationOf(resolved.cluster.software.kafka.version).supports;
  const clock = harmfulClocks(resolved.cluster, facts, headersAndTimestamps).get(host);
  const dirs = placedInstancesOf(resolved, KAFKA_COMPONENT)
    .filter(({ instance }) => instance.host.name === host)
    .flatMap(({ layout }) => layout.dataDirs.filter(({ path }) => facts.get(host)?.dirs[path]?.kind === 'dir'));
  const probes = dirs.map(({ path }) => probeWrite(live.session(host), path, live.signal).catch(errorReasonOf));
  const disks = (await Promise.all(probes)).filter((problem) => problem !== null);
  const diskRemedy = `Repair the disk first. "fams-ops verify --only host.disk" says where to look.`;
  const clockRemedy = `Correct the clock of ${host} first.`;
  return [
    ...(clock
      ? [{ name: clock.isAhead ? 'data-loss' : 'downtime', detail: clock.effect, lasting: true, remedy: clockRemedy } as const]
      : []),
    ...placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker) =>
      broker.instance.host.name === host ? portRisks(broker, facts.get(host)) : [],
    ),
    ...disks.map((detail) => ({ name: 'downtime', detail, lasting: true, remedy: diskRemedy }) as const),
  ];
}

/** A broker that somebody has started by hand would answer for the new process, which would then count as started. */
function portRisks({ layout }: PlacedInstance, host: HostFacts | undefined): readonly Risk[] {
  if (host?.services[KAFKA_COMPONENT]?.state !== 'stopped') return [];
  const held = layout.ports.flatMap((port) => listenersOn(port, host)).find(({ pid }) => pid !== null);
  if (held === undefined) return [];
  const detail = `port ${held.port} is in use by process ${held.pid ?? ''}, which fams-ops did not start`;
  return [{ name: 'downtime', detail, lasting: true, remedy: 'Run "fams-ops verify --only host.ports", which says how to end it.' }];
}
