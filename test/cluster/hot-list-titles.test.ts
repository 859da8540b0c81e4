// The inventory of docs/hot-list.md on a blog behind nginx. Invariant: the module shows the public articles with the most readers in nginx's log.
// @module-tag chromium
// @module-tag nginx
// @module-tag rsyslogd
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { streamingSchema } from '../../src/inventory/schema/streaming.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { STREAMING_ROLES } from '../support/bed/inventory.js';
import { KAFKA_4, TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { BLOG_LOG_FORMAT, blogConfig, BLOG_ORIGIN, BLOG_TITLES, writeBlog } from '../support/clients/blog.js';
import { browse, chromiumInBed, findInPath } from '../support/clients/browser.js';
import { manualBlock, SITE_URL, WebServer } from '../support/clients/web-server.js';
import { midnightIn } from '../support/runner/midnight.js';

const PATIENCE = { timeout: 300_000, interval: 2000 };
const AWK = String.raw`$2 == "127.0.0.1" && match($4, /\/t\/[0-9]+/) { page = substr($4, RSTART + 3, RLENGTH - 3); if (!seen[page, $1]++) n[page]++ }
  END { for (page in n) print page, n[page] }`;
const listSchema = z.object({ top: z.array(z.object({ title: z.string(), visitors: z.number() })) });
const { streaming } = z.object({ streaming: streamingSchema }).parse(parse(manualBlock('publish:').replace(/https:\S+/, BLOG_ORIGIN)));
const { zone } = midnightIn(12 * 3600);

const options = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 1,
  deploy: 'streaming',
  timeout: 900_000,
  inventory: {
    hosts: [{ address: 1, roles: [generation.voter, 'kafka', ...STREAMING_ROLES] }],
    streaming: {
      ...streaming,
      calculator: { ...streaming.calculator, cores: 1, zone, logFormat: BLOG_LOG_FORMAT, pages: { hosts: ['127.0.0.1'] } },
    },
    ...(generation === KAFKA_4 && { access: 'closed', users: [{ name: 'rsyslog', write: [TOPIC], certificate: true }] }),
  },
});

describeGenerations('the hot list of a blog', options, ({ bed, generation, fams, faults, stream }) => {
  let site: WebServer;
  const removed: number[] = [];
  afterAll(() => site.stop());

  function mostRead(): z.infer<typeof listSchema>['top'] {
    const rows = execFileSync('awk', ['-F|', AWK, site.log], { encoding: 'utf8' }).trim().split('\n');
    return rows
      .map((row) => row.split(' ').map(Number))
      .flatMap(([page = 0, visitors = 0]) => (removed.includes(page) ? [] : [{ title: BLOG_TITLES[page] ?? '', visitors }]))
      .toSorted((a, b) => b.visitors - a.visitors)
      .slice(0, 10);
  }
  async function published(): Promise<unknown> {
    const { code, stdout } = await bed.operator(['curl', '-sf', '-m', '30', `http://${bed.address(1)}:8091/hot.json`]);
    return code === 0 ? listSchema.parse(JSON.parse(stdout)).top : 'no list';
  }
  const finding = (id: string) => async (): Promise<string> => JSON.stringify((await fams.run('verify', '--fast', '--only', id)).result);

  it('lists the ten most read articles, and says why other pages are left out', async () => {
    site = new WebServer(bed);
    if (generation === KAFKA_4)
      await fams.succeed('client-config', '--user', 'rsyslog', '--format', 'kcat', '--output', join(site.dir, 'rsyslog.kcat'));
    await site.start(generation !== KAFKA_4, blogConfig(site.log));
    writeBlog(site.dir);
    for (const page of BLOG_TITLES.keys()) await site.request(`/t/${page}?v=[1-${60 - 4 * page}]`);
    await site.request('/{,feed,draft,inbox,tag/linux}?v=[1-100]', '-b', 'user=1');
    await site.request('/t/3-print?v=[30-70]');
    await site.request('/t/12?v=1&n=[1-300]');
    await site.request('/t/11?v=[1-99]', '-H', 'Host: intranet');
    await expect.poll(published, PATIENCE).toEqual(mostRead());
    const { leftOut = [] } = await stream.newest();
    expect(Object.fromEntries(leftOut.map(({ page, reason }) => [page, reason]))).toEqual({
      '/': 'the home page',
      '/feed': 'not HTML (application/rss+xml)',
      '/tag/linux': 'a listing: by its address',
      '/draft': 'noindex',
      '/inbox': 'a login page',
      '/t/3-print': 'counted as /t/3',
    });
    await expect.poll(async () => (await stream.job())?.filtered?.['own-request'], PATIENCE).toBeGreaterThan(10);
    const { preview } = (await fams.succeed('feed', '--plan', site.log)).result;
    expect([preview?.sample?.['address'], preview?.examples?.['host']]).toEqual(['2001:db8::1', expect.stringContaining('intranet')]);
  });

  it('shows the titles as text, at desktop and phone width', async () => {
    const browsing = await browse(SITE_URL, chromiumInBed(bed, findInPath('chromium') ?? ''));
    try {
      await expect
        .poll(() => browsing.page.locator('.hot-list a').allTextContents(), PATIENCE)
        .toEqual(mostRead().map(({ title }) => title));
      for (const width of [1280, 320]) {
        await browsing.page.setViewportSize({ width, height: 800 });
        expect(await browsing.page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
        await browsing.page.locator('aside').screenshot({ path: `reports/hot-module-${width}.png` });
      }
    } finally {
      await browsing.close();
    }
  });

  it('warns of one address and of a replaced user agent, until visitors return', async () => {
    await site.request('/t/0?v=1&n=[1-3000]');
    await expect.poll(finding('calculator.log'), PATIENCE).toContain('come from one address');
    await site.request('/t/0?v=1&n=[1-6000]', '-A', 'Amazon CloudFront');
    await expect.poll(finding('calculator.log'), PATIENCE).toMatch(/were filtered.*CloudFront/);
    await site.request('/t/0?v=[1-60]&n=[1-10]');
    await expect.poll(finding('calculator.log'), PATIENCE).toContain('last line at');
  });

  it('drops a deleted page, and hides an excluded one at the next launch', async () => {
    for (const name of ['3', '3-print']) rmSync(join(site.dir, 't', name));
    removed.push(3);
    await expect.poll(published, PATIENCE).toEqual(mostRead());
    await fams.writeInventory({ streaming: { calculator: { pages: { exclude: ['/t/1'] } } } });
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    removed.push(1);
    expect((await stream.newest()).top.map(({ page }) => page)).not.toContain('/t/1');
    await expect.poll(published, PATIENCE).toEqual(mostRead());
  });

  it('keeps titles and visitors through kill -9 while the site is down, and warns of the site and the log', async () => {
    site.stop();
    await faults.signal(1, 'calculator', 'KILL');
    await expect.poll(finding('calculator.site'), PATIENCE).toContain(`cannot read ${BLOG_ORIGIN}`);
    await expect.poll(published, PATIENCE).toEqual(mostRead());
    await fams.writeInventory({ verify: { 'calculator.log': { silentMinutes: 0.1, pauseFactor: 0 } } });
    await expect.poll(finding('calculator.log'), PATIENCE).toContain('the access log has stopped');
  });
});
