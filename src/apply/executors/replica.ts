// The two steps of replace --replica that touch files. Each proves again, just before, that it is safe.
import { AppError } from '../../errors/app-error.js';
import { concatRemoteScripts } from '../../hosts/session/scripts.js';
import { findPartition, runReplicaScript, scanReplica, scanSubjectOf, setAsideCommand, type ExaminedPartition } from '../../kafka/live.js';
import type { HostName } from '../../model/cluster.js';
import { replicaName, type ReplicaLocation, type ScannedReplica } from '../../model/corruption.js';
import type { GatePollResult } from '../../model/live.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import { pendingOnError, waitUntil } from '../wait.js';
import { sequentialExecutor, type ClusterActionContext, type ClusterExecutorContext } from './executor.js';
import { controlMaintenance } from './maintenance-control.js';
import { serviceStartExecutor } from './service.js';

/** Shorter than the time for which replica.sh waits for the approval. */
const HANDOVER_MS = 30_000;
const COMMAND_SECONDS = 120;
const MAINTENANCE_MS = 360_000;
const OUTPUT_BYTES = '4096';
const RERUN = 'Run the same command again, which checks all replicas anew.';

type SetAside = ActionOfKind<'replica-set-aside'>;

/** The host stops and starts the broker by itself. Without an approval in between, it changes nothing. */
export const replicaSetAsideExecutor = sequentialExecutor<'replica-set-aside'>(async (action, context) => {
  const { host, service, replica } = action;
  const { cluster } = context;
  // Most of what was written since the plan is read while the broker still runs.
  const partition = await currentPartition(replica, cluster);
  const sources = await Promise.all(action.sources.map((source) => requireIntact(partition, source, cluster)));
  await beginRestart(action, context);
  try {
    if (await hasStopped(host, cluster)) await approve({ ...action, sources }, context);
  } catch (error) {
    await controlMaintenance(cluster, host, 'cancel');
    throw error;
  }
  if ((await waitForMaintenanceEnd(host, cluster)) !== '0') {
    const output = await Promise.all(['errors', 'stderr'].map((file) => controlMaintenance(cluster, host, 'read', file, OUTPUT_BYTES)));
    const reason = output.join('').trim() || 'the script was interrupted';
    throw new AppError('COMMAND_FAILED', `${host} did not set ${replicaName(replica)} aside: ${reason}`, {
      where: { host },
      todo: [RERUN],
    });
  }
  const [started] = await serviceStartExecutor.run([{ ...action, kind: 'service-start', service }], context);
  return started?.result === 'failed' ? started : { result: 'changed' };
});

export const replicaDiscardExecutor = sequentialExecutor<'replica-discard'>(async ({ host, replica }, { cluster, session, base }) => {
  const partition = await currentPartition(replica, cluster);
  if (!partition.isr.includes(replica.broker))
    throw new AppError('NOT_READY', `The copy of ${replicaName(replica)} on ${host} is not in sync, so the old replica is kept.`, {
      where: { host },
      todo: [RERUN],
    });
  await requireIntact(partition, { host, broker: replica.broker, end: 0 }, cluster);
  await runReplicaScript(session, 'discard', base, replica);
  return { result: 'changed' };
});

async function currentPartition(replica: ReplicaLocation, { admin }: ClusterActionContext): Promise<ExaminedPartition> {
  const partition = findPartition(await admin.metadata(), replica);
  if (partition !== undefined) return partition;
  throw new AppError('NOT_READY', `${replicaName(replica)} was deleted during the repair.`, { todo: ['Run "fams-ops verify".'] });
}

