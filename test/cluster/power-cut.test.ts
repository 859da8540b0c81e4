// All hosts lose power together and get their addresses and disks late; and exec --rolling meets reboots that systemd has scheduled.
import { beforeAll, expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const TIMEOUT_MS = 300_000;
const RUN = '/home/fams/.fams-ops/fams/run';
/** What an empty file system hides at boot: a data directory of host 2, which starts from cron, and everything of host 3. */
const LATE_MOUNTS: Readonly<Record<number, string>> = { 2: '/home/fams/kafka-logs', 3: '/srv/fams' };

/** Holds up the boot until the test has removed the address; the hosts have no `ip` command. */
const lateUnit = (mount?: string): string => `[Unit]
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
ExecStart=/bin/sh -c "${mount === undefined ? '' : `mount -t tmpfs late ${mount}; `}touch /run/held; while [ -e /run/held ]; do sleep 1; done"
[Install]
WantedBy=sysinit.target
`;

const options: ClusterOptions = {
  hosts: HOSTS.length,
  rootfs: 'systemd',
  inventory: { hosts: [1, 2, { address: 3, paths: { home: '/srv/fams' } }], streaming: false, topics: [{ name: 'orders' }] },
  deploy: 'nothing',
};

describeGenerations('a power cut', options, ({ bed, generation, fams, kcat }) => {
  const asRoot = (host: number, ...argv: readonly string[]): Promise<void> =>
    waitUntil(`${argv.join(' ')} on host ${host}`, TIMEOUT_MS, async () => {
      const { code, stderr } = await bed.exec(host, argv).catch(() => ({ code: 1, stderr: 'the host is off' }));
      return code === 0 || stderr;
    });

  async function changeAddress(host: number, verb: 'add' | 'del'): Promise<void> {
    expect(await bed.network(host, ['ip', 'addr', verb, `${bed.address(host)}/24`, 'dev', 'eth0'])).toMatchObject({ code: 0 });
  }

  beforeAll(async () => {
    for (const host of [1, 3]) await asRoot(host, 'loginctl', 'enable-linger', 'fams');
    await asRoot(3, 'install', '-d', '-o', 'fams', '/srv/fams');
    await fams.succeed('provision');
  });

  it('the cluster returns by itself with every acknowledged record', async () => {
    for (const host of HOSTS) {
      const input = lateUnit(LATE_MOUNTS[host]);
      await bed.exec(host, ['sh', '-c', 'cat >/etc/systemd/system/late.service && systemctl -q enable late'], { input });
    }
    const writer = kcat.write('orders', 'before');
    await waitUntil('records', TIMEOUT_MS, () => Promise.resolve(writer.acknowledged.length > 0 || 'none'));
    await Promise.all(HOSTS.map((host) => bed.kill(host)));
    // A boot waits for SSH, and may time out without the address.
    const boots = Promise.allSettled([writer.stop(), ...HOSTS.map((host) => bed.boot(host))]);
    for (const host of HOSTS) {
      await asRoot(host, 'test', '-e', '/run/held');
      await changeAddress(host, 'del');
      await asRoot(host, 'rm', '/run/held');
    }
    for (const host of [1, 2]) await asRoot(host, 'grep', 'java.net.BindException', `${RUN}/${generation.voter}.retry`);
    for (const host of HOSTS) await changeAddress(host, 'add');
    await boots;
    const { services } = (await fams.run('status')).result;
    expect(services.find(({ host, component }) => host === bed.address(2) && component === 'kafka')).toMatchObject({
      state: 'starting',
      reason: 'waiting for the data directory /home/fams/kafka-logs, which is missing or empty: is its disk mounted?',
    });
    for (const [host, mount] of Object.entries(LATE_MOUNTS))
      await asRoot(Number(host), 'sh', '-c', '[ -z "$(ls -A "$0")" ] && umount "$0"', mount);
    await waitUntil('a healthy cluster', TIMEOUT_MS, async () => {
      // Leaders that have moved are a warning.
      const run = await fams.run('verify', '--only', 'kafka.isr,kafka.registered,host.service');
      return run.code === 0 || describeRun(run);
    });
    const found = new Set(await kcat.consume('orders'));
    expect(writer.acknowledged.filter((record) => !found.has(record))).toEqual([]);
  });

  it('exec --rolling stops at a host whose command schedules a reboot, and goes on only once that is cancelled', async () => {
    const [first, second] = [bed.address(1), bed.address(2)];
    // The test stands in for sudo.
    const running = fams.run(
      'exec',
      '--rolling',
      '--limit',
      first,
      '--',
      'sh',
      '-c',
      'touch /tmp/ask; until [ -e /tmp/done ]; do sleep 1; done',
    );
    await asRoot(1, 'sh', '-c', 'rm /tmp/ask && shutdown -r +60 && touch /tmp/done');
    const { code, error } = await running;
    expect([code, error.what]).toEqual([1, expect.stringContaining(`${first} has a reboot scheduled for 2`)]);
    const refused = await fams.run('exec', '--rolling', '--limit', second, '--', 'true');
    expect([refused.code, refused.error.todo[0]]).toEqual([5, expect.stringContaining(`"sudo shutdown -c" on ${first}`)]);
    await asRoot(1, 'shutdown', '-c');
    const run = await fams.succeed('exec', '--rolling', '--reboot', '--limit', second, '--', 'true');
    expect(run.result).toMatchObject({ hosts: [{ exitCode: 0, rebooted: false }], remaining: [] });
  });

  it('destroy removes what waits for a late disk', async () => {
    await fams.succeed('destroy', '--confirm', 'fams');
    expect((await bed.user(3, ['find', '/home/fams/.config', '-name', 'fams-ops*'])).stdout).toBe('');
  });
});
