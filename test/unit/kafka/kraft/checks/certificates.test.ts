// kafka.certificates: expiry, missing or readable keys, and clock skew.
import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../../../src/model/check.js';
import { verdictText } from '../../../../../src/views/verdict.js';
import { issueCertificate, createCa, type IssuedCertificate } from '../../../../../src/certificates/issue.js';
import { parseCertificate } from '../../../../../src/certificates/parse.js';
import { kafkaCertificates } from '../../../../../src/kafka/kraft/checks/certificates.js';
import { nodeCertificatesSource } from '../../../../../src/kafka/kraft/security/live/peer-certificates.js';
import { clusterEvidenceEntry, buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { facts } from '../../../../../src/model/checks/check.js';
import type { HostFacts, SecretFileFacts } from '../../../../../src/model/facts.js';
import { resolvedFor } from '../../../../support/fixtures/cluster.js';
import { clusterFor, fileOf, freshHost } from '../../../../support/fixtures/facts.js';

const DAY_MS = 86_400_000;
const NOW = Date.parse('2026-12-24T12:00:00Z');
const day = (days: number): Date => new Date(NOW + days * DAY_MS);

const OPTIONS = { kafka: '4.4.0', hosts: ['10.0.0.1'] };
const ca = await createCa(day(-1), day(7300));
const newCa = await createCa(day(0), day(7300));
const validFor = (days: number): Promise<IssuedCertificate> =>
  issueCertificate(ca, { name: 'node', address: '10.0.0.1', from: day(-1), until: day(days) });

interface Given {
  /** Days until the presented certificate (`shown`) and the one on disk (`written`) expire. */
  readonly shown?: number;
  readonly written?: number;
  readonly key?: SecretFileFacts;
  readonly host?: Partial<HostFacts>;
  readonly lost?: true;
  /** Whether the cluster has a second broker, which could not be read. */
  readonly hasUnreadBroker?: true;
  /** The trusted CA certificates, as PEM. */
  readonly trusted?: string;
}

const KEY: SecretFileFacts = { kind: 'there', mode: 0o600, owner: 'fams', sha256: '' };

async function judged({
  shown = 3600,
  written = shown,
  key = KEY,
  host = {},
  lost,
  hasUnreadBroker,
  trusted = ca.certificate,
}: Given): Promise<readonly Finding[]> {
  const { placed, ...assumed } = clusterFor(OPTIONS);
  const brokers = placed.filter(({ instance }) => instance.component === 'kafka');
  const uses = brokers.flatMap(({ layout }) => layout.certificates ?? []);
  const { certificate } = await validFor(written);
  const hostFacts = freshHost('10.0.0.1', {
    clockMs: NOW,
    operatorClockMs: NOW,
    files: Object.fromEntries(uses.map(({ publicPath }) => [publicPath, fileOf(certificate, 0o644)])),
    secrets: Object.fromEntries(uses.map(({ path }) => [path, key])),
    ...host,
  });
  const { trust } = resolvedFor(OPTIONS);
  const signer = {
    name: parseCertificate(ca.certificate)?.name ?? '',
    certificates: ca.certificate,
    key: lost === true ? null : 'k',
  };
  const presented = { host: '10.0.0.1', component: 'kafka', certificate: (await validFor(shown)).certificate, reason: '' } as const;
  const evidence = buildCheckEvidence([
    perHostEvidenceEntry(facts, new Map([['10.0.0.1', { ok: true, value: hostFacts }]])),
    clusterEvidenceEntry(nodeCertificatesSource, { ok: true, value: [presented] }),
  ]);
  const resolved = { ...assumed, placed, trust: trust === null ? null : { ...trust, authority: signer, authorities: trusted } };
  const unread = clusterFor({ ...OPTIONS, hosts: ['10.0.0.2'] }).placed.filter(
    ({ instance }) => hasUnreadBroker && instance.component === 'kafka',
  );
  return kafkaCertificates.judge({ evidence, resolved, hosts: ['10.0.0.1'], placed: [...brokers, ...unread] });
}

const findings = async (given: Given): Promise<readonly string[]> =>
  (await judged(given)).map(({ status, message }) => `${status}: ${message}`);

it.each<[string, Given, RegExp]>([
  ['chmod for a readable key', { key: { ...KEY, mode: 0o644 } }, /^Next: fams-ops exec --limit 10\.0\.0\.1 -- chmod 600 \/\S+\.pem$/m],
  ['no new CA for a lost CA key', { lost: true }, /^Next: fams-ops verify --explain kafka\.certificates$/m],
  ['downtime if all certificates have expired', { shown: -0.5 }, /^Next: fams-ops provision --allow downtime$/m],
  ['no downtime if a node may still work', { shown: -0.5, hasUnreadBroker: true }, /^Next: fams-ops verify --explain/m],
])('suggests %s', async (_, given, next) => {
  const checks = (await judged(given)).map((finding) => ({ ...finding, id: kafkaCertificates.id, tier: 'storage' as const, ms: 0 }));
  expect(verdictText({ status: 'warn', checks }, '', false)).toMatch(next);
});

describe('certificates', () => {
  it.each<[string, Given, string]>([
    ['are ok when they are valid for years', {}, 'ok: its certificate is valid until 2036-11-01'],
    ['are a warning within six months of expiry', { shown: 100 }, 'warn: its certificate is valid until 2027-04-03 (100 days left)'],
    ['are critical within days of expiry', { shown: 5 }, 'crit: its certificate is valid until 2026-12-29 (5 days left)'],
    ['are critical once expired', { shown: -0.5 }, 'crit: its certificate expired on 2026-12-24, so the nodes reject each other'],
    [
      'count as renewed only once the node presents them',
      { shown: 5, written: 3600 },
      'crit: the certificate that it presents is valid until 2026-12-29 (5 days left)',
    ],
    [
      'are critical on a host whose clock is outside their validity period',
      { host: { clockMs: NOW - 30 * DAY_MS } },
      'crit: the clock of 10.0.0.1 says 2026-11-24, outside the validity period of the certificates, so it rejects the other nodes',
    ],
    [
      'are a warning when issued by a previous CA',
      { trusted: newCa.certificate },
      'warn: its certificate was issued by a previous CA, so the other nodes reject it',
    ],
    [
      'are a warning when other users can read the private key',
      { key: { ...KEY, mode: 0o644 } },
      'warn: the private key /home/fams/.fams-ops/fams/conf/node.pem is readable by other users on 10.0.0.1',
    ],
    [
      'are a warning when the private key is missing',
      { key: { kind: 'absent' } },
      'warn: cannot restart because a key or certificate is missing: /home/fams/.fams-ops/fams/conf/node.pem',
    ],
  ])('%s', async (_what, given, finding) => {
    expect(await findings(given)).toEqual([finding, 'ok: the CA certificate is valid until 2046-12-19']);
  });

  it('cannot be issued when the CA private key is lost', async () => {
    const [, ofCluster] = await findings({ lost: true });
    expect(ofCluster).toBe('warn: no host has the CA private key, so no new certificates can be issued');
  });
});
