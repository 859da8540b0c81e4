// Compares "launch" with running all start scripts of the streaming tier at once and waiting for the first batch.
import { afterAll, beforeAll, describe, it } from 'vitest';
import { bedAvailable } from '../test/support/bed/bed.js';
import { BASE } from '../test/support/faults/faults.js';
import { waitUntil } from '../test/support/runner/wait-until.js';
import { runInterleaved, printFigures } from './figures.js';
import { assertExitCode, FreshHosts } from './fresh-hosts.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const FIRST_BATCH_TIMEOUT_MS = 300_000;
const STREAMING = ['spark-master', 'spark-worker', 'producer', 'calculator'];
const available = bedAvailable();
if (!available.ok) console.log(`skipped: ${available.reason}`);

describe.skipIf(!available.ok).each([
  { name: 'Kafka 0.8.2.1 and Spark 1.3.1', flags: [] },
  { name: 'Kafka 4 and Spark 4', flags: ['--kafka', '4'] },
])('$name on 3 hosts', ({ name, flags }) => {
  let fresh: FreshHosts;
  /** Each streaming service with the number of its host. */
  let services: readonly { readonly component: string; readonly host: number }[];

  beforeAll(async () => {
    fresh = await FreshHosts.start([1, 2, 3], ...flags);
    // The test bed cannot reach a Maven repository, so fill the cache first.
    fresh.archive();
    assertExitCode(await fresh.fams.run('provision'));
    await launch();
    const { result } = assertExitCode(await fresh.fams.run('status'));
    services = result.services
      .filter(({ component }) => STREAMING.includes(component))
      .map(({ component, host }) => ({ component, host: fresh.addresses().indexOf(host) + 1 }));
  });
  afterAll(async () => {
    await fresh.bed.stop();
  });

  /** Warnings count as success, because the first batches may be late. */
  async function launch(): Promise<void> {
    const outcome = await fresh.fams.run('launch');
    if (outcome.code !== 3) assertExitCode(outcome);
  }

  async function stopStreaming(): Promise<void> {
    assertExitCode(await fresh.fams.run('stop', ...STREAMING));
  }

  async function timeStartScripts(): Promise<number> {
    await stopStreaming();
    const began = performance.now();
    const script = `${BASE}/bin/service.sh`;
    await Promise.all(services.map(({ component, host }) => fresh.bed.user(host, ['sh', script, 'start', BASE, component])));
    const calculator = services.find(({ component }) => component === 'calculator')?.host ?? 1;
    await waitUntil('the first batch', FIRST_BATCH_TIMEOUT_MS, async () => {
      const { stdout } = await fresh.bed.user(calculator, ['cat', `${BASE}/run/calculator.state`]);
      return stdout.includes('"state":"counting"') || stdout;
    });
    return performance.now() - began;
  }

  async function timeLaunch(): Promise<number> {
    await stopStreaming();
    const began = performance.now();
    await launch();
    return performance.now() - began;
  }

  it('starts', async () => {
    const contenders = [
      { name: 'baseline: the start scripts only', run: timeStartScripts },
      { name: 'fams-ops launch, with its checks', run: timeLaunch },
    ];
    printFigures(`Start of the streaming tier, ${name}`, await runInterleaved(contenders, ROUNDS));
  });
});
