// The set-up of a cluster suite: a test bed of its own, an inventory, a running cluster and its clients.
import { afterAll, beforeAll, describe } from 'vitest';
import { Bed, bedAvailable, type Availability, type BedOptions } from './bed.js';
import { Fams, LATE_BATCHES } from './fams.js';
import { Faults } from '../faults/faults.js';
import type { TestInventory } from './inventory.js';
import { adminFlags, clientCertificate } from '../clients/kafka-4-client.js';
import { fillCache } from '../clients/kafka-jars.js';
import { Kcat } from '../clients/kcat.js';
import { DEFAULT_GENERATION, GENERATIONS, type StreamingGeneration } from './streaming-generations.js';
import { Streaming } from '../fixtures/streaming.js';

export interface ClusterOptions extends Partial<BedOptions> {
  readonly hosts: number;
  /** Default: Kafka 0.8. */
  readonly generation?: StreamingGeneration;
  /** The base of every `fams.writeInventory`. By default it has all hosts of the bed and the generation's settings. */
  readonly inventory?: TestInventory;
  /** The tiers that run before the first test. Default: `kafka`. */
  readonly deploy?: 'nothing' | 'kafka' | 'streaming';
  /** A further condition without which the suite is skipped. */
  readonly needs?: Availability;
  /** Of each test, in ms. */
  readonly timeout?: number;
}

export interface TestCluster {
  readonly bed: Bed;
  readonly generation: StreamingGeneration;
  readonly fams: Fams;
  readonly faults: Faults;
  /** Bootstraps from the first three hosts. With `access: closed` it needs `clientCertificate`, which follows the fixture's provision. */
  readonly kcat: Kcat;
  /** As `kcat`, from these hosts. */
  readonly kcatOn: (...hosts: readonly number[]) => Kcat;
  readonly stream: Streaming;
}

/** The first run on a machine builds the hosts' file system and downloads Kafka and Spark. */
const SETUP_MS = 1_800_000;

/** Declares a suite whose tests share one cluster and run in order. The hooks of `body` run while the cluster is up. */
export function describeCluster(title: string, options: ClusterOptions, body: (cluster: TestCluster) => void): void {
  const { rootfs = 'java', generation = DEFAULT_GENERATION, inventory = {}, deploy = 'kafka', needs = { ok: true }, timeout } = options;
  const available = needs.ok ? bedAvailable() : needs;
  describe.skipIf(!available.ok)(available.ok ? title : `${title}: ${available.reason}`, timeout === undefined ? {} : { timeout }, () => {
    const bed = new Bed({ ...options, rootfs });
    const hosts = Array.from({ length: options.hosts }, (_, i) => i + 1);
    const fams = new Fams(bed);
    fams.baseInventory = [{ hosts }, generation.settings, inventory];
    const isClosed = inventory.access === 'closed';
    const kcatOn = (...some: readonly number[]): Kcat =>
      isClosed ? new Kcat(bed, some, 9094, adminFlags(bed)) : new Kcat(bed, some, 9092, generation.kcat);
    const [faults, kcat] = [new Faults(bed, generation), kcatOn(...hosts.slice(0, 3))];

    beforeAll(async () => {
      if (rootfs !== 'bare') await fillCache(generation);
      await bed.start();
      await fams.writeInventory();
      if (deploy === 'nothing') return;
      await fams.succeed('provision');
      if (isClosed) await clientCertificate(bed);
      if (deploy === 'streaming') await fams.succeedDespite(LATE_BATCHES, 'launch');
    }, SETUP_MS);
    afterAll(() => bed.stop());

    body({ bed, generation, fams, faults, kcat, kcatOn, stream: new Streaming(bed, fams, hosts, generation, kcat) });
  });
}

/** Declares the suite once for each Kafka generation. The nightly run selects one of them. */
export function describeGenerations(
  title: string,
  options: ClusterOptions | ((generation: StreamingGeneration) => ClusterOptions),
  body: (cluster: TestCluster) => void,
): void {
  const only = process.env['FAMS_OPS_TEST_GENERATION'] ?? '';
  if (!['', '0.8', '4'].includes(only)) throw new Error(`FAMS_OPS_TEST_GENERATION must be 0.8 or 4, not "${only}"`);
  const leftOut: Availability = { ok: false, reason: `FAMS_OPS_TEST_GENERATION is ${only}` };
  for (const generation of GENERATIONS) {
    const own = options instanceof Function ? options(generation) : options;
    const isSelected = generation.kafka.version.startsWith(only);
    describeCluster(`${title} with ${generation.name}`, { ...own, generation, ...(!isSelected && { needs: leftOut }) }, body);
  }
}
