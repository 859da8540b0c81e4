// Reads the passwords that the inventory supplies, and compares them with the cluster's. Kafka returns no hash, so only a login can tell.
import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { errorMessageOf } from '../../../../errors/app-error.js';
import type { SuppliedPasswordState, UnusablePassword } from '../../../../model/acls.js';
import { ops, remedy } from '../../../../model/checks/remedy.js';
import { defineClusterDataSource } from '../../../../model/checks/check.js';
import type { PasswordSource } from '../../../../model/cluster.js';
import type { UserAdmin } from '../../../../model/kafka-admin.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../../model/queries/instances.js';
import { describePasswordSource, suppliedPasswordsOf } from '../../../../model/queries/users.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { describeEncryptedSecret } from '../../../../util/encrypted-secrets.js';
import { secretsOf, type SecretScope } from '../../../../model/queries/secrets.js';

const MAX_BYTES = 64 << 10;
const LOGIN_MS = 10_000;

export function readSuppliedPassword(source: PasswordSource, cluster: SecretScope, env: NodeJS.ProcessEnv): string | UnusablePassword {
  const password = 'variable' in source ? secretsOf(cluster, env)[source.variable] : readPasswordFile(source.path);
  const subject = describePasswordSource(source, cluster);
  if (password === undefined) return { kind: 'unavailable', reason: `${subject} is not set` };
  if (password === '') return { kind: 'invalid', reason: `${subject} is empty` };
  const form = typeof password === 'string' ? describeEncryptedSecret(password) : null;
  return form === null ? password : { kind: 'unavailable', reason: `${subject} ${form}` };
}

/** The password as it is, and then without any white space at its end, which an editor may have added. */
export const spellingsOf = (password: string): readonly string[] => [...new Set([password, password.trimEnd() || password])];

function readPasswordFile(path: string): string | UnusablePassword {
  let bytes: Buffer;
  try {
    const stats = statSync(path);
    // A pipe could be read only once.
    if (!stats.isFile() || stats.size > MAX_BYTES) return { kind: 'invalid', reason: `${path} is not a regular file of at most 64 KiB` };
    bytes = readFileSync(path);
  } catch (error) {
    return { kind: 'unavailable', reason: `${path} cannot be read (${errorMessageOf(error).replace(/, \w+ '.*/s, '')})` };
  }
  if (!isUtf8(bytes) || bytes.includes(0))
    return { kind: 'invalid', reason: `${path} ${describeEncryptedSecret(bytes.toString('latin1')) ?? 'is not UTF-8 text'}` };
  return new TextDecoder().decode(bytes).replace(/\r?\n$/, '');
}

/** By user name. @param users is called only if a password is available */
export async function compareSuppliedPasswords(
  resolved: ResolvedCluster,
  users: (deadlineMs: number) => UserAdmin | null,
  env: NodeJS.ProcessEnv,
): Promise<ReadonlyMap<string, SuppliedPasswordState>> {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ running }) => running !== null);
  const compare = async (user: string, password: string): Promise<SuppliedPasswordState> => {
    const admin = users(LOGIN_MS);
    const [, trimmed] = spellingsOf(password);
    const ending = trimmed !== undefined && ({ endsWithWhiteSpace: true } as const);
    let reason = 'no broker is running';
    for (const { instance } of brokers)
      try {
        if (admin === null) break;
        if (await admin.acceptsPassword(instance.host.name, user, password)) return { kind: 'matches' };
        const whenTrimmed = trimmed !== undefined && (await admin.acceptsPassword(instance.host.name, user, trimmed));
        return whenTrimmed ? { kind: 'matches', whenTrimmed } : { kind: 'differs', ...ending };
      } catch (error) {
        reason = errorMessageOf(error);
      }
    return { kind: 'unknown', reason, ...ending };
  };
  const states = suppliedPasswordsOf(resolved.cluster).map(async ({ name, source }) => {
    const password = readSuppliedPassword(source, resolved.cluster, env);
    return [name, typeof password === 'string' ? await compare(name, password) : password] as const;
  });
  return new Map(await Promise.all(states));
}

export const suppliedPasswordsSource = defineClusterDataSource<ReadonlyMap<string, SuppliedPasswordState>>({
  id: 'passwords',
  maxAgeMs: 60_000,
  what: 'whether the brokers accept the supplied passwords',
  fix: remedy`Check that the brokers are running with ${ops.status}.`,
  deadlineMs: 4 * LOGIN_MS,
  read: ({ resolved, live, createAdmin }) =>
    compareSuppliedPasswords(resolved, (deadlineMs) => createAdmin(resolved, live, deadlineMs).users, process.env),
});
