// logs --grep and --since, and -n across rotated files, with the real scripts.
// @module-tag linux
import { mkdirSync, renameSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { logs, type LogsOptions } from '../../../../src/flows/logs.js';
import { readUtcOffsetMs, searchLog } from '../../../../src/flows/logs/search.js';
import { linesSincePattern, timeOfLine } from '../../../../src/flows/logs/times.js';
import { loadRemoteScript } from '../../../../src/hosts/session/scripts.js';
import { formatLocalTime } from '../../../../src/util/local-time.js';
import { HOUR_MS } from '../../../../src/util/units.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';
import { ADDRESSES, localCluster } from '../local-cluster.js';

const MIDNIGHT = Date.UTC(2026, 2, 5);
const at = (hour: number): number => MIDNIGHT + hour * HOUR_MS;
const utc = (time: number): string => new Date(time).toISOString();
const log4j = (time: number, offsetMs = 0): string =>
  utc(time + offsetMs)
    .replace('T', ' ')
    .replace('.', ',')
    .slice(0, -1);

function write(path: string, ...lines: readonly string[]): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, lines.map((line) => `${line}\n`).join(''));
}

it('matches exactly the lines from a second on, in local time and in UTC', async () => {
  const distance = fc.oneof(...[3e3, 1e6, 1e9, 1e11].map((max) => fc.integer({ min: -max, max })));
  const property = fc.property(fc.integer({ min: 1e9, max: 4e9 }), distance, fc.integer({ min: -48, max: 56 }), (seconds, ms, quarters) => {
    const [time, offsetMs] = [seconds * 1000 + ms, quarters * 900_000];
    for (const line of [log4j(time, offsetMs), utc(time)]) {
      expect(new RegExp(linesSincePattern(seconds * 1000, offsetMs)).test(line)).toBe(ms >= 0);
      expect(timeOfLine(`${line} text`, offsetMs)).toBe(time);
    }
  });
  await fc.assert(property, { seed: 821, numRuns: 1000 });
});

describe.each(SHELLS)('with %s', { timeout: 60_000 }, (shell) => {
  const OFFSET_MS = -3.5 * HOUR_MS;
  const entry = (hour: number, text: string): string => `${log4j(at(hour), OFFSET_MS)} ${text}`;

  function setUp() {
    const host = new TestHost(shell);
    onTestFinished(() => host.remove());
    host.env['TZ'] = 'NST3:30';
    const [path, { signal }] = [join(host.home, 'my logs', 'kafka.log'), new AbortController()];
    const search = async (text: string, since = 0, hasEntries = true): Promise<readonly string[]> => {
      const log = { path, hasEntries, utcOffsetMs: await readUtcOffsetMs(host.session(), MIDNIGHT, signal) };
      return (await searchLog(host.session(), log, { text, since, count: 100, signal })).lines.map(({ line }) => line);
    };
    return { host, path, search };
  }

  it("reads the rotated files in order, from a time in the host's zone", async () => {
    const { path, search } = setUp();
    write(`${path}.2`, entry(1, 'one'), entry(2, 'two'), '\tat two', entry(3, 'three'), '\tat three');
    writeFileSync(`${path}.1`, entry(4, 'four'));
    write(path, entry(5, 'five'));
    expect(await search('', at(3))).toEqual([entry(3, 'three'), '\tat three', entry(4, 'four'), entry(5, 'five')]);
    expect(await search(' f')).toEqual([entry(4, 'four'), entry(5, 'five')]);
    expect(await search('two', at(2.5))).toEqual([]);
  });

  it('gives a match in a stack trace the first line of its entry, once', async () => {
    const { path, search } = setUp();
    write(path, entry(1, 'fine'), entry(2, 'ERROR'), 'a.B: x', 'Caused by: c.D', '\tat c', 'Caused by: e.F', entry(3, 'fine'));
    expect(await search('Caused')).toEqual([entry(2, 'ERROR'), 'Caused by: c.D', 'Caused by: e.F']);
  });

  it('keeps output without a time that may be newer', async () => {
    const { path, search } = setUp();
    write(path, 'old', `${utc(at(1))} fams-ops: started`, 'Terminating', '2026-03-05T04:00:00Z fams-ops: ended');
    expect(await search('', at(3), false)).toEqual(['Terminating', '2026-03-05T04:00:00Z fams-ops: ended']);
    utimesSync(path, at(2) / 1000, at(2) / 1000);
    expect(await search('', at(3), false)).toEqual([]);
  });

  it.each(['-v', '--', 'a.c', '[x]{2}(y|z)+*?^$', '\\1\\', `'"$(id)/`, 'Zoë 订单'])('takes %s as text', async (text) => {
    const { path, search } = setUp();
    write(path, entry(1, 'abc \0'), entry(2, `<${text}>`), entry(3, 'xxy'), entry(4, 'x'), entry(5, `<${text}>`));
    expect(await search(text)).toEqual([entry(2, `<${text}>`), entry(5, `<${text}>`)]);
  });

  // Busybox does not look its own commands up in PATH.
  it.skipIf(shell === 'busybox')('fails if the log is rotated during the search', async () => {
    const { host, path, search } = setUp();
    write(path, entry(1, 'one'));
    // The script runs cut once, after it has listed the files.
    writeFileSync(join(host.fakes, 'cut'), `#!/bin/sh\ncat\nmv '${path}' '${path}.1'\n: >'${path}'\n`, { mode: 0o755 });
    await expect(search('one')).rejects.toThrow('was rotated during the search');
  });

  it('prints the end of a log from its rotated files too', async () => {
    const { host, path } = setUp();
    const tail = async (lines: number): Promise<string> =>
      (await host.session().run(loadRemoteScript('tail'), [String(lines), 'once', path, `${path}.out`], { deadlineMs: 20_000 })).stdout;
    write(`${path}.3`, '1', '2');
    writeFileSync(`${path}.2`, '3');
    write(path, '4', '5');
    write(`${path}.out`, 'other');
    expect([await tail(1), await tail(4), await tail(9)]).toEqual(['5\n', '2\n3\n4\n5\n', '1\n2\n3\n4\n5\n']);
    renameSync(path, `${path}.1`);
    expect(await tail(3)).toBe('3\n4\n5\n');
  });
});

