// The dashboard's pages in a real browser: thirty applications, one topic, one group, the hot list, and an edited inventory.
// @module-tag chromium
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { DashboardOverview } from '../../src/flows/web/overview.js';
import { openDashboard, type RunningDashboard } from '../../src/views/web/dashboard.js';
import { browse, findInPath, LOW_CONTRAST_SCRIPT, type Browsing } from '../support/clients/browser.js';
import { report } from '../unit/views/verify-outcomes.js';
import { groupsOverview } from '../unit/views/web/overviews.js';
import { billingGroup, justRead, MEMBER_IDS, shopOverview, TITLES } from '../unit/views/web/shop.js';

const [PHONE, DESKTOP] = [360, 1280];
const HEIGHT = 800;

let dashboard: RunningDashboard;
let browsing: Browsing;
beforeAll(async () => {
  const at = { host: '127.0.0.1', port: 0, usagePrefix: 'fams-ops web' };
  dashboard = await openDashboard({ cluster: 'shop', verdictStaleMs: 90_000 }, at, { inventory: null, home: null });
  browsing = await browse(dashboard.url, findInPath('chromium') ?? '');
});
afterAll(async () => {
  await browsing.close();
  await dashboard.close();
});

async function open(address: string, overview: DashboardOverview = shopOverview(), width = DESKTOP): Promise<void> {
  const { page } = browsing;
  dashboard.publish(overview);
  await page.setViewportSize({ width, height: HEIGHT });
  await page.goto('about:blank');
  await page.goto(dashboard.url + address);
  await page.locator('#link[data-state="live"]').waitFor();
}

const textOf = (selector: string): Promise<string> => browsing.page.locator(selector).innerText();
const rowsOf = async (selector: string): Promise<readonly string[]> =>
  (await browsing.page.locator(`${selector} tbody tr:visible`).allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' ').trim());
const partRows = (title: string): Promise<readonly string[]> => rowsOf(`#details-parts section:has(h3:text-is("${title}"))`);
const bottomOf = async (selector: string): Promise<number> => {
  const box = await browsing.page.locator(selector).boundingBox();
  return box === null ? Infinity : box.y + box.height;
};

const OVERFLOWING = `[document.documentElement, ...document.querySelectorAll('#details-parts section, #applications-table td.number')]
  .filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.innerText.slice(0, 80))`;

it.each([PHONE, DESKTOP])('every page fits %i px and is readable, in each language', async (width) => {
  const { page, problems } = browsing;
  const pages = {
    all: '#applications',
    applications: '#applications',
    'topics/orders': '#details-parts',
    'groups/eu%2Fbilling': '#details-parts',
    hot: '#hot',
  };
  for (const language of ['de', 'zh', 'en']) {
    await open(`?lang=${language}`, shopOverview(), width);
    for (const [hash, selector] of Object.entries(pages)) {
      await page.goto(`${dashboard.url}?lang=${language}#${hash}`);
      await page.locator(`${selector} tbody tr`).first().waitFor();
      expect([language, hash, await page.evaluate(OVERFLOWING)]).toEqual([language, hash, []]);
      if (language !== 'en') continue;
      expect([hash, await page.evaluate(LOW_CONTRAST_SCRIPT)]).toEqual([hash, []]);
      await page.screenshot({ path: `reports/shop-${hash.replace(/\/.*/, '')}-${width}.png`, fullPage: true });
    }
  }
  expect(problems).toEqual([]);
});

describe('applications', () => {
  it('all come right after the verdict, the crashing one first, and add one column to the hosts', async () => {
    await open('');
    const rows = await rowsOf('#applications');
    expect(rows).toHaveLength(30);
    expect(rows[0]).toMatch(/^mailer ✕crashing 192\.168\.1\.2 .* keeps crashing \(7 restarts\): KeyError: SMTP_HOST$/);
    expect(rows[1]).toBe('api ✓running ✓running 192.168.1.1 192.168.1.2 125% 125% 999 MB 999 MB 13 GB 13 GB');
    expect(rows.at(-1)).toMatch(/Records\/s 1,250 · Batch \(s\) 0\.8 · Lag \(records\) 12 · Spark UI$/);
    expect(await browsing.page.locator('main section:visible h2').first().innerText()).toMatch(/^Applications\s+1 of 30 with problems$/);
    expect((await bottomOf('#applications')) - (await bottomOf('#state'))).toBeLessThan(HEIGHT);
    expect(await browsing.page.locator('#hosts thead th').allInnerTexts()).toEqual([
      'Host',
      'controller',
      'kafka',
      'Applications',
      'Disk used',
    ]);
  });

  it('are reached from their finding', async () => {
    await open('');
    await browsing.page.locator('.finding a', { hasText: 'app-mailer' }).click();
    await browsing.page.locator('#applications tr[aria-current]', { hasText: 'mailer' }).waitFor();
    expect(await browsing.page.locator('.fault:visible').count()).toBe(1);
  });

  it('are not shown as running once the health status is stale', async () => {
    const overview = shopOverview();
    await open('', { ...overview, look: { ...overview.look, at: Date.now() - 600_000 } });
    expect(await textOf('#applications')).not.toMatch(/✓|running/);
  });
});

