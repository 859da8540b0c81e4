// Two operators whose JDKs build different jobs jars share a cluster.
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { condaForgeAvailable, condaJdk } from '../support/bed/conda-forge.js';
import { Fams, LATE_BATCHES } from '../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../support/bed/inventory.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const JAR = '/home/fams/.fams-ops/fams/jobs/fams-jobs.jar';
const KAFKA = ['zookeeper', 'kafka'];
const inventory = { hosts: hostsWith([], [[...KAFKA, ...STREAMING_ROLES]]) };

describeCluster(
  'a second operator',
  { hosts: 2, inventory, deploy: 'streaming', needs: condaForgeAvailable() },
  ({ bed, fams, stream }) => {
    let clone: string;
    let second: Fams;

    beforeAll(async () => {
      clone = mkdtempSync(join(tmpdir(), 'fams-second-'));
      for (const name of ['package.json', 'oclif.manifest.json', 'bin', 'dist', 'scripts', 'templates', 'protocol', 'jobs'])
        cpSync(join(ROOT, name), join(clone, name), { recursive: true, filter: (path) => !path.endsWith('/target') });
      symlinkSync(join(ROOT, 'node_modules'), join(clone, 'node_modules'));
      const isJdk25 = (await execa('mvn', ['--version'])).stdout.includes('Java version: 25');
      await execa(process.execPath, [join(clone, 'scripts/jobs-jar.mjs')], { env: { JAVA_HOME: await condaJdk(isJdk25 ? 17 : 25) } });
      second = new Fams(bed, 'fams', join(clone, 'bin/run.js'));
    });
    afterAll(() => rmSync(clone, { recursive: true, force: true }));

    it('has nothing to launch', async () => {
      const before = await fams.processes();
      expect((await second.succeedDespite(LATE_BATCHES, 'launch')).result.changes).toBe(0);
      expect(await fams.processes()).toEqual(before);
    });

    it("adds a worker whose executors run the first operator's calculator", async () => {
      await fams.writeInventory({ hosts: hostsWith([], [[...KAFKA, 'spark-master', 'calculator', 'producer'], ['spark-worker']]) });
      await second.succeedDespite(LATE_BATCHES, 'launch');
      const checksums = await Promise.all([1, 2].map(async (host) => (await bed.user(host, ['sha256sum', JAR])).stdout));
      expect(new Set(checksums).size).toBe(2);
      expect(await stream.executorHost()).toBe(2);
      await stream.caughtUp();
      expect((await fams.succeedDespite(LATE_BATCHES, 'launch')).result.changes).toBe(0);
    });

    it('is still warned of a modified jar', async () => {
      await bed.user(2, ['sh', '-c', 'echo >>"$0"', JAR]);
      const { checks } = (await second.run('verify', '--fast')).result;
      const problems = checks.filter(({ id, status }) => id === 'host.bundle' && status !== 'ok');
      expect(problems).toMatchObject([{ target: bed.address(2), value: 'changed' }]);
    });
  },
);
