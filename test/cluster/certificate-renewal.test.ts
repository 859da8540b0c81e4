// @module-tag openssl
// Renews the certificate from `tls` on three brokers, under a client that keeps opening connections and trusts only the first root.
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { CA_EXTENSIONS, CertificateMaker, rsaKey } from '../support/fixtures/certificate-maker.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { BASE } from '../support/faults/faults.js';
import { hostsWith } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const ROOTS = ['x1', 'x2'];
/** With this, brokers load an RSA key but complete no handshake with it, which no check of the files can foresee. */
const ONLY_ECDSA = '-Djdk.tls.server.SignatureSchemes=ecdsa_secp256r1_sha256';
/** Prints each address at which a handshake fails. */
const CLIENT = `const [ca, ...hosts] = process.argv.slice(1);
setInterval(() => hosts.forEach((host) => {
  const socket = require('tls').connect({ host, port: 9093, ca: require('fs').readFileSync(ca) }, () => socket.end());
  socket.on('error', () => socket.authorized || console.log(host));
}), 1000);`;

const options: ClusterOptions = {
  hosts: HOSTS.length,
  generation: KAFKA_4,
  inventory: {
    hosts: hostsWith(['kafka'], [['controller'], [], []]),
    access: 'closed',
    kafka: { jvmOptions: [ONLY_ECDSA], config: { 'offsets.topic.num.partitions': 3 } },
    streaming: false,
    tls: { certificate: 'pki/tls.crt', key: 'pki/tls.key', ca: 'pki/tls-ca.crt' },
    topics: [],
  },
  deploy: 'nothing',
};

describeCluster('certificate renewal', options, ({ bed, fams, faults }) => {
  let pki: CertificateMaker;
  let failedAt = '';

  const renew = (code: number) => fams.exitWith(code, 'provision', '--only', 'certificates');
  const subjectOn = async (host: number): Promise<string | undefined> => {
    const verify = ['-CAfile', join(pki.dir, 'x1.crt'), '-verify_ip', bed.address(host), '-verify_return_error'];
    const { code, stdout } = await bed.operator(['openssl', 's_client', '-connect', `${bed.address(host)}:9093`, ...verify]);
    return code === 0 ? /^subject=CN ?= ?(.*)/m.exec(stdout)?.[1] : undefined;
  };
  const presented = async (): Promise<string> => (await Promise.all(HOSTS.map(subjectOn))).join();

  beforeAll(async () => {
    pki = new CertificateMaker(join(bed.home, 'pki'));
    const addresses = HOSTS.map((host) => bed.address(host));
    const names = `subjectAltName=${addresses.map((address) => `IP:${address}`).join()}`;
    for (const root of ROOTS) pki.issue(root, null, CA_EXTENSIONS);
    pki.issue('cross', 'x1', CA_EXTENSIONS, { subject: 'x2' });
    for (const leaf of ['old', 'next']) pki.issue(leaf, 'x1', names);
    pki.issue('rsa', 'x1', names, { key: rsaKey(2048) });
    pki.issue('new', 'x2', names);
    pki.use(['old'], ROOTS);
    // The cluster has one controller.
    await fams.succeedDespite(['host.spare'], 'provision');
    expect(await presented()).toBe('old,old,old');
    const client = bed.spawnOperator([process.execPath, '-e', CLIENT, join(pki.dir, 'x1.crt'), ...addresses]);
    client.stdout.on('data', (chunk: Buffer) => (failedAt += chunk.toString()));
  });

  it('refuses a chain that leaves the deployed root, even with --yes', async () => {
    pki.use(['new'], ROOTS);
    expect((await fams.exitWith(5, 'provision', '--yes')).error.what).toContain('trust only "CN=x1"');
  });

  it('loads a cross-signed chain, and no other pending edit', async () => {
    await fams.writeInventory({ topics: [{ name: 'pending' }] });
    pki.use(['new', 'cross'], ROOTS);
    expect((await renew(0)).result.actions.map(({ kind }) => kind)).toEqual(HOSTS.map(() => 'listener-certificate'));
    expect([await presented(), failedAt]).toEqual(['new,new,new', '']);
    expect((await renew(0)).result.changes).toBe(0);
    await fams.writeInventory();
  });

  it('puts the previous certificate back on the first broker if Java cannot serve the new one', async () => {
    pki.use(['rsa'], ROOTS);
    expect((await renew(1)).error.what).toContain('presents its previous certificate again');
    expect(await presented()).toBe('new,new,new');
    pki.use(['new', 'cross'], ROOTS);
    expect((await fams.succeed('plan')).result.changes).toBe(0);
  });

  it('goes back after a kill in the middle of a reload', async () => {
    pki.use(['rsa'], ROOTS);
    const replaced = faults.run(1, ['sh', '-c', 'until [ -s "$1" ]; do sleep 0.01; done', 'sh', `${BASE}/conf/listener-previous.pem`]);
    const killed = fams.spawn('provision', '--only', 'certificates');
    await replaced;
    killed.kill('SIGKILL');
    pki.use(['new', 'cross'], ROOTS);
    expect((await renew(0)).result.changes).toBe(1);
    expect(await faults.run(1, ['cat', `${BASE}/conf/listener.pem`])).toBe(pki.read('new.key') + pki.pem('new', 'cross'));
    expect(await presented()).toBe('new,new,new');
    await fams.succeed('verify', '--only', 'kafka.dynamic-config,kafka.listener-certificate');
    expect(failedAt.replaceAll(`${bed.address(1)}\n`, '')).toBe('');
  });

  it('renews the others while a broker is down, and that one as soon as it has started', async () => {
    await faults.service(3, 'stop', 'kafka', '60');
    pki.use(['next'], ROOTS);
    await renew(3);
    expect(await presented()).toBe('next,next,');
    await faults.service(3, 'start', 'kafka');
    await renew(0);
    expect(await presented()).toBe('next,next,next');
  });

  it('ends a rolling restart at the first broker whose client listener fails, and provision repairs it', async () => {
    await waitUntil('a healthy cluster', 180_000, async () => (await fams.run('verify', '--only', 'kafka.isr')).ok || 'not in sync');
    const onlyRsa = '$a listener.name.closed.ssl.cipher.suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256';
    for (const host of HOSTS) await faults.edit(host, `${BASE}/conf/server.properties`, onlyRsa);
    expect((await fams.exitWith(1, 'restart', 'kafka')).error.what).toContain('to accept clients');
    expect((await presented()).split(',').filter((subject) => subject === '')).toHaveLength(1);
    await fams.run('provision');
    expect(await presented()).toMatch(/^\w+,\w+,\w+$/);
  });
});
