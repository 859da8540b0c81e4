// Plans what `launch` does with the applications, once their files are on the hosts and Spark is running.
// Invariant: an application with one instance starts on a host only after its copies on all other hosts have been stopped or have lost their assignment.
import type { AppError } from '../../../errors/app-error.js';
import type { Cluster } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action, type Stage } from '../../../model/plan/action.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { orphanedServices, stopOrphanAction } from '../../../plan/orphans.js';
import { restartAction } from '../../../service-files/restart.js';
import { applicationsOf, findApplication } from '../model/settings.js';
import { isReady, parseApplicationState, textOnHost } from '../model/state.js';
import { assignedHostsOf, planAssignments, type Assignments } from './assignments.js';
import { isInstalled } from '../../../plan/prepare.js';
import { deployedApplicationsOf, type DeployedApplication } from './deployed.js';
import { fallbackKindsOf } from './launcher-files.js';
import {
  formerNamesOf,
  localCheckpointWarnings,
  planCheckpointMove,
  renameWarnings,
  unfencedCopyNotes,
  writtenFileWarnings,
} from './moves.js';
import { formerStateStamp, formerStateWarning, lacksFormerState } from './lost-state.js';
import { planSecrets, type Environment } from './secrets.js';
import { isOfSeveralHosts, planInstanceAssignment, planRemovedInstances, type RemovedInstances } from './instances.js';
import { planRollout, type Rollout } from './rollout.js';
import { lastInstanceRisk, renameRisk } from '../model/risks.js';
import { groupBy } from '../../../util/collections.js';
import { planFailoverCount, planRequests } from './requests.js';
import { sparkReleaseWarnings } from './spark-release.js';
import { firstLaunchNotes } from './upgrade-notes.js';
import { filterComponents } from '../../../plan/component-filter.js';

export interface ApplicationsPlan {
  /** They belong to the stage that prepares the hosts, before its first upload. */
  readonly pins: readonly Action[];
  /** They belong to the same stage. */
  readonly secrets: readonly Action[];
  readonly stages: readonly Stage[];
  readonly notes: readonly string[];
  /** Each needs a confirmation. */
  readonly warnings: readonly string[];
  readonly refusals: readonly AppError[];
}

const stageOf = (id: string, title: string, actions: readonly Action[]): Stage => ({ id, title, actions, width: 'all', after: [] });

/** @param only the components that `launch NAME...` names @param limit the hosts of --limit */
export function planApplications(
  whole: ResolvedCluster,
  facts: FactsByHost,
  assignments: Assignments,
  env: Environment,
  only?: readonly string[],
  limit: readonly string[] = [],
): ApplicationsPlan {
  const resolved = filterComponents(whole, (component) => only?.includes(component) !== false);
  const { cluster } = resolved;
  const all = deployedApplicationsOf(resolved, facts);
  const reachable = all.filter(({ host }) => host !== undefined).map((one) => ({ deployed: one, secrets: planSecrets(one, cluster, env) }));
  const isSingle = ({ application }: DeployedApplication): boolean => !isOfSeveralHosts(application, assignments);
  const instances = reachable.map(({ deployed }) => deployed);
  const [single, several] = [instances.filter(isSingle), instances.filter((one) => !isSingle(one))];
  const plans = single.map((deployed) => planSingleInstance(deployed, resolved, facts, assignments));
  const removals = [...groupBy(several, ({ application }) => application).values()].map(([first]) =>
    planRemovedInstances(first, cluster, facts, assignments),
  );
  const isInLimit = (host: string): boolean => limit.length === 0 || limit.includes(host);
  const limitsRetries = only === undefined && applicationsOf(cluster).length > 1;
  const rollouts = [...groupBy(reachable, ({ deployed }) => deployed.application).values()].map((own) =>
    planRollout(own, { facts, isInLimit, limitsRetries }),
  );
  const scope = { resolved, facts, assignments, only, isInLimit };
  const withInstances = all.filter((one) => !isSingle(one)).map(({ placed }) => placed.instance.component);
  const secretRefusals = reachable.flatMap(({ secrets }) => secrets.refusals);
  return {
    pins: rollouts.flatMap(({ pins }) => pins),
    secrets: reachable.flatMap(({ secrets }) => secrets.actions),
    stages: stagesOf({ single, several, withInstances, plans, removals, rollouts }, scope).filter(({ actions }) => actions.length > 0),
    notes:
      applicationsOf(cluster).length > 0 && deployedApplicationsOf(whole, facts).length === 0
        ? [STANDBY_NOTE]
        : [
            ...all.filter(({ host }) => host === undefined).map(unreachableNote),
            ...plans.flatMap(({ notes }) => notes),
            ...new Set(instances.flatMap((one) => [...changedKindNotes(one), ...firstLaunchNotes(one)])),
          ],
    warnings: [
      ...new Set(instances.filter((one) => lacksFormerState(one, resolved, facts)).map((one) => formerStateWarning(one, resolved, facts))),
      ...new Set(renameWarnings(all, cluster, facts)),
      ...writtenFileWarnings(all.filter(isSingle), cluster, facts),
      ...all.flatMap(changedFileWarnings),
      ...[...plans, ...removals].flatMap(({ warnings }) => warnings),
    ],
    refusals: [
      ...plans.flatMap(({ move }) => move.refusals),
      ...[...groupBy(secretRefusals, ({ message }) => message).values()].map(([first]) => first),
    ],
  };
}

