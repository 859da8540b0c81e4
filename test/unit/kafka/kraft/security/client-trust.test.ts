// @module-tag openssl
// The certificate listener: its config, the CAs that it trusts, its probe, and the expiry of client certificates.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { loadClientCas } from '../../../../../src/certificates/client-ca.js';
import { clientDefectOf } from '../../../../../src/certificates/defects.js';
import { createCa } from '../../../../../src/certificates/issue.js';
import { clientCaName } from '../../../../../src/certificates/parse.js';
import { kafkaCertificates } from '../../../../../src/kafka/kraft/checks/certificates.js';
import { nodeCertificatesSource } from '../../../../../src/kafka/kraft/security/live/peer-certificates.js';
import { kafkaClientCertificates } from '../../../../../src/kafka/kraft/checks/client-certificates.js';
import { clientTruststoreText, deployedClientTrust, reviewClientTrust } from '../../../../../src/kafka/kraft/security/client-trust.js';
import { usersAndAclsSource } from '../../../../../src/kafka/live/sources.js';
import { buildCheckEvidence, clusterEvidenceEntry, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { facts as factsSource } from '../../../../../src/model/checks/check.js';
import type { KafkaUser } from '../../../../../src/model/cluster.js';
import type { HostFacts } from '../../../../../src/model/facts.js';
import type { ClientTrust } from '../../../../../src/model/pki.js';
import { EMPTY_SECURITY_STATE } from '../../../../../src/model/queries/acls.js';
import { recordIssuedCertificate } from '../../../../../src/model/queries/issued-certificates.js';
import { userPrincipalOf } from '../../../../../src/model/queries/users.js';
import type { ResolvedCluster } from '../../../../../src/model/resolved.js';
import { actionHead, type Action, type Stage } from '../../../../../src/model/plan/action.js';
import { describeClientCaChanges } from '../../../../../src/plan/client-cas.js';
import { resolveClusterPki } from '../../../../../src/run/pki.js';
import { resolveCluster } from '../../../../../src/plan/resolve/resolve.js';
import { sha256 } from '../../../../../src/util/sha256.js';
import { DAY_MS } from '../../../../../src/util/units.js';
import { probeKafkaListener } from '../../../../../src/wire/kafka-4/listener-probe.js';
import { CA_EXTENSIONS, CertificateMaker } from '../../../../support/fixtures/certificate-maker.js';
import { fileOf, freshHost } from '../../../../support/fixtures/facts.js';
import { kraftCluster } from '../../../../support/fixtures/kraft-facts.js';

const CONF = '/home/fams/.fams-ops/fams/conf';
const { resolved: base, facts } = kraftCluster({ hosts: ['a', 'b', 'c'], access: 'closed' });
const BILLING: KafkaUser = {
  name: 'billing',
  credential: { kind: 'issued-certificate', revision: 1 },
  read: [],
  write: [],
  groups: [],
  transactions: [],
};
let pki: CertificateMaker;
let clients: ClientTrust;

const withUsers = (...users: readonly KafkaUser[]): ResolvedCluster =>
  resolveCluster({ ...base.cluster, users }, base.bundles, facts, {}, '', base.trust && { ...base.trust, clients });

beforeAll(async () => {
  pki = new CertificateMaker(mkdtempSync(join(tmpdir(), 'fams-client-ca-')));
  for (const root of ['x1', 'x2']) pki.issue(root, null, CA_EXTENSIONS);
  pki.issue('expired', null, CA_EXTENSIONS, { validity: [-9, -2] });
  pki.issue('leaf', 'x1', 'subjectAltName=DNS:a');
  const ca = await createCa(new Date(), new Date(Date.now() + DAY_MS), clientCaName);
  const key = sha256(ca.key);
  clients = { authority: { name: clientCaName(key), certificates: ca.certificate, key }, otherCas: '', deployedCas: '' };
});
afterAll(() => rmSync(pki.dir, { recursive: true }));

it('restarts only the brokers for the first certificate user, and nothing for the next', () => {
  const changed = (before: ResolvedCluster, after: ResolvedCluster): readonly string[] =>
    after.placed.flatMap(({ instance, layout }, i) =>
      layout.service.fingerprint === before.placed[i]?.layout.service.fingerprint ? [] : [instance.component],
    );
  const erp: KafkaUser = { ...BILLING, name: 'erp', credential: { kind: 'own-certificate', subject: 'CN=erp' } };
  expect(changed(base, withUsers({ ...BILLING, credential: { kind: 'supplied-password', source: { variable: 'A' } } }))).toEqual([]);
  expect(changed(base, withUsers(BILLING))).toEqual(['kafka', 'kafka', 'kafka']);
  expect(changed(withUsers(BILLING), withUsers(BILLING, erp))).toEqual([]);
});

it('makes a new client CA only if no controller can have the key, and keeps trusting the old one', () => {
  const { authority } = clients;
  const host = (name: string, hasKey: boolean): readonly [string, HostFacts] => [
    name,
    freshHost(name, {
      files: { [`${CONF}/client-authority.crt`]: fileOf(authority.certificates, 0o644) },
      secrets: hasKey ? { [`${CONF}/client-authority.pem`]: { kind: 'there', sha256: authority.key, mode: 0o600, owner: 'fams' } } : {},
    }),
  ];
  const deployed = (...hosts: readonly (readonly [string, HostFacts])[]) => deployedClientTrust(withUsers(BILLING), new Map(hosts));
  expect(deployed(host('a', false), host('b', true)).authority).toEqual(authority);
  expect(deployed(host('a', false), host('b', false)).authority).toEqual({ ...authority, key: null });
  expect(deployed(host('a', false), host('b', false), host('c', false))).toMatchObject({
    authority: null,
    keyless: authority.certificates,
  });
});

it('does not go back to a replaced client CA that a returning controller still has', async () => {
  const next = await createCa(new Date(Date.now() + 60_000), new Date(Date.now() + DAY_MS), clientCaName);
  const stale = freshHost('a', {
    files: {
      [`${CONF}/client-authority.crt`]: fileOf(clients.authority.certificates, 0o644),
      [`${CONF}/clients.crt`]: fileOf(`${next.certificate}# tls.clientCa\n`, 0o644),
    },
    secrets: { [`${CONF}/client-authority.pem`]: { kind: 'there', sha256: clients.authority.key, mode: 0o600, owner: 'fams' } },
  });
  expect(deployedClientTrust(withUsers(BILLING), new Map([['a', stale]])).authority).toMatchObject({ certificates: next.certificate });
});

it('advises a new client CA, not a new cluster CA, if other users can read its key', () => {
  const resolved = withUsers(BILLING);
  const host = freshHost('a', {
    operatorClockMs: Date.now(),
    files: { [`${CONF}/node.crt`]: fileOf(clients.authority.certificates, 0o644) },
    secrets: {
      [`${CONF}/node.pem`]: { kind: 'there', sha256: '', mode: 0o600, owner: 'fams' },
      [`${CONF}/client-authority.pem`]: { kind: 'there', sha256: '', mode: 0o644, owner: 'fams' },
    },
  });
  const evidence = buildCheckEvidence([
    perHostEvidenceEntry(factsSource, new Map([['a', { ok: true, value: host }]])),
    clusterEvidenceEntry(nodeCertificatesSource, { ok: true, value: [] }),
  ]);
  const trust = resolved.trust && { ...resolved.trust, authorities: clients.authority.certificates };
  const findings = kafkaCertificates.judge({ evidence, resolved: { ...resolved, trust }, hosts: ['a'], placed: resolved.placed });
  expect(findings.map(({ fix }) => fix).join()).toContain('fams-ops provision --new-client-ca');
});

it('says why a broker would reject a client certificate', () => {
  pki.issue('middle', 'x1', CA_EXTENSIONS);
  pki.issue('erp', 'middle', 'extendedKeyUsage=clientAuth');
  pki.issue('web', 'x1', 'extendedKeyUsage=serverAuth');
  const reason = (key: string, ...chain: readonly string[]): string =>
    clientDefectOf(pki.read(`${key}.key`), pki.pem(...chain), pki.pem('x1'), Date.now())?.reason ?? 'none';
  expect([reason('erp', 'erp', 'middle'), reason('leaf', 'leaf')]).toEqual(['none', 'none']);
  expect(reason('erp', 'erp')).toContain('leads to "CN=middle"');
  expect(reason('web', 'erp', 'middle')).toContain('does not match the key');
  expect(reason('web', 'web')).toContain('lacks clientAuth');
  pki.issue('cipher', 'x1', 'keyUsage=keyEncipherment');
  expect(reason('cipher', 'cipher')).toContain('lacks digitalSignature');
  expect(reason('expired', 'expired')).toContain('expired at');
});

/** Plans the truststore of host a. Each of `deployed` is the truststore of one host. */
async function planTruststore(deployed: readonly string[], cas: readonly string[], keepsClientCas = false) {
  const path = `${CONF}/clients.crt`;
  const withFile = ([name, host]: readonly [string, HostFacts], i: number): readonly [string, HostFacts] => {
    const text = deployed[i];
    return [name, text === undefined ? host : { ...host, files: { ...host.files, [path]: fileOf(text, 0o644) } }];
  };
  const hosts = new Map([...facts].map(withFile));
  pki.write('wanted.pem', pki.pem(...cas));
  const assumed = withUsers(BILLING);
  const cluster = { ...assumed.cluster, clientCa: join(pki.dir, 'wanted.pem') };
  const unused = (): never => expect.unreachable();
  const live = { signal: new AbortController().signal, isReachable: () => false, session: unused, dial: unused };
  const found = await resolveClusterPki({ ...assumed, cluster }, hosts, live, 'kept', { keepsClientCas });
  const trust = found?.clients === undefined ? null : { ...found, clients: { ...found.clients, authority: clients.authority } };
  const text = clientTruststoreText(trust?.clients);
  const action: Action = { ...actionHead('a', 'kafka', 'file'), summary: 'update', diff: 'base64', path, text, mode: 0o644 };
  const stage: Stage = { id: 'prepare', title: '', actions: [action], width: 'all', after: [] };
  const [planned] = describeClientCaChanges([stage], { resolved: { ...assumed, trust }, facts: hosts }).flatMap(({ actions }) => actions);
  return { text, planned, kinds: planned?.consequences?.map(({ kind }) => kind) ?? [], notes: reviewClientTrust(trust).notes };
}

const trusting = (...cas: readonly string[]): string => clientTruststoreText({ ...clients, otherCas: pki.pem(...cas) });

it('names the CAs that tls.clientCa gains and loses', async () => {
  pki.write('renamed.key', pki.read('x1.key'));
  pki.issue('renamed', null, CA_EXTENSIONS);
  pki.issue('renewed', null, CA_EXTENSIONS, { subject: 'x1' });
  const from = (...cas: readonly string[]) => planTruststore([trusting('x1')], cas);
  expect([(await from('renamed')).kinds, (await from('renewed')).kinds, (await from('x1', 'x2')).kinds]).toEqual([
    ['removes-access'],
    [],
    [],
  ]);
  const { planned } = await from('x2');
  expect([planned?.summary, planned?.diff]).toEqual(['update: trust the client CA x2; stop trusting the client CA x1', undefined]);
  expect((await from('x1')).text).toBe(`${clients.authority.certificates}# tls.clientCa\n${pki.pem('x1')}`);
});

it('asks before a dropped CA returns, also if only one broker has dropped it', async () => {
  const both = trusting('x1', 'x2');
  const { text: dropped } = await planTruststore([both], ['x2']);
  expect((await planTruststore([dropped, dropped, both], ['x2'])).text).toBe(dropped);
  const returned = await planTruststore([dropped, both, both], ['x1', 'x2']);
  expect([returned.kinds, returned.text.includes('removed')]).toEqual([['restores-access'], false]);
});

it('neither drops a CA nor brings one back for a command that is about something else', async () => {
  const { text: dropped } = await planTruststore([trusting('x1', 'x2')], ['x2']);
  const { text, notes } = await planTruststore([dropped], ['x1'], true);
  expect([text, notes]).toEqual([dropped, [expect.stringMatching(/drop the CA x2.*bring back the removed CA x1/)]]);
});

it('takes only valid CAs from tls.clientCa, in any order, and keeps what is deployed', async () => {
  const load = (text: string | null, deployed = '') => {
    if (text !== null) pki.write('clients.pem', text);
    return loadClientCas(join(pki.dir, text === null ? 'missing' : 'clients.pem'), deployed, Date.now());
  };
  expect(await load(pki.read('x1.key') + pki.pem('x1', 'x2', 'x1'))).toBe([pki.pem('x1'), pki.pem('x2')].toSorted().join(''));
  expect(await load(pki.pem('x1', 'expired'))).toMatchObject({
    reason: expect.stringContaining('expired on') as string,
    isHarmless: false,
  });
  expect(await load(pki.pem('expired'), pki.pem('expired'))).toBe(pki.pem('expired'));
  expect(await load(pki.pem('leaf'))).toMatchObject({ reason: expect.stringContaining('not a CA') as string });
  expect([await load(null), await load(null, pki.pem('x1'))]).toMatchObject([{ isHarmless: false }, { isHarmless: true }]);
});

it.each([
  [true, 'refused'],
  [false, 'the test without a client certificate failed'],
])('takes only a TLS alert as a refusal (client certificate required: %s)', { tags: ['mvn'] }, async (requestCert, outcome) => {
  const options = { key: pki.read('leaf.key'), cert: pki.pem('leaf'), ca: pki.pem('x1'), requestCert };
  const server = createServer(options, (socket) => socket.on('error', () => undefined).once('data', () => socket.end()));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const dial = () => Promise.resolve(connect((server.address() as AddressInfo).port, '127.0.0.1'));
  const probe = probeKafkaListener(dial, { host: 'a', deadlineMs: 60_000 }, { ca: pki.pem('x1'), address: 'a', mechanism: null });
  expect(await probe.then(() => 'refused', String)).toContain(outcome);
});

it.each([
  [[10], 'ok'],
  [[320], 'warn'],
  [[360], 'crit'],
  [[400], 'crit'],
  [[330, 320], 'warn'],
  [[330, 10], 'ok'],
  [[330, 200], 'warn'],
])('judges certificates that were issued %j days ago as %s', (ages, status) => {
  const [host, resolved] = [freshHost('a', { operatorClockMs: Date.now() }), withUsers(BILLING)];
  const quotas = ages.flatMap((days) => {
    const issuedAt = host.operatorClockMs - days * DAY_MS;
    const issued = { principal: userPrincipalOf(BILLING), issuer: clients.authority.name, issuedAt, notAfter: issuedAt + 365 * DAY_MS };
    return recordIssuedCertificate(issued, EMPTY_SECURITY_STATE);
  });
  const evidence = buildCheckEvidence([
    perHostEvidenceEntry(factsSource, new Map([['a', { ok: true, value: host }]])),
    clusterEvidenceEntry(usersAndAclsSource, { ok: true, value: { ...EMPTY_SECURITY_STATE, quotas } }),
  ]);
  expect(kafkaClientCertificates.judge({ evidence, resolved, hosts: ['a'], placed: resolved.placed })).toMatchObject([{ status }]);
});
