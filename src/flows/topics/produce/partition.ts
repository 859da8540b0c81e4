// Writes the records of `topics produce` to one partition, in order, with one batch in flight. Other producers may write to it too.
import { errorReasonOf } from '../../../errors/app-error.js';
import type { PartitionId } from '../../../model/plan/replicas.js';
import {
  BatchNotWrittenError,
  BatchRejectedError,
  BatchTooLargeError,
  DuplicateBatchError,
  ProducerStateError,
  UnacknowledgedBatchError,
} from '../../../model/record-log.js';
import { crc32c } from '../../../wire/crc.js';
import { buildBatch, RECORD_OVERHEAD_BYTES } from '../../../wire/kafka-4/batch-builder.js';
import { BATCH_HEADER_BYTES, batchHeaderOf, setProducer } from '../../../wire/kafka-4/raw-batch.js';
import { readOffset } from '../../../run/transfer.js';
import { findBatch, isLost, POLL_MS, type Checkpoint, type ProduceContext } from './find-records.js';
import { tooLargeError, UnusableLineError, type LineRecord } from './records.js';
import { sumOf } from '../../../util/collections.js';

const MAX_BATCH_BYTES = 512 << 10;
/** Brokers expire a producer's state by the timestamps of its records, so they may not recognize a retry of older ones. */
const RECENT_RECORD_MS = 60_000;
/** Limits how much of the other producers' data a search for a batch has to read. */
const SEARCH_START_MAX_AGE_MS = 10_000;
/** How long a batch must stay absent under a new leader, whose high watermark may lag at first. */
const ABSENT_MS = 3000;
const OUTCOME_MS = 60_000;

/** The message is a clause that names the partition. */
export class LogDivergedError extends Error {}

export class PartitionWriter {
  /** The records that are not acknowledged yet. */
  pending: readonly LineRecord[] = [];
  /** How many of the first pending records were sent with an unknown outcome. */
  inDoubt = 0;
  acknowledged = 0;
  readonly id: PartitionId;
  private readonly context: ProduceContext;
  private producerId: number;
  private sequence = 0;
  private batchBytes: number;
  private lastLine = 0;
  /** One checkpoint per batch since the last call of `confirm`, plus the last one before it. */
  private checkpoints: Checkpoint[] = [];
  /** The next batch will be at or after this offset. */
  private searchStart = { offset: 0, at: -Infinity };

  /** @param producerId -1 without idempotence */
  constructor(partition: number, producerId: number, context: ProduceContext) {
    this.id = { topic: context.topic.name, partition };
    this.context = context;
    this.producerId = producerId;
    this.batchBytes = Math.min(MAX_BATCH_BYTES, context.topic.maxBytes);
  }

  /** Writes the pending records. After an error, `pending` and `inDoubt` say what is left. */
  async flush(): Promise<void> {
    let maxCount = Infinity;
    while (this.pending.length > 0) {
      const records = this.pending.slice(0, Math.min(maxCount, this.countOfNextBatch()));
      try {
        this.acknowledge(records, await this.deliver(records));
      } catch (error) {
        // A different batch is safe only if no earlier attempt can have been stored.
        if (this.inDoubt > 0) throw error;
        if (error instanceof ProducerStateError && this.sequence > 0) await this.renewProducerId();
        else if (!(error instanceof BatchRejectedError)) throw error;
        else if (records.length === 1) throw this.rejectedLineError(error);
        else {
          // Halving the batch also isolates a single invalid record, so that the error can name its line.
          maxCount = Math.ceil(records.length / 2);
          if (error instanceof BatchTooLargeError) this.batchBytes = sizeOf(records.slice(0, maxCount));
        }
      }
    }
  }

  /** @param mayBeTruncated whether the leader may have changed since the last call @throws LogDivergedError */
  async confirm(mayBeTruncated: boolean): Promise<void> {
    if (mayBeTruncated)
      for (const checkpoint of this.checkpoints)
        if (await isLost(this.id, checkpoint, this.context))
          throw new LogDivergedError(
            `partition ${this.id.partition} has lost acknowledged records, as after an unclean leader election, so any of its lines up to line ${this.lastLine} may be missing`,
          );
    this.checkpoints = this.checkpoints.slice(-1);
  }

  private countOfNextBatch(): number {
    let bytes = BATCH_HEADER_BYTES;
    const count = this.pending.findIndex(({ content }) => (bytes += content.length + RECORD_OVERHEAD_BYTES) > this.batchBytes);
    return count < 0 ? this.pending.length : Math.max(1, count);
  }

