// Plans the passwords that the inventory supplies, and refuses credentials that cannot be used. A password that is not on this machine stays.
import { refusal, type AppError } from '../errors/app-error.js';
import type { CredentialsAndAcls, LostPasswords, SuppliedPasswordState } from '../model/acls.js';
import type { Cluster, HostName, PasswordSource } from '../model/cluster.js';
import { actionHead, type Action } from '../model/plan/action.js';
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import {
  hasOurScramSettings,
  hasPassword,
  describePasswordSource,
  suppliedPasswordsOf,
  userPrincipalOf,
  credentialOf,
  hasCertificateUsers,
  CERTIFICATE_PRINCIPAL_PREFIX,
  isIssuedByFamsOps,
  TOKEN_PRINCIPAL_PREFIX,
} from '../model/queries/users.js';
import { isRevoked } from '../model/queries/issued-certificates.js';
import type { SecretScope } from '../model/queries/secrets.js';
import { formatList } from '../util/text.js';
import { isPreviousCredential, undeclaredPrincipals } from '../model/queries/acls.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { passwordConsequences, secretReplacementConsequences, withConsequences } from './access-consequences.js';

/** By user name. */
export type SuppliedPasswords = ReadonlyMap<string, SuppliedPasswordState>;

export const withLostPasswords = (passwords: SuppliedPasswords, { hostsByUser }: LostPasswords): SuppliedPasswords =>
  new Map(
    [...passwords].map(([name, state]) => [
      name,
      hostsByUser.has(name) && (state.kind === 'matches' || state.kind === 'differs') ? { ...state, isLost: true } : state,
    ]),
  );

/** @param security null if it cannot be read yet. The plan then has only the passwords that are known to be retired */
export function planPasswords(
  host: HostName,
  cluster: Pick<Cluster, 'users' | 'envFile'>,
  security: CredentialsAndAcls | null,
  passwords: SuppliedPasswords,
): { readonly actions: readonly Action[]; readonly notes: readonly string[] } {
  const actions: Action[] = [];
  const notes: string[] = [];
  for (const { name, source } of suppliedPasswordsOf(cluster)) {
    const [state, origin] = [passwords.get(name), describePasswordSource(source, cluster)];
    if (state === undefined || state.kind === 'invalid') continue;
    if (security === null) {
      if ('recorded' in state && state.recorded === 'retired') actions.push(passwordAction(host, { name, source }, cluster, state, false));
      continue;
    }
    const exists = hasPassword(name, security);
    if (state.kind === 'unavailable')
      notes.push(`user ${name} ${exists ? 'keeps its current password' : 'gets no password'}, because ${state.reason}`);
    else if (state.kind === 'matches' && state.whenTrimmed === true)
      notes.push(`user ${name} keeps its current password: ${origin} differs only in white space at its end`);
    else if (
      state.kind !== 'matches' ||
      state.isLost === true ||
      !security.credentials.some((one) => one.user === name && hasOurScramSettings(one))
    )
      actions.push(passwordAction(host, { name, source }, cluster, state, exists));
  }
  return { actions, notes };
}

interface PasswordUser {
  readonly name: string;
  readonly source: PasswordSource;
}

function passwordAction(host: HostName, user: PasswordUser, cluster: SecretScope, state: SuppliedPasswordState, exists: boolean): Action {
  const { name, source } = user;
  const origin = describePasswordSource(source, cluster);
  const isRestored = 'isLost' in state && (state.kind === 'matches' || state.recorded === 'current');
  const effect = isRestored
    ? ' again, because a broker has lost it'
    : exists && state.kind === 'differs'
      ? '; the previous one stops working'
      : '';
  const doubt = exists && state.kind === 'unknown' ? `; it cannot be compared with the current one (${state.reason})` : '';
  const consequences = passwordConsequences(name, origin, state, exists);
  const replacesFromVariable = 'variable' in source && consequences.some(({ kind }) => kind === 'removes-access');
  return {
    ...actionHead(host, KAFKA_COMPONENT, 'user-password', name),
    summary: `user ${name}: set the password from ${origin}${effect}${doubt}`,
    ...withConsequences([
      ...consequences,
      ...(replacesFromVariable ? secretReplacementConsequences(`the password of user ${name}`, cluster) : []),
    ]),
    user: name,
    source,
  };
}

