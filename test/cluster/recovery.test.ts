// Diagnosis and recovery after a broker crash, a killed supervisor, a failed start and a lost host, followed by destroy.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { BASE } from '../support/faults/faults.js';

const HOSTS = [1, 2, 3];
const TOPIC = 'user-behavior-topic';
const LOGS = '/home/fams/kafka-logs';

describeCluster('recovery', { hosts: 3 }, ({ bed, fams, faults, kcat }) => {
  it('a killed broker loses no acknowledged records and is restarted by its supervisor', async () => {
    const { topics } = await kcat.metadata();
    const leader = topics.find(({ topic }) => topic === TOPIC)?.partitions[0]?.leader ?? 0;
    const host = leader + 1;
    const writing = kcat.write(TOPIC, 'crash');
    const { acknowledged } = writing;
    try {
      await expect.poll(() => acknowledged.length, { timeout: 60_000 }).toBeGreaterThan(100);
      const pid = await faults.pidOf(host, 'kafka');
      await faults.signal(host, 'kafka', 'KILL');
      await expect.poll(() => faults.pidOf(host, 'kafka').catch(() => pid), { timeout: 60_000 }).not.toBe(pid);
      await expect.poll(async () => (await kcat.metadata()).brokers.length, { timeout: 60_000 }).toBe(3);
      const before = acknowledged.length;
      await expect.poll(() => acknowledged.length, { timeout: 60_000 }).toBeGreaterThan(before);
    } finally {
      await writing.stop();
    }
    const missing = async (): Promise<readonly string[]> => {
      const stored = new Set(await kcat.consume(TOPIC));
      return acknowledged.filter((line) => !stored.has(line));
    };
    // A broker that has just restarted briefly reports that it has no topics.
    await expect.poll(missing, { timeout: 60_000 }).toEqual([]);
    await fams.succeed('restart', 'kafka', '--limit', bed.address(host));
    await fams.healthy();
  });

  it('a service whose supervisor was killed keeps running, is reported as unsupervised, and is fixed by one restart', async () => {
    const before = await fams.processes();
    await faults.signal(2, 'kafka', 'KILL', 'pid');
    const { result } = await fams.run('status');
    const unsupervised = result.services.filter(({ state, supervisor }) => state === 'running' && supervisor === null);
    expect(unsupervised.map(({ host, component }) => `${host} ${component}`)).toEqual(['192.168.1.2 kafka']);
    const run = await fams.succeed('provision');
    // The restart is followed by a preferred leader election.
    const services = run.result.actions.filter(({ kind }) => kind !== 'elect');
    expect(services).toMatchObject([{ kind: 'service-restart', host: '192.168.1.2', outcome: 'changed' }]);
    expect(await faults.jvms(2, 'kafka')).toBe(1);
    const after = await fams.processes();
    expect(after.filter((one, i) => one !== before[i]).map((one) => one.split(' ').slice(0, 2))).toEqual([['192.168.1.2', 'kafka']]);
  });

  it('a service that cannot start fails the run with its last output, and the other brokers keep running', async () => {
    await fams.writeInventory({ kafka: { config: { 'kafka.metrics.reporters': 'no.such.Reporter' } } });
    const run = await fams.fail(1, 'SERVICE_FAILED', 'provision');
    expect(run.what).toMatch(/no\.such\.Reporter/);
    expect((await kcat.metadata()).brokers).toHaveLength(2);
    await fams.writeInventory();
    await fams.succeed('provision');
  });

  it('unreachable hosts are never reported as healthy', async () => {
    await faults.closeSsh(3);
    const one = await fams.run('verify', '--fast');
    const unreachableFindings = one.result.checks.filter(({ target }) => target === '192.168.1.3' || target.startsWith('192.168.1.3/'));
    // Only the broker's registration in ZooKeeper can be checked through the other hosts.
    const okIds = unreachableFindings.filter(({ status }) => status === 'ok').map(({ id }) => id);
    expect([one.code, okIds], describeRun(one)).toEqual([3, ['kafka.registered']]);
    expect(unreachableFindings.filter(({ status }) => status === 'unknown').map(({ id }) => id)).toContain('host.disk');
    await Promise.all([faults.closeSsh(1), faults.closeSsh(2)]);
    const all = await fams.run('verify', '--fast');
    expect([all.code, all.result.checks.filter(({ status }) => status === 'ok')], describeRun(all)).toEqual([4, []]);
    await Promise.all(HOSTS.map((host) => faults.openSsh(host)));
    await fams.healthy();
  });

  it('an empty replacement host gets the same ids and byte-identical replicas', async () => {
    await kcat.produce(
      TOPIC,
      Array.from({ length: 500 }, (_, i) => `page${i}|1|0.5|1`),
    );
    await bed.kill(3);
    await bed.wipe(3);
    await bed.boot(3);
    await fams.succeed('replace', bed.address(3));
    const segments = (host: number): Promise<string> =>
      faults.run(host, ['sh', '-c', `cd ${LOGS} && sha256sum ${TOPIC}-*/*.log && cat ../zk_data/myid`]);
    const [first, third] = [await segments(1), await segments(3)];
    expect(third.split('\n').slice(0, -2)).toEqual(first.split('\n').slice(0, -2));
    expect(third).toMatch(/\n3\n$/);
    const { brokers } = await kcat.metadata();
    expect(brokers.map(({ id }) => id).toSorted()).toEqual([0, 1, 2]);
  });

  it('destroy keeps unmanaged files, with and without --data', async () => {
    const unmanaged = ['/home/fams/notes.txt', '/home/fams/.fams-ops/other/conf/server.properties'];
    await faults.run(2, [
      'sh',
      '-c',
      'mkdir -p "$HOME/.fams-ops/other/conf"; for f; do echo mine >"$f"; done',
      'sh',
      ...unmanaged,
      `${LOGS}/README`,
    ]);
    await fams.succeed('destroy', '--confirm', 'fams');
    const listing = (): Promise<string> => faults.run(2, ['find', '/home/fams', '-path', '*/.ssh', '-prune', '-o', '-type', 'f', '-print']);
    const kept = (await listing()).split('\n').filter((line) => line !== '');
    expect(kept).toEqual(expect.arrayContaining([...unmanaged, `${LOGS}/README`, `${LOGS}/fams-ops.json`, '/home/fams/zk_data/myid']));
    expect(kept.filter((path) => !path.startsWith(LOGS) && !path.startsWith('/home/fams/zk_data/')).toSorted()).toEqual(
      unmanaged.toSorted(),
    );
    await fams.succeed('destroy', '--confirm', 'fams', '--data');
    expect(
      (await listing())
        .split('\n')
        .filter((line) => line !== '' && !line.startsWith(LOGS))
        .toSorted(),
    ).toEqual(unmanaged.toSorted());
    expect((await bed.user(2, ['ls', BASE])).code).not.toBe(0);
  });
});
