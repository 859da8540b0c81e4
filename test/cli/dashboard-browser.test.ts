// The dashboard in a real browser at phone and desktop widths: layout, contrast, escaping and keyboard access.
// @module-tag chromium
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { changes, ops, remedy } from '../../src/model/checks/remedy.js';
import type { MirrorSummary } from '../../src/features/mirror/flows/summary.js';
import { HotListHistory } from '../../src/features/streaming/flows/hot/trend.js';
import { EMPTY_DASHBOARD_OVERVIEW, EMPTY_DASHBOARD_SECTION, type DashboardOverview } from '../../src/flows/web/overview.js';
import { openDashboard, type RunningDashboard } from '../../src/views/web/dashboard.js';
import { browse, findInPath, LOW_CONTRAST_SCRIPT, type Browsing } from '../support/clients/browser.js';
import { report } from '../unit/views/verify-outcomes.js';
import { BEGIN, listAt } from '../unit/views/web/hot-lists.js';
import { groupNamed, groupsOverview, healthOverview, topicNamed } from '../unit/views/web/overviews.js';

const chromium = findInPath('chromium');
const MARKUP = '<img src=x onerror=alert(1)><b>page</b>';
const START = remedy`Start it with ${ops.start('kafka', 'n2')}.`;

describe('the dashboard in a browser', () => {
  let dashboard: RunningDashboard;
  let browsing: Browsing;
  beforeAll(async () => {
    const about = { cluster: 'fams', verdictStaleMs: 90_000 };
    dashboard = await openDashboard(about, { host: '127.0.0.1', port: 0, usagePrefix: 'fams-ops web' }, { inventory: null, home: null });
    browsing = await browse(dashboard.url, chromium ?? '');
  });
  afterAll(async () => {
    await browsing.close();
    await dashboard.close();
  });

  const history = new HotListHistory();
  for (let second = 0; second < 600; second += 15) history.add(listAt(second, { [MARKUP]: 100 + second, page2: 50 + second / 10 }));
  const hot = { seen: history.add(listAt(600, { [MARKUP]: 700, page2: 110 })), at: Date.now(), failure: null };
  const line = new Map(Array.from({ length: 20 }, (_, i) => [BEGIN / 1000 + 60 * i, 5 + (i % 3)]));
  const topic = topicNamed('orders', { copiesUnread: 1 });
  const clicks = { ...topic, name: 'clicks', bytes: 2e9, perSecond: 1 };
  const topics = {
    seen: {
      topics: [topic, clicks],
      descriptions: new Map(),
      fullAt: new Map([['n1', Date.now() + 3 * 86_400_000]]),
      lines: new Map([['orders', line]]),
    },
    at: BEGIN,
    failure: null,
  };
  const overviewWith = (reports: Parameters<typeof healthOverview>[0]): DashboardOverview => ({
    ...EMPTY_DASHBOARD_OVERVIEW,
    topics,
    hot,
    look: { seen: healthOverview(reports, new Map([['host.service n2/kafka', Date.now() - 60_000]])), at: Date.now(), failure: null },
  });
  const mirrorSection = (change: Partial<MirrorSummary>, at = Date.now()): DashboardOverview['features'] => ({
    seen: {
      mirror: { role: 'standby', peer: 'east', epoch: 1, lag: { records: 1200, seconds: 3 }, reason: null, ...change },
      applications: [],
    },
    at,
    failure: null,
  });
  const ok = report('ok', 'host.ssh', 'n1', 'reached');
  const stopped = report('warn', 'host.service', 'n2/kafka', 'is stopped', START);
  const long = report(
    'crit',
    'kafka.isr',
    `${'long-topic-name-'.repeat(9)}/0`,
    'only one replica is in sync',
    remedy`Run ${changes('fams-ops start', 'x'.repeat(90))}.`,
  );

  it('shows a one-line status for a healthy cluster', async () => {
    dashboard.publish(overviewWith([ok]));
    const { page: tab } = browsing;
    await tab.locator('#state[data-status="ok"]').waitFor();
    expect(await tab.locator('#state').innerText()).toMatch(/^✓\s*The cluster is healthy\.$/);
  });

  it.each([390, 1440])('is readable at %i px in three languages, in light and dark mode', async (width) => {
    const { page: tab, problems } = browsing;
    const mirror = mirrorSection({ lag: null, reason: `${MARKUP} ${'x'.repeat(90)}` });
    dashboard.publish({ ...overviewWith([ok, stopped, long]), features: mirror });
    await tab.setViewportSize({ width, height: 844 });
    for (const address of ['', '?lang=de', '?lang=zh#hosts/n2', '#topics', '#hot']) {
      await tab.goto(dashboard.url + address);
      if (address !== '') await tab.reload();
      await tab.locator('#state[data-status="crit"]').waitFor();
      expect([address, await tab.evaluate('document.documentElement.scrollWidth - innerWidth')]).toEqual([address, 0]);
      for (const colorScheme of ['light', 'dark'] as const) {
        await tab.emulateMedia({ colorScheme });
        expect([address, colorScheme, await tab.evaluate(LOW_CONTRAST_SCRIPT)]).toEqual([address, colorScheme, []]);
      }
    }
    expect(await tab.locator('#hot-chart canvas').count()).toBe(1);
    await tab.goto(`${dashboard.url}#all`);
    await tab.locator('#topics-chart canvas').waitFor();
    expect(await tab.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
    await tab.screenshot({ path: `reports/page-${width}.png`, fullPage: true });
    expect(await tab.locator('main img, main b').count()).toBe(0);
    expect(await tab.locator('#hot-rows bdi').first().textContent()).toBe(MARKUP);
    expect(await tab.locator('#hot-rows .views').first().textContent()).toBe('4 views');
    expect(await tab.evaluate("[...document.querySelectorAll('#hot-rows th')].some((name) => name.scrollWidth > name.clientWidth)")).toBe(
      false,
    );
    expect(problems).toEqual([]);
  });

  it('sorts topics at phone width', async () => {
    const { page: tab } = browsing;
    dashboard.publish(overviewWith([ok]));
    await tab.setViewportSize({ width: 390, height: 844 });
    await tab.goto(`${dashboard.url}?lang=en#topics`);
    const names = () => tab.locator('#topics-table tbody bdi').allInnerTexts();
    await tab.locator('#topics-table tbody bdi').first().waitFor();
    expect(await names()).toEqual(['orders', 'clicks']);
    await tab.locator('#topics-table thead button', { hasText: 'Size' }).click();
    expect(await names()).toEqual(['clicks', 'orders']);
    await tab.screenshot({ path: 'reports/page-topics-390.png', fullPage: true });
  });

  it("shows the role in a pair and the standby's lag, unless that is stale", async () => {
    const { page: tab } = browsing;
    await tab.goto(`${dashboard.url}?lang=en#all`);
    for (const [mirror, hasText] of [
      [mirrorSection({}), 'Standby of east. Standby lag: 1,200 records, 3 sec'],
      [mirrorSection({}, Date.now() - 600_000), 'Standby of east. Standby lag: unknown'],
      [mirrorSection({ role: 'primary', lag: null, reason: 'no route' }), 'Primary, with the standby east. Standby lag: unknown no route'],
    ] as const) {
      dashboard.publish({ ...overviewWith([ok]), features: mirror });
      await tab.locator('#mirror', { hasText }).waitFor();
    }
    dashboard.publish({ ...overviewWith([ok]), features: { seen: { mirror: null, applications: [] }, at: Date.now(), failure: null } });
    await tab.locator('#mirror').waitFor({ state: 'hidden' });
    expect(await tab.locator('#state').innerText()).not.toContain('east');
  });

  it('folds away the groups of fams-ops in the overview, and lists them in their section', async () => {
    const { page: tab } = browsing;
    const groups = { seen: groupsOverview(groupNamed('fams-ops-connect'), groupNamed('shop')), at: Date.now(), failure: null };
    dashboard.publish({ ...overviewWith([ok]), groups });
    await tab.goto(`${dashboard.url}?lang=en#all`);
    await tab.locator('#groups-more', { hasText: '1 internal group not shown' }).waitFor();
    expect(await tab.locator('#groups-table tbody bdi').allInnerTexts()).toEqual(['shop']);
    await tab.locator('#groups-title').click();
    await tab.locator('#groups-table tbody bdi', { hasText: 'fams-ops-connect' }).waitFor();
  });

  it("folds away internal topics without findings, and lists the user's topics before the others", async () => {
    const { page: tab } = browsing;
    const internal = Array.from({ length: 6 }, (_, i) => topicNamed(`__own${i}`, { internal: true, perSecond: 100 }));
    const many = { ...topics, seen: { ...topics.seen, topics: [...internal, topic] } };
    dashboard.publish({ ...overviewWith([ok]), topics: many });
    await tab.goto(`${dashboard.url}?lang=en#all`);
    await tab.reload();
    await tab.locator('#topics-more', { hasText: /^6 internal topics not shown$/ }).waitFor();
    expect(await tab.locator('#topics-table tbody bdi').allInnerTexts()).toEqual(['orders']);
    dashboard.publish({
      ...overviewWith(internal.map(({ name }) => report('warn', 'kafka.isr', `${name}/0`, 'one replica is missing'))),
      topics: many,
    });
    await tab.locator('#topics-more', { hasText: 'and 2 more, 2 with problems' }).waitFor();
    expect(await tab.locator('#topics-table tbody bdi').first().innerText()).toBe('orders');
  });

  it('has no check mark once its data is stale, and states a shared failure once', async () => {
    const { page: tab } = browsing;
    const { look, ...rest } = overviewWith([ok]);
    const failure = 'no controller is responding';
    dashboard.publish({
      ...rest,
      look: { ...look, at: Date.now() - 600_000 },
      topics: { ...topics, failure },
      groups: { ...EMPTY_DASHBOARD_SECTION, failure },
    });
    await tab.goto(`${dashboard.url}?lang=en#all`);
    await tab.locator('#groups-trouble', { hasText: 'because of the error above' }).waitFor();
    const text = await tab.locator('main').innerText();
    expect([text.includes('✓'), text.split(failure).length - 1]).toEqual([false, 1]);
  });

  it('supports copying a remedy and navigating to the affected host by keyboard', async () => {
    const { page: tab, requests } = browsing;
    dashboard.publish(overviewWith([ok, stopped]));
    await tab.goto(dashboard.url);
    await tab.reload();
    expect(await tab.locator('.command code').allInnerTexts()).toEqual(['fams-ops start kafka --limit n2']);
    await tab.locator('.copy').focus();
    await tab.keyboard.press('Enter');
    await tab.locator('.copy', { hasText: /Copied|Ctrl/ }).waitFor();
    await tab.keyboard.press('Shift+Tab');
    await tab.keyboard.press('Enter');
    await tab.locator('#hosts tr[aria-current] >> text=n2').waitFor();
    expect(tab.url()).toBe(`${dashboard.url}#hosts/n2`);
    await tab.goBack();
    await tab.locator('#hot').waitFor();
    expect(requests.filter((one) => !one.startsWith(dashboard.url))).toEqual([]);
  });
});
