import { check, CLUSTER_FINDING_TARGET, ok, okFindingWithAdvice, ops, remedy } from '../../../model/checks/check.js';
import { groupBy } from '../../../util/collections.js';
import { escapeInvisibleChars, formatList } from '../../../util/text.js';
import { failedLoginsSource } from '../security/live/failed-logins.js';

const WINDOW_MINUTES = 5;
const MIN_FAILURES = 5;

const LOGIN_ADVICE = 'Check its password, which may have been rotated or removed, or its token, for which the log has the reason.';
const TLS_ADVICE = "Check that it uses TLS, trusts the cluster's CA and, on the certificate listener, has a valid certificate.";

export const kafkaLogins = check({
  id: 'kafka.logins',
  title: 'Clients whose logins keep failing',
  needs: { failures: failedLoginsSource },
  of: 'kafka',
  needsExtraReads: true,
  explain:
    `Names each address from which at least ${MIN_FAILURES} logins or TLS handshakes have failed in the last ${WINDOW_MINUTES} minutes. ` +
    'This is advice and not a warning, because anybody who reaches the port can cause it. A broker logs at most 30 failures a minute, ' +
    'without the user name.',
  judge: ({ failures }) => {
    const recent = [...failures.values()].flat().filter(({ ageMs }) => Math.abs(ageMs) <= WINDOW_MINUTES * 60_000);
    const clients = [...groupBy(recent, ({ client }) => client).values()]
      .filter(({ length }) => length >= MIN_FAILURES)
      .toSorted((a, b) => b.length - a.length);
    if (clients.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no client keeps failing to log in')];
    const described = clients.map((own) => {
      const latest = own.reduce((a, b) => (b.ageMs <= a.ageMs ? b : a));
      return { ...latest, text: escapeInvisibleChars(`${latest.client} (${own.length} times: ${latest.reason})`) };
    });
    const advice = [...new Set(described.map(({ isTls }) => (isTls ? TLS_ADVICE : LOGIN_ADVICE)))].join(' ');
    const message = `failed logins in the last ${WINDOW_MINUTES} minutes from ${formatList(described.map(({ text }) => text))}`;
    const fix = remedy`Find the client at that address. ${advice} See also ${ops.logs('kafka')}.`;
    return [okFindingWithAdvice(CLUSTER_FINDING_TARGET, clients.length, message, fix)];
  },
});
