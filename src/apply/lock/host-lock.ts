import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { HostName } from '../../model/cluster.js';
import type { HostSession } from '../../model/session.js';
import type { LockHolder } from './holder.js';
import { parseJsonObject } from '../../util/json.js';

export interface LockHost {
  readonly session: HostSession;
  /** `<home>/.fams-ops/<cluster>` */
  readonly base: string;
  /** True while the lock holder itself is rebooting this host. */
  readonly isRebooting?: () => boolean;
}

export interface HeldLock {
  readonly host: HostName;
  readonly token: string;
  readonly secondsSinceBeat: number;
  readonly holder: LockHolder;
}

export interface LockClaim {
  readonly token: string;
  readonly staleSeconds: number;
  readonly holder: LockHolder;
  /** Token of a holder known to be dead, whose lock may be replaced. */
  readonly deadToken?: string;
}

const DEADLINE_MS = 15_000;

export function withLogin(holder: LockHolder, places: readonly LockHost[]): LockHolder {
  const login = places.map(({ session }) => session.sudoUser).find((user) => user !== undefined && user !== holder.user);
  return login === undefined ? holder : { ...holder, login };
}

/** @returns null if the lock was acquired, otherwise the current holder's lock */
export async function acquireHostLock(
  place: LockHost,
  { token, staleSeconds, holder, deadToken = '' }: LockClaim,
  signal: AbortSignal,
): Promise<HeldLock | null> {
  const json = Buffer.from(JSON.stringify(holder)).toString('base64');
  const output = await runLockScript(place, 'take', [token, String(staleSeconds), json, deadToken], 'acquire the cluster lock', signal);
  if (output === 'mine') return null;
  return parseHeldLock(place, output) ?? throwLockError(place, output);
}

/** @returns false if another run has broken or taken over the lock on this host */
export async function renewHostLock(place: LockHost, token: string): Promise<boolean> {
  return (await runLockScript(place, 'beat', [token], 'renew the cluster lock')) === 'mine';
}

/** Releases the host's lock only if its token matches. The caller may pass another run's token. */
export async function releaseHostLock(place: LockHost, token: string): Promise<void> {
  await runLockScript(place, 'release', [token], 'release the cluster lock');
}

export async function readHostLock(place: LockHost, signal: AbortSignal): Promise<HeldLock | null> {
  const output = await runLockScript(place, 'read', [], 'read the cluster lock', signal);
  return output === '' ? null : (parseHeldLock(place, output) ?? throwLockError(place, output));
}

async function runLockScript(
  { session, base }: LockHost,
  command: string,
  args: readonly string[],
  step: string,
  signal?: AbortSignal,
): Promise<string> {
  const outcome = await session.run(loadRemoteScript('lock'), [command, base, ...args], {
    deadlineMs: DEADLINE_MS,
    ...(signal && { signal }),
  });
  return requireScriptSuccess(session, outcome, step).stdout.trim();
}

function parseHeldLock({ session }: LockHost, output: string): HeldLock | null {
  const [, token, age, base64] = /^held (\S+) (-?\d+) ?(\S*)$/.exec(output) ?? [];
  if (token === undefined || base64 === undefined) return null;
  return { host: session.host, token, secondsSinceBeat: Math.max(0, Number(age)), holder: parseHolder(base64) };
}

/** A lock with an unreadable holder record is still a lock; the missing fields get placeholders. */
export function parseHolder(base64: string): LockHolder {
  const fields = parseJsonObject(Buffer.from(base64, 'base64').toString('utf8')) ?? {};
  const text = (key: keyof LockHolder, fallback: string): string => (typeof fields[key] === 'string' ? fields[key] : fallback);
  return {
    user: text('user', 'an unknown user'),
    machine: text('machine', 'an unknown machine'),
    ...(text('login', '') !== '' && { login: text('login', '') }),
    bootId: text('bootId', ''),
    pidNamespace: text('pidNamespace', ''),
    pid: typeof fields['pid'] === 'number' ? fields['pid'] : 0,
    pidStart: text('pidStart', ''),
    command: text('command', 'unknown'),
    since: text('since', 'an unknown time'),
  };
}

function throwLockError({ session, base }: LockHost, output: string): never {
  const why = output.replace(/^failed /, '') || 'the script returned no result';
  throw new AppError('COMMAND_FAILED', `Could not acquire the cluster lock on ${session.host}: ${why}`, {
    where: { host: session.host, file: `${base}/lock` },
    todo: ['Make sure that the SSH user can write to that path and that the disk is not full, then run the same command again.'],
  });
}
