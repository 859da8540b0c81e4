// The dashboard in a real browser while the inventory is edited and an application crashes. It must agree with the commands.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { PROGRAMS_INVENTORY, PROGRAMS_USER } from '../support/applications/programs.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { STREAMING_ROLES, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4, TOPIC } from '../support/bed/streaming-generations.js';
import { NEEDS_CHROMIUM, WatchedDashboard } from '../support/clients/dashboard.js';
import { adminFlags } from '../support/clients/kafka-4-client.js';

const options = { hosts: 1, needs: NEEDS_CHROMIUM, timeout: 600_000 };
const BURST = Array<string>(2000).fill('x'.repeat(1000));

const FUSE = '/tmp/no-smtp';
const SCRIPT = `#!/bin/sh\nuntil [ -e ${FUSE} ]; do sleep 1; done\necho 'cannot reach the mail server' >&2\nexit 1\n`;
const mailer = { name: 'mailer', type: 'command' as const, file: 'mailer', command: ['sh', 'run.sh'], user: 'shop' };

describeCluster('the dashboard with Kafka 4', { ...options, generation: KAFKA_4, inventory: PROGRAMS_INVENTORY }, (cluster) => {
  const { bed, fams, faults, kcat } = cluster;
  const dashboard = new WatchedDashboard(bed, fams);

  it('shows a user and an application that were added after its start', async () => {
    await dashboard.expectVerdictOfVerify();
    writeBesideInventory(fams, 'mailer/run.sh', SCRIPT);
    await fams.writeInventory({ users: [PROGRAMS_USER, { name: 'shop', read: ['orders'] }], applications: [mailer] });
    await dashboard.expectVerdictOfVerify();
    await fams.succeed('provision');
    await fams.succeed('launch');
    await dashboard.expectTexts('#applications tbody tr', [expect.stringMatching(/^mailer ✓running 192\.168\.1\.1 \d+% [\d.]+ [kM]B /)]);
    await dashboard.expectVerdictOfVerify();
    expect(await dashboard.textsOf('#faults li')).toEqual([]);
  });

  it('has the sizes of `topics` and the lag of `groups` soon after a burst of records', async () => {
    await kcat.produce('orders', ['first']);
    const flags = [...adminFlags(bed), '-X', 'auto.offset.reset=earliest'];
    expect((await bed.operator(['kcat', '-b', `${bed.address(1)}:9094`, ...flags, '-c', '1', '-G', 'reports', 'orders'])).code).toBe(0);
    await kcat.produce('orders', BURST);
    await dashboard.expectDetailsOfCommands('orders', 'reports');
    await fams.succeed('groups', 'delete', 'reports', '--yes');
  });

  it('shows a crash loop while the inventory is invalid', async () => {
    const valid = readFileSync(fams.inventory, 'utf8');
    await fams.writeText(`${valid}\ntopcis: []\n`);
    await dashboard.expectTexts('#inventory:visible', [expect.stringMatching(/fams\.yaml:\d+:1 topcis /)]);
    await faults.run(1, ['touch', FUSE]);
    await dashboard.expectTexts('#applications tbody tr', [expect.stringMatching(/^mailer ✕crashing .* keeps crashing/)]);
    await dashboard.photograph('crash');
    await fams.writeText(valid);
    await dashboard.expectTexts('#inventory:visible', []);
    await dashboard.expectVerdictOfVerify();
    expect(dashboard.browsing.problems).toEqual([]);
  });
});

const streamingInventory: TestInventory = {
  hosts: [{ address: 1, roles: ['zookeeper', 'kafka', ...STREAMING_ROLES] }],
  zookeeper: { heap: '128m' },
  kafka: { heap: '256m' },
  streaming: { calculator: { cores: 1 } },
};

describeCluster('the dashboard with Kafka 0.8', { ...options, inventory: streamingInventory, deploy: 'streaming' }, (cluster) => {
  const { bed, fams, faults, kcat, stream } = cluster;
  const dashboard = new WatchedDashboard(bed, fams);

  it('has the figures of the commands for a topic that was added after its start', async () => {
    await fams.writeInventory({ topics: [{ name: TOPIC }, { name: 'invoices', partitions: 1 }] });
    await dashboard.browsing.page.locator('#state', { hasText: 'invoices' }).waitFor({ timeout: 120_000 });
    await fams.run('provision');
    await kcat.produce('invoices', BURST);
    await faults.importOffsets(1, 'billing', 'invoices', [500]);
    await dashboard.expectDetailsOfCommands('invoices', 'billing');
    await dashboard.expectVerdictOfVerify();
  });

  it('has the list of `hot`, and exact gains after a reset', async () => {
    await fams.run('stop', 'producer');
    const { top } = await stream.caughtUp();
    expect((await fams.run('hot', '--once')).result).toMatchObject({ top });
    await dashboard.browsing.page.locator('#hot-title').click();
    await dashboard.expectTexts(
      '#hot-rows bdi',
      top.map(({ page }) => page),
    );
    await fams.run('hot', 'reset', '--yes');
    await dashboard.expectTexts('#hot-rows bdi', []);
    await kcat.produce(TOPIC, ['page1|5|0|0']);
    await dashboard.expectTexts('#hot-rows .value', ['+4.0']);
  });

  it('does not blame the calculator for a lost host', async () => {
    await bed.kill(1);
    await dashboard.expectTexts('#hot-trouble', [expect.stringMatching(/The last list that could be read is .* old\.$/)]);
    await dashboard.photograph('hot-lost');
    expect(dashboard.browsing.problems).toEqual([]);
  });
});
