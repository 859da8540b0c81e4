// Writes the missing records of one partition, exactly once. The backup is a fixed sequence, so the target's end offset says how far it got.
import { producibleBatches } from '../../backup/rebatch.js';
import { isUnderReplicated } from '../../cluster/topics.js';
import { AppError } from '../../errors/app-error.js';
import { errorMessageOf } from '../../errors/reason.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { BatchRejectedError } from '../../model/record-log.js';
import { batchHeaderOf, rawRecordsOf, setProducer } from '../../wire/kafka-4/raw-batch.js';
import { FETCH_BYTES, readOffset } from '../backup/transfer.js';
import { foreignDataError, type PartitionRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

/** Without an idempotent producer, a write whose outcome is unknown must get this long to become visible. */
const QUIET_MS = 3000;

export interface WriteContext {
  readonly target: RestoreTarget;
  readonly producerId: number;
  readonly maxBytes: number;
  /** Whether an earlier run may have left a write in flight. */
  readonly isResumed: boolean;
  readonly progress: (records: number, bytes: number) => void;
}

/** @throws AppError DATA_REFUSED after a foreign write, TOPIC_FAILED if the broker rejects a record or stays unavailable */
export async function writePartition(partition: PartitionRestore, context: WriteContext): Promise<void> {
  const { target, isResumed } = context;
  const state = { end: partition.from, isCertain: !isResumed };
  for (let failingSince: number | undefined, failedAt = -1; ;) {
    try {
      if (!state.isCertain) state.end = await findStableEnd(partition, context);
      if (!state.isCertain || state.end > partition.base) await requireMatchingTail(partition, state.end, target);
      await writeFrom(state, partition, context);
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

async function writeFrom(
  state: { end: number },
  partition: PartitionRestore,
  { target, producerId, maxBytes, progress }: WriteContext,
): Promise<void> {
  const { reader, base, to } = partition;
  for await (const batch of producibleBatches(reader.slices(state.end - base, to - base), maxBytes)) {
    target.live.signal.throwIfAborted();
    const { count } = batchHeaderOf(batch);
    // With the offset as the sequence number, the broker rejects any batch that would leave a gap or a duplicate.
    const offset = await target.admin.log.produceBatch(partition, setProducer(batch, producerId, state.end));
    if (offset !== state.end) throw foreignWriteError(partition, state.end);
    state.end += count;
    progress(count, batch.length);
  }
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

async function requireMatchingTail(partition: PartitionRestore, end: number, { admin }: RestoreTarget): Promise<void> {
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
  if (found?.content.equals((await reader.recordAt(end - 1 - base))?.content ?? Buffer.alloc(0)) !== true)
    throw foreignWriteError(partition, end - 1);
}

export const foreignWriteError = ({ topic, partition }: PartitionId, offset: number): AppError =>
  foreignDataError(topic, `another producer has written to partition ${partition}, near offset ${offset}`);

const writeError = (partition: PartitionId, cause: unknown): AppError =>
  new AppError('TOPIC_FAILED', `Could not restore ${partitionName(partition)}: ${errorMessageOf(cause).replace(/\.$/, '')}.`, {
    todo: [
      cause instanceof BatchRejectedError
        ? `If the record is too large, raise max.message.bytes of ${partition.topic}. Then run the same command again to continue.`
        : 'Run "fams-ops verify" to find the cause, then run the same command again to continue.',
    ],
    cause,
  });
