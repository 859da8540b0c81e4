// Adds to the plan of provision what keeps one faulty connector or one faulty change from taking down all Connect workers.
import { placedInstancesOf } from '../../cluster/instances.js';
import { CONNECT, CONNECT_TOPICS, planHalts } from '../../connect/index.js';
import type { Stage } from '../../model/plan/stage.js';
import { startedRecently } from '../../plan/readiness-gates.js';
import { isServiceActive } from '../../service/actions.js';
import type { ClusterObservation } from '../run/observe.js';
import type { ReconcileDecision } from './reconcile.js';

export function protectWorkers(decision: ReconcileDecision, observed: ClusterObservation): ReconcileDecision {
  const stages = decision.stages.map((stage) => (stage.id === `roll:${CONNECT}` ? withUpdatedWorkersReady(stage, observed) : stage));
  const halts = planHalts(areWorkersCrashing(observed) ? stages.flatMap(({ actions }) => actions) : []);
  return { ...decision, stages: halts.actions.length === 0 ? stages : [halts, ...stages] };
}

/** A worker that an earlier run has updated may fail because of that update. No --allow lets the rolling restart go on past it. */
function withUpdatedWorkersReady(roll: Stage, { resolved, facts }: ClusterObservation): Stage {
  const hosts = placedInstancesOf(resolved, CONNECT)
    .map(({ instance }) => instance.host.name)
    .filter((host) => facts.has(host) && !roll.actions.some((action) => action.kind === 'service-restart' && action.host === host));
  return hosts.length === 0 ? roll : { ...roll, before: [...(roll.before ?? []), { component: CONNECT, hosts }] };
}

/** False without brokers, which would explain the crashes, and which the pause needs. */
function areWorkersCrashing({ resolved, facts, metadata }: ClusterObservation): boolean {
  if (!metadata.ok || !metadata.value.topics.some(({ name }) => name === CONNECT_TOPICS.configs)) return false;
  return placedInstancesOf(resolved, CONNECT).some(({ instance }) => {
    const host = facts.get(instance.host.name);
    const service = host?.services[CONNECT];
    if (host === undefined || service === undefined || !isServiceActive(service)) return false;
    return service.state !== 'running' || (service.restarts > 0 && startedRecently(service, host.clockMs));
  });
}
