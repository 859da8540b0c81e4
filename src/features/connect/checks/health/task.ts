// Judges whether a task, or a connector instance, runs at all.
import { changes, conditional, destroys, ops, reads, remedy, restarts } from '../../../../model/checks/remedy.js';
import type { Remedy } from '../../../../model/check.js';
import type { DeployedConnector, TaskActivity } from '../../model/admin.js';
import { CONNECT } from '../../model/names.js';
import { profileOf } from '../../model/plugins/registry.js';
import { isFencingStuck, rootCauseOf, shortenError } from '../../model/root-cause.js';
import { restartOf, secondsText, warning, type Limits, type Problem, type Unit } from './problem.js';

/** Failures that are further apart than this had a working task between them. */
const SEPARATE_FAILURES_MS = 120_000;
const RECENT_FAILURES_MS = 1_800_000;

const TOO_LARGE_FIX = 'Raise both producer.override.max.request.size in its config and max.message.bytes of its topic under topics';

export function judgeUnit(unit: Unit, connector: DeployedConnector, limits: Limits): Problem | null {
  if (connector.state === 'STOPPED') return null;
  const { id, state, trace, host, isWorkerUp, isWorkerKnown, activity } = unit;
  const who = id === -1 ? 'the connector' : `task ${id}`;
  const logs = host === null || !isWorkerUp ? ops.logs(CONNECT) : ops.logs(CONNECT, host);
  const wait = remedy`Check again in a minute: tasks move after a rebalance. If it persists, check ${ops.status} and ${logs}.`;
  if (activity?.starting === true && activity.runningMs > limits.waitSeconds * 1000) {
    const logged = activity.warning === null ? '' : `: ${shortenError(activity.warning)}`;
    const fix = knownRemedy(connector, logged) ?? remedy`Check ${logs} and the system that it connects to.`;
    return warning(`${who} has been starting for ${secondsText(activity.runningMs)}${logged}`, fix);
  }
  if (state === 'FAILED') return judgeFailure(who, trace ?? 'no error was recorded', activity, connector, logs);
  if (state === 'UNASSIGNED' || state === 'RESTARTING') return warning(`${who} is ${state.toLowerCase()}`, wait);
  if (!isWorkerKnown)
    return {
      status: 'crit',
      message: `${who} is assigned to ${host ?? ''}, a worker that is not in the inventory`,
      fix: remedy`Add its host to the inventory again, and run ${conditional(restarts('fams-ops stop connect --limit HOST'))} before you take it out.`,
    };
  if (!isWorkerUp) return { status: 'crit', message: `${who} is assigned to ${host ?? 'no worker'}, which does not respond`, fix: wait };
  if (id !== -1 && (activity?.records ?? null) === null) return warning(`${who} has not started on ${host ?? ''} yet`, wait);
  return activity === undefined || state !== 'RUNNING' ? null : judgeRunning(who, activity, connector, logs, limits);
}

/** For the errors that no restart of the task ends. */
function knownRemedy({ name, config }: DeployedConnector, error: string): Remedy | undefined {
  if (isFencingStuck(error)) return remedy`Run ${ops.restart(CONNECT)}: the leader of the workers does not recover from this.`;
  if (error.includes('RecordTooLargeException')) return remedy`${TOO_LARGE_FIX}, then run ${conditional(ops.provision)}.`;
  if (profileOf(config)?.missingTopic?.test(error) === true) return remedy`Run ${conditional(ops.provision)} to create the topic.`;
  const badValue = profileOf(config)?.badValue;
  if (badValue?.error.test(error) === true) return remedy`${badValue.advice}. Then run ${conditional(ops.provision)}.`;
  const lost = profileOf(config)?.lostPosition?.find((one) => one.error.test(error));
  if (lost === undefined) return undefined;
  return remedy`${lost.advice(config)} Then run ${conditional(destroys('fams-ops connectors reset', name))}, which copies everything again.`;
}

const keepsRestarting = (logs: Remedy): Remedy => remedy`Fix the cause; the worker keeps restarting it. ${logs} has the stack trace.`;

function judgeFailure(who: string, trace: string, activity: TaskActivity | undefined, connector: DeployedConnector, logs: Remedy): Problem {
  const critical = (message: string, fix: Remedy): Problem => ({
    status: 'crit',
    message: `${who} ${message}: ${rootCauseOf(trace)}`,
    fix,
  });
  const again = remedy`then run ${conditional(ops.provision)} if you have changed its config, or else ${restartOf(connector.name)}`;
  switch (activity?.heldBack ?? null) {
    case 'repeats':
      return critical(
        'is left failed, because each restart wrote the same records again',
        knownRemedy(connector, trace) ?? remedy`Fix the cause, ${again}. ${logs} has the stack trace.`,
      );
    case 'crashes':
      return critical('is left failed', remedy`Check ${logs}. Correct its config or raise connect.heap, ${again}.`);
    case 'suspect':
      return critical('is held back', remedy`Check again in a minute: the worker starts its connectors one at a time to find the cause.`);
    case null:
      return critical('has failed', knownRemedy(connector, trace) ?? keepsRestarting(logs));
  }
}

function judgeRunning(who: string, activity: TaskActivity, connector: DeployedConnector, logs: Remedy, limits: Limits): Problem | null {
  const { failureAgesMs, failure, retrying, sending } = activity;
  const ages = failureAgesMs.filter((age) => age < RECENT_FAILURES_MS);
  const separate = ages.filter((age, i) => (ages[i - 1] ?? Infinity) - age > SEPARATE_FAILURES_MS);
  const hasCommitted = activity.committed > 0 && (activity.repeats === 0 || connector.type === 'sink');
  // A task may commit a few records at each start, such as heartbeats, and its restart may come a minute after its failure.
  const steadyMs = Math.min(ages.at(-1) ?? Infinity, activity.runningMs);
  const hasRecovered = (hasCommitted && activity.committed > activity.committedBeforeFailure) || steadyMs > limits.steadySeconds * 1000;
  if ((ages.length >= 2 && !hasRecovered) || (separate.length >= 3 && !hasCommitted))
    return warning(
      `${who} was restarted ${ages.length} times, last after ${rootCauseOf(failure ?? '')}`,
      knownRemedy(connector, failure ?? '') ?? keepsRestarting(logs),
    );
  if (retrying !== null && retrying.errors >= 2 && retrying.ageMs < limits.steadySeconds * 500)
    return warning(
      `${who} keeps retrying: ${rootCauseOf(retrying.trace)}`,
      knownRemedy(connector, retrying.trace) ?? remedy`Fix the cause. ${logs} has the stack trace.`,
    );
  if (sending === null || sending.waitedMs < limits.waitSeconds * 1000) return null;
  return warning(
    `${who} has been waiting for topic ${sending.topic} for ${secondsText(sending.waitedMs)}`,
    remedy`Check ${reads('fams-ops topics show', sending.topic)}. If the topic does not exist, add it to the inventory and run ${conditional(changes('fams-ops provision'))}. If it was created again, it may lack the awaited partition: run ${restartOf(connector.name)}.`,
  );
}
