// After fams-ops is killed or loses its connection, the next run converges, and no service is left stopped.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { BASE } from '../support/faults/faults.js';

const HOSTS = [1, 2, 3];
/** Progress output at which the first provision is killed. */
const KILL_POINTS = [
  /changed {2}mark \S+ as owned by/,
  /changed {2}upload and unpack/,
  /== Start zookeeper/,
  /== Start kafka/,
  /== Create and update topics/,
];
/** Kills the sshd process of each of the user's sessions, which drops the connections. */
const KILL_SESSIONS =
  'for p in /proc/[0-9]*; do case $(tr "\\0" " " <$p/cmdline 2>/dev/null) in "sshd: fams"* | "sshd-session: fams"*) kill -KILL ${p#/proc/} ;; esac; done; true';

describeCluster('an operator disconnect', { hosts: 3, deploy: 'nothing' }, ({ bed, fams, faults }) => {
  /** Calls `disconnect` once the restart has begun on the host, then waits for a new broker process and checks that no down marker is left. */
  async function disconnectDuringRestart(host: number, disconnect: () => Promise<unknown>): Promise<void> {
    const old = await faults.pidOf(host, 'kafka');
    const restartBegan = await bed.exec(host, [
      'sh',
      '-c',
      'for _ in $(seq 600); do [ -e "$1/run/kafka.restart" ] && exit 0; sleep 0.1; done; exit 1',
      'sh',
      BASE,
    ]);
    expect(restartBegan.code, 'the restart began').toBe(0);
    await disconnect();
    await expect.poll(() => faults.pidOf(host, 'kafka').catch(() => old), { timeout: 60_000 }).not.toBe(old);
    expect((await bed.exec(host, ['test', '-e', `${BASE}/run/kafka.down`])).code).toBe(1);
    await expect.poll(async () => (await bed.exec(host, ['cat', `${BASE}/run/kafka.restart.end`])).stdout, { timeout: 60_000 }).toBe('0\n');
  }

  it('a first provision that is killed at five points converges to one process per service', async () => {
    for (const killPoint of KILL_POINTS) await fams.killAt(killPoint, 'provision');
    expect((await fams.succeed('provision')).result.verify?.status).toBe('ok');
    for (const host of HOSTS)
      expect([await faults.jvms(host, 'kafka'), await faults.jvms(host, 'zookeeper')], `host ${host}`).toEqual([1, 1]);
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('the broker restarts even if fams-ops is killed while it is stopping', async () => {
    const restart = fams.spawn('restart', 'kafka', '--limit', bed.address(2));
    await disconnectDuringRestart(2, () => Promise.resolve(restart.kill('SIGKILL')));
    await fams.healthy();
  });

  it('the broker restarts even if the connection drops while it is stopping, and the next run has no changes', async () => {
    const restart = fams.run('restart', 'kafka', '--limit', bed.address(3));
    await disconnectDuringRestart(3, () => bed.exec(3, ['sh', '-c', KILL_SESSIONS]));
    expect((await restart).error.code).toBe('HOST_LOST');
    await fams.healthy();
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('the whole cluster shuts down cleanly', async () => {
    await fams.succeed('stop');
    for (const host of HOSTS)
      expect((await bed.exec(host, ['test', '-e', '/home/fams/kafka-logs/.kafka_cleanshutdown'])).code, `host ${host}`).toBe(0);
    await fams.succeed('start');
  });
});
