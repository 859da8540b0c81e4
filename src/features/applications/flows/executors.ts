// Every executor can be repeated after an interruption.
import {
  sequentialExecutor,
  type ClusterExecutorContext,
  type ExecutorResult,
  type ExecutorsByKind,
} from '../../../apply/executors/executor.js';
import { runScriptStep, writeFiles } from '../../../apply/executors/script-results.js';
import { waitUntil } from '../../../apply/wait.js';
import type { ComponentName } from '../../../model/cluster.js';
import type { ActionOfKind } from '../../../model/plan/action.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import { baseDirOf } from '../../../service-files/paths.js';
import { installBundle } from '../../../apply/executors/bundle.js';
import { programBundlesOf } from '../model/bundles.js';
import { findApplication } from '../model/settings.js';
import { runBefore } from './before.js';
import { changeAssignedAddresses, writeAssignedAddress } from '../live/assignments.js';
import { readApplicationReport } from '../live/report.js';
import { accessError, applicationFailedError } from '../live/runtime.js';
import type { ApplicationActionKind } from '../plan/actions.js';
import { secretsTextOf, type Environment } from '../plan/secrets.js';
import { readLastStart } from '../live/checkpoint/read.js';
import { formatResetRequest } from '../model/changes.js';
import { FORGOTTEN, setRunFiles } from './checkpoint-files.js';
import { readAccessProblem } from '../live/access.js';
import { secretsOf } from '../../../model/queries/secrets.js';

/**
 * How long a copy on an unreachable host needs to stop by itself. On Kafka 4, it sees at its next poll that its ACLs are gone. On Kafka 0.8,
 * it may be cut off from ZooKeeper, and then stops when its lease and a request have timed out.
 */
const FENCING_MS = { acls: 5000, znodes: 25_000 };
/** The failed version has run within this time before the previous one is ready. */
const FALLBACK_MS = 120_000;
const SCRIPT_MS = 120_000;

const MAX_REASON_CHARS = 4000;

type Verb = 'retry' | 'reject' | 'uninstall' | 'pin' | 'unpin' | 'revert' | 'commit';

const changeFiles = (context: ClusterExecutorContext, component: ComponentName, verb: Verb, reason = ''): Promise<ExecutorResult> =>
  runScriptStep(context, `change the files of ${component}`, {
    scripts: ['application-files'],
    args: [context.base, component, verb, reason],
    deadlineMs: SCRIPT_MS,
  });

export const applicationExecutors = (env: Environment): Pick<ExecutorsByKind, ApplicationActionKind | 'bundle'> => ({
  bundle: sequentialExecutor(install),
  'application-secrets': sequentialExecutor(({ path, variables }, context) =>
    writeFiles(context, [{ path, mode: '600', text: secretsTextOf(variables, secretsOf(context.cluster.resolved.cluster, env)) }]),
  ),
  'application-assign': sequentialExecutor(assign),
  'application-uninstall': sequentialExecutor(async ({ component, keepsStamp }, context) => {
    const forgotten = keepsStamp ? null : await setRunFiles(context, component, FORGOTTEN);
    return forgotten?.result === 'failed' ? forgotten : changeFiles(context, component, 'uninstall');
  }),
  'application-requests': sequentialExecutor((action, context) =>
    setRunFiles(context, action.component, { reset: action.reset, changes: action.changes }),
  ),
  'application-retry': sequentialExecutor(({ component }, context) => changeFiles(context, component, 'retry')),
  'application-instances': sequentialExecutor(changeInstances),
  'application-pin': sequentialExecutor(({ component, isResumed }, context) =>
    changeFiles(context, component, 'pin', isResumed ? 'resumed' : ''),
  ),
  'application-unpin': sequentialExecutor(({ component }, context) => changeFiles(context, component, 'unpin')),
  'application-before': sequentialExecutor(runBefore),
  'application-revert': sequentialExecutor(({ component, cause = 'it was reverted' }, context) =>
    changeFiles(context, component, 'revert', cause.slice(0, MAX_REASON_CHARS).replaceAll('\0', '')),
  ),
  'application-commit': sequentialExecutor(({ component }, context) => changeFiles(context, component, 'commit')),
  'application-confirm': sequentialExecutor(confirm),
  'application-reset': sequentialExecutor(reset),
});

async function install(action: ActionOfKind<'bundle'>, context: ClusterExecutorContext): Promise<ExecutorResult> {
  const { component, use } = action;
  const program = isApplication(component) ? findApplication(context.cluster.resolved.cluster, component)?.program : undefined;
  if (program === undefined || use.bundle.name !== programBundlesOf(component, program, undefined).code)
    return installBundle(action, context);
  const [{ latestIndexOf, changedWhileReadError }, { uploadCode }] = await Promise.all([
    import('../live/software/code-index.js'),
    import('./code-upload.js'),
  ]);
  const index = latestIndexOf(program);
  if (index?.digest !== use.bundle.digest) throw changedWhileReadError(program.main.path);
  return uploadCode(use, index, context);
}

