// Parsing of unusual and malformed facts.sh output.
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { decodeProcNetAddress } from '../../../../src/hosts/facts/listeners.js';
import { parseFacts } from '../../../../src/hosts/facts/parse.js';
import { javaMajor } from '../../../../src/model/queries/java.js';
import type { HostFacts } from '../../../../src/model/facts.js';
import { factsBlock as block } from '../../../support/fixtures/facts-answer.js';

const HOST_LINES = ['uid 5000', 'user fams', 'system Linux 6.1.0 x86_64', 'hostname h1', 'boot b007', 'cpus 2', 'boot-way absent'];
const REQUIRED_LINES = ['clock 1700000000', 'up 100.25', ...HOST_LINES];

function parse(lines: readonly string[], overrides: Partial<Parameters<typeof parseFacts>[1]> = {}): HostFacts {
  const output = ['fams-facts 1', ...REQUIRED_LINES, ...lines, 'end', ''].join('\n');
  return parseFacts('h1', { ...EMPTY_REQUEST, ...overrides }, output, { beganMs: 1_700_000_000_000, endedMs: 1_700_000_001_200 });
}

const EMPTY_REQUEST = { home: '/h', base: '/h/b', javaHome: null, files: [], dirs: [], dataDirs: [], bundles: [], services: [], names: [] };

test('optional facts may be missing', () => {
  const facts = parse([]);
  expect(facts).toMatchObject({ java: null, listeners: [], missingTools: [], homeWritable: false });
  expect(facts.memory).toEqual({ totalKb: 0, availableKb: 0, swapTotalKb: 0, swapFreeKb: 0 });
});

/** The uptime that the script reads when it finishes. */
const uptime = (seconds: string): string => block('texts', `==> /dev/null <==\n\n==> /proc/uptime <==\n${seconds} 199.00\n`);

test('a clock with one-second resolution adds half a second of error', () => {
  expect(parse([uptime('101.25')])).toMatchObject({ clockMs: 1_700_000_001_000, operatorClockMs: 1_700_000_000_600, clockErrorMs: 610 });
});

test("the script's run time does not add to the clock error", () => {
  const output = ['fams-facts 1', ...REQUIRED_LINES.slice(1), 'clock 1700000000100000000', uptime('103.25'), 'end', ''].join('\n');
  const facts = parseFacts('h1', EMPTY_REQUEST, output, { beganMs: 1_700_000_000_000, endedMs: 1_700_000_003_200 });
  expect(facts).toMatchObject({ clockMs: 1_700_000_001_600, operatorClockMs: 1_700_000_001_600, clockErrorMs: 110 });
});

test('counts only CPUs that are online and in the affinity mask', () => {
  expect(parse(['cpu-list 0-3,8-11 0-2,4-9']).cpus).toBe(5);
  expect(parse(['cpu-list 0 0-127']).cpus).toBe(1);
  expect(parse([]).cpus).toBe(2);
});

test('estimates available memory on a kernel without MemAvailable', () => {
  const meminfo = 'MemTotal:  1000 kB\nMemFree: 100 kB\nBuffers: 20 kB\nCached: 3 kB\nSwapCached: 7 kB\n';
  const { memory } = parse([block('texts', `==> /dev/null <==\n\n==> /proc/meminfo <==\n${meminfo}`)]);
  expect(memory).toEqual({ totalKb: 1000, availableKb: 123, swapTotalKb: 0, swapFreeKb: 0 });
});

test.each([
  ['nothing', ''],
  ['output from a login profile', 'Welcome!\nfams-facts 1\nend\n'],
  ['truncated gzip output', gzipSync('fams-facts 1\nuid 1\nend\n').toString('latin1').slice(0, -9)],
  ['truncated output', 'fams-facts 1\nuid 1\n'],
  ['output truncated in its last line', 'fams-facts 1\nuid 1\nend'],
])('rejects %s', (_what, output) => {
  expect(() => parseFacts('h1', EMPTY_REQUEST, output, { beganMs: 0, endedMs: 0 })).toThrow(
    expect.objectContaining({ code: 'COMMAND_FAILED', where: { host: 'h1' } }) as Error,
  );
});

