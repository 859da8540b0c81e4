// Follows the tutorial, the guides for an offline install, CI and an off-site backup, and the runbooks of docs/backup.md, as a new user
// would: in a shell on a machine of its own, with the packed release, and with systemd, ntfy, Prometheus, restic and an S3 server.
// @module-tag mvn
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { condaForgeAvailable, condaServer } from '../support/bed/conda-forge.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { S3, startMinio } from '../support/clients/minio.js';
import { manualBlocks } from '../support/manual/manual-page.js';
import { REMOVE_APT_SOURCES, Workstation } from '../support/manual/workstation.js';
import { notificationsIn } from '../support/monitor/servers.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { CI_SCRIPT } from '../support/manual/ci-script.js';

const HOSTS = [1, 2, 3];
const RECORD = 'two coffees';
const NTFY = '192.168.1.250:8098';
const SLOWLY = { timeout: 400_000, interval: 5000 };

const step = (heading: string, language = 'sh'): readonly string[] => manualBlocks('tutorial.md', language, heading);

/** Answers the prompt of `restore`, and accepts warnings of `check`, which depend on the machine that runs the test. */
const unattended = (script: string): string =>
  script.replace(/^ *fams-ops restore /gm, '$&--yes ').replace(/^fams-ops check .*/gm, '$& || test $? = 3');

const options = {
  hosts: 3,
  rootfs: 'systemd',
  generation: KAFKA_4,
  deploy: 'nothing',
  needs: condaForgeAvailable(),
  timeout: 1_200_000,
} as const;

