// Changes the listeners and certificates of three local Kafka 4 nodes while clients are producing: closing the plaintext listener, an
// interrupted CA rotation, and a lost key.
// @module-tag mvn
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { certificatesIn, parseCertificate, privateKeyIn } from '../../src/certificates/parse.js';
import { createAcls } from '../../src/kafka/kraft/admin/acls.js';
import { upsertScramCredential } from '../../src/kafka/kraft/admin/scram.js';
import type { ClientAccessMode } from '../../src/model/cluster.js';
import { BrokerConnectionPool } from '../../src/wire/kafka-4/broker.js';
import { CliSandbox, parseDocument, type JsonDocument } from '../cli/cli-process.js';
import { dialTcp } from '../support/fakes/fake-server.js';
import { SteadyWriter } from '../support/clients/steady-writer.js';
import { waitUntil } from '../support/runner/wait-until.js';

const ADDRESSES = [1, 2, 3].map((n) => `127.0.112.${n}`);
const CREDENTIALS = { user: 'shop', password: 'of the test' };
const WRITE_TIMEOUT_MS = 120_000;

describe.skipIf(process.platform !== 'linux')('a Kafka 4 cluster with active producers', { timeout: 1_200_000 }, () => {
  const sandbox = new CliSandbox();
  const root = mkdtempSync(join(homedir(), '.fams-certificates-'));
  const writers: SteadyWriter[] = [];
  let originalCa = '';

  const conf = (node: number, file: string): string => readFileSync(join(root, `n${node}`, '.fams-ops/trial/conf', file), 'utf8');
  const env = {
    HOME: homedir(),
    XDG_STATE_HOME: join(root, 'state'),
    XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
  };

  const writeInventory = (access: ClientAccessMode): void => {
    const hosts = ADDRESSES.map((address, i) => `  - { name: n${i + 1}, address: ${address}, paths: { home: ${root}/n${i + 1} } }`);
    const kafka =
      'kafka: { version: 4.4.0, heap: 256m, jvmOptions: [-XX:TieredStopAtLevel=1], config: { offsets.topic.num.partitions: 3 } }';
    const lines = ['cluster: trial', 'connection: local', `access: ${access}`, kafka, 'topics: [{ name: orders }]', 'hosts:', ...hosts];
    sandbox.write('trial.yaml', `${lines.join('\n')}\n`);
  };

  const run = async (...args: readonly string[]): Promise<JsonDocument> => {
    const ended = await sandbox.start([...args, '-i', 'trial.yaml', '--json'], env).ended;
    expect(ended.code, ended.stderr + ended.stdout).toBe(0);
    return parseDocument(ended);
  };

  const brokers = (port: number): string[] => ADDRESSES.map((address) => `${address}:${port}`);
  const saslConfig = (ca: string): ConstructorParameters<typeof SteadyWriter>[2] => ({
    brokers: brokers(9093),
    ssl: { ca: [ca] },
    sasl: { mechanism: 'scram-sha-512', username: CREDENTIALS.user, password: CREDENTIALS.password },
  });
  const startWriter = (name: string, config: ConstructorParameters<typeof SteadyWriter>[2]): SteadyWriter => {
    const writer = new SteadyWriter(name, 'orders', config);
    writers.push(writer);
    return writer;
  };
  /** Waits until the producer gets new acknowledgements. */
  const expectProgress = async (writer: SteadyWriter): Promise<void> => {
    const before = writer.acknowledged.length;
    await waitUntil('the producer to get acknowledgements', WRITE_TIMEOUT_MS, () =>
      Promise.resolve(writer.acknowledged.length > before + 5 || (writer.trouble ?? 'nothing acknowledged yet')),
    );
  };

  const caNames = (): readonly (string | undefined)[] =>
    [1, 2, 3].flatMap((node) => certificatesIn(conf(node, 'ca.crt')).map((one) => parseCertificate(one)?.name));

  beforeAll(async () => {
    for (const node of [1, 2, 3]) mkdirSync(join(root, `n${node}`));
    writeInventory('open');
    await run('provision');
    originalCa = conf(1, 'ca.crt');
    const adminPem = conf(1, 'fams-ops.pem');
    const tls = { ca: originalCa, cert: certificatesIn(adminPem).join(''), key: privateKeyIn(adminPem) ?? '' };
    const [address = ''] = ADDRESSES;
    const options = { host: 'n1', address, access: { tls }, deadlineMs: 30_000 };
    await new BrokerConnectionPool().withBroker(
      'n1',
      () => dialTcp(address, 9094),
      options,
      async (broker) => {
        await upsertScramCredential(broker, CREDENTIALS);
        await createAcls(broker, [{ user: CREDENTIALS.user, operation: 'write', on: 'topic', name: 'orders', pattern: 'exactly' }]);
      },
    );
  });

  afterAll(async () => {
    await Promise.all(writers.map((writer) => writer.stop()));
    await sandbox.start(['destroy', '--data', '--confirm', 'trial', '-i', 'trial.yaml', '--json'], env).ended;
    rmSync(root, { recursive: true, force: true });
    sandbox.remove();
  });

  it('migrates from open via both to closed, and each client can produce while its listener exists', async () => {
    const plain = startWriter('plain', { brokers: brokers(9092) });
    await expectProgress(plain);
    writeInventory('both');
    await run('provision');
    const secure = startWriter('secure', saslConfig(originalCa));
    await Promise.all([expectProgress(plain), expectProgress(secure)]);
    writeInventory('closed');
    const { result } = await run('provision');
    expect(result?.['notes']).toEqual(
      ['stay valid', 'User:shop has a SCRAM-SHA-512 credential', 'kafka.users', 'will stop listening on port 9092'].map((text): unknown =>
        expect.stringContaining(text),
      ),
    );
    await expectProgress(secure);
    await expect(dialTcp(ADDRESSES[0] ?? '', 9092)).rejects.toThrow('ECONNREFUSED');
    for (const node of [1, 2, 3]) expect(conf(node, 'controller.properties') + conf(node, 'server.properties')).not.toContain('ANONYMOUS');
    expect((await run('provision')).result).toMatchObject({ changes: 0 });
  });

  it('completes a CA rotation whose first run was killed', async () => {
    const [before] = caNames();
    const rotation = sandbox.start(['provision', '--new-certificates', '-i', 'trial.yaml'], env);
    await rotation.says('restart controller');
    rotation.child.kill('SIGKILL');
    await rotation.ended;
    await run('provision');
    expect(new Set(caNames()).size).toBe(1);
    expect(caNames()).toHaveLength(3);
    expect(caNames()).not.toContain(before);
    // One producer trusts the original CA certificate, the other one the new certificate.
    await Promise.all([...writers.slice(1), startWriter('later', saslConfig(conf(1, 'ca.crt')))].map(expectProgress));
    expect((await run('provision')).result).toMatchObject({ changes: 0 });
  });

  it('reports a missing key and issues a new one', async () => {
    rmSync(join(root, 'n2/.fams-ops/trial/conf/node.pem'));
    const ended = await sandbox.start(['verify', '--only', 'kafka.certificates', '-i', 'trial.yaml'], env).ended;
    expect(ended.stdout).toMatch(/is missing: \S*node\.pem/);
    await run('provision');
    await run('verify', '--only', 'kafka.certificates');
  });
});
