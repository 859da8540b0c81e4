// Parts of the evidence of a healthy cluster: peer connections, the probe and a consumer group.
import { instancesOf } from '../../src/model/queries/instances.js';
import type {
  ConsumerGroup,
  GroupMember,
  PeerConnectionTest,
  TopicProbeResult,
  ClusterMetadata,
  ProduceConsumeResult,
} from '../../src/model/observed.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';

export const probe = (
  resolved: ResolvedCluster,
  partitions: NonNullable<TopicProbeResult['partitions']> | null = null,
): TopicProbeResult => ({
  topic: 'fams-ops-probe',
  partitions:
    partitions ??
    instancesOf(resolved, 'kafka').map(({ id }, partition) => ({ partition, leader: id, ok: true, ackMs: 5, ms: 10 + partition })),
});

/** Every port of every other host, except the ZooKeeper follower port. */
export const dials = (resolved: ResolvedCluster, from: string): readonly PeerConnectionTest[] =>
  resolved.placed
    .filter(({ instance }) => instance.host.name !== from)
    .flatMap(({ instance, layout }) =>
      layout.ports
        .filter(({ name }) => name !== 'peer')
        .map((port) => ({ to: instance.host.name, component: instance.component, ...port, outcome: 'connected' as const, reason: '' })),
    );

/** A live consumer. */
export const consumer = (id: string): GroupMember => ({ id, host: 'host', topics: ['t'] });

/** A group with one consumer and a lag of 1 on each partition. */
export const group = (metadata: ClusterMetadata, change: Partial<ConsumerGroup> = {}): ConsumerGroup => ({
  name: 'readers',
  members: [consumer('readers_host-1')],
  partitions: metadata.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition }) => ({
      topic: name,
      partition,
      owner: 'readers_host-1-0',
      committed: 99,
      committedAt: null,
      storage: 'zookeeper' as const,
      earliest: 10,
      latest: 100,
      reason: '',
    })),
  ),
  ...change,
});

export const roundTrip: ProduceConsumeResult = {
  topic: 'fams-ops-probe',
  from: 'n1',
  to: 'n2',
  token: 'x',
  outcome: 'seen',
  ms: 4000,
  toolOutput: '',
};
