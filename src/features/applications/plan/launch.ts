// Plans what `launch` does with the applications, once their files are on the hosts and Spark is running.
// Invariant: an application starts on a host only after its copies on all other hosts have been stopped or have lost their assignment.
import type { AppError } from '../../../errors/app-error.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action, type Stage } from '../../../model/plan/action.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { orphanedServices, stopOrphanAction } from '../../../plan/orphans.js';
import { requiredStep } from '../../../plan/plan.js';
import { isServiceActive, startAction } from '../../../service-files/actions.js';
import { changedStartupFiles, restartAction } from '../../../service-files/restart.js';
import { applicationsOf, findApplication, mayFinish } from '../model/settings.js';
import { parseApplicationState, textOnHost } from '../model/state.js';
import { assignedHostsOf, planAssignments, type Assignments } from './assignments.js';
import { isInstalled } from '../../../plan/prepare.js';
import { deployedApplicationsOf, type DeployedApplication } from './deployed.js';
import { fallbackKindsOf, versionDigestIn } from './launcher-files.js';
import { localCheckpointWarnings, planCheckpointMove, renameWarnings, unfencedCopyNotes, writtenFileWarnings } from './moves.js';
import { planSecrets, type Environment, type SecretsPlan } from './secrets.js';
import { planFailoverCount, planRequests } from './requests.js';
import { sparkReleaseWarnings } from './spark-release.js';
import { firstLaunchNotes } from './upgrade-notes.js';
import { filterComponents } from '../../../plan/component-filter.js';

export interface ApplicationsPlan {
  /** They belong to the stage that prepares the hosts. */
  readonly secrets: readonly Action[];
  readonly stages: readonly Stage[];
  readonly notes: readonly string[];
  /** Each needs a confirmation. */
  readonly warnings: readonly string[];
  readonly refusals: readonly AppError[];
}

const stageOf = (id: string, title: string, actions: readonly Action[]): Stage => ({ id, title, actions, width: 'all', after: [] });

/** @param only the components that `launch NAME...` names */
export function planApplications(
  whole: ResolvedCluster,
  facts: FactsByHost,
  assignments: Assignments,
  env: Environment,
  only?: readonly string[],
): ApplicationsPlan {
  const isNamed = (component: string): boolean => only?.includes(component) !== false;
  const resolved = filterComponents(whole, isNamed);
  const { cluster } = resolved;
  const all = deployedApplicationsOf(resolved, facts);
  const plans = all
    .filter(({ host }) => host !== undefined)
    .map((deployed) => planApplication(deployed, resolved, facts, assignments, env));
  const starting = plans.flatMap(({ deployed, start }) => (start === null ? [] : [deployed]));
  const orphans = orphanedServices(resolved, facts).filter(({ component }) => isApplication(component));
  const { fences, grants } = planAssignments(resolved, facts, assignments, only);
  const stages = [
    stageOf(
      'retire:applications',
      'Stop the applications that were moved or removed',
      orphans.map((orphan) => stopOrphanAction(orphan, cluster, true)),
    ),
    // A stamp precedes the new assignment, because the old assignment may be the only record that a checkpoint has existed.
    stageOf('prepare-applications', 'Prepare the applications', [
      ...plans.flatMap(({ deployed }) => planFailoverCount(deployed, cluster, facts)),
      ...plans.flatMap(({ move, requests }) => [...requests.actions, ...move.actions]),
      ...starting.flatMap(planRetry),
    ]),
    stageOf('assign-applications', 'Assign the applications to their hosts', fences),
    stageOf('application-users', 'Apply the ACLs of the applications', grants),
    stageOf('uninstall-applications', 'Uninstall the applications that were moved or removed', [
      ...plans.flatMap(({ requests }) => requests.discards),
      ...planUninstalls(resolved, facts).filter(({ component }) => isNamed(component)),
    ]),
    startStageOf(plans, facts, only === undefined && all.length > 1),
  ];
  return {
    secrets: plans.flatMap(({ secrets }) => secrets.actions),
    stages: stages.filter(({ actions }) => actions.length > 0),
    notes:
      deployedApplicationsOf(whole, facts).length < applicationsOf(cluster).length
        ? [STANDBY_NOTE]
        : [...all.filter(({ host }) => host === undefined).map(unreachableNote), ...plans.flatMap(({ notes }) => notes)],
    warnings: [
      ...renameWarnings(all, cluster, facts),
      ...writtenFileWarnings(all, cluster, facts),
      ...all.flatMap(changedFileWarnings),
      ...plans.flatMap(({ warnings }) => warnings),
    ],
    refusals: plans.flatMap(({ secrets, move }) => [...move.refusals, ...secrets.refusals]),
  };
}

/** Enough for most applications to start if the cause of their crashes is gone. */
const RETRY_MS = 45_000;

interface PlannedStart {
  readonly deployed: DeployedApplication;
  readonly secrets: SecretsPlan;
  readonly start: Action | null;
}

