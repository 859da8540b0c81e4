// A provision that changes one topic config, beside a provision without changes and Kafka's own tool making the same change.
// Also a provision without changes through each SSH client.
import { readFile, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { parseDocument } from 'yaml';
import { bedAvailable } from '../test/support/bed/bed.js';
import { DEFAULT_GENERATION, KAFKA_4 } from '../test/support/bed/streaming-generations.js';
import { BASE } from '../test/support/faults/faults.js';
import { printFigures, runInterleaved, SHORT_RUN_FACTOR, type Contender } from './figures.js';
import { withOpenSsh, assertExitCode, FreshHosts } from './fresh-hosts.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
/** The brokers need some client traffic before they have JIT-compiled the authentication code. */
const WARM_UP_ROUNDS = 3;
const TOPIC = 'orders';
const DAY_MS = 86_400_000;
const available = bedAvailable();
if (!available.ok) console.log(`skipped: ${available.reason}`);

const CASES = [
  {
    generation: KAFKA_4,
    connect: (address: string) => ['--bootstrap-server', `${address}:9094`, '--command-config', `${BASE}/conf/tools.properties`],
  },
  { generation: DEFAULT_GENERATION, connect: DEFAULT_GENERATION.entry },
].map((one) => ({ ...one, version: one.generation.kafka.version }));

describe.skipIf(!available.ok).each(CASES)('Kafka $version on 3 hosts', ({ generation, connect, version }) => {
  let fresh: FreshHosts;
  /** Grows with each change, so that no record is at risk. */
  let retentionMs = 7 * DAY_MS;

  const declareRetention = async (): Promise<void> => {
    const inventory = parseDocument(await readFile(fresh.fams.inventory, 'utf8'));
    inventory.set('topics', [{ name: TOPIC, config: { 'retention.ms': retentionMs } }]);
    await writeFile(fresh.fams.inventory, inventory.toString());
  };

  const provision = async (changes: number, fams = fresh.fams): Promise<undefined> => {
    const { result } = assertExitCode(await fams.run('provision'));
    if (result.changes !== changes) throw new Error(`${result.changes} changes instead of ${changes}`);
    return undefined;
  };

  const changeWithProvision = async (): Promise<undefined> => {
    retentionMs += DAY_MS;
    await declareRetention();
    return provision(1);
  };

  /** Runs the tool on a broker's host, through SSH. The inventory follows, so that the next provision finds no difference. */
  const changeWithTool = async (): Promise<undefined> => {
    retentionMs += DAY_MS;
    await declareRetention();
    const [tool, ...args] = generation.configure(TOPIC, { 'retention.ms': String(retentionMs) });
    const command = [`~/kafka_${generation.kafka.scala}-${version}/bin/${tool}`, ...connect(fresh.bed.address(1)), ...args].join(' ');
    const { code, stdout, stderr } = await fresh.bed.ssh(1, [`. ${BASE}/conf/tools.env; ${command}`], { timeoutMs: 120_000 });
    if (code !== 0) throw new Error(`${command}: exit ${code}\n${stdout}${stderr}`);
    return undefined;
  };

  beforeAll(async () => {
    fresh = await FreshHosts.start([1, 2, 3], '--kafka', version, '--no-streaming');
    fresh.archive();
    await declareRetention();
    assertExitCode(await fresh.fams.run('provision'));
  });
  afterAll(async () => {
    await fresh.bed.stop();
  });

  it('changes nothing through each SSH client', async () => {
    const openSsh = await withOpenSsh(fresh.bed, fresh.fams);
    const contenders: readonly Contender[] = [
      { name: 'connection: ssh', run: () => provision(0) },
      { name: 'connection: openssh', run: () => provision(0, openSsh) },
    ];
    await runInterleaved(contenders, Math.min(WARM_UP_ROUNDS, ROUNDS));
    printFigures(`provision without changes on Kafka ${version}`, await runInterleaved(contenders, SHORT_RUN_FACTOR * ROUNDS));
  });

  it('changes the retention of a topic', async () => {
    const [tool] = generation.configure(TOPIC, {});
    const contenders: readonly Contender[] = [
      { name: 'fams-ops provision without changes', run: () => provision(0) },
      { name: 'fams-ops provision with the change', run: changeWithProvision },
      { name: `${tool} through SSH`, run: changeWithTool },
    ];
    await runInterleaved(contenders, Math.min(WARM_UP_ROUNDS, ROUNDS));
    printFigures(`Changing a topic's retention on Kafka ${version}`, await runInterleaved(contenders, SHORT_RUN_FACTOR * ROUNDS));
  });
});
