// Backups of an in-memory topic over several days: retention, pruning, and two runs at once.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { openBackup } from '../../../../src/features/backup/live/directory.js';
import { checkBackup } from '../../../../src/features/backup/flows/backup.js';
import { readClientSecurity } from '../../../../src/run/external/client-properties.js';
import { withDirectoryLock } from '../../../../src/features/backup/flows/backup/directory-lock.js';
import { runBackup } from '../../../../src/features/backup/flows/backup/run-backup.js';
import type { BackupSource } from '../../../../src/features/backup/flows/backup/source.js';
import type { BackupResult } from '../../../../src/features/backup/flows/backup/summary.js';
import { selectTopics } from '../../../../src/features/backup/flows/restore/choose.js';
import type { FlowOptions } from '../../../../src/run/options.js';
import { MalformedDataError } from '../../../../src/wire/bytes.js';
import { buildBatch, encodeContent } from '../../../../src/wire/kafka-4/batch-builder.js';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import { systemClock } from '../../../../src/util/clock.js';

const DAY_MS = 86_400_000;
const DEFAULTS = { exclude: [], checkEveryMs: null, allowDataLoss: false };
let dir: string;
let log: { first: number; end: number; config: Record<string, string>; openFrom?: number; isCorrupt?: true };
const options = { sink: () => undefined, signal: new AbortController().signal } as unknown as FlowOptions;

const source: BackupSource = {
  name: 'shop',
  isLegacy: false,
  internalTopics: [],
  metadata: () =>
    Promise.resolve(
      metadataOf(
        [{ id: 0, host: 'a', port: 1 }],
        [
          {
            name: 'orders',
            config: log.config,
            inherited: { 'cleanup.policy': 'delete' },
            partitions: [{ partition: 0, leader: 0, replicas: [0], isr: [0] }],
          },
        ],
      ),
    ),
  topicConfigs: (topics) => Promise.resolve(new Map(topics.map((topic) => [topic.name, { ok: true, value: topic }]))),
  clock: systemClock,
  clockOffsetMs: null,
  brokerStarts: '',
  restoreRecords: () => Promise.resolve({ records: new Map(), hasMajority: true }),
  listOffsets: (_, at) => Promise.resolve(new Map([['orders/0', { ok: true, value: log[at] }]])),
  groups: () => Promise.resolve({ groups: [], missing: [] }),
  readAccess: null,
  samples: () => Promise.resolve(null),
  hotList: () => Promise.resolve(null),
  log: {
    leaderEpochs: () => Promise.resolve(new Map()),
    ids: () => Promise.resolve({ cluster: 'c', topics: new Map([['orders', 't']]) }),
    fetchBatches: ({ from }) => {
      if (log.isCorrupt) return Promise.reject(new MalformedDataError('CRC mismatch'));
      const end = log.openFrom ?? log.end;
      const records = Array.from({ length: end - from }, (_, i) => ({
        offset: from + i,
        time: 1,
        content: encodeContent({ key: null, value: null }),
      }));
      return Promise.resolve({ batches: from === end ? [] : [buildBatch(records)], next: end, end });
    },
  },
};

/** Adds ten records and backs up with --keep 30d. */
async function backUpOn(day: number): Promise<BackupResult['topics']> {
  vi.spyOn(Date, 'now').mockReturnValue(day * DAY_MS);
  log.end += 10;
  const { topics } = await runBackup(source, { ...DEFAULTS, dir, topics: [], keepMs: 30 * DAY_MS }, options);
  const files = readdirSync(dir, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.log'));
  expect((await checkBackup(dir, options)).result.checkedFiles).toBe(files.length);
  return topics;
}

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'fams-backup-'));
  log = { first: 0, end: 0, config: {} };
});
afterEach(() => {
  rmSync(dir, { recursive: true });
});

