// Examines all replicas of a partition, either completely or at given offsets.
import { errorMessageOf } from '../../../errors/app-error.js';
import type { OffsetRange, ReplicaCondition, ScannedReplica } from '../../../model/corruption.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata, PartitionState } from '../../../model/observed.js';
import type { PartitionId } from '../../../model/plan/replicas.js';
import { brokerHosts } from '../../../model/queries/instances.js';
import { activeTopics, isCompacted } from '../../../model/queries/topics.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { probeReplica, scanReplica, type ScanSubject } from './scan.js';

export type ExaminedPartition = PartitionId & PartitionState & { readonly isCompacted: boolean };

export function findPartition(metadata: ClusterMetadata, { topic, partition }: PartitionId): ExaminedPartition | undefined {
  const found = activeTopics(metadata).find(({ name }) => name === topic);
  const state = found?.partitions.find((candidate) => candidate.partition === partition);
  return found && state && { ...state, topic, isCompacted: isCompacted({ ...found.inherited, ...found.config }) };
}

export function scanSubjectOf({ replica }: KafkaAdmin, partition: ExaminedPartition, broker: number): ScanSubject {
  if (replica === undefined) throw new Error('this Kafka version cannot read a single replica');
  const peers = partition.isCompacted ? [] : partition.isr.filter((id) => id !== broker);
  return { reader: replica(broker, partition), peers: peers.map((id) => replica(id, partition)) };
}

interface Examination {
  readonly admin: KafkaAdmin;
  readonly resolved: ResolvedCluster;
}

const examineEach = (
  { admin, resolved }: Examination,
  partition: ExaminedPartition,
  examine: (subject: ScanSubject) => ReturnType<typeof scanReplica>,
): Promise<readonly ScannedReplica[]> =>
  Promise.all(
    partition.replicas.map(async (broker) => {
      const [host = `broker ${broker}`] = brokerHosts([broker], resolved.placed);
      try {
        return { broker, host, failure: null, ...(await examine(scanSubjectOf(admin, partition, broker))) };
      } catch (error) {
        return { broker, host, failure: errorMessageOf(error), unreadable: [], end: 0 };
      }
    }),
  );

export const scanReplicas = (examination: Examination, partition: ExaminedPartition): Promise<readonly ScannedReplica[]> =>
  examineEach(examination, partition, scanReplica);

export const probeReplicas = (
  examination: Examination,
  partition: ExaminedPartition,
  offsets: readonly number[],
): Promise<readonly ReplicaCondition[]> =>
  examineEach(examination, partition, async (subject) => {
    const unreadable: OffsetRange[] = [];
    let end = 0;
    for (const offset of offsets.toSorted((a, b) => a - b)) {
      if (offset < end) continue;
      const range = await probeReplica(subject, offset);
      if (range !== null) unreadable.push(range);
      end = range?.to ?? offset + 1;
    }
    return { unreadable, end };
  });
