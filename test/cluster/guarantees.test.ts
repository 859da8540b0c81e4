// Guarantees that no other suite covers: secrets, shell injection, locking, idempotency and safe rolling restarts.
import { existsSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun, succeededDespite, parseRun } from '../support/bed/fams.js';
import { BASE, CONFIG } from '../support/faults/faults.js';

const HOSTS = [1, 2, 3];
const PASSWORD = 'pw-3f9c"$x`y';
const PASSPHRASE = "ph-7d1e'$(z)";
/** This file exists only if a config value was executed as a command. */
const TRACE = '/tmp/fams-ops-was-here';
const SHELL_SYNTAX = `$(touch ${TRACE}) \`touch ${TRACE}\` ; touch ${TRACE} ' "; touch ${TRACE}; #\\`;

const options: ClusterOptions = { hosts: 3, env: { PASSWORD, SSHD_OPTS: 'LogLevel=VERBOSE' }, deploy: 'nothing' };

describeCluster('guarantees', options, ({ bed, fams, faults, kcat }) => {
  const key = `${bed.dir}/op/encrypted`;

  beforeAll(async () => {
    await bed.operator(['cp', bed.keyFile, key]);
    const { code, stderr } = await bed.operator(['ssh-keygen', '-q', '-p', '-P', '', '-N', PASSPHRASE, '-f', key]);
    expect(code, stderr).toBe(0);
    fams.env = { THE_PASSWORD: PASSWORD, THE_PASSPHRASE: PASSPHRASE };
  });

  /** The first two hosts use the encrypted key, the third the password. Each component has one value full of shell syntax. */
  const write = (config: Readonly<Record<string, number>> = {}): Promise<void> =>
    fams.writeInventory({
      ssh: { identityFile: key, passphraseEnv: 'THE_PASSPHRASE' },
      hosts: [1, 2, { address: 3, ssh: { identityFile: null, passwordEnv: 'THE_PASSWORD' } }],
      zookeeper: { config: { superUser: SHELL_SYNTAX } },
      kafka: { config: { 'kafka.csv.metrics.dir': SHELL_SYNTAX, ...config } },
    });
  const locked = `[ ! -e ${BASE}/lock ] || echo locked`;
  const files = async (): Promise<string> =>
    (
      await Promise.all(HOSTS.map((host) => faults.run(host, ['sh', '-c', `cd ${BASE} && sha256sum conf/* bin/* run/*.pid run/*.child`])))
    ).join();

  describe('during the first provision', () => {
    let searches: readonly { stop(): Promise<readonly string[]> }[] = [];
    const outcome: string[] = [];
    beforeAll(async () => {
      await write();
      for (const host of HOSTS) await bed.exec(host, ['tee', '/root/secrets'], { input: `${PASSWORD}\n${PASSPHRASE}\n` });
      const places = '/proc/[0-9]*/cmdline /proc/[0-9]*/environ';
      searches = HOSTS.map((host) => faults.watch(host, `grep -laF -f /root/secrets ${places} 2>/dev/null`));
    });

    it('the first Ctrl-C stops the run after the current action, exits with 130 and releases the lock', async () => {
      const ended = await fams.at(/== Prepare/, (child) => child.kill('SIGINT'), 'provision', '--debug');
      outcome.push(ended.stdout, ended.stderr);
      expect([ended.came, ended.code], ended.stderr).toEqual([true, 130]);
      for (const host of HOSTS) expect((await bed.user(host, ['ls', '-A', BASE])).stdout).not.toMatch(/^lock$/m);
    });

    it('the next run on the same machine immediately takes over the lock of a killed run and continues', async () => {
      const killed = await fams.at(/== Start zookeeper/, (child) => child.kill('SIGKILL'), 'provision');
      expect(killed.came, killed.stderr).toBe(true);
      expect(await faults.run(1, ['ls', `${BASE}/lock`])).toMatch(/^owner\./);
      // A run that cannot take over a lock fails at once.
      const next = await fams.succeed('provision', '--debug');
      outcome.push(killed.stdout, killed.stderr, next.stdout, next.stderr);
    });

    it('the password and passphrase appear in no process or file on a host, and in no output or journal', async () => {
      const planted = faults.run(1, ['sh', '-c', 'sleep 3', 'sh', PASSWORD]);
      await planted;
      const [first, ...others] = await Promise.all(searches.map((search) => search.stop()));
      // The search works: it found the planted process, which has the password as an argument, and no other.
      expect(new Set(first).size, first?.join('\n')).toBeGreaterThanOrEqual(1);
      expect(new Set(first).size, first?.join('\n')).toBeLessThanOrEqual(2);
      expect(others).toEqual([[], []]);
      for (const host of HOSTS) {
        const { code, stdout } = await bed.exec(host, ['grep', '-rlaF', '-f', '/root/secrets', '/home/fams', '/tmp', '/var']);
        expect([code, stdout]).toEqual([1, '']);
      }
      expect(outcome.filter((text) => text.includes(PASSWORD) || text.includes(PASSPHRASE))).toEqual([]);
      expect(outcome.join('').length).toBeGreaterThan(1000);
      const here = await bed.operator(['grep', '-rlaF', '-f', '-', bed.home], { input: `${PASSWORD}\n${PASSPHRASE}\n` });
      expect([here.code, here.stdout]).toEqual([1, '']);
      expect((await bed.operator(['sh', '-c', `cat ${bed.home}/.local/state/fams-ops/fams/runs/*`])).stdout).toContain('run-begins');
    });

    it('shell syntax in config values is not executed', async () => {
      expect(await faults.run(1, ['cat', CONFIG])).toContain(`touch ${TRACE}`);
      for (const host of HOSTS) await faults.root(host, ['test', '!', '-e', TRACE]);
      expect(existsSync(TRACE)).toBe(false);
    });

    it('services outlive the SSH sessions, with one JVM per component', async () => {
      for (const host of HOSTS) {
        expect((await faults.commands(host)).filter((line) => line.startsWith('sshd: fams'))).toEqual([]);
        expect([await faults.jvms(host, 'kafka'), await faults.jvms(host, 'zookeeper')]).toEqual([1, 1]);
      }
    });
  });

  it('a second provision changes nothing, restarts nothing, takes no lock, and runs one script on each host', async () => {
    const sessions = async (host: number): Promise<number> =>
      Number((await bed.operator(['grep', '-c', 'Starting session', `${bed.dir}/h${host}/console.log`])).stdout);
    const before = await fams.processes();
    const counts = await Promise.all(HOSTS.map(sessions));
    const watches = HOSTS.map((host) => faults.watch(host, locked));
    const outcome = await fams.run('provision');
    const lockSightings = await Promise.all(watches.map((watch) => watch.stop()));
    expect([outcome.code, outcome.result.changes], describeRun(outcome)).toEqual([0, 0]);
    expect(lockSightings.map((lines) => lines.length)).toEqual([0, 0, 0]);
    expect((await Promise.all(HOSTS.map(sessions))).map((count, i) => count - (counts[i] ?? 0))).toEqual([1, 1, 1]);
    expect(await fams.processes()).toEqual(before);
  });

  it('a rolling restart that would take the only replica offline is refused up front, and runs with --allow downtime', async () => {
    await faults.topics(1, '--create', '--topic', 'lonely', '--replica-assignment', '1');
    await write({ 'log.retention.hours': 48 });
    const before = await files();
    const watches = HOSTS.map((host) => faults.watch(host, locked));
    const refused = await fams.run('provision');
    expect([refused.code, refused.error.code, refused.error.what], describeRun(refused)).toEqual([
      5,
      'RISK_REFUSED',
      expect.stringMatching(/lonely/),
    ]);
    expect(await files()).toBe(before);
    expect((await Promise.all(watches.map((watch) => watch.stop()))).flat()).toHaveLength(0);

    const watching = faults.watch(1, locked);
    const brokers = kcat.watchBrokers();
    await fams.succeedDespite(['kafka.replication'], 'provision', '--allow', 'downtime');
    expect(await brokers.stop()).toBe(2);
    expect((await watching.stop()).length, 'the lock watcher detects a lock').toBeGreaterThan(0);
    await faults.topics(1, '--delete', '--topic', 'lonely');
    await fams.healthy();
  });

  it('a rolling restart waits while another broker is down, and continues when it is back', async () => {
    await fams.succeed('stop', 'kafka', '--limit', bed.address(3));
    await write({ 'log.retention.hours': 49 });
    const brokers = kcat.watchBrokers();
    const pid = await faults.pidOf(1, 'kafka');
    let back: Promise<unknown> = Promise.resolve();
    const ended = await fams.at(
      /waiting for the other kafka instances.*status: .*not registered/,
      () => {
        back = (async () => {
          expect(await faults.pidOf(1, 'kafka')).toBe(pid);
          await faults.run(3, ['sh', `${BASE}/bin/service.sh`, 'start', BASE, 'kafka']);
        })();
      },
      'provision',
      '--limit',
      bed.address(1),
    );
    await back;
    const run = parseRun({ ...ended, code: ended.code ?? NaN });
    // The other hosts do not have the change yet.
    expect([ended.came, succeededDespite(['host.config'], run)], describeRun(run)).toEqual([true, true]);
    expect(await brokers.stop()).toBe(2);
    expect(await faults.pidOf(1, 'kafka')).not.toBe(pid);
    await fams.succeed('provision');
  });
});
