// Reads a partition of a backup as a restore writes it.
import { isQuixChangelog, QUIX_OFFSET_HEADERS } from '../../../model/queries/quix-streams.js';
import { buildBatch, encodeContent } from '../../../wire/kafka-4/batch-builder.js';
import { batchHeaderOf, decodeContent, rawRecordsOf } from '../../../wire/kafka-4/raw-batch.js';
import type { PartitionCopy } from '../model/manifest.js';
import { segmentsOf } from './partition-files.js';
import { BackupPartition, decodeSlice, type BatchSlice } from './partition-reader.js';

/** @param topic the name in the target cluster @throws AppError BACKUP_INVALID if a file is missing or has the wrong size */
export async function openForRestore(dir: string, saved: PartitionCopy, topic: string): Promise<BackupPartition> {
  const segments = await segmentsOf(dir, saved);
  return isQuixChangelog(topic) ? new QuixChangelogPartition(segments) : new BackupPartition(segments);
}

class QuixChangelogPartition extends BackupPartition {
  override async *slices(from: number, to: number): AsyncGenerator<BatchSlice> {
    for await (const slice of super.slices(from, to)) yield { ...slice, batch: decodeSlice(slice, withoutOffsetHeaders) };
  }
}

function withoutOffsetHeaders({ batch }: BatchSlice): Buffer {
  const records = rawRecordsOf(batch).map((record) => {
    const content = decodeContent(record.content);
    const headers = content.headers.filter(({ key }) => !QUIX_OFFSET_HEADERS.includes(key));
    return headers.length === content.headers.length ? record : { ...record, content: encodeContent({ ...content, headers }) };
  });
  return buildBatch(records, batchHeaderOf(batch).isCompressed);
}
