import type { Finding, Remedy } from '../../../model/check.js';
import type { Instance } from '../../../model/component.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import { check, CLUSTER_FINDING_TARGET, conditional, ok, okFindingWithAdvice, ops, remedy, warn } from '../../../model/checks/check.js';
import { groupBy } from '../../../util/collections.js';
import { isPublicIpv4 } from '../../../util/private-networks.js';
import { escapeInvisibleChars, formatList } from '../../../util/text.js';
import { failedLoginsSource, type FailedLogin } from '../security/live/failed-logins.js';

const WINDOW_MINUTES = 5;
const MIN_FAILURES = 5;
/** Longer than the pause between a client's attempts, and than the broker's limit on these log lines can hide them. */
const SILENCE_MS = 90_000;

const LOGIN_ADVICE = 'Check its password, which may have been rotated or removed, or its token, for which the log has the reason.';
const TLS_ADVICE = "Check that it uses TLS, trusts the cluster's CA and, on the certificate listener, has a valid certificate.";

export const kafkaLogins = check({
  id: 'kafka.logins',
  title: 'Clients whose logins keep failing',
  needs: { failures: failedLoginsSource },
  of: 'kafka',
  subject: 'applications',
  needsExtraReads: true,
  limits: { warnSeconds: 60 },
  impact: { warn: 'client-refused' },
  explain:
    `Names each address from which at least ${MIN_FAILURES} logins or TLS handshakes have failed in the last ${WINDOW_MINUTES} minutes. ` +
    'It is a warning if the password or token of a client has been refused for warnSeconds, and still is. Failed handshakes, and ' +
    'a public address unless the inventory lists clients, are only advice, because any scanner that reaches the port causes them. ' +
    'A broker logs at most 30 failures a minute, without the user name.',
  judge: ({ failures }, { cluster, instances }, _placed, limits) => {
    const recent = [...failures.values()].flat().filter(({ ageMs }) => Math.abs(ageMs) <= WINDOW_MINUTES * 60_000);
    const clients = [...groupBy(recent, ({ client }) => client).values()]
      .filter(({ length }) => length >= MIN_FAILURES)
      .toSorted((a, b) => b.length - a.length);
    if (clients.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no client keeps failing to log in')];
    const lockedOut = clients.filter(
      (own) => (cluster.clients !== null || !isPublicIpv4(own[0].client)) && isStillRefused(own, limits.warnSeconds * 1000),
    );
    const others = clients.filter((own) => !lockedOut.includes(own));
    return [
      ...lockedOut.map((own) => ({
        ...findingOf(warn, escapeInvisibleChars(own[0].client), [own]),
        ...applicationsRemedy(own[0].client, instances),
      })),
      ...(others.length === 0 ? [] : [findingOf(okFindingWithAdvice, CLUSTER_FINDING_TARGET, others)]),
    ];
  },
});

/** A launched application keeps the secrets of its last launch. Null if that address has none. */
function applicationsRemedy(address: string, instances: readonly Instance[]): Remedy | null {
  const names = instances.flatMap(({ host, component }) =>
    host.address === address && isApplication(component) ? applicationNameOf(component) : [],
  );
  if (names.length === 0) return null;
  return remedy`That host runs ${formatList(names)}. If one of them logs in with a password that has changed, run ${conditional(ops.launch)}. Otherwise, find the client at that address. ${LOGIN_ADVICE}`;
}

function isStillRefused(failures: readonly FailedLogin[], forMs: number): boolean {
  const ages = failures.filter(({ isTls }) => !isTls).map(({ ageMs }) => ageMs);
  return ages.length >= MIN_FAILURES && Math.min(...ages) <= SILENCE_MS && Math.max(...ages) - Math.min(...ages) >= forMs;
}

function findingOf(finding: typeof warn, target: string, clients: readonly (readonly FailedLogin[])[]): Finding {
  const described = clients.map((own) => {
    const latest = own.reduce((a, b) => (b.ageMs <= a.ageMs ? b : a));
    return { ...latest, text: escapeInvisibleChars(`${latest.client} (${own.length} times: ${latest.reason})`) };
  });
  const advice = [...new Set(described.map(({ isTls }) => (isTls ? TLS_ADVICE : LOGIN_ADVICE)))].join(' ');
  const message = `failed logins in the last ${WINDOW_MINUTES} minutes from ${formatList(described.map(({ text }) => text))}`;
  return finding(target, clients.length, message, remedy`Find the client at that address. ${advice} See also ${ops.logs('kafka')}.`);
}
