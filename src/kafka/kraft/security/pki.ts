// CA and certificate rotation for Kafka 4: derives the cluster id, the CA and the mTLS certificates from the files on the hosts.
import { caName, certificatesIn, parseCertificate, isoDate, commonNamesIn, verifyCertificate } from '../../../certificates/parse.js';
import { majorityOf, quorumMembersOf } from '../../../model/queries/instances.js';
import type { HostName } from '../../../model/cluster.js';
import { mostFrequent } from '../../../util/collections.js';
import type { DeployedConfig } from '../../../model/component.js';
import type { PlannedCertificate } from '../../../model/membership.js';
import type { FactsByHost, HostFacts } from '../../../model/facts.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { CertificateAuthority, CertificateName, ClusterPki, CertificateValidity } from '../../../model/pki.js';
import { DAY_MS } from '../../../util/units.js';
import { metaPropertiesId } from '../damaged-files.js';
import { deployedConfigsOf } from '../../../service-files/deployed-config.js';
import { replacedHostIps } from '../quorum/replaced-hosts.js';

export interface DeployedPki {
  /** Null if no host has a cluster id. */
  readonly clusterId: string | null;
  readonly authority: CertificateAuthority | null;
}

type ClusterNodes = Pick<ResolvedCluster, 'placed' | 'specs'>;

export const needsPki = ({ placed }: Pick<ResolvedCluster, 'placed'>): boolean =>
  placed.some(({ layout }) => layout.membership !== undefined);

export const textOf = (facts: HostFacts | undefined, path: string): string | null => {
  const file = facts?.files[path];
  return file?.kind === 'file' ? file.text : null;
};

