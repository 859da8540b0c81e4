// Every disk is lost, and the same hosts are provisioned again. Nothing that had state may start without it unasked.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster, type TestCluster } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { BASE } from '../support/faults/faults.js';

const TIMEOUT_MS = 600_000;

async function loseDisk({ bed, fams }: TestCluster): Promise<void> {
  await bed.kill(1);
  await bed.wipe(1);
  await bed.boot(1);
  expect((await fams.exitWith(1, 'verify', '--fast')).result.impact.headline).toMatch(/^Kafka is down/);
}

async function asColleague({ bed, fams }: TestCluster, work: () => Promise<unknown>): Promise<void> {
  const { env } = fams;
  fams.env = { ...env, XDG_STATE_HOME: join(bed.home, 'colleague') };
  await work().finally(() => (fams.env = env));
}

describeCluster('a program with state', { hosts: 1, inventory: { streaming: false }, timeout: TIMEOUT_MS }, (cluster) => {
  const { bed, fams, faults } = cluster;
  const backup = join(bed.home, 'backup');
  const runs = async (): Promise<number> => (await faults.run(1, ['cat', `${BASE}/checkpoints/job/runs`])).trim().split('\n').length;
  const expectMissed = async (): Promise<void> =>
    expect(JSON.stringify((await fams.exitWith(1, 'verify', '--fast')).result)).toContain('had state before the cluster was built again');

  it('is not expected after a destroy', async () => {
    writeBesideInventory(fams, 'job.sh', '#!/bin/sh\necho run >>"$FAMS_OPS_CHECKPOINT/runs"\n');
    writeBesideInventory(fams, 'stateless.sh', '#!/bin/sh\necho run\n');
    const applications = ['job', 'stateless'].map((name) => ({ name, type: 'command' as const, file: `${name}.sh`, every: '1h' }));
    await fams.writeInventory({ applications });
    await fams.bundle();
    await fams.succeed('launch');
    await fams.succeed('backup', backup);
    await fams.succeed('destroy', '--data', '--confirm', 'fams');
    expect(JSON.stringify((await fams.succeed('provision')).result)).not.toContain('have lost the cluster');
    await fams.succeed('verify', '--fast');
    await fams.succeed('launch');
  });

  it('is held until a restore, also if a machine that never saw the cluster has provisioned it', async () => {
    await loseDisk(cluster);
    await asColleague(cluster, () => fams.succeed('provision'));
    await expectMissed();
    expect(JSON.stringify(await fams.fail(2, 'QUESTION_UNANSWERED', 'launch'))).toContain('it also restores the topics');
    const refused = await fams.fail(1, 'NOT_READY', 'launch', '--yes');
    expect(refused.what).toContain('is missing');
    expect(refused.what).not.toContain('stateless');
    await fams.exitWith(1, 'verify', '--fast');
    await fams.succeed('restore', backup, '--applications', 'job', '--yes');
    await fams.succeed('launch');
    expect(await runs()).toBe(2);
    await fams.succeed('verify', '--fast');
  });

  it.each([
    ['restore', ['restore', backup], 2],
    ['reset', ['applications', 'reset', 'job'], 1],
  ] as const)('runs after the %s that verify advises', async (_, [command, ...rest], count) => {
    await loseDisk(cluster);
    const { warnings, aside } = (await fams.succeed('provision')).result;
    expect(JSON.stringify(warnings)).toContain('have lost the cluster');
    expect(JSON.stringify(aside)).toContain('restore DIR');
    await expectMissed();
    await fams.succeed(command, ...rest, '--yes');
    await fams.exitWith(3, 'verify', '--fast');
    await fams.succeed('launch');
    expect(await runs()).toBe(count);
    await fams.succeed('verify', '--fast');
  });
});

describeCluster('the calculator', { hosts: 1, deploy: 'streaming', timeout: TIMEOUT_MS }, (cluster) => {
  const { bed, fams, stream } = cluster;
  const backup = join(bed.home, 'backup');

  it('is not launched before a restore, and then continues with its totals', async () => {
    const { records } = await stream.listOf('some totals', (list) => list.records > 0 || 'none');
    await fams.succeed('launch', '--stop');
    await fams.succeed('backup', backup);
    await loseDisk(cluster);
    await fams.succeed('provision');
    expect((await fams.exitWith(1, 'verify', '--fast')).result.checks.map(({ fix }) => fix).join()).toContain('launch --allow data-loss');
    expect((await fams.fail(5, 'RISK_REFUSED', 'launch', '--yes')).todo.join()).toContain('restore DIR');
    await fams.succeed('restore', backup, '--yes');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    expect((await stream.caughtUp()).records).toBeGreaterThanOrEqual(records);
  });

  it('needs no consent if a destroy from another machine has kept its totals', async () => {
    await asColleague(cluster, () => fams.succeed('destroy', '--confirm', 'fams'));
    await fams.succeed('provision');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
  });

  it('starts from zero with --allow data-loss', async () => {
    await loseDisk(cluster);
    await fams.succeed('provision');
    await fams.succeedDespite(LATE_BATCHES, 'launch', '--allow', 'data-loss');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
  });
});
