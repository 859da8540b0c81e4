// Backups of an in-memory topic over several days: retention, pruning, and two runs at once.
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { checkBackup } from '../../../src/flows/backup.js';
import { readClientSecurity } from '../../../src/flows/backup/client-properties.js';
import { withDirectoryLock } from '../../../src/flows/backup/directory-lock.js';
import { runBackup } from '../../../src/flows/backup/run-backup.js';
import type { BackupSource } from '../../../src/flows/backup/source.js';
import type { BackupResult } from '../../../src/flows/backup/summary.js';
import type { FlowOptions } from '../../../src/flows/run/options.js';
import { buildBatch, encodeContent } from '../../../src/wire/kafka-4/batch-builder.js';
import { metadataOf } from '../../../src/cluster/topics.js';

const DAY_MS = 86_400_000;
let dir: string;
let log: { first: number; end: number; config: Record<string, string> };
const options = { sink: () => undefined, signal: new AbortController().signal } as unknown as FlowOptions;

const source: BackupSource = {
  name: 'shop',
  isLegacy: false,
  internalTopics: [],
  metadata: () =>
    Promise.resolve(
      metadataOf(
        [{ id: 0, host: 'a', port: 1 }],
        [{ name: 'orders', config: log.config, partitions: [{ partition: 0, leader: 0, replicas: [0], isr: [0] }] }],
      ),
    ),
  withDefaults: (metadata) => Promise.resolve(metadata),
  listOffsets: (_, at) => Promise.resolve(new Map([['orders/0', { ok: true, value: log[at] }]])),
  groups: () => Promise.resolve({ groups: [], missing: [] }),
  readAccess: null,
  samples: () => Promise.resolve(null),
  hotList: () => Promise.resolve(null),
  log: {
    ids: () => Promise.resolve({ cluster: 'c', topics: new Map([['orders', 't']]) }),
    fetchBatches: ({ from }) => {
      const records = Array.from({ length: log.end - from }, (_, i) => ({
        offset: from + i,
        time: 1,
        content: encodeContent({ key: null, value: null }),
      }));
      return Promise.resolve({ batches: [buildBatch(records)], next: log.end, end: log.end });
    },
  },
};

/** Adds ten records and backs up with --keep 30d. */
async function backUpOn(day: number): Promise<BackupResult['topics']> {
  vi.spyOn(Date, 'now').mockReturnValue(day * DAY_MS);
  log.end += 10;
  const { topics } = await runBackup(source, { dir, topics: [], keepMs: 30 * DAY_MS }, options);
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

  it('prunes the files that are older than --keep', async () => {
    for (const day of [100, 120]) await backUpOn(day);
    expect(await backUpOn(140)).toMatchObject([{ records: 20, newRecords: 10 }]);
  });

  it('prunes a compacted topic only once a newer copy has all of it', async () => {
    log.config = { 'cleanup.policy': 'compact' };
    for (const day of [100, 120]) await backUpOn(day);
    expect(await backUpOn(140)).toMatchObject([
      { records: 20, current: false },
      { records: 30, current: true },
    ]);
    expect(await backUpOn(160)).toMatchObject([{ records: 40, current: true }]);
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
      todo: [expect.stringContaining('keytool -list -rfc')],
    });
  });
});
