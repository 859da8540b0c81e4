// Downloads with pip, so that the index, proxy and credentials in the user's pip settings apply.
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { AppError } from '../../errors/app-error.js';
import { packageFileUrl } from '../../util/package-files.js';
import { combineAbortSignals } from '../../util/signals.js';
import { bundleMissingError, toInterruptedIfAborted } from '../errors.js';
import type { ObtainBundleOptions } from '../obtain.js';

/** How long pip may print nothing. It is silent while it downloads a file, and has its own timeout for a stalled connection. */
const IDLE_TIMEOUT_MS = 60 * 60_000;
const MAX_LINES = 2000;

export interface PipRequest {
  /** The arguments after `pip download`. */
  readonly args: readonly string[];
  /** What pip is run for, as a verb phrase for messages: `download PySpark`. */
  readonly purpose: string;
  /** For pip's temporary files, which can be too large for /tmp. */
  readonly tempDir: string;
  /** The directory that relative paths in requirements start from. Default: `tempDir`. */
  readonly cwd?: string;
  /** See templates/bundle/pip/run-pip.py. */
  readonly settings: { readonly markers?: Readonly<Record<string, string>>; readonly saveAs?: string; readonly emptyWheel?: string };
}

export interface PipFailure {
  readonly error: AppError;
  /** pip's output, without credentials. */
  readonly output: string;
}

const WORKAROUND = 'Or run "fams-ops bundle" on a machine with pip and network access, and copy its cache and lock files.';

/** An index URL can have a secret in its user information, its path or its query. */
export const redactUrls = (text: string): string =>
  text.replaceAll(/\b((?:\w+\+)?https?:\/\/)(?:\S*@)?([^\s/?#]*)\S*/gi, '$1$2/...').replaceAll(/(with url: |': )\/\S*/g, '$1...');

/** @returns null on success @throws AppError INTERRUPTED */
export async function runPipDownload(request: PipRequest, options: ObtainBundleOptions): Promise<PipFailure | null> {
  const { args, purpose, tempDir, cwd = tempDir, settings } = request;
  const { signal, detail, secretVariables = [] } = options;
  const { execa } = await import('execa');
  const idle = new AbortController();
  const timer = setTimeout(() => idle.abort(), IDLE_TIMEOUT_MS);
  const lines: string[] = [];
  const onLine = function* (line: unknown): Generator<string> {
    const text = redactUrls(stripVTControlCharacters(String(line))).trim();
    timer.refresh();
    if (text.startsWith('Downloading ')) detail?.(text.replace('D', 'd'));
    if (lines.push(text) > MAX_LINES) lines.shift();
    yield text;
  };
  const script = fileURLToPath(packageFileUrl('templates/bundle/pip/run-pip.py'));
  const flags = ['--no-input', '--disable-pip-version-check', '--progress-bar=off'];
  const result = await execa('python3', ['-u', script, JSON.stringify(settings), 'download', ...flags, ...args], {
    cwd,
    env: { ...Object.fromEntries(secretVariables.map((name) => [name, undefined])), TMPDIR: tempDir },
    stdin: 'ignore',
    stdout: onLine,
    stderr: onLine,
    buffer: false,
    cancelSignal: combineAbortSignals(idle.signal, signal),
    reject: false,
  });
  clearTimeout(timer);
  if (!result.failed) return null;
  if (idle.signal.aborted) lines.push(`ERROR: no output for ${IDLE_TIMEOUT_MS / 60_000} minutes`);
  const error = toPipError(result.code === 'ENOENT', lines, purpose);
  if (signal?.aborted === true) throw toInterruptedIfAborted(error, signal, `The pip run to ${purpose}`);
  return { error, output: lines.join('\n') };
}

function toPipError(lacksPython: boolean, lines: readonly string[], purpose: string): AppError {
  const where = { command: 'python3 -m pip' };
  if (lacksPython || lines.includes('ERROR: No module named pip')) {
    const todo = ['Install them (apt-get install python3-pip, dnf install python3-pip, brew install python).', WORKAROUND];
    return bundleMissingError(`python3 and pip are required on this machine to ${purpose}, but are not installed`, where, todo);
  }
  const mismatch = lines.findIndex((line) => line.includes('DO NOT MATCH THE HASHES'));
  if (mismatch >= 0) {
    const problem = `pip downloaded a file that does not match its checksum: ${lines.slice(mismatch + 1, mismatch + 4).join(' ')}`;
    return new AppError('BUNDLE_REFUSED', problem, { where, todo: ['If your pip settings use a mirror, contact its administrator.'] });
  }
  const errors = lines.filter((line) => line.startsWith('ERROR: ')).map((line) => line.slice('ERROR: '.length, 400));
  // pip reports an unreachable index as a package without versions.
  const retry = lines.findLast((line) => line.startsWith('WARNING: Retrying'))?.replace(/^.*? after /, 'The index is unreachable: ');
  const reason = [...(errors.length > 0 ? errors.slice(0, 3) : lines.slice(-3)), retry ?? ''].join(' ').trim();
  return bundleMissingError(`pip could not ${purpose}: ${reason || 'no output'}`, where, [
    'Check the network, and the index and proxy in your pip settings ("python3 -m pip config list").',
    WORKAROUND,
  ]);
}
