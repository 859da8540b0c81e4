// What the defaults must not lose: old records and checkpoints, the records after a failover, and the state of Quix Streams.
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, assert, beforeEach, describe, expect, it } from 'vitest';
import { commitManifest, openBackup } from '../../src/features/backup/live/directory.js';
import type { TopicCopy } from '../../src/features/backup/model/manifest.js';
import { encodeContent } from '../../src/wire/kafka-4/batch-builder.js';
import { decodeContent } from '../../src/wire/kafka-4/raw-batch.js';
import { Commands, type RestoreFlags } from './commands.js';
import { DAY, HOUR, MemoryCluster } from './memory-cluster.js';
import { declareApplication, launch, newHost } from './counting-application.js';
import { readableOf } from './records.js';
import { topicOf, valuesOf, write } from './topic-values.js';

const FLAGS = { topics: [], exclude: [], keepMs: null, checkEveryMs: null, allowDataLoss: false };
let dir: string;
let east: MemoryCluster;
let commands: Commands;

function useCluster(cluster: MemoryCluster): void {
  east = cluster;
  commands = new Commands(dir, east, false);
}

async function backUp(on = commands): Promise<void> {
  expect((await on.backup(FLAGS, {}, undefined)).status).toBe(0);
}

async function restore(into: MemoryCluster, flags: RestoreFlags = {}): Promise<string> {
  const { status, message, result } = await commands.restore(into, flags);
  expect([status, message]).toEqual([0, '']);
  return result?.notes.join('\n') ?? '';
}

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'fams-ops-defaults-'));
  useCluster(new MemoryCluster(false));
});
afterEach(() => rmSync(dir, { recursive: true }));

describe('retention', () => {
  const valuesAfter = (ms: number, name: string): readonly (string | null)[] => {
    east.now += ms;
    east.clean(topicOf(east, name));
    return valuesOf(east, name);
  };
  beforeEach(async () => {
    write(east, 'orders', ['a', 'b']);
    await backUp();
  });

  it.each(['4', '0.8'])('never deletes from a topic that --as has created on Kafka %s', async (generation) => {
    if (generation === '0.8') useCluster(new MemoryCluster(true));
    await restore(east, { as: 'old' });
    expect(topicOf(east, 'old').config['retention.ms']).toBe(generation === '4' ? '-1' : '3153600000000');
    expect(valuesAfter(400 * DAY, 'old')).toEqual(['a', 'b']);
  });

  it.each(['deleted', 'emptied'])('keeps expired records in a topic that was %s as long as new ones', async (loss) => {
    expect(valuesAfter(30 * DAY, 'orders')).toEqual([]);
    if (loss === 'deleted') east.deleteTopic('orders');
    expect(await restore(east, { topics: ['orders'] })).toContain('orders gets retention.ms 37 d instead of 7 d');
    expect([valuesAfter(7 * DAY - HOUR, 'orders'), valuesAfter(2 * HOUR, 'orders')]).toEqual([['a', 'b'], []]);
  });

  it('keeps the records of a migration into a topic with lower limits', async () => {
    useCluster(new MemoryCluster(false));
    const topic = east.createTopic('orders', 1, { 'retention.ms': '60000', 'retention.bytes': '10' });
    east.now += DAY;
    await restore(east, { staging: true });
    await restore(east);
    expect(valuesAfter(HOUR / 2, 'orders')).toEqual(['a', 'b']);
    expect(Number(topic.config['retention.bytes'])).toBeGreaterThan(70);
  });

  it('does not take the place of compaction in a topic without a cleanup.policy', async () => {
    east.createTopic('prices', 1, { 'cleanup.policy': 'compact' });
    write(east, 'prices', ['a', 'b']);
    await backUp();
    useCluster(new MemoryCluster(false));
    east.createTopic('prices', 1, {});
    await restore(east);
    expect(valuesAfter(400 * DAY, 'prices')).toEqual(['a', 'b']);
  });

  it('stays as it was if no record is about to expire', async () => {
    east.deleteTopic('orders');
    east.now += 6 * DAY;
    await restore(east, { topics: ['orders'] });
    expect(topicOf(east, 'orders').config).toEqual({ 'min.insync.replicas': '2' });
  });
});

