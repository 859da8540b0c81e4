// Plans the restore of one topic: where each partition continues, and which configs the topic gets afterwards.
import type { Backup } from '../../backup/directory.js';
import type { TopicCopy } from '../../backup/manifest.js';
import type { RestoreRecord } from '../../backup/restore-record.js';
import { partitionDirOf, segmentsOf } from '../../backup/segments.js';
import { KAFKA_COMPONENT } from '../../cluster/brokers.js';
import { instancesOf } from '../../cluster/instances.js';
import { defaultMinIsr, MIN_ISR_KEY } from '../../cluster/min-insync-replicas.js';
import { isStaging } from '../../cluster/staging.js';
import { AppError } from '../../errors/app-error.js';
import { pluralize } from '../../errors/format.js';
import { INVENTORY_DEFAULTS } from '../../inventory/build/defaults.js';
import { validateConfigValue } from '../../inventory/rules/values.js';
import { kafkaReleaseOf } from '../../kafka/index.js';
import type { Topic } from '../../model/cluster.js';
import type { TopicState } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { BackupPartition } from '../../backup/partition-reader.js';
import type { RestoreTarget } from './target.js';

export interface PartitionRestore extends PartitionId {
  readonly reader: BackupPartition;
  /** The target offset of the reader's first record. */
  readonly base: number;
  /** The target's end offset now, and after the restore. */
  readonly from: number;
  readonly to: number;
}

export interface TopicRestore {
  readonly name: string;
  readonly copy: TopicCopy;
  /** Undefined if the topic must be created. */
  readonly state: TopicState | undefined;
  /** Undefined if this restore has not begun. */
  readonly record: RestoreRecord | undefined;
  readonly partitions: readonly PartitionRestore[];
  readonly finalConfig: Topic['config'];
}

export interface TopicChoice {
  readonly name: string;
  readonly copy: TopicCopy;
  readonly until: number | null;
}

export const foreignDataError = (name: string, problem: string): AppError =>
  new AppError('DATA_REFUSED', `Cannot restore into ${name}: ${problem}.`, {
    todo: [
      `Restore under another name with --topics TOPIC --as NAME, or stop its producers and delete it first with "fams-ops topics delete ${name}".`,
    ],
  });

/** @throws AppError DATA_REFUSED if the topic has other records, BACKUP_INVALID if a file is missing */
export async function planTopicRestore({ name, copy, until }: TopicChoice, backup: Backup, target: RestoreTarget): Promise<TopicRestore> {
  const state = target.metadata.topics.find((topic) => topic.name === name);
  const stored = target.records.get(name);
  const isSameTopic = state !== undefined && stored?.topicId === (target.ids.topics.get(name) ?? null);
  const record = isSameTopic && stored.backup === backup.identity.id && stored.copy === copy.directory ? stored : undefined;
  const existing = await offsetsOf(state, target);
  if (record === undefined && existing.some(({ first, end }) => end > first))
    throw foreignDataError(name, 'it has records that do not come from this backup');
  const partitions: PartitionRestore[] = [];
  for (const [partition, saved] of copy.partitions.entries()) {
    const reader = new BackupPartition(await segmentsOf(partitionDirOf(backup.dir, copy, partition), saved));
    const { first = 0, end: from = 0 } = existing[partition] ?? {};
    const begun = record?.partitions[partition];
    const base = begun === undefined ? first : begun.base + saved.pruned;
    const to = base + (until === null ? reader.records : await reader.indexAfter(until));
    if (from < base) throw foreignDataError(name, `--keep has pruned records of partition ${partition} that it still lacks`);
    if (from > to)
      throw foreignDataError(name, `partition ${partition} has ${pluralize(from - to, 'record')} more than this restore would write`);
    partitions.push({ topic: name, partition, reader, base, from, to });
  }
  const earlierConfig = isSameTopic && isStaging(state) ? stored.finalConfig : undefined;
  return { name, copy, state, record, partitions, finalConfig: finalConfigOf({ name, copy, until }, state, earlierConfig, target) };
}

async function offsetsOf(
  state: TopicState | undefined,
  { admin }: RestoreTarget,
): Promise<readonly { readonly first: number; readonly end: number }[]> {
  const ids = state?.partitions.map(({ partition }) => ({ topic: state.name, partition })) ?? [];
  if (ids.length === 0) return [];
  const [firsts, ends] = [await admin.listOffsets(ids, 'first'), await admin.listOffsets(ids, 'end')];
  return ids.map(partitionName).map((partition) => {
    const [first, end] = [firsts.get(partition), ends.get(partition)];
    if (first?.ok === true && end?.ok === true) return { first: first.value, end: end.value };
    const [reason] = [first, end].flatMap((result) => (result?.ok === false ? [result.reason] : []));
    throw new AppError('NOT_READY', `Cannot restore into ${partition}: ${reason ?? 'no result'}.`, {
      todo: ['Run "fams-ops verify" to find the cause.'],
    });
  });
}

/** The inventory wins, then an existing topic's own configs, then those in the backup that the target supports. */
function finalConfigOf(
  { name, copy }: TopicChoice,
  state: TopicState | undefined,
  earlier: Topic['config'] | undefined,
  { resolved }: RestoreTarget,
): Topic['config'] {
  const { topics, software } = resolved.cluster;
  const declared = topics.find((topic) => topic.name === name)?.config;
  const own = state === undefined || isStaging(state) ? earlier : state.config;
  const { known } = kafkaReleaseOf(software.kafka.version).topicKeys;
  // The minimum ISR and tiered storage depend on the cluster, not on the data.
  const portable = Object.entries(copy.config).filter(([key, value]) => {
    const definition = Object.hasOwn(known, key) ? known[key] : undefined;
    return (
      definition !== undefined && key !== MIN_ISR_KEY && !key.startsWith('remote.') && validateConfigValue(value, definition) === undefined
    );
  });
  const minIsr = defaultMinIsr(replicationFactorOf(copy, resolved));
  return declared ?? own ?? { ...Object.fromEntries(portable), [MIN_ISR_KEY]: String(minIsr) };
}

/** A restored topic is at least as safe as a declared one would be by default. */
export function replicationFactorOf({ replicationFactor }: TopicCopy, resolved: ResolvedCluster): number {
  return Math.min(instancesOf(resolved, KAFKA_COMPONENT).length, Math.max(replicationFactor, INVENTORY_DEFAULTS.topic.replicationFactor));
}

export const finalSettingsOf = (
  { finalConfig, state }: TopicRestore,
  { defaults }: RestoreTarget,
): Pick<TopicState, 'config' | 'inherited'> => ({
  config: finalConfig,
  inherited: { ...defaults, ...state?.inherited },
});

export const recordsToWrite = ({ partitions }: TopicRestore): number => partitions.reduce((sum, { from, to }) => sum + to - from, 0);