describeCluster('a new user', options, ({ bed }) => {
  const workstation = new Workstation(bed, 4);
  const follow = (...blocks: readonly string[]): Promise<string> => workstation.run(unattended(blocks.join('')));
  const waitForAlert = (name: string, isActive: boolean): Promise<void> =>
    waitUntil(`${name} to be ${isActive ? 'active' : 'inactive'}`, 400_000, async () => {
      const alerts = await workstation.alerts();
      return alerts.includes(name) === isActive || `active: ${alerts.join()}`;
    });

  const messages = async (): Promise<readonly string[]> =>
    notificationsIn(await workstation.run(`curl -sSf 'http://${NTFY}/shop/json?poll=1'`)).map(
      ({ title, message }) => `${title}\n${message}`,
    );

  async function waitForMessages(...patterns: readonly RegExp[]): Promise<void> {
    await expect.poll(messages, SLOWLY).toEqual(patterns.map((pattern): unknown => expect.stringMatching(pattern)));
  }

  async function prepareHosts(): Promise<void> {
    const [printKey = '', prepare = ''] = step('1. Prepare the hosts');
    const key = (await follow(printKey)).trim().split('\n').at(-1) ?? '';
    for (const host of HOSTS) {
      const script = `${REMOVE_APT_SOURCES}\nuserdel --remove fams\n${prepare.replace('PUBLIC_KEY', key)}`;
      const { code, stderr } = await bed.exec(host, ['bash', '-ec', script]);
      expect(code, stderr).toBe(0);
    }
  }

  beforeAll(() => workstation.install(manualBlocks('../README.md', 'yaml')[0] ?? ''), 1_800_000);

  it('gets from hosts without the SSH user to a record from an application', async () => {
    await prepareHosts();
    await follow(...step('2. Create the cluster'));
    await workstation.run('cat >>inventory/fams.yaml', 'kafka', step('3. Add a topic and a user', 'yaml').join(''));
    await follow(...step('3. Add a topic and a user'));
    await workstation.run('cat >app.cjs', 'kafka', step('4. Write a record from an application', 'js').join(''));
    // The machine has no npm, so the application gets the copy of kafkajs that fams-ops depends on.
    const install = 'mkdir node_modules && cp -r ~/fams-ops-*/lib/node_modules/kafkajs node_modules/';
    expect(await follow(step('4. Write a record from an application').join('').replace('npm install kafkajs', install))).toContain(RECORD);
  });

  it('recovers a deleted topic, also after it was created again', async () => {
    expect(await follow(...step('5. Back up and restore'))).toContain(RECORD);
    const [restore = '', listAndRestore = ''] = manualBlocks('backup.md', 'sh', 'Recover a deleted topic');
    await follow('fams-ops topics delete orders --confirm orders');
    expect(await follow('fams-ops verify --only kafka.topics || true')).toContain('fams-ops restore DIR --topics orders');
    await follow('fams-ops provision\necho tea | fams-ops topics produce orders');
    await expect(follow(restore)).rejects.toThrow('exit code 5');
    const id = (await workstation.run('ls /backups/shop/topics/orders')).trim();
    expect(await follow(listAndRestore.replace('--copy ID', `--copy ${id}`))).toContain(id);
    expect(await follow('fams-ops topics tail orders-restored')).toContain(RECORD);
    const refusal = await follow('fams-ops backup /backups/shop\n', `${restore.trim()} 2>&1 || true`);
    expect(refusal).toMatch(new RegExp(`The selected copy is .*other copies of orders.*${id}`, 's'));
  });

  it('gets an alert for a stopped broker, from the monitor and from Prometheus', async () => {
    const [install = '', stop = '', start = ''] = step('6. Get an alert');
    bed.spawnOperator([await condaServer('ntfy'), 'serve', '--listen-http', NTFY]).stderr.resume();
    await follow(...manualBlocks('monitoring.md', 'sh', 'Set up Prometheus on Debian'));
    await waitForMessages();
    await workstation.run('cat >>inventory/fams.yaml', 'kafka', step('6. Get an alert', 'yaml').join(''));
    await follow(install.replace('https://ntfy.example.com', `http://${NTFY}`), stop);
    await waitForAlert('KafkaUnderReplicated', true);
    await waitForAlert('FamsOpsBackupTooOld', false);
    await workstation.run('sudo systemctl stop fams-ops.timer fams-ops-backup.timer');
    await waitForMessages(/TEST/, /CRITICAL.*192.168.1.3\/kafka.*Remedy: [^\n]*fams-ops start/s);
    await follow(start);
    await waitForMessages(/TEST/, /CRITICAL/, /RESOLVED/);
  });

  it('plans and provisions from CI', async () => {
    await follow(...manualBlocks('configuration.md', 'sh', 'Deploy from CI'));
    // This cluster has only Kafka. launch-by-name runs the whole script.
    const job = CI_SCRIPT.replace(/^# Applications: .*/ms, '');
    const runner = 'SSH_KEY=$(cat ~/.ssh/id_ed25519) XDG_CACHE_HOME=~/.cache HOME=$(mktemp -d)';
    const on = (event: string): Promise<string> => workstation.run(`export ${runner} GITHUB_EVENT_NAME=${event}\n${job}`);
    await workstation.run("sed -i 's/partitions: 6/&, config: { retention.ms: 2592000000 }/' inventory/fams.yaml");
    expect(await on('pull_request')).toContain('retention.ms');
    await expect(on('schedule')).rejects.toThrow('exit code 10');
    await on('push');
    await on('schedule');
  });

  describe('with an off-site backup', () => {
    const SECTION = 'Schedule backups';
    const [example = '', fetch = ''] = manualBlocks('backup.md', 'sh', SECTION);
    const setUp = (secretKey: string): string =>
      example.replace('https://s3.example.com', S3.url).replace('=ACCESS_KEY', `=${S3.accessKey}`).replace('=SECRET_KEY', `=${secretKey}`);

    it('stores no readable record in S3, and gets an alert if the copy fails', async () => {
      const objects = await startMinio(bed);
      const edit = "sed -i '/^monitor:/,$d' inventory/fams.yaml; cat >>inventory/fams.yaml";
      await workstation.run(edit, 'kafka', manualBlocks('backup.md', 'yaml', SECTION).join(''));
      await expect(follow(setUp('revoked'))).rejects.toThrow(/exit code 1.*signature/s);
      expect(await follow(setUp(S3.secretKey))).toContain('with an off-site copy');
      await workstation.run(`grep -rq '${RECORD}' /backups/shop`);
      expect((await bed.operator(['grep', '-r', RECORD, objects])).code).toBe(1);

      const config = join(objects, 'kafka-backup/config');
      await rename(config, `${config}-lost`);
      await workstation.run("sed -i 's/every: 1h/every: 10s/; $a\\  every: 5s\\n  wait: { warning: 0s }' inventory/fams.yaml");
      await expect.poll(messages, SLOWLY).toContainEqual(expect.stringMatching(/WARNING.*monitor.off-site/s));
      await rename(`${config}-lost`, config);
      await expect.poll(messages, SLOWLY).toContainEqual(expect.stringMatching(/RESOLVED.*monitor.off-site/s));
    });

    it('rebuilds the cluster after the loss of all hosts and the local backup', async () => {
      await workstation.run('fams-ops monitor uninstall && sudo rm -r /backups');
      await Promise.all(HOSTS.map((host) => bed.reinstall(host)));
      await follow(setUp(S3.secretKey).replace('fams-ops monitor install', ''), fetch.replace('CLUSTER', 'fams'));
      await prepareHosts();
      const rebuild = manualBlocks('backup.md', 'sh', 'Rebuild a lost cluster').join('');
      await follow(rebuild.replaceAll('/backups/shop', 'restored').replace('--user shop', '$& --format kafkajs'));
      expect(await follow('fams-ops topics tail orders-restored')).toContain(RECORD);
      const records = await follow('node app.cjs\nfams-ops topics tail orders');
      expect([records.includes('tea'), records.includes(RECORD)]).toEqual([true, true]);
    });

    it('begins a new backup of the rebuilt cluster, but not in the reserve of its disk', async () => {
      const install = `export NTFY_URL=http://${NTFY}/shop\n${setUp(S3.secretKey)}`;
      await workstation.run("sed -i 's#/backups/shop#/home/fams/backup, reserve: 900000GB#' inventory/fams.yaml");
      await expect(follow(install)).rejects.toThrow('less than the reserve');
      await workstation.run("sed -i 's/900000GB/1MB/' inventory/fams.yaml");
      expect(await follow(install)).toContain('with an off-site copy');
    });
  });
});