it('does not let a migration end with exit code 0 while an open transaction holds back records', async () => {
  const target = new MemoryCluster(false);
  write(east, 'orders', ['a']);
  const [log = assert.fail()] = topicOf(east, 'orders').partitions;
  log.append([{ time: east.now, content: encodeContent({ key: null, value: null }) }], 'transactional');
  write(east, 'orders', ['b']);
  await backUp();
  await restore(target, { staging: true });
  expect((await commands.restore(target, {})).status).toBe(3);
  log.endTransaction('aborted', east.now);
  await backUp();
  await restore(target);
  expect(valuesOf(target, 'orders')).toEqual(['a', 'b']);
});

it('does not let --as give records to a user who could not read them', async () => {
  write(east, 'payroll', ['a']);
  await backUp();
  expect(await commands.restore(east, { topics: ['payroll'], as: 'public-restored' })).toMatchObject({ status: 'DATA_REFUSED' });
});

describe('--keep', () => {
  async function checkpointsAfter(days: number): Promise<number> {
    east.now += days * DAY;
    const { result } = await commands.backup({ ...FLAGS, keepMs: 30 * DAY }, {}, undefined);
    return (result ?? assert.fail('the backup failed')).applications[0]?.checkpoints ?? 0;
  }

  it('counts from when a checkpoint was replaced, or its application removed', async () => {
    const host = newHost();
    declareApplication(commands, host);
    write(east, 'orders', ['a']);
    launch(host, east);
    const counts = [await checkpointsAfter(0)];
    write(east, 'orders', ['a']);
    launch(host, east);
    counts.push(await checkpointsAfter(40), await checkpointsAfter(29), await checkpointsAfter(2));
    commands.applications = () => [];
    counts.push(await checkpointsAfter(1), await checkpointsAfter(29), await checkpointsAfter(2));
    expect(counts).toEqual([1, 2, 2, 1, 1, 1, 0]);
  });
});

describe('after a failover', () => {
  let west: MemoryCluster;
  let target: MemoryCluster;
  let start: number;

  const pass = (hours: number): void => {
    for (const cluster of [east, west]) cluster.now += hours * HOUR;
  };
  const backUpWest = (): Promise<void> => backUp(new Commands(join(dir, 'cluster-west'), west, false));
  async function changeCopies(path: string, change: Partial<TopicCopy>): Promise<void> {
    const { manifest } = await openBackup(path);
    await commitManifest(path, { ...manifest, copies: manifest.copies.map((copy) => ({ ...copy, ...change })) });
  }

  beforeEach(async () => {
    [west, target, start] = [new MemoryCluster(false), new MemoryCluster(false), east.now];
    write(east, 'orders', ['a'], start - HOUR);
    write(east, 'orders', ['b']);
    write(east, 'audit', ['x']);
    east.commit('billing', [{ topic: 'orders', partition: 0, offset: 1 }], 'member');
    await backUp();
    pass(1);
    // Topic ids of the model count up in each cluster.
    west.createTopic('audit', 1, {});
    write(west, 'orders', ['b'], start);
    write(west, 'orders', ['c']);
    write(west, 'later', ['y']);
    west.commit('billing', [{ topic: 'orders', partition: 0, offset: 2 }], 'member');
    await backUpWest();
    pass(1);
  });

  it.each(['is lost', 'is still backed up'])('takes each topic from the cluster that had it last, if the old primary %s', async (fate) => {
    if (fate !== 'is lost') await backUp();
    expect(await restore(target)).toMatch(/cluster-west: orders, later\./);
    expect(['orders', 'audit', 'later'].map((name) => valuesOf(target, name))).toEqual([['b', 'c'], ['x'], ['y']]);
    expect(target.listGroups()).toMatchObject([{ partitions: [{ committed: 2 }] }]);
  });

  it.each([
    ['primary', 1],
    ['standby', 2],
  ] as const)(
    'takes the group offsets of the last primary, if the first cluster is the %s and has caught up',
    async (mirror, committed) => {
      write(east, 'orders', ['c'], start + HOUR);
      await backUp();
      await changeCopies(dir, { mirror });
      await restore(target);
      expect(target.listGroups()).toMatchObject([{ partitions: [{ committed }] }]);
    },
  );

  it('takes the first cluster after a failback', async () => {
    write(east, 'orders', ['c', 'd']);
    await backUp();
    await restore(target);
    expect(valuesOf(target, 'orders')).toEqual(['a', 'b', 'c', 'd']);
  });

  it('takes the first cluster for a time before the failover', async () => {
    await restore(target, { topics: ['orders'], until: start - 1 });
    expect(valuesOf(target, 'orders')).toEqual(['a']);
  });

  it('does not take a topic that is not mirrored for its namesake', async () => {
    const path = join(dir, 'cluster-west');
    await changeCopies(path, { mirror: 'none' });
    const { manifest, identity } = await openBackup(path);
    await commitManifest(path, { ...manifest, identity: { ...identity, source: 'west' } });
    await restore(target);
    expect(valuesOf(target, 'orders')).toEqual(['a', 'b']);
  });

  it('gives an application the checkpoint that belongs to the restored copy', async () => {
    const ofWest = new Commands(join(dir, 'cluster-west'), west, false);
    const sites = [
      [commands, east],
      [ofWest, west],
    ] as const;
    for (const [on, cluster] of sites) {
      const host = newHost();
      declareApplication(on, host);
      launch(host, cluster);
      await backUp(on);
      pass(1);
    }
    const savedAt = async (flags: RestoreFlags): Promise<number> => {
      declareApplication(commands, newHost());
      const { result } = await commands.restore(new MemoryCluster(false), flags);
      return (Date.parse(result?.applications[0]?.savedAt ?? '') - start) / HOUR;
    };
    const copy = (await openBackup(dir)).manifest.copies.find(({ topic }) => topic === 'orders')?.directory ?? null;
    expect([await savedAt({}), await savedAt({ copy })]).toEqual([3, 2]);
  });

  it('names the copy that selects the other cluster', async () => {
    const [, copy = null] = /--copy (\w+) selects orders/.exec(await restore(target)) ?? [];
    await restore(target, { copy, as: 'before' });
    expect(valuesOf(target, 'before')).toEqual(['a', 'b']);
  });

  it('continues an unfinished restore from the backup that it began with', async () => {
    await restore(target, { topics: ['orders'], staging: true });
    write(east, 'orders', ['c', 'd']);
    await backUp();
    await restore(target, { topics: ['orders'] });
    expect(valuesOf(target, 'orders')).toEqual(['b', 'c']);
  });

  it('refuses while the newer backup cannot be opened', async () => {
    const path = join(dir, 'cluster-west');
    for (const name of readdirSync(path)) if (name.startsWith('manifest-')) rmSync(join(path, name));
    expect((await commands.restore(target, {})).status).toBe('BACKUP_INVALID');
    rmSync(path, { recursive: true });
    await restore(target);
  });
});

