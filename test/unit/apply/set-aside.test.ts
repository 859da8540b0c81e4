// Finding damaged files and setting them aside, on plain directories in every supported shell.
// @module-tag linux
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { gatherFacts } from '../../../src/hosts/facts/gather.js';
import { concatRemoteScripts } from '../../../src/hosts/session/scripts.js';
import type { DamagedFile } from '../../../src/model/damage.js';
import { encodeRecordBatch } from '../../../src/wire/kafka-4/batch-builder.js';
import { TestService } from '../../support/fakes/test-service.js';
import { SHELLS, type ShellName } from '../../support/fakes/test-shells.js';

type Files = Readonly<Record<string, string | Buffer>>;

const IDENTITY = '{"schemaVersion":1,"cluster":"test","component":"kafka","id":0}';
const OPTIONS = { deadlineMs: 60_000, signal: new AbortController().signal };
const segment = (dir: string, offset: number, suffix: string): string => `${dir}/${String(offset).padStart(20, '0')}${suffix}`;
const METADATA = '__cluster_metadata-0';
const snapshot = (offset: number): string => segment(METADATA, offset, '-0000000001.checkpoint');
const BATCH = encodeRecordBatch([{ key: null, value: Buffer.from('a metadata record') }], 1);
const SNAPSHOT = Buffer.concat([BATCH, encodeRecordBatch([{ key: Buffer.from([0, 0, 0, 4]), value: Buffer.alloc(3) }], 1)]);
const topicId = (letter: string): string => `version: 0\ntopic_id: ${letter.repeat(22)}`;
const CHECKPOINT = '0\n2\nweb-1 0 17\nweb-1 1 230\n';
const ZK_SNAPSHOT = 'ZKSN tree\0\0\0\x01/';

const MAY_BE_EMPTY: Files = {
  ...Object.fromEntries(['replication', 'recovery-point', 'log-start', 'cleaner'].map((name) => [`${name}-offset-checkpoint`, CHECKPOINT])),
  'web-0/leader-epoch-checkpoint': '0\n2\n0 0\n3 120\n',
  [segment('web-1-0', 0, '.index')]: Buffer.alloc(16, 1),
  [segment('web-1-0', 0, '.timeindex')]: Buffer.alloc(24, 1),
  [segment('web-1-0', 0, '.txnindex')]: Buffer.concat([Buffer.alloc(26, 1), Buffer.alloc(8)]),
};
const NEVER_EMPTY: Files = { 'web-0/partition.metadata': topicId('a'), 'bootstrap.checkpoint': SNAPSHOT, [snapshot(90)]: SNAPSHOT };
const OTHERS: Files = {
  'meta.properties': 'version=1',
  'web-2/partition.metadata': topicId('a'),
  'web-1-0/partition.metadata': topicId('b'),
  [segment('web-0', 0, '.log')]: BATCH,
  [segment('web-1-0', 0, '.log')]: BATCH,
  [segment('web-1-0', 80, '.log')]: BATCH,
  [segment('web-1-0', 80, '.index')]: Buffer.alloc(80),
  [segment(METADATA, 8, '.log')]: BATCH,
  [snapshot(9)]: SNAPSHOT,
};
const HEALTHY: Files = { ...MAY_BE_EMPTY, ...NEVER_EMPTY, ...OTHERS };

const mapFiles = (files: Files, change: (bytes: Buffer) => Buffer): Files =>
  Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, change(Buffer.from(bytes))]));
const asBytes = (files: Files): Files => mapFiles(files, (bytes) => bytes);
const zero = (bytes: Buffer): Buffer => Buffer.alloc(bytes.length);
const namesOf = (damaged: readonly DamagedFile[]): readonly string[] => damaged.map(({ name }) => name).toSorted();

function readTree(root: string): Files {
  const names = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) => name !== 'fams-ops.json');
  return Object.fromEntries(
    names.filter((name) => statSync(join(root, name)).isFile()).map((name) => [name, readFileSync(join(root, name))]),
  );
}

