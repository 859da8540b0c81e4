// kafka.users: do the ACLs and SCRAM credentials in the cluster match the users in the inventory?
import { hasPassword, userPrincipalOf, describePasswordSource, credentialOf, describeCredential } from '../../../model/queries/users.js';
import { competingQuotasOf, currentQuotaOf, describeQuota, hasQuotaDrift, quotaEntityName } from '../../../model/queries/quotas.js';
import { describeUnmanagedPrincipal, findUnmanagedPrincipals, type UnmanagedPrincipal } from '../../../model/queries/unmanaged-access.js';
import { diffUserAcls, describeAcls, isOptionalAcl, undeclaredPrincipals, type UndeclaredPrincipal } from '../../../model/queries/acls.js';
import { replacedCredentialOf } from '../../../model/queries/issued-certificates.js';
import { formatList } from '../../../util/text.js';
import { asDrift, check, okFindingWithAdvice, CLUSTER_FINDING_TARGET, crit, ok, unknown, warn } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { KafkaUser } from '../../../model/cluster.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { CredentialsAndAcls, SuppliedPasswordState } from '../../../model/acls.js';
import { changes, conditional, destroys, ops, reads, remedy } from '../../../model/checks/remedy.js';
import { removeQuotaCommand, revokeUserAccessCommand } from '../security/removal-commands.js';
import { usersAndAclsSource } from '../../live/sources.js';
import { sumOf } from '../../../util/collections.js';
import { suppliedPasswordsSource } from '../security/live/supplied-passwords.js';
import { lostPasswordsSource } from '../security/live/lost-passwords.js';
import { judgeLostPasswords } from './lost-passwords.js';
import type { SecretScope } from '../../../model/queries/secrets.js';

const DENIED = 'denied';

export const kafkaUsers = check({
  id: 'kafka.users',
  title: 'User ACLs and quotas match the inventory',
  needs: { users: usersAndAclsSource, passwords: suppliedPasswordsSource, lost: lostPasswordsSource },
  of: 'kafka',
  impact: ({ target, status, value }) => {
    if (value === DENIED) return 'access-differs';
    if (!target.startsWith('user ') || status === 'unknown') return null;
    if (status === 'crit') return 'logins-fail';
    // A credential that has left the inventory has no count of mismatches, and still works.
    return value === null ? null : 'access-differs';
  },
  explain:
    'Compares the ACLs and quota of each user with the inventory. A missing ACL blocks an application, and an extra one grants too much; both ' +
    'are warnings that "fams-ops provision" fixes. A missing DescribeConfigs ACL for read is only a note. ' +
    'A quota for the user together with a client id takes precedence over the one in the inventory, and is a warning. ' +
    'A supplied password is tested with a login if it is on this machine, and is a warning if the brokers lack or reject it. ' +
    'A password that a running broker lacks, although another broker, the metadata log or the password history has it, is critical. ' +
    'A user that was removed from the inventory is a note, or a warning while it still has ACLs. ' +
    'The previous password or certificate of a user that has a new one is a warning. ACLs and SCRAM credentials that fams-ops did not create are reported by principal, with the command that removes them; ' +
    'fams-ops never deletes them itself. A credential with the name of a super user is critical. An ACL for User:*, a deny or ' +
    'per-host ACL for a user in the inventory, and a credential with the certificate name of a streaming job, a Connect worker or a connector are warnings. ' +
    'Anything else, such as a user that you manage manually, is a note and does not affect the exit code.',
  judge: ({ users: state, passwords, lost }, resolved) => {
    const { cluster } = resolved;
    const unmanaged = state === null ? [] : findUnmanagedPrincipals(resolved, state).map((found) => judgeUnmanaged(found, resolved));
    if (state === null || cluster.access === 'open')
      return [ok(CLUSTER_FINDING_TARGET, null, 'clients do not authenticate (access: open)'), ...unmanaged];
    const applicationUsers = (cluster.applications ?? []).map(({ user }) => user);
    const departed = undeclaredPrincipals(cluster.users, state);
    const findings = [
      ...judgeLostPasswords(lost, resolved),
      ...cluster.users.flatMap((user) => [
        ...(lost.hostsByUser.has(user.name)
          ? []
          : [judgeUser(user, state, passwords.get(user.name), applicationUsers.includes(user.name), cluster)]),
        ...judgeCompetingQuotas(user, state, resolved),
      ]),
      ...departed.map((one) =>
        one.acls.length === 0 ? revokedUserNote(one) : asDrift(departedUserWarning(one, replacedCredentialOf(one, cluster.users, state))),
      ),
      ...unmanaged,
    ];
    return findings.length === 0
      ? [ok(CLUSTER_FINDING_TARGET, 0, 'no users in the inventory, and no managed users in the cluster')]
      : findings;
  },
});

function judgeUnmanaged(found: UnmanagedPrincipal, resolved: ResolvedCluster): Finding {
  const { principal, credentials, acls, risk } = found;
  const count = credentials.length + sumOf(acls, ({ operations }) => operations.length);
  const report = risk === null ? okFindingWithAdvice : { crit, warn }[risk.status];
  const fix = remedy`Unless this is intended, remove it ${revokeUserAccessCommand(resolved, found)}.`;
  const isDenied = risk !== null && acls.some(({ permission }) => permission === 'Deny');
  return report(principal, isDenied ? DENIED : count, describeUnmanagedPrincipal(found), fix);
}