describe('a changelog of Quix Streams', () => {
  const changelog = 'changelog__totals--orders--default';
  const HEADERS = ['__column_family__', '__processed_tp_offsets__', '__processed_tp_offset__'];
  const headersOf = (cluster: MemoryCluster, name: string): readonly string[] =>
    readableOf(topicOf(cluster, name)).map(({ content }) =>
      decodeContent(content)
        .headers.map(({ key }) => key)
        .join(),
    );

  beforeEach(async () => {
    write(east, 'orders', ['a', 'b', 'c'], east.now, HEADERS);
    topicOf(east, 'orders').partitions[0]?.deleteBefore(2);
    write(east, changelog, ['s', 't'], east.now, HEADERS);
    east.commit('totals', [{ topic: 'orders', partition: 0, offset: 3 }], 'member');
    await backUp();
  });

  it('is restored without the offsets of its input, in several rounds', async () => {
    const target = new MemoryCluster(false);
    await restore(target, { staging: true });
    write(east, changelog, ['u'], east.now, HEADERS);
    await backUp();
    await restore(target);
    expect(headersOf(target, changelog)).toEqual(Array.from({ length: 3 }, () => '__column_family__'));
    expect(headersOf(target, 'orders')).toEqual([HEADERS.join()]);
  });

  it('must be restored with an input whose offsets become lower, and is backed up afterwards', async () => {
    east.deleteTopic('orders');
    expect(await commands.restore(east, { topics: ['orders'] })).toMatchObject({ status: 'DATA_REFUSED' });
    east.deleteTopic(changelog);
    await restore(east, { topics: ['orders', changelog] });
    for (const value of ['u', 'v']) {
      await backUp();
      write(east, changelog, [value]);
    }
    expect((await commands.check()).result?.topics.filter(({ name }) => name === changelog)).toMatchObject([
      { records: 2 },
      { records: 3 },
    ]);
  });
});
