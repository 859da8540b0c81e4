// Lock holder: the process identity, to detect a dead holder, and the user, to show whom to contact.
import { readFile, readlink } from 'node:fs/promises';
import { hostname, userInfo } from 'node:os';

export interface LockHolder {
  readonly user: string;
  readonly machine: string;
  /** With `ssh.runAs`: the operator's SSH user, if that differs from `user`. Colleagues may share a local account. */
  readonly login?: string;
  /** The kernel's boot id. Empty on a machine without /proc, where a dead lock holder cannot be detected. */
  readonly bootId: string;
  /** PID namespace, such as `pid:[4026531836]`. Containers on one machine share the boot id but not their pids. */
  readonly pidNamespace: string;
  readonly pid: number;
  /** Process start time in ticks since boot (field 22 of /proc/pid/stat); empty without /proc. */
  readonly pidStart: string;
  readonly command: string;
  /** ISO 8601 UTC. */
  readonly since: string;
}

export const describeLockHolder = ({ user, machine, login }: LockHolder): string =>
  `${user} on ${machine}${login === undefined ? '' : `, logged in as ${login}`}`;

export async function currentProcessAsLockHolder(command: string): Promise<LockHolder> {
  return {
    user: userName(),
    machine: hostname(),
    bootId: (await orEmpty(readFile('/proc/sys/kernel/random/boot_id', 'utf8'))).trim(),
    pidNamespace: await orEmpty(readlink('/proc/self/ns/pid')),
    pid: process.pid,
    pidStart: await startTimeOf(process.pid),
    command,
    since: new Date().toISOString(),
  };
}

/**
 * Checks whether the holder was a local process that has exited. False whenever that cannot be determined.
 * @param startTimeOf start time of a local process, as in `pidStart`; empty if there is no such process
 */
export const createDeadLockHolderCheck =
  (startTimeOf: (pid: number) => Promise<string>) =>
  async (holder: LockHolder, self: LockHolder): Promise<boolean> => {
    const isLocal = self.machine === holder.machine && self.bootId === holder.bootId && self.pidNamespace === holder.pidNamespace;
    if (!isLocal || self.bootId === '' || self.pidNamespace === '' || self.pidStart === '' || holder.pidStart === '') return false;
    return (await startTimeOf(holder.pid)) !== holder.pidStart;
  };

export const isLockHolderDead = createDeadLockHolderCheck(startTimeOf);

/** Empty if the process does not exist or is a zombie. */
async function startTimeOf(pid: number): Promise<string> {
  const stat = await orEmpty(readFile(`/proc/${pid}/stat`, 'utf8'));
  // The command name is in parentheses and may itself contain spaces and parentheses.
  const [state, ...rest] = stat.slice(stat.lastIndexOf(') ') + 2).split(' ');
  return state === 'Z' || state === 'X' ? '' : (rest[18] ?? '');
}

/** `userInfo` throws for a uid without a passwd entry. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return `uid ${process.getuid?.() ?? '?'}`;
  }
}

const orEmpty = (text: Promise<string>): Promise<string> => text.catch(() => '');
