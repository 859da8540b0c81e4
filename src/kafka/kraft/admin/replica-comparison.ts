// Compares the replicas of a Kafka 4 cluster.
import { errorReasonOf } from '../../../errors/app-error.js';
import { replicaName } from '../../../model/corruption.js';
import type { IncompleteReplica, ReplicaComparison } from '../../../model/incomplete-replicas.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../../model/queries/instances.js';
import { activePartitions } from '../../../model/queries/topics.js';
import { combineAbortSignals } from '../../../util/signals.js';
import { findGaps, type SegmentListings } from '../../live/replica-comparison/gaps.js';
import { LISTING_MS } from '../../live/replica-comparison/listing.js';
import { sumOf } from '../../../util/collections.js';
import { compareReplicas, type LateStart } from '../../live/replica-comparison/compare.js';
import { retentionJudgeOf } from '../../live/replica-comparison/retention.js';
import { readBrokerFiles } from '../../live/segments.js';
import { nodeConfigOf } from '../config/node-config.js';
import { readBrokerConfig } from './configs.js';
import { withBroker, type AdminContext } from './connections.js';

export async function compareKraftReplicas(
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
  const [comparison, gaps] = await Promise.all([
    compareReplicas(context, admin, metadata, retentionJudgeOf({ ...admin, topicDefaults, bytesOf, now: Date.now })),
    findGaps({ list: () => listSegments(context, metadata), defaultPolicy }, metadata),
  ]);
  const isKnown = (gap: IncompleteReplica): boolean => comparison.incomplete.some(({ host, dir }) => host === gap.host && dir === gap.dir);
  const incomplete = [...comparison.incomplete, ...gaps.incomplete.filter((gap) => !isKnown(gap))];
  return { incomplete, unread: new Map([...gaps.unread, ...comparison.unread]) };
}

async function listSegments({ resolved, live }: AdminContext, metadata: ClusterMetadata): Promise<SegmentListings> {
  const holders = new Set(activePartitions(metadata).flatMap(({ replicas }) => replicas));
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(
    (broker) => holders.has(runningBrokerId(broker)) && live.isReachable(broker.instance.host.name),
  );
  const unread = new Map<string, string>();
  const signal = combineAbortSignals(live.signal, AbortSignal.timeout(LISTING_MS));
  const reads = brokers.map(async (broker) => {
    const files = await readBrokerFiles(broker, { session: (host) => live.session(host), signal }, 'sizes').catch((error: unknown) => {
      unread.set(broker.instance.host.name, errorReasonOf(error));
    });
    return [runningBrokerId(broker), files?.replicas ?? []] as const;
  });
  return { files: new Map(await Promise.all(reads)), unread };
}
