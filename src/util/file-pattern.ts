// Glob patterns for local files.
import { readdir, realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Minimatch } from 'minimatch';

const MAX_ENTRIES = 100_000;

export interface FilePattern {
  /** Literal, whatever characters it has. */
  readonly directory: string;
  /** Relative to the directory. Wildcards skip names that start with a dot, such as the lock files of editors. */
  readonly glob: string;
}

export interface FileSelection {
  readonly files: readonly string[];
  readonly patterns: readonly FilePattern[];
}

export const isPattern = (text: string): boolean => /[*?[{]/.test(text);

/** Loaded on demand, because most inventories have no pattern. */
export const compileGlob = async (glob: string): Promise<Minimatch> =>
  new (await import('minimatch')).Minimatch(glob, { nonegate: true, nocomment: true, noext: true });

/** A missing directory has no matches. One that cannot be read is an error, because it may have some. */
export async function findMatches({ directory, glob }: FilePattern): Promise<readonly string[]> {
  const matcher = await compileGlob(glob);
  const found: string[] = [];
  const pending = (await isDirectory(directory)) ? [{ parent: '', ancestors: [await realpath(directory)] }] : [];
  let seen = 0;
  for (const { parent, ancestors } of pending)
    for (const entry of await readdir(join(directory, parent), { withFileTypes: true })) {
      if (++seen > MAX_ENTRIES) throw new Error(`${directory} has more than ${MAX_ENTRIES} entries`);
      const name = join(parent, entry.name);
      if (!matcher.match(name, true)) continue;
      const path = join(directory, name);
      if (entry.isDirectory() || (entry.isSymbolicLink() && (await isDirectory(path)))) {
        // Unlike in a shell, ** follows links, or their files would silently be left out. One may lead in a circle.
        const real = await realpath(path);
        if (!ancestors.includes(real)) pending.push({ parent: name, ancestors: [...ancestors, real] });
      } else if (matcher.match(name)) found.push(path);
    }
  return found;
}

const isDirectory = async (path: string): Promise<boolean> => (await stat(path).catch(() => null))?.isDirectory() === true;
