// @module-tag openssl
// The chain that a broker sends, the certificates that are refused beforehand, and the handshakes that prove a reload.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { loadListenerCertificate } from '../../../src/certificates/tls-files.js';
import { proveCertificate } from '../../../src/kafka/kraft/admin/listener-reload.js';
import type { ListenerCertificate, ListenerCertificateState } from '../../../src/model/pki.js';
import { CA_EXTENSIONS, CertificateMaker, ecKey, rsaKey, type CertificateOptions } from '../../support/fixtures/certificate-maker.js';
import { startFakeServer } from '../../support/fakes/fake-server.js';

const NAME = 'kafka.test';
const SERVER = `subjectAltName=DNS:${NAME}`;

let pki: CertificateMaker;
const load = (deployed: ListenerCertificate | null = null, name = NAME): Promise<ListenerCertificateState> =>
  loadListenerCertificate(pki.files, name, deployed, {});

beforeAll(() => {
  pki = new CertificateMaker(mkdtempSync(join(tmpdir(), 'fams-chain-')));
  for (const root of ['x1', 'x2']) pki.issue(root, null, CA_EXTENSIONS);
  pki.issue('cross', 'x1', CA_EXTENSIONS, { subject: 'x2' });
  pki.issue('expired-cross', 'x1', CA_EXTENSIONS, { subject: 'x2', validity: [-9, -1] });
  pki.issue('back', 'x2', CA_EXTENSIONS, { subject: 'x1' });
  pki.issue('issuing', 'x2', CA_EXTENSIONS);
  pki.issue('issuing-by-x1', 'x1', CA_EXTENSIONS, { subject: 'issuing' });
  pki.issue('old', 'x1', SERVER);
  pki.issue('new', 'issuing', SERVER);
});
afterAll(() => rmSync(pki.dir, { recursive: true }));

describe('the chain', () => {
  it.for([
    ['keeps a cross-signed certificate', 'new issuing cross', 'x1 x2', 'new issuing cross', 'x1 x2'],
    ['keeps one whose root is not in ca', 'new issuing cross', 'x2', 'new issuing cross', 'x2'],
    ['is ordered from the leaf, without roots or repeats', 'cross x2 issuing x1 new issuing', 'x1', 'new issuing cross', 'x1'],
    ['takes only missing intermediates from ca', 'new', 'cross issuing x1 x2', 'new issuing', 'x2'],
    ['leaves out an expired cross-signed certificate', 'new issuing expired-cross', 'x1 x2', 'new issuing', 'x2'],
    ['leaves out the server certificate of another key', 'old new issuing', 'x1 x2', 'new issuing', 'x2'],
    ['ends although two CAs sign each other', 'new issuing back cross', 'x2', 'new issuing cross back', 'x2'],
  ] as const)('%s', async ([, file, roots, chain, ca]) => {
    pki.use(file.split(' '), roots.split(' '), 'new');
    expect(await load()).toMatchObject({ defect: null, chain: pki.pem(...chain.split(' ')), ca: pki.pem(...ca.split(' ')) });
  });

  it('takes the version of an intermediate that the deployed root signed, and names the other', async () => {
    pki.use(['new', 'issuing', 'issuing-by-x1'], ['x1', 'x2']);
    expect(await load({ chain: pki.pem('old'), ca: pki.pem('x1') })).toMatchObject({
      chain: pki.pem('new', 'issuing-by-x1'),
      abandonedCas: [],
      omitted: ['"CN=issuing" issued by "CN=x2"'],
    });
  });

  it('names the deployed root that no longer validates it', async () => {
    pki.use(['new', 'issuing'], ['x1', 'x2']);
    expect(await load({ chain: pki.pem('new', 'issuing', 'cross'), ca: pki.pem('x1') })).toMatchObject({ abandonedCas: ['"CN=x1"'] });
  });
});

type Issuance = CertificateOptions & { readonly extensions?: string };