describe('a search of a cluster', { timeout: 60_000 }, () => {
  async function setUp() {
    const { dir, options } = await localCluster();
    const notes: string[] = [];
    const pathOf = (host: number, name: string): string => join(dir, ADDRESSES[host] ?? '', '.fams-ops/here/log', name);
    write(pathOf(0, 'kafka.log.1'), `${utc(at(1))} order 1`, `${utc(at(4))} order 4`);
    write(pathOf(0, 'zookeeper.out'), `${utc(at(3))} order 3`);
    write(pathOf(1, 'kafka.log'), `${utc(at(2))} order 2`, `${utc(at(5))} other`);
    const sink: LogsOptions['sink'] = (event) => notes.push(...(event.kind === 'note' ? [event.text] : []));
    const run = (own: Partial<LogsOptions>) =>
      logs({ ...options, sink, component: null, lines: null, follow: false, onLine: () => undefined, ...own });
    return { pathOf, notes, run };
  }

  it('merges all hosts and components by time, and says how far the logs go back', async () => {
    const { notes, run } = await setUp();
    const { exitCode, result } = await run({ grep: 'order' });
    expect(result.lines.map(({ host, component, line }) => `${host} ${component} ${line.slice(-1)}`)).toEqual([
      '127.0.0.1 kafka 1',
      '127.0.0.2 kafka 2',
      '127.0.0.1 zookeeper 3',
      '127.0.0.1 kafka 4',
    ]);
    expect([exitCode, result.truncated, result.completeSince]).toEqual([0, false, utc(at(2))]);
    await run({ grep: 'refund', since: utc(at(3)) });
    expect(notes).toEqual([
      `Found 4 lines. The log of kafka on 127.0.0.2 goes back only to ${formatLocalTime(at(2))}.`,
      `Found 0 lines since ${formatLocalTime(at(3))}.`,
    ]);
  });

  it('says that -n has left lines out', async () => {
    const { notes, run } = await setUp();
    const { result } = await run({ component: 'kafka', grep: 'order', lines: 2 });
    expect([result.lines.map(({ line }) => line.slice(-1)), result.truncated]).toEqual([['2', '4'], true]);
    expect(notes).toEqual(['Showing only the last 2 lines.']);
  });

  it('exits with 3 if a log cannot be read, and prints the others', async () => {
    const { pathOf, run } = await setUp();
    mkdirSync(pathOf(0, 'kafka.log.2'));
    const { exitCode, result } = await run({ grep: 'order' });
    expect([exitCode, result.lines.length, result.hosts[0]?.error]).toEqual([3, 2, `${pathOf(0, 'kafka.log.2')} is not readable`]);
  });

  it.each([{}, { grep: '' }, { grep: 'a\nb' }, { since: 'yesterday' }, { since: '2999-01-01' }])('refuses %j', async (own) => {
    await expect((await setUp()).run(own)).rejects.toMatchObject({ code: 'USAGE' });
  });
});
