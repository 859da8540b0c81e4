// kafka.listener-certificate: is the certificate from the inventory's `tls` about to expire?
import { certificatesIn, isoDate, parseCertificate, type CertificateInfo } from '../../../certificates/parse.js';
import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { check, CLUSTER_FINDING_TARGET, crit, ok, okFindingWithAdvice, warn, facts } from '../../../model/checks/check.js';
import { remedy, ops, conditional } from '../../../model/checks/remedy.js';
import type { Finding } from '../../../model/check.js';
import type { ListenerCertificate } from '../../../model/pki.js';
import { DAY_MS } from '../../../util/units.js';
import { deployedListenerCertificate, hasUnfinishedReload } from '../security/listener-certificate.js';

const RENEW_REMEDY = remedy`Renew the file that tls.certificate names, then run ${conditional(ops.provision)} to load it without a restart.`;
const LOAD_REMEDY = remedy`Run ${conditional(ops.provision)} on a machine that has the private key.`;

export const kafkaListenerCertificate = check({
  id: 'kafka.listener-certificate',
  title: 'Your own listener certificate is not about to expire',
  needs: { facts },
  of: KAFKA_COMPONENT,
  limits: { warnPercent: 25, critPercent: 10, warnDays: 60, critDays: 14 },
  explain:
    'Checks the certificate from tls on each broker host, with its chain. It is a warning if less than warnPercent of its lifetime ' +
    'and less than warnDays are left, and critical below critPercent and critDays. The check needs none of the local files.',
  judge: ({ facts }, { trust }, brokers, limits) => {
    const findings = brokers.flatMap((broker): readonly Finding[] => {
      const host = facts.get(broker.instance.host.name);
      if (host === undefined || broker.instance.host.tls === undefined) return [];
      const target = `${host.host}/${KAFKA_COMPONENT}`;
      const deployed = deployedListenerCertificate(broker, host);
      const first = deployed === null ? undefined : firstToExpire(deployed);
      if (first === undefined) return [warn(target, null, 'the certificate from tls is not installed', LOAD_REMEDY)];
      const left = first.notAfter - host.operatorClockMs;
      const isBelow = (percent: number, days: number): boolean =>
        left < Math.min(((first.notAfter - first.notBefore) * percent) / 100, days * DAY_MS);
      const local = trust?.listeners?.get(host.host);
      const isRenewed = local?.kind === 'loaded' && local.defect === null && local.chain !== deployed?.chain;
      const [days, fix] = [Math.floor(left / DAY_MS), isRenewed ? LOAD_REMEDY : RENEW_REMEDY];
      const message = `the certificate ${JSON.stringify(first.name)} ${left < 0 ? 'expired' : 'expires'} on ${isoDate(first.notAfter)}`;
      if (isBelow(limits.critPercent, limits.critDays)) return [crit(target, days, message, fix)];
      if (hasUnfinishedReload(broker, host)) return [warn(target, days, `${message}; its renewal is unfinished`, LOAD_REMEDY)];
      if (isBelow(limits.warnPercent, limits.warnDays)) return [warn(target, days, message, fix)];
      return [
        isRenewed ? okFindingWithAdvice(target, days, `${message}; the inventory has a different one`, fix) : ok(target, days, message),
      ];
    });
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, null, 'no broker that could be read uses a certificate from tls')];
  },
});

/** One valid root is enough, so only the last root to expire counts. */
function firstToExpire({ chain, ca }: ListenerCertificate): CertificateInfo | undefined {
  const parse = (pem: string): readonly CertificateInfo[] => certificatesIn(pem).flatMap((one) => parseCertificate(one) ?? []);
  const byExpiry = (a: CertificateInfo, b: CertificateInfo): number => a.notAfter - b.notAfter;
  return [...parse(chain), ...parse(ca).toSorted(byExpiry).slice(-1)].toSorted(byExpiry)[0];
}
