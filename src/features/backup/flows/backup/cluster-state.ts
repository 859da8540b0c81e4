// Reads everything that a backup holds besides records: topics, group offsets, the hot list, ACLs and quotas.
import type { Manifest, SavedGroup, TopicCopy } from '../../model/manifest.js';
import type { RestoreRecord, RestoreRecords } from '../../model/restore-record.js';
import { isSelected, unmatchedPatterns, type TopicSelection } from '../../../../model/queries/topic-patterns.js';
import { KAFKA_INTERNAL_TOPICS, PROBE_TOPIC, HOT_LIST_SNAPSHOT_TOPIC } from '../../../../model/queries/internal-topics.js';
import { isStaging, activeTopics, isCompacted } from '../../../../model/queries/topics.js';
import { THROTTLED_REPLICAS_KEYS } from '../../../../model/queries/throttle.js';
import { AppError, errorMessageOf } from '../../../../errors/app-error.js';
import { formatList, escapeInvisibleChars } from '../../../../util/text.js';
import type { TopicConfigs } from '../../../../model/kafka-admin.js';
import type { ClusterMetadata, TopicState } from '../../../../model/observed.js';
import { groupByTopic, partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import type { ClusterIds } from '../../../../model/record-log.js';
import { readLeaderships, type BackupSource } from './source.js';
import type { PartitionBounds, SourceTopic } from '../../model/source-topic.js';

export interface SourceState extends Pick<Manifest, 'acls' | 'quotas' | 'missing'> {
  readonly topics: readonly SourceTopic[];
  /** The ids of all topics of the cluster, including those that are not selected. */
  readonly existing: ReadonlyMap<string, string | null>;
  /** The topics that are being restored, including those that are not selected. */
  readonly staged: ReadonlySet<string>;
  readonly restores: RestoreRecords;
  /** False if groups or the hot list may be missing from `topics`. */
  readonly hasAllOffsets: boolean;
}

export const couldNotRead = (what: string, reason: string): string => `Could not read ${what}: ${reason.replace(/\.$/, '')}.`;

/** Group offsets and the hot list are read before the end offsets, so that they never point beyond the saved records. */
export async function readSourceState(
  source: BackupSource,
  ids: ClusterIds,
  selection: TopicSelection,
  previous: Manifest | null,
  readRestores: () => Promise<RestoreRecords>,
): Promise<SourceState> {
  const [restores, metadata] = await Promise.all([readRestores(), source.metadata()]);
  const selected = selectTopics(metadata, source, selection, previous);
  const configs = await source.topicConfigs(selected);
  const { groups, missing } = await readGroups(source, new Set(selected.map(({ name }) => name)));
  const tolerate =
    (what: string) =>
    (error: unknown): null => {
      missing.push(couldNotRead(what, errorMessageOf(error)));
      return null;
    };
  const hotList = await source.hotList().catch(tolerate('the hot list'));
  const hasAllOffsets = missing.length === 0;
  const access = source.readAccess === null ? { acls: [], quotas: [] } : await source.readAccess().catch(tolerate('the ACLs and quotas'));
  const boundsOf = await readBounds(
    source,
    selected.flatMap(({ name, partitions }) => partitions.map(({ partition }) => ({ topic: name, partition }))),
  );
  const unreadByReason = new Map<string, string[]>();
  const topics = selected.map(({ name: topic, partitions }): SourceTopic => {
    const topicId = ids.topics.get(topic) ?? null;
    const restore = restoreInto(topic, topicId, restores);
    const read = configs.get(topic) ?? { ok: false, reason: 'the broker returned no result' };
    if (!read.ok) unreadByReason.set(read.reason, [...(unreadByReason.get(read.reason) ?? []), topic]);
    const isStaged = read.ok && isStaging(read.value);
    return {
      topic,
      topicId,
      replicationFactor: (partitions[0]?.target ?? partitions[0]?.replicas)?.length ?? 1,
      configs: read.ok ? savedConfigsOf({ ...read.value, ...(isStaged && restore && { config: restore.finalConfig }) }) : null,
      isStaging: isStaged,
      restore,
      partitions: partitions.map(({ partition }) => boundsOf({ topic, partition })),
      groups: groups.get(topic) ?? [],
      hotList: hotList?.topic === topic ? hotList.snapshot.toString('base64') : null,
    };
  });
  for (const [reason, names] of unreadByReason) missing.push(couldNotRead(`the configs of ${formatList(names)}`, reason));
  const quotas = access?.quotas.filter(({ entity }) => entity['client-id']?.startsWith('fams-ops-') !== true) ?? previous?.quotas ?? [];
  const existing = new Map(activeTopics(metadata).map(({ name }) => [name, ids.topics.get(name) ?? null]));
  const staged = new Set([
    ...metadata.topics.filter(isStaging).map(({ name }) => name),
    ...topics.flatMap((one) => (one.isStaging ? [one.topic] : [])),
  ]);
  return { topics, existing, staged, restores, hasAllOffsets, acls: [...(access?.acls ?? previous?.acls ?? [])], quotas, missing };
}

/** The record of an earlier topic with the same name does not count. */
export function restoreInto(topic: string, topicId: string | null, restores: RestoreRecords): RestoreRecord | undefined {
  const record = restores.get(topic);
  return topicId !== null && record?.topicId === topicId && record.isPending !== true ? record : undefined;
}

/** The leadership is read first, so that a later change is noticed by the next run. */
export async function readBounds(
  source: BackupSource,
  partitions: readonly PartitionId[],
): Promise<(partition: PartitionId) => PartitionBounds> {
  const leadershipOf = await readLeaderships(source).catch(() => () => null);
  const [firsts, ends] = [await source.listOffsets(partitions, 'first'), await source.listOffsets(partitions, 'end')];
  return (partition) => {
    const [first = null, end = null] = [firsts, ends]
      .map((results) => results.get(partitionName(partition)))
      .map((result) => (result?.ok === true ? result.value : null));
    return { first, end, leadership: leadershipOf(partition) };
  };
}

export const isBackedUp = (topic: string, { internalTopics }: BackupSource): boolean =>
  !KAFKA_INTERNAL_TOPICS.has(topic) && ![PROBE_TOPIC, HOT_LIST_SNAPSHOT_TOPIC, ...internalTopics].includes(topic);

/** @throws AppError USAGE for a pattern that matches nothing in the cluster or the backup, which is usually a typo */
function selectTopics(
  metadata: ClusterMetadata,
  source: BackupSource,
  selection: TopicSelection,
  previous: Manifest | null,
): readonly TopicState[] {
  const topics = activeTopics(metadata).filter(({ name }) => isBackedUp(name, source));
  const names = topics.map(({ name }) => name);
  const [unmatched] = unmatchedPatterns(
    selection.topics.filter((pattern) => previous?.patterns?.includes(pattern) !== true),
    [...names, ...(previous?.copies.map(({ topic }) => topic) ?? [])],
  );
  if (unmatched !== undefined)
    throw new AppError('USAGE', `No topic matches ${JSON.stringify(unmatched)}.`, {
      todo: [`Topics that can be backed up: ${formatList(names, 10) || 'none'}.`],
    });
  const selected = topics.filter(({ name }) => isSelected(name, selection));
  if (selected.length === 0 && names.some((name) => isSelected(name, { ...selection, exclude: [] })))
    throw new AppError('USAGE', '--exclude leaves no topic to back up.', { todo: ['Use a narrower pattern.'] });
  return selected;
}

/** Compaction counts as the topic's own config even if it is inherited, because another cluster's default would delete the records. */
function savedConfigsOf({ config, inherited = {} }: TopicConfigs): Required<TopicConfigs> {
  const entriesOf = (configs: TopicCopy['config']): [string, string][] =>
    Object.entries(configs).filter(([key]) => !THROTTLED_REPLICAS_KEYS.includes(key));
  const policy = inherited['cleanup.policy'] ?? '';
  return {
    config: { ...(isCompacted(inherited) && { 'cleanup.policy': policy }), ...Object.fromEntries(entriesOf(config)) },
    inherited: Object.fromEntries(entriesOf(inherited).filter(([key]) => config[key] === undefined)),
  };
}

export interface SourceGroups {
  /** By topic. */
  readonly groups: ReadonlyMap<string, SavedGroup[]>;
  readonly missing: string[];
}

export async function readGroups(source: BackupSource, topics: ReadonlySet<string>): Promise<SourceGroups> {
  const listing = await source
    .groups()
    .catch((error: unknown) => ({ groups: [], missing: [couldNotRead('the consumer groups', errorMessageOf(error))] }));
  const [groups, missing] = [new Map<string, SavedGroup[]>(), [...listing.missing]];
  for (const { name, type, partitions } of listing.groups) {
    const wanted = partitions.filter(({ topic }) => topics.has(topic));
    const unread = wanted.find(({ reason }) => reason !== '');
    if (unread !== undefined) missing.push(couldNotRead(`the offsets of group ${escapeInvisibleChars(name)}`, unread.reason));
    for (const [topic, entries] of groupByTopic(wanted.filter(({ committed }) => committed !== null && committed >= 0))) {
      const kind = type === 'share' ? 'share' : entries.some(({ storage }) => storage === 'zookeeper') ? 'zookeeper' : 'kafka';
      const offsets = entries.map(({ partition, committed }): [number, number] => [partition, committed ?? 0]);
      const metadata = entries.flatMap((entry): [number, string][] =>
        entry.metadata === undefined ? [] : [[entry.partition, entry.metadata]],
      );
      const list = groups.get(topic) ?? [];
      list.push({ name, kind, offsets, ...(metadata.length > 0 && { metadata }) });
      groups.set(topic, list);
    }
  }
  return { groups, missing };
}
