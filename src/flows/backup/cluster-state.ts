// Reads everything that a backup holds besides records: topics, group offsets, the hot list, ACLs and quotas.
import { matchesTopicPatterns, type SourceTopic } from '../../backup/copies.js';
import type { Manifest, TopicCopy } from '../../backup/manifest.js';
import { KAFKA_INTERNAL_TOPICS } from '../../cluster/internal-topics.js';
import { PROBE_TOPIC } from '../../cluster/probe-topic.js';
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../cluster/snapshot-topic.js';
import { THROTTLED_REPLICAS_KEYS } from '../../cluster/throttle.js';
import { effectiveTopicSetting } from '../../cluster/topic-settings.js';
import { activeTopics, isCompacted } from '../../cluster/topics.js';
import { AppError } from '../../errors/app-error.js';
import { formatList } from '../../errors/format.js';
import { errorMessageOf } from '../../errors/reason.js';
import { escapeInvisibleChars } from '../../errors/visible-name.js';
import type { ClusterMetadata, GroupWithOffsets, TopicState } from '../../model/observed.js';
import { groupByTopic, partitionName } from '../../model/plan/replicas.js';
import type { ClusterIds } from '../../model/record-log.js';
import type { BackupSource } from './source.js';

export interface SourceState extends Pick<Manifest, 'acls' | 'quotas' | 'missing'> {
  readonly topics: readonly (SourceTopic & Pick<TopicCopy, 'groups' | 'hotList'> & { readonly firsts: readonly (number | null)[] })[];
  /** All topics of the cluster, including those that are not selected. */
  readonly existing: ReadonlySet<string>;
}

const DEFAULT_TOMBSTONE_MS = 86_400_000;

/** Group offsets and the hot list are read before the end offsets, so that they never point beyond the saved records. */
export async function readSourceState(
  source: BackupSource,
  ids: ClusterIds,
  patterns: readonly string[],
  previous: Manifest | null,
): Promise<SourceState> {
  const listed = await source.metadata();
  const configs = await source.topicConfigs(listed.topics);
  const configured = listed.topics.map((topic) => {
    const read = configs.get(topic.name);
    return read?.ok === true ? { ...topic, ...read.value } : { ...topic, config: {} };
  });
  const metadata = { ...listed, topics: configured };
  const missing = [...configs.values()].flatMap((read) => (read.ok ? [] : [read.reason]));
  const tolerate =
    (what: string) =>
    (error: unknown): null => {
      missing.push(`Could not read ${what}: ${errorMessageOf(error).replace(/\.$/, '')}.`);
      return null;
    };
  const listing = await source.groups().catch(tolerate('the consumer groups'));
  missing.push(...(listing?.missing ?? []));
  const hotList = await source.hotList().catch(tolerate('the hot list'));
  const access = source.readAccess === null ? { acls: [], quotas: [] } : await source.readAccess().catch(tolerate('the ACLs and quotas'));
  const selected = selectTopics(metadata, source, patterns);
  const groups = groupOffsetsByTopic(listing?.groups ?? [], missing);
  const partitions = selected.flatMap(({ name, partitions: states }) => states.map(({ partition }) => ({ topic: name, partition })));
  const [firsts, ends] = [await source.listOffsets(partitions, 'first'), await source.listOffsets(partitions, 'end')];
  const topics = selected.map((state) => {
    const { name: topic } = state;
    const offsetsIn = (results: typeof ends): readonly (number | null)[] =>
      state.partitions
        .map(({ partition }) => results.get(partitionName({ topic, partition })))
        .map((result) => (result?.ok === true ? result.value : null));
    return {
      topic,
      topicId: ids.topics.get(topic) ?? null,
      replicationFactor: state.partitions[0]?.replicas.length ?? 1,
      config: savedConfigOf(state),
      tombstoneMs: Number(state.config['delete.retention.ms'] ?? state.inherited?.['delete.retention.ms'] ?? DEFAULT_TOMBSTONE_MS),
      firsts: offsetsIn(firsts),
      ends: offsetsIn(ends),
      groups: groups.get(topic) ?? [],
      hotList: hotList?.topic === topic ? hotList.snapshot.toString('base64') : null,
    };
  });
  const quotas = access?.quotas.filter(({ entity }) => entity['client-id']?.startsWith('fams-ops-') !== true) ?? previous?.quotas ?? [];
  const existing = new Set(activeTopics(metadata).map(({ name }) => name));
  return { topics, existing, acls: [...(access?.acls ?? previous?.acls ?? [])], quotas, missing };
}

/** @throws AppError USAGE for a pattern that matches nothing, which is usually a typo */
function selectTopics(metadata: ClusterMetadata, { internalTopics }: BackupSource, patterns: readonly string[]): readonly TopicState[] {
  const internal = new Set([...KAFKA_INTERNAL_TOPICS.keys(), PROBE_TOPIC, HOT_LIST_SNAPSHOT_TOPIC, ...internalTopics]);
  const topics = activeTopics(metadata).filter(({ name }) => !internal.has(name));
  const unmatched = patterns.find((pattern) => !topics.some(({ name }) => matchesTopicPatterns(name, [pattern])));
  if (unmatched !== undefined)
    throw new AppError('USAGE', `No topic matches ${JSON.stringify(unmatched)}.`, {
      todo: [
        `Topics that can be backed up: ${
          formatList(
            topics.map(({ name }) => name),
            10,
          ) || 'none'
        }.`,
      ],
    });
  return topics.filter(({ name }) => matchesTopicPatterns(name, patterns));
}

/** The topic's own configs. Compaction is saved even if it is inherited, because another cluster's default would delete the records. */
function savedConfigOf(topic: TopicState): TopicCopy['config'] {
  const policy = effectiveTopicSetting(topic, 'cleanup.policy');
  const own = Object.entries(topic.config).filter(([key]) => !THROTTLED_REPLICAS_KEYS.includes(key));
  return { ...(isCompacted({ 'cleanup.policy': policy }) && { 'cleanup.policy': policy }), ...Object.fromEntries(own) };
}

function groupOffsetsByTopic(groups: readonly GroupWithOffsets[], missing: string[]): ReadonlyMap<string, TopicCopy['groups']> {
  const byTopic = new Map<string, TopicCopy['groups']>();
  for (const { name, type, partitions } of groups) {
    const unread = partitions.find(({ reason }) => reason !== '');
    if (unread !== undefined) missing.push(`Could not read the offsets of group ${escapeInvisibleChars(name)}: ${unread.reason}.`);
    for (const [topic, entries] of groupByTopic(partitions.filter(({ committed }) => committed !== null && committed >= 0))) {
      const kind = type === 'share' ? 'share' : entries.some(({ storage }) => storage === 'zookeeper') ? 'zookeeper' : 'kafka';
      const list = byTopic.get(topic) ?? [];
      list.push({ name, kind, offsets: entries.map(({ partition, committed }) => [partition, committed ?? 0]) });
      byTopic.set(topic, list);
    }
  }
  return byTopic;
}
