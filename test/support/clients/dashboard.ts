// The dashboard of a test cluster in a real browser, and its comparison with what the commands report.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect } from 'vitest';
import { Format } from '../../../web/format.js';
import type { Availability, Bed } from '../bed/bed.js';
import type { Fams } from '../bed/fams.js';
import { waitUntil } from '../runner/wait-until.js';
import { browse, chromiumInBed, findInPath, type Browsing } from './browser.js';

const REPORTS = fileURLToPath(new URL('../../../reports', import.meta.url));
const DASHBOARD_URL = 'http://127.0.0.1:8090/';
const chromium = findInPath('chromium');
const format = new Format('en', 'UTC');

export const DASHBOARD_POLL = { timeout: 120_000, interval: 1000 };
export const NEEDS_CHROMIUM: Availability = chromium === undefined ? { ok: false, reason: 'chromium is not installed' } : { ok: true };

export class WatchedDashboard {
  private readonly fams: Fams;
  private opened: Browsing | null = null;

  /** Registers the hooks that start and stop it. */
  constructor(bed: Bed, fams: Fams) {
    this.fams = fams;
    let server: ReturnType<Fams['spawn']>;
    beforeAll(async () => {
      server = fams.spawn('web');
      const responds = async () => (await bed.operator(['curl', '-sf', DASHBOARD_URL])).code === 0 || 'no response';
      await waitUntil('the dashboard', 60_000, responds);
      this.opened = await browse(DASHBOARD_URL, chromiumInBed(bed, chromium ?? ''));
      mkdirSync(REPORTS, { recursive: true });
    });
    afterAll(async () => {
      await this.opened?.close();
      server.kill('SIGINT');
    });
  }

  get browsing(): Browsing {
    if (this.opened === null) throw new Error('the dashboard is not open');
    return this.opened;
  }

  async textsOf(selector: string): Promise<readonly string[]> {
    return (await this.browsing.page.locator(selector).allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' ').trim());
  }

  async expectTexts(selector: string, texts: readonly unknown[]): Promise<void> {
    await expect.poll(() => this.textsOf(selector), DASHBOARD_POLL).toEqual(texts);
  }

  /** At the widths of a phone and a desktop, both of which the page must fit. */
  async photograph(name: string): Promise<void> {
    const { page } = this.browsing;
    for (const width of [390, 1280]) {
      await page.setViewportSize({ width, height: 844 });
      await page.screenshot({ path: join(REPORTS, `web-${name}-${width}.png`), fullPage: true });
      expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
    }
  }

  expectVerdictOfVerify(): Promise<void> {
    return waitUntil('the verdict of verify', DASHBOARD_POLL.timeout, async () => {
      const { status, impact } = (await this.fams.run('verify', '--fast')).result;
      const shown = `${await this.browsing.page.locator('#state').getAttribute('data-status')} ${(await this.textsOf('#sentence')).join()}`;
      const wanted = `${status} ${impact.headline}`;
      return shown.toLowerCase() === wanted.toLowerCase() || `${shown}, but verify has ${wanted}`;
    });
  }

  /** Opens a topic of one replica and then its group, which has no members, and returns to the overview. */
  async expectDetailsOfCommands(topic: string, group: string): Promise<void> {
    const { page } = this.browsing;
    const { partitions } = (await this.fams.run('topics', 'show', topic)).result;
    const partitionRows = partitions.map(({ partition, leader, firstOffset, endOffset, copies: [copy] }) => {
      const counts = [firstOffset, endOffset, (endOffset ?? 0) - (firstOffset ?? 0)].map((one) => format.count(one));
      return [partition, leader, copy?.host, copy?.broker, copy?.broker, ...counts, format.bytes(copy?.bytes ?? 0)].join(' ');
    });
    await page.locator('#topics-table a', { hasText: topic }).click();
    await this.expectTexts('#details-parts section:first-child tbody tr', partitionRows);
    await this.photograph(`topic-${topic}`);

    await page.locator('#details-parts a', { hasText: group }).click();
    const { places, message } = (await this.fams.run('groups', 'show', group)).result;
    const lagRows = places.map(({ partition, committed, end, lag }) =>
      [topic, partition, ...[committed, end, lag].map((one) => format.count(one)), '–'].join(' '),
    );
    await this.expectTexts('#details-parts tbody tr', lagRows);
    await this.expectTexts('#details-message', [message]);
    await this.photograph(`group-${group}`);
    await page.locator('#cluster').click();
  }
}
