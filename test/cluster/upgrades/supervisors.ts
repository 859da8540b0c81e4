// A cluster of either Kafka generation that was built by fams-ops 0.5.0 gets new comments and new supervisors, which cause no restart.
import { beforeAll, expect, it } from 'vitest';
import type { ClusterOptions } from '../../support/bed/cluster-fixture.js';
import { describeRun } from '../../support/bed/fams.js';
import { CONFIG } from '../../support/faults/faults.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import type { Scenario } from './suite.js';

/** With two brokers, producers stop when one is down. */
const TWO_BROKERS = ['kafka.topic-settings'];

const options: ClusterOptions = {
  hosts: 2,
  rootfs: 'systemd',
  inventory: { hosts: [1, { address: 2, roles: ['kafka'] }], streaming: false },
};

const tests: Scenario['tests'] = ({ bed, fams }, upgrade) => {
  const services = async () => (await fams.run('status')).result.services.map(({ state, pid, supervisor }) => ({ state, pid, supervisor }));
  const plannedKinds = async (): Promise<readonly string[]> => (await fams.run('plan')).result.actions.map(({ kind }) => kind);

  beforeAll(async () => {
    // Host 1 runs its supervisors as systemd units, and host 2 as detached processes.
    await waitUntil('logind', 120_000, async () => (await bed.exec(1, ['loginctl', 'enable-linger', 'fams'])).code === 0 || 'not ready');
    await (await upgrade.build()).succeedDespite(TWO_BROKERS, 'provision');
  });

  it('provision rewrites the comments and replaces the supervisors, and restarts only the brokers', async () => {
    const before = await services();
    expect(before.map(({ supervisor }) => supervisor)).toEqual(['systemd-user', 'systemd-user', 'detached']);
    expect(
      (await plannedKinds())
        .filter((kind) => kind.startsWith('service-'))
        .toSorted()
        .toReversed(),
    ).toEqual(before.map((_, i) => (i === 0 ? 'service-supervisor' : 'service-restart')));
    await upgrade.provision(TWO_BROKERS, 'min-isr');
    expect((await services())[0]).toEqual(before[0]);
    expect((await bed.user(2, ['cat', CONFIG])).stdout).toContain('# --- Durability');
    expect((await fams.run('verify', '--only', 'host.config,host.service,host.boot')).code).toBe(0);
  });

  it('a real change still restarts the brokers, also if the run ends after writing the files', async () => {
    const before = await services();
    await fams.writeInventory({ kafka: { config: { 'num.io.threads': 4 } } });
    const allow = ['--allow', 'downtime', '--allow', 'min-isr'];
    const first = await fams.succeedDespite([...TWO_BROKERS, 'host.config'], 'provision', '--step', ...allow);
    for (const host of [1, 2]) expect((await bed.user(host, ['cat', CONFIG])).stdout, describeRun(first)).toContain('num.io.threads=4');
    expect(await plannedKinds()).toContain('service-restart');
    await fams.succeedDespite(TWO_BROKERS, 'provision', ...allow);
    const after = await services();
    expect(after.slice(1).filter(({ pid }) => before.some((old) => old.pid === pid))).toEqual([]);
    expect(after.map(({ state }) => state)).toEqual(Array(3).fill('running'));
  });
};

export const SUPERVISORS: Scenario = { options: () => options, tests };
