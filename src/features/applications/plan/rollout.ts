// Plans the starts and restarts of one application's instances.
// Invariants: an instance changes its version only in its turn, after `before` has succeeded; a ready one stops only while another is ready;
// and after a failure, each goes back to the version that it had before the update.
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action, type Revert, type Stage } from '../../../model/plan/action.js';
import { requiredStep } from '../../../plan/plan.js';
import { isServiceActive, startAction, stopAction } from '../../../service-files/actions.js';
import { changedStartupFiles, restartAction } from '../../../service-files/restart.js';
import { hasInstances, mayFinish } from '../model/settings.js';
import { isReady } from '../model/state.js';
import { planBefore } from './before.js';
import { plannedVersionOf, runningVersionOf, type DeployedApplication } from './deployed.js';
import type { SecretsPlan } from './secrets.js';

export interface PlannedInstance {
  readonly deployed: DeployedApplication;
  readonly secrets: SecretsPlan;
}

export interface Rollout {
  /** They precede every change of the instances' files. */
  readonly pins: readonly Action[];
  readonly retries: readonly Action[];
  /** In the order in which they run. */
  readonly actions: readonly Action[];
  readonly gates: Stage['after'];
  readonly reverts: readonly Revert[];
}

export interface RolloutScope {
  readonly facts: FactsByHost;
  readonly isInLimit: (host: string) => boolean;
  /** Whether to wait only briefly for an application that has failed before, and is unchanged. */
  readonly limitsRetries: boolean;
}

/** Enough for most applications to start if the cause of their crashes is gone. */
const RETRY_MS = 45_000;

const headOf = <K extends Action['kind']>({ placed: { instance } }: DeployedApplication, kind: K): ReturnType<typeof actionHead<K>> =>
  actionHead(instance.host.name, instance.component, kind);

/** @param instances those of one application whose hosts can be reached */
export function planRollout(instances: readonly PlannedInstance[], scope: RolloutScope): Rollout {
  const all = instances.map(({ deployed }) => deployed);
  // Stopping an instance that is not ready costs nothing, and makes room for the others.
  const steps = instances
    .flatMap((one) => {
      const start = planStart(one, scope.facts);
      return start === null ? [] : [{ ...one, start, isPinned: needsPin(one) }];
    })
    .toSorted((a, b) => Number(isReady(a.deployed.state)) - Number(isReady(b.deployed.state)));
  const pinned = steps.filter(({ isPinned }) => isPinned).map(({ deployed }) => deployed);
  const updating = all.filter((one) => pinned.includes(one) || one.isUpdating);
  const isChosen = ({ placed }: DeployedApplication): boolean => scope.isInLimit(placed.instance.host.name);
  // A run that was killed just before its last step has left nothing to go back from.
  const isResumed = all.some((one) => one.isPinned || one.rejection !== null || (one.isUpdating && !isReady(one.state)));
  const hasEarlierVersion = all.some((one) => runningVersionOf(one) !== undefined);
  return {
    pins: pinned.map((one) => ({
      ...headOf(one, 'application-pin'),
      summary: `keep ${one.application.name} on its current version until its turn`,
      isResumed,
    })),
    retries: steps.flatMap(({ deployed }) => planRetry(deployed)),
    actions: [
      ...planBefore(all, pinned.filter(isChosen)),
      ...steps.flatMap(({ deployed, start, isPinned }) => [
        ...(isPinned ? [planUnpin(deployed)] : []),
        start,
        ...planConfirmation(deployed),
      ]),
      ...steps.slice(0, -1).flatMap(({ deployed }) => planConfirmation(deployed).map(asRepeated)),
      ...updating.map((one) => ({ ...headOf(one, 'application-commit'), summary: `complete the update of ${one.application.name}` })),
    ],
    gates: steps.map((step) => gateOf(step, scope)),
    // A new application keeps trying to start, as after a crash.
    reverts: hasEarlierVersion ? updating.filter(isChosen).map((one) => planRevert(one, scope.facts)) : [],
  };
}

/** The host itself goes back from a failed update of a single instance, which needs no pin unless `before` comes first. */
function needsPin({ deployed, secrets }: PlannedInstance): boolean {
  const { application, isPinned, rejection } = deployed;
  const isUpdate = runningVersionOf(deployed) !== plannedVersionOf(deployed) || secrets.actions.length > 0 || rejection !== null;
  return isPinned || (isUpdate && (hasInstances(application) || application.before !== undefined));
}

