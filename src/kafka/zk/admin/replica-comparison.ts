// Compares the replicas of a Kafka 0.8 cluster. Each one expires its segments by their file times, and has its own log start offset.
// Invariant: a replica that begins after its peers is reported only if the missing records are known to be too new for its retention.
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import { replicaName } from '../../../model/corruption.js';
import type { ReplicaComparison } from '../../../model/incomplete-replicas.js';
import type { NodeConfig } from '../../../model/kafka-config.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import type { OffsetSamples } from '../../../model/offset-samples.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../../model/queries/instances.js';
import { indexByName } from '../../../model/queries/topics.js';
import type { Segment } from '../../../model/segments.js';
import { sumOf } from '../../../util/collections.js';
import { readOffsetSamples } from '../../live/offset-samples.js';
import { compareReplicas, type LateStart, type RetentionJudge } from '../../live/replica-comparison/compare.js';
import { LISTING_MS, type Hosts } from '../../live/replica-comparison/listing.js';
import { CLOCK_TOLERANCE_MS } from '../../live/replica-comparison/retention.js';
import { parseZkBrokerConfig } from '../config/node-config.js';

const RETENTION_KEYS = ['cleanup.policy', 'retention.ms', 'retention.bytes'];

interface DatedDefaults {
  readonly topicDefaults: NodeConfig['topicDefaults'];
  /** When server.properties was last written, in epoch ms. */
  readonly since: number;
}

export interface FileRetentionSources {
  readonly defaultsOf: (broker: number) => Promise<DatedDefaults>;
  readonly samples: () => Promise<Pick<OffsetSamples, 'writtenAt' | 'missing'>>;
  readonly now: () => number;
}

/** Whether most of a closed segment that was written after `time` lies before `offset`. */
const hasNewerSegmentBefore = (segments: readonly Segment[], offset: number, time: number): boolean =>
  segments.some(({ base, newestMs }, i) => newestMs > time && (Number(base) + Number(segments[i + 1]?.base)) / 2 < offset);

export const fileRetentionJudgeOf =
  ({ defaultsOf, samples, now }: FileRetentionSources): RetentionJudge =>
  async (replicas, { topics, times }, { files, unread }) => {
    const configs = indexByName(topics);
    const segments = new Map([...files].map(([broker, own]) => [broker, new Map(own.map((one) => [replicaName(one), one.segments]))]));
    const judge = async (replica: LateStart): Promise<readonly LateStart[]> => {
      // Without its size, the replica cannot be judged. The comparison names its host as unread.
      if (unread.has(replica.host)) return [];
      const segmentsOn = (broker: number): readonly Segment[] => segments.get(broker)?.get(replicaName(replica)) ?? [];
      const config = configs.get(replica.topic)?.config ?? {};
      const { topicDefaults, since } = await defaultsOf(replica.broker);
      const [policy, retentionMs, retentionBytes] = RETENTION_KEYS.map((key) => config[key] ?? topicDefaults.get(key)?.value);
      const expires = policy?.toLowerCase() !== 'compact';
      const maxBytes = Number(retentionBytes);
      if (expires && maxBytes >= 0 && sumOf(segmentsOn(replica.broker), ({ bytes }) => bytes) >= maxBytes) return [];
      const { created = 0, configured = null } = times?.topics.get(replica.topic) ?? {};
      const expiredUntil = expires ? now() - Number(retentionMs) + CLOCK_TOLERANCE_MS : 0;
      // An earlier default of the brokers would also have expired a peer's segment that ends before this replica begins.
      const lacksWholeSegment = replica.sources.some((peer) => Number(segmentsOn(peer)[1]?.base) <= replica.to);
      const keptAfter = Math.max(expiredUntil, lacksWholeSegment || RETENTION_KEYS.every((key) => key in config) ? 0 : since);
      // A topic's retention can be lowered so briefly that only some brokers apply it.
      const certainAfter = Math.max(keptAfter, configured ?? 0);
      if (created >= certainAfter) return [replica];
      // The samples are large, so the peers' file times come first. They prove nothing, because a copied replica has new ones.
      if (!replica.sources.some((peer) => hasNewerSegmentBefore(segmentsOn(peer), replica.to, keptAfter))) return [];
      const sampled = await samples();
      const problem = sampled.missing.get(replica.host);
      if (problem !== undefined) throw new Error(problem);
      const writtenAfter = Math.max(created, sampled.writtenAt(replica, replica.to - 1)?.after ?? 0);
      if (writtenAfter >= certainAfter) return [replica];
      return writtenAfter >= keptAfter && lacksWholeSegment ? [{ ...replica, mayHaveExpired: true }] : [];
    };
    return (await Promise.all(replicas.map(judge))).flat();
  };

async function readDefaults({ resolved, live }: Hosts, id: number): Promise<DatedDefaults> {
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find((placed) => runningBrokerId(placed) === id);
  const path = broker?.layout.config?.path;
  if (broker === undefined || path === undefined) throw new Error(`broker ${id} has no server.properties`);
  const session = live.session(broker.instance.host.name);
  const outcome = await session.run(loadRemoteScript('dated-file'), [path], { deadlineMs: LISTING_MS, signal: live.signal });
  const [seconds, ...lines] = requireScriptSuccess(session, outcome, `read ${path}`).stdout.split('\n');
  return { topicDefaults: parseZkBrokerConfig(lines.join('\n')).topicDefaults, since: Number(seconds) * 1000 };
}

export function compareZkReplicas(hosts: Hosts, metadata: ClusterMetadata): Promise<ReplicaComparison> {
  const { resolved, live } = hosts;
  const defaults = new Map<number, Promise<DatedDefaults>>();
  const defaultsOf = (broker: number): Promise<DatedDefaults> => {
    const read = defaults.get(broker) ?? readDefaults(hosts, broker);
    defaults.set(broker, read);
    return read;
  };
  let sampled: Promise<OffsetSamples> | undefined;
  const samples = (): Promise<OffsetSamples> => (sampled ??= readOffsetSamples(resolved, live, '5 weeks'));
  const defaultPolicy = async (): Promise<string> => {
    const { topicDefaults } = await Promise.any(metadata.brokers.map(({ id }) => defaultsOf(id)));
    return topicDefaults.get('cleanup.policy')?.value ?? '';
  };
  const unexpiredAmong = fileRetentionJudgeOf({ defaultsOf, samples, now: Date.now });
  return compareReplicas(hosts, metadata, { listOffsets: null, defaultPolicy, unexpiredAmong });
}