test.each([
  ['a malformed line', ['%%%']],
  ['an unterminated block', [block('texts', 'x').slice(0, -1)]],
  ['a block without a marker', [':texts', 'x']],
  ['an invalid number', ['listen tcp 0100007F:07E8 x 1']],
  ['an invalid address', ['listen tcp 0100007:07E8 0 1']],
])('rejects %s', (_what, lines) => {
  expect(() => parse(lines)).toThrow(expect.objectContaining({ code: 'COMMAND_FAILED' }) as Error);
});

test.each([
  ['file', { files: ['/f'] }],
  ['directory', { dirs: ['/d'] }],
  ['service', { services: ['kafka'] as const }],
  ['bundle', { bundles: [{ dir: '/k', record: '/r' }] }],
])('rejects output that omits a requested %s', (_what, overrides) => {
  expect(() => parse([], overrides)).toThrow(expect.objectContaining({ code: 'COMMAND_FAILED' }) as Error);
});

test('a file that is deleted between stat and read is unreadable', () => {
  expect(parse([block('statuses', '0|644 70000|/f|\n'), 'file 0 file'], { files: ['/f'] }).files).toEqual({
    '/f': { kind: 'other', what: 'a file that cannot be read' },
  });
});

test('the accept queue of a listening socket is hexadecimal', () => {
  expect(parse(['listen tcp 0100007F:07E8 0 99 00000033']).listeners).toMatchObject([{ acceptQueue: 51 }]);
});

test('a uid without an account is shown as a number', () => {
  const { listeners } = parse(['listen tcp 0100007F:07E8 1234 99', block('accounts', 'root:x:0:0:root:/root:/bin/sh\n')]);
  expect(listeners).toEqual([{ address: '127.0.0.1', port: 2024, uid: 1234, user: 'uid 1234', pid: null, command: null }]);
});

test.each([
  ['0100007F', false, '127.0.0.1'],
  ['7F000001', true, '127.0.0.1'],
  ['00000000', false, '0.0.0.0'],
  ['00000000000000000000000000000000', false, '::'],
  ['00000000000000000000000001000000', false, '::1'],
  ['0000000000000000FFFF00000101A8C0', false, '192.168.1.1'],
  ['B80D01200000000000000000010000FF', false, '2001:db8::ff00:1'],
  ['20010DB8000000000000000000000001', true, '2001:db8::1'],
  ['01', false, null],
])('address %s (big endian: %s) is %s', (hex, bigEndian, address) => {
  expect(decodeProcNetAddress(hex, bigEndian)).toBe(address);
});

test.each([
  ['1.8.0_412', 8],
  ['1.7.0', 7],
  ['9', 9],
  ['17.0.15', 17],
  ['22-ea', 22],
  ['25.0.3+9', 25],
  ['unknown', null],
])('Java %s is %s', (version, major) => {
  expect(javaMajor(version)).toBe(major);
});

describe('disks', () => {
  const TITLE = 'Filesystem 1024-blocks Used Available Capacity Mounted on';
  const SHARE = '//server/my share 1000 400 600 40% /mnt/my data';
  const share = { mount: '/mnt/my data', sizeKb: 1000, freeKb: 600, inodes: 9, freeInodes: 8 };

  test('handles spaces in names, a size of zero and missing inode counts', () => {
    const table = [TITLE, SHARE, 'proc 0 0 0 - /proc', '/dev/sdb 10 5 5 50% /data', '9 8', '0 0', '- -', ''].join('\n');
    const { dirs } = parse(['dir 0 absent', 'dir 1 absent', 'dir 2 absent', block('disk', table)], { dirs: ['/a', '/b', '/c'] });
    const data = { mount: '/data', sizeKb: 10, freeKb: 5, inodes: 0, freeInodes: 0 };
    expect(Object.values(dirs)).toEqual([share, null, data].map((disk) => ({ kind: 'absent', disk })));
  });

  test('keeps the other disks in order when one has no df row', () => {
    const answers = [[TITLE, SHARE, ''], [''], [TITLE, SHARE, '9 8', '']].map((lines) => block('disk', lines.join('\n')));
    const { dirs } = parse(['dir 0 absent', 'dir 1 absent', ...answers], { dirs: ['/a', '/b'] });
    expect(Object.values(dirs)).toEqual([null, share].map((disk) => ({ kind: 'absent', disk })));
  });
});
