// corruption-log.sh with its parser, and replica.sh, on plain directories.
// @module-tag linux
import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { loadRemoteScript } from '../../../../../src/hosts/session/scripts.js';
import { parseDamageLog } from '../../../../../src/kafka/live/corruption/broker-log.js';
import { parseReplicaName, replicaName } from '../../../../../src/model/corruption.js';
import { readTemplate } from '../../../../../src/service-files/formats/templates.js';
import { SHELLS, TestHost } from '../../../../support/fakes/test-shells.js';
import { FUZZ_SEED } from '../../../../support/fuzz/fuzz-limits.js';
import { formatTruncationEvent, unacceptedLosses } from '../../../../../src/kafka/live/corruption/truncations.js';
import { DAY_MS } from '../../../../../src/util/units.js';

const FETCH =
  'ERROR ReplicaManager Error processing fetch with max size 1 from consumer on partition a-_1:my.orders-1-0: PartitionData(fetchOffset=42, x)';
const GAVE_UP =
  'WARN when cleaning log Log(dir=/d/state-0, logStartOffset=5, logEndOffset=9). Marking its partition (state-0) as uncleanable';
const CREATED = 'INFO Created log for partition state-0 in /d/state-0 with properties {}';

describe.each(SHELLS)('in %s', (shell) => {
  let host: TestHost;
  let second = 10;
  const at = (path: string): string => join(host.home, path);
  const run = (script: string, ...args: readonly string[]) =>
    spawnSync(join(host.tools, 'sh'), ['-c', loadRemoteScript(script), script, ...args], { env: host.env, encoding: 'utf8' });
  function put(path: string, text: string): void {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  }
  beforeEach(() => {
    host = new TestHost(shell);
  });
  afterEach(() => host.remove());
  const readLog = () => parseDamageLog(run('corruption-log', 'read', at('kafka.corruption'), at('kafka.log'), at('data')).stdout);

  describe('corruption-log.sh', () => {
    const log = (...lines: readonly string[]): void =>
      appendFileSync(at('kafka.log'), lines.map((line) => `2026-01-01 10:00:${second++},000 ${line}\n`).join(''));
    function readAndSave(): readonly string[] {
      const { reports, position } = readLog();
      const lines = reports.map((report) => `${report.kind} ${replicaName(report)} ${report.offset}`);
      run('corruption-log', 'write', at('kafka.corruption'), [`position ${position ?? ''}`, ...lines].join('\n'));
      return lines;
    }

    it('reports a repeated fetch error once, and no corrupt produce request', () => {
      log(
        FETCH,
        FETCH,
        'ERROR Error processing append operation on partition t-0',
        'CorruptRecordException: Record is corrupt in topic partition t-0.',
      );
      log('ERROR Found invalid messages during fetch for partition u-3 offset 7', FETCH);
      expect(readAndSave()).toEqual(['suspect u-3 7', 'suspect my.orders-1-0 42']);
      expect(readLog().isRecordStale).toBe(false);
    });

    it('suspects the end of each closed segment whose index Kafka has rebuilt', () => {
      const segments = [0, 200, 400].map((offset) => `data dir/t-0/${String(offset).padStart(20, '0')}.log`);
      for (const segment of segments) put(segment, '');
      const causes = [',', ' due to a bad size,', ','];
      log(
        ...segments.map(
          (path, i) => `corresponding to log file ${at(path)}${causes[i] ?? ''} recovering segment and rebuilding index files...`,
        ),
      );
      expect(readAndSave()).toEqual(['suspect t-0 199', 'suspect t-0 399']);
    });

    it('keeps a report through rotations and a restart, until the replica is a new one', () => {
      log(CREATED);
      expect(readAndSave()).toEqual([]);
      log(GAVE_UP);
      renameSync(at('kafka.log'), at('kafka.log.1'));
      log('INFO more');
      expect(readAndSave()).toEqual(['uncleanable state-0 5']);
      for (const file of ['kafka.log', 'kafka.log.1']) rmSync(at(file));
      log('INFO Starting the log cleaner');
      expect(readAndSave()).toEqual(['retrying state-0 5']);
      log(GAVE_UP, CREATED, GAVE_UP);
      expect(readAndSave()).toEqual(['uncleanable state-0 5']);
      log(CREATED);
      expect(readAndSave()).toEqual([]);
    });

    it('keeps a truncation below the high watermark for a week, unless the inventory accepts it', () => {
      const line = (days: number, replica: string, end: number): string =>
        `${new Date(Date.now() - days * DAY_MS).toISOString().slice(0, 10)} 10:00:00,000 WARN  UnifiedLog [t] Truncating ${replica} to offset 5 below high watermark ${end}\n`;
      put(
        'kafka.log',
        [line(10, 'old-0', 9), line(3, 't-0', 9), line(3, 't-0', 12), line(3, 'future moved-0', 9), line(2, 'u-1', 6)].join(''),
      );
      const { truncations, position } = readLog();
      run(
        'corruption-log',
        'write',
        at('kafka.corruption'),
        [`position ${position ?? ''}`, ...truncations.map(formatTruncationEvent)].join('\n'),
      );
      rmSync(at('kafka.log'));
      expect(readLog()).toMatchObject({ truncations, isRecordStale: false });
      const lossesAfter = (acceptedUntil: number) =>
        unacceptedLosses(truncations, { thresholds: { 'kafka.truncation': { acceptedUntil } } });
      expect(lossesAfter(0)).toMatchObject([{ topic: 't', from: 5, to: 12 }, { topic: 'u' }]);
      expect(lossesAfter((truncations[0]?.at ?? 0) / 1000)).toMatchObject([{ topic: 'u' }]);
    });

    it('reports a leader that was elected below its own high watermark, but no earlier, later or replayed election', () => {
      const elected = (year: number, replica: string, previous = 'Some(-1)'): string =>
        `${year}-01-01 10:00:00,000 The topic partition ${replica} was marked as RECOVERING.\n` +
        `${year}-01-01 10:00:00,000 INFO Leader ${replica} with id x starts at leader epoch 2 from offset 5 with y. Previous leader ${previous}\n`;
      put('kafka.watermarks.2', '0\n4\nt 0 9\nt 1 9\nt 2 5\nt 3 9\n');
      utimesSync(at('kafka.watermarks.2'), new Date('2100-01-01'), new Date('2100-01-01'));
      put('kafka.watermarks.1', '0\n1\nt 3 5\n');
      utimesSync(at('kafka.watermarks.1'), new Date('2102-01-01'), new Date('2102-01-01'));
      put(
        'kafka.log',
        [elected(2099, 't-0'), elected(2101, 't-1', 'None'), elected(2101, 't-2'), elected(2101, 't-3'), elected(2103, 't-3')].join(''),
      );
      expect(readLog().truncations).toMatchObject([{ topic: 't', partition: 3, from: 5, to: 9 }]);
    });

    it('reads the whole log if its record is damaged', () => {
      log(GAVE_UP);
      put('kafka.corruption', 'position x $(y)\n\0\0\0');
      expect(readAndSave()).toEqual(['uncleanable state-0 5']);
    });
  });

  describe('replica.sh', () => {
    const replica = (verb: string) => run('replica', verb, host.home, 'orders-0', 'ours', '1', 'id', at('data'));
    beforeEach(() => {
      put('bin/process.sh', readTemplate('service/process.sh'));
      put('run/maintenance/approval', 'approve\n');
      put('data/meta.properties', 'cluster.id=ours\nnode.id=1\n');
      put('data/.kafka_cleanshutdown', '');
      put('data/cleaner-offset-checkpoint', '0\n2\norders 0 9\norders 1 8\n');
      put('data/orders-0/partition.metadata', 'version: 0\ntopic_id: id');
    });

    it('keeps the replica until there is a new one', () => {
      expect(replica('inspect').stdout).toMatch(/^\d+\n\d+\n$/);
      expect(replica('set-aside').status).toBe(0);
      expect(readFileSync(at('data/cleaner-offset-checkpoint'), 'utf8')).toBe('0\n1\norders 1 8\n');
      expect(replica('discard').status).toBe(5);
      expect(readLog().kept).toMatchObject([{ topic: 'orders', partition: 0 }]);
      mkdirSync(at('data/orders-0'));
      expect(replica('discard').status).toBe(0);
      expect(readdirSync(at('data'))).toEqual(['.kafka_cleanshutdown', 'cleaner-offset-checkpoint', 'meta.properties', 'orders-0']);
    });

    it('also sets aside the partial copy of a move that is stuck at the damage', () => {
      put('second/meta.properties', 'cluster.id=ours\nnode.id=1\n');
      put('second/orders-0.abc-future/0.log', '');
      put('second/orders-0.eu-1.abc-future/0.log', '');
      const onBoth = (verb: string) => run('replica', verb, host.home, 'orders-0', 'ours', '1', 'id', at('data'), at('second'));
      expect(onBoth('set-aside').status).toBe(0);
      expect(existsSync(at('second/orders-0.abc-future'))).toBe(false);
      mkdirSync(at('data/orders-0'));
      expect(onBoth('discard').status).toBe(0);
      expect(readdirSync(at('second'))).toEqual(['meta.properties', 'orders-0.eu-1.abc-future']);
    });

    it('can make the shutdown count as unclean', () => {
      replica('approve-unclean');
      expect([replica('set-aside').status, existsSync(at('data/.kafka_cleanshutdown'))]).toEqual([0, false]);
    });

    function markAsRunning(): void {
      const started = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ')[19] ?? '';
      put('run/kafka.child', `${process.pid} ${started} ${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8')}`);
    }

    it.each([
      ['may not be mounted', () => rmSync(at('data/meta.properties'))],
      ['another cluster', () => put('data/meta.properties', 'cluster.id=theirs\nnode.id=1\n')],
      ['another broker', () => put('data/meta.properties', 'cluster.id=ours\nnode.id=11\n')],
      ['another topic', () => put('data/orders-0/partition.metadata', 'topic_id: other')],
      ['the broker is running', markAsRunning],
      ['no intact leader', () => renameSync(at('run/maintenance/approval'), at('run/maintenance/cancel'))],
    ])('moves nothing: %s', (reason, arrange) => {
      arrange();
      const { status, stderr } = replica('set-aside');
      expect(stderr).toContain(reason);
      expect([status, existsSync(at('data/orders-0'))]).toEqual([5, true]);
    });
  });
});

it('parses only valid partitions and offsets from any output', async () => {
  const word = (...likely: readonly string[]) => fc.oneof(fc.constantFrom(...likely), fc.string());
  const line = fc.tuple(
    word('logged', 'recorded', 'kept'),
    word('suspect', 'uncleanable', 'created'),
    word('t-0', 'a;b-1'),
    word('7', '-1', '1e9'),
  );
  await fc.assert(
    fc.property(fc.array(line), (lines) =>
      parseDamageLog(lines.map((words) => words.join(' ')).join('\n')).reports.every(
        (report) => parseReplicaName(replicaName(report)) !== null && Number.isSafeInteger(report.offset) && report.offset >= 0,
      ),
    ),
    { seed: FUZZ_SEED, numRuns: 500 },
  );
});
