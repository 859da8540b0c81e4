// SASL/SCRAM users: each kind of client authenticates with the file from client-config and has exactly the access that the inventory
// grants.
// @module-tag mvn
import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectDocumented } from '../cli/documented.js';
import { manualBlocks } from '../support/manual/manual-page.js';
import { CLI_PATH, CliSandbox, parseDocument, type JsonDocument, type CliResult } from '../cli/cli-process.js';
import { CLIENTS, EXTENSIONS, KAFKAJS, KAFKAJS_TICKS, PYTHON, TICKERS } from '../support/clients/login-scripts.js';
import { waitUntil } from '../support/runner/wait-until.js';
import type { CheckReport } from '../../src/model/check.js';

const MODULES = fileURLToPath(new URL('../../node_modules', import.meta.url));
const PYTHON_CLIENT = 'confluent-kafka==2.16.2';
/** A loopback address that no other test uses. */
const ADDRESS = `127.${100 + Math.floor(Math.random() * 100)}.${process.pid % 250}.1`;

/** The default is an hour. kafkajs logs in again 10 s before the end. */
const SESSION_MS = 12_000;

const inventory = (dir: string, users: string): string => `cluster: users
connection: local
kafka: { version: 4.4.0, heap: 256m, jvmOptions: [-XX:TieredStopAtLevel=1], config: { connections.max.reauth.ms: ${SESSION_MS} } }
controller: { heap: 128m }
hosts: [{ name: n1, address: ${ADDRESS}, paths: { home: ${dir}/n1 } }]
topics:
  - { name: orders, partitions: 1, replicationFactor: 1 }
  - { name: secrets, partitions: 1, replicationFactor: 1 }
  - { name: ticks, partitions: 1, replicationFactor: 1 }
users:
${users}`;
const REPORT = '  - { name: report, read: [secrets] }\n';
const BOTH = `  - { name: shop, read: ['ord*'], write: [orders] }\n${REPORT}`;

