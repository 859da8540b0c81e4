// Unmanaged software and data on real hosts: every command refuses to overwrite or delete them, before changing anything.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun, Fams } from '../support/bed/fams.js';

const HOME = '/home/fams';
const KAFKA = `${HOME}/kafka_2.10-0.8.2.1`;

const inventory = { zookeeper: { heap: '64m' }, kafka: { heap: '128m' } };

describeCluster('unmanaged files', { hosts: 2, inventory, deploy: 'nothing' }, ({ bed, fams, faults }) => {
  const other = new Fams(bed, 'shop');

  const shell = (host: number, script: string): Promise<string> => faults.run(host, ['sh', '-c', script]);
  const trees = async (): Promise<readonly string[]> =>
    Promise.all([1, 2].map((host) => shell(host, `find ${HOME} -path ${HOME}/.fams-ops/fams/lock -prune -o -print | sort`)));
  /** Expects the command to be refused with a matching message, and no host to be changed. */
  const expectRefused = async (pattern: RegExp, ...args: readonly string[]): Promise<void> => {
    const before = await trees();
    const run = await fams.run(...args);
    expect(run.error, describeRun(run)).toBeDefined();
    expect([run.code, run.error.code, run.error.what], describeRun(run)).toEqual([5, 'DATA_REFUSED', expect.stringMatching(pattern)]);
    expect(await trees()).toEqual(before);
  };

  it('refuses a manual Kafka installation that a process is using', async () => {
    await shell(
      2,
      `mkdir -p ${KAFKA}/config; echo mine >${KAFKA}/config/mine.properties; cd ${KAFKA}; sleep 9999 </dev/null >/dev/null 2>&1 &`,
    );
    const pattern =
      /kafka_2\.10-0\.8\.2\.1 on 192\.168\.1\.2 was not installed by fams-ops\. Processes using it: \d+ .*9999\. Files that are not part of the bundle: config\/mine\.properties/;
    await expectRefused(pattern, 'plan');
    await expectRefused(pattern, 'provision');
    const { result } = await fams.run('check');
    expect(result.checks.filter(({ id, status }) => id === 'host.software' && status === 'crit').map(({ message }) => message)).toEqual([
      expect.stringMatching(/was not installed by fams-ops\. Processes using it/),
    ]);
    await shell(2, `for p in /proc/[0-9]*; do [ "$(readlink $p/cwd)" = ${KAFKA} ] && kill "\${p#/proc/}"; done; rm -r ${KAFKA}`);
  });

  it('refuses a data directory that contains unmanaged files or is a symlink to /, the home or ~/.ssh', async () => {
    await shell(1, `mkdir -p ${HOME}/kafka-logs; echo mine >${HOME}/kafka-logs/photo.jpg`);
    await expectRefused(/kafka-logs on 192\.168\.1\.1 contains something that fams-ops did not create: photo\.jpg/, 'plan');
    await expectRefused(
      /kafka-logs on 192\.168\.1\.1 contains something that fams-ops did not create: photo\.jpg/,
      'destroy',
      '--confirm',
      'fams',
      '--data',
    );
    await shell(1, `rm -r ${HOME}/kafka-logs`);
    for (const to of [HOME, '/', `${HOME}/.ssh`]) {
      await shell(1, `ln -s ${to} ${HOME}/kafka-logs`);
      await expectRefused(/kafka-logs on 192\.168\.1\.1/, 'provision');
      await expectRefused(/kafka-logs on 192\.168\.1\.1/, 'destroy', '--confirm', 'fams', '--data');
      await shell(1, `rm ${HOME}/kafka-logs`);
    }
  });

  it('removes shared software with the last cluster that uses it, and each cluster deletes only its own data', async () => {
    // With two brokers, producers stop when one is down.
    await fams.succeedDespite(['kafka.topic-settings'], 'provision');
    await other.writeInventory(inventory, {
      cluster: 'shop',
      hosts: [1],
      zookeeper: { dataDir: '/home/fams/shop-zk', ports: { client: 2281, peer: 2988, election: 3988 } },
      kafka: { ports: { broker: 9192 }, config: { 'log.dirs': '/home/fams/shop-kafka' } },
      topics: [{ name: 'shop', partitions: 1, replicationFactor: 1 }],
    });
    const second = await other.run('provision');
    expect(
      second.result.actions.map(({ summary }) => summary),
      describeRun(second),
    ).toContain('reuse kafka_2.10-0.8.2.1 installed by cluster "fams"');
    const destroyed = await fams.succeed('destroy', '--confirm', 'fams', '--data');
    expect(destroyed.result.notes).toEqual([`${KAFKA} on 192.168.1.1 is kept: cluster "shop" uses it`]);
    expect((await shell(1, `ls -A ${HOME}`)).split('\n').filter((name) => /kafka|zk/.test(name))).toEqual([
      'kafka_2.10-0.8.2.1',
      'shop-kafka',
      'shop-zk',
    ]);
    expect(await shell(2, `ls -A ${HOME}`)).not.toMatch(/kafka|zk_data|\.fams-ops/);
    await shell(1, `echo mine >${KAFKA}/mine.txt`);
    const kept = await other.run('destroy', '--confirm', 'shop');
    expect(kept.error, describeRun(kept)).toBeDefined();
    expect([kept.code, kept.error.what]).toEqual([5, expect.stringMatching(/did not create: mine\.txt/)]);
    expect((await other.run('status')).result.services.filter(({ state }) => state === 'running')).toHaveLength(2);
    await shell(1, `rm ${KAFKA}/mine.txt`);
    await other.succeed('destroy', '--confirm', 'shop', '--data');
    expect(await shell(1, `ls -A ${HOME}`)).not.toMatch(/kafka|shop|\.fams-ops/);
  });
});
