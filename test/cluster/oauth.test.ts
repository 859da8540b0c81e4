// Token logins against a real broker and a real identity provider, with Java, librdkafka and kafkajs.
// @module-tag mvn
// @module-tag openssl
// @module-tag linux
import { readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Kafka, logLevel, type SASLOptions } from 'kafkajs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { z } from 'zod';
import { softwareSourcesOf } from '../../src/registry/software.js';
import { loadInventory } from '../../src/inventory/load.js';
import { LocalCluster } from '../support/bed/local-cluster.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { CLIENT_SECRET, IdentityProvider, SCOPE } from '../support/clients/identity-provider.js';
import { cacheSoftware } from '../support/clients/kafka-jars.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';

const PATIENCE = { timeout: 120_000, interval: 1000 };
const USERS = [
  { name: 'billing', oauth: true, read: ['orders'], write: ['orders'] },
  { name: 'erp', oauth: 'urn:client:0b5e', write: ['orders'] },
  { name: 'shop', passwordFile: 'password', write: ['orders'] },
];
const PASSWORD: SASLOptions = { mechanism: 'scram-sha-512', username: 'shop', password: 'a-password' };
const checksSchema = z.array(z.object({ id: z.string(), status: z.string(), message: z.string() }));

const cluster = new LocalCluster();
const { sandbox } = cluster;
const provider = new IdentityProvider(new CompanyCa(join(sandbox.dir, 'pki')), ['billing']);

const oauth = (): object => ({ issuer: provider.issuer, audience: 'kafka', ca: 'pki/root.crt', scope: SCOPE });

function writeInventory(changes: object = {}): void {
  const kafka = { version: KAFKA_4.kafka.version, ...cluster.broker };
  const topics = [{ name: 'orders', partitions: 1 }];
  sandbox.write(
    cluster.inventory,
    stringify({ cluster: 'fams', ...cluster.settings, hosts: [cluster.address], kafka, oauth: oauth(), topics, users: USERS, ...changes }),
  );
}

const token = (value: string): SASLOptions => ({ mechanism: 'oauthbearer', oauthBearerProvider: () => Promise.resolve({ value }) });

function producerWith(sasl: SASLOptions, reauthenticationThreshold = 10_000): ReturnType<Kafka['producer']> {
  const ssl = { ca: [readFileSync(join(cluster.settings.paths.home, '.fams-ops/fams/conf/ca.crt'), 'utf8')] };
  const timeouts = { connectionTimeout: 20_000, reauthenticationThreshold };
  const config = { brokers: [`${cluster.address}:9093`], ssl, sasl, logLevel: logLevel.NOTHING, retry: { retries: 0 }, ...timeouts };
  return new Kafka(config).producer({ allowAutoTopicCreation: false });
}

const send = (producer: ReturnType<Kafka['producer']>): Promise<string> =>
  producer.send({ topic: 'orders', messages: [{ value: 'an order' }] }).then(() => 'written', String);

async function write(sasl: SASLOptions): Promise<string> {
  const producer = producerWith(sasl);
  return producer
    .connect()
    .then(() => send(producer), String)
    .finally(() => producer.disconnect());
}

const writeAs = (sub: string): Promise<string> => write(token(provider.sign({ sub })));

async function keyFinding(): Promise<string> {
  const { result } = z
    .object({ result: z.object({ checks: checksSchema }) })
    .parse(JSON.parse((await cluster.run('verify', '--only', 'kafka.oauth', '--json')).stdout));
  return result.checks.flatMap(({ id, status, message }) => (id === 'kafka.oauth' ? `${status}: ${message}` : [])).join();
}

async function clientConfig(format: string, file: string): Promise<void> {
  await cluster.exitWith(0, 'client-config', '--user', 'billing', '--format', format, '--output', file);
  const text = readFileSync(join(sandbox.dir, file), 'utf8');
  sandbox.write(file, text.replace('CLIENT_ID', 'billing').replace('CLIENT_SECRET', CLIENT_SECRET));
}

