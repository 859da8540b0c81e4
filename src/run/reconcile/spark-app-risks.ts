// Risks to running Spark applications. A plan lists each application that it may kill, and requires --allow programs.
import { formatSparkApp, readSparkApps, type RunningSparkApp } from '../../registry/live.js';
import { jobStateOf } from '../../registry/streaming.js';
import { applicationComponentOf, isApplication, type ApplicationComponent } from '../../model/queries/applications.js';
import { isServiceActive } from '../../service-files/actions.js';
import type { LiveCluster } from '../../model/live.js';
import { componentsRestartedBy, type Action, type Risk, type Stage } from '../../model/plan/action.js';
import { hasStaleSecret, staleSparkReleaseOf } from '../../service-files/restart.js';
import type { ClusterObservation } from '../observe.js';

interface AppAtRisk extends RunningSparkApp {
  /** The declared applications that it may be, because a program can choose its own name in Spark. */
  readonly services: readonly ApplicationComponent[];
}

export async function addSparkAppRisks(
  stages: readonly Stage[],
  { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>,
  live: LiveCluster,
): Promise<readonly Stage[]> {
  if (!stages.some(({ actions }) => actions.some((action) => sparkProcessesKilledBy(action)))) return stages;
  // The supervisor starts a declared application again, so only a submitted one is at risk.
  const apps = (await readSparkApps(resolved, facts, live))
    .map((app): AppAtRisk => ({ ...app, services: possibleServicesOf(app, { resolved, facts }) }))
    .filter(({ name, services }) => !services.includes(applicationComponentOf(name)));
  return stages.map((stage) => ({
    ...stage,
    actions: stage.actions.map((action) => ({
      ...action,
      risks: [
        ...action.risks,
        ...apps.flatMap((candidate) => riskToApp(action, candidate, rejectsOldDrivers(action, resolved, facts)) ?? []),
      ],
    })),
  }));
}

/**
 * The active applications on the driver's host whose id in Spark is not known: those that are starting, as in a crash loop, and those that
 * the inventory has removed or moved. `readSparkApps` has left out the others.
 */
function possibleServicesOf(
  { driver }: RunningSparkApp,
  { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>,
): readonly ApplicationComponent[] {
  const host = driver === null ? undefined : facts.get(driver);
  if (host === undefined) return [];
  return Object.keys(host.services)
    .filter(isApplication)
    .filter((component) => {
      const service = host.services[component];
      const placed = resolved.placed.find(({ instance }) => instance.component === component && instance.host.name === driver);
      const hasReported = placed !== undefined && service?.state === 'running' && jobStateOf(placed, host)?.state === 'running';
      return isServiceActive(service) && !hasReported;
    });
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

/** A Spark driver keeps the auth secret and the release that it started with. Workers with others reject it, so it would wait forever. */
const rejectsOldDrivers = (
  { kind, component, host }: Action,
  { placed }: ClusterObservation['resolved'],
  facts: ClusterObservation['facts'],
): boolean =>
  kind === 'service-restart' &&
  placed.some(
    (each) =>
      each.instance.component === component &&
      each.instance.host.name === host &&
      (hasStaleSecret(each, facts) || staleSparkReleaseOf(each, facts) !== null),
  );

function riskToApp(action: Action, app: AppAtRisk, isRejected: boolean): Risk | null {
  const killed = sparkProcessesKilledBy(action);
  if (killed === null || !(killed === 'drivers' ? app.driver === action.host : app.workers.includes(action.host))) return null;
  const executors = isRejected ? 'its executors and cannot get new ones without the new secret or release' : 'its executors and may fail';
  const stops = app.services.map((component) => `"fams-ops stop ${component}"`).join(' or ');
  const remedy =
    stops === ''
      ? `Wait for the application to finish, or stop it with Ctrl-C in its "fams-ops submit" terminal.${isRejected ? ' Resubmit it afterwards.' : ''}`
      : `If "fams-ops launch" has started it, stop it with ${stops}. Otherwise wait for it to finish.`;
  return {
    name: 'programs',
    detail: `Spark application ${formatSparkApp(app)}, would lose ${killed === 'drivers' ? 'its driver files' : executors}`,
    lasting: true,
    remedy,
  };
}