describe('a server certificate', () => {
  let count = 0;
  const defectOf = async (leaf: Issuance, issuer?: Issuance): Promise<string | null> => {
    const name = `case${++count}`;
    if (issuer !== undefined) pki.issue(`${name}-ca`, 'x1', issuer.extensions ?? CA_EXTENSIONS, issuer);
    pki.issue(name, issuer === undefined ? 'x1' : `${name}-ca`, leaf.extensions ?? SERVER, leaf);
    pki.use(issuer === undefined ? [name] : [name, `${name}-ca`], ['x1'], leaf.subject);
    const state = await load();
    return state.kind === 'loaded' ? (state.defect?.reason ?? null) : state.reason;
  };
  const pss = (hash: string): Issuance => ({ signing: ['-md', hash, '-sigopt', 'rsa_padding_mode:pss'] });
  const RSA_CA = { key: rsaKey(2048) };

  it.for<readonly [string, Issuance, Issuance?]>([
    ['P-384', { key: ecKey('P-384') }],
    ['P-521', { key: ecKey('P-521') }],
    ['RSA-PSS with SHA-256', pss('sha256'), RSA_CA],
    ['an Ed25519 CA', {}, { key: ['-algorithm', 'ED25519'] }],
    ['the usages of a public CA', { extensions: `${SERVER}\nkeyUsage=critical,digitalSignature\nextendedKeyUsage=serverAuth` }],
  ])('is accepted with %s', async ([, leaf, issuer]) => {
    expect(await defectOf(leaf, issuer)).toBeNull();
  });

  it.for<readonly [string, Issuance, Issuance?]>([
    ['curve brainpoolP256r1', { key: ecKey('brainpoolP256r1') }],
    ['curve secp256k1', { key: ecKey('secp256k1') }],
    ['curve secp224r1', { key: ecKey('P-224') }],
    ['explicit curve parameters', { key: [...ecKey('P-256'), '-pkeyopt', 'ec_param_enc:explicit'] }],
    ['type ed25519', { key: ['-algorithm', 'ED25519'] }],
    ['only 1024 bits', { key: rsaKey(1024) }],
    ['signed with SHA-1', { signing: ['-md', 'sha1'] }],
    ['signed with SHA-1', pss('sha1'), RSA_CA],
    ['signed with MD5', { signing: ['-md', 'md5'] }, RSA_CA],
    ['lacks digitalSignature', { extensions: `${SERVER}\nkeyUsage=keyAgreement` }],
    ['lacks serverAuth', { extensions: `${SERVER}\nextendedKeyUsage=clientAuth` }],
    ['is not valid before', { validity: [1, 9] }],
    ['expired at', { validity: [-9, -1] }],
    ['only in the common name', { subject: NAME, extensions: 'extendedKeyUsage=serverAuth' }],
    ['critical extension', { extensions: `${SERVER}\n1.2.3.4=critical,DER:05:00` }],
    ['intermediate .* curve brainpoolP256r1', {}, { key: ecKey('brainpoolP256r1') }],
    ['intermediate .* only 1024 bits', {}, { key: rsaKey(1024) }],
    ['intermediate .* SHA-1', {}, { signing: ['-md', 'sha1'] }],
    ['intermediate .* expired at', {}, { validity: [-9, -1] }],
    ['intermediate .* not valid before', {}, { validity: [1, 9] }],
    ['intermediate .* lacks serverAuth', {}, { extensions: `${CA_EXTENSIONS}\nextendedKeyUsage=emailProtection` }],
    ['a TLS client rejects', {}, { extensions: `${CA_EXTENSIONS}\nnameConstraints=critical,permitted;DNS:example.com` }],
  ])('is refused: %s', async ([reason, leaf, issuer]) => {
    expect(await defectOf(leaf, issuer)).toMatch(new RegExp(reason));
  });

  it('is accepted from a root that signed itself with SHA-1', async () => {
    pki.issue('legacy', null, CA_EXTENSIONS, { signing: ['-md', 'sha1'] });
    pki.issue('from-legacy', 'legacy', SERVER);
    pki.use(['from-legacy'], ['legacy']);
    expect(await load()).toMatchObject({ defect: null });
  });

  it('is refused with the reason if it has an IP address as a DNS name', async () => {
    pki.issue('dns', 'x1', 'subjectAltName=DNS:127.0.0.1');
    pki.use(['dns'], ['x1']);
    expect(JSON.stringify(await load(null, '127.0.0.1'))).toMatch(/as a DNS name.*subjectAltName=IP:127\.0\.0\.1/);
  });

  it.for([[[]], [['x2']]])('gets a command that converts TRUSTED CERTIFICATE blocks, among %j', async ([others]) => {
    pki.use(['old'], []);
    pki.openssl('x509', '-in', 'x1.crt', '-addtrust', 'serverAuth', '-out', 'trusted.crt');
    pki.write('tls-ca.crt', pki.pem(...(others ?? []), 'trusted'));
    const state = await load();
    execFileSync('sh', ['-c', /"(while .*)"/.exec(state.kind === 'invalid' ? state.remedy : '')?.[1] ?? 'false'], { cwd: pki.dir });
    pki.use(['old'], ['converted']);
    expect(await load()).toMatchObject({ defect: null, ca: pki.pem('x1') });
  });
});

describe('the proof of a reload', () => {
  /** @param sent the chain for each connection; the last one repeats, and null closes the connection */
  const prove = async (sent: readonly (readonly string[] | null)[], roots: readonly string[], wasServing = true): Promise<number> => {
    let connections = 0;
    const server = await startFakeServer((socket) => {
      const chain = sent[Math.min(connections++, sent.length - 1)];
      if (!chain) return void socket.destroy();
      const identity = { cert: pki.pem(...chain), key: pki.read(`${chain[0] ?? ''}.key`) };
      new TLSSocket(socket, { isServer: true, ...identity }).on('error', () => undefined);
    });
    onTestFinished(() => server.stop());
    const certificate = { chain: pki.pem(...(sent.at(-1) ?? ['new'])), ca: pki.pem(...roots) };
    await proveCertificate(server, { host: 'n1', port: server.port, name: NAME }, certificate, wasServing);
    return connections;
  };

  it('waits for the whole new chain, then validates it with each root', async () => {
    expect(await prove([['old'], ['new', 'issuing'], ['new', 'issuing', 'cross']], ['x1', 'x2'])).toBe(5);
  });

  it('fails if one root does not validate the chain', async () => {
    await expect(prove([['new', 'issuing']], ['x2', 'x1'])).rejects.toThrow(/handshake failed.*issuer certificate/);
  });

  it('fails at once if handshakes stop working, but waits for a listener that was broken before', async () => {
    await expect(prove([null], ['x1'])).rejects.toThrow('the TLS handshake failed');
    expect(await prove([null, null, null, null, ['old']], ['x1'], false)).toBe(6);
  });
});
