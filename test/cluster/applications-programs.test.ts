// confluent-kafka, kafkajs and Spring Boot as applications on a host without Spark. kcat judges what they have copied.
import { expect, it } from 'vitest';
import {
  buildOldProducer,
  buildSpringConsumer,
  MAILER,
  PROGRAMS_INVENTORY,
  PROGRAMS_USER,
  PYTHON_CONSUMER,
  writeNodeConsumer,
  writePythonConsumer,
} from '../support/applications/programs.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { BASE } from '../support/faults/faults.js';

const POLL = { timeout: 180_000, interval: 2000 };
const CRASHES = ['host.service', 'kafka.lag'];
const ONE_BROKER = ['--allow', 'downtime', '--allow', 'quorum', '--allow', 'min-isr'];
const mailer = { ...MAILER, restart: 'always' as const, secretsEnv: { PASSWORD: 'MAIL_PASSWORD' } };
const push = {
  name: 'push',
  type: 'command' as const,
  file: 'push',
  command: ['node', 'index.js'],
  env: { BROKERS: '${FAMS_OPS_KAFKA_BROKERS}' },
  user: 'etl',
};
const unconfigured = { name: 'billing', type: 'java' as const, file: 'billing/target/billing.jar', memory: '128m', user: 'etl' };
const billing = { ...unconfigured, env: { SPRING_CONFIG_ADDITIONAL_LOCATION: '${FAMS_OPS_KAFKA_SPRING}' } };
const ALL = ['mailer', 'push', 'billing'] as const;

