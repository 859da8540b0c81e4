// Keeps the secrets that fams-ops writes on this machine out of git, with a line in the .gitignore beside them.
import { existsSync } from 'node:fs';
import { appendFile, readFile } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { errorMessageOf } from '../errors/app-error.js';
import { quoteShellArg } from '../errors/shell-quote.js';

/**
 * @param paths absolute; the files need not exist yet
 * @param inventory its directory, and the one above it, often become a repository later, so they count as one already
 * @returns a note on what was added, and a warning for each file that git could still commit
 */
export async function keepOutOfGit(paths: readonly string[], inventory: string): Promise<readonly string[]> {
  const notes: string[] = [];
  for (const path of paths.filter((one) => isInRepository(dirname(one)) || isBesideInventory(dirname(one), inventory)))
    notes.push(...(await ignore(path)));
  return notes;
}

const isInRepository = (dir: string): boolean => existsSync(join(dir, '.git')) || (dirname(dir) !== dir && isInRepository(dirname(dir)));

function isBesideInventory(dir: string, inventory: string): boolean {
  const home = dirname(resolve(inventory));
  const project = basename(home) === 'inventory' ? dirname(home) : home;
  return relative(project, dir).split(sep)[0] !== '..';
}

async function ignore(path: string): Promise<readonly string[]> {
  // Loaded on demand, because it needs execa.
  const { gitStateOf } = await import('../hosts/git.js');
  const state = await gitStateOf(path);
  if (state === 'ignored') return [];
  const file = join(dirname(path), '.gitignore');
  const name = basename(path);
  const tracked = `warning: git already tracks ${path}, so the next commit would include the secret. Run: git rm --cached ${quoteShellArg(path)}`;
  const warnings = state === 'tracked' ? [tracked] : [];
  try {
    const isAdded = await appendPattern(file, name, state === 'unignored');
    return [...(isAdded ? [`Added ${name} to ${file}.`] : []), ...warnings];
  } catch (error) {
    return [`warning: cannot add ${name} to ${file}: ${errorMessageOf(error)}. Keep the file out of version control.`, ...warnings];
  }
}

/** @param isIneffective whether git does not ignore the file now, so that an existing line is overridden by a later one */
async function appendPattern(file: string, name: string, isIneffective: boolean): Promise<boolean> {
  // A pattern cannot contain a line break.
  const pattern = `/${name.replace(/[\\*?[ ]/g, '\\$&').replace(/[\r\n]/g, '?')}`;
  const text = existsSync(file) ? await readFile(file, 'utf8') : '';
  if (!isIneffective && text.split(/\r?\n/).includes(pattern)) return false;
  await appendFile(file, `${text === '' || text.endsWith('\n') ? '' : '\n'}${pattern}\n`);
  return true;
}
