// `diag` on real hosts with password authentication, for a healthy cluster and a broken one.
import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/cluster-fixture.js';

const HOSTS = [1, 2, 3];

describeCluster('diag', { hosts: 3, deploy: 'nothing' }, ({ bed, fams }) => {
  beforeAll(async () => {
    fams.env = { FAMS_SECRET: bed.password };
    await fams.writeInventory({ ssh: { identityFile: undefined, passwordEnv: 'FAMS_SECRET' }, topics: [{ name: 'clicks' }] });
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

  it('archives everything needed to troubleshoot without host access, and no secrets', async () => {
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

  it('continues when a host is down and a service is stopped', async () => {
    await fams.succeed('stop', 'kafka', '--limit', bed.address(2));
    await bed.kill(3);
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
