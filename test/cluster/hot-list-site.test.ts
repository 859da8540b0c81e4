// Clicks and paths, with the nginx and rsyslog of docs/hot-list.md. Invariant: the published counts equal those of awk on nginx's logs.
// @module-tag chromium
// @module-tag goaccess
// @module-tag nginx
// @module-tag rsyslogd
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { z } from 'zod';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { STREAMING_ROLES, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4, TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { browse, chromiumInBed, findInPath } from '../support/clients/browser.js';
import { SITE_URL, WebServer } from '../support/clients/web-server.js';
import { midnightIn } from '../support/runner/midnight.js';

const PATIENCE = { timeout: 300_000, interval: 1000 };
const MIDNIGHT_LEAD_S = 200;
/** The kill leaves a warning of a recent crash. */
const EXPECTED_WARNINGS = [...LATE_BATCHES, 'host.service'];
const AWK = String.raw`$6 == "\"GET" && $9 == 200 && $7 ~ "^/posts/" && $7 !~ /\.css/ && !/Googlebot/ { sub(/\?.*/, "", $7); n[$7]++ }
  END { for (page in n) print page, n[page] }`;

const top = z.array(z.object({ page: z.string(), clicks: z.number() }));
const listSchema = z.strictObject({ day: z.string(), time: z.string(), top, previous: z.object({ day: z.string(), top }).nullable() });
const clicksOf = (pages: Readonly<z.infer<typeof top>>): Record<string, number> =>
  Object.fromEntries(pages.map(({ page, clicks }) => [page, clicks]));

/** At noon, so that no test meets midnight by chance. */
const { zone } = midnightIn(12 * 3600);
const SITE: TestInventory = {
  streaming: {
    producer: { samples: false },
    calculator: { formats: ['access-log', 'json'], pages: { include: ['/posts/*'] }, publish: { port: 8091 } },
  },
};

const options = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 2,
  deploy: 'streaming',
  timeout: 900_000,
  inventory: {
    hosts: [
      { address: 1, roles: [generation.voter, 'kafka', ...STREAMING_ROLES] },
      { address: 2, roles: ['calculator'] },
    ],
    spark: { workerCores: 2 },
    streaming: { calculator: { cores: 1, zone } },
    ...(generation === KAFKA_4 && { access: 'closed', users: [{ name: 'rsyslog', write: [TOPIC], certificate: true }] }),
  },
});

/** From a private address, as nginx's requests are. A public one would take their pages off the published list. */
function logLine(path: string, time = new Date()): string {
  const [, day, month, year, clock] = time.toUTCString().split(' ');
  return `fd00::7 - - [${[day, month, year].join('/')}:${clock ?? ''} +0000] "GET ${path} HTTP/2.0" 200 9 "-" "Mozilla/5.0 (a, b; c, d; e, f; g)"`;
}

