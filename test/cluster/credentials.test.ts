// @module-tag mvn
// @module-tag openssl
// Supplied passwords and client certificates on three brokers, with four independent clients and certificates from openssl.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { CLIENT_FORMATS } from '../../src/flows/client-config/formats.js';
import { Canaries } from '../soak/canaries.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { sendWith, type ProducerFormat } from '../support/clients/application-clients.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { startSteadyProducer, steadyRecords } from '../support/clients/steady-producer.js';
import { installLibrdkafka } from '../support/connect/mirror-pair.js';
import { BASE } from '../support/faults/faults.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';
import { createCa } from '../../src/certificates/issue.js';

type User = NonNullable<TestInventory['users']>[number];

const PASSWORD = 'p"a\\ss =,;#$ü密\'-and-longer';
const TOPICS = ['orders', 'by-password', 'by-certificate'];
/** The cluster has one controller. */
const SPARE = ['host.spare'];
/** With this, brokers load an RSA key but complete no handshake with it, which no check of the files can foresee. */
const ONLY_ECDSA = '-Djdk.tls.server.SignatureSchemes=ecdsa_secp256r1_sha256';

/** Runs a command on a terminal, and declines its question. */
const ANSWER_NO = `import os, pty, sys
def read(fd):
    data = os.read(fd, 65536)
    if b'Apply it?' in data: os.write(fd, b'n\\n')
    return data
sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:], read)))`;

const options: ClusterOptions = {
  hosts: 3,
  generation: KAFKA_4,
  inventory: {
    hosts: hostsWith(['kafka'], [['controller'], [], []]),
    access: 'closed',
    kafka: { jvmOptions: [ONLY_ECDSA], config: { 'offsets.topic.num.partitions': 3 } },
    streaming: false,
    topics: TOPICS.map((name) => ({ name })),
  },
  deploy: 'nothing',
  timeout: 1_500_000,
};

