// @module-tag curl
// @module-tag mvn
// @module-tag openssl
// Applications keep one client config through a migration, a failover and a rebuild, and change only its bootstrap address.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { sendWith } from '../support/clients/application-clients.js';
import { installLibrdkafka, Site } from '../support/connect/mirror-pair.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';

const ACCESS = { read: ['orders', 'legacy'], write: ['orders', 'legacy'] };
const APPLICATIONS = ['shop', 'erp'];
const SHARED: TestInventory = {
  tls: { certificate: 'pki/server.crt', key: 'pki/server.key', ca: 'pki/root.crt', clientCa: 'pki/root.crt' },
  users: [
    { name: 'shop', ...ACCESS, passwordFile: 'pki/password' },
    { name: 'erp', ...ACCESS, certificate: 'CN=erp,O=Example' },
    { name: 'billing', write: ['orders'], certificate: true },
  ],
  topics: ['orders', 'legacy'].map((name) => ({ name, partitions: 1 })),
  connect: { heap: '300m' },
};

describeCluster('one set of credentials', { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 1_200_000 }, ({ bed }) => {
  const [east, west] = [new Site(bed, 'east', 1, SHARED), new Site(bed, 'west', 2, SHARED)];
  const path = (file: string): string => join(bed.home, 'pki', file);
  const writeConfig = (site: Site, user: string, format = 'kcat', file = `${user}.kcat`) =>
    site.fams.succeed('client-config', '--user', user, '--format', format, '--output', path(file));

  /** The config that `east` wrote at the start, with the address of this site. */
  async function configAt(site: Site, user: string): Promise<string> {
    const text = await readFile(path(`${user}.kcat`), 'utf8');
    await writeFile(path('moved.kcat'), text.replace(bed.address(east.host), bed.address(site.host)));
    return path('moved.kcat');
  }
  async function send(config: string, topic: string, value: string): Promise<string> {
    const { code, stderr } = await sendWith(bed, 'kcat', config, topic, value);
    return code === 0 ? 'sent' : /authorization failed/i.test(stderr) ? 'denied' : stderr;
  }
  async function expectAllWork(site: Site, topic: string, earlier: readonly string[]): Promise<readonly string[]> {
    const records = [...earlier];
    for (const user of APPLICATIONS) {
      const config = await configAt(site, user);
      records.push(`${user} ${records.length}`);
      expect(await send(config, topic, records.at(-1) ?? '')).toBe('sent');
      const read = await bed.operator(['kcat', '-F', config, '-C', '-t', topic, '-e', '-q'], { env: { LD_LIBRARY_PATH: bed.home } });
      expect(read.stdout.trimEnd().split('\n')).toEqual(records);
    }
    return records;
  }
  let orders: readonly string[] = [];

  beforeAll(async () => {
    const pki = new CompanyCa(path(''));
    pki.issue('server', `IP:${bed.address(1)},IP:${bed.address(2)}`);
    pki.issueClient('erp', '/O=Example/CN=erp');
    pki.write('password', 'the same everywhere\n');
    await Promise.all([installLibrdkafka(bed), east.fams.writeInventory(), west.fams.writeInventory()]);
    await east.downloadSoftware();
    await Promise.all([east, west].map(({ fams }) => fams.succeed('provision')));
    for (const user of [...APPLICATIONS, 'billing']) await writeConfig(east, user);
  }, 1_200_000);

  it('does not open the REST API of Connect', async () => {
    for (const keystore of ['erp.pem', 'billing.kcat.key.pem']) {
      const { stderr } = await bed.operator([
        'curl',
        '-sSk',
        '--cert',
        path(keystore),
        `https://${bed.address(east.host)}:8083/connectors`,
      ]);
      expect(stderr, keystore).toMatch(/alert|reset by peer|Broken pipe/);
    }
  });

  it('survives a migration', async () => {
    const records = await expectAllWork(east, 'legacy', []);
    await east.fams.succeed('backup', path('move'), '--topics', 'legacy');
    await west.fams.succeed('restore', path('move'), '--yes');
    await expectAllWork(west, 'legacy', records);
  });

  it('is blocked on the standby, which reports a missing certificate', async () => {
    orders = await expectAllWork(east, 'orders', []);
    await west.fams.writeInventory({ mirror: { from: 'east.yaml', topics: ['orders'] } });
    await west.fams.succeedDespite(['mirror.users'], 'provision');
    expect(await west.problems()).toMatch(/^mirror\.users warn User:cert:CN=billing,\S+ lacks a certificate on the standby$/m);
    await writeConfig(west, 'billing', 'kcat', 'billing-west.kcat');
    expect(await west.problems()).not.toContain('mirror.users');
    for (const user of APPLICATIONS) expect(await send(await configAt(west, user), 'orders', 'blocked')).toBe('denied');
    expect(await send(path('billing-west.kcat'), 'orders', 'blocked')).toBe('denied');
  });

  it('refuses a failover until the standby has a changed password', async () => {
    const original = await readFile(path('password'));
    await writeFile(path('password'), 'a changed password');
    expect(JSON.stringify(await west.fams.fail(5, 'RISK_REFUSED', 'failover', '--yes'))).toContain('does not have its supplied password');
    await west.fams.succeed('provision');
    await west.fams.succeed('failover', '--plan');
    await writeFile(path('password'), original);
    expect((await west.fams.fail(2, 'QUESTION_UNANSWERED', 'provision')).what).toContain('retired access');
    await west.fams.succeed('provision', '--yes');
  });

  it('survives a failover', async () => {
    await west.fams.succeed('failover', '--yes');
    for (const user of [...APPLICATIONS, 'billing']) expect(await send(await configAt(east, user), 'orders', 'blocked')).toBe('denied');
    orders = await expectAllWork(west, 'orders', orders);
  });

  it('survives a rebuild', async () => {
    await west.fams.succeed('backup', path('saved'), '--topics', 'orders');
    await Promise.all([bed.kill(west.host), bed.kill(east.host)]);
    await bed.wipe(east.host);
    await bed.boot(east.host);
    await east.fams.writeInventory({ hosts: [{ address: east.host, roles: ['controller', 'kafka'] }], connect: undefined });
    await east.fams.succeed('provision');
    await east.fams.succeed('restore', path('saved'), '--yes');
    await expectAllWork(east, 'orders', orders);
  });

  it('gets another client CA with --new-client-ca, which cuts off only the issued certificates', async () => {
    await writeConfig(east, 'billing');
    await east.fams.succeedDespite(['kafka.client-certificates'], 'provision', '--new-client-ca', '--allow', 'downtime');
    expect((await bed.operator(['kcat', '-F', path('billing.kcat'), '-L'])).stderr).toMatch(/alert|disconnected/i);
    await writeConfig(east, 'billing');
    for (const user of ['billing', 'erp']) expect(await send(path(`${user}.kcat`), 'orders', user)).toBe('sent');
  });

  it('is removed by its new name after a rename', async () => {
    const declare = (users: NonNullable<TestInventory['users']>): Promise<void> =>
      east.fams.writeInventory({ hosts: [{ address: east.host, roles: ['controller', 'kafka'] }], connect: undefined, users });
    const [shop = expect.unreachable(), erp = expect.unreachable(), billing = expect.unreachable()] = SHARED.users ?? [];
    await declare([shop, { ...erp, name: 'sap' }, billing]);
    await east.fams.succeed('provision');
    expect((await east.fams.succeed('plan')).result.changes).toBe(0);
    await declare([shop, billing]);
    await east.fams.succeed('provision', '--remove-user', 'sap', '--yes');
    expect(await send(path('erp.kcat'), 'orders', 'removed')).toBe('denied');
  });
});
