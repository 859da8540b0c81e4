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

/** Three times the broker's interval. */
const MAX_AGE_MS = 180_000;

export const kafkaOAuth = check({
  id: 'kafka.oauth',
  title: "Brokers have the identity provider's current keys",
  needs: { keys: signingKeysSource },
  of: 'kafka',
  transient: true,
  explain:
    'Each broker fetches the signing keys of oauth.issuer once a minute, and keeps the last ones while that fails. A failure is a ' +
    'warning: tokens with a new key are refused, and those with a withdrawn key are accepted. It is critical if the broker has no keys ' +
    'yet and a user logs in with a token. Also warns if it has seen only tokens for another audience. Passwords and certificates work either way.',
  judge: ({ keys }, { cluster }) =>
    cluster.oauth === undefined
      ? [ok(CLUSTER_FINDING_TARGET, null, 'the inventory has no oauth')]
      : [...keys].flatMap(([host, status]) => (status === null ? [] : [judgeBroker(host, status, cluster)])),
});

function judgeBroker(host: HostName, { hasKeys, ageMs, problem, refusedAudience }: SigningKeyStatus, cluster: Cluster): Finding {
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
  const audience = cluster.oauth?.audience ?? '';
  if (refusedAudience !== null && !refusedAudience.split(',').includes(audience)) {
    const message = `has accepted no token since its start, and refused one for the audience "${escapeInvisibleChars(refusedAudience)}" instead of "${audience}"`;
    return warn(
      target,
      1,
      message,
      remedy`Add ${audience} to the tokens at the provider. Otherwise correct oauth.audience, and run ${conditional(ops.provision)}.`,
    );
  }
  if (problem === null) return ok(target, 0, 'has the current signing keys');
  const fix = remedy`Check oauth.issuer, oauth.ca for a private CA, and that ${host} reaches the provider. After a change of the inventory, run ${conditional(ops.provision)}. The broker keeps trying by itself.`;
  return report(target, 1, `cannot refresh the signing keys, so ${effect}: ${escapeInvisibleChars(problem)}`, fix);
}
