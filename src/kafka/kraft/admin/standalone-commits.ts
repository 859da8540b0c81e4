// Commit times of groups without members. OffsetFetch returns no times, so they are read from the end of __consumer_offsets.
// Record keys start with a type and a group. Types 0 and 1 are offset commits and add topic and partition; others are group changes.
import { OFFSETS_TOPIC } from '../../../model/queries/internal-topics.js';
import type { FetchedRecord, KafkaAdmin } from '../../../model/kafka-admin.js';
import type { GroupWithOffsets } from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { ByteReader } from '../../../wire/bytes.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import type { AdminContext } from './connections.js';
import { fetchRecords, readOffsets } from './records.js';
import { offsetsPartitionOf, readOffsetsLog, type OffsetsLog } from '../../live/offsets-log.js';
import { groupBy } from '../../../util/collections.js';

/** Offsets to read in each pass backwards through __consumer_offsets. This limits the cost to about 300 kB per partition. */
const WINDOWS = [200, 2800];
/** A commit older than this is not evidence of a running consumer. */
const MAX_COMMIT_AGE_MS = 3_600_000;
/** Enough commit timestamps to tell a consumer's periodic commits from manual ones. */
const MAX_COMMIT_TIMES = 4;
/** Commits less than this far apart count as one, because some clients commit each partition separately. */
const MIN_COMMIT_GAP_MS = 1000;
const LAST_OFFSET_COMMIT_TYPE = 1;

/** A share group has no offset commits. */
const mayBeStandalone = ({ type, members, partitions }: GroupWithOffsets): boolean =>
  type !== 'share' && (members ?? []).length === 0 && partitions.length > 0;

/** Adds recent commit times to each group without members, to detect standalone consumers. Never throws: sets `standalone` to null. */
export async function addEmptyGroupCommitTimes(
  leaders: LeaderRouter,
  context: AdminContext,
  groups: readonly GroupWithOffsets[],
): Promise<readonly GroupWithOffsets[]> {
  const size = (await leaders.metadata()).topics.find(({ name }) => name === OFFSETS_TOPIC)?.partitions.length ?? 1;
  const byPartition = groupBy(groups.filter(mayBeStandalone), ({ name }) => offsetsPartitionOf(name, size));
  if (byPartition.size === 0) return groups;
  const logs = [...byPartition].map(([partition, groupsInLog]) => ({ id: { topic: OFFSETS_TOPIC, partition }, groupsInLog }));
  const ids = logs.map(({ id }) => id);
  const bounds = Promise.all([readOffsets(leaders, context, ids, 'first'), readOffsets(leaders, context, ids, 'end')]);
  // Read uncommitted, so that another group's open transaction does not hide later commits.
  const fetch: KafkaAdmin['fetch'] = (id, from, maxBytes) =>
    fetchRecords(leaders, context, id, from, maxBytes, { isolation: 'read_uncommitted' });
  const searched = await Promise.all(
    logs.map(async ({ id, groupsInLog }) => {
      const search = async (): Promise<readonly GroupWithOffsets[] | null> => {
        const [first, end] = (await bounds).map((offsets) => offsets.get(partitionName(id)));
        if (first?.ok !== true || end?.ok !== true) return null;
        return searchOffsetCommits(fetch, { ...id, first: first.value, end: end.value }, groupsInLog);
      };
      return (await search().catch(() => null)) ?? groupsInLog.map((group) => ({ ...group, standalone: null }));
    }),
  );
  return [...groups.filter((group) => !mayBeStandalone(group)), ...searched.flat()];
}

interface CommitHistory {
  readonly times: number[];
  /** The latest commit by partition name. */
  readonly committedAt: Map<string, number>;
  /** True once the backward scan has found a membership change: earlier commits were made by group members. */
  hadMembers: boolean;
}

/** Searches one partition backwards. @throws Error if it cannot be read */
export async function searchOffsetCommits(
  fetch: KafkaAdmin['fetch'],
  log: OffsetsLog,
  groups: readonly GroupWithOffsets[],
): Promise<readonly GroupWithOffsets[]> {
  const histories = new Map(
    groups.map(({ name }): [string, CommitHistory] => [name, { times: [], committedAt: new Map(), hadMembers: false }]),
  );
  const isSettled = ({ times, hadMembers }: CommitHistory): boolean => hadMembers || times.length === MAX_COMMIT_TIMES;
  let from = log.end;
  let oldest = Infinity;
  for (const size of WINDOWS) {
    const to = from;
    from = Math.max(log.first, to - size);
    for (const record of (await readOffsetsLog(fetch, log, from, to)).toReversed()) {
      oldest = Math.min(oldest, record.time ?? Infinity);
      addToHistory(record, histories);
    }
    if (oldest < Date.now() - MAX_COMMIT_AGE_MS || [...histories.values()].every(isSettled)) break;
  }
  return groups.map((group) => {
    const history = histories.get(group.name);
    if (history === undefined) return group;
    return {
      ...group,
      partitions: group.partitions.map((entry) => ({ ...entry, committedAt: history.committedAt.get(partitionName(entry)) ?? null })),
      standalone: { times: history.times, searchedFrom: history.hadMembers || from === log.first ? 0 : oldest },
    };
  });
}

/** Adds a record from __consumer_offsets to its group's commit history. Records must be passed newest first. */
function addToHistory({ key, value, time }: FetchedRecord, histories: ReadonlyMap<string, CommitHistory>): void {
  if (key === null || time === null) return;
  const reader = new ByteReader(key);
  const type = reader.i16();
  const history = histories.get(reader.string16() ?? '');
  if (history === undefined) return;
  if (type > LAST_OFFSET_COMMIT_TYPE) history.hadMembers = true;
  else if (value !== null) {
    const partition = partitionName({ topic: reader.string16() ?? '', partition: reader.i32() });
    if (!history.committedAt.has(partition)) history.committedAt.set(partition, time);
    const { times, hadMembers } = history;
    if (!hadMembers && times.length < MAX_COMMIT_TIMES && (times.at(-1) ?? Infinity) - time >= MIN_COMMIT_GAP_MS) times.push(time);
  }
}
