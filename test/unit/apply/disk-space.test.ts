// The host scripts for full disks, on plain directories, and the parsers of their output.
import {
  closeSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { diskReserveExecutor, segmentsDeleteExecutor } from '../../../src/apply/executors/disk-space.js';
import type { ExecutorContext, ExecutorResult } from '../../../src/apply/executors/executor.js';
import { acquireHostLock, parseHolder, releaseHostLock, renewHostLock } from '../../../src/apply/lock/host-lock.js';
import { loadRemoteScript } from '../../../src/hosts/session/scripts.js';
import { readLogEnd } from '../../../src/kafka/live/log-end.js';
import { parseSegments } from '../../../src/kafka/live/segments.js';
import { actionHead } from '../../../src/model/plan/action.js';
import { RESERVE_FILE } from '../../../src/model/queries/disks.js';
import { parseDiskUsage } from '../../../src/verify/disk-usage.js';
import { buildBatch, encodeContent } from '../../../src/wire/kafka-4/batch-builder.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';

const record = { schemaVersion: 1, cluster: 'test', component: 'kafka', id: 1 } as const;
const baseOf = (offset: number): string => String(offset).padStart(20, '0');
const outcomeOf = ([one]: readonly ExecutorResult[]): string | undefined => (one?.result === 'failed' ? one.error.message : one?.result);
const PLACE = { host: 'h1', logDir: '/logs' };

describe.each(SHELLS)('in %s', (shell) => {
  let host: TestHost;
  let context: ExecutorContext;
  let path: string;
  const write = (name: string, content: string | Buffer): void => writeFileSync(join(path, name), content);
  const fake = (name: string, body: string): void => writeFileSync(join(host.fakes, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  const output = async (script: string, ...args: string[]): Promise<string> =>
    (await context.session.run(script, args, { deadlineMs: 20_000, encoding: 'latin1' })).stdout;
  const trim = async (keepFrom: string | null, activeBytes = 0): Promise<string | undefined> =>
    outcomeOf(
      await segmentsDeleteExecutor.run(
        [
          {
            ...actionHead('h1', 'kafka', 'segments-delete'),
            summary: '',
            dir: { path, record },
            replicas: [{ name: 'a-b-0', keepFrom, activeBytes }],
          },
        ],
        context,
      ),
    );
  const reserve = async (kb: number, leaveKb = 0): Promise<string | undefined> =>
    outcomeOf(
      await diskReserveExecutor.run(
        [{ ...actionHead('h1', 'kafka', 'disk-reserve'), summary: '', dir: { path, record }, kb, leaveKb }],
        context,
      ),
    );

  beforeEach(() => {
    host = new TestHost(shell);
    context = { session: host.session(), base: host.base, bundles: {} };
    path = join(host.home, 'kafka logs');
    for (const dir of [join(path, 'a-b-0'), join(host.base, 'bin'), join(host.base, 'run')]) mkdirSync(dir, { recursive: true });
    copyFileSync('templates/service/process.sh', join(host.base, 'bin/process.sh'));
    write('fams-ops.json', JSON.stringify(record));
    for (const offset of [0, 10, 20]) for (const suffix of ['log', 'index']) write(`a-b-0/${baseOf(offset)}.${suffix}`, 'abc');
  });
  afterEach(() => {
    context.session.close();
    host.remove();
  });

  it('deletes the oldest segments once, and lists the rest with their record timestamps', async () => {
    expect([await trim(baseOf(20)), await trim(baseOf(20))]).toEqual(['changed', 'ok']);
    expect(readdirSync(join(path, 'a-b-0'))).toHaveLength(2);
    const entries = Buffer.alloc(24);
    entries.writeBigInt64BE(0xa0a0dff0a80n, 12);
    write(`a-b-0/${baseOf(20)}.timeindex`, entries);
    write('cleaner-offset-checkpoint', '0\n1\na-b 0 20\n');
    expect(parseSegments(await output(loadRemoteScript('segments'), host.base, path), PLACE)).toEqual({
      repairedTopic: 'a-b',
      replicas: [
        { ...PLACE, topic: 'a-b', partition: 0, wasCompacted: true, segments: [{ base: baseOf(20), bytes: 3, newestMs: 0xa0a0dff0a80 }] },
      ],
    });
    expect([await trim(null), await trim(null)]).toEqual(['changed', 'ok']);
  });

  it.each([
    ['has truncated its log', 30, [20]],
    ['has rolled its segments elsewhere', 18, [10, 20]],
    ['has deleted more by itself', 5, [10, 20]],
  ])('keeps the newest segment and all offsets that the plan keeps, if the broker %s since', async (_title, keepFrom, kept) => {
    if (keepFrom < 10) for (const suffix of ['log', 'index']) rmSync(join(path, `a-b-0/${baseOf(0)}.${suffix}`));
    expect(await trim(baseOf(keepFrom))).toBe(keepFrom < 10 ? 'ok' : 'changed');
    expect(readdirSync(join(path, 'a-b-0'))).toEqual(kept.flatMap((offset) => [`${baseOf(offset)}.index`, `${baseOf(offset)}.log`]));
  });

  it('replaces the active segment by an empty one at the log end, unless it has grown', async () => {
    const files = (): readonly string[] => readdirSync(join(path, 'a-b-0'));
    await trim(baseOf(25), 2);
    expect(files()).toEqual([`${baseOf(20)}.index`, `${baseOf(20)}.log`]);
    expect([await trim(baseOf(25), 3), await trim(baseOf(25), 3), files()]).toEqual(['changed', 'ok', [`${baseOf(25)}.log`]]);
  });

  it('reads the log end and the newest timestamp from the last index entry on, without a torn batch', async () => {
    const batch = (offset: number, time: number): Buffer =>
      buildBatch([0, 1].map((i) => ({ offset: offset + i, time, content: encodeContent({ key: null, value: Buffer.from('v') }) })));
    const [index, timeIndex] = [Buffer.alloc(800), Buffer.alloc(1200)];
    index.writeUInt32BE(3, 0);
    index.writeUInt32BE(100, 4);
    timeIndex.writeBigInt64BE(9000n);
    const log = Buffer.concat([Buffer.alloc(100), batch(22, 1000), batch(24, 2000), batch(26, 3000).subarray(0, 40)]);
    for (const [suffix, content] of Object.entries({ index, timeindex: timeIndex, log })) write(`a-b-0/${baseOf(20)}.${suffix}`, content);
    const segments = [{ base: baseOf(20), bytes: log.length, newestMs: 0 }];
    const replica = { host: 'h1', logDir: path, topic: 'a-b', partition: 0, wasCompacted: false, segments };
    const read = () => readLogEnd(replica, { session: () => context.session, signal: new AbortController().signal });
    expect(await read()).toEqual({ base: baseOf(26), newestMs: 9000 });
    write(`a-b-0/${baseOf(20)}.log`, log.fill(1, 165, 167));
    await expect(read()).rejects.toThrow('is damaged');
  });

  it('fails if the replica is gone', async () => {
    rmSync(join(path, 'a-b-0'), { recursive: true });
    expect(await trim(baseOf(20))).toMatch(/has changed since/);
  });

  it.each<[string, () => unknown, RegExp]>([
    ['the disk is not mounted', () => rmSync(join(path, 'fams-ops.json')), /is the right disk mounted/],
    ['the files are of another broker', () => write('fams-ops.json', JSON.stringify({ ...record, id: 11 })), /lacks the identity/],
    ['the files are of another cluster', () => write('fams-ops.json', JSON.stringify({ ...record, cluster: 'b' })), /lacks the identity/],
    ['that cluster has the same name', () => write('meta.properties', 'cluster.id=other\n'), /belongs to the Kafka cluster other/],
    [
      'the broker runs',
      () => output('. "$1/bin/process.sh"; process "$2"; echo "$pid $start $boot" >"$1/run/kafka.child"', host.base, String(process.pid)),
      /broker is running/,
    ],
    [
      'a broker was started by hand',
      () => {
        const lock = openSync(join(path, '.lock'), 'w');
        onTestFinished(() => closeSync(lock));
      },
      /another process/,
    ],
  ])('deletes nothing if %s', async (_title, arrange, why) => {
    await arrange();
    expect(await trim(baseOf(20))).toMatch(why);
    expect(existsSync(join(path, `a-b-0/${baseOf(0)}.log`))).toBe(true);
  });

  it.each([true, false])('allocates, shrinks and removes the reserve; fallocate works: %s', async (works) => {
    if (!works) fake('fallocate', 'exit 1');
    const file = join(path, RESERVE_FILE);
    expect([await reserve(2048, 2 ** 50), existsSync(file)]).toEqual(['ok', false]);
    expect([await reserve(2048), await reserve(2048)]).toEqual(['changed', 'ok']);
    expect(statSync(file).blocks).toBeGreaterThanOrEqual(4096);
    expect([await reserve(1024), statSync(file).size]).toEqual(['changed', 1 << 20]);
    expect([await reserve(0), existsSync(file)]).toEqual(['changed', false]);
  });

  it("does not count other files in a log directory as Kafka's", async () => {
    write('dump.hprof', Buffer.alloc(1 << 20, 1));
    const { kafkaKb, kafkaFiles, kbByTopic } = parseDiskUsage(await output(loadRemoteScript('disk-usage'), path), /-\d+$/);
    expect([[...kbByTopic], kafkaFiles]).toEqual([[['a-b', kafkaKb]], 10]);
  });

  it('takes the lock on a full disk, and excludes a run that comes once there is space', async () => {
    const take = (token: string) =>
      acquireHostLock(context, { token, staleSeconds: 60, holder: parseHolder('') }, new AbortController().signal);
    symlinkSync('/dev/full', join(host.base, '.lock-new.first'));
    expect([await take('first'), readdirSync(join(host.base, 'lock'))]).toEqual([null, []]);
    rmSync(join(host.base, 'lock'), { recursive: true });
    expect([(await take('second'))?.token, await renewHostLock(context, 'first')]).toEqual(['first', true]);
    await releaseHostLock(context, 'first');
    expect(await take('second')).toBeNull();
  });
});

it('parses any output into finite numbers and plain names', async () => {
  const piece = fc.oneof(
    fc.string(),
    fc.constantFrom(
      '\n',
      'segment 3 4 ./',
      `t-0/${baseOf(1)}`,
      '.log\n',
      '../',
      '==> ./',
      '.timeindex <==\n',
      '7\t./t-1\n',
      `\nsegment 3 4 ./t-0/${baseOf(1)}.log\n`,
    ),
  );
  const property = fc.property(fc.array(piece, { maxLength: 20 }), (pieces) => {
    for (const { topic, segments } of parseSegments(pieces.join(''), PLACE).replicas) {
      expect(topic).not.toContain('/');
      expect(segments.every(({ bytes, newestMs }) => Number.isFinite(bytes + newestMs))).toBe(true);
    }
    const { usedKb, kafkaKb } = parseDiskUsage(pieces.join(''), /./);
    expect(Number.isFinite(usedKb + kafkaKb)).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
