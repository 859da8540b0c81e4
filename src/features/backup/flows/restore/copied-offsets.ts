// Finds a position of the backed-up cluster in a copy of its topic that has other offsets, as on the standby that has taken over.
import { partitionName } from '../../../../model/plan/replicas.js';
import { decodeContent } from '../../../../wire/kafka-4/raw-batch.js';
import type { Backup } from '../../live/directory.js';
import { openForRestore } from '../../live/restored-partition.js';
import { partitionDirOf } from '../../live/segments.js';
import type { SavedOffset } from '../participants.js';
import type { RestoreTarget } from './target.js';

const FETCH_BYTES = 1 << 20;

const isSame = (a: Buffer | null, b: Buffer | null): boolean => (a === null || b === null ? a === b : a.equals(b));

/**
 * The offset after the last record that was read. If that record is not found, the first one with its timestamp or a later one, which
 * repeats some records and skips none. Null if the backup lacks that record.
 */
export async function offsetInCopyOf(saved: SavedOffset, backups: readonly Backup[], { admin }: RestoreTarget): Promise<number | null> {
  if (saved.offset === 0) return 0;
  const backup = backups.find(({ manifest }) => manifest.copies.some(({ topicId }) => topicId === saved.topicId));
  const copy = backup?.manifest.copies.findLast(({ topicId }) => topicId === saved.topicId);
  const partition = copy?.partitions[saved.partition];
  if (backup === undefined || copy === undefined || partition === undefined || backup.identity.isLegacy) return null;
  const reader = await openForRestore(partitionDirOf(backup.dir, copy, saved.partition), partition, saved.topic);
  const next = (await reader.indexesOf([saved.offset])).get(saved.offset) ?? 0;
  const last = next === 0 ? undefined : await reader.recordAt(next - 1);
  const bounds = last && (await admin.offsetsForTime([saved], last.time)).get(partitionName(saved));
  if (last === undefined || bounds?.ok !== true) return null;
  const { key, value } = decodeContent(last.content);
  const { records } = await admin.fetch(saved, bounds.value.earliest, FETCH_BYTES);
  const found = records.find((one) => one.time === last.time && isSame(one.key, key) && isSame(one.value, value));
  return found === undefined ? bounds.value.earliest : found.offset + 1;
}
