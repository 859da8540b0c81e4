// Groups records into rounds. A round is stored completely before the next begins, which limits memory and the lines in doubt after a failure.
import { EventEmitter, once } from 'node:events';
import { BATCH_HEADER_BYTES } from '../../../wire/kafka-4/raw-batch.js';
import type { LineRecord, TargetTopic } from './records.js';
import { sumOf } from '../../../util/collections.js';

/** A round costs one request per partition, so its size grows with the partition count. */
const ROUND_BYTES = { perPartition: 256 << 10, min: 2 << 20, max: 16 << 20 };
/** The approximate heap size of a record, without its content. */
const RECORD_OBJECT_BYTES = 150;
/** Leaves room for the record's overhead, and for a codec that expands incompressible data. */
const SAFE_SHARE_OF_LIMIT = 0.8;

/**
 * Reads ahead while the caller writes, and yields whatever has arrived: one line of slow input, or a full round of a file.
 * An error of the source is thrown after the records before it.
 */
export async function* roundsOf(source: AsyncIterable<readonly LineRecord[]>, topic: TargetTopic): AsyncGenerator<readonly LineRecord[]> {
  const maxBytes = Math.min(ROUND_BYTES.max, Math.max(ROUND_BYTES.min, topic.partitions * ROUND_BYTES.perPartition));
  const events = new EventEmitter();
  const waiting: (readonly LineRecord[])[] = [];
  const state = { bytes: 0, hasEnded: false };
  const readAhead = async (): Promise<void> => {
    for await (const records of source) {
      waiting.push(records);
      state.bytes += sumOf(records, ({ content }) => content.length + RECORD_OBJECT_BYTES);
      events.emit('read');
      if (state.bytes >= maxBytes) await once(events, 'taken');
    }
  };
  const reading = readAhead();
  const onEnd = (): void => {
    state.hasEnded = true;
    events.emit('read');
  };
  reading.then(onEnd, onEnd);
  while (waiting.length > 0 || !state.hasEnded) {
    if (waiting.length === 0) await once(events, 'read');
    const records = waiting.splice(0).flat();
    state.bytes = 0;
    events.emit('taken');
    yield* isolateLargeRecords(records, topic.maxBytes * SAFE_SHARE_OF_LIMIT - 2 * BATCH_HEADER_BYTES);
  }
  await reading;
}

/** A record that the broker may find too large gets its own round, so that no later line is written before it. */
function* isolateLargeRecords(records: readonly LineRecord[], safeBytes: number): Generator<readonly LineRecord[]> {
  let start = 0;
  for (const [index, record] of records.entries()) {
    if (record.content.length <= safeBytes) continue;
    if (index > start) yield records.slice(start, index);
    yield [record];
    start = index + 1;
  }
  if (start < records.length) yield records.slice(start);
}

/** Records without a key are spread evenly, in runs of consecutive lines, so that a failure leaves few line ranges. */
export function splitByPartition(round: readonly LineRecord[], partitions: number, nextPartition: () => number): Map<number, LineRecord[]> {
  const runLength = Math.ceil(round.filter(({ partition }) => partition === null).length / partitions);
  const byPartition = new Map<number, LineRecord[]>();
  let [unassigned, current] = [0, 0];
  for (const record of round) {
    if (record.partition === null && unassigned++ % runLength === 0) current = nextPartition();
    const partition = record.partition ?? current;
    const records = byPartition.get(partition);
    if (records === undefined) byPartition.set(partition, [record]);
    else records.push(record);
  }
  return byPartition;
}
