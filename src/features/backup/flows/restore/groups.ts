// Translates the offsets of consumer groups, decides which of them to commit, and commits them.
import type { SavedGroup } from '../../model/manifest.js';
import type { RestoreRecord } from '../../model/restore-record.js';
import { KAFKA_COMPONENT } from '../../../../model/queries/instances.js';
import {
  commitInterval,
  hasMembers,
  isGroupActive,
  lastOffsetCommitTime,
  RECENT_COMMIT_MS,
} from '../../../../model/queries/group-activity.js';
import { isStaging, indexByName } from '../../../../model/queries/topics.js';
import { AppError } from '../../../../errors/app-error.js';
import type { GroupWithOffsets, OffsetToCommit, TopicPartitionOffset } from '../../../../model/observed.js';
import { groupByTopic, partitionName } from '../../../../model/plan/replicas.js';
import type { RestoreLedger } from './apply.js';
import { translateOffsets, type TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';
import { withApplicationState } from '../../../../model/queries/application-groups.js';

export interface RestoredGroup {
  readonly name: string;
  /** `running`: the group has members, so its offsets were left alone. */
  readonly outcome: 'restored' | 'running';
  readonly offsets: readonly TopicPartitionOffset[];
}

interface TranslatedOffset extends OffsetToCommit {
  /** The offset that an earlier restore committed. Null if it skipped the group; undefined if that is not recorded. */
  readonly earlier: number | null | undefined;
  /** The partition's end offset if the topic was already in use after a restore; otherwise null. */
  readonly inUseUpTo: number | null;
}

export interface TranslatedGroup extends Pick<SavedGroup, 'name' | 'kind'> {
  readonly offsets: TranslatedOffset[];
}

/** A topic that is restored under another name gets no group offsets, because the groups consume the original topic. */
export const groupsOf = ({ name, copy }: TopicRestore): readonly SavedGroup[] => (name === copy.topic ? copy.groups : []);

export const wasInUse = ({ record, state }: TopicRestore): boolean => record !== undefined && state !== undefined && !isStaging(state);

export async function translateGroups(topics: readonly TopicRestore[]): Promise<readonly TranslatedGroup[]> {
  const groups = new Map<string, TranslatedGroup>();
  for (const topic of topics) {
    const commits = topic.ownCommits && new Map(topic.ownCommits);
    const saved = groupsOf(topic).map(({ name, kind, offsets, metadata }) => ({
      name,
      kind,
      offsets: new Map(offsets),
      metadata: new Map(metadata),
      committed: new Map(commits?.get(name)),
    }));
    for (const restored of topic.partitions) {
      const { partition, from, to } = restored;
      const entries = saved.flatMap((group) => [group.offsets.get(partition) ?? []].flat().map((offset) => ({ group, offset })));
      const translated = await translateOffsets(
        restored,
        entries.map(({ offset }) => offset),
      );
      for (const {
        group: { name, kind, metadata, committed },
        offset,
      } of entries) {
        const [group = { name, kind, offsets: [] }, text] = [groups.get(name), metadata.get(partition)];
        group.offsets.push({
          topic: topic.name,
          partition,
          offset: translated.get(offset) ?? to,
          ...(text !== undefined && { metadata: text }),
          earlier: commits && (committed.get(partition) ?? null),
          inUseUpTo: wasInUse(topic) ? Math.max(from, to) : null,
        });
        groups.set(name, group);
      }
    }
  }
  return [...groups.values()];
}

export interface GroupDecision {
  readonly offsets: readonly TranslatedOffset[];
  readonly isRunning: boolean;
}

/** @param current the group in the target, if it exists */
export function decideGroup(group: TranslatedGroup, current: GroupWithOffsets | undefined, now: number): GroupDecision {
  const committed = new Map(current?.partitions.map((entry) => [partitionName(entry), entry]));
  // A group that has consumed since its offsets were restored is not reset. Commits made while the topic was staged do not count.
  const isSettled = (entry: TranslatedOffset): boolean => {
    const offset = committed.get(partitionName(entry))?.committed ?? null;
    if (offset === null || entry.inUseUpTo === null) return false;
    if (entry.earlier === entry.offset) return true;
    return entry.earlier === null ? offset === entry.offset : offset >= entry.offset && offset <= entry.inUseUpTo;
  };
  const offsets = group.offsets.filter((entry) => !isSettled(entry));
  if (current === undefined || offsets.length === 0) return { offsets, isRunning: false };
  if (hasMembers(current) || current.standalone === undefined) return { offsets, isRunning: hasMembers(current) };
  // A consumer with manually assigned partitions is no group member, so only its commits show it. Commits by a restore must not count.
  const foreign = offsets.flatMap((entry) => {
    const found = committed.get(partitionName(entry));
    return found === undefined || found.committed === entry.offset || found.committed === entry.earlier ? [] : [found];
  });
  const hasForeignCommit = now - (lastOffsetCommitTime({ partitions: foreign }, now) ?? -Infinity) < RECENT_COMMIT_MS;
  const isPeriodic = current.standalone !== null && commitInterval(current.standalone) !== null;
  return { offsets, isRunning: isGroupActive(current, now) === true && (hasForeignCommit || isPeriodic) };
}

export const readTargetGroups = async ({
  admin,
  retrier,
  resolved,
  facts,
}: RestoreTarget): Promise<ReadonlyMap<string, GroupWithOffsets>> =>
  indexByName((await retrier.run(() => admin.groups())).groups.map((group) => withApplicationState(group, { resolved, facts })));

/** @param now by the hosts' clocks */
export async function restoreGroups(
  groups: readonly TranslatedGroup[],
  topics: readonly TopicRestore[],
  ledger: RestoreLedger,
  target: RestoreTarget,
  now: number,
): Promise<readonly RestoredGroup[]> {
  if (groups.length === 0) return [];
  const existing = await readTargetGroups(target);
  const results: RestoredGroup[] = [];
  const commits = new Map<string, Commit[]>();
  try {
    for (const group of groups) {
      const { name, kind } = group;
      const current = existing.get(name);
      const { offsets, isRunning } = decideGroup(group, current, now);
      if (!isRunning && offsets.length > 0) await commit(current ?? newGroup(name, kind, offsets), offsets, target);
      const shown = isRunning ? [] : offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
      results.push({ name, outcome: isRunning ? 'running' : 'restored', offsets: shown });
      for (const [topic, own] of groupByTopic(isRunning ? [] : group.offsets)) {
        if (!commits.has(topic)) commits.set(topic, []);
        commits.get(topic)?.push([name, own.map(({ partition, offset }) => [partition, offset])]);
      }
    }
  } finally {
    // fams-ops 0.5.0 did not record which groups it skipped, so an unlisted group would be reset by mistake.
    await ledger.update(topics, (topic, record) =>
      record === undefined || (record.commits === undefined && wasInUse(topic))
        ? undefined
        : { ...record, commits: [...new Map([...(record.commits ?? []), ...(commits.get(topic.name) ?? [])])] },
    );
  }
  return results;
}

type Commit = NonNullable<RestoreRecord['commits']>[number];

const commit = (group: GroupWithOffsets, offsets: readonly OffsetToCommit[], { admin, retrier }: RestoreTarget): Promise<void> =>
  retrier.run(async () => {
    const failure = (await admin.commitOffsets(group, offsets)).find((error) => error !== null);
    // The coordinator may not know a new topic yet.
    if (failure !== undefined)
      throw new AppError('WIRE_FAILED', failure.message, { todo: ['Stop the consumers of that group, then run the same command again.'] });
  });

export async function commitGroup(
  { name, kind }: Pick<SavedGroup, 'name' | 'kind'>,
  offsets: readonly OffsetToCommit[],
  target: RestoreTarget,
): Promise<void> {
  await commit((await readTargetGroups(target)).get(name) ?? newGroup(name, kind, offsets), offsets, target);
}

/** On Kafka 0.8, `members` and `storage` select where the offsets go. Only a group name without special characters is used as a znode name. */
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
