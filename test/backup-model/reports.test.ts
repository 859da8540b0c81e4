// Tests the messages of backup and restore, and their remedies. The random histories only require that there is a note.
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openBackup } from '../../src/features/backup/live/directory.js';
import type { BackupResult } from '../../src/features/backup/flows/backup/summary.js';
import { parseUntil } from '../../src/features/backup/flows/restore.js';
import type { BackupFlags, Exit, RestoreFlags } from './commands.js';
import { HOUR, MemoryCluster } from './memory-cluster.js';
import { readableOf } from './records.js';
import { REPARTITION_TOPIC, type ClusterStep, type History } from './steps.js';
import { World } from './world.js';
import { NO_BACKUP_PARTICIPANT } from '../../src/features/backup/flows/participants.js';
import { keptTopicsOf } from '../../src/features/connect/flows/backup.js';

const topic = 'orders';
let root: string;
let world: World;

/** Each topic starts with two records. */
function begin(changes: Partial<History> = {}): void {
  world = new World({ cluster: 'kafka-4', topics: [topic], partitions: 1, inherits: false, steps: [], ...changes }, join(root, 'backup'));
}

function happen(...steps: readonly ClusterStep[]): void {
  for (const step of steps) world.workload.apply(step);
}

function backUp(flags: Partial<BackupFlags> = {}, beforeRequest?: (count: number) => void): Promise<Exit<BackupResult>> {
  const defaults = { topics: [], exclude: [], keepMs: null, checkEveryMs: null, allowDataLoss: false };
  world.cluster.now += 1000;
  return world.commands.backup({ ...defaults, ...flags }, beforeRequest === undefined ? {} : { beforeRequest }, undefined);
}

/** Saves the records of the topic, and lets a backup see that Kafka has deleted them. */
async function backUpAndTrim(): Promise<void> {
  await backUp();
  happen({ do: 'delete-records', topic, percent: 100 });
  await backUp();
}

const notesOf = async (flags: RestoreFlags = {}, name = topic): Promise<string> => (await world.probe(name, flags)).notes.join('\n');
const restoreInPlace = (): ReturnType<World['commands']['restore']> => world.commands.restore(world.cluster, { topics: [topic] });

function removeManifest({ path } = world.commands.directory): void {
  for (const name of readdirSync(path)) if (name.startsWith('manifest-')) rmSync(join(path, name));
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'fams-ops-reports-'));
  begin();
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

describe('the plan of a restore', () => {
  it('gives the last backup of each topic, not that of the directory', async () => {
    begin({ topics: [topic, 'accounts'] });
    const first = await backUp();
    happen({ do: 'wait', hours: 9 * 24 });
    await backUp({ exclude: [topic] });
    expect((await world.probe(topic)).result?.topics).toMatchObject([
      { lastBackup: first.result?.at, records: 2, timeRange: { from: expect.stringMatching(/^2026-01-01/) as unknown } },
    ]);
  });

  it('names pruned records, and the group that had not read them', async () => {
    happen({ do: 'commit', topic, percent: 50 });
    await backUpAndTrim();
    happen({ do: 'wait', hours: 50 }, { do: 'produce', topic, keys: 'a' });
    await backUp({ keepMs: 24 * HOUR });
    expect(await notesOf()).toMatch(/lacks the first 2 records of orders, which --keep.*Group billing will skip up to 1 record /s);
  });

  it('lacks no record of a schema history, whatever --keep says', async () => {
    const keptTopics = keptTopicsOf(new Map([['db', [{ name: topic, key: '', use: 'state' }]]]));
    world.commands.participant = { ...NO_BACKUP_PARTICIPANT, keptTopics };
    await backUpAndTrim();
    happen({ do: 'wait', hours: 50 }, { do: 'produce', topic, keys: 'a' });
    await backUp({ keepMs: 24 * HOUR });
    expect((await world.probe(topic)).result?.topics).toMatchObject([{ records: 3 }]);
  });

  it('refuses a name that Kafka would take for that of another topic', async () => {
    world.cluster.createTopic('orders.old', 1, {});
    await backUp();
    const restoreAs = (as: string): ReturnType<typeof restoreInPlace> => world.commands.restore(world.cluster, { topics: [topic], as });
    const { status, message } = await restoreAs('orders_old');
    expect([status, message]).toEqual(['DATA_REFUSED', expect.stringContaining('differs from orders.old only in "." and "_"')]);
    expect((await restoreAs('orders-old')).status).toBe(0);
  });

  it('counts the older records that --until leaves out', async () => {
    happen({ do: 'produce', topic, keys: 'a b c', oddity: 'future' });
    await backUp();
    expect(await notesOf({ until: world.cluster.now })).toMatch(/leaves out 3 records of orders\.\nAt least 2 of them are not newer/);
  });

  it('names the other copy if compaction may have removed values that were current', async () => {
    begin({ topics: ['accounts'], inherits: true });
    const [older] = (await backUp()).result?.topics ?? [];
    happen({ do: 'produce', topic: 'accounts', keys: 'c d e' }, { do: 'wait', hours: 2 });
    const until = world.cluster.now;
    happen({ do: 'produce', topic: 'accounts', keys: 'a f' }, { do: 'clean', topic: 'accounts' });
    await backUp();
    expect(await notesOf({ until }, 'accounts')).toContain(`current at that time. Compare with --copy ${older?.copy ?? ''}`);
  });

  it('names each setting that will differ', async () => {
    begin({ inherits: true });
    await backUp();
    const target = new MemoryCluster(false);
    target.createTopic(topic, 4, { 'retention.ms': '60000000' });
    const notes = (await world.commands.restore(target, {})).result?.notes.join('\n');
    expect(notes).toContain('partitions 4 (was 1), delete.retention.ms 86400000 (was 3600000), retention.ms 60000000 (was 345600000)');
    expect(notes).toContain('new records with a key may go to another partition');
    expect(await notesOf()).toContain('min.insync.replicas 2 (was 1)');
  });

  it('names the groups that moved during the backup', async () => {
    await backUp({}, () => {
      happen({ do: 'produce', topic, keys: 'a' }, { do: 'commit', topic, percent: 100 });
    });
    expect(await notesOf()).toContain('will process some records a second time: billing.');
  });

  it('refuses a record that is too large before it stages the topic', async () => {
    happen({ do: 'produce', topic, keys: 'a', oddity: 'large' });
    await backUp();
    const target = new MemoryCluster(false);
    const created = target.createTopic(topic, 1, { 'max.message.bytes': '200' });
    expect(await world.commands.restore(target, {})).toMatchObject({
      status: 'TOPIC_FAILED',
      message: expect.stringContaining('max.message.bytes is 200') as unknown,
    });
    expect([readableOf(created), created.config]).toEqual([[], { 'max.message.bytes': '200' }]);
    created.config = {};
    expect((await world.commands.restore(target, {})).status).toBe(0);
  });

  it('leaves out what --exclude matches', async () => {
    begin({ topics: [topic, 'accounts'] });
    await backUp();
    const { result } = await world.commands.restore(new MemoryCluster(false), { exclude: ['acc*'] });
    expect([result?.topics.map(({ name }) => name), result?.notes[0]]).toEqual([[topic], '--exclude leaves out accounts.']);
  });

  it('rejects a date that does not exist', () => {
    expect(() => parseUntil('2026-02-30 09:00')).toThrow('not a valid time');
  });
});

