// Expired Kafka 4 certificates, as after ten years without running fams-ops: diagnosis and recovery.
// @module-tag mvn
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { issueCertificate } from '../../src/certificates/issue.js';
import { certificatesIn, isoDate, privateKeyIn } from '../../src/certificates/parse.js';
import { CliSandbox, parseDocument, type CliResult } from '../cli/cli-process.js';

const ADDRESSES = [1, 2, 3].map((n) => `127.0.113.${n}`);
const DAY_MS = 86_400_000;

describe.skipIf(process.platform !== 'linux')('expired certificates', () => {
  const sandbox = new CliSandbox();
  const root = mkdtempSync(join(homedir(), '.fams-ended-'));
  const env = {
    HOME: homedir(),
    XDG_STATE_HOME: join(root, 'state'),
    XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
  };
  const run = (...args: readonly string[]): Promise<CliResult> => sandbox.start([...args, '-i', 'trial.yaml'], env).ended;
  const succeeds = async (...args: readonly string[]): Promise<Readonly<Record<string, unknown>>> => {
    const ended = await run(...args, '--json');
    expect(ended.code, ended.stderr + ended.stdout).toBe(0);
    return parseDocument(ended).result ?? {};
  };

  beforeAll(async () => {
    for (const node of [1, 2, 3]) mkdirSync(join(root, `n${node}`));
    const hosts = ADDRESSES.map((address, i) => {
      const name = `n${i + 1}`;
      return `  - { name: ${name}, address: ${address}, paths: { home: ${root}/${name} } }`;
    });
    const kafka =
      'kafka: { version: 4.4.0, heap: 256m, jvmOptions: [-XX:TieredStopAtLevel=1], config: { offsets.topic.num.partitions: 3 } }';
    sandbox.write(
      'trial.yaml',
      `${['cluster: trial', 'connection: local', kafka, 'topics: [{ name: orders }]', 'hosts:', ...hosts].join('\n')}\n`,
    );
    await succeeds('provision');
  });
  afterAll(async () => {
    await run('destroy', '--data', '--confirm', 'trial', '--json');
    rmSync(root, { recursive: true, force: true });
    sandbox.remove();
  });

  /** Replaces the node's certificates with ones that expired yesterday, and updates the expiry date in its config and run files. */
  async function expireCertificates(node: number): Promise<void> {
    const base = join(root, `n${node}`, '.fams-ops/trial');
    const read = (file: string): string => readFileSync(join(base, file), 'utf8');
    const ca = { certificate: certificatesIn(read('conf/ca.crt'))[0] ?? '', key: privateKeyIn(read('conf/authority.pem')) ?? '' };
    const [from, until] = [new Date(Date.now() - 3 * DAY_MS), new Date(Date.now() - DAY_MS)];
    for (const name of ['node', 'fams-ops']) {
      const address = name === 'node' ? (ADDRESSES[node - 1] ?? null) : null;
      const { certificate, key } = await issueCertificate(ca, { name, address, from, until });
      writeFileSync(join(base, 'conf', `${name}.pem`), key + certificate);
      writeFileSync(join(base, 'conf', `${name}.crt`), certificate);
    }
    for (const file of ['conf/server.properties', 'conf/controller.properties', 'run/kafka.started', 'run/controller.started'])
      writeFileSync(join(base, file), read(file).replace(/ until [-0-9]+, /, ` until ${isoDate(until.getTime())}, `));
  }

  it('are reported as the root cause, and provision --allow downtime renews them', async () => {
    await Promise.all([1, 2, 3].map(expireCertificates));
    const { services } = await succeeds('status');
    if (!Array.isArray(services)) throw new Error('status returned no services');
    // The supervisors restart the services with the expired certificates.
    for (const { pid } of services as readonly { readonly pid: number | null }[]) if (pid !== null) process.kill(pid, 'SIGKILL');
    const { stdout } = await run('verify', '--fast');
    expect(stdout).toMatch(/^trial: .+\ncrit +kafka\.certificates .*\n* *its certificate expired on .*, so the nodes reject each other/);
    expect(stdout).toMatch(/^Next: fams-ops provision --allow downtime -i trial\.yaml$/m);
    const refused = await run('provision', '--json');
    expect([refused.code, parseDocument(refused).error?.code], refused.stdout).toEqual([5, 'RISK_REFUSED']);
    expect(await succeeds('provision', '--allow', 'downtime')).toMatchObject({ verify: { status: 'ok' } });
    expect(await succeeds('provision')).toMatchObject({ changes: 0 });
  });
});
