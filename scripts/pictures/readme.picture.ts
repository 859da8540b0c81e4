// Generates the README's pictures: a terminal session, and the dashboard's cluster view and hot list.
import { chmod, copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseDocument, type Document } from 'yaml';
import { startBed, type Bed } from '../../test/support/bed/bed.js';
import { Fams } from '../../test/support/bed/fams.js';
import { buildFaultyPlugin, FAULTY_CLASS } from '../../test/support/connect/faulty-plugin.js';
import { browse, findInPath } from '../../test/support/clients/browser.js';
import { adminKcatFlags } from '../../test/support/clients/kafka-4-client.js';
import { fillCache } from '../../test/support/clients/kafka-jars.js';
import { KAFKA_4 } from '../../test/support/bed/streaming-generations.js';
import { waitUntil } from '../../test/support/runner/wait-until.js';
import { animation } from './animation.js';
import { Recording } from './recording.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const PICTURES = join(ROOT, 'docs', 'pictures');
const PROGRAM = join(ROOT, 'bin', 'run.js');
const PAGE = 'http://127.0.0.1:8090/';

const TOPIC = 'user-behavior-topic';

const CONNECTOR = { name: 'greeting', user: 'shop', config: { 'connector.class': FAULTY_CLASS, topic: 'greetings' } };

let bed: Bed;
/** A directory for PATH that contains the fams-ops command. */
let commands: string;

beforeAll(async () => {
  await fillCache(KAFKA_4);
  bed = await startBed({ hosts: 4, rootfs: 'systemd', jvm: 'untuned' });
  const key = join(bed.home, '.ssh', 'id_ed25519');
  await mkdir(dirname(key), { recursive: true, mode: 0o700 });
  await copyFile(bed.keyFile, key);
  await chmod(key, 0o600);
  commands = join(bed.dir, 'bin');
  await mkdir(commands);
  await symlink(PROGRAM, join(commands, 'fams-ops'));
  await mkdir(PICTURES, { recursive: true });
});
afterAll(() => bed.stop());

async function editInventory(edit: (inventory: Document) => void): Promise<void> {
  const file = join(bed.home, 'inventory', 'fams.yaml');
  const inventory = parseDocument(await readFile(file, 'utf8'));
  edit(inventory);
  await writeFile(file, inventory.toString());
}

it('records a session from three empty hosts to a hot list', async () => {
  const recording = new Recording(bed, commands);
  await recording.run('fams-ops init --kafka 4 192.168.1.{1,2,3}');
  // With no more pages than the hot list has places, each page has an exact gain and an unbroken line.
  await editInventory((inventory) => inventory.set('streaming', { producer: { pages: 10 } }));
  await recording.run('fams-ops check --accept-new-host-keys');
  await recording.run('fams-ops provision');
  await recording.run('fams-ops launch');
  await recording.run('fams-ops hot --once');
  await writeFile(join(PICTURES, 'session.svg'), animation('From three hosts to a ranking of pages', recording.frames));
});

it('adds a connector and a consumer group', async () => {
  const fams = new Fams(bed, 'inventory/fams');
  await editInventory((inventory) => inventory.addIn(['hosts'], { address: bed.address(4), roles: ['connect'] }));
  const plugin = await buildFaultyPlugin(fams, bed.home);
  await editInventory((inventory) => {
    inventory.addIn(['topics'], { name: 'greetings' });
    inventory.set('users', [{ name: 'shop', write: ['greetings'] }]);
    inventory.set('connect', { plugins: [plugin], connectors: [CONNECTOR] });
  });
  await fams.succeed('provision');
  // Spark's web UIs admit the hosts of the cluster, so their config changes with the new host.
  await fams.succeed('launch');
  await fams.succeed('client-config', '--user', 'shop', '--output', join(bed.home, 'shop.properties'));
  const flags = [...(await adminKcatFlags(bed)), '-X', 'auto.offset.reset=earliest'];
  const consumer = bed.spawnOperator(['kcat', '-b', `${bed.address(1)}:9094`, ...flags, '-G', 'reports', TOPIC]);
  consumer.stdout.resume();
  consumer.stderr.resume();
});

it('takes screenshots of the dashboard', async () => {
  const chromium = findInPath('chromium');
  expect(chromium, 'chromium must be on PATH').toBeDefined();
  const fonts = await execa('fc-list', [':lang=zh']);
  expect(fonts.stdout, 'a Chinese font must be installed, such as fonts-noto-cjk').not.toBe('');
  // The dashboard listens in the test bed's operator network, so the browser must run there too.
  const wrapper = join(bed.dir, 'chromium');
  await writeFile(wrapper, `#!/bin/sh\nBED='${bed.dir}' exec '${join(ROOT, 'test', 'testbed', 'bed')}' op '${chromium ?? ''}' "$@"\n`, {
    mode: 0o755,
  });
  const serving = bed.spawnOperator([process.execPath, PROGRAM, 'web'], { cwd: bed.home });
  try {
    await waitUntil('the dashboard', 60_000, async () => (await bed.operator(['curl', '-sf', PAGE])).code === 0 || 'no response');
    const browsing = await browse(`${PAGE}#hot`, wrapper);
    const { page } = browsing;
    await page.locator('#hot-rows tr:nth-child(5) th.name').waitFor({ timeout: 120_000 });
    // Tall enough to include the chart, which appears after the first minute of hot lists.
    await page.setViewportSize({ width: 1280, height: 950 });
    await page.waitForTimeout(180_000);
    await page.getByText('The cluster is healthy').first().waitFor({ timeout: 120_000 });
    await page.screenshot({ path: join(PICTURES, 'hot-list.png'), fullPage: true });
    await page.locator('#cluster').click();
    await page.locator('#topics-title').waitFor();
    await page.screenshot({ path: join(PICTURES, 'cluster.png'), fullPage: true });
    await browsing.close();
  } finally {
    serving.kill('SIGTERM');
  }
});
