// topics: lists the topics with their record counts and disk usage. Read-only.
import { withTopicDefaults } from '../model/queries/topic-settings.js';
import { AppError } from '../errors/app-error.js';
import type { HostName } from '../model/cluster.js';
import { withProgressMessage } from '../run/phase.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { SKIP_UNREACHABLE } from '../run/connections.js';
import { readKnownTopics } from '../run/disk-incident.js';
import { requireClusterMetadata } from '../run/kafka-context.js';
import type { ClusterObservation } from '../run/observe.js';
import { withCommandRun, type Run } from '../run/run.js';
import { summarizeTopicsOnDisk } from './topics/from-disks.js';
import { forecastFullDisks, topicGrowthBytesPerHour } from './topics/growth.js';
import { readTopicData, type TopicData } from './topics/read.js';
import { readReplicaSizes } from './topics/sizes.js';
import {
  summarizeBrokerStorage,
  areTopicSummariesComplete,
  summarizeTopics,
  type BrokerStorageSummary,
  type TopicSummary,
} from './topics/summary.js';

export interface TopicsResult {
  readonly topics: readonly TopicWithGrowth[];
  /** One entry per broker. */
  readonly hosts: readonly BrokerStorageSummary[];
  readonly disks: readonly DiskFullForecast[];
  /** Set if the list comes from the log directories alone: the reason why no broker could be asked. */
  readonly fromDisks?: string;
}

export interface TopicWithGrowth extends TopicSummary {
  /** Growth of all replicas in the last hour, in bytes; null if unknown. */
  readonly growth: number | null;
}

export interface DiskFullForecast {
  readonly host: HostName;
  readonly mount: string;
  readonly freeBytes: number;
  /** Projected time when the disk is full at the last day's growth rate (ISO 8601, UTC). Null if unknown or over five years away. */
  readonly fullAt: string | null;
  /** Start of the period that the growth rate is based on, at most one day ago; null if there is no rate yet. */
  readonly since: string | null;
}

/** Exits with 3 if the result is partial. @throws AppError NOT_READY if the topics cannot be listed */
export const topics = (options: FlowOptions): Promise<Outcome<TopicsResult>> =>
  withCommandRun({ command: 'topics', installs: null, hostPolicy: SKIP_UNREACHABLE }, { ...options, limit: [] }, async (run) => {
    const observation = await run.observe(options);
    try {
      return await listFromBrokers(observation, run);
    } catch (error) {
      if (!(error instanceof AppError) || error.code !== 'NOT_READY') throw error;
      return listFromDisks(observation, run, error);
    }
  });

/** @throws `cause` if the disks show no topic either */
async function listFromDisks(observation: ClusterObservation, run: Run, cause: AppError): Promise<Outcome<TopicsResult>> {
  const { resolved, facts } = observation;
  const live = { ...run.connections.live, signal: run.options.signal };
  const [sizes, known] = await Promise.all([readReplicaSizes(resolved, live), readKnownTopics(observation, run)]);
  const found = summarizeTopicsOnDisk(observation, sizes, known).map((topic) => ({ ...topic, growth: null }));
  if (found.length === 0) throw cause;
  const result = { topics: found, hosts: summarizeBrokerStorage(resolved, facts, sizes), disks: [], fromDisks: cause.message };
  return { cluster: run.cluster.name, ok: false, exitCode: 3, result };
}

async function listFromBrokers(
  observation: ClusterObservation,
  { cluster, connections, options, dependencies }: Run,
): Promise<Outcome<TopicsResult>> {
  const { resolved, facts } = observation;
  const metadata = requireClusterMetadata(observation);
  const live = { ...connections.live, signal: options.signal };
  const kafka = { resolved, facts, metadata, live, admin: dependencies.createAdmin(resolved, live, undefined, metadata) };
  const data = await withProgressMessage(options.sink, 'Querying the brokers', () => readTopicData(kafka));
  const result = listTopics(data, kafka);
  const complete = areTopicSummariesComplete(result.topics);
  return { cluster: cluster.name, ok: complete, exitCode: complete ? 0 : 3, result };
}

export function listTopics(data: TopicData, { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>): TopicsResult {
  const { sizes, samples } = data;
  const metadata = withTopicDefaults(data.metadata, data.configs);
  const growth = new Map(metadata.topics.map((topic) => [topic.name, topicGrowthBytesPerHour(topic, samples)]));
  return {
    topics: summarizeTopics({ ...data, metadata }).map((topic) => ({ ...topic, growth: growth.get(topic.name) ?? null })),
    hosts: summarizeBrokerStorage(resolved, facts, sizes),
    disks: forecastFullDisks(sizes, { resolved, facts, metadata, samples }).map(({ host, mount, freeBytes, fullAt, period }) => ({
      host,
      mount,
      freeBytes,
      fullAt: fullAt === null ? null : new Date(fullAt).toISOString(),
      since: period === null ? null : new Date(period.from).toISOString(),
    })),
  };
}