function judgeUser(
  user: KafkaUser,
  state: CredentialsAndAcls,
  password: SuppliedPasswordState | undefined,
  hasApplication: boolean,
  cluster: SecretScope,
): Finding {
  const { name } = user;
  const target = `user ${name}`;
  const { missing, extra, isManaged } = diffUserAcls(user, state);
  const tooMany = isManaged ? extra : [];
  const mismatches = missing.length + tooMany.length;
  const parts = [
    ...(missing.length === 0 ? [] : [`is missing ACLs to ${formatList(describeAcls(missing), 3)}`]),
    ...(tooMany.length === 0 ? [] : [`has ACLs to ${formatList(describeAcls(tooMany), 3)}, which the inventory does not grant`]),
  ];
  const fix = remedy`Run ${ops.provision} to apply the ACLs from the inventory.`;
  if (tooMany.length > 0 || missing.some((acl) => !isOptionalAcl(acl, user)))
    return asDrift(warn(target, mismatches, parts.join('; '), fix), tooMany.length > 0 ? {} : { users: user });
  if (hasQuotaDrift(user, state)) {
    const message = `has the quota ${describeQuota(currentQuotaOf(userPrincipalOf(user), state))}, but the inventory specifies ${describeQuota(user.quota ?? {})}`;
    return asDrift(warn(target, 1, message, remedy`Run ${ops.provision} to apply the quota from the inventory.`), { users: user });
  }
  const credential = judgeCredential(user, state, password, hasApplication, cluster);
  // Upgrading fams-ops must not make a healthy cluster degraded.
  return mismatches > 0 && credential.status === 'ok' ? okFindingWithAdvice(target, mismatches, parts.join('; '), fix) : credential;
}

function judgeCredential(
  user: KafkaUser,
  state: CredentialsAndAcls,
  password: SuppliedPasswordState | undefined,
  hasApplication: boolean,
  cluster: SecretScope,
): Finding {
  const [target, credential, exists] = [`user ${user.name}`, credentialOf(user), hasPassword(user.name, state)];
  // An application authenticates with its own certificate.
  if (credential.kind === 'generated-password' && !exists && !hasApplication) {
    const fix = remedy`Run ${changes('fams-ops client-config --user', user.name)} to generate a password.`;
    return okFindingWithAdvice(target, 0, 'has its ACLs but no password yet', fix);
  }
  if (credential.kind !== 'supplied-password') return ok(target, 0, 'ACLs match the inventory');
  const source = describePasswordSource(credential.source, cluster);
  const apply = remedy`Make sure that ${source} has the right password, then run ${conditional(ops.provision)}.`;
  if (!exists) return asDrift(warn(target, 1, 'has its ACLs but no password', apply), { users: user });
  if (password?.kind === 'differs') return asDrift(warn(target, 1, `the brokers reject the password from ${source}`, apply));
  if (password === undefined || password.kind === 'matches') return ok(target, 0, 'ACLs and password match the inventory');
  const message = `ACLs match the inventory; the password was not compared, because ${password.reason}`;
  return password.kind === 'unknown'
    ? unknown(target, message, remedy`Run ${reads('fams-ops verify --only kafka.client-listener')} for the remedy.`)
    : ok(target, 0, message);
}

const judgeCompetingQuotas = (user: KafkaUser, state: CredentialsAndAcls, resolved: ResolvedCluster): readonly Finding[] =>
  competingQuotasOf(user, state).map((quota) => {
    const rates = Object.entries(quota.values).map(([key, value]) => `${key}=${String(value)}`);
    const other = `the quota for ${quotaEntityName(quota)} (${rates.join(', ')})`;
    const fix = remedy`Unless this is intended, remove it ${removeQuotaCommand(resolved, quota)}.`;
    const target = `user ${user.name}`;
    return quota.overrides
      ? warn(target, rates.length, `${other} overrides the inventory's (${describeQuota(user.quota ?? {})})`, fix)
      : okFindingWithAdvice(target, rates.length, `${other} applies where the inventory sets no limit`, fix);
  });

const revokedUserNote = ({ name, principal }: UndeclaredPrincipal): Finding =>
  okFindingWithAdvice(
    `user ${name}`,
    0,
    `is no longer in the inventory: its ACLs are revoked, but its ${describeCredential(principal)} is not removed`,
    remedy`Remove it with ${conditional(destroys('fams-ops provision --remove-user', name))}.`,
  );

/** @param replaced the principal in the inventory, if this one is its successor */
function departedUserWarning({ name, principal, isSuperseded }: UndeclaredPrincipal, replaced: string | null): Finding {
  const [remove, credential] = [conditional(destroys('fams-ops provision --remove-user', name)), describeCredential(principal)];
  if (replaced !== null)
    return warn(
      `user ${name}`,
      null,
      `has the ${describeCredential(replaced)} in the inventory, which its ${credential} has replaced`,
      remedy`Update the inventory, so that it declares the ${credential} again. Then ${ops.plan} shows what is left to do. If the way back was intended, remove the ${credential} with ${remove}.`,
    );
  return isSuperseded
    ? warn(
        `user ${name}`,
        null,
        `can still use its previous ${credential}`,
        remedy`Once its applications have the new credential, remove only the previous one with ${remove}.`,
      )
    : warn(
        `user ${name}`,
        null,
        `is no longer in the inventory but still has its ${credential} and ACLs`,
        remedy`Run ${conditional(ops.provision)} to revoke its ACLs, or add it back to the inventory.`,
      );
}
