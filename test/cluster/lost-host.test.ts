// `diag` on a healthy cluster with password authentication, and operating that cluster once one of its hosts is lost.
import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';

const HOSTS = [1, 2, 3];
const TOPICS = [{ name: 'clicks', partitions: 6 }];
const inventory = { ssh: { identityFile: undefined, passwordEnv: 'FAMS_SECRET' }, topics: TOPICS };

describeCluster('a cluster with password authentication', { hosts: 3, inventory, deploy: 'nothing' }, ({ bed, fams, kcatOn }) => {
  beforeAll(async () => {
    fams.env = { FAMS_SECRET: bed.password };
    await fams.succeed('provision');
  });

  async function diagnose(name: string) {
    const path = join(bed.home, `${name}.tar.gz`);
    const outcome = await fams.succeed('diag', '--output', path);
    const extractDir = join(bed.home, name);
    mkdirSync(extractDir);
    await execa('tar', ['-xzf', path, '-C', extractDir]);
    const [top = ''] = readdirSync(extractDir);
    const { stdout } = await execa('tar', ['-xzOf', path], { maxBuffer: 512 << 20 });
    return { said: outcome, read: (file: string) => readFileSync(join(extractDir, top, file), 'utf8'), all: stdout };
  }

  it('diag archives everything needed to troubleshoot without host access, and no secrets', async () => {
    const logged = `[2026-01-01 00:00:00,000] INFO ssl.keystore.password=swordfish from https://me:swordfish@mirror/ and ${bed.password}`;
    await bed.user(1, ['sh', '-c', 'echo "$1" >>/home/fams/.fams-ops/fams/log/kafka.log', 'sh', logged]);
    const { said: outcome, read, all } = await diagnose('whole');
    expect(outcome.result).toMatchObject({ missing: [], hosts: ['192.168.1.1', '192.168.1.2', '192.168.1.3'] });
    for (const host of HOSTS.map((one) => `hosts/${bed.address(one)}`)) {
      expect(read(`${host}/zookeeper/ruok.txt`)).toBe('imok');
      expect(read(`${host}/zookeeper/mntr.txt`)).toMatch(/zk_server_state/);
      expect(read(`${host}/zookeeper/dump.txt`)).toMatch(/SessionTracker|ession/);
      expect(JSON.parse(read(`${host}/kafka/metadata.json`))).toMatchObject({ brokers: [{}, {}, {}] });
      expect(read(`${host}/conf/server.properties`)).toMatch(/^zookeeper\.connect=/m);
      expect(read(`${host}/elsewhere/home/fams/zk_data/myid`)).toMatch(/^[123]\n$/);
      expect(read(`${host}/log/kafka.log`)).toMatch(/started/);
      expect(read(`${host}/log/zookeeper.out`)).toBeDefined();
      for (const component of ['zookeeper', 'kafka']) {
        expect(read(`${host}/process/${component}.threads`)).toMatch(/^Full thread dump [\s\S]*^"main"[\s\S]*^JNI global/m);
        expect(read(`${host}/process/${component}.limits`)).toMatch(/^Max open files/m);
        expect(read(`${host}/process/${component}.cmdline`)).toMatch(/-Xmx/);
      }
      expect(JSON.parse(read(`${host}/facts.json`))).toMatchObject({ user: 'fams' });
    }
    expect(JSON.parse(read('registry.json'))).toMatchObject({ brokers: [{}, {}, {}] });
    expect(JSON.parse(read('verdict.json'))).toMatchObject({ status: 'ok' });
    expect(read('README.txt')).toMatch(/Nothing is missing\./);
    const runs = all.match(/"kind":"run-begins"/g) ?? [];
    expect(runs.length).toBeGreaterThan(0);
    expect(read(`hosts/${bed.address(1)}/log/kafka.log`)).toContain('INFO ssl.keystore.password=***');
    for (const secret of [bed.password, 'swordfish']) expect(all + outcome.stdout + outcome.stderr).not.toContain(secret);
    await fams.succeed('verify', '--fast');
  });

  describe('a lost host', () => {
    beforeAll(() => bed.kill(3));

    it('blocks only the commands that need it', async () => {
      const plan = await fams.run('plan');
      expect([plan.code, plan.result.unreachable, plan.result.changes], describeRun(plan)).toEqual([3, [bed.address(3)], 0]);
      await fams.writeInventory({ topics: [...TOPICS, { name: 'later', partitions: 2, replicationFactor: 2 }] });
      const refused = await fams.run('provision');
      expect([refused.code, refused.error.todo.join()], describeRun(refused)).toEqual([
        4,
        expect.stringContaining(`--without ${bed.address(3)}`),
      ]);
      await fams.exitWith(3, 'provision', '--without', bed.address(3));
      expect((await kcatOn(1).metadata()).topics.map(({ topic }) => topic)).toContain('later');
      await fams.fail(5, 'RISK_REFUSED', 'restart', 'kafka', '--limit', bed.address(2));
      await fams.fail(5, 'RISK_REFUSED', 'stop', 'kafka', '--limit', bed.address(2));
      await fams.succeed('stop', 'kafka', '--limit', bed.address(2), '--yes');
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

    it('is listed as missing by diag, as is a stopped service', async () => {
      await fams.succeed('stop', 'kafka', '--limit', bed.address(2), '--yes');
      const { said: outcome, read } = await diagnose('broken');
      const { missing } = outcome.result;
      expect(missing.map(({ host, what }) => `${String(host)} ${what}`).toSorted()).toEqual([
        '192.168.1.2 kafka',
        '192.168.1.2 process/kafka',
        '192.168.1.3 everything',
      ]);
      for (const { what } of missing) expect(read('README.txt')).toContain(what);
      expect(read(`hosts/${bed.address(1)}/zookeeper/ruok.txt`)).toBe('imok');
      expect(JSON.parse(read('registry.json'))).toMatchObject({ brokers: expect.arrayContaining([expect.anything()]) as unknown });
    });
  });
});
