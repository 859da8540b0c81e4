import type { Check, Finding } from '../../../model/check.js';
import {
  asDrift,
  asRootCause,
  changes,
  check,
  conditional,
  crit,
  facts,
  ok,
  ops,
  remedy,
  restartRemedy,
  unknown,
  warn,
} from '../../../model/checks/check.js';
import type { Cluster } from '../../../model/cluster.js';
import { applicationsAfterFailover } from '../plan/hooks.js';
import type { FactsByHost } from '../../../model/facts.js';
import { ANY_APPLICATION } from '../../../model/queries/applications.js';
import { ageByHostClockMs } from '../../streaming/index.js';
import { formatSecondsOrMinutes } from '../../../model/queries/transactions.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';
import { formatList, pluralize } from '../../../util/text.js';
import { damagedStateRemedy, deletedRecordsRemedy, failingBatchRemedy, holdRemedy, resetCommandOf } from '../model/remedies.js';
import { parseApplicationState, textOnHost, type ApplicationState } from '../model/state.js';
import { deployedApplicationsOf, stampOn, type DeployedApplication } from '../plan/deployed.js';
import { lacksFormerState, lostPredecessorOf } from '../plan/lost-state.js';
import { judgeFiles } from './files.js';
import { impactOfState } from './impact.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { isCrashLooping, FAST_LOOP_SECONDS } from '../../../model/queries/crash-loops.js';
import { observed, type Observed } from './observed.js';
import { applicationProgress } from './progress.js';
import { judgeWorkers } from './workers.js';
import { judgeSchedule } from './schedule.js';
import { hasInstances, hostsOf, mayFinish } from '../model/settings.js';

const STATE_LIMITS = {
  crashLoopRestarts: 3,
  steadySeconds: 120,
  silentSeconds: 60,
  overdueSeconds: 60,
  unreadySeconds: 10,
  lostWorkerSeconds: 15,
  idleSeconds: 30,
};

const applicationState = check({
  id: 'application.state',
  title: 'Applications are running',
  of: ANY_APPLICATION,
  needs: { facts },
  limits: STATE_LIMITS,
  transient: true,
  explain:
    'Checks that each application of the inventory is running or has finished. It is critical if its host has lost it, or if it is in a crash loop ' +
    '(crashLoopRestarts restarts, and up for less than steadySeconds, or than twice its last run of up to ten minutes), has not reported its state for silentSeconds, or is held back ' +
    'because its checkpoint is missing or does not fit the cluster, or because it has filled the disk of a broker. With ready, it is critical if ' +
    'the probe has failed for unreadySeconds. So is a script whose loop has failed three times in a row. It warns if a program without Spark and without restart has exited with 0 after an exception or has ever run for a minute, if it has lacked one of the worker processes or threads that it started with for lostWorkerSeconds, if a Java program has had only idle executors for idleSeconds, if a file of its state was deleted while it has it open, was begun anew in another place, or has gone between two runs, if an update is unfinished, or has failed, so that an earlier version runs, ' +
    'and if a rebuild, a restore or a failover has left the application to "fams-ops launch". On a standby, and before the first launch of a new ' +
    'cluster, the check is skipped. With every, a failed run is critical, and one that has exited with 0 after an exception is a warning. A run that is overdueSeconds late is a warning, and critical ' +
    'after another interval.',
  impact: impactOfState,
  judge: ({ facts }, resolved, placed, limits) =>
    observed(deployedApplicationsOf({ ...resolved, placed }, facts)).map(
      (one) => judgeExpectation(one, resolved, facts) ?? judgeUndeployed(one) ?? judgeService(one, limits) ?? judgeProcess(one, limits),
    ),
});

const isElsewhere = ({ application, activeElsewhere }: Observed): boolean => !hasInstances(application) && activeElsewhere.length > 0;

