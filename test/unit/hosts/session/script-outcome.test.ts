// The errors that requireScriptSuccess throws for failed scripts.
import { expect, it } from 'vitest';
import { AppError } from '../../../../src/errors/app-error.js';
import { requireScriptSuccess } from '../../../../src/hosts/session/scripts.js';
import type { HostSession, ScriptOutcome } from '../../../../src/model/session.js';

const session = { host: 'web1' } as HostSession;
const output = { stdout: 'out\n', stderr: 'one\ntwo\n', truncated: false };

function thrown(outcome: ScriptOutcome): string {
  try {
    requireScriptSuccess(session, outcome, 'make /x');
  } catch (error) {
    if (error instanceof AppError) return `${error.code}: ${error.message}`;
  }
  return 'nothing';
}

it('returns the output of a script that exits with 0', () => {
  expect(requireScriptSuccess(session, { kind: 'exit', code: 0, ...output }, 'make /x')).toEqual({ stdout: 'out\n', stderr: 'one\ntwo\n' });
});

it.each<readonly [ScriptOutcome, string]>([
  [{ kind: 'exit', code: 3, ...output }, 'COMMAND_FAILED: web1 could not make /x (exit 3): one\ntwo'],
  [{ kind: 'exit', code: 128, signal: 'SIGKILL', ...output, stderr: '' }, 'COMMAND_FAILED: web1 could not make /x (SIGKILL): out'],
  [{ kind: 'exit', code: 1, ...output, stderr: '', stdout: '' }, 'COMMAND_FAILED: web1 could not make /x (exit 1); there was no output.'],
  [{ kind: 'refused', reason: 'why', ...output }, 'COMMAND_FAILED: web1 could not make /x: why'],
  [{ kind: 'lost', reason: 'why', ...output }, 'HOST_LOST: The connection to web1 was lost while trying to make /x: why'],
  [{ kind: 'timed-out', afterMs: 1500, ...output }, 'HOST_LOST: web1 did not make /x within 1.5 s; last output: one\ntwo'],
  [{ kind: 'aborted', ...output }, 'INTERRUPTED: Interrupted while waiting for web1 to make /x.'],
])('throws the matching error for %o', (outcome, message) => {
  expect(thrown(outcome)).toBe(message);
});