describe.skipIf(process.platform !== 'linux')('users with access: closed', () => {
  let sandbox: CliSandbox;
  let env: NodeJS.ProcessEnv;
  let brokers = '';
  const missing: Record<string, string> = {};

  const fams = async (...args: readonly string[]): Promise<JsonDocument & { readonly said: string }> => {
    const ended = await sandbox.start([...args, '-i', 'users.yaml', '--json'], env).ended;
    return { ...parseDocument(ended), said: ended.stdout + ended.stderr };
  };
  /** Returns the status that `verify` reports for each user. */
  const userStatuses = async (): Promise<readonly string[]> => {
    const { result, said } = await fams('verify', '--only', 'kafka.users');
    const checks = result?.['checks'];
    if (!Array.isArray(checks)) throw new Error(said);
    return checks.flatMap(({ id, status, target }: CheckReport) => (id === 'kafka.users' ? [`${status}: ${target}`] : []));
  };
  const passwordIn = (file: string): string =>
    /[A-Za-z0-9_-]{32}(?=["';\n])/.exec(readFileSync(join(sandbox.dir, file), 'utf8'))?.[0] ?? '';
  const use = (format: string, file: string, topic: string, text: string): Promise<CliResult> => {
    const variables = {
      FILE: join(sandbox.dir, file),
      TOPIC: topic,
      TEXT: text,
      BROKERS: brokers,
      KAFKA: join(sandbox.dir, 'n1/kafka_2.13-4.4.0'),
    };
    return sandbox.command(['/bin/bash', '-c', CLIENTS[format] ?? ''], { ...env, ...variables }).ended;
  };

  beforeAll(async () => {
    sandbox = new CliSandbox();
    sandbox.write('kafkajs.cjs', KAFKAJS);
    sandbox.write('python.py', PYTHON);
    sandbox.write('users.yaml', inventory(sandbox.dir, BOTH));
    env = { XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? `${process.env['HOME'] ?? ''}/.cache`, NODE_PATH: MODULES };
    const pip = await sandbox.shell(`python3 -m pip install --quiet --target python '${PYTHON_CLIENT}' 2>&1`);
    if (pip.code !== 0) missing['python'] = `confluent-kafka cannot be installed here: ${pip.stdout.slice(-200)}`;
    env['PYTHONPATH'] = join(sandbox.dir, 'python');
    // Debian 12's librdkafka is older than 2.6.1 and fails to authenticate, so kcat uses the one from the Python client.
    const library =
      pip.code === 0
        ? readdirSync(join(sandbox.dir, 'python/confluent_kafka.libs')).find((name) => name.startsWith('librdkafka'))
        : undefined;
    if (library !== undefined) symlinkSync(join(sandbox.dir, 'python/confluent_kafka.libs', library), join(sandbox.dir, 'librdkafka.so.1'));
    env['LD_LIBRARY_PATH'] = sandbox.dir;
    if ((await sandbox.shell('command -v kcat')).code !== 0) missing['kcat'] = 'kcat is not installed';
    else if (library === undefined) missing['kcat'] = 'librdkafka 2.6.1 or later is not available';
    // On a busy machine, the checks of the first run may time out.
    await fams('provision');
    const provisioned = await fams('provision');
    expect(provisioned.ok, provisioned.said).toBe(true);
    ({ brokers } = provisioned.result?.['clients'] as { readonly brokers: string });
  });
  afterAll(async () => {
    await fams('destroy', '--data', '--confirm', 'users');
    sandbox.remove();
  });

  it('have no pending changes after provision', async () => {
    expect((await fams('plan')).result).toMatchObject({ changes: 0, notes: [] });
  });

  it('get a password once, and a new one only with --new-password', async () => {
    const first = await fams('client-config', '--user', 'report', '--output', 'report.properties');
    expect(first.ok, first.said).toBe(true);
    expectDocumented('client-config', { ...first.result, authorities: 'those of the file' });
    const password = passwordIn('report.properties');
    expect(password).toHaveLength(32);
    const second = await fams('client-config', '--user', 'report', '--output', 'report.properties');
    expect(second.error).toMatchObject({
      code: 'RISK_REFUSED',
      todo: [expect.stringContaining('--new-password'), expect.stringContaining('--keep-password')],
    });
    // The password must stay unchanged if the output file cannot be written.
    const third = await fams('client-config', '--user', 'report', '--output', 'users.yaml', '--new-password');
    expect(third.error?.code).toBe('OUTPUT_FAILED');
    expect([first, second, third].filter(({ said }) => said.includes(password))).toEqual([]);
    expect(passwordIn('report.properties')).toBe(password);
  });

  it.for(Object.keys(CLIENTS))('%s can produce and consume only where the ACLs allow it', async (format, { skip }) => {
    const file = `shop.${EXTENSIONS[format] ?? format}`;
    const written = await fams('client-config', '--user', 'shop', '--format', format, '--output', file, '--new-password');
    expect(written.ok, written.said).toBe(true);
    if (missing[format] !== undefined) skip(missing[format]);
    const good = await use(format, file, 'orders', `from ${format}`);
    expect([good.code, good.stdout], good.stderr).toEqual([0, expect.stringContaining(`from ${format}`)]);
    const refused = await use(format, file, 'secrets', 'x');
    expect([refused.code === 0, refused.stdout + refused.stderr]).toEqual([false, expect.stringMatching(/authoriz/i)]);
    const settings = readFileSync(join(sandbox.dir, file), 'utf8');
    sandbox.write(`other-${file}`, settings.replace(passwordIn(file), passwordIn('report.properties')));
    const wrongPassword = await use(format, `other-${file}`, 'orders', 'x');
    expect([wrongPassword.code === 0, wrongPassword.stdout + wrongPassword.stderr]).toEqual([false, expect.stringMatching(/authenticat/i)]);
  });

  it("can connect with the manual's settings for any other client", { tags: ['jq'] }, async ({ skip }) => {
    if (missing['kcat'] !== undefined) skip(missing['kcat']);
    const block = manualBlocks('access.md', 'sh', 'Client configuration').find((one) => one.includes('ca.pem\nkcat')) ?? 'false';
    const script = `set -e; fams-ops() { "$NODE" "$CLI" "$@" -i users.yaml; }\n${block}`;
    const variables = { NODE: process.execPath, CLI: CLI_PATH, BROKERS: brokers, PASSWORD: passwordIn('shop.kcat') };
    const { code, stdout, stderr } = await sandbox.command(['/bin/bash', '-c', script], { ...env, ...variables }).ended;
    expect([code, stdout], stderr).toEqual([0, expect.stringContaining('topic "orders"')]);
  });

  it("with describe see lag and configs with Kafka's tools, but can neither read records nor move offsets", async () => {
    sandbox.write('users.yaml', inventory(sandbox.dir, `${BOTH}  - { name: lag, describe: true }\n`));
    expect((await fams('provision')).result).toMatchObject({ changes: 1 });
    const written = await fams('client-config', '--user', 'lag');
    expect(written.ok, written.said).toBe(true);
    expect(await userStatuses()).toEqual(expect.arrayContaining(['ok: user lag']));
    const tool = async (name: string, args: string): Promise<string> => {
      const script = join(sandbox.dir, `n1/kafka_2.13-4.4.0/bin/kafka-${name}.sh`);
      const command = [script, '--bootstrap-server', brokers, '--command-config', 'lag.properties', ...args.split(' ')];
      const { stdout, stderr } = await sandbox.command(command, { KAFKA_OPTS: '-XX:TieredStopAtLevel=1' }).ended;
      return stdout + stderr;
    };
    const offsets = async (): Promise<string | undefined> =>
      /^shop +orders +0 +(\d+) +\d+ +\d+ /m.exec(await tool('consumer-groups', '--describe --group shop'))?.[1];
    expect(await offsets()).toBe('1');
    expect(await tool('configs', '--describe --all --entity-type brokers')).toContain('log.retention.hours=168');
    expect(await tool('configs', '--describe --all --topic secrets')).toContain('retention.ms=604800000');
    expect(await tool('configs', '--describe --all --group shop')).toContain('consumer.session.timeout.ms=');
    const consumed = await tool('console-consumer', '--topic orders --partition 0 --offset earliest --timeout-ms 60000 --max-messages 1');
    expect(consumed).toMatch(/AuthorizationException.*Processed a total of 0 messages/s);
    expect(await tool('consumer-groups', '--group shop --topic orders --reset-offsets --to-earliest --execute')).toMatch(/authoriz/i);
    expect(await offsets()).toBe('1');
    sandbox.write('users.yaml', inventory(sandbox.dir, BOTH));
    // The same earlier inventory would remove a colleague's user if it came from another checkout.
    sandbox.write('stale.yaml', inventory(sandbox.dir, BOTH));
    const stale = await sandbox.start(['provision', '--remove-user', 'lag', '-i', 'stale.yaml', '--json'], env).ended;
    expect(stale.stdout).toContain('QUESTION_UNANSWERED');
    expect((await fams('provision', '--remove-user', 'lag')).result).toMatchObject({ changes: 1 });
  });

  it('keep working across logins on an open connection, which ends once their password is replaced', async ({ skip }) => {
    if (missing['kcat'] !== undefined) skip(missing['kcat']);
    const formats = Object.keys(TICKERS);
    const fileOf = (format: string): string => `ticker-${format}.${EXTENSIONS[format] ?? format}`;
    const users = [...formats.map((format) => `{ name: ${format}, write: [ticks] }`), '{ name: judge, read: [ticks] }'];
    sandbox.write('users.yaml', inventory(sandbox.dir, BOTH + users.map((user) => `  - ${user}\n`).join('')));
    sandbox.write('ticks.cjs', KAFKAJS_TICKS);
    await fams('provision');
    await fams('client-config', '--user', 'judge', '--format', 'kcat');
    for (const format of formats) await fams('client-config', '--user', format, '--format', format, '--output', fileOf(format));
    const tickers = formats.map((format) => {
      const ticks = `n=0; until [ -e stop ]; do echo "${format} $((n += 1))"; sleep 0.25; done`;
      const variables = {
        FILE: join(sandbox.dir, fileOf(format)),
        TICKER: TICKERS[format],
        BROKERS: brokers,
        KAFKA: join(sandbox.dir, 'n1/kafka_2.13-4.4.0'),
      };
      return sandbox.command(['/bin/bash', '-c', `exec timeout 300 bash -c "$TICKER" 2>${format}.errors < <(${ticks})`], {
        ...env,
        ...variables,
      });
    });
    const errorsOf = (format: string): string => readFileSync(join(sandbox.dir, `${format}.errors`), 'utf8');
    const ticksOf = async (format: string): Promise<readonly number[]> => {
      const { stdout } = await sandbox.command(['/bin/sh', '-c', 'kcat -F judge.kcat -X fetch.wait.max.ms=1 -C -t ticks -e -q'], env).ended;
      return stdout.split('\n').flatMap((line) => (line.startsWith(format) ? Number(line.slice(format.length)) : []));
    };
    try {
      for (const format of formats) {
        await waitUntil(`${format} to outlast three sessions`, 180_000, async () => {
          const { length } = await ticksOf(format);
          return length * 250 > 3 * SESSION_MS || `${length} records; ${errorsOf(format)}`;
        });
        const ticks = await ticksOf(format);
        expect.soft([format, ticks, errorsOf(format)]).toEqual([format, ticks.map((_, i) => i + 1), '']);
      }
      for (const format of formats) await fams('client-config', '--user', format, '--output', `new-${format}`, '--new-password');
      for (const format of formats)
        await waitUntil(`${format} to be refused`, 90_000, () =>
          Promise.resolve(/authenticat|connections are down/i.test(errorsOf(format)) || errorsOf(format)),
        );
    } finally {
      sandbox.write('stop', '');
      // `timeout` passes the signal on to the whole client, which would go on retrying.
      for (const { child } of tickers) child.kill();
      await Promise.all(tickers.map(({ ended }) => ended));
    }
    sandbox.write('users.yaml', inventory(sandbox.dir, BOTH));
    await fams('provision', '--remove-user', [...formats, 'judge'].join(','), '--yes');
  });

  it('have their client config files ignored by git', { tags: ['git'] }, async () => {
    const { stdout } = await sandbox.shell('git init --quiet && git check-ignore report.properties shop.cjs users.yaml');
    expect(stdout).toBe('report.properties\nshop.cjs\n');
  });

  it('lose their ACLs when they leave the inventory, and their password with --remove-user', async () => {
    await fams('client-config', '--user', 'shop', '--format', 'kafkajs', '--output', 'shop.cjs', '--new-password');
    sandbox.write('users.yaml', inventory(sandbox.dir, REPORT));
    expect((await fams('provision')).result).toMatchObject({ changes: 1, notes: [expect.stringContaining('--remove-user shop')] });
    expect((await userStatuses()).toSorted()).toEqual(['ok: user report', 'ok: user shop']);
    const denied = await use('kafkajs', 'shop.cjs', 'orders', 'x');
    expect([denied.code === 0, denied.stdout + denied.stderr]).toEqual([false, expect.stringMatching(/authoriz/i)]);
    const removed = await fams('provision', '--remove-user', 'shop', '--yes');
    expect(removed.result, removed.said).toMatchObject({ changes: 1, notes: [] });
    expect(await userStatuses()).toEqual(['ok: user report']);
    const refused = await use('kafkajs', 'shop.cjs', 'orders', 'x');
    expect([refused.code === 0, refused.stdout + refused.stderr]).toEqual([false, expect.stringMatching(/authenticat/i)]);
  });

  it('lose their ACLs when they leave the inventory, except those that they had before they were in it', async () => {
    const conf = join(sandbox.dir, 'n1/.fams-ops/users/conf');
    const stores = `ssl.keystore.type=PEM\nssl.keystore.location=${conf}/node.pem\nssl.truststore.type=PEM\nssl.truststore.location=${conf}/ca.crt`;
    const config = [
      '--bootstrap-server',
      `${ADDRESS}:9094`,
      '--command-config',
      sandbox.write('admin', `security.protocol=SSL\n${stores}`),
    ];
    const acls = async (args: string): Promise<string> => {
      const command = [join(sandbox.dir, 'n1/kafka_2.13-4.4.0/bin/kafka-acls.sh'), ...config, ...args.split(' ')];
      const { code, stdout, stderr } = await sandbox.command(command, { KAFKA_OPTS: '-XX:TieredStopAtLevel=1' }).ended;
      expect(code, stdout + stderr).toBe(0);
      return stdout;
    };
    await acls('--add --allow-principal User:legacy --operation Read --topic secrets');
    const before = await acls('--list --principal User:legacy');
    sandbox.write('users.yaml', inventory(sandbox.dir, `${REPORT}  - { name: legacy, write: [orders] }\n`));
    expect((await fams('provision')).result).toMatchObject({ changes: 1 });
    expect((await fams('plan')).result).toMatchObject({ changes: 0 });
    expect(await acls('--list --principal User:legacy')).toContain('host=*, operation=WRITE');
    sandbox.write('users.yaml', inventory(sandbox.dir, REPORT));
    expect((await fams('provision')).result).toMatchObject({ changes: 1 });
    expect(await acls('--list --principal User:legacy')).toBe(before);
  });

  it('have their passwords only in their client config files', () => {
    const files = readdirSync(sandbox.dir, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const password = passwordIn('report.properties');
    const leaking = files.filter(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1').includes(password));
    expect(leaking.map(({ name }) => name).filter((name) => !name.startsWith('other-'))).toEqual(['report.properties']);
  });
});
