// Shared by backup, restore and topics produce: parallelism, retries and progress.
import { AppError, toAppError } from '../errors/app-error.js';
import type { Clock } from '../util/clock.js';
import type { EventSink } from '../model/event.js';
import { mapInParallel } from '../util/collections.js';
import type { KafkaAdmin } from '../model/kafka-admin.js';
import type { PartitionId } from '../model/plan/replicas.js';
import { BatchRejectedError } from '../model/record-log.js';
import { formatDecimalBytes } from '../util/units.js';
import { MalformedDataError } from '../wire/bytes.js';

/** Timeout of one request that carries records. */
export const DATA_REQUEST_MS = 60_000;
export const FETCH_BYTES = 1 << 20;

/** Each partition in progress holds two fetches or one backup file in memory. */
const PARALLEL_READS = 3;
/** More partitions than for reads, because an acks=all produce request mostly waits for replication. */
export const PARALLEL_WRITES = 6;

/** After a failure, no further item is started. Rejects once the running ones have ended. */
export const forEachInParallel = <T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
  width = PARALLEL_READS,
): Promise<readonly R[]> => mapInParallel(items, width, work).catch((error: unknown) => Promise.reject(toAppError(error)));

/** Longer than a broker restart, during which a partition with one replica is offline. */
const RETRY_MS = 90_000;
const PAUSE_MS = 1000;

/** Retries requests while leaders move and brokers restart. After one request has exhausted its retries, later requests are not retried. */
export class Retrier {
  private readonly cluster: Pick<KafkaAdmin, 'metadata'>;
  private readonly signal: AbortSignal;
  private readonly clock: Clock;
  private refresh: Promise<unknown> | undefined;
  private hasGivenUp = false;

  constructor(cluster: Pick<KafkaAdmin, 'metadata'>, signal: AbortSignal, clock: Clock) {
    this.clock = clock;
    this.cluster = cluster;
    this.signal = signal;
  }

  /** Returns when the request should be repeated. @param since when it first failed, by the clock @throws `error` */
  async pause(error: unknown, since: number): Promise<void> {
    this.signal.throwIfAborted();
    const isPermanent =
      error instanceof BatchRejectedError ||
      error instanceof MalformedDataError ||
      (error instanceof AppError && error.code !== 'WIRE_FAILED');
    if (isPermanent) throw error;
    this.hasGivenUp ||= this.clock.now() - since > RETRY_MS;
    if (this.hasGivenUp) throw error;
    this.refresh ??= this.clock
      .sleep(PAUSE_MS, this.signal)
      .then(() => this.cluster.metadata())
      .catch(() => undefined)
      .finally(() => (this.refresh = undefined));
    await this.refresh;
  }

  async run<T>(request: () => Promise<T>): Promise<T> {
    for (let since: number | undefined; ;) {
      this.signal.throwIfAborted();
      try {
        return await request();
      } catch (error) {
        await this.pause(error, (since ??= this.clock.now()));
      }
    }
  }
}

/** Throws if the leader does not report the offset. */
export async function readOffset(
  cluster: Pick<KafkaAdmin, 'listOffsets'>,
  { topic, partition }: PartitionId,
  at: 'first' | 'end',
): Promise<number> {
  const [result] = (await cluster.listOffsets([{ topic, partition }], at)).values();
  if (result?.ok !== true) throw new Error(result?.reason ?? 'its leader returned no result');
  return result.value;
}

const BAR_WIDTH = 20;
const REDRAW_MS = 200;

/** @returns a function that takes the newly finished work, in the unit of `total`, and its size in bytes */
export function progressReporter(sink: EventSink, total: number): (units: number, bytes: number) => void {
  const began = performance.now();
  let [done, doneBytes, drawnAt] = [0, 0, began];
  return (units, bytes) => {
    done += units;
    doneBytes += bytes;
    const now = performance.now();
    if (now - drawnAt < REDRAW_MS || done === 0) return;
    drawnAt = now;
    const [share, seconds] = [Math.min(1, done / total), (now - began) / 1000];
    const left = Math.ceil(seconds / share - seconds);
    const bar = '#'.repeat(Math.floor(share * BAR_WIDTH)).padEnd(BAR_WIDTH, '-');
    const rate = `${formatDecimalBytes(Math.round(doneBytes / seconds))}/s`;
    sink({
      kind: 'phase-detail',
      detail: `[${bar}] ${Math.floor(100 * share)} %, ${rate}, ${left < 120 ? `${left} s` : `${Math.ceil(left / 60)} min`} left`,
    });
  };
}