describeCluster(
  'plain programs',
  { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory: PROGRAMS_INVENTORY, timeout: 900_000 },
  ({ bed, fams, kcat, faults }) => {
    const groups = ['etl', 'etl-*'];
    const declare = (...applications: NonNullable<TestInventory['applications']>): Promise<void> =>
      fams.writeInventory({ applications, users: [{ ...PROGRAMS_USER, groups }] });
    const logOf = (name: string): Promise<string> => faults.run(1, ['cat', `${BASE}/log/app-${name}.log`]);
    const programs = async (): Promise<readonly string[]> =>
      (await faults.commands(1)).filter((line) => /consumer\.py|index\.js|billing\.jar/.test(line));
    const problemsOf = async (id: string): Promise<readonly unknown[]> =>
      (await fams.run('verify', '--only', id)).result.checks
        .filter(({ status }) => !['ok', 'skip'].includes(status))
        .map(({ value }) => value);
    let orders = 0;
    async function expectCopies(names: readonly string[]): Promise<void> {
      await kcat.produce('orders', [String((orders += 1))]);
      const expected = names.flatMap((name) => Array.from({ length: orders }, (_, i) => `${name} ${i + 1}`));
      await expect.poll(() => kcat.consume('copies'), POLL).toEqual(expect.arrayContaining(expected));
    }

    it('launch and verify say that a program connects without TLS', async () => {
      await writePythonConsumer(fams);
      writeBesideInventory(fams, MAILER.file, PYTHON_CONSUMER.replace(/json\.load.*/, `{"bootstrap.servers": "${bed.address(1)}:9093"}`));
      fams.env = { MAIL_PASSWORD: 'hunter-42' };
      await declare(mailer);
      const { what, todo } = await fams.fail(1, 'SERVICE_FAILED', 'launch');
      expect([what, ...todo].join()).toMatch(/without TLS.*FAMS_OPS_KAFKA_CONFIG/s);
      expect(await problemsOf('application.access')).toEqual(['no-tls']);
    });

    it('an old client is named, and works after the printed fix', async () => {
      await writePythonConsumer(fams);
      const old = '"api.version.request": False, "broker.version.fallback": "0.9.0"';
      writeBesideInventory(fams, MAILER.file, PYTHON_CONSUMER.replace('name = ', `kafka.update({${old}})\nname = `));
      fams.env = { MAIL_PASSWORD: 'hunter-42' };
      await declare(mailer);
      const { what, todo } = await fams.fail(1, 'SERVICE_FAILED', 'launch');
      expect([what, ...todo].join()).toMatch(/no longer supports.*2\.1 or later/s);
      writeBesideInventory(fams, MAILER.file, PYTHON_CONSUMER);
      await fams.succeed('launch');
      await expectCopies(['mailer']);
    });

    it('an old client in Java gets its key in the properties', async () => {
      await buildOldProducer(fams);
      await declare(mailer, { name: 'old', type: 'java', file: 'old.jar', memory: '64m', user: 'etl' });
      await fams.succeed('launch', 'old');
      await expect.poll(() => kcat.consume('copies'), POLL).toContain('inline true');
      await declare(mailer);
      await fams.succeed('launch', 'old', '--yes');
    });

    it('Python and Node.js run without Spark, each with at most 100 MB of supervision', async () => {
      writeBesideInventory(fams, MAILER.file, PYTHON_CONSUMER);
      writeNodeConsumer(fams);
      const ssh = `ssh -i ${bed.keyFile} -o UserKnownHostsFile=${bed.knownHostsFile} fams@${bed.address(1)}`;
      await bed.operator(['sh', '-c', `${ssh} 'cat >/tmp/node' <"$0"`, process.execPath]);
      await faults.root(1, ['install', '/tmp/node', '/usr/local/bin/node']);
      await declare(mailer, push);
      await fams.succeed('launch');
      await expectCopies(['mailer', 'push']);
      expect(await faults.run(1, ['find', '/home/fams', '-name', 'spark-core*'])).toBe('');
      expect(await logOf('mailer')).toContain('password: ***');
      const status = await faults.run(1, ['cat', `/proc/${await faults.pidOf(1, 'app-mailer')}/status`]);
      expect(Number(/^VmRSS:\s*(\d+)/m.exec(status)?.[1])).toBeLessThan(90_000);
    });

    it('an unedited Spring Boot jar runs after the printed fixes', async () => {
      await buildSpringConsumer(fams);
      await declare(mailer, push, unconfigured);
      const first = await fams.fail(1, 'SERVICE_FAILED', 'launch');
      expect([first.what, ...first.todo].join()).toMatch(/:9092.*SPRING_CONFIG_ADDITIONAL_LOCATION: '\$\{FAMS_OPS_KAFKA_SPRING\}'/s);
      await declare(mailer, push, billing);
      const fix = (await fams.fail(1, 'SERVICE_FAILED', 'launch')).todo.join();
      expect(fix).toMatch(/In the user etl, add 'invoices' to groups.*"fams-ops provision" and "fams-ops (launch|restart billing)"/);
      groups.push('invoices');
      await declare(mailer, push, billing);
      await fams.succeed('provision');
      // Spring exits with 0 after the denial, and launch does not start an application that has finished.
      if (fix.includes('restart billing')) await fams.succeedDespite(CRASHES, 'restart', 'billing');
      await fams.succeedDespite(CRASHES, 'launch');
      await expectCopies(ALL);
    });

    it('a killed launcher leaves no second copy', async () => {
      for (const name of ALL) await faults.signal(1, `app-${name}`, 'KILL');
      await expect.poll(() => problemsOf('application.state'), POLL).toEqual([]);
      await expectCopies(ALL);
      expect(await programs()).toHaveLength(ALL.length);
    });

    it('a bad update is rolled back, also one that exits with 0 or that the brokers refuse', async () => {
      for (const [code, cause] of [
        ['import missing', "No module named 'missing'"],
        ['print("database error")', 'database error'],
        [PYTHON_CONSUMER.replace('sys.argv[1]', '"foreign"'), "group 'foreign'"],
      ] as const) {
        writeBesideInventory(fams, MAILER.file, code);
        expect((await fams.fail(1, 'SERVICE_FAILED', 'launch')).what).toMatch(new RegExp(`(?=.*previous version).*${cause}`));
        await expectCopies(ALL);
      }
      writeBesideInventory(fams, MAILER.file, PYTHON_CONSUMER);
      await fams.succeedDespite(CRASHES, 'launch');
    });

    it('they work through a rotation of the CA', async () => {
      await fams.run('provision', '--new-certificates', '--yes', ...ONE_BROKER);
      await clientCertificate(bed);
      await expectCopies(ALL);
      await fams.succeedDespite([...CRASHES, 'host.config'], 'launch');
      await fams.succeedDespite(CRASHES, 'provision', ...ONE_BROKER);
      await clientCertificate(bed);
      await expectCopies(ALL);
    });

    it('a stop reaches the finally of Python, and leaves no process', async () => {
      await fams.succeed('stop', ...ALL);
      expect(await logOf('mailer')).toMatch(/stopping the application\n\S+Z closed\s*$/);
      expect(await programs()).toEqual([]);
    });

    it('the lag between two runs is no finding, and a restart starts no run', async () => {
      await declare({ ...MAILER, name: 'report', args: ['etl-report', 'once'], every: '1h' });
      await fams.succeedDespite(CRASHES, 'launch', '--yes');
      await expect.poll(async () => (await fams.run('applications')).result.applications, POLL).toMatchObject([{ state: 'waiting' }]);
      await kcat.produce('orders', [String((orders += 1))]);
      await fams.succeed('restart', 'report');
      const { checks } = (await fams.run('verify', '--only', 'kafka.lag')).result;
      expect(checks.find(({ target }) => target === 'etl-report/orders')).toMatchObject({ status: 'ok', value: 1 });
      expect((await logOf('report')).match(/^\S+Z closed$/gm)).toHaveLength(1);
    });
  },
);

