// Hostile facts output is rejected quickly and with bounded memory.
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { parseFacts } from '../../../../src/hosts/facts/parse.js';
import { cpuTimer } from '../../../support/runner/cpu-time.js';
import { factsBlock as block } from '../../../support/fixtures/facts-answer.js';

const HOST_LINES = ['uid 5000', 'user fams', 'system Linux 6.1.0 x86_64', 'hostname h1', 'boot b007', 'cpus 2', 'boot-way absent'];
const REQUIRED_LINES = ['clock 1700000000', ...HOST_LINES];
const EMPTY_REQUEST = { home: '/h', base: '/h/b', javaHome: null, files: [], dirs: [], dataDirs: [], bundles: [], services: [], names: [] };
const MIB = 1 << 20;
/** The output limit of gatherFacts. */
const MAX_OUTPUT_BYTES = 8 * MIB;
/** A blocked event loop stops the keepalives of every other host. A quadratic parser would need minutes for these inputs. */
const MAX_CPU_MS = 5000;

function parse(lines: string, overrides: Partial<Parameters<typeof parseFacts>[1]> = {}) {
  const output = ['fams-facts 1', ...REQUIRED_LINES, lines, 'end', ''].join('\n');
  expect(output.length).toBeLessThanOrEqual(MAX_OUTPUT_BYTES + 1000);
  const cpuMs = cpuTimer();
  try {
    return parseFacts('h1', { ...EMPTY_REQUEST, ...overrides }, output, { beganMs: 0, endedMs: 0 });
  } finally {
    expect(cpuMs()).toBeLessThan(MAX_CPU_MS);
  }
}
const filled = (line: string, bytes = MAX_OUTPUT_BYTES): string => line.repeat(Math.floor(bytes / line.length)).trimEnd();

describe('facts output is rejected if it', () => {
  test.each([
    ['has endless empty lines', '\n'.repeat(MAX_OUTPUT_BYTES), /fams-ops cannot parse: invalid line ""/],
    ['has too many entries', filled('a b\n', MIB / 2), /more than 50000 entries/],
    ['has an oversized line', `system ${'x'.repeat(MAX_OUTPUT_BYTES)}`, /a line is too long \(\d+ characters\)/],
    ['has an oversized block', block('disk', 'A'.repeat(6 * MIB)), /a block is larger than 4096 KiB/],
    ['has an unterminated block', block('disk', filled('AAAA\n', MIB)).slice(0, -1), /unterminated block/],
    ['has nested blocks', filled(`${block('a', '').split('\n', 1).join()}\n`, MIB), /unterminated block/],
  ])('%s', (_what, lines, why) => {
    expect(() => parse(lines)).toThrow(why);
    expect(() => parse(lines)).toThrow(expect.objectContaining({ code: 'COMMAND_FAILED', where: { host: 'h1' } }) as Error);
  });
});

test('facts output is rejected if it is a gzip bomb', () => {
  const bomb = gzipSync(Buffer.alloc(64 * MIB)).toString('latin1');
  expect(() => parseFacts('h1', EMPTY_REQUEST, bomb, { beganMs: 0, endedMs: 0 })).toThrow(/larger than 8 MiB/);
});

describe('facts output is parsed in linear time if it', () => {
  test('has df rows crafted for regex backtracking', () => {
    const disk = (text: string): string => 'dir 0 absent\n' + filled(`${block('disk', `\n${text}`)}\n`, 4 * MIB);
    for (const text of ['1 '.repeat(200_000), `${'1'.repeat(300_000)}x`, ' '.repeat(300_000), '1 1 1 1% '.repeat(40_000)])
      expect(parse(disk(text), { dirs: ['/d'] })).toMatchObject({});
  });

  test('lists thousands of children of one process', () => {
    const children = Array.from({ length: 49_000 }, (_, i) => `child ${i} 7`).join('\n');
    const facts = parse(`service 0 running 7 6 1700000000 0\n${children}`, { services: ['kafka'] });
    expect(facts.services.kafka?.children).toHaveLength(49_000);
  });

  test('lists thousands of listeners, accounts and processes', () => {
    const lines = Array.from({ length: 12_000 }, (_, i) => [`listen tcp 0100007F:07E8 ${i} ${i}`, `holder ${i} ${i}`]);
    expect(parse(lines.flat().join('\n')).listeners).toHaveLength(12_000);
  });
});

test('parses df rows with unusual device names and mount points', () => {
  const of = (row: string) => {
    const table = `Filesystem 1024-blocks Used Available Capacity Mounted on\n${row}\n100 50\n`;
    const facts = parse(`dir 0 absent\n${block('disk', table)}`, { dirs: ['/d'] });
    return facts.dirs['/d'];
  };
  const disk = { sizeKb: 1000, freeKb: 700, inodes: 100, freeInodes: 50 };
  expect(of('/dev/sda1 1000 300 700 30% /')).toEqual({ kind: 'absent', disk: { ...disk, mount: '/' } });
  expect(of('//nas/a 12 b 50% 1000 300 700 30% /mnt/a  b c')).toEqual({ kind: 'absent', disk: { ...disk, mount: '/mnt/a  b c' } });
  expect(of('none 1000 300 30% /')).toEqual({ kind: 'absent', disk: null });
});
