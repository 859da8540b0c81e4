// A pair that an earlier release has failed over, or left in the middle of a failover, goes on, without copying its topics again.
// @module-tag mvn
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import type { Bed } from '../support/bed/bed.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import { installLibrdkafka, Site } from '../support/connect/mirror-pair.js';
import { buildRelease, releaseAvailable } from '../support/bed/previous-release.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

/** The workers of 0.6.0 lack the mirror's connector, so that release has to finish its own failover. */
const RELEASES = [
  { version: '0.6.0', commit: 'd13b2431', isInterrupted: false },
  { version: '0.10.0', commit: '239a4f7b', isInterrupted: true },
];
const options = { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 } as const;

for (const { version, commit, isInterrupted } of RELEASES)
  describeCluster(`upgrade of a pair from ${version}`, { ...options, needs: releaseAvailable(commit) }, ({ bed }) =>
    tests(bed, commit, isInterrupted),
  );

function tests(bed: Bed, commit: string, isInterrupted: boolean): void {
  const small = { connect: { heap: '300m' } };
  const east = new Site(bed, 'east', 1, small, { topics: [{ name: 'orders', partitions: 2 }] });
  const west = new Site(bed, 'west', 2, small, { mirror: { from: 'east.yaml', topics: ['orders*'] } });
  const produce = (site: Site): Promise<unknown> =>
    site.kcat(['-P', '-t', 'orders', '-K', ':'], Array.from({ length: 100 }, (_, i) => `${i}:${i}\n`).join(''));
  const expectEqualLogs = (count: number): Promise<void> =>
    waitUntil('equal logs', 180_000, async () => {
      const [a, b] = await Promise.all([east.dump('orders'), west.dump('orders')]);
      return (a.length === count && a.join() === b.join()) || `${a.length} and ${b.length} of ${count} records`;
    });
  const topicIds = (): Promise<readonly unknown[]> =>
    Promise.all(
      [east, west].map(async (site) => /TopicId: (\S+)/.exec(await site.tool('topics', ['--describe', '--topic', 'orders']))?.[1]),
    );
  let ids: readonly unknown[] = [];

  beforeAll(async () => {
    await Promise.all([installLibrdkafka(bed), east.fams.writeInventory(), west.fams.writeInventory()]);
    const program = buildRelease(commit, join(bed.dir, 'release'));
    // The test bed cannot reach a Maven repository.
    execFileSync(process.execPath, [program, 'bundle', '-i', east.fams.inventory], { stdio: 'ignore' });
    await east.downloadSoftware();
    for (const { name, clientConfig } of [east, west]) {
      const release = new Fams(bed, name, program);
      await release.succeed('provision');
      await release.succeed('client-config', '--user', 'shop', '--format', 'kcat', '--output', clientConfig);
    }
    await produce(east);
    await east.consume('shop-1', 'orders', 30);
    ids = await topicIds();
    const standby = new Fams(bed, 'west', program);
    await (isInterrupted ? standby.killAt(/Translating/, 'failover', '--yes') : standby.succeed('failover', '--yes'));
  }, 1_200_000);

  it('the new primary is mirrored back by the old workers', async () => {
    // The group may have offsets in only one partition, so the last test counts its unread records.
    if (isInterrupted)
      expect((await west.fams.succeed('failover', '--yes')).result.groups).toMatchObject([{ name: 'shop-1', reread: 0, missing: 0 }]);
    await produce(west);
    await expectEqualLogs(200);
  });

  it('replaces the workers, continues from their offsets, and fails back', async () => {
    // The only broker of each cluster restarts for its new settings. Before 0.8.0, the changelog asks for the standby first.
    for (const { fams } of isInterrupted ? [west, east] : [east, west]) await fams.succeed('provision', '--allow', 'downtime');
    await produce(west);
    await expectEqualLogs(300);
    await waitUntil('a healthy pair', 180_000, async () => (await east.problems()) || true);
    await east.fams.succeed('failover', '--yes');
    expect([await topicIds(), ids]).toEqual([ids, [expect.any(String), expect.any(String)]]);
    expect(await east.consume('shop-1', 'orders', 0)).toHaveLength(270);
  });
}
