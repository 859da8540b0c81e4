// A cluster of either Kafka generation that was built by fams-ops 0.5.0 gets new comments and new supervisors without a restart.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../support/bed.js';
import { describeRun, Fams } from '../support/fams.js';
import { softwareJars } from '../support/kafka-jars.js';
import { buildRelease, releaseAvailable } from '../support/previous-release.js';
import { GENERATIONS } from '../support/streaming-generations.js';
import { waitUntil } from '../support/wait-until.js';

const RELEASE = '6872b38e';
const available = [bedAvailable(), releaseAvailable(RELEASE)].find(({ ok }) => !ok) ?? { ok: true };
const CONFIG = '/home/fams/.fams-ops/fams/conf/server.properties';

describe.skipIf(!available.ok).each(GENERATIONS)(
  `upgrade from 0.5.0 with $name${available.ok ? '' : `: ${available.reason}`}`,
  (generation) => {
    let bed: Bed;
    let fams: Fams;
    const root = mkdtempSync(join(tmpdir(), 'fams-ops-upgrade-'));

    const write = (config = ''): Promise<void> =>
      fams.writeText(`cluster: fams
ssh: { identityFile: ${bed.keyFile} }
hosts: [${bed.address(1)}, { address: ${bed.address(2)}, roles: [kafka] }]
${generation.inventory(config)}
streaming: false
`);
    const services = async () =>
      (await fams.run('status')).result.services.map(({ state, pid, supervisor }) => ({ state, pid, supervisor }));
    const plannedKinds = async (): Promise<readonly string[]> => (await fams.run('plan')).result.actions.map(({ kind }) => kind);

    beforeAll(async () => {
      await softwareJars(generation.kafka);
      const program = buildRelease(RELEASE, root);
      bed = await startBed({ hosts: 2, rootfs: 'systemd' });
      fams = new Fams(bed);
      // Host 1 runs its supervisors as systemd units, and host 2 as detached processes.
      await waitUntil('logind', 120_000, async () => (await bed.exec(1, ['loginctl', 'enable-linger', 'fams'])).code === 0 || 'not ready');
      await write();
      // The test bed cannot reach a Maven repository.
      execFileSync(process.execPath, [program, 'bundle', '-i', fams.inventory], { stdio: 'ignore' });
      const run = await new Fams(bed, 'fams', program).run('provision');
      expect([0, 3], describeRun(run)).toContain(run.code);
    });
    afterAll(async () => {
      await bed.stop();
      rmSync(root, { recursive: true, force: true });
    });

    it('provision rewrites the comments and replaces the supervisors, and restarts nothing', async () => {
      const before = await services();
      expect(before.map(({ supervisor }) => supervisor)).toEqual(['systemd-user', 'systemd-user', 'detached']);
      expect((await plannedKinds()).filter((kind) => kind.startsWith('service-'))).toEqual(Array(3).fill('service-supervisor'));
      const run = await fams.run('provision');
      expect([0, 3], describeRun(run)).toContain(run.code);
      expect([await services(), await plannedKinds()]).toEqual([before, []]);
      expect((await bed.user(2, ['cat', CONFIG])).stdout).toContain('# --- Durability');
      expect((await fams.run('verify', '--only', 'host.config,host.service,host.boot')).code).toBe(0);
    });

    it('a real change still restarts the brokers, also if the run ends after writing the files', async () => {
      const before = await services();
      await write('num.io.threads: 4');
      const allow = ['--allow', 'downtime', '--allow', 'min-isr'];
      const first = await fams.run('provision', '--step', ...allow);
      for (const host of [1, 2]) expect((await bed.user(host, ['cat', CONFIG])).stdout, describeRun(first)).toContain('num.io.threads=4');
      expect(await plannedKinds()).toContain('service-restart');
      const second = await fams.run('provision', ...allow);
      expect([0, 3], describeRun(second)).toContain(second.code);
      const after = await services();
      expect(after.slice(1).filter(({ pid }) => before.some((old) => old.pid === pid))).toEqual([]);
      expect(after.map(({ state }) => state)).toEqual(Array(3).fill('running'));
    });
  },
);
