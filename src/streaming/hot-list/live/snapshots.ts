// Reads the calculator's committed snapshot for a backup, and installs it in another cluster.
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../model/queries/internal-topics.js';
import { ensembleEndpoints } from '../../../kafka/live.js';
import type { FetchedRecord, KafkaAdmin } from '../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { buildBatch, encodeContent } from '../../../wire/kafka-4/batch-builder.js';
import { ANY_ZNODE_VERSION, type ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import { withZooKeeper } from '../../../wire/zookeeper/with-zookeeper.js';
import { snapshotEpochOf } from '../snapshot-text.js';
import { calculatorZnodePath } from '../../calculator/commit.js';
import { spark13Generation } from '../../spark/1.3/generation.js';
import { sparkGenerationOf } from '../../spark/generations.js';
import { readRange } from '../../../model/read-range.js';

interface SnapshotContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
}

const PARTITION = { topic: HOT_LIST_SNAPSHOT_TOPIC, partition: 0 };
const REQUEST_MS = 20_000;
const FETCH_BYTES = 1 << 20;
/** Spark 4's record key: `EPOCH HOST` for a snapshot, with its offset appended for a commit that refers to one. */
const COMMIT_KEY = /^\d{1,15} (\S+)(?: (\d{1,18}))?$/;
const RESTORED = 'restored';

const usesZooKeeper = ({ cluster }: ResolvedCluster): boolean => sparkGenerationOf(cluster) === spark13Generation;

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

/** The offset of the committed snapshot; null if there is none, or if the operator has reset the totals. */
async function committedOffset(context: SnapshotContext): Promise<number | null> {
  if (usesZooKeeper(context.resolved))
    return inZooKeeper(context, async (client, root) => {
      const offset = Number((await client.getData(`${root}/commit`))?.value.toString().split(' ')[1] ?? -1);
      return offset >= 0 && (await client.exists(`${root}/begin-anew`)) === null ? offset : null;
    });
  const first = await offsetAt(context, 'first');
  for (let to = await offsetAt(context, 'end'); to > first; to -= 16)
    for (const { offset, key, value } of (await readRecords(context, Math.max(first, to - 16), to)).toReversed()) {
      const commit = COMMIT_KEY.exec(key?.toString() ?? '');
      if (commit !== null) return Number(commit[2] ?? offset);
      if (value?.toString().trim() === 'begin-anew') return null;
    }
  return null;
}

async function committedRecord(context: SnapshotContext): Promise<FetchedRecord | null> {
  const offset = await committedOffset(context);
  return offset === null ? null : ((await readRecords(context, offset, offset + 1))[0] ?? null);
}

/** Null if the calculator has never committed. Throws if the snapshot cannot be read. */
export const readCommittedSnapshot = async (context: SnapshotContext): Promise<Buffer | null> =>
  (await committedRecord(context))?.value ?? null;

/** Whether a calculator has already counted on this cluster, so that its totals must not be replaced. */
export async function hasOwnSnapshot(context: SnapshotContext): Promise<boolean> {
  const record = await committedRecord(context);
  return record !== null && COMMIT_KEY.exec(record.key?.toString() ?? '')?.[1] !== RESTORED;
}

export async function installSnapshot(context: SnapshotContext, snapshot: Buffer): Promise<void> {
  const epoch = snapshotEpochOf(snapshot);
  const content = encodeContent({ key: Buffer.from(`${epoch} ${RESTORED}`), value: snapshot });
  const offset = await context.admin.log.produceBatch(PARTITION, buildBatch([{ offset: 0, time: Date.now(), content }]));
  if (!usesZooKeeper(context.resolved)) return;
  await inZooKeeper(context, async (client, root) => {
    const parts = `${root}/commit`.split('/');
    for (const path of parts.slice(1).map((_, i) => parts.slice(0, i + 2).join('/')))
      if ((await client.exists(path)) === null) await client.create(path, Buffer.from('0 -1'), 'persistent');
    await client.setData(`${root}/commit`, Buffer.from(`${epoch} ${offset}`), ANY_ZNODE_VERSION);
  });
}