const nodesOf = ({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost) =>
  placed.flatMap(({ instance, layout: { membership, dataDirs } }) => {
    const hostFacts = facts.get(instance.host.name);
    return membership === undefined || hostFacts === undefined ? [] : [{ membership, dataDirs, hostFacts }];
  });

export function deployedPki(resolved: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): DeployedPki {
  const nodes = nodesOf(resolved, facts);
  const formatted = nodes.flatMap(({ membership, dataDirs, hostFacts }) =>
    dataDirs.flatMap(({ path }) => metaPropertiesId(textOf(hostFacts, `${path}/${membership.format.markerFile}`) ?? '', 'cluster') ?? []),
  );
  const planned = nodes.map(({ membership, hostFacts }) => textOf(hostFacts, membership.clusterId)?.trim() ?? '').filter((id) => id !== '');
  return { clusterId: mostFrequent(formatted) ?? mostFrequent(planned), authority: deployedCa(resolved, facts) };
}

/** The newest CA whose key is on any host (an interrupted rotation leaves several), or else the CA that most hosts trust. */
function deployedCa(resolved: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): CertificateAuthority | null {
  const nodes = nodesOf(resolved, facts);
  const keys = nodes.flatMap(({ membership, hostFacts }) => {
    const secret = membership.caKey && hostFacts.secrets[membership.caKey.path];
    return secret?.kind === 'there' ? (secret.sha256 ?? []) : [];
  });
  const caCopies = nodes.flatMap(({ membership: { caKey }, hostFacts }) => (caKey && textOf(hostFacts, caKey.publicPath)) ?? []);
  const trusted = nodes.flatMap(({ membership, hostFacts }) => certificatesIn(textOf(hostFacts, membership.truststore) ?? ''));
  const all = [...new Set([...caCopies, ...trusted])].flatMap((certificates) => {
    const content = parseCertificate(certificates);
    if (content === null) return [];
    const key = keys.find((sha256) => caName(sha256) === content.name) ?? null;
    return [{ authority: { name: content.name, certificates, key }, notBefore: content.notBefore }];
  });
  const [newest] = all.filter(({ authority }) => authority.key !== null).toSorted((a, b) => b.notBefore - a.notBefore);
  const mostTrusted = mostFrequent(trusted);
  return newest?.authority ?? all.find(({ authority }) => authority.certificates === mostTrusted)?.authority ?? null;
}

/** Certificates are renewed this long before expiry, because renewal needs a fams-ops run, and runs can be months apart. */
const RENEWAL_WINDOW_MS = 180 * DAY_MS;
const CERTIFICATE_YEARS = 10;
/** Long enough to outlive every certificate that the CA issues in its first ten years. */
const CA_YEARS = 20;
/** Maximum clock skew to allow for. The operator must correct a clock that is further behind. */
const MAX_CLOCK_SKEW_MS = 30 * DAY_MS;

/** Backdates a new certificate so that it is already valid on hosts whose clock is behind. */
const notBeforeFor = (facts: FactsByHost, now: number): number =>
  Math.max(now - MAX_CLOCK_SKEW_MS, Math.min(now, ...[...facts.values()].map(({ clockMs }) => clockMs))) - DAY_MS;

function yearsAfter(ms: number, years: number): number {
  const end = new Date(ms);
  return end.setUTCFullYear(end.getUTCFullYear() + years);
}

/** The validity period of a new CA, in epoch ms. @param previous the CA that it replaces */
export function newCaValidity(
  facts: FactsByHost,
  now: number,
  previous: CertificateAuthority | null,
): { readonly from: number; readonly until: number } {
  // The new CA's notBefore must be later than the previous CA's, so that an interrupted rotation is resumed and not reverted.
  const after = previous === null ? 0 : (parseCertificate(previous.certificates)?.notBefore ?? 0) + 1000;
  return { from: Math.max(notBeforeFor(facts, now), after), until: yearsAfter(now, CA_YEARS) };
}

/** Whether the CA expires so soon that it must be rotated before node certificates can be renewed. */
export const isCaExpiring = ({ certificates }: CertificateAuthority, now: number): boolean =>
  (parseCertificate(certificates)?.notAfter ?? 0) - now < RENEWAL_WINDOW_MS;

/** The config that each running process was started with. */
const runningConfigs = ({ placed, specs }: ClusterNodes, facts: FactsByHost): readonly DeployedConfig[] =>
  placed.flatMap(({ instance, layout }) => {
    const spec = specs.find(({ name }) => name === instance.component);
    return spec === undefined ? [] : (deployedConfigsOf(facts.get(instance.host.name), spec, layout).running ?? []);
  });

/** The CA names in each node's truststore file. */
const trustedCaNames = (nodes: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly (readonly string[])[] =>
  nodesOf(nodes, facts).map(({ membership, hostFacts }) => commonNamesIn(textOf(hostFacts, membership.truststore) ?? ''));

/**
 * Whether a majority of the controllers trusts only this CA. Previous CAs are then permanently retired: their keys may be compromised, so a
 * host that missed the rotation must not reintroduce them.
 */
function isOnlyTrustedCa(resolved: ClusterNodes, facts: FactsByHost, { name }: CertificateAuthority): boolean {
  const voters = quorumMembersOf(resolved);
  const alone = trustedCaNames({ placed: voters }, facts).filter((names) => names.length === 1 && names[0] === name);
  return alone.length >= majorityOf(voters.length);
}

/** Names of the previous CAs that must stay trusted, because running nodes or launched applications still use their certificates. */
export function previousCasInUse(
  resolved: ClusterNodes,
  facts: FactsByHost,
  authority: CertificateAuthority,
): { readonly nodes: readonly string[]; readonly programs: readonly string[] } {
  if (isOnlyTrustedCa(resolved, facts, authority)) return { nodes: [], programs: [] };
  const isPrevious = (name: string): boolean => name !== authority.name;
  return { nodes: nodeIssuers(resolved, facts).filter(isPrevious), programs: applicationIssuers(resolved, facts).filter(isPrevious) };
}

const nodeIssuers = (resolved: ClusterNodes, facts: FactsByHost): readonly string[] =>
  runningConfigs(resolved, facts).flatMap(({ certificate }) => certificate?.authority ?? []);

/** Only `fams-ops launch` reissues application certificates, so the nodes must trust their issuing CAs until then. */
const applicationIssuers = ({ placed }: ClusterNodes, facts: FactsByHost): readonly string[] =>
  placed.flatMap(({ instance, layout: { membership, certificates = [] } }) =>
    membership !== undefined
      ? []
      : certificates.flatMap(({ publicPath }) => parseCertificate(textOf(facts.get(instance.host.name), publicPath) ?? '')?.issuer ?? []),
  );

/** Whether a CA rotation is unfinished: a previous CA is still trusted or in use. Hosts that missed the entire rotation do not count. */
export function isCaRotationInProgress(resolved: ClusterNodes, facts: FactsByHost, authority: CertificateAuthority): boolean {
  const { nodes, programs } = previousCasInUse(resolved, facts, authority);
  const previousRetired = isOnlyTrustedCa(resolved, facts, authority);
  const participating = trustedCaNames(resolved, facts).filter((names) => !previousRetired || names.includes(authority.name));
  return nodes.length + programs.length > 0 || participating.flat().some((name) => name !== authority.name);
}

/** Plans the certificate validity periods and the set of trusted CAs. @param now epoch ms */
export function planPki(
  resolved: ClusterNodes,
  facts: FactsByHost,
  identity: Pick<ClusterPki, 'clusterId' | 'authority'>,
  now: number,
): ClusterPki {
  const { authority } = identity;
  const [signer = ''] = certificatesIn(authority.certificates);
  const caExpiry = parseCertificate(signer)?.notAfter ?? 0;
  const certificates = new Map<HostName, Readonly<Partial<Record<CertificateName, CertificateValidity>>>>();
  for (const { instance, layout } of resolved.placed)
    for (const use of layout.certificates ?? []) {
      const host = instance.host.name;
      const existing = verifyCertificate(textOf(facts.get(host), use.publicPath) ?? '', signer, use.address);
      const renewed = existing === null || existing.notAfter - now < RENEWAL_WINDOW_MS;
      const [from, until] = renewed
        ? [notBeforeFor(facts, now), Math.min(yearsAfter(now, CERTIFICATE_YEARS), caExpiry)]
        : [existing.notBefore, existing.notAfter];
      certificates.set(host, { ...certificates.get(host), [use.name]: { since: isoDate(from), until: isoDate(until) } });
    }
  const { nodes, programs } = previousCasInUse(resolved, facts, authority);
  const previous = new Set([...nodes, ...programs]);
  const trusted = nodesOf(resolved, facts).flatMap(({ membership, hostFacts }) =>
    certificatesIn(textOf(hostFacts, membership.truststore) ?? ''),
  );
  const stillTrusted = [...new Set(trusted)].filter((other) => previous.has(parseCertificate(other)?.name ?? '')).toSorted();
  const open = runningConfigs(resolved, facts).some((running) => running.open === true);
  const replaced = replacedHostIps(resolved, facts);
  return { ...identity, authorities: [signer, ...stillTrusted].join(''), certificates, open, ...(replaced.length > 0 && { replaced }) };
}

/** Whether the host has this certificate, issued by the current CA, and its private key. */
export function hasCurrentCertificate(use: PlannedCertificate, { authority }: Pick<ClusterPki, 'authority'>, facts: HostFacts): boolean {
  const [signer = '', ...crossCerts] = certificatesIn(authority.certificates);
  const text = textOf(facts, use.publicPath) ?? '';
  const existing = verifyCertificate(text, signer, use.address);
  return (
    facts.secrets[use.path]?.kind === 'there' &&
    (use.derived === undefined || facts.secrets[use.derived.path]?.kind === 'there') &&
    existing !== null &&
    (use.advertised === undefined || verifyCertificate(text, signer, use.advertised) !== null) &&
    isoDate(existing.notBefore) === use.since &&
    isoDate(existing.notAfter) === use.until &&
    certificatesIn(text).slice(1).join('') === crossCerts.join('')
  );
}

/** Names of the CAs that signed or cross-signed this CA. A client that trusts any of them accepts its certificates. */
const crossSigners = ({ certificates }: CertificateAuthority): readonly string[] =>
  certificatesIn(certificates).flatMap((one) => parseCertificate(one)?.issuer ?? []);

/** Whether a running node's certificate is expired at `now` (epoch ms) or from an incompatible CA, which rules out a rolling restart. */
export function hasIncompatibleCertificate(
  running: DeployedConfig | null,
  { authority }: Pick<ClusterPki, 'authority'>,
  now: number,
): boolean {
  const certificate = running?.certificate;
  return certificate !== undefined && (Date.parse(certificate.until) <= now || !crossSigners(authority).includes(certificate.authority));
}

/** Whether a previous CA or ANONYMOUS access is still allowed while nodes restart. A second rolling restart removes it. */
export const isSecurityChangeInProgress = ({ cluster, trust }: Pick<ResolvedCluster, 'cluster' | 'trust'>): boolean =>
  trust !== null && (certificatesIn(trust.authorities).length > 1 || (trust.open && cluster.access === 'closed'));
