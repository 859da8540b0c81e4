// Power loss on a host with systemd and cron. Either one starts the services at boot, and cron hands over to systemd without a restart.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';

const HOST = 1;
const POLL_OPTIONS = { timeout: 120_000, interval: 2000 };

describeCluster('after a reboot', { hosts: 1, rootfs: 'systemd', deploy: 'nothing' }, ({ bed, fams }) => {
  const services = async () =>
    (await fams.run('status')).result.services.filter(({ component }) => component === 'zookeeper' || component === 'kafka');
  const serviceStates = async (): Promise<readonly string[]> =>
    (await services()).map(
      ({ component, state, supervisor, bootedBy }) => `${component} ${state} ${String(supervisor)} ${String(bootedBy)}`,
    );
  const pids = async () => (await services()).map(({ pid }) => pid);
  const reboot = async (): Promise<void> => {
    await bed.kill(HOST);
    await bed.boot(HOST);
  };
  /** Returns the unit states according to the user's systemd instance. */
  const units = async (): Promise<readonly string[]> => {
    const names = ['zookeeper', 'kafka'].map((component) => `fams-ops-fams-${component}.service`);
    return (await bed.ssh(HOST, ['systemctl', '--user', 'is-active', ...names])).stdout.trim().split('\n');
  };
  const crontab = async (): Promise<string> => (await bed.user(HOST, ['crontab', '-l'])).stdout;

  it('cron starts the services if lingering is disabled', async () => {
    await fams.succeed('provision', '--yes');
    expect(await serviceStates()).toEqual(['zookeeper running detached cron', 'kafka running detached cron']);
    await reboot();
    await expect.poll(serviceStates, POLL_OPTIONS).toEqual(['zookeeper running detached cron', 'kafka running detached cron']);
  });

  it('systemd starts the services once lingering is enabled, and switching to it restarts nothing', async () => {
    await bed.exec(HOST, ['loginctl', 'enable-linger', 'fams']);
    const before = await pids();
    const moved = await fams.succeed('provision', '--yes');
    expect(moved.result.actions.map(({ kind, outcome }) => `${kind} ${String(outcome)}`)).toEqual([
      'service-boot changed',
      'service-boot changed',
    ]);
    expect(await pids()).toEqual(before);
    expect(await crontab()).not.toContain('fams-ops');
    expect((await fams.succeed('provision', '--yes')).result.changes).toBe(0);
    await reboot();
    await expect
      .poll(serviceStates, POLL_OPTIONS)
      .toEqual(['zookeeper running systemd-user systemd', 'kafka running systemd-user systemd']);
    expect(await units()).toEqual(['active', 'active']);
    expect((await fams.succeed('provision', '--yes')).result.changes).toBe(0);
  });

  it('a service that the user stopped stays stopped, and systemd reports the same states as fams-ops', async () => {
    await fams.succeed('stop', 'kafka');
    expect(await units()).toEqual(['active', 'inactive']);
    await reboot();
    await expect.poll(serviceStates, POLL_OPTIONS).toEqual(['zookeeper running systemd-user systemd', 'kafka stopped null null']);
    await fams.succeed('start', 'kafka');
    expect(await units()).toEqual(['active', 'active']);
    const before = await pids();
    await fams.succeed('restart', 'kafka', '--allow', 'downtime');
    expect(await units()).toEqual(['active', 'active']);
    expect((await pids())[0]).toBe(before[0]);
    expect((await pids())[1]).not.toBe(before[1]);
  });

  it('cron takes over again when lingering is disabled', async () => {
    await bed.exec(HOST, ['loginctl', 'disable-linger', 'fams']);
    await fams.succeed('provision', '--yes', '--allow', 'downtime');
    expect(await serviceStates()).toEqual(['zookeeper running detached cron', 'kafka running detached cron']);
    expect((await fams.succeed('provision', '--yes')).result.changes).toBe(0);
    await reboot();
    await expect.poll(serviceStates, POLL_OPTIONS).toEqual(['zookeeper running detached cron', 'kafka running detached cron']);
  });

  it('nothing starts if the cluster was destroyed', async () => {
    await bed.exec(HOST, ['loginctl', 'enable-linger', 'fams']);
    await fams.succeed('provision', '--yes');
    await fams.succeed('destroy', '--confirm', 'fams');
    expect(await crontab()).not.toContain('fams-ops');
    const left = await bed.user(HOST, ['find', '/home/fams/.config', '-name', 'fams-ops*']);
    expect(left.stdout).toBe('');
  });
});
