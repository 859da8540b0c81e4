// The data source and the helpers of the mirror checks.
import { CLUSTER_FINDING_TARGET as CLUSTER, ok, ops, remedy, unknown, defineClusterDataSource } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { MirrorFlow, MirrorStatus } from './status.js';
import { CONNECT } from '../../connect/model/names.js';

/** Null outside a pair. For a cluster in a pair the flow supplies it, because reading the peer takes its inventory and SSH connections. */
export const mirrorSource = defineClusterDataSource<MirrorStatus | null>({
  id: 'mirror',
  what: 'the state of the mirror',
  fix: 'Run "fams-ops verify" with both inventories, and fix the other problems first. After a timeout, check whether the network between the clusters is saturated.',
  deadlineMs: 120_000,
  maxAgeMs: 30_000,
  read: () => Promise.resolve(null),
});

export const NO_PAIR = [ok(CLUSTER, null, 'the cluster is neither a primary nor a standby')];
export const COMMON = { needs: { status: mirrorSource }, of: CONNECT } as const;
export const PROVISION = remedy`Review the changes with ${ops.plan}, then run ${ops.provision}.`;

/** Without a pair that can be compared, mirror.roles has the cause. */
export function judgeFlow(
  status: MirrorStatus | null,
  judge: (flow: MirrorFlow, status: MirrorStatus) => readonly Finding[],
  healthy: string,
): readonly Finding[] {
  if (status === null) return NO_PAIR;
  if (status.flow === null) return [unknown(CLUSTER, 'the two clusters cannot be compared', 'See the mirror.roles check.')];
  const findings = judge(status.flow, status);
  return findings.length > 0 ? findings : [ok(CLUSTER, 0, healthy)];
}

export const standbyFileOf = ({ own, peer }: MirrorStatus): string =>
  (own.record?.role === 'standby' || typeof peer === 'string' ? own : peer).file;

export const NOT_RUNNING = [unknown(CLUSTER, "the mirror's offsets cannot be read", 'See the mirror.lag check.')];