interface PlannedParts {
  /** The reachable instances of the applications with one host, and of those with several. */
  readonly single: readonly DeployedApplication[];
  readonly several: readonly DeployedApplication[];
  /** The components of the latter, also if no instance can be reached. */
  readonly withInstances: readonly string[];
  readonly plans: readonly ReturnType<typeof planSingleInstance>[];
  readonly removals: readonly RemovedInstances[];
  readonly rollouts: readonly Rollout[];
}

interface LaunchScope {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly assignments: Assignments;
  readonly only: readonly string[] | undefined;
  readonly isInLimit: (host: string) => boolean;
}

function stagesOf(
  { single, several, withInstances, plans, removals, rollouts }: PlannedParts,
  { resolved, facts, assignments, only, isInLimit }: LaunchScope,
): readonly Stage[] {
  const { cluster } = resolved;
  const isOfInstances = ({ component }: Action): boolean => withInstances.includes(component);
  const isOfSingle = (action: Action): boolean => !isOfInstances(action);
  const stops = orphanedServices(resolved, facts)
    .filter(({ component }) => isApplication(component))
    .map((orphan) => stopOrphanAction(orphan, cluster, true));
  const uninstalls = planUninstalls(resolved, facts).filter(({ component }) => only?.includes(component) !== false);
  const { fences, grants } = planAssignments(resolved, facts, assignments, single, only);
  const starts = rollouts.flatMap(({ actions }) => actions);
  return [
    stageOf(
      'retire:applications',
      'Stop the applications that were moved or removed',
      stops.filter(isOfSingle).map((stop) => withRenameRisk(stop, stops, several, cluster, facts)),
    ),
    // A stamp precedes the new assignment, because the old assignment may be the only record that a checkpoint has existed.
    stageOf('prepare-applications', 'Prepare the applications', [
      ...[...single, ...several].flatMap((deployed) => planFailoverCount(deployed, cluster, facts)),
      ...[...single, ...several].filter((one) => lacksFormerState(one, resolved, facts)).map(formerStateStamp),
      ...plans.flatMap(({ move, requests }) => [...requests.actions, ...move.actions]),
      ...rollouts.flatMap(({ retries }) => retries),
    ]),
    stageOf('assign-applications', 'Assign the applications to their hosts', fences),
    stageOf('application-users', assignments.kind === 'acls' ? 'Apply the ACLs of the applications' : 'Assign the new instances', [
      ...grants,
      ...several.flatMap((one) => planInstanceAssignment(one, cluster, assignments)),
    ]),
    stageOf('uninstall-applications', 'Uninstall the applications that were moved or removed', [
      ...plans.flatMap(({ requests }) => requests.discards),
      ...uninstalls.filter(isOfSingle),
    ]),
    {
      ...stageOf('start-applications', 'Start the applications', starts),
      isIndependent: true,
      after: rollouts.flatMap(({ gates }) => gates),
      reverts: rollouts.flatMap(({ reverts }) => reverts),
    },
    stageOf('retire-instances', 'Remove the instances that the inventory no longer has', [
      ...stops.filter(isOfInstances).map((stop) => withLastInstanceRisk(stop, several, isInLimit)),
      // The assignment goes last, because it is what tells a removed instance from a move.
      ...uninstalls.filter(isOfInstances),
      ...removals.flatMap((one) => one.fences),
    ]),
  ];
}

/** The stop follows the start of the remaining instances, so only --limit or an unreachable host can leave none of them ready. */
function withLastInstanceRisk(stop: Action, several: readonly DeployedApplication[], isInLimit: (host: string) => boolean): Action {
  const remaining = several.filter(({ placed }) => placed.instance.component === stop.component);
  if (remaining.some(({ placed, state }) => isReady(state) || isInLimit(placed.instance.host.name))) return stop;
  return { ...stop, risks: [lastInstanceRisk(applicationNameOf(stop.component), 'this run starts none of the others', true)] };
}

