// A hardened host, as left by security guides and cloud images. Critical preflight findings block provisioning, their remedies work, and
// the cluster runs despite the remaining restrictions.
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';
import type { CheckReport, HealthVerdict } from '../../src/model/check.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun, type CliRun } from '../support/bed/fams.js';

const HOST = 1;
/** Longer than systemd-logind needs to close a session. */
const AFTER_LOGOUT_MS = 12_000;

const inventory = { zookeeper: { dataDir: '/srv/zk' }, kafka: { config: { 'log.dirs': '/disk' } } };

const crits = (run: CliRun<HealthVerdict>): readonly CheckReport[] => run.result.checks.filter(({ status }) => status === 'crit');

describeCluster('a hardened host', { hosts: 1, rootfs: 'systemd', jvm: 'untuned', inventory, deploy: 'nothing' }, ({ bed, fams, kcat }) => {
  const root = (script: string) => bed.exec(HOST, ['sh', '-c', script]);

  beforeAll(async () => {
    await root(
      [
        'mkdir -p /etc/systemd/logind.conf.d /disk/lost+found',
        'printf "[Login]\\nKillUserProcesses=yes\\n" >/etc/systemd/logind.conf.d/k.conf',
        'systemctl restart systemd-logind',
        'mount -t tmpfs -o mode=1777,noexec,size=16m tmpfs /tmp',
        'echo 127.0.0.1 localhost >/etc/hosts',
      ].join('\n'),
    );
  });

  it('is refused before any file is written, with the same messages as check', async () => {
    const run = await fams.run('check');
    expect([run.code, crits(run).map(({ id, target }) => `${id} ${target}`)], describeRun(run)).toEqual([
      1,
      ['host.disk-roots 192.168.1.1/kafka', 'host.directories 192.168.1.1', 'host.directories 192.168.1.1', 'host.logout 192.168.1.1'],
    ]);
    const refused = await fams.fail(1, 'HOST_UNFIT', 'provision', '--yes');
    expect(refused.causes?.map(({ what, todo }) => [what, ...todo])).toEqual(
      crits(run).map(({ target, message, fix }) => [`${target}: ${message}`, fix]),
    );
    expect((await bed.user(HOST, ['ls', '-A', '/home/fams'])).stdout).not.toContain('.fams-ops');
  });

  it('runs the cluster after the remedies are applied, and the services survive logout', async () => {
    for (const { fix } of crits(await fams.run('check')))
      for (const [, command = ''] of fix.matchAll(/"((?:mkdir|loginctl) [^"]+)"/g)) await root(command);
    await fams.writeInventory({ kafka: { config: { 'log.dirs': '/disk/kafka' } } });
    const run = await fams.run('check');
    expect([run.code, crits(run)], describeRun(run)).toEqual([3, []]);
    // This includes the console round trip, whose tools must work even though the host cannot resolve its own name.
    await fams.succeed('provision', '--yes');
    await sleep(AFTER_LOGOUT_MS);
    await fams.succeed('verify', '--fast');
    expect((await fams.succeed('provision', '--yes')).result.changes).toBe(0);
  });

  it('accepts Snappy-compressed records although /tmp is mounted noexec', async () => {
    const lines = Array.from({ length: 20 }, (_, i) => `line ${i} ${'x'.repeat(50)}`);
    await kcat.produce('user-behavior-topic', lines, 'snappy');
    expect(await kcat.consume('user-behavior-topic')).toEqual(expect.arrayContaining(lines));
  });

  it('starts ZooKeeper with an empty transaction log left by a power loss', async () => {
    // Each start begins a new log. Without a snapshot, the first one is the only copy of the metadata, whose loss makes start refuse.
    await fams.succeed('stop');
    await fams.succeed('start');
    await fams.succeed('stop');
    await root('cd /srv/zk/version-2; newest=$(ls -t log.* | head -n 1); truncate -s 0 "$newest"');
    await fams.succeed('start');
    expect((await root('ls /srv/zk/version-2')).stdout).toMatch(/^log\.[0-9a-f]+\.empty$/m);
  });
});
