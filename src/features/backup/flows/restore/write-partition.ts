// Writes the missing records of one partition, exactly once. The backup is a fixed sequence, so the target's end offset is the progress.
import { halved, producibleBatches, type BatchLimits } from '../../live/rebatch.js';
import { isUnderReplicated } from '../../../../model/queries/topics.js';
import { AppError, errorReasonOf } from '../../../../errors/app-error.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import { BatchRejectedError, BatchTooLargeError } from '../../../../model/record-log.js';
import { batchHeaderOf, rawRecordsOf, setProducer } from '../../../../wire/kafka-4/raw-batch.js';
import { FETCH_BYTES, readOffset } from '../../../../run/transfer.js';
import { foreignDataError, type PartitionRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

/** Without an idempotent producer, a write whose outcome is unknown is given this long to appear in the log. */
const QUIET_MS = 3000;

export interface WriteContext {
  readonly target: RestoreTarget;
  readonly producerId: number;
  readonly maxBytes: number;
  /** Whether an earlier run may have left a write in flight. */
  readonly isResumed: boolean;
  /** Whether retention and compaction are still off. Otherwise compaction may have removed restored records. */
  readonly isStaged: boolean;
  readonly progress: (records: number, bytes: number) => void;
}

interface WriteState {
  end: number;
  isCertain: boolean;
  limits: BatchLimits;
}

/** @throws AppError DATA_REFUSED after a foreign write, TOPIC_FAILED if the broker rejects a record or stays unavailable */
export async function writePartition(partition: PartitionRestore, context: WriteContext): Promise<void> {
  const { target, isResumed } = context;
  const state: WriteState = { end: partition.from, isCertain: !isResumed, limits: { maxBytes: context.maxBytes } };
  for (let failingSince: number | undefined, failedAt = -1; ;) {
    try {
      if (!state.isCertain) state.end = await findStableEnd(partition, context);
      if (!state.isCertain || state.end > partition.base) await requireMatchingTail(partition, state.end, context);
      while (!(await writeFrom(state, partition, context))) state.limits = halved(state.limits);
      return;
    } catch (error) {
      if (state.end > failedAt) [failingSince, failedAt] = [target.clock.now(), state.end];
      state.isCertain = false;
      await target.retrier.pause(error, failingSince ?? 0).catch((final: unknown) => {
        throw target.live.signal.aborted || (final instanceof AppError && final.code !== 'WIRE_FAILED')
          ? final
          : writeError(partition, final);
      });
    }
  }
}

/** @returns false if a batch was too large, which happens when the broker compresses it with another codec */
async function writeFrom(state: WriteState, partition: PartitionRestore, { target, producerId, progress }: WriteContext): Promise<boolean> {
  const { reader, base, to } = partition;
  for await (const batch of producibleBatches(reader.slices(state.end - base, to - base), state.limits)) {
    target.live.signal.throwIfAborted();
    const { count } = batchHeaderOf(batch);
    // With the offset as the sequence number, the broker rejects any batch that would leave a gap or a duplicate.
    const offset = await target.admin.log.produceBatch(partition, setProducer(batch, producerId, state.end)).catch((error: unknown) => {
      if (error instanceof BatchTooLargeError && count > 1) return null;
      throw error;
    });
    if (offset === null) return false;
    if (offset !== state.end) throw foreignWriteError(partition, state.end);
    state.end += count;
    progress(count, batch.length);
  }
  return true;
}

async function findStableEnd(partition: PartitionRestore, { target: { admin, live, clock }, producerId }: WriteContext): Promise<number> {
  const end = await readOffset(admin, partition, 'end');
  if (producerId >= 0 || end >= partition.to) return end;
  await clock.sleep(QUIET_MS, live.signal);
  // The end offset is the high watermark. It can lag behind the leader's log for as long as a follower in the ISR does.
  const { topics } = await admin.metadata();
  const state = topics.find(({ name }) => name === partition.topic)?.partitions[partition.partition];
  if (state === undefined || isUnderReplicated(state)) throw new Error('not all of its replicas are in sync');
  if ((await readOffset(admin, partition, 'end')) !== end) throw new Error('its end offset keeps changing');
  return end;
}

async function requireMatchingTail(partition: PartitionRestore, end: number, { target: { admin }, isStaged }: WriteContext): Promise<void> {
  const { topic, reader, base, to } = partition;
  if (end > to) throw foreignWriteError(partition, to);
  if (end <= base || end <= (await readOffset(admin, partition, 'first'))) return;
  const { batches } = await admin.log.fetchBatches({
    topic,
    partition: partition.partition,
    from: end - 1,
    maxBytes: FETCH_BYTES,
  });
  const [found] = batches.slice(0, 1).flatMap(rawRecordsOf);
  if (!isStaged && found?.offset !== end - 1) return;
  if (found?.content.equals((await reader.recordAt(end - 1 - base))?.content ?? Buffer.alloc(0)) !== true)
    throw foreignWriteError(partition, end - 1);
}

const foreignWriteError = ({ topic, partition }: PartitionId, offset: number): AppError =>
  foreignDataError(topic, `another producer has written to partition ${partition}, near offset ${offset}`);

export const writeError = (partition: PartitionId, cause: unknown): AppError =>
  new AppError('TOPIC_FAILED', `Could not restore ${partitionName(partition)}: ${errorReasonOf(cause)}.`, {
    todo: [
      cause instanceof BatchTooLargeError
        ? `Raise max.message.bytes of ${partition.topic}: in the inventory, followed by "fams-ops provision". Then run the same command again.`
        : cause instanceof BatchRejectedError
          ? `Change the config of ${partition.topic} that causes the rejection, then run the same command again to continue.`
          : 'Run "fams-ops verify" to find the cause, then run the same command again to continue.',
    ],
    cause,
  });
