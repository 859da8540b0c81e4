// Loads the scripts of templates/scripts, and turns the outcome of a failed one into an error.
import { readFileSync } from 'node:fs';
import { packageFileUrl } from '../../util/package-files.js';
import { AppError } from '../../errors/app-error.js';
import { withoutStackFrames } from '../../errors/java-output.js';
import type { HostSession, ScriptOutcome } from '../../model/session.js';

const SCRIPTS_DIR = packageFileUrl('templates/scripts/');
const cache = new Map<string, string>();

export const concatRemoteScripts = (...names: readonly string[]): string => names.map(loadRemoteScript).join('\n');

/** The scripts that a header line `# requires: NAME...` lists come first. `lint:shell` joins them in the same way. */
export function loadRemoteScript(name: string): string {
  const text = cache.get(name) ?? withRequiredScripts(readFileSync(new URL(`${name}.sh`, SCRIPTS_DIR), 'utf8'));
  cache.set(name, text);
  return text;
}

function withRequiredScripts(text: string): string {
  const required = /^# requires: (?!nothing$)(.+)$/m.exec(text)?.[1]?.split(' ') ?? [];
  return [...required.map(loadRemoteScript), text].join('\n');
}

const OUTPUT_TAIL_LINES = 5;
/** Number of stderr characters to show with --debug when the message omits a stack trace. */
const DEBUG_OUTPUT_LENGTH = 20_000;

/**
 * @param step verb phrase that follows "could not", such as `create /home/fams/zk_data`
 * @throws AppError COMMAND_FAILED (non-zero exit, or not started), HOST_LOST (connection lost, or timeout) or INTERRUPTED
 */
export function requireScriptSuccess(session: HostSession, outcome: ScriptOutcome, step: string): Pick<ScriptOutcome, 'stdout' | 'stderr'> {
  const { host } = session;
  const { stdout, stderr } = outcome;
  const outputTail = lastLines(stderr) || lastLines(stdout);
  switch (outcome.kind) {
    case 'exit': {
      if (outcome.code === 0) return { stdout, stderr };
      const status = outcome.signal ?? `exit ${outcome.code}`;
      const output = outputTail === '' ? '; there was no output.' : `: ${outputTail}`;
      throw new AppError('COMMAND_FAILED', `${host} could not ${step} (${status})${output}`, {
        where: { host },
        todo: ['Fix the problem on the host, then run the same command again.'],
        ...(stderr.includes(outputTail) ? {} : { cause: new Error(`stderr from ${host}: ${stderr.trim().slice(-DEBUG_OUTPUT_LENGTH)}`) }),
      });
    }
    case 'refused':
      throw scriptNotStarted(host, step, outcome.reason);
    case 'lost':
      throw connectionLost(host, `while trying to ${step}`, outcome.reason);
    case 'timed-out':
      throw new AppError(
        'HOST_LOST',
        `${host} did not ${step} within ${outcome.afterMs / 1000} s${outputTail === '' ? '; there was no output.' : `; last output: ${outputTail}`}`,
        { where: { host }, todo: ['Check whether the host is overloaded or its disk is unresponsive, then run the same command again.'] },
      );
    case 'aborted':
      throw scriptInterrupted(host, step);
  }
}

/** @param step verb phrase that follows "could not" in the error message */
export function scriptNotStarted(host: string, step: string, reason: string): AppError {
  return new AppError('COMMAND_FAILED', `${host} could not ${step}: ${reason}`, {
    where: { host },
    todo: [
      'Log in to the host with ssh to verify that a shell starts, and check MaxSessions in its sshd_config. With ssh.runAs, check the sudo rule too.',
    ],
  });
}

/** @param during phrase that follows "was lost", such as `while trying to ...` */
export function connectionLost(host: string, during: string, reason: string): AppError {
  return new AppError('HOST_LOST', `The connection to ${host} was lost ${during}: ${reason}`, {
    where: { host },
    todo: ['Check that the host and the network are up, then run the same command again to resume.'],
  });
}

/** @param step verb phrase for the error message, such as `create /home/fams/zk_data` */
export function scriptInterrupted(host: string, step: string): AppError {
  return new AppError('INTERRUPTED', `Interrupted while waiting for ${host} to ${step}.`, {
    where: { host },
    todo: ['Run the same command again to resume.'],
  });
}

function lastLines(text: string): string {
  return withoutStackFrames(text.trim()).split('\n').slice(-OUTPUT_TAIL_LINES).join('\n');
}
