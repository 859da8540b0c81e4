// @module-tag mvn
// A removed user costs no other user its password when the nodes replay their metadata log. Judged with kcat.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import { buildRelease, releaseAvailable } from '../support/bed/previous-release.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { sendWith } from '../support/clients/application-clients.js';
import { installLibrdkafka } from '../support/connect/mirror-pair.js';

const RELEASE = '59f59ff6';
const RESTART = ['restart', 'controller', 'kafka', '--allow', 'downtime', '--allow', 'quorum'] as const;
/** In a Java HashMap, `app` and `temp` precede `shop` and `report`, and `app` shares the anchor's bucket. */
const REMOVED = ['app', 'temp'];
const KEPT = ['shop', 'report'];

const options: ClusterOptions = {
  hosts: 1,
  generation: KAFKA_4,
  inventory: { access: 'closed', streaming: false, topics: [{ name: 'orders', partitions: 1 }] },
  deploy: 'nothing',
  needs: releaseAvailable(RELEASE),
  timeout: 900_000,
};

describeCluster('a removed user', options, ({ bed, fams }) => {
  let release: Fams;
  const configOf = (user: string): string => join(bed.home, `${user}.kcat`);
  const declare = (names: readonly string[]): Promise<void> =>
    fams.writeInventory({
      users: names.map((name) => ({ name, write: ['orders'], ...(name !== 'report' && { passwordFile: 'password' }) })),
    });
  const writers = async (): Promise<readonly string[]> => {
    const results = await Promise.all([...KEPT, ...REMOVED].map((user) => sendWith(bed, 'kcat', configOf(user), 'orders', 'x')));
    return [...KEPT, ...REMOVED].filter((_, i) => results[i]?.code === 0);
  };

  /** A new cluster has no snapshot for an hour. */
  async function deployAndRemove(program: Fams): Promise<void> {
    await declare([...REMOVED, ...KEPT]);
    await program.succeed('provision');
    for (const user of [...REMOVED, ...KEPT])
      await program.succeed('client-config', '--user', user, '--format', 'kcat', '--output', configOf(user));
    await declare(KEPT);
    await program.succeed('provision', '--remove-user', REMOVED.join());
  }

  async function destroy(): Promise<void> {
    await fams.succeed('destroy', '--data', '--confirm', 'fams');
    for (const user of [...KEPT, ...REMOVED]) rmSync(configOf(user));
  }

  beforeAll(async () => {
    writeFileSync(join(bed.home, 'password'), 'a-password\n');
    release = new Fams(bed, 'fams', buildRelease(RELEASE, join(bed.dir, 'release')));
    await installLibrdkafka(bed);
  }, 900_000);

  it('locks nobody else out after a restart', async () => {
    await deployAndRemove(fams);
    await fams.succeed('stop', '--allow', 'downtime');
    await fams.succeed('start');
    expect(await writers()).toEqual(KEPT);
    expect((await fams.succeed('provision')).result).toMatchObject({ changes: 0, notes: [] });
    await destroy();
  });

  it('nor if fams-ops 0.8.0 has removed it', async () => {
    await deployAndRemove(release);
    await fams.succeed(...RESTART);
    expect(await writers()).toEqual(KEPT);
    await destroy();
  });

  it('passwords that a broker has lost are critical, and the remedies bring them back', async () => {
    await deployAndRemove(release);
    await release.run(...RESTART);
    expect(await writers()).toEqual([]);
    const lost = async () => (await fams.run('verify', '--only', 'kafka.users')).result.checks.filter(({ status }) => status === 'crit');
    expect((await lost()).map(({ target }) => target).toSorted()).toEqual(['user report', 'user shop']);
    // A running broker would be restarted for the configs of this release, which alone brings all passwords back.
    await release.succeed('stop', '--allow', 'downtime');
    const { warnings = [] } = (await fams.run('provision')).result;
    // The new defaults affect clients.
    expect(warnings.filter(({ kind }) => kind !== 'affects-clients')).toEqual([]);
    expect(await writers()).toEqual(['shop']);
    expect((await lost()).map(({ commands }) => commands[0]?.argv.slice(1))).toEqual([RESTART]);
    await fams.succeed(...RESTART);
    expect([await writers(), await lost()]).toEqual([KEPT, []]);
  });
});
