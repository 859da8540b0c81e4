// Protects a launched cluster against an outside machine, another user on a host, and a Spark application without the secret.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { spark13JavaOptions } from '../../src/features/streaming/spark/1.3/generation.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { JAVA_17 } from '../support/fixtures/cluster.js';
import { describeRun, LATE_BATCHES } from '../support/bed/fams.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { compileApplication, SUM_OF_SQUARES, unpackSpark } from '../support/clients/spark-applications.js';

const CLUSTER_HOSTS = [1, 2, 3];
const OUTSIDER = 4;
const inventory: TestInventory = {
  clients: ['192.168.1.250'],
  hosts: hostsWith(['zookeeper', 'kafka'], [['spark-master', 'spark-worker', 'calculator'], ['spark-worker'], ['producer']]),
  spark: { workerCores: 1 },
  streaming: { producer: { every: '100ms', messages: [80, 120], seed: 7 }, calculator: { interval: '1s', cores: 1 } },
};
const SECRET = '/home/fams/.fams-ops/fams/conf/spark.secret';
/** Prints the listening non-loopback ports from the kernel's socket table. */
const LISTENING = `awk '$4 == "0A" && $2 !~ /^0100007F/ { split($2, a, ":"); print a[2] }' /proc/net/tcp /proc/net/tcp6`;

describeCluster('Spark security', { hosts: 4, inventory, deploy: 'nothing' }, ({ bed, fams }) => {
  beforeAll(async () => {
    const printed = await fams.succeed('firewall');
    for (const host of CLUSTER_HOSTS) {
      const rules = printed.result.hosts.find((one) => one.host === bed.address(host))?.rules ?? '';
      const loaded = await bed.network(host, ['nft', '-f', '-'], { input: rules });
      expect(loaded.code, loaded.stderr).toBe(0);
    }
    await fams.succeed('provision');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
  });

  it('the cluster works with its firewall rules loaded', async () => {
    await fams.succeedDespite(LATE_BATCHES, 'verify');
  });

  it('an outside machine can connect only to the SSH port', async () => {
    for (const host of CLUSTER_HOSTS) {
      const { stdout } = await bed.exec(host, ['sh', '-c', LISTENING]);
      const ports = [...new Set(stdout.split('\n').filter(Boolean))].map((port) => parseInt(port, 16));
      expect(ports.length).toBeGreaterThan(3);
      const open = await Promise.all(
        ports.map(async (port) => {
          const url = `telnet://${bed.address(host)}:${port}`;
          const { stderr } = await bed.network(OUTSIDER, ['curl', '-sv', '-m', '3', '--connect-timeout', '2', url], { input: '' });
          return stderr.includes('Connected to') ? [port] : [];
        }),
      );
      expect(open.flat()).toEqual([22]);
    }
  });

  it('cluster hosts can open the web UIs, but not the environment page or the kill links', async () => {
    const status = async (page: string): Promise<string> =>
      (await bed.network(2, ['curl', '-s', '-m', '30', '-o', '/dev/null', '-w', '%{http_code}', `http://${bed.address(1)}:${page}`]))
        .stdout;
    for (const page of ['8080/', '8081/', '4040/jobs/', '4040/streaming/']) expect([page, await status(page)]).toEqual([page, '200']);
    for (const page of ['4040/environment/', '4040/stages/stage/kill/?id=0&terminate=true', '8080/app/kill/', '8080/%61pp/k%69ll/'])
      expect([page, await status(page)]).toEqual([page, '403']);
  });

  it('an application without the secret cannot run, even from a cluster host', async () => {
    const root = mkdtempSync(join(tmpdir(), 'fams-ops-stranger-'));
    try {
      const jar = compileApplication(root, await unpackSpark(root), { SumOfSquares: SUM_OF_SQUARES });
      await bed.exec(2, ['sh', '-c', 'cat >/tmp/program.jar; chmod 644 /tmp/program.jar'], { input: readFileSync(jar) });
    } finally {
      rmSync(root, { recursive: true, force: true });
    }
    const master = `spark://${bed.address(1)}:7077`;
    const submit = `org.apache.spark.deploy.SparkSubmit --master ${master} --class SumOfSquares /tmp/program.jar`;
    const submitted = await bed.user(2, [
      'sh',
      '-c',
      `JDK_JAVA_OPTIONS='${spark13JavaOptions(JAVA_17) ?? ''}' SPARK_LOCAL_IP=${bed.address(2)} timeout 40 java -cp '/home/fams/spark-1.3.1/lib/*' ${submit}`,
    ]);
    expect(submitted.stderr).toContain('Association failed');
    expect(submitted.stdout).not.toContain('333833500');
  });

  it('the secret does not leak through arguments, logs, journals, errors or diag archives', async () => {
    const secret = (await bed.exec(1, ['cat', SECRET])).stdout.trim();
    expect(secret).toMatch(/^v2-[0-9a-f]{64}$/);
    const refused = await bed.exec(2, ['setpriv', '--reuid=65534', '--clear-groups', 'cat', SECRET]);
    expect(refused.code).not.toBe(0);
    await bed.exec(2, ['chmod', '644', SECRET]);
    const open = await fams.run('launch', '--debug');
    expect([open.code, open.error.todo[0]], describeRun(open)).toEqual([5, `Run on ${bed.address(2)}: chmod 600 ${SECRET}`]);
    await bed.exec(2, ['chmod', '600', SECRET]);
    const diagnosis = await fams.run('diag', '--output', join(bed.home, 'diagnosis.tgz'));
    await bed.operator(['sh', '-c', `mkdir ${bed.home}/diagnosis && tar xzf ${bed.home}/diagnosis.tgz -C ${bed.home}/diagnosis`]);
    for (const text of [open, diagnosis]) expect(`${text.stdout}${text.stderr}`).not.toContain(secret);
    // Pass the secret on stdin, or the search would find its own command line.
    const searchScript =
      'cat >/tmp/sought; for f in $(find /proc -maxdepth 2 -name cmdline) ; do grep -aqf /tmp/sought $f 2>/dev/null && echo $f; done';
    for (const host of [1, 2]) {
      const found = await bed.exec(host, ['sh', '-c', `${searchScript}; grep -rlaf /tmp/sought /home/fams; rm /tmp/sought`], {
        input: secret,
      });
      expect(found.stdout.trim()).toBe(SECRET);
    }
    const localMatches = await bed.operator(['grep', '-rlaf', '-', bed.home], { input: secret });
    expect(localMatches.stdout).toBe('');
  });
});
