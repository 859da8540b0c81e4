// The installed monitor, as an ordinary user on a machine of its own: alerts with cron and Kafka 0.8, and backups with systemd and Kafka 4.
// @module-tag restic
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { quoteShellArg } from '../../src/errors/shell-quote.js';
import { EXPIRE_ORDERS, Orders } from '../support/applications/orders.js';
import { TOTALS, TOTALS_INVENTORY, TOTALS_SCRIPT, writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster, type ClusterOptions, type TestCluster } from '../support/bed/cluster-fixture.js';
import { condaForgeAvailable } from '../support/bed/conda-forge.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { resticVariables, S3, startMinio } from '../support/clients/minio.js';
import { Workstation } from '../support/manual/workstation.js';
import { MONITOR_URLS, MonitorObserver, URL_TOKEN } from '../support/monitor/observer.js';

const MACHINE = 4;
const FILES = '~/.local/state/fams-ops-monitor/*';
const BACKUP = '/home/fams/backup';
const OWN_CRONTAB = '# mine\nMAILTO=""\n\n0 3 * * * echo 夜\n';
const RESTIC = resticVariables(`${S3.url}/kafka`);
const VARIABLES = Object.entries({ ...MONITOR_URLS, ...RESTIC }).map(([name, value]) => `${name}=${quoteShellArg(value)}`);
const INSTALL = `${VARIABLES.join(' ')} fams-ops monitor install --accept-new-host-keys`;

const monitored = (restic: boolean): TestInventory => ({
  streaming: false,
  ssh: { identityFile: undefined },
  monitor: {
    notify: [{ type: 'webhook', urlEnv: 'HOOK_URL' }],
    heartbeatEnv: 'HEARTBEAT_URL',
    every: '5s',
    wait: { critical: '20s', warning: '1m' },
    // They depend on the machine that runs the test.
    skip: ['host.clock', 'host.memory', 'host.disk'],
    backup: { directory: BACKUP, every: '30s', keep: '1d', reserve: '1MB', restic },
  },
});

/** Provisions the cluster and boots the monitor's machine, which has no SSH key yet. */
function useMachine({ bed, fams }: TestCluster) {
  const machine = new Workstation(bed, MACHINE);
  const monitor = new MonitorObserver(() => machine.run(`cat ${FILES}/state.json`));
  const inventoryFiles = (): readonly string[] => readdirSync(bed.home).filter((name) => /\.(yaml|lock\.json)$/.test(name));
  const commandLines = (): Promise<string> => machine.run('cat /proc/[0-9]*/cmdline | tr "\\0" " "');

  beforeAll(async () => {
    cpSync(bed.keyFile, join(bed.home, '.ssh/id_ed25519'));
    writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT);
    // `bundle` runs outside the test bed.
    await fams.writeInventory({ hosts: [{ address: '127.0.0.1' }] });
    await fams.bundle();
    await fams.writeInventory();
    await Promise.all([fams.succeed('provision'), machine.installBuild(), monitor.listen(bed)]);
    for (const name of inventoryFiles()) await machine.run(`cat >inventory/${name}`, 'kafka', readFileSync(join(bed.home, name)));
    await machine.run('crontab -', '.', OWN_CRONTAB);
  });

  async function install(startedBy: string): Promise<void> {
    await machine.run('umask 077; mkdir -p .ssh; cat >.ssh/id_ed25519', '.', readFileSync(bed.keyFile));
    expect(await machine.run(INSTALL)).toContain(`${startedBy} starts it again`);
    expect(monitor.take()).toMatchObject([{ event: 'test' }]);
  }

  async function expectSilentRestarts(): Promise<void> {
    await machine.run(`kill -9 $(readlink ${FILES}/pid | cut -d ' ' -f 1)`);
    await monitor.waitForRounds(1);
    await bed.kill(MACHINE);
    const { heartbeats } = monitor;
    await bed.boot(MACHINE);
    await monitor.waitForQuiet();
    expect(monitor.heartbeats).toBeGreaterThan(heartbeats);
    expect(monitor.take()).toEqual([]);
    expect((await commandLines()).match(/monitor run --installed/g)).toHaveLength(1);
  }

  async function expectNoSecretsAndUninstall(): Promise<void> {
    const logs = await machine.run(`sudo journalctl; crontab -l; cat ${FILES}/*.log ~/.config/systemd/user/*.service || true`);
    expect(logs).toContain('monitoring fams for webhook');
    for (const secret of [URL_TOKEN, S3.secretKey]) expect(logs + (await commandLines())).not.toContain(secret);
    expect(await machine.run(`grep -rl ${URL_TOKEN} ~ | xargs stat -c '%a %n'`)).toMatch(/^600 \S+environment.sh\n$/);
    await machine.run('fams-ops monitor uninstall');
    await expectNothingInstalled();
  }

  async function expectNothingInstalled(): Promise<void> {
    expect(await machine.run("crontab -l; find ~ -path '*/fams-ops-monitor?*'")).toBe(OWN_CRONTAB);
    expect(await commandLines()).not.toContain('monitor run');
    expect(monitor.take()).toEqual([]);
  }

  return { machine, monitor, inventoryFiles, install, expectSilentRestarts, expectNoSecretsAndUninstall, expectNothingInstalled };
}

const withTopic: TestInventory = { ...monitored(false), topics: [{ name: 'orders', partitions: 3 }] };

