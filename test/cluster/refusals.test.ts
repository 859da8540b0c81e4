// Hosts that are down, frozen, untrusted or fail preflight checks: each has its own error and exit code, and nothing is changed.
import { beforeEach, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';

const HOSTS = [1, 2, 3];

describeCluster('provision refuses', { hosts: 3, disk: '600m', deploy: 'nothing' }, ({ bed, fams }) => {
  beforeEach(() => fams.writeInventory());

  const expectUnchanged = async (): Promise<void> => {
    for (const host of HOSTS) {
      const { code, stdout } = await bed.user(host, ['ls', '-A', '/home/fams']);
      if (code === 0) expect(stdout).not.toContain('.fams-ops');
    }
  };
  const refused = async (): Promise<readonly [number, string, string]> => {
    const run = await fams.run('provision');
    expect(run.error, describeRun(run)).toBeDefined();
    await expectUnchanged();
    return [run.code, run.error.code, run.error.what];
  };

  it('a host that is down', async () => {
    await bed.kill(2);
    expect(await refused()).toEqual([4, 'HOST_UNREACHABLE', expect.stringMatching(/192\.168\.1\.2/)]);
    await bed.boot(2);
  });

  it('a frozen host that accepts connections but does not respond', async () => {
    await bed.pause(2);
    try {
      expect(await refused()).toEqual([4, 'HOST_UNREACHABLE', expect.stringMatching(/192\.168\.1\.2/)]);
    } finally {
      await bed.resume(2);
    }
  });

  it('an unknown host key and a changed host key', async () => {
    await bed.operator(['sed', '-i', `/^192\\.168\\.1\\.3 /d`, bed.knownHostsFile]);
    const unknown = await refused();
    expect(unknown).toEqual([4, 'HOST_KEY_UNKNOWN', expect.stringMatching(/SHA256:/)]);
    await bed.operator(['sh', '-c', `sed -n 's/^192\\.168\\.1\\.1 /192.168.1.3 /p' "$1" >>"$1"`, 'sh', bed.knownHostsFile]);
    const changed = await refused();
    expect(changed).toEqual([4, 'HOST_KEY_CHANGED', expect.stringMatching(/SHA256:.*SHA256:/s)]);
    await bed.operator(['sed', '-i', `/^192\\.168\\.1\\.3 /d`, bed.knownHostsFile]);
    await fams.succeed('exec', '--accept-new-host-keys', '--', 'true');
  });

  it('a wrong password, without printing it', async () => {
    await fams.writeInventory({ ssh: { identityFile: undefined, passwordEnv: 'SECRET' } });
    const run = await bed.operator(fams.argv('exec', '--', 'true'), { env: { SECRET: 'correct horse' }, timeoutMs: 60_000 });
    expect([run.code, run.stdout + run.stderr]).toEqual([4, expect.stringMatching(/denied access to user fams: tried the password/)]);
    expect(run.stdout + run.stderr).not.toContain('correct horse');
    const right = await bed.operator(fams.argv('exec', '--', 'true'), { env: { SECRET: bed.password }, timeoutMs: 60_000 });
    expect(right.code, right.stdout).toBe(0);
  });

  it('a data directory with unmanaged data', async () => {
    await bed.user(1, ['mkdir', '-p', '/home/fams/kafka-logs/orders-0']);
    expect(await refused()).toEqual([5, 'DATA_REFUSED', expect.stringMatching(/orders-0/)]);
    await bed.user(1, ['rm', '-r', '/home/fams/kafka-logs']);
  });

  it('an identity file with a different broker id', async () => {
    await bed.user(1, ['mkdir', '-p', '/home/fams/kafka-logs']);
    const record = JSON.stringify({ schemaVersion: 1, cluster: 'fams', component: 'kafka', id: 9 });
    await bed.user(1, ['sh', '-c', 'printf %s "$1" >/home/fams/kafka-logs/fams-ops.json', 'sh', record]);
    await fams.writeInventory({ hosts: [{ address: 1, brokerId: 0 }, 2, 3] });
    expect(await refused()).toEqual([5, 'IDENTITY_REFUSED', expect.stringMatching(/brokerId: 0/)]);
    await bed.user(1, ['rm', '-r', '/home/fams/kafka-logs']);
  });

  it('a full disk', async () => {
    await bed.fill(3);
    const [code, error, what] = await refused();
    expect([code, error]).toEqual([1, 'HOST_UNFIT']);
    expect(what).toMatch(/disk|problems/);
    await bed.drain(3);
  });

  it('a port that is in use by another process', async () => {
    await bed.exec(2, ['sh', '-c', `setsid /usr/sbin/sshd -D -p 9092 -o PidFile=none </dev/null >/dev/null 2>&1 &`]);
    await expect
      .poll(
        async () => {
          const { stdout } = await bed.exec(2, ['cat', '/proc/net/tcp']);
          return stdout.includes(':2384 00000000:0000 0A');
        },
        { timeout: 20_000 },
      )
      .toBe(true);
    expect(await refused()).toEqual([1, 'HOST_UNFIT', expect.stringMatching(/port 9092 .* is in use by .*root/)]);
    await bed.kill(2);
    await bed.boot(2);
  });

  it('a host without Java', async () => {
    await bed.boot(4, { rootfs: 'bare' });
    await fams.writeInventory({ hosts: [4] });
    expect(await refused()).toEqual([1, 'HOST_UNFIT', '192.168.1.4: no Java was found']);
  });

  it('a concurrent run, and reports who holds the lock', async () => {
    const first = fams.spawn('provision');
    first.stdout.resume();
    await new Promise<void>((resolve) => {
      first.stderr.on('data', (chunk: Buffer) => {
        if (chunk.toString().includes('==')) resolve();
      });
      first.once('close', () => resolve());
    });
    const second = await fams.fail(5, 'LOCK_HELD', 'provision');
    expect(second.what).toMatch(/provision.*since/s);
    const closed = new Promise((resolve) => first.once('close', resolve));
    first.kill('SIGINT');
    expect(await closed).toBe(130);
  });
});