describe('OAuth logins', { timeout: 600_000 }, () => {
  beforeAll(async () => {
    await provider.start();
    sandbox.write('password', 'a-password');
    writeInventory();
    const sources = softwareSourcesOf((await loadInventory(join(sandbox.dir, cluster.inventory))).cluster);
    await cacheSoftware(sources.filter(({ release }) => ['kafka', 'fams-oauth'].includes(release.name)));
    await cluster.exitWith(0, 'provision');
  }, 900_000);
  afterAll(() => Promise.all([provider.stop(), cluster.remove()]));

  it('gives a token the ACLs of its user, beside SCRAM', async () => {
    expect([await writeAs('billing'), await writeAs('urn:client:0b5e'), await write(PASSWORD)]).toEqual(Array(3).fill('written'));
    expect((await cluster.exitWith(0, 'plan')).result?.['actions']).toEqual([]);
  });

  it.each(['CN=node', 'CN=fams-ops', 'shop', 'erp', 'ANONYMOUS', 'oauth:billing', '*'])(
    'gives the subject %s no access',
    async (subject) => {
      expect(await writeAs(subject)).toMatch(/authorization failed|not authorized/i);
    },
  );

  it.each([
    ['another audience', { aud: 'other' }, 'own'],
    ['another issuer', { iss: 'https://127.0.0.1/other' }, 'own'],
    ['an expired token', { exp: Math.floor(Date.now() / 1000) - 600 }, 'own'],
    ['a foreign signature', {}, 'foreign'],
    ['no signature', {}, 'none'],
  ] as const)('refuses %s', async (_, claims, signature) => {
    expect(await write(token(provider.sign({ sub: 'billing', ...claims }, signature)))).toMatch(/SASL/);
  });

  it.each([
    [{ iss: 'https://127.0.0.1/v1/' }, 'from the issuer "https://127.0.0.1/v1/"'],
    [{ aud: undefined }, 'without an audience'],
    [{ scope: '' }, 'with an empty "scope" claim'],
    [{ iat: undefined }, 'without the claim "iat"'],
    [{ exp: 1_000_000_000 }, 'that had expired'],
  ])('says why it has refused a genuine token with %o, until the user logs in', async (claims, reason) => {
    expect(await write(token(provider.sign({ sub: 'billing', ...claims })))).toMatch(/SASL/);
    await expect.poll(keyFinding, PATIENCE).toContain(`warn: has refused a token of the user billing ${reason}`);
    expect(await writeAs('billing')).toBe('written');
    await expect.poll(keyFinding, PATIENCE).toMatch(/^ok/);
  });

  it('ends a connection when its token expires', async () => {
    // The threshold keeps kafkajs from logging in again, which the broker would allow for another 30 s of clock skew.
    const producer = producerWith(token(provider.sign({ sub: 'billing', exp: Math.floor(Date.now() / 1000) + 12 })), -600_000);
    await producer.connect();
    expect(await send(producer)).toBe('written');
    await expect.poll(() => send(producer), { timeout: 35_000, interval: 500 }).toMatch(/Closed connection/);
    await producer.disconnect();
  });

  it('writes configs that work for Java, Python and kafkajs', async () => {
    const python = cluster.installPython('confluent-kafka==2.16.2');
    await clientConfig('java', 'billing.properties');
    const KAFKA_OPTS = /-Dorg\S+/.exec(readFileSync(join(sandbox.dir, 'billing.properties'), 'utf8'))?.[0];
    const list = [
      cluster.toolPath('topics'),
      '--bootstrap-server',
      `${cluster.address}:9093`,
      '--command-config',
      'billing.properties',
      '--list',
    ];
    expect(await cluster.command(list, { KAFKA_OPTS })).toContain('orders');
    await clientConfig('python', 'billing.py');
    const script =
      'from billing import settings\nfrom confluent_kafka import Producer\nprint(*Producer(settings).list_topics(timeout=60).topics)';
    expect(await cluster.command(['python3', '-c', script], { PYTHONPATH: await python })).toBe('orders\n');
    await clientConfig('kafkajs', 'billing.cjs');
    const admin = `new (require(${JSON.stringify(createRequire(import.meta.url).resolve('kafkajs'))}).Kafka)({ ...require('./billing.cjs'), connectionTimeout: 20000 }).admin()`;
    const program = `const admin = ${admin}; admin.connect().then(admin.listTopics).then((topics) => console.log(...topics)).finally(admin.disconnect)`;
    expect(await cluster.command([process.execPath, '-e', program])).toBe('orders\n');
    expect(new Set(provider.requestedScopes)).toEqual(new Set([SCOPE]));
  });

  it('takes a new signing key by itself, and drops the old one', async () => {
    const old = provider.sign({ sub: 'billing' });
    await provider.replaceKey();
    await expect.poll(() => writeAs('billing'), PATIENCE).toBe('written');
    expect(await write(token(old))).not.toBe('written');
  });

  it('starts while the provider is down, reports it, and recovers', async () => {
    await provider.stop();
    await cluster.run('restart', 'kafka', '--allow', 'downtime');
    expect([await writeAs('billing'), await write(PASSWORD)]).toEqual(['written', 'written']);
    expect(await keyFinding()).toMatch(/^warn: cannot refresh the signing keys.*Connection refused/);
    await provider.start();
    await expect.poll(keyFinding, PATIENCE).toMatch(/^ok/);
  });

  it('reports a wrong CA at once', async () => {
    new CompanyCa(join(sandbox.dir, 'other'));
    writeInventory({ oauth: { ...oauth(), ca: 'other/root.crt' } });
    expect(JSON.stringify(await cluster.exitWith(3, 'provision'))).toContain('PKIX');
    writeInventory();
    await cluster.exitWith(0, 'provision');
  });

  it('reports a wrong audience, and ends a rolling restart at a wrong issuer', async () => {
    writeInventory({ oauth: { ...oauth(), audience: 'other' } });
    expect((await cluster.exitWith(0, 'provision', '--allow', 'downtime')).result?.['notes']).toContainEqual(
      expect.stringContaining('for the audience kafka'),
    );
    await expect.poll(() => writeAs('billing').then(keyFinding), PATIENCE).toMatch(/^warn: .*audience "kafka" instead of "other"/);
    writeInventory({ oauth: { ...oauth(), issuer: `${provider.issuer}/` } });
    expect((await cluster.exitWith(1, 'provision', '--allow', 'downtime')).error?.what).toContain('no keys of the new oauth.issuer');
    writeInventory();
    await cluster.exitWith(0, 'provision', '--allow', 'downtime', '--yes');
    expect(await writeAs('billing')).toBe('written');
  });

  it('asks before a token escapes the Deny ACL of a password', async () => {
    const deny = (principal: string): Promise<string> =>
      cluster.tool('acls', '--add', '--deny-principal', principal, '--operation', 'Write', '--topic', 'secret');
    await deny('User:shop');
    writeInventory({ users: [...USERS.slice(0, 2), { name: 'shop', oauth: true, write: ['*'] }] });
    expect(await cluster.run('provision')).toMatchObject({ code: 2, stderr: expect.stringContaining('Deny User:shop Write') as unknown });
    await deny('User:oauth:shop');
    expect((await cluster.run('plan')).stdout).not.toContain('is not bound by');
    await cluster.tool('acls', '--remove', '--force', '--topic', 'secret');
    writeInventory();
  });

  it("keeps the provider's CA on a machine that lacks the file", async () => {
    rmSync(join(sandbox.dir, 'pki/root.crt'));
    expect((await cluster.exitWith(0, 'plan')).result).toMatchObject({
      actions: [],
      notes: expect.arrayContaining([expect.stringContaining('oauth.ca')]) as unknown,
    });
  });

  it('ends the access of a removed user, and asks before it comes back', async () => {
    writeInventory({ users: USERS.slice(1) });
    await cluster.exitWith(0, 'provision');
    expect([await writeAs('billing'), await writeAs('urn:client:0b5e')]).toEqual([expect.stringMatching(/authoriz/i), 'written']);
    await cluster.exitWith(0, 'provision', '--remove-user', 'billing', '--yes');
    writeInventory();
    const { code, stderr } = await cluster.run('provision');
    expect([code === 0, stderr]).toEqual([false, expect.stringContaining('token subject billing was removed')]);
  });
});
