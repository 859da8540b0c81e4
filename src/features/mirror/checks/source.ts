// The data source and the helpers of the mirror checks.
import {
  CLUSTER_FINDING_TARGET as CLUSTER,
  conditional,
  crit,
  ok,
  ops,
  reads,
  remedy,
  restarts,
  unknown,
  defineClusterDataSource,
} from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { MirrorFlow, MirrorStatus } from './status.js';
import { CONNECT } from '../../connect/model/names.js';
import { replicaName } from '../../../model/corruption.js';
import type { PartitionFault } from '../model/member.js';

/** Shorter than the deadline of the source, so that the roles and the lag are reported even if the records arrive too slowly. */
export const COMPARISON_DEADLINE_MS = 100_000;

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
export const COMMON = { needs: { status: mirrorSource }, of: CONNECT, disturbedBy: ['peer-restart', 'failover'] } as const;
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

/** A broker serves a batch without verifying its checksum, so the checks of its own cluster do not see a corrupt one. */
export function judgeFault(fault: PartitionFault): Finding {
  const { topic, reason, file, corrupt } = fault;
  if (corrupt === undefined) return unknown(`topic ${topic}`, reason, remedy`Find the cause with ${reads('fams-ops verify -i', file)}.`);
  const replace = restarts('fams-ops replace', corrupt.host ?? 'HOST', '--replica', replicaName(fault), '-i', file);
  return crit(
    `topic ${topic}`,
    null,
    reason,
    remedy`The leader's replica is corrupt. If the partition has another replica, run ${conditional(replace)}.`,
  );
}

export const notComparedInTime = (target: string): Finding =>
  unknown(
    target,
    'the records could not be compared in time',
    'The network to one of the clusters may be slow or saturated. Try again once the mirror has caught up, or add --compare TOPIC, which has no time limit.',
  );

export const NOT_RUNNING = [unknown(CLUSTER, "the mirror's offsets cannot be read", 'See the mirror.lag check.')];
