// The recent commits and membership changes of groups. No API returns them, so they are read from the end of __consumer_offsets.
import { errorReasonOf } from '../../../errors/app-error.js';
import type { FetchedRecord, KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata, ConsumerGroup, ReadResult } from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { OFFSETS_TOPIC } from '../../../model/queries/internal-topics.js';
import { groupBy } from '../../../util/collections.js';
import { HOUR_MS } from '../../../util/units.js';
import { readOffsetCommitRecord } from '../../../wire/kafka-0.8/offset-record.js';
import { parseGroupRecord, type GroupChange, type RecordedMember } from '../../../wire/kafka-4/group-record.js';
import { offsetsPartitionOf, readOffsetsLog, type OffsetsLog } from '../offsets-log.js';

export interface GroupHistory {
  /** Nothing is known of the time before this, in epoch ms. */
  readonly from: number;
  /** By partition name: when the current offset was first committed. */
  readonly reachedAt: ReadonlyMap<string, number>;
  /** The names of the partitions in which a lower offset was committed. */
  readonly advanced: ReadonlySet<string>;
  /** By member id. */
  readonly joinedAt: ReadonlyMap<string, number>;
  /** The times at which a member joined after one had left, oldest first. */
  readonly rejoins: readonly number[];
  readonly lastMember: RecordedMember | null;
}

interface GroupEvent {
  readonly group: string;
  readonly at: number;
  readonly change: GroupChange;
}

/** Long enough for several rounds of a loop at the default max.poll.interval.ms of five minutes. */
export const HISTORY_MS = HOUR_MS;
/** Offsets to read in each pass backwards. This limits the cost to about 1 MB per partition. */
const WINDOWS = [200, 1800, 8000];

/** Results by group name; empty if the topic does not exist. @param groups with only the partitions that are in question */
export async function readGroupHistories(
  admin: Pick<KafkaAdmin, 'fetch' | 'listOffsets' | 'transactions'>,
  { topics }: ClusterMetadata,
  groups: readonly ConsumerGroup[],
  now: number,
): Promise<ReadonlyMap<string, ReadResult<GroupHistory>>> {
  const size = topics.find(({ name }) => name === OFFSETS_TOPIC)?.partitions.length ?? 0;
  const histories = new Map<string, ReadResult<GroupHistory>>();
  if (size === 0 || groups.length === 0) return histories;
  const byPartition = groupBy(groups, ({ name }) => offsetsPartitionOf(name, size));
  const ids = [...byPartition.keys()].map((partition) => ({ topic: OFFSETS_TOPIC, partition }));
  const [starts, ends] = await Promise.all([admin.listOffsets(ids, 'first'), admin.listOffsets(ids, 'end')]);
  // Another group's open transaction must not hide later commits.
  const fetch: KafkaAdmin['fetch'] = (...range) => admin.transactions?.fetchUncommitted(...range) ?? admin.fetch(...range);
  await Promise.all(
    ids.map(async (id) => {
      const own = byPartition.get(id.partition) ?? [];
      try {
        const log = { ...id, first: offsetOf(starts.get(partitionName(id))), end: offsetOf(ends.get(partitionName(id))) };
        for (const [name, value] of await searchLog(fetch, log, own, now)) histories.set(name, { ok: true, value });
      } catch (error) {
        for (const { name } of own) histories.set(name, { ok: false, reason: errorReasonOf(error) });
      }
    }),
  );
  return histories;
}

function offsetOf(read: ReadResult<number> | undefined): number {
  if (read?.ok !== true) throw new Error(`${OFFSETS_TOPIC} could not be read: ${read?.reason ?? 'its leader returned no result'}`);
  return read.value;
}

async function searchLog(
  fetch: KafkaAdmin['fetch'],
  log: OffsetsLog,
  groups: readonly ConsumerGroup[],
  now: number,
): Promise<ReadonlyMap<string, GroupHistory>> {
  const histories = new Map<string, GroupHistory>();
  const isSettled = ({ name, partitions }: ConsumerGroup): boolean =>
    partitions.length > 0 && partitions.every((one) => one.owner !== null && histories.get(name)?.advanced.has(partitionName(one)));
  let events: readonly GroupEvent[] = [];
  let start = log.end;
  for (const size of WINDOWS) {
    const end = start;
    start = Math.max(log.first, end - size);
    events = [...(await readOffsetsLog(fetch, log, start, end)).flatMap(eventOf), ...events];
    const from = Math.min(now, events[0]?.at ?? now);
    const byGroup = groupBy(events, ({ group }) => group);
    for (const group of groups) histories.set(group.name, replay(group, byGroup.get(group.name) ?? [], from));
    if (start === log.first || now - from > HISTORY_MS || groups.every(isSettled)) break;
  }
  return histories;
}

function eventOf({ key, value, time }: FetchedRecord): readonly GroupEvent[] {
  const record = key === null ? null : parseGroupRecord(key, value);
  // Without record timestamps, the time is in the value of a commit.
  const at = time ?? readOffsetCommitRecord(key, value)?.committed?.at ?? 0;
  return record === null || at <= 0 ? [] : [{ ...record, at }];
}

function replay({ partitions }: ConsumerGroup, events: readonly GroupEvent[], from: number): GroupHistory {
  const current = new Map(partitions.map((entry) => [partitionName(entry), entry.committed]));
  const reachedAt = new Map<string, number>();
  const advanced = new Set<string>();
  for (const { at, change } of events) {
    if (change.kind !== 'commit') continue;
    const name = partitionName(change);
    const offset = current.get(name) ?? -1;
    // A higher offset is no progress: its transaction was aborted, or the group was reset.
    if (change.offset === offset && !reachedAt.has(name)) reachedAt.set(name, at);
    if (change.offset < offset) {
      advanced.add(name);
      reachedAt.delete(name);
    }
  }
  return { from, reachedAt, advanced, ...replayMembership(events) };
}

function replayMembership(events: readonly GroupEvent[]): Pick<GroupHistory, 'joinedAt' | 'rejoins' | 'lastMember'> {
  const joinedAt = new Map<string, number>();
  const members = new Set<string>();
  const rejoins: number[] = [];
  let lastMember: RecordedMember | null = null;
  let hasVacancy = false;
  for (const { at, change } of events) {
    const present = change.kind === 'generation' ? change.members : change.kind === 'member' ? [change.member] : [];
    const ids = new Set(present.map(({ id }) => id));
    const left = change.kind === 'generation' ? [...members].filter((id) => !ids.has(id)) : change.kind === 'departure' ? [change.id] : [];
    for (const id of left) members.delete(id);
    hasVacancy ||= left.length > 0;
    for (const member of present.filter(({ id }) => !members.has(id))) {
      if (hasVacancy) rejoins.push(at);
      hasVacancy = false;
      members.add(member.id);
      joinedAt.set(member.id, at);
      lastMember = member;
    }
  }
  return { joinedAt, rejoins, lastMember };
}
