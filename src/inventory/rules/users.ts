// Rules for users: their credentials and default consumer groups.
import type { InventoryRuleContext } from './context.js';
import { hasCertificateUsers, userPrincipalOf } from '../../model/queries/users.js';

const CREDENTIAL_KEYS = ['passwordEnv', 'passwordFile', 'certificate', 'oauth'] as const;

export function checkCredentials({ inventory, cluster, problems }: InventoryRuleContext): void {
  const principals = cluster.users.map(userPrincipalOf);
  for (const [i, user] of (inventory.users ?? []).entries()) {
    const [first, second] = CREDENTIAL_KEYS.filter((key) => (user[key] ?? false) !== false);
    if (first !== undefined && second !== undefined)
      problems.error(['users', i, second], `cannot be combined with ${first}`, 'A user has one credential. Remove one of the keys.');
    if (user.certificateRevision !== undefined && user.certificate !== true)
      problems.error(['users', i, 'certificateRevision'], 'applies only to certificate: true', 'Remove this key.');
    if ((typeof user.certificate !== 'string' && first !== 'oauth') || first === undefined || second !== undefined) continue;
    const [path, same] = [['users', i, first], principals.indexOf(principals[i] ?? '')];
    if (same < i)
      problems.error(
        path,
        `duplicates the subject of ${problems.label('users', same)}`,
        'Kafka cannot tell them apart. Merge the two entries.',
      );
    else if (first === 'oauth' && cluster.oauth === undefined)
      problems.error(path, 'needs an identity provider', 'Add "oauth: { issuer: URL, audience: NAME }" at the top level.');
    else if (first === 'certificate' && cluster.clientCa === undefined)
      problems.error(path, 'needs tls.clientCa', 'Set tls.clientCa to the PEM file of the CA that issued the certificate.');
  }
  if (cluster.clientCa !== undefined && !hasCertificateUsers(cluster))
    problems.warning(['tls', 'clientCa'], 'has no effect: no user has a certificate', 'Set certificate for a user, or remove this key.');
}

export function checkIdentityProvider({ cluster: { oauth, access }, problems }: InventoryRuleContext): void {
  if (oauth === undefined) return;
  if (access === 'open')
    problems.error(
      ['oauth'],
      'cannot be used with access: open, which has no SASL listener',
      'Set access: closed or both, or remove oauth.',
    );
  else if (oauth.issuer.startsWith('http:'))
    problems.warning(
      ['oauth', 'issuer'],
      'has no TLS, so whoever can intercept its traffic can log in as any user with oauth',
      'Use https.',
    );
}

/** Refuses a default group prefix that covers another user's groups: `shop-*` lets user `shop` commit offsets for `shop-eu`. */
export function checkGroupPrefixOverlap({ cluster: { users }, source, problems }: InventoryRuleContext): void {
  for (const [i, { name, groups }] of users.entries()) {
    if (groups.length === 0 || source.has(['users', i, 'groups'])) continue;
    const other = users.find((user) => user.name !== name && user.groups.some((group) => group.startsWith(`${name}-`)));
    if (other === undefined) continue;
    const message = `the default group prefix ${name}-* also matches consumer groups of user ${other.name}`;
    problems.error(['users', i, 'name'], message, `List this user's groups explicitly, for example groups: [${name}].`);
  }
}
