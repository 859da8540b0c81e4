// kafka.certificates: are the CA and the mTLS certificates valid, or is a certificate rotation due?
import { certificatesIn, parseCertificate, isoDate, commonNamesIn, type CertificateInfo } from '../../../certificates/parse.js';
import { asRootCause, check, facts, CLUSTER_FINDING_TARGET, crit, ok, warn } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { HostFacts } from '../../../model/facts.js';
import { caKeyFilesOf, type PlannedCertificate } from '../../../model/membership.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { changes, conditional, forHost, on, ops, reads, remedy, restarts } from '../../../model/checks/remedy.js';
import { DAY_MS } from '../../../util/units.js';
import { nodeCertificatesSource, type PeerCertificate } from '../security/live/peer-certificates.js';
import { flatMapWithFacts, majorityOf, quorumMembersOf } from '../../../model/queries/instances.js';

interface Limits {
  readonly warnDays: number;
  readonly critDays: number;
}

const CHECK_ID = 'kafka.certificates';

export const kafkaCertificates = check({
  id: CHECK_ID,
  title: 'Certificates are valid and not about to expire',
  needs: { facts, certificates: nodeCertificatesSource },
  of: ['controller', 'kafka'],
  needsExtraReads: true,
  limits: { warnDays: 180, critDays: 14 },
  explain:
    'Kafka 4 nodes and fams-ops authenticate each other with mTLS, using certificates issued by the cluster CA. Certificates are ' +
    'valid for 10 years, the CA for 20. The check inspects both the certificate that a running node presents and the files on its ' +
    'host. Expiry within warnDays is a warning, and within critDays it is critical; "fams-ops provision" renews the certificates with ' +
    'a rolling restart. Once they expire, all nodes reject each other. A node also rejects the others if its clock is outside their ' +
    'validity period. A node that was down during a CA rotation is rejected until "fams-ops provision" issues it a new certificate.',
  judge: ({ facts, certificates }, resolved, placed, limits) => {
    const nodes = placed.filter(({ layout }) => layout.membership !== undefined);
    const findings = flatMapWithFacts(nodes, facts, (placement, host) => {
      return [judgeNode(placement, host, certificates, commonNamesIn(resolved.trust?.authorities ?? ''), limits)];
    });
    return [...withExpiryAsRootCause(findings, nodes, resolved), ...judgeCa(resolved, [...facts.values()], limits)];
  },
});

const targetOf = ({ instance }: PlacedInstance): string => `${instance.host.name}/${instance.component}`;

/** If most controllers are rejected, the cluster is down already, so the downtime is no longer the operator's decision. */
function withExpiryAsRootCause(
  findings: readonly Finding[],
  nodes: readonly PlacedInstance[],
  resolved: ResolvedCluster,
): readonly Finding[] {
  const expired = findings.filter(({ value }) => Number(value) < 0);
  const voters = quorumMembersOf(resolved).map(targetOf);
  const expiredVoters = expired.filter(({ target }) => voters.includes(target));
  const isDown = expired.length === nodes.length || expiredVoters.length >= majorityOf(voters.length);
  return findings.map((finding) => {
    if (!expired.includes(finding)) return finding;
    if (!isDown) return asRootCause([finding.target], finding);
    const commands = finding.commands.map((step) => ({ ...step, conditional: false }));
    const [first = finding] = expired;
    if (finding !== first) return { ...finding, commands, causedBy: { id: CHECK_ID, target: first.target } };
    return asRootCause(resolved.placed.map(targetOf), { ...finding, commands });
  });
}

const RENEW_REMEDY = remedy`Run ${ops.provision} to renew the certificates with a rolling restart.`;
const REISSUE_REMEDY = remedy`Run ${ops.provision} to issue a new certificate.`;

interface LabeledCertificate {
  readonly label: string;
  readonly certificate: CertificateInfo;
}

/** @returns the host's certificate, or the path of its private key if either file is missing */
function deployedCertificate({ files, secrets }: HostFacts, { name, publicPath, path }: PlannedCertificate): LabeledCertificate | string {
  const file = files[publicPath];
  const certificate = file?.kind === 'file' ? parseCertificate(file.text ?? '') : null;
  if (certificate === null || secrets[path]?.kind !== 'there') return path;
  return { label: name === 'node' ? 'its certificate' : `the ${name} certificate`, certificate };
}

