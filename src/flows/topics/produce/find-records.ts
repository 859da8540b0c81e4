// Reads a partition to find out whether records of `topics produce` are stored.
import type { Clock } from '../../../util/clock.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { crc32c } from '../../../wire/crc.js';
import { AT, rawRecordsOf, type RawRecord } from '../../../wire/kafka-4/raw-batch.js';
import { FETCH_BYTES, readOffset, type Retrier } from '../../../run/transfer.js';
import type { LineRecord, TargetTopic } from './records.js';
import { readRange } from '../../../model/read-range.js';
import { poll } from '../../../util/poll.js';

export interface ProduceContext {
  readonly topic: TargetTopic;
  readonly admin: Pick<KafkaAdmin, 'log' | 'metadata' | 'listOffsets'>;
  readonly retrier: Retrier;
  readonly clock: Clock;
  /** Aborts the requests in flight. */
  readonly signal: AbortSignal;
}

/** The last record of an acknowledged batch. A log is truncated only from its end, so if this record is stored, the whole batch is. */
export interface Checkpoint {
  readonly offset: number;
  readonly checksum: number;
}

export const POLL_MS = 1000;
/** A new leader's high watermark lags until all in-sync followers have fetched from it, or have left the ISR. */
const HIGH_WATERMARK_MS = 30_000;
const CHECKPOINT_FETCH_BYTES = 4096;

/** Also false if a loss cannot be determined: after retention or compaction, or behind an open transaction. */
export async function isLost(partition: PartitionId, { offset, checksum }: Checkpoint, context: ProduceContext): Promise<boolean> {
  const { admin, retrier, clock, signal, topic } = context;
  const readEnd = (): Promise<number> => retrier.run(() => readOffset(admin, partition, 'end'));
  if ((await poll(readEnd, (end) => end > offset, { timeoutMs: HIGH_WATERMARK_MS, intervalMs: POLL_MS, clock, signal })) <= offset)
    return true;
  return retrier.run(async () => {
    if ((await readOffset(admin, partition, 'first')) > offset) return false;
    const { batches, next } = await admin.log.fetchBatches({ ...partition, from: offset, maxBytes: CHECKPOINT_FETCH_BYTES });
    const [record] = batches.slice(0, 1).flatMap(rawRecordsOf);
    if (record?.offset === offset) return crc32c(record.content) !== checksum;
    return next > offset && !topic.isCompacted;
  });
}

export interface BatchSearch {
  readonly records: readonly LineRecord[];
  readonly producerId: number;
  readonly from: number;
  /** Exclusive. Default: the end offset. */
  readonly to?: number;
}

/** @returns the base offset of the batch; `partial` if only its first record was found, as after incomplete replication on Kafka 0.8 */
export async function findBatch(
  partition: PartitionId,
  search: BatchSearch,
  context: ProduceContext,
): Promise<number | 'partial' | 'absent'> {
  const { records } = search;
  let [matched, hasBegun] = [0, false];
  for await (const stored of recordsOfProducer(partition, search, context))
    for (const { offset, content } of stored) {
      if (records[matched]?.content.equals(content) === true) matched += 1;
      else matched = records[0]?.content.equals(content) === true ? 1 : 0;
      if (matched === records.length) return offset + 1 - matched;
      hasBegun ||= matched > 0;
    }
  return hasBegun ? 'partial' : 'absent';
}

async function* recordsOfProducer(
  partition: PartitionId,
  { producerId, from, to }: BatchSearch,
  { admin, retrier }: ProduceContext,
): AsyncGenerator<readonly RawRecord[]> {
  const end = to ?? (await retrier.run(() => readOffset(admin, partition, 'end')));
  const start = Math.max(from, await retrier.run(() => readOffset(admin, partition, 'first')));
  const fetch = (at: number) => admin.log.fetchBatches({ ...partition, from: at, maxBytes: FETCH_BYTES });
  for await (const { batches } of readRange({ name: partitionName(partition), from: start, to: end, fetch, mayEndEarly: true, retrier })) {
    const own = batches.filter((batch) => Number(batch.readBigInt64BE(AT.producer)) === producerId);
    yield own.flatMap(rawRecordsOf).filter(({ offset }) => offset < end);
  }
}