function nodeWith(shell: ShellName, files: Files) {
  const service = new TestService(shell);
  const { host, base } = service;
  const session = host.session();
  onTestFinished(async () => {
    session.close();
    await service.remove();
  });
  const dir = join(host.home, "kafka's logs");
  for (const [name, bytes] of Object.entries({ 'fams-ops.json': IDENTITY, ...files })) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), bytes);
  }
  writeFileSync(join(base, 'bin', 'kafka.needs'), `dir ${dir}\n`);
  const scan = async (): Promise<readonly DamagedFile[]> => {
    const nothing = { javaHome: null, files: [], dirs: [], dataDirs: [], bundles: [], names: [], services: [] };
    const { scans } = await gatherFacts(session, { home: host.home, base, ...nothing, scanned: [{ dir, component: 'kafka' }] }, OPTIONS);
    return scans?.[dir]?.damaged ?? [];
  };
  const repair = async (names: readonly string[], mode = 'file'): Promise<string> => {
    const args = [mode, base, 'kafka', btoa(IDENTITY), join(host.fakes, 'dump'), '', dir, ...names];
    return (await session.run(concatRemoteScripts('placing', 'damage', 'set-aside'), args, OPTIONS)).stdout.trim();
  };
  const kept = (): Files =>
    Object.fromEntries(readdirSync(join(base, 'damaged')).flatMap((time) => Object.entries(readTree(join(base, 'damaged', time, dir)))));
  const fake = (name: string, script: string): void => writeFileSync(join(host.fakes, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return { service, dir, scan, repair, kept, fake };
}

describe.each(SHELLS)('%s', (shell) => {
  it('finds nothing in a healthy directory, and moves no file that is intact', async () => {
    const node = nodeWith(shell, HEALTHY);
    expect([await node.scan(), await node.repair(Object.keys(HEALTHY), 'metadata')]).toEqual([[], 'ok']);
    expect(readTree(node.dir)).toEqual(asBytes(HEALTHY));
  });

  it.each<[string, Files]>([
    ['is empty', mapFiles(NEVER_EMPTY, () => Buffer.alloc(0))],
    ['is truncated or corrupt', mapFiles({ ...MAY_BE_EMPTY, ...NEVER_EMPTY }, (bytes) => bytes.subarray(0, -1))],
    ['contains only NUL bytes', mapFiles({ ...MAY_BE_EMPTY, ...NEVER_EMPTY }, zero)],
  ])('sets aside each kind of file that %s, and restores the topic id', async (problem, damage) => {
    const node = nodeWith(shell, { ...HEALTHY, ...damage });
    const found = await node.scan();
    expect(namesOf(found)).toEqual(Object.keys(damage).toSorted());
    for (const file of found) expect(file).toMatchObject({ problem, losesMetadata: false });
    expect([await node.repair(namesOf(found)), await node.scan(), node.kept()]).toEqual(['changed', [], damage]);
    expect(readTree(node.dir)).toMatchObject(asBytes({ ...OTHERS, 'web-0/partition.metadata': topicId('a') }));
  });

  it('finds a checkpoint that is cut or zeroed from any byte on', async () => {
    const texts = Array.from({ length: CHECKPOINT.length - 1 }, (_, i) => CHECKPOINT.slice(0, i + 1));
    const damage = [...texts, ...texts.map((text) => text.padEnd(CHECKPOINT.length, '\0'))];
    const files = Object.fromEntries(damage.map((text, i) => [`web-${i}/leader-epoch-checkpoint`, text]));
    expect(namesOf(await nodeWith(shell, files).scan())).toEqual(Object.keys(files).toSorted());
  });

  it.each([
    ['small', Buffer.from(SNAPSHOT).fill(0, 70, 71)],
    ['large', Buffer.concat([Buffer.alloc(70_000, BATCH), Buffer.alloc(512), SNAPSHOT])],
  ])('finds damage in the middle of a %s snapshot', async (_, bytes) => {
    expect(namesOf(await nodeWith(shell, { ...HEALTHY, [snapshot(90)]: bytes }).scan())).toEqual([snapshot(90)]);
  });

  it('gives up a metadata log without a usable snapshot only if the plan says so', async () => {
    const files = { [snapshot(9)]: '', [segment(METADATA, 8, '.log')]: BATCH };
    const node = nodeWith(shell, files);
    expect(await node.scan()).toMatchObject([{ losesMetadata: true }]);
    expect([await node.repair([snapshot(9)]), readTree(node.dir)]).toEqual([expect.stringMatching(/^failed/), asBytes(files)]);
    expect([await node.repair([snapshot(9)], 'metadata'), readTree(node.dir), node.kept()]).toEqual(['changed', {}, asBytes(files)]);
  });

  it('takes the id that a topic had when the replica was written, and leaves records whose id is unknown', async () => {
    const name = 'web-1-0/partition.metadata';
    const node = nodeWith(shell, { ...HEALTHY, [name]: '' });
    expect(await node.repair([name])).toMatch(/^failed the id of the topic web-1 /);
    const record = (time: number, letter: string): string =>
      `echo '| offset: 1 CreateTime: ${time} payload: {"type":"TOPIC_RECORD","data":{"name":"web-1","topicId":"${letter.repeat(22)}"}}'`;
    node.fake('dump', [record(1000, 'a'), record(2000, 'b'), record(Date.now() + 60_000, 'c')].join('\n'));
    expect([await node.repair([name]), readTree(node.dir)]).toEqual(['changed', asBytes(HEALTHY)]);
  });

  it.each(['\0', ''])('replaces the high watermarks %j of Kafka 0.8 with ones that keep the closed segments', async (text) => {
    const name = 'replication-offset-checkpoint';
    const node = nodeWith(shell, { [name]: text, [segment('web-1-0', 0, '.log')]: 'x', [segment('web-1-0', 80, '.log')]: 'x' });
    expect(await nodeWith(shell, { [name]: '', [segment('web-0', 0, '.log')]: '' }).scan()).toEqual([]);
    await node.repair([name]);
    expect(readFileSync(join(node.dir, name), 'utf8')).toBe('0\n1\nweb-1 0 80\n');
  });

  it.each<[Files, readonly string[]]>([
    [{ 'snapshot.c00000009': '' }, []],
    [{ 'snapshot.b00000000': '', 'log.100000001': 'ZKLG' }, []],
    [{ 'snapshot.b00000000': '', 'log.100000001': '\0' }, ['version-2/snapshot.b00000000']],
    [{ currentEpoch: '1' }, ['version-2/currentEpoch']],
    [{ acceptedEpoch: '\0\0' }, ['version-2/acceptedEpoch']],
    [{ 'snapshot.b00000000': 'ZKSN' }, ['version-2/snapshot.b00000000']],
  ])('repairs ZooKeeper with %j', async (damage, expected) => {
    const files = { currentEpoch: '12', acceptedEpoch: '12', 'log.c00000001': 'ZKLG', 'snapshot.b00000000': ZK_SNAPSHOT, ...damage };
    const node = nodeWith(shell, Object.fromEntries(Object.entries(files).map(([name, bytes]) => [`version-2/${name}`, bytes])));
    expect(namesOf(await node.scan())).toEqual(expected);
    await node.repair(expected, 'metadata');
    expect(await node.scan()).toEqual([]);
  });

  it('believes a checksum error of ZooKeeper only until its directory is restored', async () => {
    const node = nodeWith(shell, { 'version-2/log.1': 'ZKLG' });
    const exit = join(node.service.base, 'run', 'kafka.exit');
    mkdirSync(dirname(exit));
    writeFileSync(exit, 'it exited with status 1 after 1 s: java.io.IOException: CRC check failed\n');
    utimesSync(join(node.dir, 'version-2'), 0, 0);
    expect(await node.scan()).toEqual([]);
    utimesSync(exit, 0, new Date(Date.now() + 60_000));
    expect(await node.scan()).toMatchObject([{ name: 'version-2', losesMetadata: true }]);
  });

  it('changes nothing under a running process, on the disk of another cluster, or on an unmounted disk', async () => {
    const files = { 'cleaner-offset-checkpoint': '\0' };
    const node = nodeWith(shell, files);
    node.service.runs('exec sleep 1000');
    await node.service.call('start');
    expect(await node.repair(Object.keys(files))).toBe('failed kafka is running');
    await node.service.call('stop', '20');
    writeFileSync(join(node.dir, 'fams-ops.json'), IDENTITY.replace('test', 'other'));
    expect(await node.repair(Object.keys(files))).toContain('is the right disk mounted?');
    expect(readTree(node.dir)).toEqual(asBytes(files));
    rmSync(node.dir, { recursive: true });
    expect([await node.repair(Object.keys(files)), existsSync(node.dir)]).toEqual([expect.stringContaining('mounted?'), false]);
  });

  it('finishes the repair if it is killed after every change', async (context) => {
    context.skip(shell === 'busybox', 'its commands cannot be replaced');
    const damage = { 'web-0/partition.metadata': '', 'web-1-0/leader-epoch-checkpoint': '\0' };
    const undisturbed = nodeWith(shell, { ...HEALTHY, ...damage });
    await undisturbed.repair(Object.keys(damage));
    const node = nodeWith(shell, { ...HEALTHY, ...damage });
    for (const name of ['rm', 'mv']) node.fake(name, `/bin/${name} "$@"; case $2 in ./*) kill -9 $$ ;; esac`);
    for (let change = 0; change < 4; change++) expect(await node.repair(Object.keys(damage))).toMatch(/^failed/);
    expect([await node.scan(), readTree(node.dir), node.kept()]).toEqual([[], readTree(undisturbed.dir), undisturbed.kept()]);
  });
});