/** Null unless it is a new instance whose first version was never deployed. Its start script then refuses to run. */
function judgeUndeployed(one: Observed): Finding | null {
  if (!one.isUndeployed || one.state !== null) return null;
  const why = one.rejection === null ? 'its first launch has failed or was interrupted' : `its launch has failed: ${one.rejection.summary}`;
  return asRootCause([one.target], crit(one.target, 'absent', `is not deployed, because ${why}`, remedy`Run ${conditional(ops.launch)}.`));
}

/** Null unless it should run, and only `launch` can bring it back. */
function judgeExpectation(one: Observed, resolved: ResolvedCluster, facts: FactsByHost): Finding | null {
  const { cluster, deploymentRecord } = resolved;
  const { application, placed, host, service, target } = one;
  const { instance } = placed;
  const predecessor = lostPredecessorOf(one, resolved, facts);
  if (predecessor !== undefined && lacksFormerState(one, resolved, facts)) {
    const restore = conditional(changes('fams-ops restore DIR --applications', application.name, '--limit', host.host));
    const fix = remedy`Run ${restore}, or ${resetCommandOf(application.name, '--limit', host.host)} to start without it. Then run ${conditional(ops.launch)}.`;
    return asRootCause([target], crit(target, service.state, `is not running, and lacks any state that it had on ${predecessor}`, fix));
  }
  const entry = deploymentRecord.deployments.find(
    (other) => other.component === instance.component && (!hasInstances(application) || other.host === host.host),
  );
  if (entry === undefined || isElsewhere(one) || !hostsOf(application).includes(host.host)) return null;
  if (lacksFormerState(one, resolved, facts)) {
    const fix = remedy`Unless its files were kept, run ${conditional(changes('fams-ops restore DIR'))}, or ${resetCommandOf(application.name)} to start over without the state. Then run ${conditional(ops.launch)}.`;
    return asRootCause([target], crit(target, service.state, 'is not running, and had state before the cluster was built again', fix));
  }
  const needsLaunch = (finding: typeof warn, message: string): Finding =>
    asRootCause([target], finding(target, service.state, message, remedy`Run ${ops.launch}.`));
  if (service.state === 'absent' && entry.isCarried !== true)
    return needsLaunch(crit, `was launched on ${entry.host}, and is not installed`);
  const hasNewState =
    applicationsAfterFailover(cluster, facts).length > 0 || stampOn(instance.host, application.name, cluster, facts)?.isMoved === true;
  const isWaiting = service.state === 'absent' || (service.stoppedOnPurpose === true && service.isFinished !== true && hasNewState);
  return isWaiting ? needsLaunch(warn, 'has not been launched since a rebuild, a restore or a failover') : null;
}

/** The message of application.state for a crash loop; null without one. */
export function crashLoopOf(deployed: DeployedApplication, { thresholds }: Cluster): string | null {
  const [finding] = observed([deployed]).map((one) => judgeService(one, { ...STATE_LIMITS, ...thresholds[applicationState.id] }));
  return finding?.value === 'crashing' ? finding.message : null;
}

