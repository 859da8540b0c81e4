// Risks to running Spark applications. A plan lists each application that it may kill, and requires --allow programs.
import { formatSparkApp, readSparkApps, type RunningSparkApp } from '../../streaming/live.js';
import type { LiveCluster } from '../../model/live.js';
import { componentsRestartedBy, type Action, type Risk, type Stage } from '../../model/plan/action.js';
import { hasStaleSecret } from '../../service-files/restart.js';
import type { ClusterObservation } from '../observe.js';

export async function addSparkAppRisks(
  stages: readonly Stage[],
  { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>,
  live: LiveCluster,
): Promise<readonly Stage[]> {
  if (!stages.some(({ actions }) => actions.some((action) => sparkProcessesKilledBy(action)))) return stages;
  const apps = await readSparkApps(resolved, facts, live);
  return stages.map((stage) => ({
    ...stage,
    actions: stage.actions.map((action) => ({
      ...action,
      risks: [...action.risks, ...apps.flatMap((candidate) => riskToApp(action, candidate, rotatesSecret(action, resolved, facts)) ?? [])],
    })),
  }));
}

/**
 * Stopping a worker kills its executors. The application gets new ones when the worker is back, but loses their in-memory state, and the
 * master fails it after ten executor exits. Removing a host's base directory deletes the files of the drivers on that host.
 */
function sparkProcessesKilledBy(action: Action): 'executors' | 'drivers' | null {
  const { kind, component } = action;
  if ((kind === 'service-stop' ? [component] : componentsRestartedBy(action)).includes('spark-worker')) return 'executors';
  return kind === 'remove' && action.proof.of === 'base' ? 'drivers' : null;
}

/** A Spark driver keeps the auth secret that it started with. Workers with a new secret reject the driver, so it would wait forever. */
const rotatesSecret = (
  { kind, component, host }: Action,
  { placed }: ClusterObservation['resolved'],
  facts: ClusterObservation['facts'],
): boolean =>
  kind === 'service-restart' &&
  placed.some((each) => each.instance.component === component && each.instance.host.name === host && hasStaleSecret(each, facts));

function riskToApp(action: Action, app: RunningSparkApp, newSecret: boolean): Risk | null {
  const killed = sparkProcessesKilledBy(action);
  if (killed === null || !(killed === 'drivers' ? app.driver === action.host : app.workers.includes(action.host))) return null;
  const executors = newSecret ? 'its executors and cannot get new ones without the new secret' : 'its executors and may fail';
  const stopHint = 'stop it with Ctrl-C in its "fams-ops submit" terminal';
  return {
    name: 'programs',
    detail: `Spark application ${formatSparkApp(app)}, would lose ${killed === 'drivers' ? 'its driver files' : executors}`,
    lasting: true,
    remedy: newSecret
      ? `Wait for the application to finish, or ${stopHint}. Resubmit it afterwards.`
      : `Wait for the application to finish, or ${stopHint}.`,
  };
}
