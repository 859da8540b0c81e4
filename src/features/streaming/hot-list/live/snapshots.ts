// Reads the calculator's committed snapshot, and commits another one: that of a backup, or one without totals.
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../../model/queries/internal-topics.js';
import { ensembleEndpoints, readFetchableEndOffsets } from '../../../../kafka/live.js';
import type { FetchedRecord, KafkaAdmin } from '../../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { buildBatch, encodeContent } from '../../../../wire/kafka-4/batch-builder.js';
import { ANY_ZNODE_VERSION, type ZooKeeperClient } from '../../../../wire/zookeeper/client.js';
import { withZooKeeper } from '../../../../wire/zookeeper/with-zookeeper.js';
import { resetSnapshotOf, snapshotEpochOf, withEpoch, type PartitionBounds, type ResetMode } from '../snapshot-text.js';
import { calculatorZnodePath, commitsToZooKeeper } from '../../calculator/commit.js';
import { readRange } from '../../../../model/read-range.js';
import { AppError } from '../../../../errors/app-error.js';
import { partitionName } from '../../../../model/plan/replicas.js';

interface SnapshotContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
}

const PARTITION = { topic: HOT_LIST_SNAPSHOT_TOPIC, partition: 0 };
const REQUEST_MS = 20_000;
const FETCH_BYTES = 1 << 20;
/** Spark 4's record key: `EPOCH HOST` for a snapshot, with its offset appended for a commit that refers to one. */
const COMMIT_KEY = /^(?<epoch>\d{1,15}) (?<host>\S+)(?: (?<snapshot>\d{1,18}))?$/;
const RESTORED = 'restored';

const inZooKeeper = <T>({ resolved, live }: SnapshotContext, use: (client: ZooKeeperClient, root: string) => Promise<T>): Promise<T> =>
  withZooKeeper(ensembleEndpoints(resolved, live, REQUEST_MS), { deadlineMs: REQUEST_MS, signal: live.signal }, (client) =>
    use(client, calculatorZnodePath(resolved.cluster)),
  );

async function offsetAt({ admin }: SnapshotContext, at: 'first' | 'end'): Promise<number> {
  const [result] = (await admin.listOffsets([PARTITION], at)).values();
  if (result?.ok !== true) throw new Error(`${HOT_LIST_SNAPSHOT_TOPIC} cannot be read: ${result?.reason ?? 'no result'}`);
  return result.value;
}

async function readRecords({ admin }: SnapshotContext, from: number, to: number): Promise<readonly FetchedRecord[]> {
  const records: FetchedRecord[] = [];
  const fetch = (at: number) => admin.fetch(PARTITION, at, FETCH_BYTES);
  for await (const fetched of readRange({ name: HOT_LIST_SNAPSHOT_TOPIC, from, to, fetch, mayEndEarly: true }))
    records.push(...fetched.records.filter(({ offset }) => offset < to));
  return records;
}

interface Commit {
  /** 0 before the first calculator. */
  readonly epoch: number;
  /** Null if there is no snapshot. */
  readonly offset: number | null;
}

async function latestCommit(context: SnapshotContext): Promise<Commit> {
  if (commitsToZooKeeper(context.resolved.cluster))
    return inZooKeeper(context, async (client, root) => {
      const [epoch = 0, offset = -1] = (await client.getData(`${root}/commit`))?.value.toString().split(' ').map(Number) ?? [];
      return { epoch, offset: offset >= 0 ? offset : null };
    });
  const first = await offsetAt(context, 'first');
  for (let to = await offsetAt(context, 'end'); to > first; to -= 16)
    for (const { offset, key } of (await readRecords(context, Math.max(first, to - 16), to)).toReversed()) {
      const commit = COMMIT_KEY.exec(key?.toString() ?? '')?.groups;
      if (commit) return { epoch: Number(commit['epoch']), offset: Number(commit['snapshot'] ?? offset) };
    }
  return { epoch: 0, offset: null };
}

const recordAt = async (context: SnapshotContext, offset: number | null): Promise<FetchedRecord | null> =>
  offset === null ? null : ((await readRecords(context, offset, offset + 1))[0] ?? null);

