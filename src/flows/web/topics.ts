// Polls topics for the dashboard with the reads of `topics`. Produce rates come from the difference between two polls.
import { KAFKA_INTERNAL_TOPICS, isOwnName } from '../../model/queries/internal-topics.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import { HOUR_MS } from '../../util/units.js';
import { listTopics, type DiskFullForecast, type TopicWithGrowth } from '../topics.js';
import { readTopicData } from '../topics/read.js';
import { describeTopic, type TopicDescription } from '../topics/show.js';
import type { OffsetsByPartition, TopicSummary } from '../topics/summary.js';
import { OffsetSampleCache, type PolledKafka } from './kafka.js';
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

export interface TopicOverview extends TopicWithGrowth {
  /** Records per second since the previous poll or, after a pause, over the last minute; null if unknown. */
  readonly perSecond: number | null;
  /** Written by Kafka or fams-ops, not by the user's applications. */
  readonly internal: boolean;
}

export interface TopicsOverview {
  readonly topics: readonly TopicOverview[];
  /** By topic. */
  readonly descriptions: ReadonlyMap<string, TopicDescription>;
  /** When each host is forecast to have a full disk, in epoch ms. Omits hosts for which that time is far off or unknown. */
  readonly fullAt: ReadonlyMap<HostName, number>;
  /** Produce rates of the busiest topics over the last hours. */
  readonly lines: ReadonlyMap<string, ProduceRatesByMinute>;
}

/** An older poll is from before a time without viewers, and would give the average of that time. */
const MAX_RATE_SPAN_MS = 3 * 60_000;

interface EndOffsets {
  /** When the end offsets were read, as a `performance.now()` value. */
  readonly at: number;
  readonly end: OffsetsByPartition;
}

export class TopicPoller {
  private readonly samples = new OffsetSampleCache('2 days');
  private before: EndOffsets | null = null;
  private points: readonly ProduceRatePoint[] = [];

  async poll(kafka: PolledKafka): Promise<TopicsOverview> {
    const { cluster } = kafka.resolved;
    const at = performance.now();
    const data = await readTopicData(kafka, this.samples.read(kafka));
    const listed = listTopics(data, kafka);
    const before = this.before !== null && at - this.before.at < MAX_RATE_SPAN_MS ? this.before : null;
    const now = { at, end: data.end };
    this.before = now;
    const second = Date.now() / 1000;
    const sampled = new Map(data.metadata.topics.map((topic) => [topic.name, produceRatesFromSamples(topic, data.samples)]));
    const isInternal = internalTopicFilter(cluster);
    const topics = listed.topics.map((topic) => ({
      ...topic,
      perSecond: before === null ? recentProduceRate(sampled.get(topic.name), second) : produceRateOf(topic, before, now),
      internal: isInternal(topic.name),
    }));
    const userTopics = topics.filter(({ internal }) => !internal);
    this.points = appendProduceRatePoint(this.points, userTopics, second);
    return {
      topics,
      descriptions: new Map(data.metadata.topics.map((topic) => [topic.name, describeTopic(topic, data, cluster)])),
      fullAt: diskFullTimes(listed.disks),
      lines: produceRateSeries(this.points, new Map([...sampled].filter(([name]) => !isInternal(name)))),
    };
  }
}

export function internalTopicFilter({ topics }: Pick<Cluster, 'topics'>): (topic: string) => boolean {
  const declared = new Map(topics.map(({ name, internal }) => [name, internal]));
  return (name) => KAFKA_INTERNAL_TOPICS.has(name) || INTERNAL_FEATURE_TOPICS.includes(name) || (declared.get(name) ?? isOwnName(name));
}

/** The dashboard does not show disk-full forecasts beyond this horizon. */
const FORECAST_HORIZON_MS = 30 * 24 * HOUR_MS;

function diskFullTimes(disks: readonly DiskFullForecast[]): TopicsOverview['fullAt'] {
  const times = disks.flatMap(({ host, fullAt }) => (fullAt === null ? [] : [[host, Date.parse(fullAt)] as const]));
  // The last entry for a host wins, so sort the disk that fills first to the end.
  return new Map(times.filter(([, at]) => at - Date.now() <= FORECAST_HORIZON_MS).toSorted(([, a], [, b]) => b - a));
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