/** Null if a process is running steadily. */
function judgeService(one: Observed, limits: typeof STATE_LIMITS): Finding | null {
  const { application, placed, host, service, target, activeElsewhere, state } = one;
  const { component } = placed.instance;
  if (service.isFinished === true) return judgeFinished(one);
  if ((isElsewhere(one) && state?.state !== 'running') || (service.state === 'absent' && activeElsewhere.length > 0)) {
    const fix = remedy`To keep it there, set its host in the inventory. Either way, run ${ops.launch}.`;
    return warn(target, 'elsewhere', `runs on ${formatList(activeElsewhere)} instead`, fix);
  }
  if (service.state === 'absent' && !hostsOf(application).includes(host.host)) {
    const fix = remedy`If that host is lost, move the application here with ${conditional(changes('fams-ops launch --without', application.host))}.`;
    return crit(target, 'absent', `belongs on ${application.host}, which cannot be reached`, fix);
  }
  if (service.state === 'absent') return warn(target, 'absent', 'is not installed', remedy`Run ${ops.launch}.`);
  if (service.stoppedOnPurpose === true) return ok(target, 'stopped', 'was stopped intentionally');
  if (service.state === 'stopped') return crit(target, 'stopped', 'is not running', remedy`Start it with ${ops.start(component)}.`);
  const loop = { restarts: limits.crashLoopRestarts, steadySeconds: limits.steadySeconds, longestRunSeconds: FAST_LOOP_SECONDS };
  const isLooping = isCrashLooping(service, host, loop) && !hasCommitted(state);
  const cause = service.lastExit ?? service.failure ?? 'its supervisor is about to start it';
  const general = remedy`Check ${ops.logs(component)}, fix the cause, then run ${conditional(ops.launch)}.`;
  const skip = failingBatchRemedy(
    application.name,
    one.queries.filter(({ isUnused }) => !isUnused),
  );
  const fix =
    deletedRecordsRemedy(application.name, cause) ??
    damagedStateRemedy(application.name, cause) ??
    (skip === null ? general : remedy`${general} ${skip}`);
  if (state?.state === 'held') return null;
  const isBetweenRuns = service.state === 'starting' && service.restarts === 0 && service.failure === null;
  if (one.schedule !== null && (state !== null || isBetweenRuns)) return null;
  if (isLooping || service.state === 'failed' || service.isRetrying === true)
    return crit(target, 'crashing', `keeps crashing (${pluralize(service.restarts, 'restart')}): ${cause}`, fix);
  return service.state === 'running' ? null : warn(target, 'starting', `is not running yet: ${cause}`, fix);
}

function judgeFinished({ application, host, paths, target }: Observed): Finding {
  if (!mayFinish(application)) return warn(target, 'finished', 'has finished, and does not run again', remedy`Run ${ops.launch}.`);
  const last = parseApplicationState(textOnHost(host, paths.state) ?? '');
  if (last?.hasLeftProcesses === true) {
    const fix = remedy`Run it in the foreground, or have it wait for them or end them. Then run ${conditional(ops.launch)}.`;
    return warn(target, 'finished', 'has exited with 0 while its background processes were running, so they were stopped', fix);
  }
  // A consumer in a pipeline, or one that catches every error, also exits with 0. A restart could make an import run twice.
  const doubt =
    last?.lastException === undefined ? last?.hasRunLong === true && 'it used to keep running' : `it has printed ${last.lastException}`;
  if (doubt !== false && application.isMeantToEnd !== true) {
    const fix = remedy`If it should keep running, give it restart: always and run ${conditional(ops.launch)}. If it is meant to end, give it restart: on-failure, which does not run it again.`;
    return warn(target, 'ended', `has exited with 0 and is not restarted, although ${doubt}`, fix);
  }
  return ok(target, 'finished', 'has finished with exit code 0');
}

/** An application that commits batches between its crashes works, however badly; host.service reports the crashes. */
const hasCommitted = (state: ApplicationState | null): boolean =>
  state?.queries.some(({ committedAt }) => committedAt !== undefined) === true;