/** @param limitsRetries whether to wait only briefly for an application that has failed before, and is unchanged */
function startStageOf(plans: readonly PlannedStart[], facts: FactsByHost, limitsRetries: boolean): Stage {
  const after = plans.flatMap(({ deployed: { application, placed, service, state, rejection }, secrets, start }): Stage['after'] => {
    if (start === null) return [];
    const hasCrashed = service?.isRetrying === true || (isServiceActive(service) && service?.restarts !== 0);
    const hasFailed = hasCrashed || rejection !== null || state?.schedule?.failure !== undefined;
    const isRetry = hasFailed && secrets.actions.length === 0 && changedStartupFiles(placed, facts).length === 0;
    const { name } = application;
    const todo = [`This version has failed before: check "fams-ops logs ${name}". To wait longer for it, run "fams-ops launch ${name}".`];
    return [
      { component: start.component, hosts: [start.host], ...(limitsRetries && isRetry && { timeout: { deadlineMs: RETRY_MS, todo } }) },
    ];
  });
  const actions = plans.flatMap(({ deployed, start }) => (start === null ? [] : [start, ...planConfirmation(deployed)]));
  return { ...stageOf('start-applications', 'Start the applications', actions), isIndependent: true, after };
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

function planApplication(
  deployed: DeployedApplication,
  resolved: ResolvedCluster,
  facts: FactsByHost,
  assignments: Assignments,
  env: Environment,
) {
  const { cluster } = resolved;
  const secrets = planSecrets(deployed, cluster, env);
  const assigned = assignedHostsOf(deployed.application, cluster, facts, assignments);
  const move = planCheckpointMove(deployed, resolved, facts, assigned);
  const requests = planRequests(deployed, cluster, facts, assigned);
  const notes = [
    ...requests.notes,
    ...unfencedCopyNotes(deployed, cluster, assigned),
    ...changedKindNotes(deployed),
    ...firstLaunchNotes(deployed),
  ];
  const warnings = [
    ...localCheckpointWarnings(deployed, cluster),
    ...sparkReleaseWarnings(deployed, cluster, facts, assigned.includesLostHost),
  ];
  return { deployed, secrets, move, requests, notes, warnings, start: planStart(deployed, facts, secrets.sha256) };
}

const STANDBY_NOTE = 'A standby runs no applications. Run "fams-ops launch" here after a failover';

const unreachableNote = ({ application: { name, host } }: DeployedApplication): string =>
  `application ${name} stays on ${host}, which has its checkpoint. If that host is lost, give the application another one in the inventory, and run "fams-ops restore DIR --applications ${name}"`;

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

/** Null if the application runs as declared, or has finished with this version. */
function planStart(
  { application, placed, paths, host, service, state, schedule, rejection }: DeployedApplication,
  facts: FactsByHost,
  secretsSha256?: string,
): Action | null {
  if (service?.isFinished === true && mayFinish(application)) {
    const planned = placed.layout.files.find(({ path }) => path === paths.version)?.text ?? null;
    if (versionDigestIn(textOnHost(host, paths.lastRunVersion)) === versionDigestIn(planned)) return null;
  }
  const step = requiredStep(placed, facts);
  const restart = (reason: string): Action => ({
    ...restartAction(placed, facts),
    summary: `restart ${placed.instance.component}: ${reason}`,
  });
  if (step === 'start' && service?.state !== 'starting') return startAction(placed);
  if (step === 'restart') return restartAction(placed, facts, changedStartupFiles(placed, facts));
  if (rejection !== null) return restart('to try its new version again');
  // A restart also resets the count of its crashes, and ends the backoff.
  if (step === 'start') return restart('it keeps exiting');
  const loadedSecrets = state === null ? host?.secrets[paths.secrets] : { kind: 'there', sha256: state.secretsSha256 };
  if ((loadedSecrets?.kind === 'there' ? loadedSecrets.sha256 : undefined) !== secretsSha256) return restart('to load its new secrets');
  if (state?.cause === 'checkpoint') return restart('to check its checkpoint again');
  if (state?.state === 'waiting') return state.schedule?.failure === undefined ? null : restart('its last run has failed');
  if (schedule?.succeededAt !== undefined && schedule.failure === undefined && state?.state !== 'held') return null;
  // This changes nothing, but the launch then waits for the application.
  return state?.state === 'running' ? null : startAction(placed);
}

function planRetry({ application, placed: { instance }, rejection }: DeployedApplication): readonly Action[] {
  const summary = `forget that the last update of ${application.name} has failed`;
  return rejection === null ? [] : [{ ...actionHead(instance.host.name, instance.component, 'application-retry'), summary }];
}

/** A new application has no earlier version to fall back to. */
function planConfirmation({ application, placed: { instance }, service }: DeployedApplication): readonly Action[] {
  const summary = `confirm that ${application.name} runs the version in the inventory`;
  return service?.state === 'absent' ? [] : [{ ...actionHead(instance.host.name, instance.component, 'application-confirm'), summary }];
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
