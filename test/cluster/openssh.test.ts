// A company's hosts: only post-quantum key exchanges, SSH certificates, a jump host, and personal logins with sudo to the service account.
// Host 1 has sudo and lingering. Host 2 is behind host 1, and has sudo-rs and cron. Host 3 has sudo-rs, lingering and the built-in client.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { addressOf } from '../support/bed/bed.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { isolateOpenSsh } from '../support/bed/operator.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

const HOSTS = [1, 2, 3];
const OPTIONS: ClusterOptions = {
  hosts: 3,
  rootfs: 'sudo',
  debian: 13,
  deploy: 'nothing',
  inventory: {
    connection: 'openssh',
    ssh: { runAs: 'fams' },
    hosts: [1, { address: 2, ssh: { jump: addressOf(1) } }, { address: 3, connection: 'ssh' }],
  },
};

const ADD_PEOPLE = `
  for user in admin oncall; do useradd -m -s /bin/bash -p '*' $user; cp -r /home/fams/.ssh /home/$user; chown -R $user /home/$user; done
  echo 'umask 077' >/home/oncall/.bashrc
  mv /home/fams/.ssh /root/fams-ssh; usermod -s /usr/sbin/nologin fams`;
const HARDEN = `
  cd /etc/ssh; echo "$1" >user-ca.pub; echo "$2" >host-cert.pub
  sed -i '1i KexAlgorithms mlkem768x25519-sha256,sntrup761x25519-sha512@openssh.com\\nAuthorizedKeysFile none\\nPasswordAuthentication no' sshd_config
  printf '%s\\n' 'TrustedUserCAKeys /etc/ssh/user-ca.pub' 'HostCertificate /etc/ssh/host-cert.pub' >>sshd_config
  systemctl restart ssh`;
const LINGER =
  'mkdir -p /var/lib/systemd/linger; touch /var/lib/systemd/linger/fams; systemctl restart systemd-logind; systemctl start user@5000';

describeGenerations('OpenSSH and sudo', OPTIONS, ({ bed, generation, fams, kcat }) => {
  const asRoot = async (host: number, script: string, ...args: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await bed.exec(host, ['sh', '-ec', script, 'sh', ...args]);
    expect(code, stderr).toBe(0);
    return stdout;
  };
  const caKnownHosts = join(bed.home, '.ssh', 'ca_known_hosts');
  const logInAs = (user: string): Promise<void> =>
    writeFile(
      join(bed.home, '.ssh', 'config'),
      `User ${user}\nIdentityFile ${bed.keyFile}\nHost !${addressOf(3)} *\nUserKnownHostsFile ${caKnownHosts}\n`,
    );
  const inventory: TestInventory = { topics: [{ name: 'user-behavior-topic' }, { name: 'orders', partitions: 1 }] };

  beforeAll(async () => {
    const ca = join(bed.home, 'ca');
    await execa('ssh-keygen', ['-t', 'ed25519', '-N', '', '-f', ca]);
    await execa('ssh-keygen', ['-s', ca, '-I', 'operator', '-n', 'admin,oncall,fams', `${bed.keyFile}.pub`]);
    const caKey = await readFile(`${ca}.pub`, 'utf8');
    await writeFile(caKnownHosts, `@cert-authority * ${caKey}`);
    for (const host of HOSTS) await asRoot(host, ADD_PEOPLE);
    for (const host of [1, 2]) {
      const key = join(bed.dir, `h${host}`, 'key');
      await execa('ssh-keygen', ['-s', ca, '-I', 'host', '-h', '-n', addressOf(host), `${key}.pub`]);
      await asRoot(host, HARDEN, caKey, await readFile(`${key}-cert.pub`, 'utf8'));
    }
    for (const host of [2, 3]) expect(await asRoot(host, 'ln -sf sudo-rs /usr/bin/sudo; sudo --version 2>&1')).toContain('sudo-rs');
    for (const host of [1, 3]) await asRoot(host, LINGER);
    await asRoot(2, `echo 'AllowUsers *@${addressOf(1)}' >>/etc/ssh/sshd_config; systemctl restart ssh`);
    fams.env = { PATH: isolateOpenSsh(bed.home) };
    await logInAs('admin');
  });

  it('names the key exchange and the inventory key if the built-in client is used', async () => {
    await fams.writeInventory(inventory, { connection: 'ssh' });
    const finding = (await fams.run('verify', '--fast')).result.checks.find(
      ({ id, target }) => id === 'host.ssh' && target === addressOf(1),
    );
    expect(finding?.message).toContain('post-quantum');
    expect(finding?.fix).toContain('connection: openssh');
  });

  it('gives one error with the sudoers line, and provisions with that line', async () => {
    await fams.writeInventory(inventory);
    const { what, todo } = await fams.fail(4, 'HOST_LOGIN_REFUSED', 'provision');
    for (const host of HOSTS) expect(what).toContain(addressOf(host));
    const line = /the line "(.*)"/.exec(todo.join())?.[1] ?? '';
    for (const host of HOSTS) await asRoot(host, 'printf "%s\\n" "$@" >/etc/sudoers.d/fams-ops', line, line.replace('admin', 'oncall'));
    await fams.succeed('provision');
    for (const host of HOSTS) expect(await asRoot(host, 'find /home/fams ! -user fams; find /home/admin -name "*fams*"')).toBe('');
    expect((await fams.succeed('history')).stdout).toMatch(/"login": ?"admin"/);
  });

  it('backs up every record', async () => {
    const records = Array.from({ length: 20_000 }, (_, i) => String(i).padEnd(500, '.'));
    await kcat.produce('orders', records);
    await fams.succeed('backup', join(bed.home, 'backup'), '--topics', 'orders');
    await fams.succeed('restore', join(bed.home, 'backup'), '--as', 'copy', '--yes');
    expect(await kcat.consume('copy')).toEqual(await kcat.consume('orders'));
  });

  // The other cases do not depend on the generation.
  if (generation === KAFKA_4) return;

  it('starts the services after a reboot, by systemd and by cron', async () => {
    await Promise.all(HOSTS.map((host) => asRoot(host, 'sync').then(() => bed.kill(host))));
    await Promise.all(HOSTS.map((host) => bed.boot(host)));
    await fams.healthy(300_000);
    const { checks } = (await fams.succeed('verify')).result;
    expect(checks.filter(({ id }) => id === 'host.boot').map(({ value }) => value)).toEqual(['systemd', 'cron', 'systemd']);
  });

  it("changes nothing between the account's own login and those of two colleagues", async () => {
    for (const host of HOSTS) await asRoot(host, 'mv /root/fams-ssh /home/fams/.ssh; usermod -s /bin/bash fams');
    await fams.writeInventory(inventory, { ssh: { user: 'fams', runAs: null } });
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    await fams.succeed('restart', 'kafka', '--limit', addressOf(2), '--yes');
    const before = await fams.processes();
    await fams.writeInventory(inventory);
    for (const user of ['admin', 'oncall']) {
      await logInAs(user);
      expect((await fams.succeed('provision')).result.changes).toBe(0);
    }
    expect(await fams.processes()).toEqual(before);
  });

  it('launches the streaming job', async () => {
    for (const host of HOSTS) await asRoot(host, 'usermod -s /usr/sbin/nologin fams');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    expect((await fams.processes()).join()).toContain('calculator running');
  });
});
