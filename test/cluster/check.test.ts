// `check` on real hosts: passing, failing and inconclusive preflight checks.
import { beforeAll, expect, it } from 'vitest';
import type { HealthVerdict } from '../../src/model/check.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun, Fams, type CliRun } from '../support/bed/fams.js';

const HOSTS = [1, 2, 3];
/** A missing crontab is reported, but not as a warning. */
const NO_CRON = HOSTS.map((host) => `host.boot 192.168.1.${host}: crontab is not installed: services will not start after a reboot`);

/** Returns `id target: message` for each finding with the given status. */
const findings = (run: CliRun<HealthVerdict>, status: string): readonly string[] =>
  run.result.checks.filter((one) => one.status === status).map(({ id, target, message }) => `${id} ${target}: ${message}`);

describeCluster('check', { hosts: 3, deploy: 'nothing' }, ({ bed, fams }) => {
  beforeAll(() => bed.boot(4, { rootfs: 'bare' }));

  it('passes on fresh hosts and leaves no files behind', async () => {
    const run = await fams.run('check');
    expect([run.code, findings(run, 'crit'), findings(run, 'warn')], describeRun(run)).toEqual([0, [], []]);
    expect(findings(run, 'ok')).toEqual(expect.arrayContaining(NO_CRON));
    for (const host of HOSTS) {
      const { stdout } = await bed.user(host, ['ls', '-A', '/home/fams']);
      expect(stdout.split('\n').filter((name) => !['', '.ssh'].includes(name))).toEqual([]);
      expect(findings(run, 'ok')).toContainEqual(expect.stringMatching(new RegExp(`^host\\.jvm 192\\.168\\.1\\.${host}: .*64-Bit`)));
    }
    expect(findings(run, 'ok').filter((line) => line.startsWith('host.reach'))).toHaveLength(3);
  });

  it('reports a host without Java together with the problems on other hosts', async () => {
    await fams.writeInventory({ hosts: [1, 2, 4] });
    await bed.user(1, ['mkdir', '-p', '/home/fams/kafka-logs/orders-0']);
    // sshd forks into the background once it is listening.
    await bed.exec(2, ['/usr/sbin/sshd', '-p', '9092', '-o', 'PidFile=/run/stranger.pid']);
    try {
      const run = await fams.run('check');
      expect([run.code, findings(run, 'crit')], describeRun(run)).toEqual([
        1,
        [
          'host.java-fits 192.168.1.4: no Java was found',
          expect.stringMatching(/^host\.ports-free 192\.168\.1\.2: port 9092 \(kafka broker\) is in use by a process of user root/),
          expect.stringMatching(/^host\.data 192\.168\.1\.1\/kafka: .*orders-0/),
        ],
      ]);
    } finally {
      await bed.user(1, ['rm', '-r', '/home/fams/kafka-logs']);
      await bed.exec(2, ['sh', '-c', 'kill "$(cat /run/stranger.pid)"']);
      await fams.writeInventory();
    }
  });

  it('reports a network partition between two hosts in both directions, and no other pair', async () => {
    await bed.part(1, 2);
    try {
      const run = await fams.run('check');
      expect([run.code, findings(run, 'crit')], describeRun(run)).toEqual([
        1,
        [
          expect.stringMatching(/^host\.reach 192\.168\.1\.1: cannot reach 192\.168\.1\.2 on .*2181.*: timed out/),
          expect.stringMatching(/^host\.reach 192\.168\.1\.2: cannot reach 192\.168\.1\.1 on .*9092.*: timed out/),
        ],
      ]);
    } finally {
      await bed.join(1, 2);
    }
  });

  it('reports a host that refuses port forwarding, and provision refuses it', async () => {
    const set = (value: string) =>
      bed.exec(2, [
        'sh',
        '-c',
        'sed -i /^AllowTcpForwarding/d /etc/ssh/sshd_config; echo "AllowTcpForwarding $1" >>/etc/ssh/sshd_config; kill -HUP "$(cat /run/sshd.pid)"',
        'sh',
        value,
      ]);
    await set('no');
    try {
      await expect
        .poll(async () => findings(await fams.run('check'), 'crit'), { timeout: 30_000 })
        .toEqual([expect.stringMatching(/^host\.forwarding 192\.168\.1\.2: sshd refuses port forwarding to 192\.168\.1\.2:2181/)]);
      const refused = await fams.run('provision');
      expect([refused.code, refused.error.code, refused.error.what], describeRun(refused)).toEqual([
        1,
        'HOST_UNFIT',
        expect.stringMatching(/^192\.168\.1\.2: sshd refuses port forwarding/),
      ]);
      expect(refused.error.todo.join(' ')).toContain('AllowTcpForwarding');
      for (const host of HOSTS) expect((await bed.user(host, ['ls', '-A', '/home/fams'])).stdout).not.toContain('.fams-ops');
    } finally {
      await set('yes');
    }
  });

  it('reports a host that resolves its own name to 127.0.1.1, as on Debian, and a name that one host cannot resolve', async () => {
    await fams.writeInventory({ hosts: HOSTS.map((host) => ({ address: `h${host}`, ssh: { host: bed.address(host) } })) });
    const edit = (host: number, script: string) =>
      bed.exec(host, ['sh', '-c', `cp /etc/hosts /etc/hosts.kept; sed -i "${script}" /etc/hosts`]);
    expect(await fams.run('check').then((run) => [run.code, findings(run, 'crit')])).toEqual([0, []]);
    await edit(1, 's/^192.168.1.1 h1$/127.0.1.1 h1/');
    await edit(2, '/ h3$/d');
    try {
      const run = await fams.run('check');
      expect([run.code, findings(run, 'crit')], describeRun(run)).toEqual([
        1,
        [expect.stringMatching(/^host\.loopback h1: resolves h1 to 127\.0\.1\.1/), 'host.names-known h2: cannot resolve h3'],
      ]);
      const refused = await fams.run('provision');
      expect([refused.code, refused.error.code, refused.error.what]).toEqual([
        1,
        'HOST_UNFIT',
        'Preflight checks found 2 problems. Nothing was changed.',
      ]);
    } finally {
      for (const host of [1, 2]) await bed.exec(host, ['sh', '-c', 'cat /etc/hosts.kept >/etc/hosts']);
      await fams.writeInventory();
    }
  });

  it('reports a frozen host as unknown and still checks the others; exits with 4 if no host responds', async () => {
    await bed.pause(3);
    try {
      const alone = new Fams(bed, 'alone');
      await alone.writeInventory({ hosts: [3] });
      const [run, none] = await Promise.all([fams.run('check'), alone.run('check')]);
      expect([run.code, run.result.status, findings(run, 'crit'), findings(run, 'warn')], describeRun(run)).toEqual([3, 'unknown', [], []]);
      const frozenHostFindings = run.result.checks.filter(({ target }) => target.startsWith('192.168.1.3'));
      expect(new Set(frozenHostFindings.map(({ status }) => status))).toEqual(new Set(['unknown']));
      expect(run.result.checks[0]).toMatchObject({ id: 'host.ssh', target: '192.168.1.3' });
      for (const id of ['host.java-fits', 'host.reach', 'host.memory-fits'])
        expect(
          findings(run, 'ok').filter((line) => line.startsWith(`${id} `)),
          id,
        ).toHaveLength(2);
      expect([none.code, none.result.status, findings(none, 'ok').filter((line) => line.includes('192.168'))]).toEqual([4, 'unknown', []]);
    } finally {
      await bed.resume(3);
    }
  });
});
