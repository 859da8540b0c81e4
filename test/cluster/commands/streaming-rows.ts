// Rows for the streaming tier. Its totals are compared with a recount of the records that kcat reads.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { expectDocumented } from '../../cli/documented.js';
import { describeRun, LATE_BATCHES } from '../../support/bed/fams.js';
import { linesOf, listed, recount } from '../../support/clients/recount.js';
import { TOPIC } from '../../support/bed/streaming-generations.js';
import { Streaming } from '../../support/fixtures/streaming.js';
import { HOSTS } from './generations.js';
import type { Row } from './row.js';
import type { SharedCluster } from './shared-cluster.js';

const streamOf = ({ bed, fams, generation, kcat }: SharedCluster): Streaming => new Streaming(bed, fams, HOSTS, generation.software, kcat);

export const STREAMING_ROWS: readonly Row[] = [
  {
    command: 'launch',
    title: 'starts Spark and the jobs, and the first hot list is correct',
    test: async (cluster) => {
      const { bed, fams, generation } = cluster;
      const run = await fams.succeedDespite(LATE_BATCHES, 'launch');
      const stream = streamOf(cluster);
      const document = await stream.newest();
      const lines = linesOf(document, await stream.log());
      expect([document.records, listed(document)]).toEqual([lines.length, recount(lines)]);
      expect(lines.length).toBeGreaterThan(0);

      const workers = HOSTS.filter((host) => generation.streamingRoles[host - 1]?.includes('spark-worker'));
      const uiUrls = run.result.consoles.map(({ url }) => url);
      const daemons = [`http://${bed.address(1)}:8080`, ...workers.map((host) => `http://${bed.address(host)}:8081`)];
      expect(uiUrls).toEqual([...daemons, expect.stringMatching(/:4040$/)]);
      for (const url of uiUrls) {
        const curl = ['curl', '-sL', '-m', '120', '-o', '/dev/null', '-w', '%{http_code}', url];
        const [inside, outside] = [await bed.network(1, curl), await bed.operator(curl)];
        expect([url, inside.stdout, outside.stdout]).toEqual([url, '200', url === daemons[0] ? '200' : '403']);
      }
      const { result } = await fams.run('status');
      expect(result.consoles.map(({ url }) => url)).toEqual(uiUrls);
      expect(result.spark).toMatchObject({ workersAlive: workers.length, coresUsed: 1, applications: [{ state: 'RUNNING' }] });
      expect([result.job?.state, result.producer?.state]).toEqual(['counting', 'producing']);
    },
  },
  {
    command: 'launch',
    title: 'and provision change nothing the second time',
    test: async (cluster) => {
      expect((await cluster.fams.succeedDespite(LATE_BATCHES, 'launch')).result.changes).toBe(0);
      expect((await cluster.fams.succeed('provision')).result.changes).toBe(0);
    },
  },
  {
    command: 'hot',
    title: 'matches the per-page totals of the topic once the producer is stopped',
    test: async (cluster) => {
      await cluster.fams.succeed('launch', '--stop', 'producer');
      const stream = streamOf(cluster);
      const document = await stream.caughtUp();
      const lines = await cluster.kcat.consume(TOPIC);
      expect([document.records, document.malformed, listed(document)]).toEqual([lines.length, 0, recount(lines)]);
      expect(Object.values(document.offsets)).toEqual((await stream.ends()).map((next) => ({ from: 0, next })));
      const shown = await cluster.fams.succeed('hot', '--once');
      expect(shown.result).toMatchObject({ stale: false, records: lines.length, malformed: 0, top: recount(lines) });
      const { producer } = (await cluster.fams.run('status')).result;
      expect(producer).toMatchObject({ failed: 0, acknowledged: producer?.sent });
    },
  },
  {
    command: 'hot',
    title: 'counts malformed records separately from valid ones',
    test: async (cluster) => {
      const stream = streamOf(cluster);
      const before = await stream.newest();
      const malformed = ['page1|x|1|0', 'page1|1|1', '|1|1|1', 'page1|1|1|2', `${'p'.repeat(10_000)}|1|1|0`];
      await cluster.kcat.produce(TOPIC, ['page37|5|1.5119122|-1', ...malformed]);
      await stream.caughtUp();
      const { result } = await cluster.fams.run('hot', '--once');
      expect(result).toMatchObject({ records: before.records + 1, malformed: before.malformed + 5 });
    },
  },
  {
    command: 'feed',
    title: 'produces the valid lines of a file, and the calculator counts them',
    test: async (cluster) => {
      const stream = streamOf(cluster);
      const before = await stream.newest();
      const events = Array.from({ length: 500 }, (_, i) => `fed${i % 7}|${i % 5}|0.25|1`);
      const file = join(cluster.bed.home, 'events.txt');
      await writeFile(file, ['热点|x|1|1', ...events, '|1|1|1'].join('\n'));
      await cluster.fams.fail(2, 'QUESTION_UNANSWERED', 'feed', file);
      const fed = await cluster.fams.run('feed', file, '--rate', '5000', '--yes');
      expect(fed.code, describeRun(fed)).toBe(3);
      expectDocumented('feed', fed.result);
      expect(fed.result).toMatchObject({ sent: 500, acknowledged: 500, failed: 0, malformed: 2, lines: 502, interrupted: false });
      expect(fed.stderr).toMatch(/line 1 is not a valid page view.*热点/);
      expect((await cluster.kcat.consume(TOPIC)).filter((line) => line.startsWith('fed')).toSorted()).toEqual(events.toSorted());
      expect((await stream.caughtUp()).records - before.records).toBe(500);
    },
  },
  {
    command: 'launch',
    title: '--stop stops the streaming tier, and an intentionally stopped calculator is only a warning',
    test: async (cluster) => {
      await cluster.fams.succeed('launch', '--stop', 'calculator');
      const run = await cluster.fams.run('verify', '--fast');
      expect(run.code, describeRun(run)).toBe(3);
      expect(run.result.checks.find(({ id }) => id === 'calculator.counts')?.status).toBe('skip');
      expect(run.result.checks.find(({ id, status }) => id === 'host.service' && status === 'warn')?.message).toBe(
        'was stopped intentionally',
      );
      await cluster.fams.succeed('launch', '--stop');
      const running = (await cluster.fams.processes()).filter((service) => service.includes(' running '));
      expect(new Set(running.map((service) => service.split(' ')[1]))).toEqual(new Set([cluster.generation.software.voter, 'kafka']));
    },
  },
];
