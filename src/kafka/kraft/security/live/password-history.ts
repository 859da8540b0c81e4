// Reads the password history from the controller hosts, whether or not Kafka is running, and finds supplied passwords in it.
import { AppError } from '../../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { SuppliedPasswordState } from '../../../../model/acls.js';
import type { HostName } from '../../../../model/cluster.js';
import type { LiveCluster } from '../../../../model/live.js';
import { passwordHistoryFilesOf, type PasswordHistoryFile } from '../../../../model/queries/password-history.js';
import { suppliedPasswordsOf } from '../../../../model/queries/users.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import {
  findLoggedCredentials,
  formatPasswordHistory,
  isCredentialOf,
  parsePasswordHistory,
  type StoredCredential,
} from '../password-history.js';
import { readSuppliedPassword, spellingsOf } from './supplied-passwords.js';

const READ_MS = 60_000;
const MAX_BYTES = 128 << 20;
const END_OF_FILE = '\n.\n';

export interface PasswordHistory {
  /** The content of each reachable host's file. */
  readonly files: ReadonlyMap<HostName, string>;
  /** Those in any file, and those of the requested users in any metadata log. */
  readonly credentials: readonly StoredCredential[];
  /** The last of each requested user in each metadata log. A controller that was down may have an earlier one. */
  readonly current: readonly StoredCredential[];
}

/** @throws AppError if a reachable host cannot be read */
export async function readPasswordHistory(
  resolved: Pick<ResolvedCluster, 'placed'>,
  live: LiveCluster,
  users: readonly string[],
): Promise<PasswordHistory> {
  const files = passwordHistoryFilesOf(resolved).filter(({ host }) => live.isReachable(host));
  const copies = await Promise.all(files.map((file) => readCopy(file, live, users)));
  const all = copies.flatMap(({ text, logged }) => [...parsePasswordHistory(text), ...logged.flatMap((one) => one.all)]);
  return {
    files: new Map(copies.map(({ host, text }) => [host, text])),
    credentials: parsePasswordHistory(formatPasswordHistory(all)),
    current: copies.flatMap(({ logged }) => logged.flatMap(({ current }) => current ?? [])),
  };
}

async function readCopy({ host, path, dataDir }: PasswordHistoryFile, live: LiveCluster, users: readonly string[]) {
  const session = live.session(host);
  const options = { deadlineMs: READ_MS, maxOutput: MAX_BYTES, encoding: 'latin1', signal: live.signal } as const;
  const outcome = await session.run(loadRemoteScript('password-history'), [path, dataDir, ...users], options);
  // An error quotes the end of the output, which is secret.
  requireScriptSuccess(session, { ...outcome, stdout: '' }, 'read the password history');
  const end = outcome.stdout.indexOf(END_OF_FILE);
  if (end === -1 || outcome.truncated)
    throw new AppError('COMMAND_FAILED', `${host} returned an incomplete password history.`, {
      where: { host, file: path },
      todo: ['Check this file on the host, then run the same command again.'],
    });
  const log = Buffer.from(outcome.stdout.slice(end), 'latin1');
  return { host, text: outcome.stdout.slice(0, end), logged: users.map((user) => findLoggedCredentials(log, user)) };
}

/** Adds `recorded` to the passwords that the brokers have not accepted. Reads nothing if there are none. */
export async function lookUpInPasswordHistory(
  states: ReadonlyMap<string, SuppliedPasswordState>,
  resolved: ResolvedCluster,
  live: LiveCluster,
  env: NodeJS.ProcessEnv,
): Promise<ReadonlyMap<string, SuppliedPasswordState>> {
  const pending = suppliedPasswordsOf(resolved.cluster).flatMap(({ name, source }) => {
    const state = states.get(name);
    if (state?.kind !== 'differs' && state?.kind !== 'unknown') return [];
    const password = readSuppliedPassword(source, resolved.cluster, env);
    return typeof password === 'string' ? [{ name, state, password }] : [];
  });
  if (pending.length === 0) return states;
  const names = pending.map(({ name }) => name);
  const history = await readPasswordHistory(resolved, live, names);
  const found = pending.map(async ({ name, state, password }): Promise<readonly [string, SuppliedPasswordState]> => {
    const matches = async (one: StoredCredential): Promise<boolean> =>
      (await Promise.all(spellingsOf(password).map((text) => isCredentialOf(text, one)))).includes(true);
    const compare = (credentials: readonly StoredCredential[]): Promise<readonly boolean[]> =>
      Promise.all(credentials.filter(({ user }) => user === name).map(matches));
    const current = await compare(history.current);
    // A broker that has lost the password rejects any, so only the metadata logs can tell. One of them may lag behind a rotation.
    const isCurrent = current.includes(true) && (state.kind === 'unknown' || (state.isLost === true && !current.includes(false)));
    if (isCurrent) return [name, { ...state, recorded: 'current' }];
    return [name, (await compare(history.credentials)).includes(true) ? { ...state, recorded: 'retired' } : state];
  });
  return new Map([...states, ...(await Promise.all(found))]);
}
