// Pure: decides from the scans of all replicas whether one of them is copied again.
import { refusal, type AppError } from '../../errors/app-error.js';
import {
  copyAgainRemedy,
  describeDamage,
  describeLosses,
  lossRemedy,
  lostRecordsRemedies,
  type ExaminedPartition,
  type Truncation,
} from '../../kafka/live.js';
import { isCorrupt, isIntact, replicaName, type ScannedReplica } from '../../model/corruption.js';
import type { GroupWithOffsets } from '../../model/observed.js';
import { planReplicaRepair, type ReplicaRepair } from '../../plan/replica-repair.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';
import { formatMebibytes } from '../../util/units.js';

export interface ReplicaDiagnosis extends Pick<ReplicaRepair, 'host' | 'service' | 'replica'> {
  readonly partition: ExaminedPartition;
  readonly replicas: readonly ScannedReplica[];
  /** Null if they could not be read. */
  readonly groups: readonly GroupWithOffsets[] | null;
  /** Whether the broker's log cleaner or a coordinator has failed on the replica. A damaged index can cause that too. */
  readonly isReported: boolean;
  /** Whether an earlier run has set the replica aside. */
  readonly isKept: boolean;
  /** Log recovery can cut a corrupt replica at the damage, after which it has only valid batches. */
  readonly losses: readonly Truncation[];
  readonly sizeKb: number;
  readonly freeKb: number;
}

/** Room for the records that arrive during the copy. */
const SPACE_FACTOR = 1.1;

const refused = (refusals: readonly AppError[]): ReconcileDecision => ({ stages: [], notes: [], refusals });

export function decideReplicaRepair(diagnosis: ReplicaDiagnosis): ReconcileDecision {
  const { host, replica, partition, replicas, isReported, isKept, sizeKb, freeKb } = diagnosis;
  const own = replicas.filter(({ broker }) => broker === replica.broker);
  const others = replicas.filter(({ broker }) => broker !== replica.broker);
  if (own.some(({ failure }) => failure !== null)) return refused(unreadRefusals(diagnosis, own));
  const needsCopy = own.some(isCorrupt) || isReported;
  if (!needsCopy && !isKept) return decideForIntactReplica(diagnosis);
  const sources = others.filter((other) => isIntact(other) && partition.isr.includes(other.broker));
  const isCopied = !needsCopy && partition.isr.includes(replica.broker);
  if (sources.length === 0 && !isCopied) return refused(noSourceRefusals(diagnosis));
  if (needsCopy && freeKb < sizeKb * SPACE_FACTOR) {
    const problem = `${host} has ${formatMebibytes(freeKb)} free, but needs ${formatMebibytes(sizeKb * SPACE_FACTOR)} to copy ${replicaName(replica)} while it keeps the corrupt replica.`;
    const todo = ['Free some space, for example with a lower retention. "fams-ops topics" shows the sizes.'];
    return refused(refusal('HOST_UNFIT', problem, { where: { host }, todo }));
  }
  return {
    stages: planReplicaRepair({ ...diagnosis, state: partition, sources, isResumed: !needsCopy }),
    notes: replicas.some(isCorrupt) ? [`${replicaName(replica)} before the repair: ${describeDamage(replicas)}`] : [],
    warnings: others
      .filter(({ failure }) => failure !== null)
      .map(
        (down) =>
          `the replica on ${down.host} is down, so the restart may wait for it: run "fams-ops start kafka --limit ${down.host}" first`,
      ),
    refusals: [],
    refusesDeletions: true,
  };
}

function decideForIntactReplica(diagnosis: ReplicaDiagnosis): ReconcileDecision {
  const { host, replica, replicas, losses, groups } = diagnosis;
  const corrupt = replicas.filter(isCorrupt).map((other) => other.host);
  const verdict = `${replicaName(replica)} on ${host} is intact`;
  if (corrupt.length === 0 && losses.length > 0) {
    const problem = `No replica of ${replicaName(replica)} is corrupt now, but ${describeLosses(losses)}.`;
    return refused(refusal('DATA_REFUSED', problem, { where: { host }, todo: [lossRemedy(losses, groups).fix] }));
  }
  if (corrupt.length === 0) return { stages: [], notes: [`${verdict}: every batch has a valid CRC`], refusals: [] };
  const todo = [copyAgainRemedy(corrupt, replica).fix];
  return refused(refusal('DATA_REFUSED', `${verdict}, but ${describeDamage(replicas)}.`, { where: { host }, todo }));
}

const unreadRefusals = ({ replica }: ReplicaDiagnosis, replicas: readonly ScannedReplica[]): readonly AppError[] =>
  replicas.flatMap(({ host, failure }) =>
    failure === null
      ? []
      : refusal('NOT_READY', `Could not check ${replicaName(replica)} on ${host} (${failure}).`, {
          where: { host },
          todo: ['Bring its broker back as "fams-ops verify" says, then run the same command again.'],
        }),
  );

function noSourceRefusals(diagnosis: ReplicaDiagnosis): readonly AppError[] {
  const { host, replica, replicas, groups } = diagnosis;
  // A replica that could not be read may be intact, so no records are given up yet.
  const unread = unreadRefusals(diagnosis, replicas);
  if (unread.length > 0) return unread;
  const problem = `No other replica of ${replicaName(replica)} is intact and in sync`;
  if (!replicas.some(isCorrupt))
    return refusal('DATA_REFUSED', `${problem}, but every batch on ${host} has a valid CRC.`, {
      where: { host },
      todo: [
        `Find the broker's error with "fams-ops logs kafka --limit ${host}". It tries again after "fams-ops restart kafka --limit ${host}".`,
      ],
    });
  const todo = lostRecordsRemedies(diagnosis, groups ?? []).map(({ fix }) => fix);
  return refusal('DATA_REFUSED', `${problem}: ${describeDamage(replicas)}.`, { where: { host }, todo });
}