async function assign(
  { component, address, fenced, awaitsLostCopy }: ActionOfKind<'application-assign'>,
  { cluster }: ClusterExecutorContext,
): Promise<ExecutorResult> {
  const { admin, resolved, live, clock } = cluster;
  const name = applicationNameOf(component);
  for (const principal of fenced) await admin.users?.remove(principal);
  if (awaitsLostCopy) {
    if (admin.users === null) await writeAssignedAddress(name, '', resolved, live);
    const waitMs = FENCING_MS[admin.users === null ? 'znodes' : 'acls'];
    const end = clock.now() + waitMs;
    const poll = () => Promise.resolve({ done: clock.now() >= end, detail: `this takes ${waitMs / 1000} s` });
    await waitUntil({ ...cluster, waitsFor: `any copy of ${name} on an unreachable host to stop`, deadlineMs: 2 * waitMs, todo: [], poll });
  }
  if (admin.users === null) await writeAssignedAddress(name, address, resolved, live);
  return { result: 'changed' };
}

async function changeInstances(
  { component, added, removed }: ActionOfKind<'application-instances'>,
  { cluster: { admin, resolved, live } }: ClusterExecutorContext,
): Promise<ExecutorResult> {
  if (admin.users === null) await changeAssignedAddresses(applicationNameOf(component), { added, removed }, resolved, live);
  for (const principal of removed) await admin.users?.remove(principal);
  return { result: 'changed' };
}

async function confirm({ component, host }: ActionOfKind<'application-confirm'>, context: ClusterExecutorContext): Promise<ExecutorResult> {
  const { resolved, live, signal } = context.cluster;
  const report = await readApplicationReport(context.session, { base: context.base, component }, signal);
  const { rejection, isOnTrial } = report;
  // The host rejects the version only at its next start.
  if (rejection === null && isOnTrial && report.isInBackoff && findApplication(resolved.cluster, component)?.hosts !== undefined) {
    const error = applicationFailedError(applicationNameOf(component), host, `on ${host} has failed`, report.lastFailure, null);
    return { result: 'failed', error };
  }
  const placed = resolved.placed.find(({ instance }) => instance.component === component && instance.host.name === host);
  const situation = rejection === null ? { isRolledBack: isOnTrial } : { crashedWithinMs: FALLBACK_MS, failure: rejection.summary };
  const problem = placed === undefined ? null : await readAccessProblem(placed, resolved, live, situation);
  if (rejection === null) {
    if (problem === null || problem.kind === 'was-denied') return { result: 'ok' };
    // Its client would keep retrying, so the host would take this version for a good one.
    const isRejected = isOnTrial && (await changeFiles(context, component, 'reject', `it ${problem.message}`)).result !== 'failed';
    return {
      result: 'failed',
      error: accessError(applicationNameOf(component), host, problem, isRejected ? ' Its previous version starts again.' : ''),
    };
  }
  const what = 'runs its previous version again, because the new one has failed';
  return { result: 'failed', error: applicationFailedError(applicationNameOf(component), host, what, rejection, problem) };
}

/** The request comes last. Until then, a start finds either its old checkpoint or a reason to wait. */
async function reset(
  { component, host, checkpoint, deletesOffsets }: ActionOfKind<'application-reset'>,
  context: ClusterExecutorContext,
): Promise<ExecutorResult> {
  const { admin, resolved, live } = context.cluster;
  // On Kafka 0.8, the launcher commits no offsets, so a group of this name is the application's own business.
  const groups = admin.users === null || !deletesOffsets ? [] : (await admin.groups()).groups;
  const group = groups.find(({ name }) => name === applicationNameOf(component));
  if (group !== undefined) await admin.deleteGroup(group, null);
  // The application may have started again between the plan and its stop.
  const chosen = await readLastStart({ session: context.session, signal: live.signal }, `${context.base}/run/${component}.checkpoint`);
  for (const other of resolved.cluster.hosts.filter(
    ({ name, roles }) => !roles.includes(component) && name !== host && live.isReachable(name),
  )) {
    const onOther = { ...context, session: live.session(other.name), base: baseDirOf(resolved.cluster, other) };
    const result = await setRunFiles(onOther, component, FORGOTTEN);
    if (result.result === 'failed') return result;
  }
  const requested = await setRunFiles(context, component, { changes: null, reset: formatResetRequest(checkpoint, chosen) });
  return requested.result === 'failed' ? requested : setRunFiles(context, component, { checkpoint: null, finished: null });
}
