// With default settings, the streaming tier shows no logs or private pages, counts no old view as today's, and keeps samples and events apart.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../support/bed/inventory.js';
import { KAFKA_4, TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { midnightIn } from '../support/runner/midnight.js';

const PATIENCE = { timeout: 180_000, interval: 1000 };
const CURL = ['curl', '-sL', '-m', '90', '--noproxy', '*', '-o', '/dev/null', '-w', '%{http_code}'];
const { zone } = midnightIn(12 * 3600);

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 1,
  deploy: 'streaming',
  timeout: 600_000,
  inventory: {
    hosts: hostsWith([voter, 'kafka'], [STREAMING_ROLES]),
    streaming: { producer: { messages: [5, 10] }, calculator: { cores: 1, zone } },
  },
});

describeGenerations('the defaults of the streaming tier', options, ({ bed, generation, fams, kcat, stream }) => {
  const fileOf = (name: string, text: string): string => {
    writeFileSync(join(bed.home, name), text);
    return join(bed.home, name);
  };

  it("serves only the master's overview beyond the cluster's hosts, and the rest through a tunnel", async () => {
    const id = (await fams.run('status')).result.spark?.applications[0]?.id ?? '';
    const log = `8081/logPage/?appId=${id}&executorId=0&logType=stderr`;
    const overview = ['8080/', '8080/json/', '8080/static/webui.css'];
    const others = [`8080/app/?appId=${id}`, `8080/static/../app/?appId=${id}`, '8081/', log, '4040/jobs/', '4040/streaming/'];
    for (const page of [...overview, ...others]) {
      const { stdout } = await bed.operator([...CURL, '--path-as-is', `http://${bed.address(1)}:${page}`]);
      // Jetty may reject a path with dots by itself.
      expect.soft([page, stdout === '200']).toEqual([page, overview.includes(page)]);
    }
    const login = ['-i', bed.keyFile, '-o', 'StrictHostKeyChecking=no', '-o', 'UserKnownHostsFile=/dev/null', `fams@${bed.address(1)}`];
    const tunnel = bed.spawnOperator(['ssh', '-N', '-L', `8081:${bed.address(1)}:8081`, ...login]);
    try {
      await expect.poll(async () => (await bed.operator([...CURL, `http://127.0.0.1:${log}`])).stdout, PATIENCE).toBe('200');
    } finally {
      tunnel.kill();
    }
  });

  it('asks before feed mixes events with the samples, until the remedy has removed them', async () => {
    const file = fileOf('events.txt', '/real|7|1|0\n');
    await stream.listOf('samples', ({ records }) => records > 0 || 'none');
    expect((await fams.fail(2, 'QUESTION_UNANSWERED', 'feed', file)).todo[0]).toContain('samples to false');
    await fams.writeInventory({ streaming: { producer: { samples: false } } });
    expect((await fams.fail(2, 'QUESTION_UNANSWERED', 'feed', file)).todo[0]).toContain('run "fams-ops launch"');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    expect((await fams.fail(2, 'QUESTION_UNANSWERED', 'feed', file)).what).toContain('still counts');
    await fams.succeed('hot', 'reset', '--yes');
    await fams.succeed('feed', file);
    expect((await kcat.consume(TOPIC)).filter((line) => line.startsWith('/real'))).toHaveLength(1);
    expect((await stream.caughtUp()).top).toMatchObject([{ page: '/real', clicks: 7 }]);
    const { epoch } = await stream.newest();
    await fams.succeed('hot', 'reset', '--recount', '--yes');
    await stream.listOf('the recount', (list) => list.epoch > epoch || 'the old list');
    expect((await stream.caughtUp()).top).toMatchObject([{ page: '/real', clicks: 7 }]);
  });

  it.runIf(generation === KAFKA_4)("does not count a view with yesterday's timestamp", async () => {
    const record = { key: null, value: '/old|9|1|0', time: Date.now() - 86_400_000 };
    await fams.succeed('topics', 'produce', TOPIC, fileOf('old.jsonl', `${JSON.stringify(record)}\n`), '--input', 'json');
    expect((await kcat.records(TOPIC)).find(({ payload }) => payload === record.value)?.ts).toBe(record.time);
    expect((await stream.caughtUp()).top.map(({ page }) => page)).toEqual(['/real']);
    await expect.poll(() => stream.job(), PATIENCE).toMatchObject({ late: 1 });
  });

  it('asks before launch or start begins the samples in a topic with real events', async () => {
    const before = await stream.ends();
    await fams.writeInventory();
    expect(JSON.stringify(await fams.fail(2, 'QUESTION_UNANSWERED', 'launch'))).toContain('has real events');
    expect(await stream.ends()).toEqual(before);
    await fams.succeedDespite(LATE_BATCHES, 'launch', '--yes');
    await expect.poll(() => stream.ends(), PATIENCE).not.toEqual(before);
    expect((await fams.succeedDespite(LATE_BATCHES, 'launch')).result.changes).toBe(0);
    await fams.succeed('launch', '--stop', 'producer');
    expect(JSON.stringify(await fams.fail(2, 'QUESTION_UNANSWERED', 'start'))).toContain('has real events');
  });

  it('publishes only the pages of an access log that an outside visitor has read', async () => {
    const calculator = { formats: ['access-log' as const], publish: { port: 8091 } };
    await fams.writeInventory({ streaming: { calculator } });
    expect(JSON.stringify((await fams.exitWith(2, 'launch')).error)).toContain('every path of the access log');
    await fams.writeInventory({ streaming: { calculator: { ...calculator, pages: { include: ['/wiki/*'] } } } });
    const { notes } = (await fams.succeedDespite(LATE_BATCHES, 'launch')).result;
    expect(notes.join()).toMatch(/samples that were counted today.*only pages that one of them has read/);
    const [, day, month, year, clock = ''] = new Date().toUTCString().split(' ');
    const request = (address: string, page: string, status: number): string =>
      `${address} - - [${[day, month, year].join('/')}:${clock} +0000] "GET /wiki/${page} HTTP/1.1" ${status} 9 "-" "Mozilla/5.0 (X11)"`;
    await kcat.produce(TOPIC, [request('10.0.0.7', 'staff', 200), request('203.0.113.7', 'staff', 403), request('203.0.113.7', 'a', 200)]);
    const { top } = await stream.caughtUp();
    expect(top.map(({ page }) => page)).toEqual(['/wiki/a', '/wiki/staff']);
    const published = async (): Promise<unknown> =>
      (await bed.operator(['curl', '-s', '-m', '30', `http://${bed.address(1)}:8091/hot.json`])).stdout.match(/\/wiki\/\w+/g);
    await expect.poll(published, { timeout: 30_000 }).toEqual(['/wiki/a']);
  });
});
