// Compares Kafka 4 under this release and under 0.9.0, which has no class data sharing. Each has three hosts of its own.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { bedAvailable } from '../test/support/bed/bed.js';
import { waitForCdsDumps } from '../test/support/bed/cds.js';
import { Fams } from '../test/support/bed/fams.js';
import { buildRelease, releaseAvailable } from '../test/support/bed/previous-release.js';
import { printFigures, runInterleaved, SHORT_RUN_FACTOR } from './figures.js';
import { FreshHosts } from './fresh-hosts.js';

const RELEASE = '7a265f4d';
const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const HOSTS = [1, 2, 3];

describe.skipIf(!bedAvailable().ok || !releaseAvailable(RELEASE).ok)('Kafka 4 on 3 hosts, against 0.9.0', () => {
  const clusters: { readonly name: string; readonly hosts: FreshHosts; readonly fams: Fams }[] = [];

  async function compare(title: string, rounds: number, command: 'provision' | 'restart', after?: (fams: Fams) => unknown): Promise<void> {
    const contenders = clusters.map(({ name, fams }) => ({
      name,
      run: async (): Promise<number> => {
        const began = performance.now();
        await fams.succeed(command);
        const ms = performance.now() - began;
        await after?.(fams);
        return ms;
      },
    }));
    printFigures(title, await runInterleaved(contenders, rounds));
  }

  beforeAll(async () => {
    for (const name of ['0.9.0', 'this release']) {
      const hosts = await FreshHosts.start(HOSTS, '--kafka', '4');
      const fams = name === '0.9.0' ? new Fams(hosts.bed, 'fams', buildRelease(RELEASE, join(hosts.bed.dir, 'release'))) : hosts.fams;
      clusters.push({ name, hosts, fams });
      await fams.bundle();
    }
  });
  afterAll(() => Promise.all(clusters.map(({ hosts }) => hosts.bed.stop())));

  it('first provision', () =>
    compare('First provision', ROUNDS, 'provision', (fams) => fams.succeed('destroy', '--data', '--confirm', 'fams')));

  it('a running cluster', async () => {
    for (const { fams } of clusters) await fams.succeed('provision');
    for (const { hosts } of clusters) await waitForCdsDumps(hosts.bed, HOSTS);
    await compare('provision without changes', SHORT_RUN_FACTOR * ROUNDS, 'provision');
    await compare('Rolling restart, six nodes', ROUNDS, 'restart');
  });
});