describe('backup', () => {
  it('reports the records that retention deleted between two runs', async () => {
    log.first = 3;
    expect(await backUpOn(100)).toMatchObject([{ records: 7, lost: 0 }]);
    log.first = 14;
    expect(await backUpOn(101)).toMatchObject([{ records: 13, newRecords: 6, lost: 4 }]);
  });

  it('reports the records that retention deletes during the run', async () => {
    await backUpOn(100);
    [log.end, log.openFrom] = [100, 20];
    const fetchBatches: BackupSource['log']['fetchBatches'] = async (request) => {
      if (request.from < log.first) throw new Error('OFFSET_OUT_OF_RANGE');
      const fetched = await source.log.fetchBatches(request);
      // A smaller fetch only finds out whether the partition is small.
      if (request.maxBytes >= 2 ** 20) [log.first, log.openFrom] = [50, 100];
      return fetched;
    };
    const { topics } = await runBackup(
      { ...source, log: { ...source.log, fetchBatches } },
      { ...DEFAULTS, dir, topics: [], keepMs: null },
      options,
    );
    expect(topics).toMatchObject([{ records: 70, lost: 30 }]);
    expect((await checkBackup(dir, options)).exitCode).toBe(0);
  });

  it.each([
    { name: 'grows for uncompressed messages', valueBytes: 900_000, linkMb: 8, expected: [1, 8, 8] },
    { name: 'stays small for messages that expand ninefold', valueBytes: 9_000_000, linkMb: 8, expected: [1, 1, 1] },
    { name: 'stays small after a timeout', valueBytes: 900_000, linkMb: 1, expected: [1, 8, 1, 1] },
  ])('uses a fetch size on Kafka 0.8 that $name', async ({ valueBytes, linkMb, expected }) => {
    log.end = 3;
    const sizes: number[] = [];
    const content = encodeContent({ key: null, value: Buffer.alloc(valueBytes) });
    const fetchBatches: BackupSource['log']['fetchBatches'] = ({ from, maxBytes }) => {
      // Smaller fetches only compare the last record.
      if (maxBytes >= 2 ** 20) sizes.push(maxBytes / 2 ** 20);
      if (maxBytes > linkMb * 2 ** 20) return Promise.reject(new Error('Timed out'));
      return Promise.resolve({ batches: [buildBatch([{ offset: from, time: 1, content }])], next: from + 1, end: log.end });
    };
    const legacy = { ...source, isLegacy: true, log: { ...source.log, fetchBatches } };
    expect((await runBackup(legacy, { ...DEFAULTS, dir, topics: [], keepMs: null }, options)).topics).toMatchObject([{ records: 3 }]);
    expect(sizes).toEqual(expected);
  });

  it('prunes a file once Kafka has had none of its records for --keep', async () => {
    for (const day of [100, 120]) await backUpOn(day);
    expect(await backUpOn(140)).toMatchObject([{ records: 30 }]);
    log.first = 15;
    await backUpOn(150);
    expect(await backUpOn(180)).toMatchObject([{ records: 50 }]);
    expect(await backUpOn(181)).toMatchObject([{ records: 50, newRecords: 10 }]);
  });

  it('does not prune records that a new leader has again', async () => {
    await backUpOn(100);
    log.first = 10;
    await backUpOn(101);
    log.first = 0;
    expect(await backUpOn(140)).toMatchObject([{ records: 30 }]);
  });

  it('prunes a compacted topic only once a newer copy has all of it', async () => {
    log.config = { 'cleanup.policy': 'compact', 'delete.retention.ms': String(25 * DAY_MS) };
    for (const day of [100, 120]) await backUpOn(day);
    expect(await backUpOn(140)).toMatchObject([
      { records: 20, current: false },
      { records: 30, current: true },
    ]);
    expect(await backUpOn(160)).toMatchObject([{ records: 20 }, { records: 40 }]);
    expect(await backUpOn(171)).toMatchObject([{ records: 40 }, { records: 50, current: true }]);
  });

  it('starts a new copy of a compacted topic whose tombstones may be gone', async () => {
    log.config = { 'cleanup.policy': 'compact' };
    await backUpOn(100);
    expect(await backUpOn(101.001)).toMatchObject([{ records: 20 }]);
    expect(await backUpOn(103)).toMatchObject([{ current: false }, { records: 30, current: true }]);
  });

  it('reports lost records that a killed run had skipped', async () => {
    await backUpOn(100);
    const manifests = (): readonly string[] => readdirSync(dir).flatMap((name) => (name.startsWith('manifest-') ? [join(dir, name)] : []));
    const earlier = manifests().map((path) => [path, readFileSync(path)] as const);
    log.first = 14;
    await backUpOn(101);
    for (const path of manifests()) rmSync(path);
    for (const [path, bytes] of earlier) writeFileSync(path, bytes);
    expect(await backUpOn(102)).toMatchObject([{ records: 26, lost: 4 }]);
  });

  it('verifies the backup of the other cluster of a pair too', async () => {
    await backUpOn(100);
    const other = join(dir, 'cluster-west');
    await runBackup({ ...source, name: 'west' }, { ...DEFAULTS, dir: other, topics: [], keepMs: null }, options);
    expect((await checkBackup(dir, options)).result).toMatchObject({ checkedFiles: 2, topics: [{ name: 'orders' }, { cluster: 'west' }] });
    rmSync(join(other, 'topics', 'orders'), { recursive: true });
    await expect(checkBackup(dir, options)).rejects.toThrow('missing or damaged');
  });

  it('is partial while the same transaction blocks a partition', async () => {
    log.openFrom = 5;
    await backUpOn(100);
    expect((await checkBackup(dir, options)).exitCode).toBe(0);
    await backUpOn(101);
    expect(await checkBackup(dir, options)).toMatchObject({
      exitCode: 3,
      result: { missing: [expect.stringContaining('orders/0 at offset 5')] },
    });
    delete log.openFrom;
    expect(await backUpOn(102)).toMatchObject([{ records: 30 }]);
    expect((await checkBackup(dir, options)).exitCode).toBe(0);
  });

  it('stays partial after a failure until that topic is backed up', async () => {
    log.isCorrupt = true;
    await expect(backUpOn(100)).rejects.toMatchObject({ code: 'NOT_READY' });
    const other = { name: 'payments', config: {}, partitions: [] };
    const metadata = async (): ReturnType<BackupSource['metadata']> => metadataOf([], [...(await source.metadata()).topics, other]);
    const { missing } = await runBackup({ ...source, metadata }, { ...DEFAULTS, dir, topics: ['payments'], keepMs: null }, options);
    expect(missing).toEqual(['Could not read orders/0: CRC mismatch.']);
  });

  it('lets --until select a topic up to the backup that found it deleted', async () => {
    await backUpOn(100);
    vi.spyOn(Date, 'now').mockReturnValue(102 * DAY_MS);
    await runBackup(
      { ...source, metadata: () => Promise.resolve(metadataOf([], [])) },
      { ...DEFAULTS, dir, topics: [], keepMs: null },
      options,
    );
    const backup = await openBackup(dir);
    const chosen = (until: number | null): number =>
      selectTopics(backup, { topics: [], exclude: [], applications: [], copy: null, as: null, until }).topics.length;
    expect([chosen(101 * DAY_MS), chosen(103 * DAY_MS), chosen(null)]).toEqual([1, 0, 0]);
  });

  it('refuses a second run on the same directory', async () => {
    const second = (): Promise<string> => withDirectoryLock(dir, () => Promise.resolve('ran'));
    await expect(withDirectoryLock(dir, second)).rejects.toMatchObject({ code: 'LOCK_HELD' });
    expect(await second()).toBe('ran');
  });
});

describe('--command-config', () => {
  const read = (text: string): ReturnType<typeof readClientSecurity> => {
    writeFileSync(join(dir, 'client.properties'), text);
    return readClientSecurity(join(dir, 'client.properties'));
  };

  it('reads a JAAS config over several lines, in a file from Windows', async () => {
    const text =
      '\uFEFFsecurity.protocol = sasl_plaintext\r\nsasl.mechanism=PLAIN\r\nsasl.jaas.config=x required \\\r\n  username="a b" \\\r\n  password=\'p;"=\';\r\n';
    expect(await read(text)).toEqual({ tls: null, sasl: { mechanism: 'PLAIN', user: 'a b', password: 'p;"=' } });
  });

  it('names the conversion for a JKS truststore', async () => {
    writeFileSync(join(dir, 'trust.jks'), Buffer.from('feedfeed', 'hex'));
    await expect(read('security.protocol=SSL\nssl.truststore.location=trust.jks')).rejects.toMatchObject({
      todo: [expect.stringContaining('keytool -list -rfc'), expect.stringContaining('ssl.truststore.location')],
    });
  });
});
