import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { ServiceDefinition } from '../../model/component.js';
import { sequentialExecutor, type ExecutorResult, type ExecutorContext } from './executor.js';
import { isApplication } from '../../model/queries/applications.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { poll } from '../../util/poll.js';

/** A bad option or an unreadable file makes a JVM exit within this time. Readiness is checked later by a gate. */
const WATCH_S = 2;
const START_MS = 60_000;
/** How long to wait for a process to exit after it was killed for not stopping in time. */
const KILL_S = 20;
const SLACK_MS = 30_000;
/** Applications restart in parallel, and a host has few SSH sessions, so one that takes longer to stop is polled instead. */
const APPLICATION_STOP_S = 3;

/** Exit codes of templates/service/service.sh. */
const WRONG_ARGUMENTS = 2;
const STILL_RUNNING = 3;
const ORPHAN = 4;

export const serviceStartExecutor = sequentialExecutor<'service-start', ExecutorContext>(async (action, context) =>
  releaseBroker(await start(action.service, context), action, context),
);

export const serviceStopExecutor = sequentialExecutor<'service-stop', ExecutorContext>(({ service, kill }, context) =>
  stop(service, kill, context),
);

/** Restarts unconditionally; the plan has already decided that a restart is needed. */
export const serviceRestartExecutor = sequentialExecutor<'service-restart', ExecutorContext>(async (action, context) =>
  releaseBroker(await restart(action.service, context), action, context),
);

export const serviceBootExecutor = sequentialExecutor<'service-boot', ExecutorContext>(({ service }, context) =>
  adjust('enlist', service, context, `enable ${service.component} at boot`),
);

export const supervisorRenewalExecutor = sequentialExecutor<'service-supervisor', ExecutorContext>(({ service }, context) =>
  adjust('renew', service, context, `update the supervisor of ${service.component}`),
);

/** A broker with deleted segments waits for its peers on its host. An action with the risk `data-loss` runs only once the user accepts it. */
async function releaseBroker(
  started: ExecutorResult,
  { service, risks }: ActionOfKind<'service-start' | 'service-restart'>,
  { session }: ExecutorContext,
): Promise<ExecutorResult> {
  if (started.result === 'failed' || service.component !== KAFKA_COMPONENT || !risks.some(({ name }) => name === 'data-loss'))
    return started;
  const outcome = await session.run(loadRemoteScript('accept-loss'), [service.base], { deadlineMs: SLACK_MS });
  requireScriptSuccess(session, outcome, 'record the accepted data loss');
  return started;
}

async function start(service: ServiceDefinition, context: ExecutorContext): Promise<ExecutorResult> {
  const { code, stdout, stderr } = await run(service, ['start', service.component, String(WATCH_S)], START_MS, context, 'start');
  // The service was stopped at planning time, but its supervisor has since started it with outdated files, so restart it.
  if (code === 0 && stdout.split('\n').includes('files earlier')) return restart(service, context);
  if (code === 0) return { result: resultOf(stdout) };
  const { host } = context.session;
  const todo =
    code === ORPHAN
      ? [`Restart it with "fams-ops restart ${service.component} --limit ${host}".`]
      : [
          'Fix the cause, then run the same command again. "fams-ops verify" says how to repair a full disk or a damaged file.',
          `See the full log with "fams-ops logs ${service.component}".`,
        ];
  return failed(service, context, `Could not start ${service.component} on ${host}: ${stderr.trim()}`, todo);
}

async function stop(service: ServiceDefinition, kill: boolean, context: ExecutorContext): Promise<ExecutorResult> {
  const seconds = Math.ceil(service.stopMs / 1000);
  const args = ['stop', service.component, String(seconds), ...(kill ? [String(KILL_S)] : [])];
  const { code, stdout, stderr } = await run(service, args, (seconds + KILL_S) * 1000 + SLACK_MS, context, 'stop');
  if (code === 0) return { result: resultOf(stdout) };
  const { host } = context.session;
  return failed(service, context, `Could not stop ${service.component} on ${host}: ${stderr.trim()}`, [
    `Check "fams-ops logs ${service.component}". It may still be writing data; do not kill it unless you are sure that it is not.`,
  ]);
}