describe('group offsets', () => {
  it('are committed by each of several restores within a minute', async () => {
    world.cluster.commit('billing', [{ topic, partition: 0, offset: 1 }], 'admin');
    await backUp();
    for (const expected of [3, 5, 7]) {
      happen({ do: 'delete-records', topic, percent: 100 }, { do: 'wait', hours: expected === 3 ? 1 : 0.001 * expected });
      expect((await restoreInPlace()).result?.groups).toMatchObject([{ outcome: 'restored', offsets: [{ offset: expected }] }]);
    }
  });

  it('are left to a consumer without a group membership, and restored once it has stopped', async () => {
    happen({ do: 'commit', topic, percent: 50 });
    await backUp();
    happen({ do: 'recreate', topic });
    world.cluster.commit('billing', [{ topic, partition: 0, offset: 2 }], 'admin');
    expect(await restoreInPlace()).toMatchObject({ status: 3, result: { groups: [{ outcome: 'running' }] } });
    happen({ do: 'produce', topic, keys: 'a' }, { do: 'wait', hours: 1 });
    await backUp();
    expect(await restoreInPlace()).toMatchObject({ status: 0, result: { groups: [{ offsets: [{ offset: 1 }] }] } });
    happen({ do: 'commit', topic, percent: 100 });
    expect(await restoreInPlace()).toMatchObject({ status: 0, result: { groups: [{ offsets: [] }] } });
  });
});

it('does not restore a repartition topic again after Kafka Streams has purged it', async () => {
  begin({ topics: [REPARTITION_TOPIC] });
  await backUp();
  happen({ do: 'delete-topic', topic: REPARTITION_TOPIC });
  await world.commands.restore(world.cluster, {});
  happen({ do: 'purge', topic: REPARTITION_TOPIC });
  expect(await world.commands.restore(world.cluster, {})).toMatchObject({ status: 0, result: { topics: [{ newRecords: 0 }] } });
});

describe('a topic with cleanup.policy=compact,delete', () => {
  const expireAll = (): void => {
    for (const log of world.cluster.topics.get(topic)?.partitions ?? []) log.deleteBefore(log.end);
  };
  beforeEach(async () => {
    Object.assign(world.cluster.topics.get(topic) ?? {}, { config: { 'cleanup.policy': 'compact,delete' } });
    await backUp();
  });

  it('keeps its restored records in the default restore after retention has deleted them', async () => {
    happen({ do: 'delete-topic', topic });
    await restoreInPlace();
    expireAll();
    expect([(await backUp()).status, (await world.probe(topic)).records.length]).toEqual([0, 2]);
  });

  it('reports records that retention deleted before it got a new copy', async () => {
    happen({ do: 'produce', topic, keys: 'a b c' }, { do: 'wait', hours: 200 });
    expireAll();
    expect(await backUp()).toMatchObject({ status: 3, result: { topics: [{ lost: 3 }, { lost: 0 }] } });
  });
});

