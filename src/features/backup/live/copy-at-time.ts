// restore --until: finds the copy that holds a topic as it was at a given time.
import { crc32 } from 'node:zlib';
import { RecordCursor } from '../../../wire/kafka-4/raw-batch.js';
import { compactionOf, hasEverHadRecords, usableCopy } from '../model/copies.js';
import { orIfDamaged } from './files.js';
import { sumOver, type TopicCopy } from '../model/manifest.js';
import { inspectPartition } from './partition-files.js';
import { BackupPartition, decodeSlice } from './partition-reader.js';
import { partitionDirOf } from './segments.js';

export interface CopyAtTime {
  readonly copy: TopicCopy;
  /** The other candidate, if the time lies between two copies. */
  readonly other: TopicCopy | undefined;
}

/** @param copies of one topic, in chronological order */
export async function copyAtTime(dir: string, copies: readonly [TopicCopy, ...TopicCopy[]], time: number): Promise<CopyAtTime> {
  const begun = copies.findLast(({ firstBackup }) => firstBackup <= time) ?? copies[0];
  const hasAllUpToTime = (copy: TopicCopy): boolean =>
    time <= copy.lastBackup && copy.isUnfinished !== true && sumOver(copy, 'heldBack') === 0;
  let choice: CopyAtTime = { copy: usableCopy(copies, begun), other: undefined };
  if (hasAllUpToTime(choice.copy)) return choice;
  for (const newer of copies.slice(copies.indexOf(begun) + 1).filter((copy) => usableCopy(copies, copy) === copy)) {
    const older = choice.copy;
    const compare = older.topicId === newer.topicId && compactionOf(newer) === true ? hasMoreCurrentValues : hasRecordsSince;
    const isNewerBetter = !hasEverHadRecords(older) || (await compare({ dir, older, newer, time }).catch(orIfDamaged(false)));
    choice = isNewerBetter ? { copy: newer, other: older } : { copy: older, other: newer };
    if (hasAllUpToTime(newer)) break;
  }
  return choice;
}

interface Candidates {
  readonly dir: string;
  readonly older: TopicCopy;
  readonly newer: TopicCopy;
  readonly time: number;
}

async function readerOf(dir: string, copy: TopicCopy, partition: number): Promise<BackupPartition> {
  const saved = copy.partitions[partition];
  return new BackupPartition(saved === undefined ? [] : (await inspectPartition(partitionDirOf(dir, copy, partition), saved)).segments);
}

/** The topic was created again or truncated between two runs. A record from after the older copy shows that this was before `time`. */
async function hasRecordsSince({ dir, older, newer, time }: Candidates): Promise<boolean> {
  for (const partition of newer.partitions.keys()) {
    const [before, after] = [await readerOf(dir, older, partition), await readerOf(dir, newer, partition)];
    const sharesRecords = newer.topicId === older.topicId || newer.restore !== undefined;
    const since = sharesRecords ? Math.max(older.lastBackup, before.maxTime) : older.lastBackup;
    if (since < time && (await after.indexAfter(since)) < (await after.indexAfter(time))) return true;
  }
  return false;
}

/** A larger topic is compared by a sample of its keys, to bound the memory. */
const MAX_SAMPLED_RECORDS = 500_000;

/** The older copy lacks the changes after its last backup. The newer one lacks the values that were overwritten after `time` and compacted. */
async function hasMoreCurrentValues({ dir, older, newer, time }: Candidates): Promise<boolean> {
  const step = Math.ceil(Math.max(1, sumOver(older, 'records'), sumOver(newer, 'records')) / MAX_SAMPLED_RECORDS);
  const keysIn = async (reader: BackupPartition, from: number, to: number): Promise<ReadonlySet<number>> => {
    const keys = new Set<number>();
    for await (const slice of reader.slices(from, to))
      decodeSlice(slice, ({ batch }) => {
        for (let index = 0, cursor = new RecordCursor(batch); index < slice.to && cursor.advance(); index += 1) {
          const { view, keyAt, keyLength } = cursor.locateContent();
          const hash = crc32(new Uint8Array(view.buffer, view.byteOffset + keyAt, Math.max(0, keyLength)));
          if (index >= slice.from && hash % step === 0) keys.add(hash);
        }
      });
    return keys;
  };
  let [gained, lost] = [0, 0];
  for (const partition of newer.partitions.keys()) {
    const [before, after] = [await readerOf(dir, older, partition), await readerOf(dir, newer, partition)];
    const position = newer.partitions[partition]?.truncated?.from ?? older.partitions[partition]?.position ?? 0;
    const [since = 0] = (await after.indexesOf([position])).values();
    const cut = await after.indexAfter(time);
    const [present, overwritten] = [await keysIn(after, 0, cut), await keysIn(after, cut, after.records)];
    gained += (await keysIn(after, since, cut)).size;
    for (const key of await keysIn(before, 0, await before.indexAfter(time))) if (overwritten.has(key) && !present.has(key)) lost += 1;
  }
  return gained > 0 && gained >= lost;
}