/** A renamed service needs the port of its former self, so all instances stop before the first starts. */
function withRenameRisk(
  stop: Action,
  stops: readonly Action[],
  several: readonly DeployedApplication[],
  cluster: Cluster,
  facts: FactsByHost,
): Action {
  const old = applicationNameOf(stop.component);
  const renamed = several.find(
    ({ application, service }) => service?.state === 'absent' && formerNamesOf(application, cluster, facts).includes(old),
  );
  const isLast =
    stops
      .filter(({ component }) => component === stop.component)
      .slice(1)
      .at(-1) === stop;
  return renamed === undefined || !isLast ? stop : { ...stop, risks: [renameRisk(old, renamed.application.name)] };
}

/** The process of a held application is running, so `start NAME` would otherwise find nothing to do. The gate reports a lasting hold. */
export function planHeldStarts(resolved: ResolvedCluster, facts: FactsByHost, named: readonly string[]): readonly Stage[] {
  const actions = deployedApplicationsOf(resolved, facts)
    .filter(
      ({ placed, service, state }) => named.includes(placed.instance.component) && service?.state === 'running' && state?.state === 'held',
    )
    .map(({ placed }) => ({ ...restartAction(placed, facts), summary: `restart ${placed.instance.component}: it is held` }));
  const after = actions.map(({ component, host }) => ({ component, hosts: [host] }));
  return actions.length === 0 ? [] : [{ ...stageOf('start-held-applications', 'Start the held applications', actions), after }];
}

function planSingleInstance(deployed: DeployedApplication, resolved: ResolvedCluster, facts: FactsByHost, assignments: Assignments) {
  const { cluster } = resolved;
  const assigned = assignedHostsOf(deployed.application, cluster, facts, assignments);
  const move = planCheckpointMove(deployed, resolved, facts, assigned);
  const requests = planRequests(deployed, cluster, facts, assigned);
  const notes = [...requests.notes, ...unfencedCopyNotes(deployed, cluster, assigned)];
  const warnings = [
    ...localCheckpointWarnings(deployed, cluster),
    ...sparkReleaseWarnings(deployed, cluster, facts, assigned.includesLostHost),
  ];
  return { move, requests, notes, warnings };
}

const STANDBY_NOTE = 'A standby runs no applications. Run "fams-ops launch" here after a failover';

const unreachableNote = ({ application: { name, host, hosts }, placed }: DeployedApplication): string =>
  hosts !== undefined
    ? `the instance of ${name} on ${placed.instance.host.name} stays as it is. Run "fams-ops launch" again once that host is back`
    : `application ${name} stays on ${host}, which has its checkpoint. If that host is lost, give the application another one in the inventory, and run "fams-ops restore DIR --applications ${name}"`;

function changedFileWarnings({ application: { name }, placed, host, paths }: DeployedApplication): readonly string[] {
  const file = parseApplicationState(textOnHost(host, paths.state) ?? '')?.changedFile;
  const code = placed.layout.bundles.find(({ dir }) => dir === `${paths.bundles}.code`);
  if (file === undefined || host === undefined || code === undefined || isInstalled(code, host)) return [];
  const [top = file] = file.split('/');
  return [
    `application ${name} has changed ${file}, which was uploaded with its code, and this launch replaces it like any other such file. The changed copies go to ${paths.run}.kept. If that is its state, stop the application first, replace the link ${paths.work}/${top} with a copy, and upload it no more`,
  ];
}

function changedKindNotes({ application, host, paths }: DeployedApplication): readonly string[] {
  const kind = /^kind=(.*)$/m.exec(textOnHost(host, paths.lastRunVersion) ?? '')?.[1];
  if (kind === undefined || fallbackKindsOf(application).includes(kind)) return [];
  return [`application ${application.name} becomes another kind of program, so its previous version does not run again if this one fails`];
}

function planUninstalls({ cluster, placed }: ResolvedCluster, facts: FactsByHost): readonly Action[] {
  return cluster.hosts.flatMap(({ name: host, roles }) =>
    (facts.get(host)?.applications ?? [])
      .filter((component) => !roles.includes(component))
      .map((component): Action => {
        const name = applicationNameOf(component);
        // After a move, the new host has the stamp.
        const keepsStamp = !placed.some(({ instance }) => instance.component === component && facts.has(instance.host.name));
        const reason = findApplication(cluster, component) === undefined ? ', which is no longer in the inventory' : '';
        return {
          ...actionHead(host, component, 'application-uninstall'),
          summary: `uninstall ${name}${reason}; its checkpoint stays`,
          keepsStamp,
        };
      }),
  );
}
