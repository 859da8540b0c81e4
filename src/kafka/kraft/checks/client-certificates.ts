// kafka.client-certificates: is a client certificate that fams-ops issued, or a CA in `tls.clientCa`, about to expire?
import { certificatesIn, commonNamesIn, isoDate, parseCertificate } from '../../../certificates/parse.js';
import type { Finding, RemedyOrText } from '../../../model/check.js';
import { check, CLUSTER_FINDING_TARGET, crit, ok, okFindingWithAdvice, warn, facts } from '../../../model/checks/check.js';
import { changes, conditional, ops, remedy } from '../../../model/checks/remedy.js';
import { issuedCertificatesOf, type IssuedClientCertificate } from '../../../model/queries/issued-certificates.js';
import { credentialOf, userPrincipalOf } from '../../../model/queries/users.js';
import { DAY_MS } from '../../../util/units.js';
import { usersAndAclsSource } from '../../live/sources.js';

interface Limits {
  readonly warnDays: number;
  readonly critDays: number;
}

export const kafkaClientCertificates = check({
  id: 'kafka.client-certificates',
  title: 'Client certificates are not about to expire',
  needs: { facts, users: usersAndAclsSource },
  of: 'kafka',
  limits: { warnDays: 60, critDays: 14 },
  explain:
    'Checks the certificates that "fams-ops client-config" has issued, and the CAs from tls.clientCa on the brokers. Expiry within ' +
    'warnDays is a warning, and within critDays it is critical. A certificate counts as renewed once another one is issued for its ' +
    'user during its last warnDays. The check cannot tell which one an application uses, and never sees a certificate that others issue.',
  judge: ({ facts, users }, { cluster, trust }, _brokers, limits) => {
    const [clients, [host]] = [trust?.clients, [...facts.values()]];
    if (clients === undefined || users === null || host === undefined)
      return [ok(CLUSTER_FINDING_TARGET, null, 'no user has a client certificate')];
    const [now, issuers] = [host.operatorClockMs, commonNamesIn(clients.authority.certificates)];
    const issued = cluster.users
      .filter((user) => credentialOf(user).kind === 'issued-certificate')
      .map((user) => judgeUser(user.name, issuedCertificatesOf(userPrincipalOf(user), users), issuers, now, limits));
    const cas = certificatesIn(clients.deployedCas).flatMap((pem) => parseCertificate(pem) ?? []);
    const fix = remedy`Replace it in the file that tls.clientCa names, then run ${conditional(ops.provision)}.`;
    const findings = [
      ...issued,
      ...cas.map(({ name, notAfter }) => judgeExpiry('tls.clientCa', `the CA ${JSON.stringify(name)}`, notAfter, now, limits, fix)),
    ];
    return findings.length > 0
      ? findings
      : [warn('tls.clientCa', null, 'the CAs are not installed', remedy`Run ${conditional(ops.provision)}.`)];
  },
});

function judgeUser(
  name: string,
  all: readonly IssuedClientCertificate[],
  issuers: readonly string[],
  now: number,
  limits: Limits,
): Finding {
  const target = `user ${name}`;
  const fix = remedy`Run ${conditional(changes('fams-ops client-config --user', name))} to issue a certificate, and deploy the file.`;
  const trusted = all.filter(({ issuer }) => issuers.includes(issuer));
  const isRenewed = ({ issuedAt, notAfter }: IssuedClientCertificate): boolean =>
    trusted.some((other) => other.issuedAt > Math.max(issuedAt, notAfter - limits.warnDays * DAY_MS));
  const due = trusted.find((one) => !isRenewed(one));
  if (due === undefined)
    return all.length === 0
      ? okFindingWithAdvice(target, null, 'has no certificate yet', fix)
      : warn(target, null, 'the CA of its certificates has been replaced', fix);
  const finding = judgeExpiry(target, 'its certificate', due.notAfter, now, limits, fix);
  const previous = trusted.find((one) => one.notAfter > now && one.notAfter < due.notAfter - DAY_MS);
  if (finding.status !== 'ok' || previous === undefined) return finding;
  const message = `${finding.message}; the previous one expires on ${isoDate(previous.notAfter)}`;
  return okFindingWithAdvice(target, finding.value, message, 'Give every application the new client config before then.');
}

function judgeExpiry(target: string, subject: string, notAfter: number, now: number, limits: Limits, fix: RemedyOrText): Finding {
  const days = Math.floor((notAfter - now) / DAY_MS);
  const message = `${subject} ${days < 0 ? 'expired' : 'expires'} on ${isoDate(notAfter)}`;
  return days >= limits.warnDays ? ok(target, days, message) : (days < limits.critDays ? crit : warn)(target, days, message, fix);
}