const committedRecord = async (context: SnapshotContext): Promise<FetchedRecord | null> =>
  recordAt(context, (await latestCommit(context)).offset);

/** Null if the calculator has never committed. Throws if the snapshot cannot be read. */
export const readCommittedSnapshot = async (context: SnapshotContext): Promise<Buffer | null> =>
  (await committedRecord(context))?.value ?? null;

/** Whether a calculator has already counted on this cluster, so that its totals must not be replaced. */
export async function hasOwnSnapshot(context: SnapshotContext): Promise<boolean> {
  const record = await committedRecord(context);
  return record !== null && COMMIT_KEY.exec(record.key?.toString() ?? '')?.groups?.['host'] !== RESTORED;
}

/** The calculators must be stopped. */
export async function resetTotals(context: SnapshotContext, mode: ResetMode): Promise<void> {
  await installSnapshot(context, await snapshotWithoutTotals(context, mode, await inputBoundsOf(context)), 'reset');
}

/** Before the input topic is restored from its beginning, with these bounds. The calculators must be stopped. */
export async function discardOwnSnapshot(context: SnapshotContext, bounds: readonly PartitionBounds[]): Promise<void> {
  await installSnapshot(context, await snapshotWithoutTotals(context, 'recount', bounds));
}

/** A snapshot that is missing or corrupt is no obstacle, because a reset is the remedy for that. */
async function snapshotWithoutTotals(context: SnapshotContext, mode: ResetMode, bounds: readonly PartitionBounds[]): Promise<Buffer> {
  const { epoch, offset } = await latestCommit(context);
  const exists = offset !== null && offset >= (await offsetAt(context, 'first')) && offset < (await offsetAt(context, 'end'));
  const snapshot = exists ? ((await recordAt(context, offset))?.value ?? null) : null;
  return resetSnapshotOf({ snapshot, epoch, bounds, mode, now: Date.now() });
}

async function inputBoundsOf({ admin, resolved }: SnapshotContext): Promise<readonly PartitionBounds[]> {
  const { topic } = resolved.cluster.streaming.calculator;
  const known = (await admin.metadata()).topics.find(({ name }) => name === topic);
  if (known === undefined) throw new AppError('NOT_READY', `Topic ${topic} does not exist.`, { todo: ['Run "fams-ops provision".'] });
  const partitions = known.partitions.map(({ partition }) => ({ topic, partition }));
  const [firsts, ends] = await Promise.all([admin.listOffsets(partitions, 'first'), readFetchableEndOffsets(admin, partitions)]);
  return partitions.map((id) => {
    const offsetIn = (offsets: typeof firsts): number => {
      const offset = offsets.get(partitionName(id));
      if (offset?.ok === true) return offset.value;
      throw new AppError('NOT_READY', `Cannot read the offsets of ${partitionName(id)}: ${offset?.reason ?? 'no result'}.`, {
        todo: ['Run "fams-ops verify", and then this command again.'],
      });
    };
    return { partition: id.partition, first: offsetIn(firsts), end: offsetIn(ends) };
  });
}

/** @param origin takes the place of the calculator's host in the record's key */
export async function installSnapshot(context: SnapshotContext, snapshot: Buffer, origin = RESTORED): Promise<void> {
  // Readers drop the hot lists of an earlier epoch, so it must not go back to that of a backup.
  const epoch = Math.max(snapshotEpochOf(snapshot), (await latestCommit(context)).epoch);
  const content = encodeContent({ key: Buffer.from(`${epoch} ${origin}`), value: withEpoch(snapshot, epoch) });
  const offset = await context.admin.log.produceBatch(PARTITION, buildBatch([{ offset: 0, time: Date.now(), content }]));
  if (!commitsToZooKeeper(context.resolved.cluster)) return;
  await inZooKeeper(context, async (client, root) => {
    const parts = `${root}/commit`.split('/');
    for (const path of parts.slice(1).map((_, i) => parts.slice(0, i + 2).join('/')))
      if ((await client.exists(path)) === null) await client.create(path, Buffer.from('0 -1'), 'persistent');
    await client.setData(`${root}/commit`, Buffer.from(`${epoch} ${offset}`), ANY_ZNODE_VERSION);
  });
}
