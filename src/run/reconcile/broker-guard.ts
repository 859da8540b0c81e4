// Keeps a plan from starting or stopping a broker where Kafka would then lose or reject records.
import type { ApplyContext } from '../../apply/context.js';
import { errorReasonOf } from '../../errors/app-error.js';
import { kafkaGenerationOf } from '../../kafka/index.js';
import type { Action, Risk, Stage } from '../../model/plan/action.js';
import { harmfulClocks } from '../../model/queries/clocks.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../model/queries/instances.js';
import { incompleteReplicaRisks, restartsBroker, type BrokerChange } from '../../plan/incomplete-replica-risks.js';
import type { ClusterObservation } from '../observe.js';

type Observation = Pick<ClusterObservation, 'resolved' | 'facts' | 'metadata'>;
type GuardContext = Pick<ApplyContext, 'live' | 'probeWrite' | 'createAdmin'>;

/** Without metadata the replicas cannot be compared, and a cluster that is down must still start. */
export async function guardBrokers(stages: readonly Stage[], observation: Observation, context: GuardContext): Promise<readonly Stage[]> {
  const { resolved, metadata } = observation;
  const changes = brokerChangesOf(
    stages.flatMap(({ actions }) => actions),
    observation,
  );
  if (changes.length === 0) return stages;
  const { followerFetching } = kafkaGenerationOf(resolved.cluster.software.kafka.version).supports;
  const comparing = metadata.ok
    ? context.createAdmin(resolved, context.live, undefined, metadata.value).compareReplicas?.(metadata.value)
    : undefined;
  const assess = async (change: BrokerChange): Promise<readonly [Action, readonly Risk[]]> => {
    const [ofHost, comparison] = await Promise.all([change.starts ? hostRisks(change.action, observation, context) : [], comparing]);
    const ofReplicas = comparison && metadata.ok ? incompleteReplicaRisks(change, comparison, metadata.value, followerFetching) : [];
    return [change.action, [...ofHost, ...ofReplicas]];
  };
  const risks = new Map(await Promise.all(changes.map(assess)));
  const withRisks = (action: Action): Action => {
    const added = risks.get(action) ?? [];
    return added.length === 0 ? action : { ...action, risks: [...action.risks, ...added] };
  };
  return stages.map((stage) => ({ ...stage, actions: stage.actions.map(withRisks) }));
}

/** When all brokers stop, none takes over. */
function brokerChangesOf(actions: readonly Action[], { resolved, facts }: Observation): readonly BrokerChange[] {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const runs = (host: string): boolean => facts.get(host)?.services[KAFKA_COMPONENT]?.state === 'running';
  const stopped = actions.filter(({ kind, component }) => kind === 'service-stop' && component === KAFKA_COMPONENT).map(({ host }) => host);
  const leavesOne = brokers.some(({ instance: { host } }) => runs(host.name) && !stopped.includes(host.name));
  return actions.flatMap((action) => {
    const restarts = restartsBroker(action);
    if (!restarts && action.component !== KAFKA_COMPONENT) return [];
    const starts = restarts || (action.kind === 'service-start' && (!runs(action.host) || stopped.includes(action.host)));
    const stops = restarts || (action.kind === 'service-stop' && leavesOne);
    const broker = starts || stops ? brokers.find(({ instance }) => instance.host.name === action.host) : undefined;
    return broker === undefined ? [] : [{ action, broker: runningBrokerId(broker), starts, stops }];
  });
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
    ...disks.map((detail) => ({ name: 'downtime', detail, lasting: true, remedy: diskRemedy }) as const),
  ];
}
