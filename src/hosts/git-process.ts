// Runs the local git. Every `provision` and `launch` does, and loading execa would take longer than git's answer.
import { execFile, type ExecException } from 'node:child_process';

const GIT_TIMEOUT_MS = 20_000;
const MAX_BYTES = 256 << 20;

/** Git cannot read the repository, for example because another user owns it. */
export interface GitFailure {
  readonly failure: string;
}

class GitError extends Error {
  /** The exit code, or the code of Node's error. */
  readonly code: ExecException['code'];
  readonly wasKilled: boolean;

  constructor({ code, killed }: ExecException, stderr: Buffer) {
    super(stderr.toString());
    this.code = code;
    this.wasKilled = killed === true;
  }
}

/** Rejects unless git exits with 0. */
export function git(cwd: string, args: readonly string[], input = ''): Promise<Buffer> {
  // A repository's own config can name programs for git to run. A partial clone must not wait for a password.
  const safe = ['-c', 'core.fsmonitor=', '-c', 'log.showSignature=false', '-c', 'log.follow=false', '--literal-pathspecs'];
  const env = { ...process.env, GIT_TERMINAL_PROMPT: '0', LC_ALL: 'C' };
  const options = { cwd, env, encoding: 'buffer', timeout: GIT_TIMEOUT_MS, maxBuffer: MAX_BYTES } as const;
  return new Promise((resolve, reject) => {
    const { stdin } = execFile('git', [...safe, ...args], options, (error, stdout, stderr) =>
      error === null ? resolve(stdout) : reject(new GitError(error, stderr)),
    );
    // Git may exit without reading its input. Its exit code then says why.
    stdin?.on('error', () => undefined).end(input);
  });
}

export const hasExitedWith = (code: number, error: unknown): boolean => error instanceof GitError && error.code === code;

/** Git has the same exit code for all fatal errors, so only its text tells them apart. */
export function failureOf(error: unknown): GitFailure | null {
  if (!(error instanceof GitError)) return null;
  if (error.code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER') return { failure: `it exceeds ${MAX_BYTES >> 20} MiB` };
  if (error.wasKilled) return { failure: `no answer within ${GIT_TIMEOUT_MS / 1000} s` };
  const [, failure] = /^fatal: (.*)/m.exec(error.message) ?? [];
  return failure === undefined || /^not a git repository|^ambiguous argument 'HEAD'/i.test(failure) ? null : { failure };
}
