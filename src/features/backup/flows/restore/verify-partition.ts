// Reads the restored records back from the cluster and compares their checksum with that of the backup.
import { addToChecksum, markOf, type RecordChecksum } from '../../live/checksum.js';
import { decodeSlice, recordsOfSlice, type BatchSlice } from '../../live/partition-reader.js';
import type { RecordedPartition } from '../../model/restore-record.js';
import { pluralize } from '../../../../util/text.js';
import { FETCH_BYTES } from '../../../../run/transfer.js';
import { foreignDataError, type PartitionRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';
import { writeError } from './write-partition.js';
import { sumOf } from '../../../../util/collections.js';
import { readRange } from '../../../../model/read-range.js';
import { partitionName } from '../../../../model/plan/replicas.js';

/** Resumes after the offsets that an earlier run has verified. @throws AppError DATA_REFUSED if the records differ */
export async function verifyPartition(
  partition: PartitionRestore,
  target: RestoreTarget,
  progress: (records: number, bytes: number) => void,
): Promise<RecordedPartition> {
  const { admin, retrier, hasHeadersAndTimes } = target;
  const { topic, reader, base, to, verified: earlier } = partition;
  const start = Math.max(earlier.verifiedTo, base);
  let [expected, found]: [RecordChecksum, RecordChecksum] = [earlier, earlier];
  let lastSlice: BatchSlice | undefined;
  for await (const slice of reader.slices(start - base, to - base)) {
    expected = decodeSlice(slice, (part) => addToChecksum(expected, part.batch, hasHeadersAndTimes, part.from, part.to));
    lastSlice = slice;
  }
  const [lastCrc = earlier.lastCrc] =
    lastSlice === undefined ? [] : recordsOfSlice({ ...lastSlice, from: lastSlice.to - 1 }).map((one) => markOf(one).crc);
  const fetch = async (from: number) => ({
    from,
    ...(await admin.log.fetchBatches({ topic, partition: partition.partition, from, maxBytes: FETCH_BYTES })),
  });
  try {
    for await (const { from, batches, next } of readRange({ name: partitionName(partition), from: start, to, fetch, retrier })) {
      for (const batch of batches) found = addToChecksum(found, batch, hasHeadersAndTimes);
      progress(
        next - from,
        sumOf(batches, ({ length }) => length),
      );
    }
  } catch (error) {
    throw target.live.signal.aborted ? error : writeError(partition, error);
  }
  if (found.records !== expected.records || found.crc !== expected.crc)
    throw foreignDataError(
      topic,
      `partition ${partition.partition} differs from the backup (${describe(found)} instead of ${describe(expected)})`,
    );
  return { base: earlier.base, verifiedTo: Math.max(to, earlier.verifiedTo), records: found.records, crc: found.crc, lastCrc };
}

export const formatCrc = (crc: number): string => crc.toString(16).padStart(8, '0');

const describe = ({ records, crc }: RecordChecksum): string => `${pluralize(records, 'record')} with checksum ${formatCrc(crc)}`;
