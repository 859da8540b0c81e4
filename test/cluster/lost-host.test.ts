// Operating a cluster while one of its hosts is lost.
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/cluster-fixture.js';
import { describeRun } from '../support/fams.js';

const TOPIC = 'user-behavior-topic';
const inventory = { topics: [{ name: TOPIC, partitions: 6 }] };

describeCluster('a lost host', { hosts: 3, inventory }, ({ bed, fams, kcatOn }) => {
  beforeAll(() => bed.kill(3));

  it('blocks only the commands that need it', async () => {
    const plan = await fams.run('plan');
    expect([plan.code, plan.result.unreachable, plan.result.changes], describeRun(plan)).toEqual([3, [bed.address(3)], 0]);
    await fams.writeInventory({ topics: [...inventory.topics, { name: 'later', partitions: 2, replicationFactor: 2 }] });
    const refused = await fams.run('provision');
    expect([refused.code, refused.error.todo.join()], describeRun(refused)).toEqual([
      4,
      expect.stringContaining(`--without ${bed.address(3)}`),
    ]);
    await fams.exitWith(3, 'provision', '--without', bed.address(3));
    expect((await kcatOn(1).metadata()).topics.map(({ topic }) => topic)).toContain('later');
    await fams.fail(5, 'RISK_REFUSED', 'restart', 'kafka', '--limit', bed.address(2));
    await fams.succeed('stop', 'kafka', '--limit', bed.address(2));
    const started = await fams.run('start');
    expect([started.code, started.result.unreachable], describeRun(started)).toEqual([3, [bed.address(3)]]);
    await fams.succeed('unlock');
  });

  it('counts as lost when whatif predicts the next failure', async () => {
    const now = await fams.run('whatif');
    expect([now.code, now.result.canLose, now.result.unreachable], describeRun(now)).toEqual([0, 0, [bed.address(3)]]);
    const second = await fams.run('whatif', '--lose', bed.address(2));
    expect(second.result.hosts, describeRun(second)).toMatchObject([{ host: bed.address(2), serves: false, quorum: false }]);
    const verdict = await fams.run('verify', '--fast');
    expect(verdict.result.checks.find(({ id }) => id === 'host.spare')?.status, describeRun(verdict)).toBe('warn');
  });
});