/** @param security null if it cannot be read yet */
export const passwordRefusals = (
  cluster: Cluster,
  security: CredentialsAndAcls | null,
  passwords: SuppliedPasswords,
): readonly AppError[] =>
  suppliedPasswordsOf(cluster).flatMap(({ name, source }) => {
    const state = passwords.get(name);
    const lacksFirstFile = state?.kind === 'unavailable' && 'path' in source && security !== null && !hasPassword(name, security);
    if (state?.kind !== 'invalid' && !lacksFirstFile) return [];
    return refusal('INVENTORY_INVALID', `Cannot use the password of user ${name}: ${state.reason}.`, {
      where: { file: cluster.file },
      todo: [
        'path' in source ? 'Correct the file, or its path in passwordFile.' : 'Set the variable, or unset it to keep the current password.',
      ],
    });
  });

/** An outdated inventory, or a new user with the name of a removed one, must not give a leaked certificate its ACLs back. */
export const revokedCertificateRefusals = ({ users, file }: Cluster, security: CredentialsAndAcls): readonly AppError[] =>
  users.flatMap((user) => {
    const credential = credentialOf(user);
    if (credential.kind !== 'issued-certificate') return [];
    const isUsable = (revision: number): boolean =>
      !isRevoked(userPrincipalOf({ ...user, credential: { ...credential, revision } }), security);
    let next = credential.revision;
    while (!isUsable(next)) next += 1;
    if (next === credential.revision) return [];
    const problem = `Revision ${credential.revision} of the certificate of user ${user.name} was removed, and would become valid again.`;
    return refusal('CERTIFICATE_REFUSED', problem, {
      where: { file },
      todo: [`Check that the inventory is up to date. If it is, set "certificateRevision: ${next}" for this user.`],
    });
  });

export const newClientCaNotes = ({ users }: Pick<Cluster, 'users'>): readonly string[] =>
  users
    .filter((user) => credentialOf(user).kind === 'issued-certificate')
    .map(({ name }) => `The new client CA cuts off user ${name} until it has a new file from "fams-ops client-config --user ${name}".`);

/** Only --remove-user takes a user's previous credential away, so an edit must not close the listener or drop the CAs that such a certificate needs. */
export function cutOffCertificateRefusals(
  { cluster, trust, placed }: ResolvedCluster,
  security: CredentialsAndAcls,
  toRemove: readonly string[],
): readonly AppError[] {
  const closesListener = !hasCertificateUsers(cluster) && placed.some(({ running }) => running?.ports['mtls'] !== undefined);
  const dropsCas = cluster.clientCa === undefined && (trust?.clients?.deployedCas ?? '') !== '';
  const names = undeclaredPrincipals(cluster.users, security)
    .filter(isPreviousCredential)
    .filter(({ name, principal }) => principal.startsWith(CERTIFICATE_PRINCIPAL_PREFIX) && !toRemove.includes(name))
    .filter(({ principal }) => closesListener || (dropsCas && !isIssuedByFamsOps(principal)))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  const [cause, keep] = closesListener
    ? ['No user has a certificate any more, so the brokers would close their certificate listener', 'a user with a certificate']
    : ['Without tls.clientCa, the brokers would no longer trust its CAs', 'tls.clientCa'];
  const users = [...new Set(names)];
  return refusal('CERTIFICATE_REFUSED', `${cause}. That would cut off the certificates of ${formatList(users, 5)}.`, {
    where: { file: cluster.file },
    todo: [`Keep ${keep} in the inventory until their applications have moved. Then add "--remove-user ${users.join()}".`],
  });
}

/** Only --remove-user takes a user's previous credential away, so `oauth` must stay while that is a token. */
export function cutOffTokenRefusals(cluster: Cluster, security: CredentialsAndAcls, toRemove: readonly string[]): readonly AppError[] {
  const names = undeclaredPrincipals(cluster.users, security)
    .filter(isPreviousCredential)
    .filter(({ name, principal }) => principal.startsWith(TOKEN_PRINCIPAL_PREFIX) && !toRemove.includes(name))
    .map(({ name }) => name);
  if (cluster.oauth !== undefined || names.length === 0) return [];
  const users = [...new Set(names)];
  return refusal('RISK_REFUSED', `Without oauth, the brokers would refuse the tokens of ${formatList(users, 5)}.`, {
    where: { file: cluster.file },
    todo: [`Keep oauth in the inventory until their applications have moved. Then add "--remove-user ${users.join()}".`],
  });
}
