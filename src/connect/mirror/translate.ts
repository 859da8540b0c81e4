// Translates group offsets once both logs end with the same records: a group with N unread records gets the Nth record from the end.
import { isCompacted } from '../../cluster/topics.js';
import type { GroupWithOffsets, OffsetToCommit } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { offsetOf, partitionsOf, recordsIn, type MirrorSide, type MirrorTopic } from './side.js';

export interface TranslatedGroup {
  readonly name: string;
  /** The records that the group had not read on the old primary. */
  readonly unread: number;
  /** The records that it gets beyond those, at most. 0 if the translation is exact. */
  readonly reread: number;
  /** Unread records that the new primary lacks. */
  readonly missing: number;
}

export interface Translation extends TranslatedGroup {
  readonly group: GroupWithOffsets;
  readonly offsets: readonly OffsetToCommit[];
}

/** The last records of a log, newest first, read on demand and shared by all groups. Arrays of numbers take 24 bytes for each record. */
class Tail {
  readonly offsets: number[] = [];
  readonly digests: number[] = [];
  readonly times: number[] = [];
  readonly side: MirrorSide;
  readonly end: number;
  private readonly partition: PartitionId;
  private readonly first: number;
  private from: number;

  constructor(side: MirrorSide, partition: PartitionId, first: number, end: number) {
    [this.side, this.partition, this.first, this.end, this.from] = [side, partition, first, end, end];
  }

  /** @returns the number of records at or after `offset` */
  async readBackTo(offset: number): Promise<number> {
    const from = Math.min(this.from, Math.max(this.first, offset));
    const [offsets, digests, times]: [number[], number[], number[]] = [[], [], []];
    for await (const records of recordsIn(this.side, this.partition, [from, this.from]))
      for (const record of records) {
        offsets.push(record.offset);
        digests.push(record.digest);
        times.push(record.time ?? -1);
      }
    for (const [all, older] of [
      [this.offsets, offsets],
      [this.digests, digests],
      [this.times, times],
    ] as const)
      for (const value of older.reverse()) all.push(value);
    this.from = from;
    return this.offsets.findLastIndex((one) => one >= offset) + 1;
  }

  /** Markers and aborted records also take offsets. */
  async readLast(count: number): Promise<void> {
    for (let extra = 16; this.offsets.length < count && this.from > this.first; extra *= 2)
      await this.readBackTo(this.from - (count - this.offsets.length) - extra);
  }
}

type Position = Omit<TranslatedGroup, 'name'> & { readonly offset: number };

async function translate(committed: number, source: Tail, target: Tail, partition: PartitionId): Promise<Position> {
  const unread = await source.readBackTo(committed);
  await target.readLast(unread);
  const wanted = source.digests.slice(0, unread);
  const offsetAt = (count: number): number => target.offsets[count - 1] ?? target.end;
  if (wanted.every((digest, i) => target.digests[i] === digest)) return { offset: offsetAt(unread), unread, reread: 0, missing: 0 };
  // The tails differ, as after compaction. No unread record precedes the earliest of their timestamps, or the first copy of any of them.
  const earliest = source.times.slice(0, unread).reduce((a, b) => Math.min(a, b));
  const candidates = await target.readBackTo(earliest < 0 ? 0 : await target.side.offsetForTime(partition, earliest));
  const left = new Map<number, number>();
  for (const digest of wanted) left.set(digest, (left.get(digest) ?? 0) + 1);
  const count = target.digests.slice(0, candidates).findLastIndex((digest) => left.has(digest)) + 1;
  let found = 0;
  for (const digest of target.digests.slice(0, count)) {
    const copies = left.get(digest) ?? 0;
    if (copies > 0) found += 1;
    left.set(digest, copies - 1);
  }
  return { offset: offsetAt(count), unread, reread: count - found, missing: unread - found };
}

/** The groups that have offsets in these topics, with only those offsets. */
export const groupsOn = (
  groups: readonly GroupWithOffsets[],
  topics: readonly Pick<MirrorTopic, 'name'>[],
): readonly GroupWithOffsets[] => {
  const names = new Set(topics.map(({ name }) => name));
  return groups
    .map((group) => ({ ...group, partitions: group.partitions.filter(({ topic, committed }) => committed !== null && names.has(topic)) }))
    .filter(({ partitions }) => partitions.length > 0);
};

const PARALLEL_PARTITIONS = 8;

/** Neither log may change meanwhile. @param groups from `groupsOn` */
export async function translateGroups(
  source: MirrorSide,
  target: MirrorSide,
  topics: readonly MirrorTopic[],
  groups: readonly GroupWithOffsets[],
): Promise<readonly Translation[]> {
  const partitions = partitionsOf(topics);
  const tailsOf = async (side: MirrorSide): Promise<(one: PartitionId) => Tail> => {
    const [first, end] = await Promise.all([side.offsets(partitions, 'first'), side.offsets(partitions, 'stable')]);
    return (one) => new Tail(side, one, offsetOf(first, one), offsetOf(end, one));
  };
  const [sourceTail, targetTail] = await Promise.all([tailsOf(source), tailsOf(target)]);
  const results = groups.map((group) => ({
    group,
    name: group.name,
    offsets: new Array<OffsetToCommit>(),
    unread: 0,
    reread: 0,
    missing: 0,
  }));
  const committed = groups.map((group) => new Map(group.partitions.map((one) => [partitionName(one), one])));
  const queue = [...partitions];
  const work = async (): Promise<void> => {
    for (let one = queue.shift(); one !== undefined; one = queue.shift()) {
      const { topic } = one;
      const tails = [sourceTail(one), targetTail(one)] as const;
      for (const [i, result] of results.entries()) {
        const { committed: offset = null, metadata } = committed[i]?.get(partitionName(one)) ?? {};
        if (offset === null) continue;
        const position = await translate(offset, ...tails, one);
        result.offsets.push({ ...one, offset: position.offset, ...(metadata !== undefined && { metadata }) });
        result.unread += position.unread;
        result.reread += position.reread;
        // Compaction removes only records that a later one replaces.
        if (!topics.some(({ name, effective }) => name === topic && isCompacted(effective))) result.missing += position.missing;
      }
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_PARTITIONS }, work));
  return results;
}
