// Judges a data directory by a small write, because a disk that hangs or an ext4 that has aborted looks writable.
import type { HostSession } from '../model/session.js';
import { loadRemoteScript, requireScriptSuccess } from './session/scripts.js';

export const WRITE_PROBE_MS = 20_000;

/** @returns what is wrong with the directory, or null. A full disk is not judged here. @throws AppError if the probe did not begin */
export async function probeWrite(session: HostSession, dir: string, signal: AbortSignal): Promise<string | null> {
  const outcome = await session.run(loadRemoteScript('write-probe'), [dir], { deadlineMs: WRITE_PROBE_MS, signal });
  const hangs = `a write to ${dir} hangs`;
  if (outcome.kind === 'timed-out' && outcome.stdout.startsWith('begun')) return `${hangs} for more than ${WRITE_PROBE_MS / 1000} s`;
  const lines = requireScriptSuccess(session, outcome, `write to ${dir}`).stdout.trim().split('\n');
  if (lines.includes('hangs')) return hangs;
  const error = /: (Read-only file system|Input\/output error|I\/O error|Structure needs cleaning)/.exec(lines.join('\n'))?.[1];
  return error === undefined ? null : `a write to ${dir} fails: ${error}`;
}
