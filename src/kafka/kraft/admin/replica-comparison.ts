// Compares the replicas of a Kafka 4 cluster.
import { replicaName } from '../../../model/corruption.js';
import type { ReplicaComparison } from '../../../model/incomplete-replicas.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import { sumOf } from '../../../util/collections.js';
import { compareReplicas, type LateStart } from '../../live/replica-comparison/compare.js';
import { retentionJudgeOf } from '../../live/replica-comparison/retention.js';
import { readBrokerFiles } from '../../live/segments.js';
import { nodeConfigOf } from '../config/node-config.js';
import { readBrokerConfig } from './configs.js';
import { withBroker, type AdminContext } from './connections.js';

export function compareKraftReplicas(
  context: AdminContext,
  admin: Pick<KafkaAdmin, 'listOffsets' | 'offsetsForTime'>,
  metadata: ClusterMetadata,
): Promise<ReplicaComparison> {
  const { resolved, live } = context;
  const topicDefaults = async () => {
    const configs = metadata.brokers.map(({ id }) => withBroker(context, id, (broker) => readBrokerConfig(broker, id)));
    return nodeConfigOf(await Promise.any(configs), resolved.cluster.software.kafka.version).topicDefaults;
  };
  const files = new Map<string, ReturnType<typeof readBrokerFiles>>();
  const bytesOf = async (replica: LateStart): Promise<number> => {
    const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === replica.host);
    if (broker !== undefined && !files.has(replica.host)) files.set(replica.host, readBrokerFiles(broker, live, 'sizes'));
    const own = (await files.get(replica.host))?.replicas.find((one) => replicaName(one) === replicaName(replica));
    return sumOf(own?.segments ?? [], ({ bytes }) => bytes);
  };
  const defaultPolicy = async (): Promise<string> => (await topicDefaults()).get('cleanup.policy')?.value ?? '';
  const unexpiredAmong = retentionJudgeOf({ ...admin, topicDefaults, bytesOf, now: Date.now });
  return compareReplicas(context, metadata, { listOffsets: admin.listOffsets, defaultPolicy, unexpiredAmong });
}
