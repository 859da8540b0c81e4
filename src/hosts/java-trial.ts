// Starts a host's Java without a service, to learn beforehand whether the service could start.
import { loadRemoteScript, requireScriptSuccess } from './session/scripts.js';
import type { JavaTrial } from '../model/java.js';
import type { HostSession } from '../model/session.js';
import { javaMajor } from '../model/queries/java.js';

export const JAVA_TRIAL_MS = 60_000;

/** The running service has its memory and its GC log, and a full disk must not fail the trial. */
const isLeftOut = (option: string): boolean => /^-(?:Xms|Xlog:gc\*:file=|Xloggc:)/.test(option);

/** Returns why Java does not start, or null if it does. @throws AppError if the host does not answer */
export async function tryJava(
  session: HostSession,
  { home, finder, options, minMajor = 0 }: JavaTrial,
  signal?: AbortSignal,
): Promise<string | null> {
  const args = [home, finder?.script ?? '', String(finder?.major ?? ''), ...options.filter((option) => !isLeftOut(option)), '-Xms16m'];
  const outcome = await session.run(loadRemoteScript('jvm-options'), args, { deadlineMs: JAVA_TRIAL_MS, ...(signal && { signal }) });
  if (outcome.kind !== 'exit') requireScriptSuccess(session, outcome, 'start Java');
  if (outcome.kind === 'exit' && outcome.code === 0) {
    const version = / version "([^"]+)"/.exec(outcome.stdout)?.[1] ?? '';
    return (javaMajor(version) ?? minMajor) < minMajor ? `it is Java ${version}, but Java ${minMajor} or later is required` : null;
  }
  const lines = outcome.stdout.split('\n').filter((line) => line.trim() !== '' && !/^Error: (?:Could not create|A fatal)/.test(line));
  return lines.slice(0, 3).join(' ').slice(0, 500) || 'it exits without output';
}