describe('a backup', () => {
  it('prunes nothing from a topic whose restore begins while it runs', async () => {
    await backUpAndTrim();
    await world.commands.restore(world.cluster, { as: 'trial', until: 0, staging: true });
    const records = world.cluster.restoreRecordsFile;
    world.cluster.restoreRecordsFile = '';
    happen({ do: 'wait', hours: 2 });
    await backUp({ topics: [topic], keepMs: HOUR }, (count) => {
      if (count === 5) world.cluster.restoreRecordsFile = records;
    });
    expect((await world.probe(topic)).records).toHaveLength(2);
  });

  it('prunes nothing in a run that fails', async () => {
    await backUpAndTrim();
    happen({ do: 'wait', hours: 2 });
    const flags = { topics: [], exclude: [], keepMs: HOUR, checkEveryMs: null, allowDataLoss: false };
    expect((await world.commands.backup(flags, {}, { what: 'partition', topic })).status).toBe('NOT_READY');
    expect((await world.probe(topic)).records).toHaveLength(2);
  });

  it.each(Array.from({ length: 14 }, (_, i) => i + 1))(
    'never succeeds with records of a topic that replaced its own at request %i',
    async (at) => {
      const { id } = world.cluster.topics.get(topic) ?? {};
      const { status, result } = await backUp({}, (count) => {
        if (count === at) happen({ do: 'recreate', topic }, { do: 'produce', topic, keys: 'a b c' });
      });
      const [saved] = status === 0 ? (await openBackup(world.commands.directory.path)).manifest.copies : [];
      expect(saved === undefined ? status : result?.topics[0]?.records).toBe(
        saved === undefined ? 'NOT_READY' : saved.topicId === id ? 2 : 3,
      );
    },
  );

  it('accepts the loss of files of a deleted topic that it excludes', async () => {
    begin({ topics: [topic, 'accounts'] });
    await backUp();
    happen({ do: 'delete-topic', topic });
    rmSync(join(world.commands.directory.path, 'topics', topic), { recursive: true });
    const statuses: Exit<object>['status'][] = [];
    for (const allowDataLoss of [false, true, false]) statuses.push((await backUp({ exclude: [topic], allowDataLoss })).status);
    expect(statuses).toEqual([3, 0, 0]);
  });

  it('says when --keep prunes the last records of a deleted topic, and still accepts its name', async () => {
    begin({ topics: [topic, 'accounts'] });
    const flags = { topics: [topic, 'accounts'], keepMs: HOUR };
    await backUp(flags);
    happen({ do: 'delete-topic', topic });
    await backUp(flags);
    happen({ do: 'wait', hours: 2 });
    expect((await backUp(flags)).result?.notes).toContainEqual(expect.stringContaining('pruned the last of its records'));
    expect([(await backUp(flags)).status, (await backUp({ topics: ['typo'] })).status]).toEqual([0, 'USAGE']);
  });

  it('reports records that were deleted before a restore into the same topic', async () => {
    await backUp();
    happen({ do: 'produce', topic, keys: 'a b c' }, { do: 'delete-records', topic, percent: 100 });
    await restoreInPlace();
    expect(await backUp()).toMatchObject({ status: 3, result: { topics: [{ lost: 3 }, { lost: 0, records: 2 }] } });
    expect((await backUp()).status).toBe(0);
  });

  it('does not continue a directory while it may miss a restore, but still begins a new one', async () => {
    const flags = { topics: [], exclude: [], keepMs: null, checkEveryMs: null, allowDataLoss: false };
    const withoutMajority = (): Promise<Exit<BackupResult>> => world.commands.backup(flags, {}, { what: 'restores', topic });
    expect((await withoutMajority()).status).toBe(0);
    happen({ do: 'delete-records', topic, percent: 100 });
    await restoreInPlace();
    const { status } = await withoutMajority();
    expect((await backUp()).status).toBe(0);
    expect([(await world.probe(topic)).records.length, status]).toEqual([2, 'NOT_READY']);
  });

  it('names files that are newer than its manifest, and can be restored without one', async () => {
    const [dir, offsite] = [world.commands.directory.path, join(root, 'offsite')];
    await backUp();
    cpSync(dir, offsite, { recursive: true });
    happen({ do: 'produce', topic, keys: 'a b c' });
    await backUp();
    removeManifest();
    cpSync(offsite, dir, { recursive: true });
    expect(await notesOf()).toContain('leaves out 3 records of orders in files that are newer than the manifest');
    removeManifest();
    expect((await world.probe(topic)).status).toBe('BACKUP_INVALID');
    const { status, records } = await world.probe(topic, { allowDataLoss: true });
    expect([status, records.length]).toEqual([3, 5]);
  });
});
