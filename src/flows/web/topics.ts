// Polls topics for the dashboard: end offsets often, disk usage rarely. Produce rates come from the difference between two polls.
import { KAFKA_INTERNAL_TOPICS, isOwnName } from '../../model/queries/internal-topics.js';
import { createAdmin, readOffsetSamples } from '../../kafka/live.js';
import { withTopicDefaults, type BrokerConfigs } from '../../model/queries/topic-settings.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import type { LiveCluster } from '../../model/live.js';
import type { ClusterMetadata } from '../../model/observed.js';
import type { PartitionId } from '../../model/plan/replicas.js';
import { HOUR_MS } from '../../util/units.js';
import { readBrokerConfigs } from '../../run/kafka-context.js';
import { forecastFullDisks, topicGrowthBytesPerHour } from '../topics/growth.js';
import { readReplicaSizes, type BrokerReplicaSizes } from '../topics/sizes.js';
import { summarizeTopics, type OffsetsByPartition, type TopicSummary } from '../topics/summary.js';
import {
  produceRateSeries,
  produceRatesFromSamples,
  appendProduceRatePoint,
  recentProduceRate,
  type ProduceRatesByMinute,
  type ProduceRatePoint,
} from './produce-rates.js';
import { INTERNAL_FEATURE_TOPICS } from '../../registry/plan.js';
import { sum } from '../../util/collections.js';
import type { ObservedCluster } from '../../model/resolved.js';

export interface TopicOverview extends TopicSummary {
  /** Records per second since the previous poll or, on the first poll, over the last minute; null if unknown. */
  readonly perSecond: number | null;
  /** Growth of all replicas in the last hour, in bytes; null if unknown. */
  readonly growth: number | null;
  /** Written by Kafka or fams-ops, not by the user's applications. */
  readonly internal: boolean;
}

export interface TopicsOverview {
  readonly topics: readonly TopicOverview[];
  /** When each host is forecast to have a full disk, in epoch ms. Omits hosts for which that time is far off or unknown. */
  readonly fullAt: ReadonlyMap<HostName, number>;
  /** Produce rates of the busiest topics over the last hours. */
  readonly lines: ReadonlyMap<string, ProduceRatesByMinute>;
}

/** Disk usage changes slowly, and reading it lists every log file on the host. */
const DISK_POLL_MS = 5 * 60_000;

interface StorageState {
  readonly configs: BrokerConfigs;
  readonly sizes: readonly BrokerReplicaSizes[];
  readonly first: OffsetsByPartition;
  readonly growth: ReadonlyMap<string, number | null>;
  /** Produce rates by topic, from the offset samples. */
  readonly sampledRates: ReadonlyMap<string, ProduceRatesByMinute>;
  readonly fullAt: TopicsOverview['fullAt'];
}

interface EndOffsets {
  /** When the end offsets were read, as a `performance.now()` value. */
  readonly at: number;
  readonly end: OffsetsByPartition;
}

export class TopicPoller {
  private storage: (StorageState & { readonly at: number }) | null = null;
  private before: EndOffsets | null = null;
  private points: readonly ProduceRatePoint[] = [];

  /** @throws Error if the metadata cannot be read */
  async poll(snapshot: ObservedCluster, live: LiveCluster): Promise<TopicsOverview> {
    const { resolved, metadata } = snapshot;
    if (!metadata.ok) throw new Error(metadata.reason);
    const admin = createAdmin(resolved, live);
    const partitions = partitionsOf(metadata.value);
    const at = performance.now();
    const fresh = this.storage !== null && at - this.storage.at < DISK_POLL_MS ? this.storage : null;
    const [end, storage] = await Promise.all([
      admin.listOffsets(partitions, 'end'),
      fresh ?? readStorage({ ...snapshot, metadata: metadata.value }, live).then((read) => ({ ...read, at })),
    ]);
    const { before } = this;
    const second = Date.now() / 1000;
    this.storage = storage;
    this.before = { at, end };
    const isInternal = internalTopicFilter(resolved.cluster);
    const topics = summarizeTopics({ metadata: withTopicDefaults(metadata.value, storage.configs), ...storage, end }).map((topic) => ({
      ...topic,
      perSecond:
        before === null ? recentProduceRate(storage.sampledRates.get(topic.name), second) : produceRateOf(topic, before, { at, end }),
      growth: storage.growth.get(topic.name) ?? null,
      internal: isInternal(topic.name),
    }));
    const userTopics = topics.filter(({ internal }) => !internal);
    this.points = appendProduceRatePoint(this.points, userTopics, second);
    const sampledRates = new Map([...storage.sampledRates].filter(([name]) => !isInternal(name)));
    return { topics, fullAt: storage.fullAt, lines: produceRateSeries(this.points, sampledRates) };
  }
}

export function internalTopicFilter({ topics }: Pick<Cluster, 'topics'>): (topic: string) => boolean {
  const declared = new Map(topics.map(({ name, internal }) => [name, internal]));
  return (name) => KAFKA_INTERNAL_TOPICS.has(name) || INTERNAL_FEATURE_TOPICS.includes(name) || (declared.get(name) ?? isOwnName(name));
}

const partitionsOf = ({ topics }: ClusterMetadata): readonly PartitionId[] =>
  topics.flatMap(({ name, partitions }) => partitions.map(({ partition }) => ({ topic: name, partition })));

/** The dashboard does not show disk-full forecasts beyond this horizon. */
const FORECAST_HORIZON_MS = 30 * 24 * HOUR_MS;

async function readStorage(
  { resolved, facts, metadata }: Pick<ObservedCluster, 'resolved' | 'facts'> & { readonly metadata: ClusterMetadata },
  live: LiveCluster,
): Promise<StorageState> {
  const admin = createAdmin(resolved, live);
  const [first, sizes, samples, configs] = await Promise.all([
    admin.listOffsets(partitionsOf(metadata), 'first'),
    readReplicaSizes(resolved, live),
    readOffsetSamples(resolved, live, '2 days'),
    readBrokerConfigs(admin, resolved, facts),
  ]);
  const outlooks = forecastFullDisks(sizes, { resolved, facts, metadata: withTopicDefaults(metadata, configs), samples });
  const soon = outlooks.flatMap(({ host, fullAt }) =>
    fullAt === null || fullAt - Date.now() > FORECAST_HORIZON_MS ? [] : [[host, fullAt] as const],
  );
  return {
    configs,
    first,
    sizes,
    growth: new Map(metadata.topics.map((topic) => [topic.name, topicGrowthBytesPerHour(topic, samples)])),
    sampledRates: new Map(metadata.topics.map((topic) => [topic.name, produceRatesFromSamples(topic, samples)])),
    // The last entry for a host wins, so sort the disk that fills first to the end.
    fullAt: new Map(soon.toSorted(([, a], [, b]) => b - a)),
  };
}

/** Records per second between two polls. Null if an end offset is unknown or went backwards, as when a topic is recreated. */
export function produceRateOf(
  { name, partitions }: Pick<TopicSummary, 'name' | 'partitions'>,
  before: EndOffsets,
  now: EndOffsets,
): number | null {
  const produced = Array.from({ length: partitions }, (_, partition) => {
    const key = `${name}/${partition}`;
    const [was, is] = [before.end.get(key), now.end.get(key)];
    return was?.ok === true && is?.ok === true ? is.value - was.value : Number.NaN;
  });
  const all = sum(produced);
  return produced.every((one) => one >= 0) && now.at > before.at ? all / ((now.at - before.at) / 1000) : null;
}