it('a topic opens to its partitions, configs and groups', async () => {
  const { page } = browsing;
  await open('');
  await page.locator('#topics-table a', { hasText: 'orders' }).click();
  await page.locator('#details-parts table').first().waitFor();
  expect(await partRows('Partitions')).toEqual([
    '0 1 192.168.1.1 1, 2, 3 1, 2, 3 1,000 1,204,000 1,203,000 300 MB',
    '1 2 192.168.1.2 2, 3, 1 2, 3, 1 1,000 1,204,001 1,203,001 300 MB',
    '2 1 192.168.1.1 3, 1, 2 1, 2 ! 1,000 1,204,002 1,203,002 300 MB',
  ]);
  expect(await partRows('Consumer groups')).toEqual(['eu/billing 2 1,234']);
  await page.getByText('1 config with its default value').click();
  expect(await partRows('Configs')).toEqual([
    'retention.ms 86400000 (1 day) inventory',
    'min.insync.replicas 2 server.properties',
    'cleanup.policy delete default',
  ]);
  await page.locator('#back').click();
  await page.locator('#topics-table a', { hasText: 'clicks' }).waitFor();
});

it('a group opens to its members and the lag of each partition, and follows the polls until it is deleted', async () => {
  const { page } = browsing;
  await open('');
  await page.locator('#groups-table a').click();
  await page.locator('#details-parts table').first().waitFor();
  expect(await partRows('Consumers')).toEqual([`#1 ${MEMBER_IDS[0]} rdkafka 192.168.1.1 2`, '#2 <b>idle</b> rdkafka 192.168.1.2 0']);
  expect(await partRows('Partitions')).toEqual([
    'orders 0 1,202,800 1,204,000 1,200 #1 192.168.1.1',
    'orders 1 1,203,966 1,204,000 34 #1 192.168.1.1',
  ]);
  dashboard.publish({ ...shopOverview(), groups: justRead(groupsOverview(billingGroup(777, 0))) });
  await page.locator('#details-parts td', { hasText: /^777$/ }).waitFor();
  dashboard.publish({ ...shopOverview(), groups: justRead(groupsOverview()) });
  await page.getByText('There is no such consumer group.').waitFor();
  expect(await textOf('#details-parts')).toBe('');
});

describe('the hot list', () => {
  it('has the titles, and stays on the screen of a phone however many problems there are', async () => {
    const warnings = Array.from({ length: 12 }, (_, i) => report('warn', 'host.disk', `n${i}`, `has ${i} MB left`, `Free space on n${i}.`));
    await open('#hot', shopOverview(...warnings), PHONE);
    expect((await browsing.page.locator('#hot-rows bdi').allTextContents()).slice(0, TITLES.length)).toEqual(TITLES);
    expect(await bottomOf('#hot-rows tr:nth-child(5)')).toBeLessThan(HEIGHT);
    await browsing.page.getByText('14 problems in the overview').click();
    await browsing.page.getByText('11 more problems').click();
    expect(await browsing.page.locator('.fault:visible').count()).toBe(14);
  });

  it('blames the calculator only for a list that was stale when it was read', async () => {
    const { hot, ...rest } = shopOverview();
    const seen = hot.seen && { ...hot.seen, list: { ...hot.seen.list, batchTime: new Date(Date.now() - 600_000).toISOString() } };
    await open('#hot', { ...rest, hot: { seen, at: Date.now() - 600_000, failure: 'Lost the connection to 192.168.1.1.' } });
    expect(await textOf('#hot-trouble')).toBe('Lost the connection to 192.168.1.1. The last list that could be read is 10 min old.');
    await open('#hot', { ...rest, hot: { seen: null, at: 0, failure: 'No route.' } });
    expect(await textOf('#hot-trouble')).toBe('No route.');
    await open('#hot', { ...rest, hot: { ...hot, seen: seen && { ...seen, list: { ...seen.list, stale: true } } } });
    expect(await textOf('#hot-trouble')).toContain('the calculator has stopped');
  });
});

describe('the inventory', () => {
  it('is named with its problem while it is invalid, above the last valid state', async () => {
    const problem = { file: 'fams.yaml', line: 7, column: 3, path: 'topcis', message: 'unknown key', severity: 'error' } as const;
    const inventory = justRead({
      cluster: 'shop',
      loadedAt: Date.now() - 60_000,
      error: { message: 'Invalid.', where: {}, problems: [problem] },
    });
    await open('', { ...shopOverview(), inventory }, PHONE);
    expect(await textOf('#inventory')).toMatch(/^The inventory is invalid\..*fams\.yaml:7:3 +topcis +unknown key$/s);
    expect(await rowsOf('#applications')).toHaveLength(30);
    await browsing.page.screenshot({ path: 'reports/shop-invalid.png' });
  });

  it('withdraws the findings for an earlier version', async () => {
    const overview = shopOverview();
    await open('', { ...overview, inventory: justRead({ cluster: 'renamed', loadedAt: overview.look.at + 1, error: null }) });
    expect(await textOf('#state')).toMatch(/^\?\s*The inventory has changed\. Checking the cluster…$/);
    expect([await textOf('#cluster'), await browsing.page.locator('#inventory').isVisible()]).toEqual(['renamed', false]);
  });
});
