// Applications are deployed independently of each other: by a plain `launch`, by name, and from CI.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { compileApplication } from '../support/clients/spark-applications.js';
import { CI_SCRIPT } from '../support/manual/ci-script.js';

/** With `waits`, it does not stop before a program with `releases` has started. */
const sourceOf = (version: number): string => `
import java.io.File;

public class Service {
  public static void main(String[] args) throws Exception {
    File released = new File("/home/fams/released");
    if (args[0].equals("crashes")) throw new IllegalStateException("broken version ${version}");
    if (args[0].equals("releases")) released.mkdir();
    if (args[0].equals("waits")) Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      while (!released.exists()) java.util.concurrent.locks.LockSupport.parkNanos(100_000_000);
      new File(released, args[1]).mkdir();
    }));
    Thread.currentThread().join();
  }
}
`;

const inventory: TestInventory = {
  hosts: hostsWith([], [['controller', 'kafka'], []]),
  access: 'closed',
  streaming: false,
  topics: [{ name: 'orders', partitions: 1 }],
  users: [{ name: 'etl', read: ['orders'] }],
};

const options = { hosts: 2, generation: KAFKA_4, inventory, deploy: 'nothing', timeout: 600_000 } as const;

describeCluster('several applications', options, ({ bed, fams, faults }) => {
  let root = '';
  const build = (version: number): string => compileApplication(root, root, { Service: sourceOf(version) });
  const application = (name: string, mode: string, host = 2) => ({
    ...({ type: 'java', class: 'Service', memory: '64m', user: 'etl' } as const),
    name,
    file: join(root, 'program.jar'),
    args: [mode, name],
    host: bed.address(host),
  });
  const declare = (...applications: NonNullable<TestInventory['applications']>): Promise<void> => fams.writeInventory({ applications });
  const snapshotOf = (name: string): Promise<string> =>
    faults.run(2, ['sh', '-ec', 'cd /home/fams/.fams-ops/fams; cat run/$0.child; stat -c "%n %i %y" bin/$0.* conf/$0.*', `app-${name}`]);

  beforeAll(() => {
    root = mkdtempSync(join(bed.dir, 'applications-'));
    build(1);
  });

  it('reports each broken one, and deploys the rest', async () => {
    await declare(application('audit', 'crashes'), application('billing', 'crashes'), application('mailer', 'waits'));
    await fams.succeed('provision');
    const { causes = [], todo } = await fams.fail(1, 'ACTIONS_FAILED', 'launch');
    expect(causes.map(({ what }) => what)).toEqual([expect.stringMatching(/audit.*broken/s), expect.stringMatching(/billing.*broken/s)]);
    expect(todo).toContain('Deployed successfully: mailer.');
  });

  it('no longer expects one that a failed launch has uninstalled', async () => {
    const others = [application('audit', 'crashes'), application('billing', 'crashes'), application('mailer', 'waits')];
    await declare(...others, application('retired', 'runs'));
    await fams.succeed('launch', 'retired');
    await declare(...others);
    await fams.fail(1, 'ACTIONS_FAILED', 'launch', '--yes');
    expect(await faults.run(2, ['ls', '/home/fams/.fams-ops/fams/bin'])).not.toContain('app-retired.run');
    await fams.exitWith(0, 'verify', '--only', 'host.deployments');
  });

  it('deploys one by name, whatever is wrong with the others', async () => {
    const before = await snapshotOf('mailer');
    const unfit = { ...application('mailer', 'runs'), file: 'missing.jar', secretsEnv: { KEY: 'UNSET_KEY' } };
    await declare(application('audit', 'crashes'), application('billing', 'waits'), unfit);
    expect((await fams.run('launch')).stdout).toContain('fams-ops launch NAME');
    expect((await fams.fail(2, 'USAGE', 'launch', 'biling')).todo).toEqual(['Did you mean "billing"?']);
    const { stdout, result } = await fams.succeed('launch', 'billing');
    expect(result.verify?.status).not.toBe('ok');
    expect(stdout).not.toMatch(/earlier fams-ops release|no password yet/);
    expect(await snapshotOf('mailer')).toBe(before);
  });

  it('fails for an unchanged crashing one, and starts its fix while two others on its host are still stopping', async () => {
    await declare(application('billing', 'waits'), application('mailer', 'waits'), application('audit', 'crashes'));
    expect((await fams.exitWith(1, 'launch')).stdout).toContain('broken version 1');
    await declare(application('billing', 'runs'), application('mailer', 'runs'), application('audit', 'releases'));
    await fams.succeed('launch');
    expect((await faults.run(2, ['ls', '/home/fams/released'])).trim()).toBe('billing\nmailer');
  });

  it('uninstalls only the named one', async () => {
    const before = await snapshotOf('mailer');
    await declare(application('billing', 'runs'));
    await fams.succeed('launch', 'audit');
    expect(await faults.run(2, ['ls', '/home/fams/.fams-ops/fams/bin'])).not.toContain('app-audit.run');
    expect(await snapshotOf('mailer')).toBe(before);
  });

  it('still recognizes an old inventory after a part of it was applied', async () => {
    const colleague = new Fams(bed, 'colleague');
    colleague.baseInventory = fams.baseInventory;
    await colleague.writeInventory({
      applications: [application('billing', 'runs'), application('mailer', 'runs'), application('audit', 'releases')],
    });
    await colleague.succeed('launch', 'audit', '--yes');
    expect((await colleague.succeed('launch', '--plan')).stdout).toContain('This inventory is an old one');
  });

  it('deploys from CI, whose nightly run notices new code and an uncommitted lock file', async () => {
    const runner = `key=$1 known=$2; cd "$3"; shift 3; program=("$1" "$2"); inventory=$4
fams-ops() { "\${program[@]}" "$@" -i "$inventory"; }
git init -q; cp "$known" known_hosts
export SSH_KEY=$(cat "$key") XDG_CACHE_HOME=\${XDG_CACHE_HOME:-~/.cache} HOME=$(mktemp -d -p "$PWD")`;
    const checkout = mkdtempSync(join(bed.dir, 'runner-'));
    const expectExit = async (event: string, expected: number, first = ''): Promise<string> => {
      const argv = ['bash', '-ec', [runner, first, CI_SCRIPT].join('\n'), 'bash', bed.keyFile, bed.knownHostsFile, checkout];
      const env = { GITHUB_EVENT_NAME: event, DB_PASSWORD: 'from-the-runner' };
      const { code, stdout, stderr } = await bed.operator([...argv, ...fams.textArgv()], { timeoutMs: 300_000, env });
      expect(code, stdout + stderr).toBe(expected);
      return stdout;
    };
    await declare({ ...application('billing', 'runs'), secretsEnv: { PASSWORD: 'DB_PASSWORD' } });
    await expectExit('push', 0);
    await expectExit('schedule', 0);
    build(2);
    await expectExit('schedule', 10);
    expect(await expectExit('pull_request', 1, 'touch app-billing.packages.lock.json')).toMatch(/applications: billing.*and commit/s);
  });

  it("needs no other application's host, but the one that it leaves", async () => {
    await bed.kill(2);
    await declare(application('billing', 'runs'), application('push', 'runs', 1));
    await fams.succeed('launch', 'push');
    await declare(application('billing', 'runs', 1), application('push', 'runs', 1), application('mailer', 'runs'));
    expect((await fams.fail(4, 'HOST_UNREACHABLE', 'launch', 'billing')).todo.join()).toContain('billing may still run there');
  });
});
