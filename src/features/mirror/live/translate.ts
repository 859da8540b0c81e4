// Translates group offsets once both logs end with the same records: a group with N unread records gets the Nth record from the end.
import { isCompacted } from '../../../model/queries/topics.js';
import { mapInParallel } from '../../../util/collections.js';
import type { TranslatedGroup } from '../model/state.js';
import type { CommittedPartitionOffset, GroupWithOffsets, OffsetToCommit } from '../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { offsetOf, PARALLEL_PARTITIONS, partitionsOf, recordsIn, type PairMember, type MirrorTopic } from '../model/member.js';

export interface Translation extends TranslatedGroup {
  readonly group: GroupWithOffsets;
  readonly offsets: readonly OffsetToCommit[];
}

/** The last records of a log, newest first, read on demand and shared by all groups. Arrays of numbers take 32 bytes for each record. */
class Tail {
  readonly offsets: number[] = [];
  readonly digests: number[] = [];
  readonly times: number[] = [];
  /** The checksum of the key. For a tombstone it is -1 minus that. */
  readonly keys: number[] = [];
  readonly member: PairMember;
  readonly end: number;
  private readonly partition: PartitionId;
  private readonly first: number;
  private from: number;

  constructor(member: PairMember, partition: PartitionId, first: number, end: number) {
    [this.member, this.partition, this.first, this.end, this.from] = [member, partition, first, end, end];
  }

  /** @returns the number of records at or after `offset` */
  async readBackTo(offset: number): Promise<number> {
    const from = Math.min(this.from, Math.max(this.first, offset));
    const [offsets, digests, times, keys]: [number[], number[], number[], number[]] = [[], [], [], []];
    for await (const records of recordsIn(this.member, this.partition, [from, this.from]))
      for (const record of records) {
        offsets.push(record.offset);
        digests.push(record.digest);
        times.push(record.time);
        keys.push(record.isTombstone ? -1 - (record.key ?? 0) : (record.key ?? -1));
      }
    for (const [all, older] of [
      [this.offsets, offsets],
      [this.digests, digests],
      [this.times, times],
      [this.keys, keys],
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

/** Compaction removes only tombstones, and records that a later one replaces. @param keys of the unread records, newest first */
function missingKeys(keys: readonly number[], offered: readonly number[]): number {
  const seen = new Set(offered.map((key) => (key < 0 ? -1 - key : key)));
  let missing = 0;
  for (const key of keys) {
    if (key >= 0 && !seen.has(key)) missing += 1;
    seen.add(key < 0 ? -1 - key : key);
  }
  return missing;
}

/** A share group may have acknowledged records after its start offset, which cannot be set on another cluster. */
async function translateShare(
  { committed, lag }: CommittedPartitionOffset,
  source: Tail,
  plain: (offset: number) => Promise<Position>,
): Promise<Position> {
  const position = await plain(lag === 0 ? source.end : (committed ?? 0));
  const acknowledged = lag === undefined ? position.unread : Math.max(0, Math.min(position.unread, source.end - (committed ?? 0) - lag));
  return { ...position, unread: position.unread - (lag === undefined ? 0 : acknowledged), reread: position.reread + acknowledged };
}

async function translate(committed: number, source: Tail, target: Tail, partition: PartitionId, isKeyed: boolean): Promise<Position> {
  const unread = await source.readBackTo(committed);
  await target.readLast(unread);
  const wanted = source.digests.slice(0, unread);
  const offsetAt = (count: number): number => target.offsets[count - 1] ?? target.end;
  if (wanted.every((digest, i) => target.digests[i] === digest)) return { offset: offsetAt(unread), unread, reread: 0, missing: 0 };
  // The tails differ, as after compaction. No unread record precedes the earliest of their timestamps, or the first copy of any of them.
  const earliest = source.times.slice(0, unread).reduce((a, b) => Math.min(a, b));
  const candidates = await target.readBackTo(earliest < 0 ? 0 : await target.member.offsetForTime(partition, earliest));
  const left = new Map<number, number>();
  for (const digest of wanted) left.set(digest, (left.get(digest) ?? 0) + 1);
  const count = target.digests.slice(0, candidates).findLastIndex((digest) => left.has(digest)) + 1;
  let found = 0;
  for (const digest of target.digests.slice(0, count)) {
    const copies = left.get(digest) ?? 0;
    if (copies > 0) found += 1;
    left.set(digest, copies - 1);
  }
  const missing = isKeyed ? missingKeys(source.keys.slice(0, unread), target.keys.slice(0, count)) : unread - found;
  return { offset: offsetAt(count), unread, reread: count - found, missing };
}

/** Neither log may change meanwhile. @param groups from `groupsOn` */
export async function translateGroups(
  source: PairMember,
  target: PairMember,
  topics: readonly MirrorTopic[],
  groups: readonly GroupWithOffsets[],
): Promise<readonly Translation[]> {
  const partitions = partitionsOf(topics);
  const tailsOf = async (member: PairMember): Promise<(one: PartitionId) => Tail> => {
    const [first, end] = await Promise.all([member.offsets(partitions, 'first'), member.offsets(partitions, 'stable')]);
    return (one) => new Tail(member, one, offsetOf(first, one), offsetOf(end, one));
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
  const keyed = new Set(topics.filter(({ effective }) => isCompacted(effective)).map(({ name }) => name));
  await mapInParallel(partitions, PARALLEL_PARTITIONS, async (one) => {
    const tails = [sourceTail(one), targetTail(one)] as const;
    const plain = (offset: number): Promise<Position> => translate(offset, ...tails, one, keyed.has(one.topic));
    for (const [i, result] of results.entries()) {
      const own = committed[i]?.get(partitionName(one));
      if (own === undefined || own.committed === null) continue;
      const position = await (result.group.type === 'share' ? translateShare(own, tails[0], plain) : plain(own.committed));
      result.offsets.push({ ...one, offset: position.offset, ...(own.metadata !== undefined && { metadata: own.metadata }) });
      result.unread += position.unread;
      result.reread += position.reread;
      result.missing += position.missing;
    }
  });
  return results;
}
