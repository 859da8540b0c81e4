// Generates the pictures of the dashboard from a real cluster with applications, a consumer group and the hot list of a blog.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { SERVICE, writeService } from '../../test/support/applications/service.js';
import { writeBesideInventory } from '../../test/support/applications/totals.js';
import { addressOf } from '../../test/support/bed/bed.js';
import { describeCluster } from '../../test/support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../../test/support/bed/inventory.js';
import { KAFKA_4, TOPIC } from '../../test/support/bed/streaming-generations.js';
import { BLOG_LOG_FORMAT, blogConfig, BLOG_ORIGIN, writeBlog } from '../../test/support/clients/blog.js';
import { NEEDS_CHROMIUM, WatchedDashboard } from '../../test/support/clients/dashboard.js';
import { adminFlags } from '../../test/support/clients/kafka-4-client.js';
import { WebServer } from '../../test/support/clients/web-server.js';

const PICTURES = fileURLToPath(new URL('../../docs/pictures', import.meta.url));
const PATIENCE = { timeout: 300_000 };
/** Long enough for the charts. */
const TRAFFIC_MS = 180_000;
const ROUND_MS = 5000;
/** Indexes of BLOG_TITLES, the most read first. */
const ARTICLES = [1, 0, 3, 5, 9, 7, 2, 8, 10, 12];

const inventory: TestInventory = {
  access: 'closed',
  hosts: hostsWith(['controller', 'kafka'], [['spark-master', 'spark-worker', 'calculator'], [], []]),
  topics: [{ name: TOPIC }, { name: 'orders', partitions: 6 }],
  users: [
    { name: 'rsyslog', write: [TOPIC], certificate: true },
    { name: 'shop', read: ['orders'] },
  ],
  streaming: {
    calculator: {
      cores: 1,
      interval: '10s',
      formats: ['access-log'],
      count: 'visitors',
      logFormat: BLOG_LOG_FORMAT,
      pages: { hosts: ['127.0.0.1'] },
      publish: { port: 8091, site: BLOG_ORIGIN },
    },
  },
};

const program = { type: 'command' as const, file: 'idle', command: ['python3', 'idle.py'], user: 'shop' };
const applications = [
  { ...SERVICE, user: 'shop', hosts: [2, 3].map(addressOf) },
  { ...program, name: 'mailer', host: addressOf(2) },
  { ...program, name: 'search', host: addressOf(3) },
];

describeCluster(
  'the dashboard',
  { hosts: 3, rootfs: 'python', generation: KAFKA_4, inventory, needs: NEEDS_CHROMIUM },
  ({ bed, fams, kcat }) => {
    const dashboard = new WatchedDashboard(bed, fams);

    it('has applications', async () => {
      writeService(fams, 'v1');
      writeBesideInventory(fams, 'idle/idle.py', 'import signal\nsignal.pause()\n');
      await fams.writeInventory({ applications });
      await fams.run('provision');
      await fams.run('launch');
    });

    it('is photographed under traffic', async () => {
      const { page } = dashboard.browsing;
      const site = new WebServer(bed);
      onTestFinished(() => site.stop());
      await fams.succeed('client-config', '--user', 'rsyslog', '--format', 'kcat', '--output', join(site.dir, 'rsyslog.kcat'));
      await site.start(false, blogConfig(site.log));
      writeBlog(site.dir);
      const flags = [...adminFlags(bed), '-X', 'auto.offset.reset=earliest', '-f', ''];
      const consumer = bed.spawnOperator(['kcat', '-q', '-b', `${bed.address(1)}:9094`, ...flags, '-G', 'reports', 'orders']);
      onTestFinished(() => void consumer.kill());

      let visitor = 0;
      async function sendRound(round: number): Promise<void> {
        const wave = (phase: number): number => 1 + Math.sin(round / 6 + phase) / 2;
        const paths = ARTICLES.flatMap((article, rank) =>
          Array.from({ length: Math.round((12 - rank) * wave(rank)) }, () => `${article}?v=${(visitor += 1).toString(16)}`),
        );
        const orders = Array.from({ length: Math.round(200 * wave(2)) }, (_, i) => `${i}:{"order":${round * 1000 + i}}`);
        await Promise.all([site.request(`/t/{${paths.join()}}`), kcat.produceKeyed('orders', orders), page.waitForTimeout(ROUND_MS)]);
      }
      const over = new AbortController();
      const traffic = (async () => {
        for (let round = 0; !over.signal.aborted; round++) await sendRound(round);
      })();
      await page.waitForTimeout(TRAFFIC_MS);

      await page.setViewportSize({ width: 1280, height: 600 });
      for (const [name, hash, shown] of [
        ['cluster', 'all', '#topics-chart canvas'],
        ['hot-list', 'hot', '#hot-chart canvas'],
        ['topic', 'topics/orders', '#details-parts table'],
      ] as const) {
        await page.goto(new URL(`#${hash}`, page.url()).href);
        await page.locator(shown).first().waitFor(PATIENCE);
        await expect.poll(() => dashboard.textsOf('#state'), PATIENCE).toEqual([expect.stringContaining('The cluster is healthy')]);
        await page.mouse.move(0, 0);
        await page.screenshot({ path: join(PICTURES, `${name}.png`), fullPage: true, animations: 'disabled' });
      }
      over.abort();
      await traffic;
    });
  },
);
