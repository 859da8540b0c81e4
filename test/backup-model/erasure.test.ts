// backup --forget, --keep for a deleted compacted topic, and what a restore says about purged records.
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { commitManifest, openBackup } from '../../src/features/backup/live/directory.js';
import { Commands, type BackupFlags, type RestoreFlags } from './commands.js';
import { storedValuesOf } from './forget-step.js';
import { DAY, MemoryCluster } from './memory-cluster.js';
import { topicOf, valuesOf, write } from './topic-values.js';

const FLAGS = { topics: [], exclude: [], keepMs: null, checkEveryMs: null, allowDataLoss: false };
const FORGET = { forget: ['orders'], confirm: 'orders' };
let dir: string;
let cluster: MemoryCluster;
let commands: Commands;

const backUp = async (flags: Partial<BackupFlags> = {}, on = commands) => (await on.backup({ ...FLAGS, ...flags }, {}, undefined)).status;
const stored = (topic = 'orders'): readonly string[] => [...storedValuesOf(dir, topic)].toSorted();
const purge = (offset: number): void => topicOf(cluster, 'orders').partitions[0]?.deleteBefore(offset);

beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'fams-ops-erasure-'));
  cluster = new MemoryCluster(false);
  commands = new Commands(dir, cluster, false);
  write(cluster, 'orders', ['ann', 'bob', 'eve']);
  write(cluster, 'other', ['x']);
  expect(await backUp()).toBe(0);
});
afterEach(() => rmSync(dir, { recursive: true }));

describe('--forget', () => {
  it('refuses a directory without a backup, and leaves it empty', async () => {
    const other = join(dir, 'misspelt');
    expect([await backUp(FORGET, new Commands(other, cluster, false)), existsSync(other)]).toEqual(['USAGE', false]);
  });

  it.each<[string, string, () => void]>([
    ['unchanged', 'none', () => undefined],
    ['cut by retention', 'up to 2', () => purge(2)],
    ['deleted', 'up to 3', () => cluster.deleteTopic('orders')],
    [
      'created again',
      'up to 3',
      () => {
        cluster.deleteTopic('orders');
        write(cluster, 'orders', ['new']);
      },
    ],
  ])('removes nothing without the name of a topic that is %s, and says what would be lost', async (_, lost, change) => {
    change();
    expect([await backUp({ ...FORGET, confirm: null }), await backUp({ ...FORGET, confirm: 'other' })]).toEqual([
      'QUESTION_UNANSWERED',
      'USAGE',
    ]);
    expect(stored()).toEqual(['ann', 'bob', 'eve']);
    expect(commands.notes).toContain(`The backup has 3 records of orders. It is the only copy of ${lost}.`);
  });

  it('needs the name of every topic', async () => {
    const both = { forget: ['orders', 'other'] };
    expect([await backUp({ ...both, confirm: 'orders' }), await backUp({ ...both, confirm: 'orders,other' })]).toEqual(['USAGE', 0]);
  });

  it('says that the new copy of a compacted topic may have erased values', async () => {
    cluster.createTopic('prices', 1, { 'cleanup.policy': 'compact' });
    write(cluster, 'prices', ['old']);
    const { result } = await commands.backup({ ...FLAGS, forget: ['prices'], confirm: 'prices' }, {}, undefined);
    expect(result?.notes.join()).toContain('has every value that compaction has not removed yet');
  });

  it('keeps only what Kafka has, and does not count purged records as lost', async () => {
    write(cluster, 'orders', ['joe', 'kim']);
    purge(4);
    expect([await backUp(FORGET), stored(), stored('other')]).toEqual([0, ['kim'], ['x']]);
    expect([await backUp(), (await commands.check()).status]).toEqual([0, 0]);
  });

  it.each(['deleted', 'excluded'])('leaves nothing of a topic that is %s', async (state) => {
    if (state === 'deleted') cluster.deleteTopic('orders');
    expect(await backUp({ ...FORGET, exclude: state === 'excluded' ? ['orders'] : [] })).toBe(0);
    expect([readdirSync(join(dir, 'topics')), (await commands.check()).result?.topics.length]).toEqual([['other'], 1]);
  });

  it('removes nothing if a partition cannot be read', async () => {
    purge(1);
    const { status, message } = await commands.backup({ ...FLAGS, ...FORGET }, {}, { what: 'partition', topic: 'orders' });
    expect([status, message]).toEqual(['NOT_READY', expect.stringContaining('The earlier copies of orders were not removed')]);
    expect([stored(), (await commands.check()).result?.topics.length]).toEqual([['ann', 'bob', 'eve'], 2]);
    expect([await backUp(FORGET), stored()]).toEqual([0, ['bob', 'eve']]);
  });

  it.each([{ forget: ['order'] }, { forget: ['*'] }, { forget: ['..'] }, { ...FORGET, topics: ['other'] }])('refuses %j', async (flags) => {
    purge(1);
    expect([await backUp(flags), stored()]).toEqual(['USAGE', ['ann', 'bob', 'eve']]);
  });

  it('refuses the source of an unfinished restore', async () => {
    await commands.restore(cluster, { topics: ['orders'], as: 'old', staging: true });
    expect(await backUp(FORGET)).toBe('DATA_REFUSED');
    cluster.deleteTopic('old');
    expect(await backUp(FORGET)).toBe(0);
  });

  it.each(['primary', 'none'] as const)("covers the other cluster's backup, where the topic's role is %s", async (mirror) => {
    const west = new MemoryCluster(false);
    const peer = new Commands(join(dir, 'cluster-west'), west, false);
    write(west, 'orders', ['ann']);
    await backUp({}, peer);
    const { manifest } = await openBackup(peer.directory.path);
    await commitManifest(peer.directory.path, { ...manifest, copies: manifest.copies.map((copy) => ({ ...copy, mirror })) });
    purge(1);
    expect([await backUp(FORGET), stored().includes('ann')]).toEqual(mirror === 'none' ? [3, true] : [0, false]);
    expect((await commands.check()).status).toBe(0);
  });
});