describeGenerations('the hot list of a site', options, ({ bed, generation, fams, faults, kcat, stream }) => {
  let site: WebServer;
  afterAll(() => site.stop());

  async function launchWith(calculator: object = {}): Promise<string> {
    await fams.writeInventory(SITE, { streaming: { calculator: { zone, ...calculator } } });
    return (await fams.succeedDespite(EXPECTED_WARNINGS, 'launch')).result.notes.join('\n');
  }
  const urlOn = (host: number): string => `http://${bed.address(host)}:8091`;
  async function published(url = urlOn(1)): Promise<z.infer<typeof listSchema> | undefined> {
    const { code, stdout } = await bed.operator(['curl', '-sf', '-m', '30', `${url}/hot.json`]);
    return code === 0 ? listSchema.parse(JSON.parse(stdout)) : undefined;
  }
  const expectClicks = (expected: object, url?: string): Promise<void> =>
    expect.poll(async () => (await published(url).then((list) => list && clicksOf(list.top))) ?? 'no list', PATIENCE).toEqual(expected);
  function awkClicks(): Record<string, number> {
    const rows = execFileSync('awk', [AWK, ...site.logs], { encoding: 'utf8' })
      .trim()
      .split('\n');
    return Object.fromEntries(rows.map((row) => row.split(' ')).map(([page = '', clicks]) => [page, Number(clicks)]));
  }
  function fileOf(name: string, content: string | Buffer): string {
    writeFileSync(join(bed.home, name), content);
    return join(bed.home, name);
  }

  it('turns the samples off and removes their pages', async () => {
    site = new WebServer(bed);
    const refused = await fams.exitWith(3, 'feed', fileOf('one.log', logLine('/posts/1')), '--yes');
    expect(refused.stderr).toMatch(/samples go to the same topic.*formats does not list access-log/s);
    await stream.listOf('samples', ({ records }) => records > 0 || 'none');
    expect(await launchWith()).toMatch(/apply from now on.*samples that were counted today stay/s);
    await fams.fail(2, 'QUESTION_UNANSWERED', 'hot', 'reset');
    await fams.succeed('hot', 'reset', '--yes');
    await expectClicks({});
  });

  it('counts the requests to nginx as awk and GoAccess do', async () => {
    if (generation === KAFKA_4)
      await fams.succeed('client-config', '--user', 'rsyslog', '--format', 'kcat', '--output', join(site.dir, 'rsyslog.kcat'));
    await site.start(generation !== KAFKA_4);
    for (const path of [
      '/posts/1?utm_source=[1-40]',
      '/posts/[1-3]?n=[1-5]',
      '/posts/a.css?v=[1-90]',
      '/posts/gone?n=[1-60]',
      '/posts/moved',
    ])
      await site.request(path);
    await site.request('/posts/2?n=[1-70]', '-A', 'Mozilla/5.0 (compatible; Googlebot/2.1)');
    await site.request('/posts/3', '-d', 'comment');
    await expectClicks(awkClicks(), SITE_URL);
    const flags = ['--log-format=COMBINED', '--no-query-string', '--ignore-crawlers', '--ignore-status=301', '-o', 'json'];
    const report = z.object({
      requests: z.object({ data: z.array(z.object({ data: z.string(), method: z.string(), hits: z.object({ count: z.number() }) })) }),
    });
    const { data } = report.parse(JSON.parse(execFileSync('goaccess', [site.log, ...flags], { encoding: 'utf8' }))).requests;
    const pages = data.filter(({ method, data: page }) => method === 'GET' && page !== '/');
    await expectClicks(Object.fromEntries(pages.map(({ data: page, hits }) => [page, hits.count])));
    const filtered = { static: 90, error: 60, redirect: 1, crawler: 70, method: 1, excluded: 1 };
    await expect.poll(() => stream.job(), PATIENCE).toMatchObject({ records: 55, malformed: 0, late: 0, filtered });
  });

  it('keeps serving and stays exact through kill -9 and a log rotation', async () => {
    await expectClicks(awkClicks(), urlOn(2));
    await site.request('/posts/[1-4]?n=[1-100]');
    await faults.signal(await stream.owner(), 'calculator', 'KILL');
    await expect.poll(() => published(), PATIENCE).toBeUndefined();
    await site.request('/posts/[2-5]?n=[1-50]');
    site.rotateLog();
    await site.request('/posts/[3-6]?n=[1-30]');
    expect((await published(SITE_URL))?.top.length).toBeGreaterThan(0);
    for (const url of [urlOn(1), urlOn(2), SITE_URL]) await expectClicks(awkClicks(), url);
  });

  it("previews a log, and does not count yesterday's lines", async () => {
    const lines = [
      logLine('/posts/%E7%83%AD'),
      logLine('/posts/热'),
      logLine('/about'),
      ...Array<string>(900).fill(logLine('/posts/old', new Date(Date.now() - 86_400_000))),
    ];
    const file = fileOf('access.log.gz', gzipSync(`${lines.join('\r\n')}\r\n`));
    const before = await stream.ends();
    const counts = { counted: 2, late: 900, filtered: { excluded: 1 } };
    expect((await fams.succeed('feed', '--plan', file)).result).toMatchObject({ lines: 903, sent: 0, preview: counts });
    expect(await stream.ends()).toEqual(before);
    const fed = await fams.succeed('feed', file);
    expect([fed.result.acknowledged, fed.stderr.includes('samples')]).toEqual([903, false]);
    await expectClicks({ ...awkClicks(), '/posts/热': 2 });
    await expect.poll(() => stream.job(), PATIENCE).toMatchObject({ late: 900 });
  });

  it('warns of malformed records, until a recount with their format', async () => {
    await kcat.produce(TOPIC, Array<string>(1000).fill('/posts/typed|1|0|0'));
    const messages = async (): Promise<string> =>
      JSON.stringify((await fams.run('verify', '--fast', '--only', 'calculator.records')).result);
    await expect.poll(messages, PATIENCE).toMatch(/records are malformed, such as \\"\/posts\/typed/);
    expect(await launchWith({ formats: ['article', 'access-log', 'json'], pages: { exclude: ['/posts/热'] } })).toContain(
      'hot reset --recount',
    );
    await fams.succeed('hot', 'reset', '--recount', '--yes');
    await expectClicks({ ...awkClicks(), '/posts/typed': 1000 });
    await fams.succeed('verify', '--fast', '--only', 'calculator.records', '--only', 'calculator.publish');
  });

  it("is not stopped by a scanner's URLs", async () => {
    await fams.succeed('feed', fileOf('scan.log', Array.from({ length: 300_000 }, () => logLine(`/posts/${randomUUID()}`)).join('\n')));
    await stream.caughtUp();
    expect(clicksOf((await stream.newest()).top)).toMatchObject(awkClicks());
    await expect.poll(async () => (await stream.job())?.filtered?.['evicted'], PATIENCE).toBeGreaterThan(200_000);
  });

  it("shows the previous day's pages after midnight, and links only paths on the site", async () => {
    const names = ['/posts/热 1', '/<img src=x onerror=alert(1)>', '//example.org/a', 'javascript:alert(1)', '/\\example.org'];
    await fams.succeed('launch', '--stop');
    // The day does not go back by a few minutes, and the new zone's date may be earlier. A reset without a snapshot has no day.
    await generation.beginAnew({ bed, faults, stream });
    await fams.succeed('hot', 'reset', '--yes');
    const { zone: soon, at } = midnightIn(MIDNIGHT_LEAD_S);
    await launchWith({ zone: soon, formats: ['article'], pages: { include: ['*'] } });
    await kcat.produce(
      TOPIC,
      names.map((name, i) => `${name}|${9 - i}|0|0`),
    );
    await stream.caughtUp();
    expect(Date.now(), 'midnight came too soon').toBeLessThan(at);
    await expect.poll(async () => (await published(SITE_URL))?.previous?.top.length, PATIENCE).toBe(names.length);
    const browsing = await browse(SITE_URL, chromiumInBed(bed, findInPath('chromium') ?? ''));
    try {
      await expect.poll(() => browsing.page.locator('.hot-list .hot-list-previous').allTextContents(), PATIENCE).toEqual(names);
      const links = await Promise.all((await browsing.page.locator('.hot-list a').all()).map((link) => link.getAttribute('href')));
      expect(links).toEqual(names.slice(0, 2).map((name) => SITE_URL + encodeURI(name)));
      expect(browsing.problems).toEqual([]);
    } finally {
      await browsing.close();
    }
  });
});
