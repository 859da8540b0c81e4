// Fuzzes the parsers of host output.
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { parseHostDiagOutput } from '../../../../src/flows/diag/collect-host.js';
import { parseFacts } from '../../../../src/hosts/facts/parse.js';
import type { HostFactsRequest } from '../../../../src/model/facts.js';
import { parseHostOsLimits } from '../../../../src/verify/preflight/read-limits.js';
import { FUZZ_TIMEOUT_MS } from '../../../support/fuzz/fuzz-limits.js';
import { fuzzTextParser } from '../../../support/fuzz/fuzz-text.js';
import { factsBlock as block } from '../../../support/fixtures/facts-answer.js';

const REQUEST: HostFactsRequest = {
  home: '/h',
  base: '/h/b',
  javaHome: null,
  files: ['/f'],
  dirs: ['/d', '/e'],
  dataDirs: ['/d'],
  bundles: [{ dir: '/k', record: '/r' }],
  secrets: ['/s'],
  services: ['kafka'],
  logs: { kafka: '/h/b/log/kafka.log' },
  names: ['n1'],
};
const FACTS = [
  'fams-facts 1',
  ...['clock 1700000000', 'up 100.25', 'uid 5000', 'user fams', 'system Linux 6.1.0 x86_64', 'hostname h1', 'boot b007', 'cpus 2'],
  ...['cpu-list 0-3,8-11 0-2,4-9', 'boot-way cron', 'lingers no', 'missing tar', 'home-writable yes', 'resolver yes'],
  ...['listen tcp 0100007F:07E8 1000 99', 'listen tcp6 00000000000000000000000001000000:2384 5000 7'],
  block('accounts', 'root:x:0:0:root:/root:/bin/sh\nfams:x:5000:5000::/h:/bin/sh\n'),
  block('statuses', '5000|644 1700000000|/f|\n5000|600 1700000000|/s|\n5000|755 1700000000|/d|\n0|755 4096|/|\n'),
  ...['file 0 file', 'dir 0 dir 3', 'dir 1 absent', 'bundle 0 absent'],
  block(
    'disk',
    'Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 10 5 5 50% /data\n//s/my share 10 4 6 40% /mnt/my data\n9 8\n9 8\n',
  ),
  block(
    'texts',
    '==> /dev/null <==\n\n==> /proc/uptime <==\n101.25 199.00\n\n==> /proc/meminfo <==\nMemTotal:  1000 kB\nMemFree: 100 kB\n',
  ),
  ...['secret 0 absent', `service 0 running 7 6 1700000000 0 ${'a'.repeat(64)} 120 S`, 'managed 0', 'marks 0', 'booted-by 0 cron'],
  ...['java-home /j', 'java-version 17.0.15', 'runtime 0 no 17.0.15', 'runtime-home 0 /j', 'software 7 kafka_2.13-4.4.0', 'child 8 7'],
  ...['holder 99 7', 'name 0 127.0.0.1 ::1', 'complaints 1', 'log 0 2026-01-02 03:04:05'],
  block('arguments 8', 'java\0-Xmx1g\0'),
  block('lines 0', '2026-01-02 03:04:06,000 ERROR Log [main] Disk error\njava.io.IOException: No space left on device\n'),
  ...['end', ''],
].join('\n');

const KEYS = [
  ...[
    'clock',
    'up',
    'uid',
    'cpu-list',
    'listen',
    'holder',
    'accounts',
    'file',
    'secret',
    'sums',
    'statuses',
    'texts',
    'dir',
    'entries',
    'disk',
  ],
  ...['identity', 'counted', 'bundle', 'previous', 'link', 'strangers', 'users', 'tenant', 'place', 'service-owner', 'service-settings'],
  ...[
    'service',
    'failure',
    'retry',
    'waits',
    'runtime',
    'java-home',
    'java-version',
    'child',
    'arguments',
    'software',
    'log',
    'lines',
    'name',
  ],
];
const word = fc.constantFrom(
  ...['0', '1', '7', '-1', '999999999999', '9'.repeat(400), '', '-', 'running', 'file', 'dir', 'ours', 'there', 'other', 'tcp', 'tcp6'],
  ...[
    '0100007F:07E8',
    'F:F',
    '5000|644',
    '1700000000|/f|',
    `${'9'.repeat(20)}|/d|`,
    '==>',
    '/f',
    '<==',
    '50%',
    '__proto__',
    '2026-13-40',
    '25:61:61,000',
    'ERROR',
  ],
);
const words = fc.array(word, { maxLength: 6 }).map((some) => some.join(' '));
const content = fc.array(fc.tuple(words, fc.constantFrom('\n', '\0', ':', '=')), { maxLength: 4 }).map((parts) => parts.flat().join(''));
const entry = fc
  .tuple(fc.constantFrom(...KEYS), fc.constantFrom('', ' 0', ' 1', ' 7'), fc.oneof(fc.record({ words }), fc.record({ content })))
  .map(([key, index, rest]) => ('words' in rest ? `${key}${index} ${rest.words}\n` : `${block(key + index, rest.content)}\n`));
const entries = fc.array(entry, { maxLength: 2 }).map((some) => some.join(''));
/** Entries go before and after the valid ones, because the first entry wins for some keys and the last for others. */
const generatedFacts = fc
  .tuple(entries, entries)
  .map(([first, last]) => FACTS.replace('\n', () => `\n${first}`).replace(/end\n$/, () => `${last}end\n`));

const LIMITS = `fams-limits 1
files 65536
swappiness 60
mount /data\\040x ext4 rw,noexec
libc glibc
obstacle 0 /data/x
own-name known n1
logout yes
java 0
openjdk version "17"
`;
const BLOCKS = `:log/kafka\n${Buffer.from('text').toString('base64')}\n.\nmissing conf/x it is not there\nend\n`;

describe('corrupt input yields a value or one clear error:', { timeout: FUZZ_TIMEOUT_MS }, () => {
  const parse = (text: string): unknown => parseFacts('h1', REQUEST, text, { beganMs: 0, endedMs: 9 });
  it('host facts', () => fuzzTextParser([FACTS], parse, { generated: generatedFacts, runs: 300 }));
  it('compressed host facts', () => fuzzTextParser([gzipSync(FACTS).toString('latin1')], parse));
  it('host limits', () => fuzzTextParser([LIMITS], (text) => parseHostOsLimits(text, ['/data/x/y'])));
  it('diagnostic output', () => fuzzTextParser([BLOCKS], parseHostDiagOutput));
});