describeCluster('credentials', options, ({ bed, fams, faults, kcat }) => {
  const canaries = new Canaries();
  const users = new Map<string, User>();
  let tls: TestInventory['tls'];
  let pki: CompanyCa;

  const path = (file: string): string => join(pki.dir, file);
  const declare = (...changed: readonly User[]): Promise<void> => {
    for (const user of changed) users.set(user.name, { write: TOPICS, ...user });
    return fams.writeInventory({ users: [...users.values()], tls });
  };
  const provision = async (...flags: readonly string[]): Promise<readonly string[]> =>
    (await fams.succeedDespite(SPARE, 'provision', ...flags)).result.actions.map(({ kind }) => kind);
  async function configFor(user: string, format: ProducerFormat, stem = user): Promise<string> {
    const file = path(`${stem}.${{ java: 'properties', kcat: 'kcat', kafkajs: 'cjs', python: 'py', librdkafka: 'json' }[format]}`);
    await fams.succeed('client-config', '--user', user, '--format', format, '--output', file);
    return file;
  }
  /** @returns `sent`, `denied` for a missing ACL, or the client's error */
  async function send(file: string, format: ProducerFormat = 'kcat', value = 'probe'): Promise<string> {
    const { code, stderr } = await sendWith(bed, format, file, 'orders', value);
    return code === 0 ? 'sent' : /authorization failed/i.test(stderr) ? 'denied' : stderr;
  }
  const listTopics = (port: number, keystore: string | null, ca: string) =>
    bed.operator([
      ...['kcat', '-b', `${bed.address(1)}:${port}`, '-L', '-m', '10', '-X', 'security.protocol=ssl', '-X', `ssl.ca.location=${ca}`],
      ...(keystore === null ? [] : ['-X', `ssl.key.location=${keystore}`, '-X', `ssl.certificate.location=${keystore}`]),
    ]);
  async function whileProducing(user: string, topic: string, work: () => Promise<void>): Promise<void> {
    const producer = await startSteadyProducer(bed, await readFile(await configFor(user, 'java'), 'utf8'), topic);
    const failure = await work().catch((error: unknown) => error);
    const report = await producer.stop();
    expect(failure).toBeUndefined();
    await clientCertificate(bed);
    expect([report.failed, (await kcat.consume(topic)).toSorted()]).toEqual([0, steadyRecords(report)]);
  }
  const serverNames = (): string => [1, 2, 3].map((host) => `IP:${bed.address(host)}`).join();

  beforeAll(async () => {
    pki = new CompanyCa(join(bed.home, 'pki'));
    canaries.add('the password', Buffer.from(PASSWORD));
    fams.env = { SHOP_PASSWORD: PASSWORD };
    await Promise.all([installLibrdkafka(bed), declare({ name: 'shop', passwordEnv: 'SHOP_PASSWORD' })]);
    await provision();
  }, 900_000);

  it('changes nothing for a split inventory, and takes no password from the shell while an envFile exists', async () => {
    const config = await configFor('shop', 'librdkafka');
    const beside = (name: string): string => join(dirname(fams.inventory), name);
    const flat = await readFile(fams.inventory, 'utf8');
    await writeFile(beside('base.yaml'), flat);
    await writeFile(beside('shop.env'), `SHOP_PASSWORD=\`${PASSWORD}\`\r\n`);
    await fams.writeText("include: ['base.*']\nenvFile: shop.env\nusers: [{ name: shop }]\n");
    fams.env = { SHOP_PASSWORD: 'that-of-staging' };
    const { actions, notes } = (await fams.succeedDespite(SPARE, 'provision')).result;
    expect([actions, notes]).toEqual([[], expect.arrayContaining([expect.stringMatching(/^Secrets come from \S*shop\.env/)])]);

    await rm(beside('shop.env'));
    const declined = await bed.operator(['python3', '-c', ANSWER_NO, ...fams.textArgv('provision')], { env: fams.env });
    const question = 'replaces the password of user shop with the variable SHOP_PASSWORD in the environment';
    expect(declined.stdout.replaceAll(/\s+/g, ' ')).toContain(question);
    expect([declined.code, await send(config, 'librdkafka')]).toEqual([2, 'sent']);

    expect((await fams.fail(2, 'QUESTION_UNANSWERED', 'provision')).what).toContain('with a value from the environment');

    await writeFile(beside('shop.env'), 'SHOP_PASSWORD=the-next-password');
    expect(await provision()).toEqual(['user-password']);
    expect(await readFile(await configFor('shop', 'librdkafka'), 'utf8')).toContain('"the-next-password"');
    expect(await send(config, 'librdkafka')).toBe('sent');
    await fams.writeText(flat);
    fams.env = { SHOP_PASSWORD: PASSWORD };
    expect(await provision('--yes')).toEqual(['user-password']);
  });

  it('goes back to the cluster CA if the first broker cannot serve the first certificate from tls', async () => {
    const config = await configFor('shop', 'kcat');
    pki.issue('server', serverNames(), 90, 'rsa');
    tls = { certificate: 'pki/server.crt', key: 'pki/server.key', ca: 'pki/root.crt' };
    await declare();
    expect((await fams.fail(1, 'GATE_TIMEOUT', 'provision')).what).toContain('runs with its previous config and certificate again');
    for (const host of [1, 2, 3]) expect(await faults.run(host, ['cat', `${BASE}/conf/server.properties`])).not.toContain('listener.pem');
    await fams.succeed('verify', '--only', 'kafka.client-listener');
    expect(await send(config)).toBe('sent');
    pki.issue('server', serverNames());
    await provision();
  });

  it('keeps a supplied password without its variable, and replaces it from a file', async () => {
    const config = await configFor('shop', 'kcat');
    expect(await provision()).toEqual([]);
    fams.env = { SHOP_PASSWORD: '' };
    expect((await fams.fail(2, 'INVENTORY_INVALID', 'provision')).what).toContain('the variable SHOP_PASSWORD is empty');
    fams.env = {};
    expect([await provision(), await send(config)]).toEqual([[], 'sent']);
    pki.write('password', `${PASSWORD}2\n`);
    await declare({ name: 'shop', passwordFile: 'pki/password' });
    await fams.exitWith(3, 'verify', '--only', 'kafka.users');
    expect(await provision()).toEqual(['user-password']);
    expect(await send(config)).toMatch(/Authentication failed/);
    expect(await readFile(await configFor('shop', 'kcat'), 'utf8')).toContain(`sasl.password=${PASSWORD}2\nssl`);
  });

  it('adds the first certificate user with one rolling restart under a producer, and the next with none', async () => {
    await whileProducing('shop', 'by-password', async () => {
      tls = { ...tls, clientCa: 'pki/root.crt' };
      await declare({ name: 'erp', certificate: pki.issueClient('erp', '/C=DE/O=Müller, Inc./CN=erp/emailAddress=erp@example.com') });
      expect((await provision()).filter((kind) => kind === 'service-restart')).toHaveLength(3);
    });
    await declare({ name: 'billing', certificate: true, quota: { produce: '5MB' } });
    expect(await provision()).toEqual(['user-rights', 'user-quota']);
  });

  it('lets every client log in with every kind of credential', async () => {
    const sent: string[] = [];
    for (const user of ['shop', 'billing', 'erp'])
      for (const format of CLIENT_FORMATS.filter((one) => one !== 'spark' && one !== 'java-share')) {
        sent.push(`${user} ${format}`);
        expect(await send(await configFor(user, format), format, `${user} ${format}`), `${user} ${format}`).toBe('sent');
      }
    expect(await kcat.consume('orders')).toEqual(expect.arrayContaining(sent));
    canaries.addPrivateKeys('the key of billing', pki.read('billing.kcat.key.pem'));
  });

  it('refuses to replace the CA of a certificate user in one step', async () => {
    pki.write('other-ca.crt', (await createCa(new Date(), new Date(Date.now() + 86_400_000))).certificate);
    await fams.writeInventory({ users: [...users.values()], tls: { ...tls, clientCa: 'pki/other-ca.crt' } });
    expect(JSON.stringify(await fams.fail(5, 'RISK_REFUSED', 'provision'))).toContain('Keep both CAs');
    await declare();
    expect(await provision()).toEqual([]);
  });

  it('gives nothing to a certificate that the inventory does not declare, whatever its subject', async () => {
    const { ca, own } = await clientCertificate(bed);
    expect((await listTopics(9096, path('erp.pem'), path('root.crt'))).stdout).toContain('topic "orders"');
    for (const name of ['node', 'fams-ops', 'shop', 'ANONYMOUS']) {
      pki.issueClient('other', `/CN=${name}`);
      expect((await listTopics(9096, path('other.pem'), path('root.crt'))).stdout, name).toContain(' 0 topics');
    }
    pki.issueClient('other', '/CN=node');
    const refused = await Promise.all([
      listTopics(9096, null, path('root.crt')),
      listTopics(9096, own, path('root.crt')),
      listTopics(9094, path('other.pem'), ca),
      listTopics(9094, path('billing.kcat.key.pem'), ca),
    ]);
    expect(refused.map(({ code, stderr }) => code !== 0 && /alert|disconnected/i.test(stderr))).toEqual([true, true, true, true]);
  });

  it('keeps a producer with a certificate running through both kinds of renewal and a CA rotation', async () => {
    await whileProducing('billing', 'by-certificate', async () => {
      await configFor('billing', 'kcat', 'renewed');
      pki.issue('server', serverNames());
      expect((await fams.succeed('provision', '--only', 'certificates')).result.changes).toBe(3);
      const { stdout } = await bed.operator(['openssl', 's_client', '-connect', `${bed.address(2)}:9096`]);
      expect(stdout).toContain(pki.read('server-alone.crt'));
      await provision('--new-certificates', '--allow', 'downtime', '--allow', 'quorum');
    });
    for (const stem of ['billing', 'renewed', 'erp']) expect(await send(path(`${stem}.kcat`)), stem).toBe('sent');
  });

  it('warns before an issued certificate expires', async () => {
    await fams.writeInventory({ users: [...users.values()], tls, verify: { 'kafka.client-certificates': { warnDays: 400 } } });
    const { checks } = (await fams.exitWith(3, 'verify', '--only', 'kafka.client-certificates')).result;
    expect(checks.filter(({ status }) => status === 'warn').map(({ target }) => target)).toEqual(['user billing']);
  });

  it('shuts out a leaked certificate for good, and no other user', async () => {
    await declare({ name: 'billing', certificate: true, certificateRevision: 2 });
    expect(await provision('--remove-user', 'billing')).not.toContain('service-restart');
    const configs = [path('billing.kcat'), path('renewed.kcat'), path('erp.kcat'), await configFor('billing', 'kcat', 'second')];
    expect(await Promise.all(configs.map((config) => send(config)))).toEqual(['denied', 'denied', 'sent', 'sent']);
    await declare({ name: 'billing', certificate: true });
    expect((await fams.fail(5, 'CERTIFICATE_REFUSED', 'provision')).todo.join()).toContain('certificateRevision: 2');
    await declare({ name: 'billing', certificate: true, certificateRevision: 2 });
  });

  it('leaves no secret in a journal, the history, a backup, a diagnostic archive or on a host', async () => {
    const dir = join(bed.home, 'searched');
    await fams.succeed('backup', dir);
    await fams.run('diag', '--output', join(dir, 'diag.tar.gz'));
    const outputs = [await fams.run('history'), await fams.run('plan'), await fams.run('verify', '--fast')].map(({ stdout }) => stdout);
    const journals = await bed.operator(['sh', '-c', 'cat "${XDG_STATE_HOME:-$HOME/.local/state}"/fams-ops/fams/runs/*']);
    const host = await faults.run(1, ['sh', '-c', 'cd "$1" && cat conf/* log/*.log history/*', 'sh', BASE]);
    expect([journals.code, (await readFile(join(dir, 'diag.tar.gz'))).length > 0]).toEqual([0, true]);
    canaries.add('the end of the password', Buffer.from(PASSWORD.slice(-11)));
    expect([canaries.search(dir).leaks, canaries.foundIn(Buffer.from([...outputs, journals.stdout, host].join()))]).toEqual([[], []]);
  });

  it('moves a user from a password to a certificate, and reports the password until it is removed', async () => {
    await declare({ name: 'shop', certificate: true });
    const { verify } = (await fams.succeedDespite([...SPARE, 'kafka.users'], 'provision')).result;
    expect(verify?.checks.map(({ message }) => message)).toContain('can still use its previous password');
    const [before, after] = [path('shop.kcat'), await configFor('shop', 'kcat', 'moved')];
    expect([await send(before), await send(after)]).toEqual(['sent', 'sent']);
    expect(await provision('--remove-user', 'shop')).toEqual(['user-remove']);
    expect([await send(before), await send(after)]).toEqual([expect.stringMatching(/Authentication failed/), 'sent']);
  });

  it('refuses to raise min.insync.replicas while a broker is down', async () => {
    await faults.service(3, 'stop', 'kafka', '60');
    const topics = TOPICS.map((name) => ({ name, config: { 'min.insync.replicas': 3 } }));
    await bed.kill(3);
    await fams.writeInventory({ users: [...users.values()], tls, topics });
    expect((await fams.fail(5, 'RISK_REFUSED', 'provision', '--without', bed.address(3))).what).toContain('risk: min-isr');
    expect(await send(path('moved.kcat'))).toBe('sent');
  });
});