describeCluster('the monitor of Kafka 0.8, with cron', { hosts: 3, deploy: 'nothing', inventory: withTopic }, (cluster) => {
  const { bed, fams, kcat } = cluster;
  const { machine, monitor, install, expectSilentRestarts, expectNoSecretsAndUninstall, expectNothingInstalled } = useMachine(cluster);

  it('is not installed if only the agent has the key', async () => {
    const script = `ssh-add -; fams-ops status --accept-new-host-keys; ${INSTALL}`;
    await expect(machine.run(`ssh-agent sh -ec ${quoteShellArg(script)}`, 'kafka', readFileSync(bed.keyFile))).rejects.toThrow(
      /exit code 4.*Nothing\s+was\s+installed.*no SSH agent/s,
    );
    await expectNothingInstalled();
  });

  it('is installed with a key file', () => install('cron'));

  it('survives kill -9 and a reboot, and sends nothing', expectSilentRestarts);

  it('sees a rolling restart, and sends nothing', async () => {
    await kcat.produce('orders', ['one', 'two']);
    await fams.succeed('restart');
    expect((await monitor.state()).tracks.filter(({ excusedMs }) => excusedMs > 0)).not.toEqual([]);
    await monitor.waitForQuiet();
    expect(monitor.take()).toEqual([]);
  });

  it('sends one alert and one resolution for a lost host', async () => {
    await bed.kill(3);
    await monitor.waitForAlert();
    await monitor.waitForRounds(3);
    await bed.boot(3);
    await fams.run('start');
    await monitor.waitForQuiet();
    const posts = monitor.take();
    expect(posts.map(({ title }) => title)).toEqual([
      '[fams-ops] CRITICAL fams: clients are not affected, but one more failure stops writes. 192.168.1.3 is down.',
      expect.stringMatching(/^\[fams-ops\] RESOLVED fams: 192\.168\.1\.3 \(host\.ssh\)\. Now /),
    ]);
    expect(posts[0]?.text).toMatch(/^Cause: .*^Consequence: .*^Remedy: /ms);
  });

  it('shows no secret, and leaves only the own lines in the crontab', expectNoSecretsAndUninstall);
});

const withApplication: ClusterOptions = {
  hosts: 1,
  rootfs: 'python',
  generation: KAFKA_4,
  deploy: 'nothing',
  needs: condaForgeAvailable(),
  inventory: { ...TOTALS_INVENTORY, ...monitored(true), applications: [{ ...TOTALS, cores: 1 }] },
};

describeCluster('the monitor of Kafka 4, with systemd', withApplication, (cluster) => {
  const { bed, fams, kcat, faults } = cluster;
  const { machine, monitor, inventoryFiles, install, expectSilentRestarts, expectNoSecretsAndUninstall } = useMachine(cluster);
  const orders = new Orders();

  async function expectExactTotals(): Promise<void> {
    await kcat.produceKeyed('orders', orders.next(30));
    await orders.expectTotals(async () => (await kcat.records('totals')).map(({ key, payload }) => `${key ?? ''}=${payload ?? ''}`));
  }

  it("is installed without the application's code, after its first input has expired", async () => {
    await Promise.all([fams.succeed('launch'), clientCertificate(bed), startMinio(bed), machine.run('sudo loginctl enable-linger fams')]);
    await expectExactTotals();
    await expect.poll(async () => (await fams.succeed('applications')).result.applications[0]?.lag, { timeout: 300_000 }).toBe(0);
    await bed.user(1, ['tee', '/tmp/expire.json'], { input: EXPIRE_ORDERS });
    await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/expire.json');
    await install('systemd');
  });

  it('survives kill -9 and a reboot, and sends nothing', expectSilentRestarts);

  it('sends nothing for an update of the application, and copies new records off-site', async () => {
    writeBesideInventory(fams, TOTALS.file, `${TOTALS_SCRIPT}# updated\n`);
    await fams.succeed('launch');
    await expectExactTotals();
    await monitor.waitForJob(BACKUP);
    await monitor.waitForJob('off-site');
    await monitor.waitForQuiet();
    expect(monitor.take()).toEqual([]);
  });

  it('shows no secret, and removes its unit', expectNoSecretsAndUninstall);

  it('copies no backup that has begun anew over the earlier one, until the remedy has brought that back', async () => {
    const failure = String(await machine.run(`rm -rf ${BACKUP}; ${INSTALL}`).catch((error: unknown) => error));
    expect(failure).toMatch(/another\s+backup\s+than/);
    const restore = /restic\s+restore\s+(\w+)/.exec(failure)?.[1] ?? '';
    await machine.run(
      `rm -rf ${BACKUP}; ${VARIABLES.join(' ')} restic restore ${restore} --target ${BACKUP}; ${INSTALL}; fams-ops monitor uninstall`,
    );
  });

  it('has copied all that the cluster and the totals need after the loss of every machine', async () => {
    await Promise.all([bed.reinstall(1), bed.kill(MACHINE).then(() => bed.wipe(MACHINE))]);
    const lost = inventoryFiles();
    for (const name of [...lost, '.local']) rmSync(join(bed.home, name), { recursive: true });
    const restored = join(bed.home, 'restored');
    expect(
      await bed.operator(['restic', '--no-cache', 'restore', 'latest', '--path', BACKUP, '--target', restored], { env: RESTIC }),
    ).toMatchObject({
      code: 0,
    });
    cpSync(join(restored, 'inventory'), bed.home, { recursive: true });
    expect(inventoryFiles()).toEqual(lost);
    await fams.succeed('provision');
    await fams.succeed('restore', restored, '--yes');
    await Promise.all([fams.succeed('launch'), clientCertificate(bed)]);
    await expectExactTotals();
    expect([orders.count, (await kcat.records('orders')).length]).toEqual([90, 60]);
  });
});
