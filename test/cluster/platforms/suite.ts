// The suite of one row of the table of platforms: the main job on those hosts, checked against an independent count.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { PLATFORMS, type Platform, type PlatformHost } from '../../../src/model/platforms.js';
import type { HostSystem } from '../../support/bed/bed.js';
import { describeCluster, type ClusterOptions, type TestCluster } from '../../support/bed/cluster-fixture.js';
import { condaForgeAvailable } from '../../support/bed/conda-forge.js';
import { LATE_BATCHES } from '../../support/bed/fams.js';
import { hostsWith, type TestInventory } from '../../support/bed/inventory.js';
import { DEFAULT_GENERATION, KAFKA_4, type StreamingGeneration } from '../../support/bed/streaming-generations.js';
import { linesOf, listed, recount, type RankingDocument } from '../../support/clients/recount.js';
import { compileApplication, unpackSpark } from '../../support/clients/spark-applications.js';
import { SURVEY } from './survey.js';

const TIMEOUT_MS = 900_000;
const TOP = 10;
/** The test bed cannot tune a JDK from conda-forge. */
const C1_ONLY = { jvmOptions: ['-XX:TieredStopAtLevel=1'] };

const javasOf = ({ hosts }: Platform): readonly number[] => [...new Set(hosts.map(({ java }) => java))];
const isMixed = (platform: Platform): boolean => javasOf(platform).length > 1;

function systemOf({ debian, coreutils, java, javaFrom }: PlatformHost): HostSystem {
  if (javaFrom === 'Debian') return { debian, rootfs: 'java' };
  return { debian, rootfs: coreutils === 'uutils' ? 'uutils' : 'bare', jdk: java };
}

/** With one Java, the default inventory. With several, every host has a calculator, so that each Java can take over from another. */
function inventoryOf(platform: Platform, { voter }: StreamingGeneration): TestInventory {
  if (!isMixed(platform)) return {};
  const hosts = hostsWith([voter, 'kafka', 'spark-worker', 'calculator'], [['spark-master'], [], ['producer']]);
  return { hosts, [voter]: C1_ONLY, kafka: C1_ONLY, spark: C1_ONLY };
}

function optionsOf(platform: Platform): ClusterOptions {
  const { hosts, kafka } = platform;
  const generation = kafka === '4' ? KAFKA_4 : DEFAULT_GENERATION;
  const needsCondaForge = hosts.some(({ javaFrom }) => javaFrom === 'conda-forge');
  return {
    hosts: hosts.length,
    ...(hosts[0] && systemOf(hosts[0])),
    systems: Object.fromEntries(hosts.map((host, i) => [i + 1, systemOf(host)])),
    generation,
    inventory: inventoryOf(platform, generation),
    deploy: 'nothing',
    needs: needsCondaForge ? condaForgeAvailable() : { ok: true },
    timeout: TIMEOUT_MS,
  };
}

export function describePlatform(id: string): void {
  const platform = PLATFORMS.find((one) => one.id === id);
  if (platform === undefined) throw new Error(`src/model/platforms.ts has no platform ${id}`);
  describeCluster(`platform ${id}`, optionsOf(platform), (cluster) => {
    testSoftware(platform, cluster);
    testMainJob(platform, cluster);
    testSubmit(platform, cluster);
  });
}

function testSoftware({ hosts }: Platform, { bed }: TestCluster): void {
  it('has the software that its row names', async () => {
    for (const [i, { debian, coreutils, java }] of hosts.entries()) {
      const { stdout } = await bed.user(i + 1, ['sh', '-c', 'cat /etc/os-release; stat --version; java -version 2>&1']);
      expect(stdout).toContain(`VERSION_ID="${debian}"`);
      expect(stdout.includes('GNU coreutils') ? 'GNU' : 'uutils').toBe(coreutils);
      expect(stdout).toMatch(new RegExp(`version "(?:1\\.)?${java}\\b`));
    }
  });
}

function testMainJob(platform: Platform, { bed, fams, stream }: TestCluster): void {
  /** `host.java` warns of hosts whose Java versions differ. */
  const javaWarnings = isMixed(platform) ? ['host.java'] : [];

  async function expectExact(document: RankingDocument): Promise<void> {
    const lines = linesOf(document, await stream.log());
    expect(lines.length).toBeGreaterThan(0);
    expect([document.records, listed(document)]).toEqual([lines.length, recount(lines).slice(0, TOP)]);
  }

  it('provisions Kafka, and verifies it', async () => {
    await fams.succeedDespite(javaWarnings, 'provision');
    await fams.succeedDespite(javaWarnings, 'verify');
  });

  it('launches the job, whose ranking equals an independent count', async () => {
    await fams.succeedDespite([...LATE_BATCHES, ...javaWarnings], 'launch');
    await expectExact(await stream.caughtUp());
    await fams.succeedDespite([...LATE_BATCHES, ...javaWarnings], 'verify');
  });

  if (!isMixed(platform)) return;
  it('continues the ranking on each Java, from the snapshot that another one wrote', async () => {
    const owners = [await stream.owner()];
    while (owners.length < platform.hosts.length) {
      const address = bed.address(owners.at(-1) ?? 0);
      const before = await stream.newest();
      await fams.succeed('stop', 'calculator', '--limit', address, '--yes');
      const after = await stream.listOf(
        'another calculator',
        ({ epoch, records }) => (epoch > before.epoch && records > 0) || `epoch ${epoch}`,
      );
      await expectExact(after);
      // The totals start from zero each day.
      if (after.day === before.day) expect(after.offsets['0']?.from).toBe(before.offsets['0']?.from);
      owners.push(await stream.owner());
    }
    expect(new Set(owners).size).toBe(platform.hosts.length);
  });
}

function testSubmit(platform: Platform, { bed, fams }: TestCluster): void {
  const javas = javasOf(platform);
  let jar: string;
  beforeAll(async () => {
    const root = mkdtempSync(join(bed.dir, 'application-'));
    jar = compileApplication(root, await unpackSpark(root), { Survey: SURVEY });
  }, TIMEOUT_MS);

  it('frees the cores of the job', async () => {
    await fams.succeed('stop', 'calculator', 'producer', '--yes');
  });

  it.each(javas)('runs a submitted application with its driver on Java %i, and shows no Spark secret', async (java) => {
    const host = platform.hosts.findIndex((one) => one.java === java) + 1;
    const cores = String(platform.hosts.length);
    const argv = fams.textArgv('submit', jar, '--class', 'Survey', '--on', bed.address(host), '--cores', cores, '--', String(javas.length));
    const { code, stdout, stderr } = await bed.operator(argv, { timeoutMs: TIMEOUT_MS });
    expect({ code, stderr }).toMatchObject({ code: 0 });
    expect(stdout.trim().split('\n')).toEqual([
      `driver ${java}`,
      `executors [${javas.toSorted((a, b) => a - b).join(', ')}]`,
      'sums {0=250500, 1=250000}',
      'task failed with ***',
    ]);
    const secret = (await bed.user(host, ['cat', '/home/fams/.fams-ops/fams/conf/spark.secret'])).stdout.trim();
    expect(stderr).toContain('task failed with ***');
    expect(stderr).not.toContain(secret);
    // A JVM's own warnings, such as those about its options, start like this.
    expect(stderr).not.toMatch(/^WARNING: /m);
  });
}
