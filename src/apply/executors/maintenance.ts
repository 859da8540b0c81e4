// exec --rolling on one host: starts maintenance.sh, follows it, and reconnects if the host reboots.
import { AppError, toAppError } from '../../errors/app-error.js';
import { concatRemoteScripts } from '../../hosts/session/scripts.js';
import type { HostName } from '../../model/cluster.js';
import type { GatePollResult } from '../../model/live.js';
import type { ActionOfKind, RiskName } from '../../model/plan/action.js';
import { interruptedRunError, waitUntil } from '../wait.js';
import { sequentialExecutor, type ClusterExecutorContext, type ExecutorResult, type ExecutorsByKind } from './executor.js';
import { controlMaintenance, MAX_MAINTENANCE_OUTPUT_BYTES } from './maintenance-control.js';
import { requireNoNewReboot, requireNoPendingReboots } from './pending-reboots.js';
import { serviceStartExecutor } from './service.js';
import { sumOf } from '../../util/collections.js';

export interface MaintenanceResult {
  readonly host: HostName;
  /** Null if the command timed out or did not run. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly truncated: boolean;
  readonly rebooted: boolean;
}

/** Time to kill a command that has timed out and to start the services. */
const SLACK_MS = 120_000;

type Maintenance = ActionOfKind<'exec'>;

/** A failed command is reported to `onResult` and is not a failed action, because the run must still wait for the services. */
export const maintenanceExecutor = (
  onResult: (result: MaintenanceResult) => void,
  allow: readonly RiskName[] = [],
): ExecutorsByKind['exec'] =>
  sequentialExecutor(async (action, context) => {
    const { live, signal } = context.cluster;
    const pendingBefore = await requireNoPendingReboots(action, allow, context.cluster);
    const follow = (): Promise<Ending> => beginAndFollow(action, context);
    // A command can reboot the host even without --reboot.
    const ending = await (live.duringReboot?.(action.host, follow) ?? follow());
    onResult(await readResult(action, ending, context));
    const started = await startServices(action, { ...context, session: live.session(action.host) });
    await requireNoNewReboot(action, pendingBefore, context.cluster);
    const wasCutShort = signal.aborted && !ending.hasRebooted && (action.reboot || ending.status === '');
    if (wasCutShort && started.result !== 'failed') throw interruptedRunError(`on ${action.host}, whose services were started again`);
    return started;
  });

interface HostState {
  /** Changes with each boot. */
  readonly boot: string;
  /** `running`, `ended`, or `killed` if the script did not reach its end. */
  readonly script: string;
  /** The command's exit status or `timeout`; empty if it has not ended. */
  readonly status: string;
}

type Ending = Pick<HostState, 'status'> & { readonly hasRebooted: boolean };

async function readState(action: Maintenance, context: ClusterExecutorContext): Promise<HostState> {
  const [boot = '', script = '', status = ''] = (await control(action, context, 'state')).trim().split(' ');
  return { boot, script, status };
}

const control = ({ host }: Maintenance, { cluster }: ClusterExecutorContext, verb: string, ...args: readonly string[]): Promise<string> =>
  controlMaintenance(cluster, host, verb, ...args);

async function beginAndFollow(action: Maintenance, context: ClusterExecutorContext): Promise<Ending> {
  const { host, services, command, deadlineMs, reboot } = action;
  const { boot } = await readState(action, context);
  const list = services.map(({ component, stopMs }) => `${component}:${Math.ceil(stopMs / 1000)}`).join();
  const args = [String(Math.ceil(deadlineMs / 1000)), reboot ? 'yes' : 'no', list, ...command];
  // A host without running services can go down before it has responded.
  const script = concatRemoteScripts('pending-reboot', 'maintenance');
  const answer = await control(action, context, 'begin', action.stopped.join(' '), script, ...args).catch((error: unknown) => {
    if (!reboot || toAppError(error).code !== 'HOST_LOST') throw error;
    return '';
  });
  if (answer.trim() === 'busy')
    throw new AppError('NOT_READY', `The command of an earlier "exec --rolling" is still running on ${host}.`, {
      where: { host, file: `${context.base}/run/maintenance` },
      todo: ['Wait until "fams-ops status" shows the services of that host as running, then run the same command again.'],
    });
  if (answer.trim() === 'started')
    throw new AppError('NOT_READY', `A service on ${host} was stopped when this run began, but is running now.`, {
      where: { host },
      todo: ['Run the same command again, so that the service is stopped safely before the command runs.'],
    });
  return followUntilEnded(action, boot, context);
}

async function followUntilEnded(action: Maintenance, bootBefore: string, context: ClusterExecutorContext): Promise<Ending> {
  const { host, services, deadlineMs, reboot } = action;
  const { live, clock, signal } = context.cluster;
  let ending: Ending = { status: '', hasRebooted: false };
  let lastSeen = clock.now();
  const poll = async (): Promise<GatePollResult> => {
    try {
      if (signal.aborted) await control(action, context, 'cancel');
      const { boot, script, status } = await readState(action, context);
      ending = { status, hasRebooted: boot !== bootBefore };
      lastSeen = clock.now();
      if (ending.hasRebooted) return { done: true, detail: 'the host has rebooted' };
      // Not every init system reveals that a shutdown is what killed the script.
      if (script === 'ended' || (script === 'killed' && (!reboot || signal.aborted)))
        return { done: true, detail: reboot ? 'the command has ended without a reboot' : 'the command has ended' };
      if (status !== '') return { done: false, detail: 'the command has ended' };
      return { done: false, detail: `the command has not ended yet${signal.aborted ? '; the services start when it does' : ''}` };
    } catch (error) {
      if (clock.now() - lastSeen > deadlineMs) throw hostGoneError(action, error);
      await live.reconnect?.(host).catch(() => undefined);
      return { done: false, detail: `${host} is not responding` };
    }
  };
  await waitUntil({
    ...context.cluster,
    // Ctrl-C must not abandon a host whose services are stopped.
    signal: new AbortController().signal,
    waitsFor: reboot ? `the command on ${host} and its reboot` : `the command on ${host}`,
    deadlineMs: 2 * deadlineMs + SLACK_MS + sumOf(services, ({ stopMs }) => stopMs),
    todo: [`Check the host, then start its services with "fams-ops start --limit ${host}".`],
    poll,
  });
  return ending;
}

const hostGoneError = ({ host, deadlineMs }: Maintenance, cause: unknown): AppError =>
  new AppError('HOST_UNREACHABLE', `${host} did not come back within ${deadlineMs / 1000} s.`, {
    where: { host },
    todo: [`Check its console. Once it is up, "fams-ops start --limit ${host}" starts any service that did not start at boot.`],
    cause,
  });

async function readResult(
  action: Maintenance,
  { hasRebooted, status }: Ending,
  context: ClusterExecutorContext,
): Promise<MaintenanceResult> {
  const { host, reboot, deadlineMs } = action;
  const read = (file: string): Promise<string> => control(action, context, 'read', file, String(MAX_MAINTENANCE_OUTPUT_BYTES + 1));
  const [stdout, stderr, errors] = [await read('stdout'), await read('stderr'), await read('errors')];
  const output = {
    host,
    stdout: stdout.slice(0, MAX_MAINTENANCE_OUTPUT_BYTES),
    stderr: stderr.slice(0, MAX_MAINTENANCE_OUTPUT_BYTES),
    truncated: [stdout, stderr].some((text) => Buffer.byteLength(text) > MAX_MAINTENANCE_OUTPUT_BYTES),
    rebooted: hasRebooted,
  };
  const failure = (reason: string): MaintenanceResult => ({ ...output, exitCode: null, stderr: `${output.stderr}fams-ops: ${reason}\n` });
  // A shutdown may kill the command before or while it exits.
  if (reboot && hasRebooted && ['', '129', '137', '143'].includes(status)) return { ...output, exitCode: 0 };
  if (status === 'timeout') return failure(`timed out after ${deadlineMs / 1000} s`);
  if (status === '') return failure(errors.trim() || 'the command was cut off; if it reboots the host, add --reboot');
  return { ...output, exitCode: Number(status) };
}

/** Starts what neither the script nor the boot has started, and reports why a service does not start. */
async function startServices(action: Maintenance, context: ClusterExecutorContext): Promise<ExecutorResult> {
  const starts = action.services.map((service) => ({ ...action, kind: 'service-start' as const, service }));
  const results = await serviceStartExecutor.run(starts, context);
  return results.find(({ result }) => result === 'failed') ?? { result: 'changed' };
}
