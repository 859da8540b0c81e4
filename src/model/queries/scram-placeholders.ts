// Placeholders are SCRAM credentials without a password. They keep Kafka 4.2 to 4.4 from losing passwords after a deletion.
//
// A node that starts applies the metadata log since its last snapshot as one change, and visits the users in the order of a Java HashMap.
// If a deletion leaves no credential at that moment, ScramDelta.apply() drops all the users that follow. The anchor is a placeholder whose
// name hashes to the first bucket at any table size, so it is already there when a user of another bucket is deleted.
import type { CredentialsAndAcls, ScramCredential } from '../acls.js';
import { removedPrincipalsOf } from './issued-certificates.js';
import { hasPassword, isPasswordPrincipal, SCRAM_SETTINGS } from './users.js';

export const SCRAM_ANCHOR = 'fams-ops-placeholder-292261';

/** Tells a placeholder from a password, because Kafka describes nothing else of a credential. */
export const PLACEHOLDER_ITERATIONS = 4099;

const MIN_HASH_MAP_BUCKETS = 16;

/** If so, the user's credential is replaced by a placeholder and never deleted. That holds for one name in 16. */
export function mayPrecedeAnchor(user: string): boolean {
  const hash = user.split('').reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) | 0, 0);
  return ((hash ^ (hash >>> 16)) & (MIN_HASH_MAP_BUCKETS - 1)) === 0;
}

const isPlaceholder = ({ user, mechanism, iterations }: ScramCredential): boolean =>
  mechanism === SCRAM_SETTINGS.mechanism && iterations === PLACEHOLDER_ITERATIONS && mayPrecedeAnchor(user);

export function separatePlaceholders(all: readonly ScramCredential[]): Pick<CredentialsAndAcls, 'credentials' | 'placeholders'> {
  const placeholders = all.filter(isPlaceholder).map(({ user }) => user);
  return { credentials: all.filter((one) => !isPlaceholder(one)), ...(placeholders.length > 0 && { placeholders }) };
}

/** The users whose password --remove-user has removed, and who have no new one. */
export const removedPasswordUsersOf = (security: CredentialsAndAcls): readonly string[] =>
  removedPrincipalsOf(security).filter((name) => isPasswordPrincipal(name) && !hasPassword(name, security));

/** A placeholder also makes an earlier deletion harmless, because a node applies only the last record of each user. */
export const missingPlaceholdersOf = (security: CredentialsAndAcls): readonly string[] =>
  [SCRAM_ANCHOR, ...removedPasswordUsersOf(security).filter(mayPrecedeAnchor)].filter(
    (name) => security.placeholders?.includes(name) !== true,
  );