it.each(['deleted', 'created again'])('--keep prunes a compacted topic one period after it was %s', async (fate) => {
  const keep = { keepMs: 30 * DAY };
  const create = (): unknown => cluster.createTopic('prices', 1, { 'cleanup.policy': 'compact' });
  create();
  write(cluster, 'prices', ['old']);
  await backUp(keep);
  cluster.deleteTopic('prices');
  if (fate === 'created again') create();
  const found: (readonly string[])[] = [];
  for (const days of [100, 29, 2]) {
    cluster.now += days * DAY;
    await backUp(keep);
    found.push(stored('prices'));
  }
  expect(found).toEqual([['old'], ['old'], []]);
});

describe('the plan of a restore', () => {
  const notesOf = async (into: MemoryCluster, flags: RestoreFlags = {}) =>
    (await commands.restore(into, { topics: ['orders'], ...flags })).result?.notes.filter((note) => note.includes('brings back'));

  it('counts the purged records that the target or a backup has seen deleted', async () => {
    expect(await notesOf(cluster, { as: 'before' })).toEqual([]);
    purge(2);
    expect(await notesOf(cluster, { as: 'after' })).toEqual([expect.stringContaining('brings back 2 records of orders')]);
    await backUp();
    expect(await notesOf(new MemoryCluster(false))).toEqual([expect.stringContaining('brings back 2 records of orders')]);
    purge(3);
    expect(await notesOf(cluster)).toEqual([expect.stringContaining('brings back 3 records of orders')]);
  });

  it('has none after --forget', async () => {
    purge(2);
    await backUp(FORGET);
    const target = new MemoryCluster(false);
    expect([await notesOf(target), valuesOf(target, 'orders')]).toEqual([[], ['eve']]);
  });
});