/** Continues a scan at its `end`. */
async function requireIntact(
  partition: ExaminedPartition,
  { host, broker, end }: Pick<ScannedReplica, 'host' | 'broker' | 'end'>,
  { admin }: ClusterActionContext,
): Promise<ScannedReplica> {
  const scan = await scanReplica(scanSubjectOf(admin, partition, broker), end);
  const [range] = scan.unreadable;
  if (range === undefined) return { host, broker, failure: null, ...scan };
  throw new AppError(
    'DATA_REFUSED',
    `${replicaName(partition)} on ${host} is unreadable at offset ${range.from}. No replica was deleted.`,
    {
      where: { host },
      todo: [`Check the disk of ${host}.`, RERUN],
    },
  );
}

async function beginRestart({ host, service, replica }: SetAside, { cluster, base }: ClusterExecutorContext): Promise<void> {
  const script = concatRemoteScripts('pending-reboot', 'maintenance');
  const args = [
    String(COMMAND_SECONDS),
    'no',
    `${service.component}:${Math.ceil(service.stopMs / 1000)}`,
    ...setAsideCommand(base, replica),
  ];
  if ((await controlMaintenance(cluster, host, 'begin', '', script, ...args)).trim() === 'busy')
    throw new AppError('NOT_READY', `An earlier command is still restarting the services of ${host}.`, { where: { host }, todo: [RERUN] });
}

type WaitContext = Omit<ClusterActionContext, 'admin'>;

async function readState(host: HostName, context: WaitContext): Promise<{ readonly isRunning: boolean; readonly status: string }> {
  const [, script, status = ''] = (await controlMaintenance(context, host, 'state')).trim().split(' ');
  return { isRunning: script === 'running', status };
}

const waitOnHost = (host: HostName, context: WaitContext, waitsFor: string, poll: () => Promise<GatePollResult>): Promise<string> =>
  waitUntil({ ...context, waitsFor, deadlineMs: MAINTENANCE_MS, todo: [`Check "fams-ops logs kafka --limit ${host}".`, RERUN], poll });

async function hasStopped(host: HostName, context: WaitContext): Promise<boolean> {
  let done = false;
  await waitOnHost(host, context, `the broker on ${host} to stop`, async () => {
    done = (await controlMaintenance(context, host, 'read', 'stdout', OUTPUT_BYTES)) !== '';
    return { done, giveUp: !(await readState(host, context)).isRunning, detail: done ? 'it has stopped' : 'it is running' };
  });
  return done;
}

/** @returns the exit status of the command that ran while the broker was stopped; empty if none ran */
export async function waitForMaintenanceEnd(host: HostName, context: WaitContext): Promise<string> {
  let state = await readState(host, context);
  if (state.isRunning)
    await waitOnHost(host, context, `${host} to start its broker again`, async () => {
      state = await readState(host, context);
      return { done: !state.isRunning, detail: state.isRunning ? 'the restart is in progress' : 'it has started' };
    });
  return state.status;
}

/** An empty replica that the controller still counts as complete could be elected, and the others would then truncate their logs. */
async function approve({ replica, sources }: SetAside, { cluster, session, base }: ClusterExecutorContext): Promise<void> {
  let verb: 'approve' | 'approve-unclean' = 'approve';
  await waitUntil({
    ...cluster,
    waitsFor: `an intact replica to lead ${replicaName(replica)}`,
    deadlineMs: HANDOVER_MS,
    todo: [`The broker starts again with its replica unchanged. ${RERUN}`],
    poll: pendingOnError(async () => {
      const partition = await currentPartition(replica, cluster);
      const { leader, isr, minIsr = Infinity } = partition;
      const source = sources.find(({ broker }) => broker === leader);
      const detail = `the leader is ${leader}, and the ISR is [${isr.join()}]`;
      if (source === undefined || isr.includes(replica.broker)) return { done: false, detail };
      await requireIntact(partition, source, cluster);
      // Below min.insync.replicas, a replica that leaves the ISR stays eligible as leader.
      if (isr.length < minIsr) verb = 'approve-unclean';
      return { done: true, detail };
    }),
  });
  await runReplicaScript(session, verb, base, replica);
}
