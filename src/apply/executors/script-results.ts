// Runs a script that performs several operations of one kind. It prints one result line for each, in order, and stops at the first failure.
import { AppError, toAppError } from '../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { ExecutorResult, ExecutorContext } from './executor.js';
import { sha256 } from '../../util/sha256.js';

interface BatchScript {
  readonly scripts: readonly string[];
  readonly args: readonly string[];
  readonly deadlineMs: number;
  /** A description of each operation for "could not ..." errors, such as `write /home/fams/...`. */
  readonly steps: readonly string[];
  /** Parses a result line other than `changed`, `ok` or `failed`. */
  readonly parseOther?: (i: number, line: string) => ExecutorResult | undefined;
}

export async function runBatchScript({ session, signal }: ExecutorContext, script: BatchScript): Promise<readonly ExecutorResult[]> {
  const { scripts, args, deadlineMs, steps } = script;
  const outcome = await session.run(scripts.map(loadRemoteScript).join('\n'), args, { deadlineMs, ...(signal && { signal }) });
  const lines = outcome.stdout.split('\n').slice(0, -1);
  let failed = false;
  return steps.map((step, i): ExecutorResult => {
    if (failed) return { result: 'not-run' };
    const parseOther = (line: string): ExecutorResult | undefined => script.parseOther?.(i, line);
    const done = parseResult(session.host, step, lines[i], parseOther, () => requireScriptSuccess(session, outcome, step));
    failed = done.result === 'failed';
    return done;
  });
}

export async function runScriptStep(context: ExecutorContext, step: string, script: Omit<BatchScript, 'steps'>): Promise<ExecutorResult> {
  const [done] = await runBatchScript(context, { ...script, steps: [step] });
  if (done === undefined) throw new Error('the script returned no result');
  return done;
}

export interface FileToWrite {
  readonly path: string;
  /** Octal. */
  readonly mode: string;
  readonly text: string;
}

type AnyFile = Omit<FileToWrite, 'text'> & { readonly text: string | Buffer };

const WRITE_MS = 60_000;
const PER_FILE_MS = 1000;

/** ASCII for `printf %b`, which a shell decodes without starting a process. */
const escapeForPrintf = (text: string | Buffer): string =>
  Buffer.from(text)
    .toString('latin1')
    .replace(/[^\n -[\]-~]/g, (byte) => `\\0${byte.charCodeAt(0).toString(8).padStart(3, '0')}`);

/** Writes the files in order, up to the first that fails. */
export const writeEachFile = (context: ExecutorContext, files: readonly AnyFile[]): Promise<readonly ExecutorResult[]> =>
  runBatchScript(context, {
    scripts: ['file'],
    args: files.flatMap(({ path, mode, text }) => [path, mode, sha256(text), escapeForPrintf(text)]),
    deadlineMs: WRITE_MS + PER_FILE_MS * files.length,
    steps: files.map(({ path }) => `write ${path}`),
  });

/** As a single action. */
export async function writeFiles(context: ExecutorContext, files: readonly AnyFile[]): Promise<ExecutorResult> {
  const results = await writeEachFile(context, files);
  return results.find(({ result }) => result === 'failed') ?? { result: 'changed' };
}

function parseResult(
  host: string,
  step: string,
  line: string | undefined,
  parseOther: (line: string) => ExecutorResult | undefined,
  checkExit: () => unknown,
): ExecutorResult {
  if (line === 'changed' || line === 'ok') return { result: line };
  if (line?.startsWith('failed ')) return { result: 'failed', error: stepFailed(host, step, line.slice('failed '.length)) };
  const parsed = line === undefined ? undefined : parseOther(line);
  if (parsed !== undefined) return parsed;
  try {
    checkExit();
  } catch (error) {
    return { result: 'failed', error: toAppError(error) };
  }
  const why = line === undefined ? 'the script returned no result' : `unexpected output "${line.slice(0, 200)}"`;
  return { result: 'failed', error: stepFailed(host, step, why) };
}

function stepFailed(host: string, step: string, why: string): AppError {
  return new AppError('COMMAND_FAILED', `${host} could not ${step}: ${why.trim()}`, {
    where: { host },
    todo: ['Fix the problem on the host, then run the same command again to resume.'],
  });
}
