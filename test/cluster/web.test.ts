// The dashboard in a real browser: each fault appears with a remedy, and the suggested commands fix it.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Bed } from '../support/bed/bed.js';
import { browse, chromiumInBed, findInPath, type Browsing } from '../support/clients/browser.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { runPrinted } from '../support/manual/printed-commands.js';
import { waitUntil } from '../support/runner/wait-until.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const REPORTS = join(ROOT, 'reports');
const DASHBOARD_URL = 'http://127.0.0.1:8090/';
const HOST_ADDRESS = '192.168.1.3';
const TOPIC = 'user-behavior-topic';
const chromium = findInPath('chromium');
const needs = chromium === undefined ? { ok: false, reason: 'chromium is not installed' } : ({ ok: true } as const);
const inventory = { zookeeper: { heap: '128m' }, kafka: { heap: '256m' }, verify: { 'host.disk': { warnMegabytes: 1 } } };

interface Fault {
  readonly name: string;
  readonly inject: () => Promise<unknown>;
  /** Text expected on the dashboard. */
  readonly says: RegExp;
  /** Manual step before or instead of the suggested commands. */
  readonly person?: () => Promise<unknown>;
  /** The dashboard suggests no command; the fault needs a manual fix. */
  readonly byHand?: true;
}

describeCluster('the dashboard', { hosts: 3, disk: '700m', inventory, deploy: 'streaming', needs }, ({ bed, fams, faults }) => {
  let browsing: Browsing;
  let server: ReturnType<Bed['spawnOperator']>;

  beforeAll(async () => {
    server = bed.spawnOperator([process.execPath, join(ROOT, 'bin', 'run.js'), 'web', '-i', fams.inventory]);
    await waitUntil('the dashboard', 60_000, async () => (await bed.operator(['curl', '-sf', DASHBOARD_URL])).code === 0 || 'no response');
    browsing = await browse(DASHBOARD_URL, chromiumInBed(bed, chromium ?? ''));
    mkdirSync(REPORTS, { recursive: true });
  });
  afterAll(async () => {
    await browsing.close();
    server.kill('SIGINT');
  });

  const stateText = (): Promise<string> => browsing.page.locator('#state').innerText();
  const waitUntilHealthy = (): Promise<void> =>
    waitUntil('a healthy cluster', 180_000, async () => {
      const status = await browsing.page.locator('#state').getAttribute('data-status');
      return status === 'ok' || `${String(status)}: ${await stateText()}`;
    });

  const FAULTS: readonly Fault[] = [
    {
      name: 'a broker is stopped',
      inject: () => fams.run('stop', 'kafka', '--limit', HOST_ADDRESS),
      says: /192\.168\.1\.3\/kafka was stopped intentionally/,
    },
    {
      name: 'a Spark worker is killed',
      inject: async () => {
        await faults.signal(3, 'spark-worker', 'KILL', 'pid');
        await faults.signal(3, 'spark-worker', 'KILL');
      },
      says: /192\.168\.1\.3\/spark-worker is stopped/,
    },
    {
      name: 'a topic config was changed',
      inject: () => faults.topics(1, '--alter', '--topic', TOPIC, '--config', 'retention.ms=3600000'),
      says: /user-behavior-topic differs from the inventory: retention\.ms is 3600000/,
    },
    {
      name: 'a topic has one replica',
      inject: () => faults.topics(1, '--create', '--topic', 'lonely', '--replica-assignment', '2'),
      says: /lonely has only 1 replica/,
      person: () => faults.topics(1, '--delete', '--topic', 'lonely'),
      byHand: true,
    },
    {
      name: 'a host is powered off',
      inject: () => bed.kill(3),
      says: /192\.168\.1\.3 cannot be reached/,
      person: async () => {
        await bed.boot(3);
        await fams.run('start');
      },
      byHand: true,
    },
  ];

  it('shows no faults for a healthy cluster', async () => {
    await waitUntilHealthy();
    expect(await browsing.page.locator('#faults li').count()).toBe(0);
    await browsing.page.screenshot({ path: join(REPORTS, 'web-well.png'), fullPage: true });
  });

  it.each(FAULTS)('$name: shows the fault and a remedy that works', async ({ name, inject, says, person, byHand }) => {
    const { page } = browsing;
    await inject();
    const startedAt = performance.now();
    await waitUntil(name, 120_000, async () => says.test((await stateText()).replaceAll(/\s+/g, ' ')) || (await stateText()));
    console.log(`${name}: shown after ${((performance.now() - startedAt) / 1000).toFixed(0)} s`);
    for (const width of [390, 1440]) {
      await page.setViewportSize({ width, height: 844 });
      expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
      await page.screenshot({ path: join(REPORTS, `web-${name.replaceAll(' ', '-')}-${width}.png`), fullPage: true });
    }
    const fault = page.locator('.fault', { hasText: says });
    expect(await fault.locator('.remedy').innerText()).not.toBe('');
    await person?.();
    // Run the commands in the order shown, as a user would.
    const commands = byHand === true ? [] : await fault.locator('.remedy code').allInnerTexts();
    if (byHand !== true) expect(commands).not.toEqual([]);
    await runPrinted({ bed, fams, faults }, commands);
    await waitUntilHealthy();
    expect(browsing.problems).toEqual([]);
  });
});