function judgeNode(
  { instance, layout }: PlacedInstance,
  host: HostFacts,
  peerCerts: readonly PeerCertificate[],
  trusted: readonly string[],
  limits: Limits,
): Finding {
  const target = `${host.host}/${instance.component}`;
  const { membership, certificates = [] } = layout;
  const exposedKey = [caKeyFilesOf(membership), certificates].flat().find(({ path }) => isReadableByOthers(host, path));
  const deployed = certificates.map((use) => deployedCertificate(host, use));
  const missing = deployed.filter((one) => typeof one === 'string');
  const peer = peerCerts.find((one) => one.host === host.host && one.component === instance.component);
  const presented = parseCertificate(peer?.certificate ?? '');
  const labeled = [
    ...deployed.filter((one) => typeof one !== 'string'),
    ...(presented === null ? [] : [{ label: 'the certificate that it presents', certificate: presented }]),
  ];
  const firstToExpire = labeled.toSorted((a, b) => a.certificate.notAfter - b.certificate.notAfter)[0];
  // Only a warning, because other checks report the impact of the node being down.
  if (firstToExpire === undefined)
    return warn(target, null, 'has no certificate and cannot start', remedy`Run ${ops.provision} to issue a certificate.`);
  const { label, certificate } = firstToExpire;
  const days = Math.floor((certificate.notAfter - host.operatorClockMs) / DAY_MS);
  const until = isoDate(certificate.notAfter);
  if (days < 0) {
    const fix = remedy`Run ${conditional(restarts('fams-ops provision --allow downtime'))} to issue new certificates and restart all nodes at once.`;
    return crit(target, days, `${label} expired on ${until}, so the nodes reject each other`, fix);
  }
  if (presented !== null && (host.clockMs < presented.notBefore || host.clockMs > presented.notAfter)) {
    const message = `the clock of ${host.host} says ${isoDate(host.clockMs)}, outside the validity period of the certificates, so it rejects the other nodes`;
    const fix = remedy`Correct the clock on that host (see ${forHost(host.host, reads('timedatectl'))}), then run ${conditional(ops.restart(instance.component, host.host))}.`;
    return crit(target, days, message, fix);
  }
  if (labeled.some((one) => !trusted.includes(one.certificate.issuer)))
    return warn(target, days, 'its certificate was issued by a previous CA, so the other nodes reject it', REISSUE_REMEDY);
  if (exposedKey !== undefined) {
    const chmod = on(host.host, changes('chmod 600', exposedKey.path));
    const fix =
      exposedKey.path === membership?.clientCaKey?.path
        ? remedy`Run ${chmod}. If the key may have leaked, then run ${conditional(restarts('fams-ops provision --new-client-ca'))}.`
        : remedy`Run ${chmod}. If the key may have leaked, then run ${conditional(restarts('fams-ops provision --new-certificates'))}.`;
    return warn(target, days, `the private key ${exposedKey.path} is readable by other users on ${host.host}`, fix);
  }
  if (missing.length > 0)
    return warn(target, days, `cannot restart because a key or certificate is missing: ${missing.join(' and ')}`, REISSUE_REMEDY);
  return judgeExpiry(target, days, `${label} is valid until ${until}`, limits);
}

const isReadableByOthers = ({ secrets }: HostFacts, path: string): boolean => {
  const file = secrets[path];
  return file?.kind === 'there' && (file.mode & 0o077) !== 0;
};

function judgeCa({ trust }: ResolvedCluster, hosts: readonly HostFacts[], limits: Limits): readonly Finding[] {
  const content = parseCertificate(certificatesIn(trust?.authority.certificates ?? '')[0] ?? '');
  const [host] = hosts;
  if (trust === null || content === null || host === undefined) return [];
  const days = Math.floor((content.notAfter - host.operatorClockMs) / DAY_MS);
  if (trust.authority.key === null) {
    const fix = remedy`Bring back a host that has conf/authority.pem. If the key is permanently lost, run ${conditional(restarts('fams-ops provision --new-certificates --allow downtime'))}.`;
    return [warn(CLUSTER_FINDING_TARGET, days, 'no host has the CA private key, so no new certificates can be issued', fix)];
  }
  return [judgeExpiry(CLUSTER_FINDING_TARGET, days, `the CA certificate is valid until ${isoDate(content.notAfter)}`, limits)];
}

function judgeExpiry(target: string, days: number, message: string, { warnDays, critDays }: Limits): Finding {
  if (days >= warnDays) return ok(target, days, message);
  return (days < critDays ? crit : warn)(target, days, `${message} (${days} days left)`, RENEW_REMEDY);
}