const planUnpin = (one: DeployedApplication): Action => ({
  ...headOf(one, 'application-unpin'),
  summary: `switch ${one.application.name} to the new version`,
});

function planRevert(one: DeployedApplication, facts: FactsByHost): Revert {
  const { application, placed, service } = one;
  const wasRunning = isServiceActive(service) && runningVersionOf(one) !== undefined;
  const then = wasRunning
    ? { ...restartAction(placed, facts), summary: `restart ${placed.instance.component} with its previous version` }
    : stopAction(placed.instance.host.name, placed.layout.service, true);
  return {
    action: { ...headOf(one, 'application-revert'), summary: `take ${application.name} back to its previous version` },
    then: { ...then, id: `${then.id}/revert` },
  };
}

function gateOf({ deployed, secrets }: PlannedInstance, { facts, limitsRetries }: RolloutScope): Stage['after'][number] {
  const { application, placed, service, state, rejection } = deployed;
  const hasCrashed = service?.isRetrying === true || (isServiceActive(service) && service?.restarts !== 0);
  const hasFailed = hasCrashed || rejection !== null || state?.schedule?.failure !== undefined;
  const isRetry = hasFailed && secrets.actions.length === 0 && changedStartupFiles(placed, facts).length === 0;
  const { name } = application;
  const todo = [`This version has failed before: check "fams-ops logs ${name}". To wait longer for it, run "fams-ops launch ${name}".`];
  const { component, host } = placed.instance;
  return { component, hosts: [host.name], ...(limitsRetries && isRetry && { timeout: { deadlineMs: RETRY_MS, todo } }) };
}

/** Null if the instance runs as declared, or has finished with this version. */
function planStart({ deployed, secrets }: PlannedInstance, facts: FactsByHost): Action | null {
  const { application, placed, paths, host, service, state, schedule, rejection, isPinned, isUpdating } = deployed;
  const isPlannedVersion = runningVersionOf(deployed) === plannedVersionOf(deployed);
  if (service?.isFinished === true && mayFinish(application) && isPlannedVersion && !isPinned) return null;
  const step = requiredStep(placed, facts);
  const restart = (reason: string): Action => ({
    ...restartAction(placed, facts),
    summary: `restart ${placed.instance.component}: ${reason}`,
  });
  if (step === 'start' && service?.state !== 'starting') return startAction(placed);
  if (step === 'restart') return restartAction(placed, facts, changedStartupFiles(placed, facts));
  if (rejection !== null) return restart('to try its new version again');
  if (isPinned || (isUpdating && !isPlannedVersion)) return restart('to complete its update');
  // A restart also resets the count of its crashes, and ends the backoff.
  if (step === 'start') return restart('it keeps exiting');
  const loadedSecrets = state === null ? host?.secrets[paths.secrets] : { kind: 'there', sha256: state.secretsSha256 };
  if ((loadedSecrets?.kind === 'there' ? loadedSecrets.sha256 : undefined) !== secrets.sha256) return restart('to load its new secrets');
  if (state?.cause === 'checkpoint') return restart('to check its checkpoint again');
  if (state?.state === 'waiting') return state.schedule?.failure === undefined ? null : restart('its last run has failed');
  if (schedule?.succeededAt !== undefined && schedule.failure === undefined && state?.state !== 'held') return null;
  if (state?.state === 'running') return isReady(state) ? null : restart('it is not ready');
  // This changes nothing, but the launch then waits for the application.
  return startAction(placed);
}

function planRetry(one: DeployedApplication): readonly Action[] {
  const summary = `forget that the last update of ${one.application.name} has failed`;
  return one.rejection === null ? [] : [{ ...headOf(one, 'application-retry'), summary }];
}

/** An instance can fail while the later ones are updated. */
const asRepeated = (action: Action): Action => ({ ...action, id: `${action.id}/again`, summary: `${action.summary}, once more` });

/** A new application has no earlier version to fall back to. */
function planConfirmation(one: DeployedApplication): readonly Action[] {
  const summary = `confirm that ${one.application.name} runs the version in the inventory`;
  return one.service?.state === 'absent' ? [] : [{ ...headOf(one, 'application-confirm'), summary }];
}
