// Plans the passwords that the inventory supplies, and refuses credentials that cannot be used. A password that is not on this machine stays.
import type { AppError } from '../errors/app-error.js';
import { refusal } from '../errors/refusal.js';
import type { CredentialsAndAcls, SuppliedPasswordState } from '../model/acls.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { Action } from '../model/plan/action.js';
import { hasOurScramSettings, hasPassword } from '../model/queries/credentials.js';
import { describePasswordSource, suppliedPasswordsOf, userPrincipalOf, credentialOf } from '../model/queries/users.js';
import { isRevoked } from '../model/queries/issued-certificates.js';

/** By user name. */
export type SuppliedPasswords = ReadonlyMap<string, SuppliedPasswordState>;

export function planPasswords(
  host: HostName,
  cluster: Pick<Cluster, 'users'>,
  security: CredentialsAndAcls,
  passwords: SuppliedPasswords,
): { readonly actions: readonly Action[]; readonly notes: readonly string[] } {
  const [actions, notes]: [Action[], string[]] = [[], []];
  for (const { name, source } of suppliedPasswordsOf(cluster)) {
    const [state, exists] = [passwords.get(name), hasPassword(name, security)];
    if (state === undefined || state.kind === 'invalid') continue;
    if (state.kind === 'unavailable') {
      notes.push(`user ${name} ${exists ? 'keeps its current password' : 'gets no password'}, because ${state.reason}`);
      continue;
    }
    if (state.kind === 'matches' && security.credentials.some((one) => one.user === name && hasOurScramSettings(one))) continue;
    const effect = exists && state.kind === 'differs' ? '; the previous one stops working' : '';
    const doubt = exists && state.kind === 'unknown' ? `; it cannot be compared with the current one (${state.reason})` : '';
    const summary = `user ${name}: set the password from ${describePasswordSource(source)}${effect}${doubt}`;
    const id = `${host}/kafka/user-password/${name}`;
    actions.push({ id, host, component: 'kafka', kind: 'user-password', summary, risks: [], user: name, source });
  }
  return { actions, notes };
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
