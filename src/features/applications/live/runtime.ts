import { AppError } from '../../../errors/app-error.js';
import type { HostName } from '../../../model/cluster.js';
import type { ComponentRuntime } from '../../../model/component-runtime.js';
import type { GatePollResult, ReadinessGate } from '../../../model/live.js';
import {
  ANY_APPLICATION,
  applicationComponentOf,
  applicationNameOf,
  type ApplicationComponent,
} from '../../../model/queries/applications.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { findApplication } from '../model/settings.js';
import { applicationStores } from '../checks/stores.js';
import { applicationAccess } from '../checks/access.js';
import { applicationReach } from '../checks/reach.js';
import { applicationChecks } from '../checks/running.js';
import { applicationSecrets } from '../checks/secrets.js';
import { deletedRecordsRemedy, holdRemedy } from '../model/remedies.js';
import { isReady, type Failure } from '../model/state.js';
import { newExitCounter, readApplicationReport, type ApplicationReport } from './report.js';
import type { AccessProblem } from '../model/access.js';
import { applicationStopRisks } from './stop-risks.js';
import { readAccessProblem } from './access.js';

/** The first batch may have a long backlog. */
const READY_TIMEOUT_MS = 600_000;
/** Lets every broker learn of new ACLs. */
const ASSIGNMENT_MS = 30_000;
const SEARCH_EVERY_MS = 5000;
/** The start of a service watches its process for a few seconds. */
const BEFORE_GATE_MS = 10_000;
const MAX_DETAIL_LINES = 30;

export const applicationRuntimeOf = (component: ApplicationComponent): ComponentRuntime => ({
  name: component,
  ready: (resolved, hosts) =>
    readinessGateOf(
      applicationNameOf(component),
      resolved,
      placedInstancesOf(resolved, component).filter(({ instance }) => hosts.includes(instance.host.name)),
    ),
  stopRisks: applicationStopRisks,
  lastToStop: () => Promise.resolve(null),
  checks: [...applicationChecks, applicationAccess, applicationReach, applicationSecrets, applicationStores],
});

export const anyApplicationRuntime = applicationRuntimeOf(ANY_APPLICATION);

/** @param what completes `Application NAME` */
export function applicationFailedError(
  name: string,
  host: HostName,
  what: string,
  { summary, details }: Failure,
  problem: AccessProblem | null,
): AppError {
  const lines = details === '' ? [] : details.split('\n');
  // Python has the cause at the end, and Java at the start.
  const shown = details.startsWith('Traceback') ? lines.slice(-MAX_DETAIL_LINES) : lines.slice(0, MAX_DETAIL_LINES);
  return new AppError('SERVICE_FAILED', [`Application ${name} ${what}: ${summary}`, ...shown].join('\n'), {
    where: { host },
    todo: [
      deletedRecordsRemedy(name, summary + details)?.fix ??
        (problem && `It ${problem.message}. ${problem.fix.fix}`) ??
        'Fix the cause, then run "fams-ops launch".',
      `See the full log with "fams-ops logs ${name}".`,
    ],
  });
}

export const accessError = (name: string, host: HostName, { message, fix }: AccessProblem, outcome = ''): AppError =>
  new AppError('SERVICE_FAILED', `Application ${name} ${message}.${outcome}`, { where: { host }, todo: [fix.fix] });

function readinessGateOf(name: string, resolved: ResolvedCluster, placed: readonly PlacedInstance[]): ReadinessGate {
  const polls = placed.map((one) => instancePollOf(name, resolved, one));
  const isOneOfSeveral = placed.length === 1 && findApplication(resolved.cluster, applicationComponentOf(name))?.hosts !== undefined;
  return {
    waitsFor: `application ${name} to work${isOneOfSeveral ? ` on ${placed[0]?.instance.host.name ?? ''}` : ''}`,
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live, elapsedMs) => {
      const results = await Promise.all(polls.map((poll) => poll(live, elapsedMs)));
      return results.find(({ done }) => !done) ?? results[0] ?? { done: true, detail: 'it is not on these hosts' };
    },
  };
}

function instancePollOf(name: string, resolved: ResolvedCluster, placed: PlacedInstance): ReadinessGate['poll'] {
  const countNewExits = newExitCounter();
  let firstPid: number | undefined;
  let searchedAtMs = 0;
  return async (live, elapsedMs) => {
    const host = placed.instance.host.name;
    const report = await readApplicationReport(live.session(host), placed.layout.service, live.signal);
    const newExits = countNewExits(report.exits);
    // After one failure, an earlier version may take over, or the cause may have passed.
    const hasFailed = report.hasFallback ? newExits >= 2 : report.exits > 0;
    firstPid ??= report.state?.pid;
    const result = judge(report, { name, host, resolved, elapsedMs, hasRunAgain: report.state?.pid !== firstPid });
    const hasFailedRun = report.state?.state === 'waiting' && report.state.schedule?.failure !== undefined;
    if (hasFailedRun || (hasFailed && !result.done && report.state?.state !== 'held')) {
      const problem = await readAccessProblem(placed, resolved, live, {
        crashedWithinMs: elapsedMs + BEFORE_GATE_MS,
        failure: report.lastFailure.summary,
      });
      throw applicationFailedError(name, host, `on ${host} has failed`, report.rejection ?? report.lastFailure, problem);
    }
    if (report.rejection === null && (result.done || (report.state !== null && elapsedMs - searchedAtMs >= SEARCH_EVERY_MS))) {
      searchedAtMs = elapsedMs;
      const problem = await readAccessProblem(placed, resolved, live);
      if (problem === null || problem.kind === 'was-denied') return result;
      // The confirmation of the update rolls it back.
      if (report.isOnTrial) return { done: true, detail: `it ${problem.message}` };
      throw accessError(name, host, problem);
    }
    return result;
  };
}

function judge(
  { state, isFinished, rejection }: ApplicationReport,
  {
    name,
    host,
    resolved,
    elapsedMs,
    hasRunAgain,
  }: {
    readonly resolved: ResolvedCluster;
    readonly hasRunAgain: boolean;
    readonly name: string;
    readonly host: HostName;
    readonly elapsedMs: number;
  },
): GatePollResult {
  if (isFinished || isReady(state)) return { done: true, detail: isFinished ? 'it has finished' : 'it is running' };
  const hasSucceeded = state?.schedule?.succeededAt !== undefined && state.schedule.failure === undefined;
  // A run that outlasts its interval is followed by the next at once.
  if (state?.state === 'waiting' || (state?.state === 'starting' && hasSucceeded && hasRunAgain))
    return { done: true, detail: 'it waits for its next run' };
  if (state?.cause === 'checkpoint' || state?.cause === 'disk' || (state?.cause === 'unassigned' && elapsedMs > ASSIGNMENT_MS)) {
    const { fix } = holdRemedy(findApplication(resolved.cluster, applicationComponentOf(name)) ?? { name }, host, state);
    throw new AppError('NOT_READY', `Application ${name} does not start, because ${state.reason ?? ''}.`, { where: { host }, todo: [fix] });
  }
  if (rejection !== null) return { done: false, detail: 'the new version has failed, and the previous one is starting' };
  return { done: false, detail: state?.reason ?? (state?.queries.length ? 'its first batch is running' : 'it is starting') };
}
