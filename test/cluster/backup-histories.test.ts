// Runs on real brokers what test/backup-model runs in memory: truncation, lost files, a backup during a restore, and backups of 0.5.0.
// The tests share one host, but each has its own topic and directory. kcat writes the records and reads the results.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { added, dataFiles } from '../support/fixtures/backup.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun, Fams } from '../support/bed/fams.js';
import { fromManual } from '../support/manual/manual-page.js';
import { buildRelease, releaseAvailable } from '../support/bed/previous-release.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const RELEASE_0_5 = '6872b38e';
const TOPICS = ['released', 'truncated', 'damaged', 'declared', 'consumed'];
const numbered = (prefix: string, count: number): readonly string[] => Array.from({ length: count }, (_, i) => `${prefix}${i}`);

const options: ClusterOptions = {
  hosts: 1,
  inventory: { streaming: false, topics: TOPICS.map((name) => ({ name, partitions: 1 })) },
  deploy: 'nothing',
  needs: releaseAvailable(RELEASE_0_5),
};

describeGenerations('histories of a topic', options, ({ bed, generation, fams, faults, kcat }) => {
  const isKafka4 = generation === KAFKA_4;
  let released: Fams;

  const dirOf = (topic: string): string => join(bed.home, topic);
  const backUp = (topic: string, program = fams) => program.succeed('backup', dirOf(topic), '--topics', topic);
  const deleteTopic = (topic: string) => fams.succeed('topics', 'delete', topic, '--confirm', topic);
  const restoredAs = async (name: string, topic: string, ...flags: readonly string[]): Promise<readonly string[]> => {
    await fams.succeed('restore', dirOf(topic), '--topics', topic, '--as', name, '--yes', ...flags);
    return kcat.consume(name);
  };

  beforeAll(async () => {
    released = new Fams(bed, 'fams', buildRelease(RELEASE_0_5, join(bed.dir, 'release')));
    await released.succeed('provision');
  });

  it('checks, continues and restores a backup of 0.5.0, and finishes a restore that 0.5.0 began', async () => {
    const [topic, records] = ['released', numbered('r', 300)];
    await kcat.produce(topic, records.slice(0, 100));
    await backUp(topic, released);
    const until = new Date().toISOString();
    await kcat.produce(topic, records.slice(100, 200));
    await backUp(topic, released);
    expect((await fams.succeed('backup', dirOf(topic), '--check')).result.topics).toMatchObject([{ records: 200 }]);
    await deleteTopic(topic);
    await released.succeed('restore', dirOf(topic), '--staging', '--until', until, '--yes');
    // The timer of 0.5.0 takes the unfinished topic for a new one.
    await backUp(topic, released);
    await backUp(topic);
    expect(added(await fams.succeed('restore', dirOf(topic), '--yes'))).toBe(100);
    await kcat.produce(topic, records.slice(200));
    await backUp(topic);
    expect([await kcat.consume(topic), await restoredAs('released-copy', topic)]).toEqual([records, records]);
  });

  it('continues a copy of 0.5.0 after a restart, without a new copy', async () => {
    const dir = join(bed.home, 'continued');
    await faults.topics(1, '--create', '--topic', 'continued', '--partitions', '1', '--replication-factor', '1');
    await kcat.produce('continued', numbered('a', 50), 'gzip');
    await backUp('continued', released);
    await fams.succeed('restart', 'kafka', '--yes', '--allow', 'downtime');
    await kcat.produce('continued', numbered('b', 50));
    expect((await fams.succeed('backup', dir, '--topics', 'continued')).result.topics).toMatchObject([{ records: 100, newRecords: 50 }]);
    expect(await restoredAs('continued-copy', 'continued')).toEqual(await kcat.consume('continued'));
  });

  it('finds a return to a cold copy that leaves the end offset unchanged', async () => {
    const [topic, data] = ['truncated', isKafka4 ? 'kafka-logs kafka-controller' : 'kafka-logs zk_data'];
    const whileStopped = async (script: string): Promise<void> => {
      await fams.succeed('stop', '--yes');
      await faults.run(1, ['sh', '-c', `cd && ${script}`]);
      await fams.succeed('start');
    };
    const [kept, dropped, replaced] = [numbered('kept', 100), numbered('dropped', 100), numbered('new', 100)];
    await kcat.produce(topic, kept);
    await whileStopped(`tar czSf cold.tgz --exclude '.reserve.*' ${data}`);
    await kcat.produce(topic, dropped);
    const [first] = (await backUp(topic)).result.topics;
    await whileStopped(`mkdir away && mv ${data} away && tar xzf cold.tgz`);
    await kcat.produce(topic, replaced);
    expect(added(await backUp(topic))).toBe(100);
    expect(await restoredAs('now', topic)).toEqual([...kept, ...replaced]);
    expect(await restoredAs('then', topic, '--copy', first?.copy ?? '')).toEqual([...kept, ...dropped]);
  });

  it('fetches missing and damaged files again, and goes on once the loss of another is accepted', async () => {
    const [topic, records] = ['damaged', numbered('d', 300)];
    for (const from of [0, 100, 200]) {
      await kcat.produce(topic, records.slice(from, from + 100));
      await backUp(topic);
    }
    const fileAt = async (index: number): Promise<string> => join(dirOf(topic), (await dataFiles(dirOf(topic))).toSorted()[index] ?? '');
    const flipped = await fileAt(2);
    await writeFile(flipped, (await readFile(flipped)).reverse());
    await rm(await fileAt(0));
    await fams.succeed('backup', dirOf(topic), '--topics', topic, '--check-every', '7d');
    expect(await restoredAs('repaired', topic)).toEqual(records);
    await deleteTopic(topic);
    await rm(await fileAt(1));
    expect((await fams.exitWith(3, 'backup', dirOf(topic), '--topics', topic)).result.missing.join()).toContain('offsets 100 to 199');
    const [, , ...accept] = fromManual('backup.md', 'backup /backups/shop --allow data-loss');
    await fams.succeed('backup', dirOf(topic), '--topics', topic, ...accept);
    await backUp(topic);
    expect((await fams.succeed('restore', dirOf(topic), '--topics', topic, '--yes')).result.notes.join()).toContain('offsets 100 to 199');
    expect(await kcat.consume(topic)).toEqual([...records.slice(0, 100), ...records.slice(200)]);
  });

  it('restores a deleted topic that provision has created again, with a backup after each step', async () => {
    const [topic, records] = ['declared', numbered('p', 100)];
    const restore = ['restore', dirOf(topic), '--topics', topic, '--yes'];
    await kcat.produce(topic, records);
    await backUp(topic);
    await deleteTopic(topic);
    // The first provision after that of 0.5.0 restarts the only broker, for the settings that later releases add.
    const provision = ['provision', '--yes', '--allow', 'downtime'];
    for (const step of [provision, [...restore, '--staging'], restore]) {
      await fams.succeed(...step);
      expect(added(await backUp(topic))).toBe(0);
    }
    await kcat.produce(topic, ['later']);
    expect(added(await backUp(topic))).toBe(1);
    expect(await restoredAs('declared-copy', topic)).toEqual([...records, 'later']);
  });

  it('neither continues a backup nor restores while the record of restores is unreadable or damaged', async () => {
    const topic = 'unreadable';
    await faults.topics(1, '--create', '--topic', topic, '--partitions', '1', '--replication-factor', '1');
    await kcat.produce(topic, numbered('u', 10));
    await backUp(topic);
    await restoredAs('unreadable-first', topic);
    const onFile = (script: string): Promise<unknown> => faults.run(1, ['sh', '-c', `cd ~/.fams-ops/*/conf && ${script}`]);
    await onFile('mv restores.json away && mkdir restores.json');
    await kcat.produce(topic, ['later']);
    for (const args of [
      ['backup', dirOf(topic)],
      ['restore', dirOf(topic), '--as', 'unreadable-second', '--yes'],
    ])
      expect(describeRun(await fams.exitWith(1, ...args, '--topics', topic))).toContain('restores.json');
    await fams.succeed('backup', dirOf('unreadable-new'), '--topics', topic);
    await onFile('rmdir restores.json && head -c 40 away >restores.json');
    expect(describeRun(await fams.exitWith(1, 'backup', dirOf(topic), '--topics', topic))).toContain('damaged file');
    await onFile('mv away restores.json');
    await backUp(topic);
    expect(await restoredAs('unreadable-second', topic)).toEqual(await kcat.consume(topic));
  });

  it.runIf(isKafka4)('restores the offsets of a running group later, after producers have resumed', async () => {
    const [topic, records] = ['consumed', numbered('c', 100)];
    const restore = ['restore', dirOf(topic), '--yes'];
    const consumer = ['kcat', '-b', `${bed.address(1)}:9092`, '-q', '-X', 'session.timeout.ms=6000', '-X', 'auto.offset.reset=earliest'];
    const membersAre = (count: number): Promise<void> =>
      waitUntil(`${count} members`, 120_000, async () => (await fams.run('groups')).result.groups[0]?.members === count || 'not yet');
    await kcat.produce(topic, records);
    await bed.operator([...consumer, '-c', '60', '-G', 'billing', topic], { timeoutMs: 120_000 });
    await backUp(topic);
    await deleteTopic(topic);
    const child = bed.spawnOperator([...consumer, '-G', 'billing', 'truncated']);
    child.stdout.resume();
    await membersAre(1);
    await fams.exitWith(3, ...restore);
    child.kill('SIGKILL');
    await kcat.produce(topic, ['later']);
    await backUp(topic);
    await membersAre(0);
    await fams.succeed(...restore);
    const { stdout } = await bed.operator([...consumer, '-e', '-G', 'billing', topic], { timeoutMs: 120_000 });
    expect(stdout.trim().split('\n')).toEqual([...records.slice(60), 'later']);
  });
});
