// A cluster that fams-ops 0.8.0 runs through sudo keeps its records, and its calculator its totals, also with the keys for a real site.
import { beforeAll, expect, it } from 'vitest';
import type { ClusterOptions } from '../../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../../support/bed/inventory.js';
import { TOPIC, type StreamingGeneration } from '../../support/bed/streaming-generations.js';
import { BEFORE_LAUNCH, type Scenario } from './suite.js';

const ADD_ADMIN = `
  useradd -m -s /bin/bash -p '*' admin; cp -r /home/fams/.ssh /home/admin; chown -R admin /home/admin
  echo 'admin ALL=(fams) NOPASSWD: ALL' >/etc/sudoers.d/admin`;

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 1,
  rootfs: 'sudo',
  debian: 13,
  inventory: {
    ssh: { user: 'admin', runAs: 'fams' },
    hosts: hostsWith([voter, 'kafka'], [STREAMING_ROLES]),
    streaming: { producer: { every: '200ms', messages: [20, 40] }, calculator: { top: 200, interval: '2s', cores: 1 } },
  },
  timeout: 600_000,
});

const tests: Scenario['tests'] = ({ fams, faults, stream }, upgrade) => {
  async function launchIn(zone: string): Promise<void> {
    await fams.writeInventory({
      streaming: {
        producer: { samples: false },
        calculator: { formats: ['article', 'access-log', 'json'], pages: { include: ['*'] }, publish: { port: 8091 }, zone },
      },
    });
    await fams.succeedDespite(LATE_BATCHES, 'launch');
  }

  beforeAll(async () => {
    await faults.root(1, ['sh', '-ec', ADD_ADMIN]);
    await upgrade.deploy();
  }, 600_000);

  it('provision restarts only the broker, under the running calculator', async () => {
    await upgrade.provision(BEFORE_LAUNCH, 'downtime');
  });

  it('keeps the totals of the samples', async () => {
    const { epoch } = await stream.listOf('samples', ({ records }) => records > 0 || 'none');
    await launchIn('UTC');
    expect(await upgrade.expectTotals()).toBeGreaterThan(epoch);
  });

  it('counts current records after a change to a zone with an earlier date', async () => {
    await launchIn('Etc/GMT-12');
    await launchIn('Etc/GMT+12');
    await stream.kcat.produce(TOPIC, [JSON.stringify({ page: '/now', clicks: 1e6, time: Date.now() })]);
    const { day, top } = await stream.caughtUp();
    expect([day, top[0]?.page]).toEqual([new Date(Date.now() - 12 * 3_600_000).toISOString().slice(0, 10), '/now']);
  });
};

export const SUDO: Scenario = { options, tests };
