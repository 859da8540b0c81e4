// Adds to the plan of provision what keeps one faulty connector or one faulty change from taking down all Connect workers.
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { startedRecently } from '../../../plan/readiness-gates.js';
import { isServiceActive } from '../../../service-files/actions.js';
import type { ClusterObservation } from '../../../run/observe.js';
import { CONNECT, CONNECT_TOPICS } from '../model/names.js';
import { planHalts } from '../plan/workers.js';
import { placeStages, type ProvisionStage } from '../../../plan/provision-order.js';
import type { ProvisionDecision } from '../../../run/participants.js';

export function protectWorkers(decision: ProvisionDecision, observed: ClusterObservation): ProvisionDecision {
  const stages = decision.stages.map((stage) => (stage.id === `roll:${CONNECT}` ? withUpdatedWorkersReady(stage, observed) : stage));
  const halts = planHalts(areWorkersCrashing(observed) ? stages.flatMap(({ actions }) => actions) : []);
  return { ...decision, stages: [...placeStages('halt-connectors', [halts]), ...stages] };
}

/** A worker that an earlier run has updated may fail because of that update. No --allow lets the rolling restart go on past it. */
function withUpdatedWorkersReady(roll: ProvisionStage, { resolved, facts }: ClusterObservation): ProvisionStage {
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
