// After fams-ops is killed at any point, the next run converges to a healthy cluster with one process per service.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/cluster-fixture.js';

const HOSTS = [1, 2, 3];
/** Progress output at which fams-ops is killed. */
const KILL_POINTS = [
  /changed {2}mark \S+ as owned by/,
  /changed {2}upload and unpack/,
  /== Start zookeeper/,
  /== Start kafka/,
  /== Create and update topics/,
];

describeCluster('kill -9 of fams-ops', { hosts: 3, deploy: 'nothing' }, ({ fams, faults }) => {
  it('at five points of the first provision still results in a healthy cluster', async () => {
    for (const killPoint of KILL_POINTS) await fams.killAt(killPoint, 'provision');
    const run = await fams.succeed('provision');
    expect(run.result.verify?.status).toBe('ok');
  });

  it('leaves one process per service and no changes for the next run', async () => {
    for (const host of HOSTS) {
      expect([await faults.jvms(host, 'kafka'), await faults.jvms(host, 'zookeeper')], `host ${host}`).toEqual([1, 1]);
    }
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });
});