/** The directory is a lock. The child leaves both the session and the environment. */
const JOB = `#!/bin/sh
(env -i setsid sleep 900 &)
mkdir running || echo overlap >>runs
trap 'rmdir running' EXIT
trap 'exit 143' TERM
echo "$1" >>runs
while [ -e hang ]; do sleep 1; done
[ ! -e fail ] || { echo 'error: no database' && exit 4; }
`;

describeCluster(
  'a scheduled command on Kafka 0.8.2.1',
  { hosts: 1, inventory: { streaming: false }, timeout: 600_000 },
  ({ bed, fams, faults }) => {
    const work = `${BASE}/spark/applications/job`;
    const finding = async () =>
      (await fams.run('verify', '--only', 'application.state')).result.checks.find(({ target }) => target.endsWith('/app-job'));

    it('runs again and again, never twice at once, and an overdue or failed run is a finding', async () => {
      writeBesideInventory(fams, 'job.sh', JOB);
      await fams.writeInventory({
        applications: [{ name: 'job', type: 'command', file: 'job.sh', args: ["it's ${FAMS_OPS_KAFKA_BROKERS} $HOME"], every: '8s' }],
        verify: { 'application.state': { overdueSeconds: 10 } },
      });
      await fams.bundle();
      await fams.succeed('launch');
      await faults.run(1, ['touch', `${work}/hang`]);
      await expect.poll(finding, POLL).toMatchObject({ value: 'overdue' });
      expect((await fams.run('verify', '--only', 'application.state')).result.impact.headline).toMatch(/application job is (late|stalled)/);
      await fams.succeed('restart', 'job');
      await expect.poll(async () => (await finding())?.message, POLL).toContain('was started again');
      await faults.run(1, ['mv', `${work}/hang`, `${work}/fail`]);
      await expect.poll(finding, POLL).toMatchObject({ status: 'crit', value: 'run-failed' });
      expect((await fams.fail(1, 'SERVICE_FAILED', 'launch')).what).toContain('no database');
      await faults.run(1, ['rm', `${work}/fail`]);
      await fams.healthy();
      expect((await faults.commands(1)).filter((line) => line.includes('sleep 900')).length).toBeLessThan(2);
      expect(new Set((await faults.run(1, ['cat', `${work}/runs`])).trim().split('\n'))).toEqual(
        new Set([`it's ${bed.address(1)}:9092 $HOME`]),
      );
    });

    it('asks before an update replaces an uploaded file that the program has changed', async () => {
      writeBesideInventory(fams, 'counter/count.sh', 'echo run >>state.txt');
      writeBesideInventory(fams, 'counter/state.txt', '');
      await fams.writeInventory({ applications: [{ name: 'job', type: 'command', file: 'counter', command: ['sh', 'count.sh'] }] });
      await fams.succeedDespite(['host.bundle'], 'launch');
      writeBesideInventory(fams, 'counter/count.sh', 'echo update >>state.txt');
      expect(JSON.stringify(await fams.fail(2, 'QUESTION_UNANSWERED', 'launch'))).toContain('has changed state.txt');
      await faults.run(1, ['sh', '-c', 'cp "$0" "$0.new" && mv "$0.new" "$0"', `${work}/state.txt`]);
      await fams.succeed('launch', '--yes');
      expect(await faults.run(1, ['cat', `${work}/state.txt`])).toMatch(/^run\nupdate/);
    });

    it('reports the update of a lasting program that exits with 0 at once, until it is meant to end', async () => {
      const job = { name: 'job', type: 'command' as const, file: 'job.sh' };
      writeBesideInventory(fams, job.file, '#!/bin/sh\nsleep 600\n');
      await fams.writeInventory({ applications: [job] });
      await fams.succeed('launch', '--yes');
      const findProof = ['find', BASE, '-path', '*/app-job.versions/*', '-name', 'proven', '-newer', `${work}/state.txt`];
      await expect.poll(() => faults.run(1, findProof), POLL).not.toBe('');
      writeBesideInventory(fams, job.file, '#!/bin/sh\necho wrong password\n');
      expect((await fams.run('launch')).code).not.toBe(0);
      expect(await finding()).toMatchObject({ status: 'warn', value: 'ended' });
      await fams.writeInventory({ applications: [{ ...job, restart: 'on-failure' }] });
      await fams.succeed('launch');
      await fams.healthy();
    });

    async function launchScript(command: string, text: string, keys: { every?: string } = {}): Promise<void> {
      writeBesideInventory(fams, `scripts/${command}`, text);
      await fams.writeInventory({ applications: [{ name: 'job', type: 'command', file: 'scripts', command: ['sh', command], ...keys }] });
      await fams.succeedDespite(['application.state'], 'launch', '--yes');
    }

    it('reports a loop whose command keeps failing, until that is fixed', async () => {
      await launchScript('loop.sh', `while :; do sh -c '[ ! -e broken ] || { echo "KeyError: 1"; exit 1; }; echo done'; sleep 1; done\n`);
      await faults.run(1, ['touch', `${work}/broken`]);
      await expect.poll(finding, POLL).toMatchObject({ status: 'crit', value: 'run-failed' });
      await faults.run(1, ['rm', `${work}/broken`]);
      await fams.healthy();
    });

    it('reports a file that an update has begun anew, and continues it after the remedy', async () => {
      const counter = 'while :; do printf . >>"$(dirname "$(readlink -f "$0")")/tally.db"; sleep 1; done\n';
      const code = `${BASE}/run/app-job.current/code`;
      await launchScript('count.sh', counter);
      await launchScript('app/count.sh', counter);
      await expect.poll(finding, POLL).toMatchObject({ status: 'warn', value: 'without-file' });
      await fams.succeed('stop', 'job');
      await faults.run(1, ['mv', `${code}/tally.db`, `${code}/app/tally.db`]);
      await fams.succeed('launch');
    });

    it('reports a file in /tmp that has gone while it was stopped', async () => {
      await launchScript('tmp.sh', 'while :; do printf . >>/tmp/seen.db; sleep 1; done\n');
      await fams.succeed('stop', 'job');
      await faults.run(1, ['rm', '/tmp/seen.db']);
      await fams.run('start', 'job');
      await expect.poll(finding, POLL).toMatchObject({ status: 'warn', value: 'without-file' });
      await faults.run(1, ['rm', `${BASE}/run/app-job.lost-file`]);
      await fams.healthy();
    });

    it('reports a scheduled script that hides a crash, or that loses a file in the home directory', async () => {
      const script = 'printf . >>~/mark.db; [ ! -e broken ] || no-such-step; seq 9\n';
      await launchScript('step.sh', script, { every: '8s' });
      await faults.run(1, ['touch', `${work}/broken`]);
      await expect.poll(finding, POLL).toMatchObject({ status: 'warn', value: 'run-failed' });
      await faults.run(1, ['rm', `${work}/broken`]);
      await fams.healthy();
      await fams.succeed('stop', 'job');
      await faults.run(1, ['sh', '-c', 'rm ~/mark.db']);
      await fams.run('start', 'job');
      await expect.poll(finding, POLL).toMatchObject({ status: 'warn', value: 'without-file' });
    });
  },
);
