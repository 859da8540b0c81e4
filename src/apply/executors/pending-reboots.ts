// Stops exec --rolling if a host is due to reboot while the run is not waiting for it: two hosts could then be down at once.
import { AppError, toAppError } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { ActionOfKind, RiskName } from '../../model/plan/action.js';
import { unacceptedRiskError } from '../gates.js';
import type { ClusterActionContext } from './executor.js';
import { controlMaintenance } from './maintenance-control.js';

export interface PendingReboot {
  /** A sentence about the host, without the final period. */
  readonly detail: string;
  readonly remedy: string;
}

/** @param answer see templates/scripts/pending-reboot.sh */
export function parsePendingReboot(host: HostName, answer: string): PendingReboot | null {
  const wait = `until "fams-ops verify" passes after the reboot of ${host}.`;
  if (answer.trim() === 'now') return { detail: `${host} is shutting down`, remedy: `Wait ${wait}` };
  const [, due = '', cause, name = ''] = /^scheduled (\d{1,11}) (shutdown|timer|process) ?(\S*)/.exec(answer) ?? [];
  if (cause === undefined) return null;
  const time = due === '0' ? '' : ` for ${new Date(Number(due) * 1000).toISOString().replace('.000', '')}`;
  const cancel = cause === 'shutdown' ? 'shutdown -c' : cause === 'timer' ? `systemctl stop ${name}` : `kill ${name}`;
  return {
    detail: `${host} has a reboot scheduled${time}${name === '' ? '' : ` by the ${cause} ${name}`}`,
    remedy: `Cancel it with "sudo ${cancel}" on ${host}, or wait ${wait}`,
  };
}

const readPendingReboot = async (host: HostName, context: ClusterActionContext): Promise<PendingReboot | null> =>
  parsePendingReboot(host, await controlMaintenance(context, host, 'pending'));

/**
 * @returns the reboot that is pending on the action's own host, if the user has accepted the risk
 * @throws AppError RISK_REFUSED
 */
export async function requireNoPendingReboots(
  action: ActionOfKind<'exec'>,
  allow: readonly RiskName[],
  context: ClusterActionContext,
): Promise<PendingReboot | null> {
  const hosts = context.resolved.cluster.hosts
    .map(({ name }) => name)
    .filter((host) => context.live.isReachable(host) && !(action.reboot && host === action.host));
  const pending = await Promise.all(
    hosts.map((host) =>
      readPendingReboot(host, context).catch((error: unknown) => {
        // The gate before this action has counted a lost host as down.
        if (toAppError(error).code === 'HOST_LOST') return null;
        throw error;
      }),
    ),
  );
  const risks = pending.flatMap((reboot) => (reboot === null ? [] : [{ ...reboot, name: 'downtime' as const, lasting: true }]));
  if (risks.length > 0 && !allow.includes('downtime')) throw unacceptedRiskError(action, risks);
  return pending[hosts.indexOf(action.host)] ?? null;
}

/** @throws AppError NOT_READY if the command has left a reboot pending */
export async function requireNoNewReboot(
  { host, reboot }: ActionOfKind<'exec'>,
  before: PendingReboot | null,
  context: ClusterActionContext,
): Promise<void> {
  const pending = await readPendingReboot(host, context);
  if (pending === null || pending.detail === before?.detail) return;
  const advice = reboot
    ? 'A run with --reboot waits for a reboot that is due within --timeout.'
    : 'Add --reboot to a command that reboots the host, so that the run waits for it.';
  throw new AppError('NOT_READY', `${pending.detail}. The run stops here, so that no other host is down at the same time.`, {
    where: { host },
    todo: [pending.remedy, advice],
  });
}