/** Runs as one remote script, which completes even if the local machine or the connection is lost. */
async function restart(service: ServiceDefinition, context: ExecutorContext): Promise<ExecutorResult> {
  const { component, stopMs } = service;
  const seconds = isApplication(component) ? APPLICATION_STOP_S : Math.ceil(stopMs / 1000);
  const args = ['restart', component, String(seconds), String(WATCH_S)];
  const { code, stdout, stderr } = await run(service, args, seconds * 1000 + START_MS + SLACK_MS, context, 'restart');
  if (code === 0) return { result: resultOf(stdout) };
  if (code === STILL_RUNNING && isApplication(component)) return awaitRestart(service, context);
  return failed(service, context, `Could not restart ${component} on ${context.session.host}: ${stderr.trim()}`, [
    code === WRONG_ARGUMENTS
      ? 'The scripts on the host are from an older fams-ops. Update them with "fams-ops provision" ("fams-ops launch" for the streaming tier).'
      : 'Fix the cause, then run the same command again. "fams-ops verify" says how to repair a full disk or a damaged file.',
    `See the full log with "fams-ops logs ${component}".`,
  ]);
}

/** Waits for a restart that goes on in the background. */
async function awaitRestart(service: ServiceDefinition, context: ExecutorContext): Promise<ExecutorResult> {
  const { base, component, stopMs } = service;
  const { session } = context;
  const read = async (): Promise<readonly string[]> => {
    const outcome = await session.run(loadRemoteScript('restart-result'), [base, component], { deadlineMs: SLACK_MS });
    return requireScriptSuccess(session, outcome, `report the restart of ${component}`).stdout.trim().split('\n');
  };
  const [status, ...messages] = await poll(read, ([first]) => first !== 'pending', { timeoutMs: stopMs, intervalMs: 1000 });
  if (status === '0') return { result: 'changed' };
  const cause = status === 'pending' ? `still running after ${stopMs / 1000} s; it starts again as soon as it exits` : messages.join('\n');
  return failed(service, context, `Could not restart ${component} on ${session.host}: ${cause}`, [`Check "fams-ops logs ${component}".`]);
}

/** Runs a verb of service.sh that leaves the service running. @param goal completes "Could not ..." */
async function adjust(verb: string, service: ServiceDefinition, context: ExecutorContext, goal: string): Promise<ExecutorResult> {
  const { code, stdout, stderr } = await run(service, [verb, service.component], START_MS, context, verb);
  if (code === 0) return { result: resultOf(stdout) };
  const { host } = context.session;
  return failed(service, context, `Could not ${goal} on ${host}: ${stderr.trim()}`, [
    `Fix the problem on ${host}, then run the same command again. ${service.component} is still running.`,
  ]);
}

async function run(
  { base, component }: ServiceDefinition,
  args: readonly string[],
  deadlineMs: number,
  { session, signal }: ExecutorContext,
  command: string,
): Promise<{ readonly code: number; readonly stdout: string; readonly stderr: string }> {
  const outcome = await session.run(loadRemoteScript('service'), [base, ...args], { deadlineMs, ...(signal && { signal }) });
  if (outcome.kind === 'exit' && [1, STILL_RUNNING, ORPHAN].includes(outcome.code)) return outcome;
  // The shell can return the same exit code when service.sh is missing, so also require the script's own error message.
  if (outcome.kind === 'exit' && outcome.code === WRONG_ARGUMENTS && outcome.stderr.includes(`unknown: ${command}`)) return outcome;
  return { code: 0, ...requireScriptSuccess(session, outcome, `${command} ${component}`) };
}

const resultOf = (stdout: string): 'changed' | 'ok' => (stdout.split('\n').includes('changed yes') ? 'changed' : 'ok');

function failed({ run: file }: ServiceDefinition, { session }: ExecutorContext, problem: string, todo: readonly string[]): ExecutorResult {
  return { result: 'failed', error: new AppError('SERVICE_FAILED', problem, { where: { host: session.host, file }, todo }) };
}