  /** Every attempt sends the same bytes, so that the broker recognizes a retry. @returns the base offset, if the broker reports it */
  private async deliver(records: readonly LineRecord[]): Promise<number | null> {
    const { admin, retrier, clock, signal } = this.context;
    const batch = buildBatch(records.map(({ time, content }, offset) => ({ offset, time, content })));
    setProducer(batch, this.producerId, this.sequence);
    const isDeduplicated = this.producerId >= 0 && batchHeaderOf(batch).maxTime > Date.now() - RECENT_RECORD_MS;
    if (!isDeduplicated) await this.advanceSearchStart();
    for (let failingSince: number | undefined; ;) {
      signal.throwIfAborted();
      const outcome = await admin.log.produceBatch(this.id, batch).then(
        (offset) => ({ offset }),
        (error: unknown) => ({ error }),
      );
      if ('offset' in outcome) {
        if (this.inDoubt > 0 && !isDeduplicated) await this.requireSingleCopy(records, outcome.offset);
        return outcome.offset;
      }
      const { error } = outcome;
      if (error instanceof DuplicateBatchError && this.inDoubt > 0) return null;
      if (error instanceof BatchRejectedError || error instanceof ProducerStateError) throw error;
      const mayBeStored = !(error instanceof BatchNotWrittenError);
      if (mayBeStored) this.inDoubt = records.length;
      await retrier.pause(error, (failingSince ??= clock.now()));
      const offset = mayBeStored && !isDeduplicated ? await this.determineOutcome(records, error) : null;
      if (offset !== null) return offset;
    }
  }

  private async advanceSearchStart(): Promise<void> {
    const { admin, retrier, clock } = this.context;
    if (clock.now() - this.searchStart.at < SEARCH_START_MAX_AGE_MS) return;
    const end = await retrier.run(() => readOffset(admin, this.id, 'end'));
    this.searchStart = { offset: Math.max(end, this.searchStart.offset), at: clock.now() };
  }

  /** @returns the base offset of the batch, or null if it should be sent again @throws `error` if neither is certain */
  private async determineOutcome(records: readonly LineRecord[], error: unknown): Promise<number | null> {
    const { clock, signal } = this.context;
    const deadline = clock.now() + OUTCOME_MS;
    for (let movedAt: number | undefined; clock.now() < deadline;) {
      const found = await findBatch(this.id, { records, producerId: this.producerId, from: this.searchStart.offset }, this.context);
      if (typeof found === 'number') return found;
      if (this.producerId >= 0) return null;
      // As long as the same broker leads, it can still append the batch.
      if (found === 'partial' || !(await this.hasLeaderMoved(error))) movedAt = undefined;
      else if (clock.now() - (movedAt ??= clock.now()) >= ABSENT_MS) return null;
      await clock.sleep(POLL_MS, signal);
    }
    throw new Error(`${errorReasonOf(error)}; the log did not show the outcome within ${OUTCOME_MS / 1000} s`, { cause: error });
  }

  private async hasLeaderMoved(error: unknown): Promise<boolean> {
    const { admin, retrier } = this.context;
    const { topics } = await retrier.run(() => admin.metadata());
    const leader = topics.find(({ name }) => name === this.id.topic)?.partitions[this.id.partition]?.leader ?? -1;
    return error instanceof UnacknowledgedBatchError && leader >= 0 && leader !== error.leader;
  }

  /** Once the retry is acknowledged, everything before it is committed, so this search is conclusive. */
  private async requireSingleCopy(records: readonly LineRecord[], offset: number): Promise<void> {
    const search = { records, producerId: this.producerId, from: this.searchStart.offset, to: offset };
    if (offset <= search.from || (await findBatch(this.id, search, this.context)) === 'absent') return;
    this.acknowledge(records, offset);
    throw new LogDivergedError(
      `partition ${this.id.partition} has stored all or some of its lines from ${records[0]?.line} to ${this.lastLine} twice, between offsets ${search.from} and ${offset + records.length - 1}`,
    );
  }

  private acknowledge(records: readonly LineRecord[], baseOffset: number | null): void {
    const last = records.at(-1);
    if (last === undefined) return;
    this.pending = this.pending.slice(records.length);
    this.inDoubt = 0;
    this.acknowledged += records.length;
    this.sequence += records.length;
    this.lastLine = last.line;
    if (baseOffset === null) return;
    const end = baseOffset + records.length;
    this.checkpoints.push({ offset: end - 1, checksum: crc32c(last.content) });
    this.searchStart = { offset: end, at: this.context.clock.now() };
  }

  /** The broker's state of this producer has either expired, which is harmless, or was truncated together with its records. */
  private async renewProducerId(): Promise<void> {
    const { admin, retrier } = this.context;
    await this.confirm(true);
    this.producerId = await retrier.run(() => admin.log.newProducerId());
    this.sequence = 0;
  }

  private rejectedLineError(error: BatchRejectedError): UnusableLineError {
    const line = this.pending[0]?.line ?? 0;
    return error instanceof BatchTooLargeError
      ? tooLargeError(line, `it is too large for partition ${this.id.partition}: ${error.message}`, this.id.topic)
      : new UnusableLineError(line, `partition ${this.id.partition} did not accept it: ${error.message}`, 'TOPIC_FAILED');
  }
}

const sizeOf = (records: readonly LineRecord[]): number =>
  BATCH_HEADER_BYTES + sumOf(records, ({ content }) => content.length + RECORD_OVERHEAD_BYTES);
