// Real CAs and certificates for simulated clusters. They are generated up front, because key generation does not run in virtual time.
import { issueCertificate, createCa } from '../../src/certificates/issue.js';
import { caName } from '../../src/certificates/parse.js';
import type { PlannedCertificate } from '../../src/model/membership.js';
import type { FactsByHost } from '../../src/model/facts.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import type { ClusterPki, CertificateName } from '../../src/model/pki.js';
import { deployedPki, needsPki, newCaValidity, planPki } from '../../src/kafka/kraft/security/pki.js';
import { sha256 } from './machine.js';

/** What a run generates for a new cluster. */
export type GeneratedPki = Pick<ClusterPki, 'clusterId' | 'authority'>;

/** The date on which all certificates are issued. */
const NOW = Date.parse('2026-01-01T12:00:00Z');
const ADDRESSES = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'];
/** Consecutive runs generate different cluster ids, which must never end up mixed on the hosts. */
const IDS = ['Zmlyc3Qgc2ltdWxhdGVkIA', 'c2Vjb25kIHNpbXVsYXRlZA', 'dGhpcmQgc2ltdWxhdGVkIA'];

interface Generated {
  readonly fresh: readonly GeneratedPki[];
  /** Keyed by CA, subject and address. */
  readonly certificates: ReadonlyMap<string, string>;
}

let generated: Generated | null = null;

const keyOf = (ca: string, { name, address }: Pick<PlannedCertificate, 'name' | 'address'>): string => `${ca} ${name} ${address ?? ''}`;

/** Must be called before a Kafka 4 cluster is simulated. @param clients components that need a client certificate */
export async function generatePki(...clients: readonly CertificateName[]): Promise<void> {
  if (generated !== null) return;
  const certificates = new Map<string, string>();
  const fresh: GeneratedPki[] = [];
  // Simulated clocks start in 1970, so backdate the certificates as far as the product tolerates.
  const { from, until } = newCaValidity(new Map(), NOW - 30 * 86_400_000, null);
  for (const clusterId of IDS) {
    const signer = await createCa(new Date(from), new Date(until));
    const key = sha256(signer.key);
    const name = caName(key);
    fresh.push({ clusterId, authority: { name, certificates: signer.certificate, key } });
    const nodes = ADDRESSES.map((address) => ({ name: 'node', address }) as const);
    for (const use of [...nodes, ...(['fams-ops', ...clients] as const).map((client) => ({ name: client, address: null }))]) {
      const { certificate } = await issueCertificate(signer, { ...use, from: new Date(from), until: new Date('2036-01-01T12:00:00Z') });
      certificates.set(keyOf(name, use), certificate);
    }
  }
  generated = { fresh, certificates };
}

export function generatedPkiOf(run: number): GeneratedPki {
  const fresh = generated?.fresh[run % IDS.length];
  if (fresh === undefined) throw new Error('the CAs have not been generated yet');
  return fresh;
}

export function certificateOf(ca: string, use: PlannedCertificate): string {
  const certificate = generated?.certificates.get(keyOf(ca, use));
  if (certificate === undefined) throw new Error(`no certificate was generated for ${keyOf(ca, use)}`);
  return certificate;
}

/** Uses the cluster id and CA from the hosts, and falls back to those of this run. */
export function resolveSimulatedPki(fresh: () => GeneratedPki, assumed: ResolvedCluster, facts: FactsByHost): ClusterPki | null {
  if (!needsPki(assumed)) return null;
  const { clusterId, authority: ca } = deployedPki(assumed, facts);
  const own = fresh();
  return planPki(assumed, facts, { clusterId: clusterId ?? own.clusterId, authority: ca ?? own.authority }, NOW);
}
