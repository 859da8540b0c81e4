// Finds the passwords that a running broker lacks, although another broker, the metadata log or the password history has them.
import { errorReasonOf } from '../../../../errors/app-error.js';
import type { CredentialsAndAcls, LostPasswords } from '../../../../model/acls.js';
import { defineClusterDataSource } from '../../../../model/checks/check.js';
import { ops, remedy } from '../../../../model/checks/remedy.js';
import type { LiveCluster } from '../../../../model/live.js';
import { removedPrincipalsOf } from '../../../../model/queries/issued-certificates.js';
import { isPasswordPrincipal, userPrincipalOf, hasPassword, SCRAM_SETTINGS } from '../../../../model/queries/users.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { poll } from '../../../../util/poll.js';
import { readAccessByBroker, type AccessByBroker } from '../../../live/broker-access.js';
import { metadata, usersAndAclsSource } from '../../../live/sources.js';
import { readPasswordHistory } from './password-history.js';

const REQUEST_MS = 7000;
/** A new or removed password reaches the brokers within milliseconds of each other. */
const PROPAGATION = { timeoutMs: 1000, intervalMs: 250 };

export const NO_LOST_PASSWORDS: LostPasswords = { hostsByUser: new Map(), unread: [] };

function lackingBrokers(users: readonly string[], brokers: AccessByBroker): LostPasswords['hostsByUser'] {
  const hostsOf = (user: string): readonly string[] =>
    [...brokers].flatMap(([host, read]) => (read.ok && !hasPassword(user, read.value) ? [host] : []));
  return new Map([...new Set(users)].map((user) => [user, hostsOf(user)] as const).filter(([, hosts]) => hosts.length > 0));
}

const usersOfAny = (brokers: AccessByBroker): readonly string[] =>
  [...brokers.values()]
    .flatMap((read) => (read.ok ? read.value.credentials : []))
    .flatMap(({ user, mechanism }) => (mechanism === SCRAM_SETTINGS.mechanism ? [user] : []));

/** The history outlasts the metadata log, but it also has the passwords that --remove-user has removed. */
async function usersWithRecordedPassword(
  users: readonly string[],
  security: CredentialsAndAcls,
  resolved: ResolvedCluster,
  live: LiveCluster,
): Promise<readonly string[]> {
  if (users.length === 0) return [];
  const { current, credentials } = await readPasswordHistory(resolved, live, users);
  const removed = new Set(removedPrincipalsOf(security));
  const recorded = new Set([...current, ...credentials.filter(({ user }) => !removed.has(user))].map(({ user }) => user));
  return users.filter((user) => recorded.has(user));
}

export const lostPasswordsSource = defineClusterDataSource<LostPasswords>({
  id: 'lostPasswords',
  maxAgeMs: 30_000,
  what: 'the credentials of each broker',
  fix: remedy`Check that the brokers are running with ${ops.status}.`,
  deadlineMs: 90_000,
  read: async (context) => {
    const { resolved, live } = context;
    const { users } = context.createAdmin(resolved, live, REQUEST_MS);
    if (users === null || resolved.cluster.access === 'open') return NO_LOST_PASSWORDS;
    const [current, security] = await Promise.all([context.once(metadata), context.once(usersAndAclsSource)]);
    if (security === null) return NO_LOST_PASSWORDS;
    const declared = resolved.cluster.users.map(userPrincipalOf).filter(isPasswordPrincipal);
    const unread: string[] = [];
    // The history is read before the brokers, so that a password that is set in between does not count as lost.
    const absent = declared.filter((name) => !hasPassword(name, security));
    const recorded = await usersWithRecordedPassword(absent, security, resolved, live).catch((error: unknown) => {
      unread.push(`the password history: ${errorReasonOf(error)}`);
      return [];
    });
    const lackingIn = (brokers: AccessByBroker): LostPasswords['hostsByUser'] =>
      lackingBrokers([...usersOfAny(brokers), ...recorded], brokers);
    const brokers = await poll(
      () => readAccessByBroker(users, current, resolved, live),
      (read) => lackingIn(read).size === 0,
      { ...PROPAGATION, signal: live.signal },
    );
    for (const [host, read] of brokers) if (!read.ok) unread.push(`the broker on ${host}: ${read.reason}`);
    return { hostsByUser: lackingIn(brokers), unread };
  },
});
