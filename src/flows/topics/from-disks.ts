// Lists the topics from the files in the log directories, for when no broker answers.
import type { TopicState } from '../../model/observed.js';
import { metadataOf } from '../../model/queries/topics.js';
import type { ObservedCluster } from '../../model/resolved.js';
import { brokerDefaultsOf } from '../../plan/consequences/broker-defaults.js';
import type { KnownTopics } from '../../plan/disks/protected-topics.js';
import { groupBy } from '../../util/collections.js';
import type { BrokerReplicaSizes } from './sizes.js';
import { summarizeTopics, type TopicSummary } from './summary.js';

const METADATA_LOG = '__cluster_metadata';

export function summarizeTopicsOnDisk(
  observed: ObservedCluster,
  sizes: readonly BrokerReplicaSizes[],
  known: KnownTopics,
): readonly TopicSummary[] {
  const inherited = brokerDefaultsOf(observed, new Map())[0]?.before ?? {};
  const replicas = sizes.flatMap(({ broker, bytes }) =>
    (bytes.ok ? [...bytes.value.keys()] : []).flatMap((name) => {
      const [topic = '', partition] = name.split('/');
      return topic === METADATA_LOG ? [] : [{ topic, partition: Number(partition), broker }];
    }),
  );
  const topics = [...groupBy(replicas, ({ topic }) => topic)].map(([name, own]): TopicState => ({
    name,
    config: known.get(name) ?? {},
    inherited,
    partitions: [...groupBy(own, ({ partition }) => partition)].map(([partition, copies]) => ({
      partition,
      leader: -1,
      replicas: copies.map(({ broker }) => broker),
      isr: [],
    })),
  }));
  return summarizeTopics({ metadata: metadataOf([], topics), first: new Map(), end: new Map(), sizes });
}
