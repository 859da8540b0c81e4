// Restores what refers to source offsets: consumer group offsets and the calculator's snapshot.
import type { TopicCopy } from '../../backup/manifest.js';
import { KAFKA_COMPONENT } from '../../cluster/brokers.js';
import { hasMembers, isGroupActive } from '../../cluster/group-activity.js';
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../cluster/snapshot-topic.js';
import { isStaging } from '../../cluster/staging.js';
import { indexByName } from '../../cluster/topics.js';
import { AppError } from '../../errors/app-error.js';
import type { GroupWithOffsets, TopicPartitionOffset } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { countedRangesOf, withCountedRanges, type CountedRange } from '../../streaming/index.js';
import { hasOwnSnapshot, installSnapshot } from '../../streaming/live.js';
import type { PartitionRestore, TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

/** Maps each source offset to the target offset of the first record at or after it. */
async function translate({ reader, base, to }: PartitionRestore, offsets: readonly number[]): Promise<ReadonlyMap<number, number>> {
  return new Map([...(await reader.indexesOf(offsets))].map(([offset, index]) => [offset, Math.min(to, base + index)]));
}

export interface RestoredGroup {
  readonly name: string;
  /** `running`: the group has members, so its offsets were left alone. */
  readonly outcome: 'restored' | 'running';
  readonly offsets: readonly TopicPartitionOffset[];
}

type SavedGroup = Pick<TopicCopy['groups'][number], 'kind'> & { readonly offsets: TopicPartitionOffset[] };

async function translatedGroups(topics: readonly TopicRestore[]): Promise<ReadonlyMap<string, SavedGroup>> {
  const groups = new Map<string, SavedGroup>();
  for (const { name: topic, copy, partitions } of topics) {
    const saved = copy.groups.map(({ name, kind, offsets }) => ({ name, kind, offsets: new Map(offsets) }));
    for (const restored of partitions) {
      const entries = saved.flatMap(({ offsets, ...group }) =>
        [offsets.get(restored.partition) ?? []].flat().map((offset) => ({ ...group, offset })),
      );
      const translated = await translate(
        restored,
        entries.map(({ offset }) => offset),
      );
      for (const { name, kind, offset } of entries) {
        const group = groups.get(name) ?? { kind, offsets: [] };
        group.offsets.push({ topic, partition: restored.partition, offset: translated.get(offset) ?? restored.to });
        groups.set(name, group);
      }
    }
  }
  return groups;
}

export async function restoreGroups(
  topics: readonly TopicRestore[],
  { admin, retrier, now }: RestoreTarget,
): Promise<readonly RestoredGroup[]> {
  const saved = await translatedGroups(topics);
  const existing = indexByName(saved.size === 0 ? [] : (await retrier.run(() => admin.groups())).groups);
  const results: RestoredGroup[] = [];
  const ends = new Map(
    topics.flatMap(({ partitions, record, state }) =>
      record === undefined || state === undefined || isStaging(state) ? [] : partitions.map((one) => [partitionName(one), one.to] as const),
    ),
  );
  for (const [name, { kind, offsets: all }] of saved) {
    const current = existing.get(name);
    const committed = new Map(current?.partitions.map((entry) => [partitionName(entry), entry.committed]));
    // A group that has consumed from a finished restore is not moved back. Offsets from a trial on a staged topic do not count.
    const isAhead = (entry: TopicPartitionOffset): boolean => {
      const offset = committed.get(partitionName(entry)) ?? -1;
      return offset > entry.offset && offset <= (ends.get(partitionName(entry)) ?? -1);
    };
    const offsets = all.filter((entry) => !isAhead(entry));
    const isRunning =
      current !== undefined && isGroupActive(current, now) === true && (hasMembers(current) || current.standalone !== undefined);
    if (!isRunning && offsets.length > 0)
      await retrier.run(async () => {
        const failure = (await admin.commitOffsets(current ?? newGroup(name, kind, offsets), offsets)).find((error) => error !== null);
        // The coordinator may not know a new topic yet.
        if (failure !== undefined)
          throw new AppError('WIRE_FAILED', failure.message, {
            todo: ['Stop the consumers of that group, then run the same command again.'],
          });
      });
    results.push({ name, outcome: isRunning ? 'running' : 'restored', offsets: isRunning ? [] : offsets });
  }
  return results;
}

/** On Kafka 0.8, `members` and `storage` select where the offsets go. The name becomes a znode only if it is a plain one. */
function newGroup(name: string, kind: SavedGroup['kind'], offsets: readonly TopicPartitionOffset[]): GroupWithOffsets {
  if (kind === 'zookeeper' && /^(?!\.\.?$)[\w.-]+$/.test(name)) return { name, members: [], partitions: [] };
  const partitions = offsets.map(({ topic, partition }) => ({
    topic,
    partition,
    owner: null,
    committed: null,
    committedAt: null,
    storage: KAFKA_COMPONENT,
    reason: '',
  }));
  return { name, members: null, partitions, ...(kind === 'share' && { type: 'share' }) };
}

export interface HotListOutcome {
  /** `failed`: the calculator would count the restored records again. */
  readonly outcome: 'restored' | 'skipped' | 'failed';
  readonly note: string;
}

/** @returns null if no restored topic has a hot list, or it is restored under another name */
export async function restoreHotList(topics: readonly TopicRestore[], target: RestoreTarget): Promise<HotListOutcome | null> {
  const input = target.resolved.cluster.streaming.calculator.topic;
  const topic = topics.find(({ name, copy }) => copy.hotList !== null && (name === input || name === copy.topic));
  if (typeof topic?.copy.hotList !== 'string') return null;
  const skip = (reason: string, outcome: HotListOutcome['outcome'] = 'skipped'): HotListOutcome => ({
    outcome,
    note: `The hot list was not restored, because ${reason}.`,
  });
  if (!target.metadata.topics.some(({ name }) => name === HOT_LIST_SNAPSHOT_TOPIC)) return skip('this cluster has no calculator');
  if (await hasOwnSnapshot(target)) return skip("this cluster's calculator has its own totals");
  if (topic.name !== input)
    return skip(
      `it counts ${topic.name}, but streaming.calculator.topic is ${input}. Change the inventory and run the same command again`,
      'failed',
    );
  const snapshot = Buffer.from(topic.copy.hotList, 'base64');
  const ranges: CountedRange[] = [];
  for (const { partition, from, next } of countedRangesOf(snapshot)) {
    const restored = topic.partitions[partition];
    const offsets = restored && (await translate(restored, [from, next]));
    ranges.push({ partition, from: offsets?.get(from) ?? 0, next: offsets?.get(next) ?? 0 });
  }
  const translated = withCountedRanges(snapshot, ranges);
  if (translated === null)
    return skip('some of the records that it counted were not restored; the calculator will count the restored ones again', 'failed');
  await target.retrier.run(() => installSnapshot(target, translated));
  return { outcome: 'restored', note: 'The hot list was restored. "fams-ops launch" continues with its totals.' };
}
