import type { Finding } from '../../../model/check.js';
import {
  attributeToHostOutage,
  check,
  CLUSTER_FINDING_TARGET,
  conditional,
  crit,
  ok,
  ops,
  remedy,
  warn,
} from '../../../model/checks/check.js';
import type { Cluster, HostName } from '../../../model/cluster.js';
import { hasTokenUsers } from '../../../model/queries/users.js';
import { escapeInvisibleChars } from '../../../util/text.js';
import { signingKeysSource, type SigningKeyStatus } from '../security/live/signing-keys.js';
import { explainRefusal, type RefusedToken } from '../security/refused-tokens.js';

/** Three times the broker's interval. */
const MAX_AGE_MS = 180_000;
/** A client that still tries renews the finding. */
const REFUSAL_MS = 3_600_000;

export const kafkaOAuth = check({
  id: 'kafka.oauth',
  title: "Brokers have the identity provider's current keys",
  needs: { keys: signingKeysSource },
  of: 'kafka',
  transient: true,
  impact: { crit: 'logins-fail' },
  explain:
    'Each broker fetches the signing keys of oauth.issuer once a minute, and keeps the last ones while that fails. A failure is a ' +
    'warning: tokens with a new key are refused, and those with a withdrawn key are accepted. It is critical if the broker has no keys ' +
    'yet and a user logs in with a token. Also warns, with the reason, if it has refused a correctly signed token of a declared user ' +
    'within an hour and accepted none of that user since, or has refused all tokens. Passwords and certificates work either way.',
  judge: ({ keys }, { cluster }) =>
    cluster.oauth === undefined
      ? [ok(CLUSTER_FINDING_TARGET, null, 'the inventory has no oauth')]
      : [...keys].flatMap(([host, status]) => (status === null ? [] : [judgeBroker(host, status, cluster)])),
});

function judgeBroker(host: HostName, status: SigningKeyStatus, cluster: Cluster): Finding {
  const { hasKeys, ageMs, problem } = status;
  const target = `${host}/kafka`;
  const report = !hasKeys && hasTokenUsers(cluster) ? crit : warn;
  const effect = hasKeys ? 'it validates tokens with the keys that it fetched earlier' : 'it refuses every token';
  if (ageMs === null)
    return report(
      target,
      null,
      'has not asked this provider for its keys yet',
      remedy`Run ${ops.provision}, which restarts the broker with this issuer.`,
    );
  if (!(ageMs <= MAX_AGE_MS)) {
    const fix = remedy`Check with ${ops.status} that the broker runs, and that the home directory on ${host} has free space.`;
    return attributeToHostOutage(
      [host],
      warn(target, null, `has not refreshed the signing keys for ${Math.round(ageMs / 60_000)} min`, fix),
    );
  }
  if (problem === null) return judgeRefusedTokens(target, status, cluster) ?? ok(target, 0, 'has the current signing keys');
  const fix = remedy`Check oauth.issuer, oauth.ca for a private CA, and that ${host} reaches the provider. After a change of the inventory, run ${conditional(ops.provision)}. The broker keeps trying by itself.`;
  return report(target, 1, `cannot refresh the signing keys, so ${effect}: ${escapeInvisibleChars(problem)}`, fix);
}

/** Anyone with an account at the provider can present a token for another service, so that alone is no warning. */
function judgeRefusedTokens(
  target: string,
  { refusedTokens, hasAcceptedToken }: SigningKeyStatus,
  { oauth, users }: Cluster,
): Finding | null {
  const userOf = ({ sub }: RefusedToken): string | undefined =>
    users.find(({ credential }) => credential?.kind === 'token' && credential.subject === sub)?.name;
  const recent = refusedTokens.filter(({ ageMs }) => !hasAcceptedToken || ageMs <= REFUSAL_MS);
  const token = recent.findLast((one) => userOf(one) !== undefined) ?? recent.at(-1);
  if (token === undefined || oauth === undefined) return null;
  const { reason, fix } = explainRefusal(token, oauth);
  const user = userOf(token);
  if (user !== undefined) return warn(target, 1, `has refused a token of the user ${user} ${reason}`, fix);
  return hasAcceptedToken
    ? ok(target, 0, `has the current signing keys, and has refused a token of an undeclared subject ${reason}`)
    : warn(target, 1, `has accepted no token since its start, and refused one ${reason}`, fix);
}
