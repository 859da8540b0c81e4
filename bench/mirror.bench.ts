// The mirror against MirrorMaker 2 with its defaults and against kcat, a comparison against a backup, and a failover against a broker restart.
// FAMS_OPS_BENCH_GB sets the volume.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { RECORDS_CONNECTOR } from '../src/features/mirror/model/names.js';
import { bedAvailable, Bed } from '../test/support/bed/bed.js';
import { provisionPair, Site } from '../test/support/connect/mirror-pair.js';
import { waitUntil } from '../test/support/runner/wait-until.js';
import { printFigures, runInterleaved } from './figures.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const RECORDS = Number(process.env['FAMS_OPS_BENCH_GB'] ?? 0.5) * 1e6;
const PARTITIONS = 6;
const SLOW_LINK_RECORDS = Math.min(RECORDS, 100_000);
/** What fams-ops tunes. The guarantees, read_committed and exactly-once, are in other keys. */
const TUNING = /^(source\.consumer\.(?!isolation\.)|producer\.override\.(?!ssl\.))/;
const available = bedAvailable();
if (!available.ok) console.log(`skipped: ${available.reason}`);

describe.skipIf(!available.ok)('a standby cluster', () => {
  const bed = new Bed({ hosts: 2, rootfs: 'java', jvm: 'untuned' });
  const heaps = { kafka: { heap: '512m' } };
  const topics = (...names: readonly string[]) => names.map((name) => ({ name, partitions: PARTITIONS }));
  const east = new Site(bed, 'east', 1, heaps, { topics: topics('orders') });
  const west = new Site(bed, 'west', 2, heaps, { topics: topics('local'), mirror: { from: 'east.yaml', topics: ['orders'] } });

  async function shell(script: string, ...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await bed.operator(['sh', '-c', script, 'sh', ...args], {
      cwd: bed.home,
      env: { LD_LIBRARY_PATH: bed.home },
    });
    if (code !== 0) throw new Error(`${script}: ${stderr}${stdout}`);
    return stdout;
  }
  const rest = (method: string, path: string, body?: object): Promise<string> =>
    shell(
      'curl -sS --fail-with-body --cert rest.pem --cacert rest.pem -H "Content-Type: application/json" "$@"',
      ...['-X', method, `https://${bed.address(west.host)}:8083/connectors/${RECORDS_CONNECTOR}/${path}`],
      ...(body === undefined ? [] : ['-d', JSON.stringify(body)]),
    );
  const copied = async (): Promise<number> =>
    [...(await rest('GET', 'offsets')).matchAll(/"offset":(\d+)/g)].reduce((sum, [, offset]) => sum + Number(offset) + 1, 0);

  /** From the first copied record, so that the start of the task does not count. */
  async function timeCopy(config: object, records = RECORDS): Promise<number> {
    await rest('PUT', 'stop');
    await waitUntil('the offsets to be reset', 120_000, () => rest('DELETE', 'offsets').then(() => true));
    await rest('PUT', 'config', config);
    await rest('PUT', 'resume');
    let first = 0;
    while ((first = await copied()) === 0) await sleep(200);
    const began = performance.now();
    let last = first;
    while (last < records) last = await sleep(500).then(copied);
    return ((performance.now() - began) * records) / (last - first);
  }

  beforeAll(async () => {
    await bed.start();
    await provisionPair(bed, east, west);
    const { stdout } = await bed.exec(west.host, ['cat', '/home/fams/.fams-ops/west/run/connect-rest.pem']);
    await writeFile(join(bed.home, 'rest.pem'), stdout, { mode: 0o600 });
  }, 3_600_000);
  afterAll(() => bed.stop());

  it('blocks writes', async () => {
    let [primary, standby] = [east, west];
    const failOver = async (): Promise<number> => {
      const { result } = await standby.fams.succeed('failover', '--yes');
      [primary, standby] = [standby, primary];
      return result.blockedMs ?? NaN;
    };
    const contenders = [
      { name: 'failover: writes blocked', run: failOver },
      {
        name: 'restart of one broker',
        run: () => primary.fams.succeed('restart', 'kafka', '--allow', 'downtime', '--allow', 'min-isr').then(() => undefined),
      },
    ];
    // An even number of failovers leaves east as the primary.
    printFigures('Time without writes', await runInterleaved(contenders, 2 * Math.ceil(ROUNDS / 2)));
  });

  it('compares', async () => {
    await shell('head -c "$1" /dev/urandom | base64 -w 1000 | kcat -F east.kcat -P -t orders', String(RECORDS * 750));
    await waitUntil('the first copy', 1_800_000, async () => (await copied()) >= RECORDS || 'not complete');
    let backups = 0;
    const backUp = (site: Site): Promise<unknown> =>
      site.fams.succeed('backup', join(bed.home, `backup-${(backups += 1)}`), '--topics', 'orders');
    const contenders = [
      { name: 'verify --compare', run: () => west.fams.succeed('verify', '--compare').then(() => undefined) },
      {
        name: 'backup of both clusters',
        run: () =>
          backUp(east)
            .then(() => backUp(west))
            .then(() => undefined),
      },
    ];
    printFigures('Reading both logs', await runInterleaved(contenders, ROUNDS));
  });

  // Target: 80 % of kcat's throughput, so its relative time is at least 0.80.
  it('copies over a slow link', async () => {
    const ours = JSON.parse(await rest('GET', 'config')) as Record<string, string>;
    const pipe = 'kcat -F east.kcat -C -t orders -o beginning -c "$1" -q | kcat -F west.kcat -P -t local';
    const contenders = [
      { name: 'fams-ops mirror', run: () => timeCopy(ours, SLOW_LINK_RECORDS).finally(() => rest('PUT', 'stop')) },
      { name: 'kcat -C | kcat -P', run: () => shell(pipe, String(SLOW_LINK_RECORDS)).then(() => undefined) },
    ];
    await bed.slow(east.host, 40, '50mbit');
    const figures = await runInterleaved(contenders, ROUNDS).finally(() => bed.fast(east.host));
    printFigures(`${SLOW_LINK_RECORDS} records of 1 kB at 50 Mbit/s with a round trip of 80 ms`, figures);
  });

  it('copies', async () => {
    const ours = JSON.parse(await rest('GET', 'config')) as Record<string, string>;
    const defaults = {
      ...Object.fromEntries(Object.entries(ours).filter(([key]) => !TUNING.test(key))),
      'connector.class': 'org.apache.kafka.connect.mirror.MirrorSourceConnector',
    };
    const pipe = 'kcat -F east.kcat -C -t orders -o beginning -e -q | kcat -F west.kcat -P -t local';
    const contenders = [
      { name: 'fams-ops mirror', run: () => timeCopy(ours) },
      { name: 'MirrorMaker 2 defaults', run: () => timeCopy(defaults) },
      { name: 'kcat -C | kcat -P', run: () => shell(pipe).then(() => undefined) },
    ];
    printFigures(`${RECORDS} records of 1 kB in ${PARTITIONS} partitions`, await runInterleaved(contenders, ROUNDS));
  });
});
