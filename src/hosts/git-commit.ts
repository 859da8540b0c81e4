// Asks the local git which commit some files come from, and whether the checkout has another commit.
import { realpath, stat } from 'node:fs/promises';
import { dirname, relative } from 'node:path';
import type { CodeCheckout } from '../model/code-checkout.js';
import { failureOf, git, hasExitedWith, type GitFailure } from './git-process.js';

/**
 * @param main selects the repository; those of `others` that are outside it do not count
 * @param deployed the id of the commit to look for
 * @returns null if `main` is in no repository with commits, or if git is missing
 */
export const readCodeCheckout = (main: string, others: readonly string[], deployed?: string): Promise<CodeCheckout | GitFailure | null> =>
  checkoutOf(main, others, deployed).catch(failureOf);

async function checkoutOf(main: string, others: readonly string[], deployed: string | undefined): Promise<CodeCheckout> {
  const file = await realpath(main);
  const isDirectory = (await stat(file)).isDirectory();
  const query = ['rev-parse', '--show-toplevel', '--is-shallow-repository', 'HEAD', '--abbrev-ref', 'HEAD'];
  const [top = '', shallow, head = '', branch = 'HEAD'] = String(await git(isDirectory ? file : dirname(file), query)).split('\n');
  const ask = async (...args: readonly string[]): Promise<string> => String(await git(top, args));
  const real = [file, ...(await Promise.all(others.map((path) => realpath(path).catch(() => file))))];
  const names = [...new Set(real.map((path) => relative(top, path) || '.'))].filter((name) => name.split('/')[0] !== '..');
  const tracked = (await ask('ls-files', '-z', '--', ...names)).split('\0');
  // An untracked file, such as a jar, may have been built from any part of the repository.
  const sources = names.every((name) => tracked.some((one) => one === name || one.startsWith(`${name}/`))) ? names : [];
  return {
    top,
    branch: branch === 'HEAD' ? null : branch,
    isShallow: shallow === 'true',
    commit: (await ask('rev-list', '--max-count=1', 'HEAD', '--', ...sources)).trim() || head,
    hasEdits: (await ask('--no-optional-locks', 'status', '--porcelain', '--untracked-files=no', '--', ...sources)) !== '',
    deployed: deployed === undefined ? 'missing' : await locate(deployed, top),
  };
}

async function locate(commit: string, top: string): Promise<CodeCheckout['deployed']> {
  const holds = async (...args: readonly string[]): Promise<boolean> => {
    try {
      await git(top, args);
      return true;
    } catch (error) {
      if (hasExitedWith(1, error)) return false;
      throw error;
    }
  };
  if (!(await holds('rev-parse', '--quiet', '--verify', `${commit}^{commit}`))) return 'missing';
  if (await holds('merge-base', '--is-ancestor', commit, 'HEAD')) return 'contained';
  if (await holds('merge-base', '--is-ancestor', 'HEAD', commit)) return 'ahead';
  return (await git(top, ['for-each-ref', '--count=1', '--contains', commit, 'refs/remotes'])).length > 0 ? 'pushed' : 'local';
}
