// Asks the local git how it treats a file.
import { basename, dirname } from 'node:path';
import { execa } from 'execa';

const GIT_TIMEOUT_MS = 10_000;

/** `unknown`: the file is in no repository, or git is missing or refuses to read the repository. */
export type GitFileState = 'tracked' | 'ignored' | 'unignored' | 'unknown';

/** The file need not exist yet. */
export async function gitStateOf(path: string): Promise<GitFileState> {
  const git = async (...args: readonly string[]): Promise<number | undefined> => {
    const options = { cwd: dirname(path), reject: false, stdio: 'ignore', timeout: GIT_TIMEOUT_MS } as const;
    // A repository's own config can name a program as its file system monitor.
    return (await execa('git', ['-c', 'core.fsmonitor=', ...args, '--', `./${basename(path)}`], options)).exitCode;
  };
  const ignored = await git('check-ignore', '--quiet');
  if (ignored !== 1) return ignored === 0 ? 'ignored' : 'unknown';
  return (await git('--literal-pathspecs', 'ls-files', '--error-unmatch')) === 0 ? 'tracked' : 'unignored';
}
