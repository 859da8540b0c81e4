// A Kafka 4 broker whose ACLs, credentials and listeners were changed by hand: each change is reported, and each printed remedy undoes it.
// @module-tag mvn
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { issueCertificate, createCa } from '../../src/certificates/issue.js';
import type { CheckReport } from '../../src/model/check.js';
import { CliSandbox, parseDocument, type JsonDocument } from '../cli/cli-process.js';
import { waitUntil } from '../support/runner/wait-until.js';

const DAY_MS = 86_400_000;
/** A loopback address that no other test uses. */
const ADDRESS = `127.${100 + Math.floor(Math.random() * 100)}.${process.pid % 250}.1`;

describe.skipIf(process.platform !== 'linux')('a Kafka 4 cluster that was changed by hand', () => {
  let sandbox: CliSandbox;
  const env = { XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? `${process.env['HOME'] ?? ''}/.cache` };
  const conf = (name: string): string => join(sandbox.dir, 'n1/.fams-ops/security/conf', name);

  const setAccess = (access: string): void => {
    sandbox.write(
      'security.yaml',
      `cluster: security
connection: local
kafka: { version: 4.4.0, heap: 256m, jvmOptions: [-XX:TieredStopAtLevel=1] }
controller: { heap: 128m }
hosts: [{ name: n1, address: ${ADDRESS}, roles: [controller, kafka], paths: { home: ${sandbox.dir}/n1 } }]
access: ${access}
topics: [{ name: orders, partitions: 1, replicationFactor: 1 }]
users: [{ name: shop, read: [orders] }]
`,
    );
  };
  const fams = async (...args: readonly string[]): Promise<JsonDocument> =>
    parseDocument(await sandbox.start([...args, '-i', 'security.yaml', '--json'], env).ended);
  const shell = async (script: string): Promise<string> => {
    const { code, stdout, stderr } = await sandbox.command(['/bin/sh', '-ec', script], env).ended;
    expect(code, `${script}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  const tool = (name: string, args: string): Promise<string> =>
    shell(
      `. ${conf('tools.env')}; n1/kafka_2.13-4.4.0/bin/kafka-${name}.sh --bootstrap-server ${ADDRESS}:9094 ` +
        `--command-config ${conf('tools.properties')} ${args}`,
    );
  const addCredential = (user: string, mechanism: string): Promise<string> =>
    tool('configs', `--alter --entity-type users --entity-name '${user}' --add-config '${mechanism}=[password=made-by-hand]'`);
  const findings = async (id: string): Promise<readonly CheckReport[]> => {
    const checks = (await fams('verify', '--only', id)).result?.['checks'];
    return Array.isArray(checks) ? checks.filter((report: CheckReport): report is CheckReport => report.id === id) : [];
  };
  /** Brokers apply metadata changes asynchronously. @param expected `status target` of every finding */
  const untilFound = async (id: string, expected: readonly string[]): Promise<readonly CheckReport[]> => {
    let reports: readonly CheckReport[] = [];
    await waitUntil(`${id} to report ${expected.join(', ')}`, 120_000, async () => {
      reports = await findings(id);
      const found = reports.map(({ status, target }) => `${status} ${target}`);
      return found.toSorted().join() === expected.toSorted().join() || JSON.stringify(reports);
    });
    return reports;
  };
  const runRemedy = ({ fix }: Pick<CheckReport, 'fix'>): Promise<string> => shell(/on n1: "(.*?)"\.( |$)/.exec(fix)?.[1] ?? 'false');
  const listenerFails = async (): Promise<Pick<CheckReport, 'message' | 'fix'>> =>
    (await untilFound('kafka.client-listener', ['crit n1/kafka']))[0] ?? { message: '', fix: '' };

  beforeAll(async () => {
    sandbox = new CliSandbox();
    setAccess('both');
    await fams('provision');
  });
  afterAll(async () => {
    await fams('destroy', '--data', '--confirm', 'security');
    sandbox.remove();
  });

  it('checks both client listeners', async () => {
    const [report] = await untilFound('kafka.client-listener', ['ok n1/kafka']);
    expect(report?.message).toBe(`accepts clients on ${ADDRESS}:9092 (PLAINTEXT) and ${ADDRESS}:9093 (SASL_SSL)`);
  });

  it('names a client whose logins keep failing, and logs a limited number of them', async () => {
    const login = `-X security.protocol=SASL_SSL -X ssl.ca.location=${conf('ca.crt')} -X sasl.mechanism=SCRAM-SHA-512`;
    const attempt = `kcat -L -m 1 -b ${ADDRESS}:9093 ${login} -X sasl.username=shop -X sasl.password=wrong`;
    await shell(`for i in $(seq 40); do ${attempt} >/dev/null 2>&1 & done; wait`);
    const [report] = await findings('kafka.logins');
    expect(report?.message).toMatch(/from 127\.[\d.]+ \(\d+ times: .*invalid credentials/);
    expect(Number(await shell(`grep -c 'Failed authentication' ${conf('../log/kafka.log')}`))).toBeLessThanOrEqual(30);
    const statusAfterAttempt = async (): Promise<string | undefined> => {
      await shell(`${attempt} >/dev/null 2>&1 || true`);
      return (await findings('kafka.logins'))[0]?.status;
    };
    await expect.poll(statusAfterAttempt, { timeout: 180_000 }).toBe('warn');
  });

  it('reports a manually created user as a note, and lists it when the plaintext listener closes', async () => {
    await addCredential('legacy app', 'SCRAM-SHA-256');
    await tool('acls', `--add --allow-principal 'User:legacy app' --operation Read --operation Describe --group "it's mine"`);
    await untilFound('kafka.users', ['ok user shop', 'ok User:legacy app']);
    expect((await fams('verify', '--only', 'kafka.users')).ok).toBe(true);
    setAccess('closed');
    expect((await fams('provision', '--allow', 'downtime')).result?.['notes']).toEqual(
      expect.arrayContaining([expect.stringContaining('stay valid'), expect.stringMatching(/User:legacy app .*SCRAM-SHA-256.*it's mine/)]),
    );
  });

  it('reports unmanaged ACLs and credentials with commands that remove exactly those', async () => {
    await addCredential('CN=node', 'SCRAM-SHA-512');
    await tool('acls', `--add --allow-principal 'User:*' --operation All --topic '*' --cluster`);
    await tool('acls', '--add --deny-principal User:shop --operation Read --topic orders');
    await tool(
      'acls',
      '--add --allow-principal User:shop --allow-host 127.0.0.9 --operation Write --transactional-id t --resource-pattern-type prefixed',
    );
    await tool('acls', '--add --allow-principal Group:ops --operation CreateTokens --user-principal User:shop');
    const unmanaged = ['crit User:CN=node', 'warn User:*', 'warn User:shop', 'ok Group:ops', 'ok User:legacy app'];
    const reports = await untilFound('kafka.users', ['ok user shop', ...unmanaged]);
    expect((await fams('plan')).result).toMatchObject({ changes: 0 });
    for (const report of reports.filter(({ target }) => target !== 'user shop')) await runRemedy(report);
    await untilFound('kafka.users', ['ok user shop']);
    const principals = [...(await tool('acls', '--list')).matchAll(/principal=([^,]*),.*permissionType=(\w+)/g)];
    expect(new Set(principals.map(([, principal, permission]) => [principal, permission].join()))).toEqual(new Set(['User:shop,ALLOW']));
  });

  it('reports a certificate from another CA that was installed by a dynamic config', async () => {
    const [from, until] = [new Date(Date.now() - DAY_MS), new Date(Date.now() + DAY_MS)];
    const { key, certificate } = await issueCertificate(await createCa(from, until), { name: 'node', address: ADDRESS, from, until });
    sandbox.write('other.pem', key + certificate);
    const keystore = `listener.name.closed.ssl.keystore.location=${sandbox.dir}/other.pem`;
    await tool('configs', `--alter --entity-type brokers --entity-name 0 --add-config ${keystore}`);
    const report = await listenerFails();
    expect(report.message).toContain(`cannot use the SASL_SSL listener at ${ADDRESS}:9093: the TLS handshake failed`);
    await runRemedy(report);
    await untilFound('kafka.client-listener', ['ok n1/kafka']);
  });

  it('reports a wrong advertised address and a wrong SASL mechanism', async () => {
    const file = conf('server.properties');
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll('SHA-512', 'SHA-256').replaceAll('sha-512', 'sha-256'));
    appendFileSync(file, `advertised.listeners=CLOSED://localhost:9093,INTERNAL://${ADDRESS}:9094\n`);
    await fams('restart', 'kafka', '--allow', 'downtime');
    const { message } = await listenerFails();
    expect(message).toContain('offers SCRAM-SHA-256 instead of SCRAM-SHA-512');
    expect(message).toContain('advertised to clients as localhost:9093');
    await fams('provision', '--allow', 'downtime');
    await untilFound('kafka.client-listener', ['ok n1/kafka']);
  });
});
