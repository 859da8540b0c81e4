// A file that counts once a majority of the metadata quorum's hosts has it. A read of a majority then sees the last complete write.
import { loadRemoteScript } from '../hosts/session/scripts.js';
import { majorityOf } from '../model/queries/instances.js';
import { toAppError, type AppError } from '../errors/app-error.js';
import type { HostSession } from '../model/session.js';
import { writeFiles } from '../apply/executors/script-results.js';

export interface FileCopy {
  readonly session: () => HostSession;
  readonly base: string;
  readonly path: string;
  /** False on a host outside the quorum, whose copy is only a spare. */
  readonly votes: boolean;
}

export interface MajorityFile {
  readonly copies: readonly FileCopy[];
  /** The size of the quorum, including the hosts that are unreachable. */
  readonly members: number;
  readonly maxBytes: number;
}

const READ_MS = 30_000;

export const isMajority = (copies: readonly Pick<FileCopy, 'votes'>[], members: number): boolean =>
  copies.filter(({ votes }) => votes).length >= majorityOf(members);

/**
 * A missing copy counts towards the majority. A damaged or unreadable one does not, because it may have had the last write.
 * @param parse returns null for a damaged copy
 */
export async function readMajorityFile<T>(
  { copies, members, maxBytes }: MajorityFile,
  parse: (text: string) => T | null,
  signal: AbortSignal,
): Promise<{ readonly values: readonly T[]; readonly hasMajority: boolean }> {
  const read = async ({ session, path }: FileCopy): Promise<readonly T[] | null> => {
    const outcome = await session().run(loadRemoteScript('secret'), [path], { deadlineMs: READ_MS, maxOutput: maxBytes, signal });
    if (outcome.kind !== 'exit') return null;
    if (outcome.code !== 0) return outcome.stderr.includes('No such file or directory') ? [] : null;
    const value = parse(outcome.stdout);
    return value === null ? null : [value];
  };
  const results = await Promise.all(copies.map((copy) => read(copy).catch(() => null)));
  signal.throwIfAborted();
  const intact = copies.filter((_, i) => results[i] !== null);
  return { values: results.flatMap((values) => values ?? []), hasMajority: isMajority(intact, members) };
}

/** @returns the error for each copy, or null where it was written */
export async function writeMajorityFile(
  { copies, members }: MajorityFile,
  text: string,
): Promise<{ readonly errors: readonly (AppError | null)[]; readonly hasMajority: boolean }> {
  const write = async ({ session, base, path }: FileCopy): Promise<AppError | null> => {
    const written = await writeFiles({ session: session(), base, bundles: {} }, [{ path, mode: '644', text }]);
    return written.result === 'failed' ? written.error : null;
  };
  const errors = await Promise.all(copies.map((copy) => write(copy).catch(toAppError)));
  const written = copies.filter((_, i) => errors[i] === null);
  return { errors, hasMajority: isMajority(written, members) };
}