function judgeProcess(one: Observed, limits: typeof STATE_LIMITS): Finding {
  const { application, placed, host, service, target, state, schedule, rejection, isUpdating } = one;
  const { component } = placed.instance;
  const logs = remedy`Check ${ops.logs(component)}.`;
  const silentMs = ageByHostClockMs(state?.at ?? service.startedAt ?? new Date(host.clockMs).toISOString(), host);
  if (silentMs > limits.silentSeconds * 1000) return judgeSilence(one, silentMs);
  if (state?.state === 'held') {
    const canWait = state.cause === 'unavailable' && schedule !== null && Date.parse(schedule.nextAt) > host.clockMs;
    const fix = holdRemedy(application, host.host, state);
    const because = `because ${state.reason ?? ''}`;
    return canWait ? warn(target, 'starting', `could not run now, ${because}`, fix) : crit(target, 'held', `is held back, ${because}`, fix);
  }
  // A restart must not turn an instance that has stopped answering into one that merely starts.
  const hasFailedRestart = state?.state === 'starting' && service.restarts > 0 && (state.unreadyMs ?? 0) >= limits.unreadySeconds * 1000;
  if ((state?.state === 'running' || hasFailedRestart) && state.unreadyMs !== undefined) {
    const message = `has not been ready for ${formatSecondsOrMinutes(state.unreadyMs)}: ${state.reason ?? ''}`;
    const fix = remedy`${logs} It is restarted if it stays unready; to do that now, run ${conditional(changes('fams-ops restart', application.name, '--limit', host.host))}.`;
    return (state.unreadyMs >= limits.unreadySeconds * 1000 ? crit : warn)(target, 'unready', message, fix);
  }
  const scheduled =
    schedule && judgeSchedule(schedule, { target, component, host, isWaiting: state?.state === 'waiting' }, limits.overdueSeconds);
  if (scheduled !== null && scheduled.status !== 'ok') return scheduled;
  if (scheduled !== null && rejection === null) return judgeFiles(one, state) ?? scheduled;
  if (rejection !== null) {
    const fix = remedy`Fix or revert the update, then run ${conditional(ops.launch)}.`;
    return warn(target, 'rolled-back', `runs an earlier version, because the last update has failed: ${rejection.summary}`, fix);
  }
  if (state?.state !== 'running')
    return warn(target, state?.state ?? 'starting', `is ${state?.state ?? 'starting'}${startDetailOf(one)}`, logs);
  if (isUpdating)
    return warn(
      target,
      'updating',
      'is part of an unfinished update',
      remedy`Unless a launch is under way, run ${conditional(ops.launch)}.`,
    );
  if (state.reason !== undefined)
    return warn(target, state.cause === undefined ? 'suspended' : 'running', `is running, but ${state.reason}`, logs);
  const partial = judgeWorkers(one, state, limits) ?? judgeFiles(one, state);
  if (partial !== null) return partial;
  return knowsNoBroker(one)
    ? asDrift(
        warn(target, 'old-brokers', "is running, but has none of the brokers' addresses in the inventory", remedy`Run ${ops.launch}.`),
      )
    : ok(target, 'running', 'is running');
}

function startDetailOf({ state, service }: Observed): string {
  if (state?.unreadyMs !== undefined) return `: ${state.reason ?? ''}`;
  return service.restarts > 0 && service.lastExit !== undefined ? ` again: ${service.lastExit}` : '';
}

/** On a full disk, the launcher cannot write its state, but the program may well be working. */
function judgeSilence({ placed: { instance, layout }, host, target }: Observed, silentMs: number): Finding {
  const disk = host.dirs[layout.service.base]?.disk;
  if (disk?.freeKb === 0 || (disk?.freeInodes === 0 && disk.inodes > 0))
    return unknown(target, `cannot report its state, because ${disk.mount} is full`, 'See the host.disk check.');
  const message = `has not reported its state for ${formatSecondsOrMinutes(silentMs)}`;
  return crit(target, 'silent', message, restartRemedy(instance.component, host.host));
}

/** On Kafka 0.8, the launcher talks only to ZooKeeper, so it does not notice that the brokers have other ports. */
function knowsNoBroker({ placed, host, paths }: Observed): boolean {
  const path = `${paths.conf}.kafka.properties`;
  const brokersIn = (text: string | null | undefined): readonly string[] =>
    readProperties(text ?? '')
      .get('bootstrap.servers')
      ?.split(',') ?? [];
  const installed = brokersIn(textOnHost(host, path));
  const planned = brokersIn(placed.layout.files.find((file) => file.path === path)?.text);
  return installed.length > 0 && !installed.some((broker) => planned.includes(broker));
}

export const applicationChecks: readonly Check[] = [applicationState, applicationProgress];
