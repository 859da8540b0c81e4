// Reads the restored records back from the cluster and compares their checksum with that of the backup.
import { addToChecksum, type RecordChecksum } from '../../backup/checksum.js';
import { decodeSlice } from '../../backup/partition-reader.js';
import type { RestoreRecord } from '../../backup/restore-record.js';
import { pluralize } from '../../errors/format.js';
import { freeBuffers } from '../../wire/free-buffers.js';
import { FETCH_BYTES } from '../backup/transfer.js';
import { foreignDataError, type PartitionRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

export type VerifiedPartition = RestoreRecord['partitions'][number];

/** Continues from where an earlier run has verified. @throws AppError DATA_REFUSED if the records differ */
export async function readBack(
  partition: PartitionRestore,
  earlier: VerifiedPartition,
  target: RestoreTarget,
  progress: (records: number, bytes: number) => void,
): Promise<VerifiedPartition> {
  const { admin, retrier, hasHeadersAndTimes } = target;
  const { topic, reader, base, to } = partition;
  const start = Math.max(earlier.verifiedTo, base);
  let [expected, found]: [RecordChecksum, RecordChecksum] = [earlier, earlier];
  for await (const slice of reader.slices(start - base, to - base))
    expected = decodeSlice(slice, (part) => addToChecksum(expected, part.batch, hasHeadersAndTimes, part.from, part.to));
  for (let from = start; from < to;) {
    const request = { topic, partition: partition.partition, from, maxBytes: FETCH_BYTES };
    const { batches, next } = await retrier.run(async () => {
      const fetched = await admin.log.fetchBatches(request);
      if (fetched.next === request.from) throw new Error(`its leader returned no records at offset ${request.from}`);
      return fetched;
    });
    for (const batch of batches) found = addToChecksum(found, batch, hasHeadersAndTimes);
    progress(
      next - from,
      batches.reduce((sum, { length }) => sum + length, 0),
    );
    freeBuffers(batches);
    from = next;
  }
  if (found.records !== expected.records || found.crc !== expected.crc)
    throw foreignDataError(
      topic,
      `partition ${partition.partition} differs from the backup (${describe(found)} instead of ${describe(expected)})`,
    );
  return { base: earlier.base, verifiedTo: Math.max(to, earlier.verifiedTo), records: found.records, crc: found.crc };
}

export const formatCrc = (crc: number): string => crc.toString(16).padStart(8, '0');

const describe = ({ records, crc }: RecordChecksum): string => `${pluralize(records, 'record')} with checksum ${formatCrc(crc)}`;
