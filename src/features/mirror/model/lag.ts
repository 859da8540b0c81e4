// Measures how far the standby is behind, and which partitions the mirror does not copy.
import { mapInParallel, sumOf } from '../../../util/collections.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { OpenTransaction } from '../../../model/transactions.js';
import { readForward } from './compare/reader.js';
import { copiedOffsets } from './positions.js';
import {
  offsetOf,
  PARALLEL_PARTITIONS,
  type MirrorTopic,
  type ObservedMember,
  type PairMember,
  type Offsets,
  type Pause,
  type RecordDigest,
} from './member.js';
import { RECORDS_CONNECTOR } from './names.js';
import { maxRecordBytesOf } from './connectors.js';
import { isCompacted } from '../../../model/queries/topics.js';

export interface PartitionLag extends PartitionId {
  /** Offsets from the first record that is not copied, so at least the number of such records. */
  readonly records: number;
  /** The timestamp of that record, or the start of the transaction that holds it back; null if everything is copied. */
  readonly time: number | null;
  /** That record, unless a transaction holds it back. */
  readonly next: RecordDigest | null;
  /** Set if the mirror waits for it, because it copies only committed records. */
  readonly transaction: Pick<OpenTransaction, 'transactionalId' | 'state'> | null;
  /** Offsets that the primary has deleted although they were not copied. */
  readonly deleted: number;
}

/** The mirror's offset stays before trailing markers and aborted records, so only a fetch proves that nothing is left. */
export async function measureLag(
  primary: PairMember,
  partitions: readonly PartitionId[],
  ends: Offsets,
  copied: Offsets,
): Promise<readonly PartitionLag[]> {
  const [first, stable] = await Promise.all([primary.offsets(partitions, 'first'), primary.offsets(partitions, 'stable')]);
  const lags = await mapInParallel(partitions, PARALLEL_PARTITIONS, async (one): Promise<PartitionLag> => {
    const [start, end, position] = [offsetOf(first, one), offsetOf(ends, one), copied.get(partitionName(one))];
    const readable = Math.min(end, offsetOf(stable, one));
    const [next = null] = (await readForward({ member: primary, first: Math.max(start, position ?? 0), end: readable }, one, 0)).records;
    const deleted = Math.max(0, start - (position ?? start));
    return {
      topic: one.topic,
      partition: one.partition,
      records: end - (next?.offset ?? readable),
      time: next?.time ?? null,
      next,
      transaction: null,
      deleted,
    };
  });
  const waiting = lags.filter(({ records, next }) => records > 0 && next === null);
  const oldest = new Map<string, OpenTransaction>();
  for (const open of waiting.length === 0 ? [] : await primary.openTransactions(waiting))
    for (const one of open.partitions) if (one.offset <= (stable.get(partitionName(one)) ?? -1)) oldest.set(partitionName(one), open);
  return lags.map((lag) => {
    const open = lag.next === null && lag.records > 0 ? oldest.get(partitionName(lag)) : undefined;
    return open === undefined
      ? lag
      : { ...lag, time: open.startedAt, transaction: { transactionalId: open.transactionalId, state: open.state } };
  });
}

/** The bytes per second that the mirror receives while the network limits it; otherwise null. */
export const saturatedRateOf = (standby: PairMember): Promise<number | null> => standby.connect.saturatedBytesPerSecond(RECORDS_CONNECTOR);

export const describeSaturation = (bytesPerSecond: number): string =>
  `the network from the primary limits the mirror to ${Number(((8 * bytesPerSecond) / 1e6).toPrecision(2))} Mbit/s`;

/** Why the standby does not accept the next record; see Standby.java in jobs/connect. */
export function obstacleOf({ topic, next }: PartitionLag, standby: ObservedMember, topics: readonly MirrorTopic[]): string | null {
  const copy = standby.topics.get(topic);
  if (next === null || copy === undefined) return null;
  const config = { ...copy.effective, ...standby.actualConfigs.get(topic) };
  const record = `the record at offset ${next.offset}`;
  if (next.key === null && isCompacted(config)) return `${record} has no key, and the copy has cleanup.policy=compact`;
  const most = Math.max(...topics.map(maxRecordBytesOf));
  if (next.bytes > most)
    return `${record} has ${next.bytes} bytes before compression, and the mirror's limit is ${most}, or twice max.message.bytes`;
  const key = ['max.message.bytes', 'segment.bytes'].find((one) => next.bytes > Number(config[one]));
  return key === undefined ? null : `${record} has ${next.bytes} bytes before compression, and the copy has ${key}=${config[key] ?? ''}`;
}

const STALL_POLLS = 10;
/** A mirror with a backlog in many partitions reaches them in turn. */
const BUSY_POLLS = 3;

/**
 * The partitions with a committed record to copy whose position does not move within some seconds. A busy mirror or a slow network
 * explains that only if the standby accepts the record.
 */
export async function stalledPartitions(
  standby: ObservedMember,
  topics: readonly MirrorTopic[],
  lags: readonly PartitionLag[],
  pause: Pause,
): Promise<readonly PartitionLag[]> {
  let waiting = lags.filter(({ next }) => next !== null);
  let [backlog, quietPolls] = [Infinity, 0];
  for (let poll = 0; poll < STALL_POLLS && waiting.length > 0; poll += 1) {
    await pause();
    const copied = await copiedOffsets(standby.member);
    const progressOf = (lag: PartitionLag): number => Math.max(0, (copied.get(partitionName(lag)) ?? 0) - (lag.next?.offset ?? Infinity));
    waiting = waiting.filter((lag) => progressOf(lag) === 0);
    const left = sumOf(lags, (lag) => Math.max(0, lag.records - progressOf(lag)));
    [backlog, quietPolls] = [left, left < backlog ? 0 : quietPolls + 1];
  }
  const isBusy = quietPolls < BUSY_POLLS || (await saturatedRateOf(standby.member)) !== null;
  return isBusy ? waiting.filter((lag) => obstacleOf(lag, standby, topics) !== null) : waiting;
}

const TRANSACTION_POLLS = 15;

/** The transactions that are open now and do not end within some seconds. A write block does not end them. */
export async function longTransactions(
  member: PairMember,
  partitions: readonly PartitionId[],
  pause: Pause,
): Promise<readonly PartitionId[]> {
  const ends = await member.offsets(partitions, 'end');
  let open = partitions;
  for (let poll = 0; ; poll += 1) {
    const stable = await member.offsets(open, 'stable');
    open = open.filter((one) => offsetOf(stable, one) < offsetOf(ends, one));
    if (open.length === 0 || poll === TRANSACTION_POLLS) return open;
    await pause();
  }
}
