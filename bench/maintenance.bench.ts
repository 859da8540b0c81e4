// What an acks=all producer notices of a rolling restart, a rolling upgrade and exec --rolling on Kafka 4.
import { afterAll, beforeAll, describe, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../test/support/bed/bed.js';
import { Fams } from '../test/support/bed/fams.js';
import { softwareJars } from '../test/support/clients/kafka-jars.js';
import { startSteadyProducer } from '../test/support/clients/steady-producer.js';
import { printFigures, runInterleaved, type Contender } from './figures.js';
import { assertExitCode } from './fresh-hosts.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const HOSTS = [1, 2, 3];
const VERSIONS = ['4.3.2', '4.4.0'];

const available = bedAvailable();
if (!available.ok) console.log(`skipped: ${available.reason}`);

describe.skipIf(!available.ok)('maintenance of Kafka 4 on 3 hosts', () => {
  let bed: Bed;
  let fams: Fams;
  let upgrades = 0;

  const writeInventory = (): Promise<void> =>
    fams.write(HOSTS, `access: open\nkafka: { version: ${VERSIONS[upgrades % 2] ?? ''} }\ntopics: [{ name: orders }]`);

  beforeAll(async () => {
    for (const version of VERSIONS) await softwareJars({ version, scala: '2.13' });
    bed = await startBed({ hosts: HOSTS.length, rootfs: 'java', jvm: 'untuned' });
    fams = new Fams(bed);
    await writeInventory();
    assertExitCode(await fams.run('provision'));
  });

  afterAll(() => bed.stop());

  it('keeps the cluster writable', async () => {
    const longest = new Map<string, number[]>();
    const contender = (name: string, args: readonly string[], prepare = (): Promise<void> => Promise.resolve()): Contender => ({
      name,
      run: async () => {
        await prepare();
        const producer = await startSteadyProducer(
          bed,
          `bootstrap.servers=${HOSTS.map((host) => `${bed.address(host)}:9092`).join()}`,
          'orders',
        );
        const began = performance.now();
        assertExitCode(await fams.run(...args));
        const ms = performance.now() - began;
        const { failed, longestMs, stderr } = await producer.stop();
        if (failed > 0) throw new Error(`${failed} sends failed during ${name}: ${stderr}`);
        longest.set(name, [...(longest.get(name) ?? []), longestMs]);
        return ms;
      },
    });
    const changeVersion = (): Promise<void> => {
      upgrades += 1;
      return writeInventory();
    };
    const contenders = [
      contender('baseline: rolling restart', ['restart']),
      contender('upgrade or rollback', ['provision'], changeVersion),
      contender('exec --rolling', ['exec', '--rolling', '--', 'true']),
    ];
    printFigures('Duration, six nodes', await runInterleaved(contenders, ROUNDS));
    printFigures(
      'Longest send with acks=all; none failed',
      [...longest].map(([name, times]) => ({ name, times })),
    );
  });
});
