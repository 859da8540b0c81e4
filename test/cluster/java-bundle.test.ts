// java.bundle on hosts without Java, on both Kafka generations: install, refusals, a rolling change, and removal.
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { condaForgeAvailable, condaJdkArchive } from '../support/bed/conda-forge.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { STREAMING_ROLES, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4, TOPIC } from '../support/bed/streaming-generations.js';
import { fillCache } from '../support/clients/kafka-jars.js';
import { listed, recount } from '../support/clients/recount.js';
import { elfProgram, writeJavaArchive } from '../support/fixtures/java-archive.js';

const BUNDLES = '/home/fams/.fams-ops/fams/bundles';
/** The streaming tier is stopped after its test. */
const STOPPED_JOBS = ['host.service'];
const C1 = { jvmOptions: ['-XX:TieredStopAtLevel=1'] };

const options: ClusterOptions = {
  hosts: 3,
  rootfs: 'bare',
  debian: 13,
  inventory: { kafka: C1, spark: { ...C1, workerCores: 2 }, streaming: { calculator: { top: 200, interval: '2s', cores: 1 } } },
  deploy: 'nothing',
  needs: condaForgeAvailable(),
};

type Java = NonNullable<TestInventory['java']>;

async function withChecksum(bundle: string): Promise<Java> {
  const sha256 = createHash('sha256')
    .update(await readFile(bundle))
    .digest('hex');
  return { bundle, sha256 };
}

describeGenerations('java.bundle', options, ({ bed, generation, fams, faults, stream }) => {
  let java17: Java = {};
  let java21: Java = {};
  const roles = [generation.voter, 'kafka'];
  /** @param third the Java of host 3; the others have Java 17 */
  const writeInventory = (third: Java, more: TestInventory = {}): Promise<void> =>
    fams.writeInventory(
      {
        java: java17,
        [generation.voter]: C1,
        hosts: [
          { address: 1, roles: [...roles, ...STREAMING_ROLES] },
          { address: 2, roles },
          { address: 3, roles, java: third },
        ],
      },
      more,
    );
  /** Asks the broker's own program, not fams-ops. */
  const brokerJava = async (host: number): Promise<string> => {
    const output = await faults.run(host, [
      'sh',
      '-c',
      '"$(readlink "/proc/$0/exe")" -version 2>&1',
      String(await faults.pidOf(host, 'kafka')),
    ]);
    return /version "(\d+)/.exec(output)?.[1] ?? output;
  };

  beforeAll(async () => {
    await fillCache(generation);
    java17 = await withChecksum(await condaJdkArchive(17));
    java21 = await withChecksum(await condaJdkArchive(21));
  }, 1_800_000);

  it('check names the key and a package for a host without Java', async () => {
    const { checks } = (await fams.exitWith(1, 'check')).result;
    expect(checks.find(({ id }) => id === 'host.java-fits')?.fix).toMatch(/apt-get install default-jre-headless.*java\.bundle/);
  });

  it('provision warns beforehand if launch will find no Java', async () => {
    const hosts = [
      { address: 1, roles, java: java17 },
      { address: 2, roles: STREAMING_ROLES },
    ];
    await fams.writeInventory({ hosts });
    expect((await fams.run('plan')).result.notes.join('\n')).toContain(
      `"fams-ops launch" will not work: ${bed.address(2)}: no Java was found`,
    );
  });

  it('provision and launch install it, and the ranking is exact', async () => {
    await writeInventory(java17);
    expect((await fams.run('check')).result.checks.filter(({ status }) => status === 'crit' || status === 'unknown')).toEqual([]);
    await fams.succeed('provision');
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    await fams.succeed('launch', '--stop', 'producer');
    const document = await stream.caughtUp();
    expect(listed(document)).toEqual(recount(await stream.kcat.consume(TOPIC)));
    await fams.succeed('launch', '--stop');
  });

  // The other cases do not depend on the generation.
  if (generation === KAFKA_4) return;

  it('refuses a Java that cannot run the services before any of them stops', async () => {
    const before = await fams.processes();
    const fake = async (name: string, program: Buffer): Promise<Java> => ({
      bundle: await writeJavaArchive(join(bed.home, name), program),
    });
    await writeInventory(await fake('other-cpu.tar.gz', elfProgram('s390x', 'glibc')));
    expect((await fams.fail(1, 'HOST_UNFIT', 'provision')).what).toContain('is built for s390x with glibc');
    const cpu = process.arch === 'arm64' ? 'aarch64' : 'x86_64';
    await writeInventory(await fake('musl.tar.gz', elfProgram(cpu, 'musl')));
    expect((await fams.fail(1, 'HOST_UNFIT', 'provision')).what).toContain('with musl');
    await writeInventory(await fake('broken.tar.gz', elfProgram(cpu, 'glibc')));
    expect((await fams.fail(1, 'HOST_UNFIT', 'provision')).what).toContain('does not start');
    // Java 21 has dropped this option of Java 17.
    await writeInventory(java21, { kafka: { jvmOptions: [...C1.jvmOptions, '-XX:-UseBiasedLocking'] } });
    expect((await fams.fail(1, 'HOST_UNFIT', 'provision')).what).toContain('UseBiasedLocking');
    await writeInventory(java17);
    await fams.succeed('provision');
    expect([await fams.processes(), await brokerJava(3)]).toEqual([before, '17']);
  });

  it('a change for one host restarts only its services', async () => {
    const before = await fams.processes();
    await writeInventory(java21);
    await fams.succeed('provision');
    const restarted = (await fams.processes()).filter((line) => !before.includes(line)).map((line) => line.split(' ', 2).join(' '));
    expect(restarted.toSorted()).toEqual(roles.map((role) => `${bed.address(3)} ${role}`).toSorted());
    expect([await brokerJava(2), await brokerJava(3)]).toEqual(['17', '21']);
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('verify needs no archive, and provision repairs a damaged Java', async () => {
    await writeInventory({ ...java21, bundle: join(bed.home, 'elsewhere.tar.gz') });
    await fams.succeed('verify', '--only', 'host.java,host.bundle,host.config');
    await writeInventory(java21);
    await faults.run(3, ['sh', '-c', `rm ${BUNDLES}/java-${java21.sha256?.slice(0, 12) ?? ''}/lib/jvm.cfg`]);
    await fams.fail(1, 'HOST_UNFIT', 'restart', 'kafka', '--limit', bed.address(3));
    await fams.succeedDespite(['host.java', ...STOPPED_JOBS], 'provision');
    await fams.succeed('restart', ...roles, '--limit', bed.address(3));
    await fams.succeed('provision');
  });

  it('destroy removes it', async () => {
    await fams.succeed('destroy', '--confirm', 'fams');
    for (const host of [1, 3]) expect(await faults.run(host, ['find', '/home/fams', '-name', 'java*'])).toBe('');
  });
});
