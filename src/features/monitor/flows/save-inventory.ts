// Keeps a copy of the inventory in a backup: its files in their own layout, and its lock files. The envFile stays out.
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { loadInventorySource } from '../../../inventory/load.js';
import { writeFileAtomically } from '../../../util/atomic-write.js';

/** Names the copied files, one on each line. */
const INDEX = '.files';

const isInside = (directory: string, path: string): boolean => relative(directory, path).split('/')[0] !== '..';

const commonDirectoryOf = (directory: string, paths: readonly string[]): string =>
  paths.every((path) => isInside(directory, path)) ? directory : commonDirectoryOf(dirname(directory), paths);

export async function saveInventory(inventory: string, target: string): Promise<void> {
  const home = dirname(resolve(inventory));
  const { files } = (await loadInventorySource(inventory)).files.selection;
  // With them, a rebuilt cluster gets the same software.
  const locks = (await readdir(home)).filter((name) => name.endsWith('.lock.json')).map((name) => join(home, name));
  const paths = [...files, inventory, ...locks].map((path) => resolve(path));
  const root = commonDirectoryOf(home, paths);
  const names = paths.map((path) => relative(root, path));
  for (const name of names) {
    await mkdir(dirname(join(target, name)), { recursive: true, mode: 0o700 });
    await writeFileAtomically(join(target, name), await readFile(join(root, name)), 0o600);
  }
  // A pattern would still select the copy of a deleted file, and bring back its users.
  const earlier = (await readFile(join(target, INDEX), 'utf8').catch(() => '')).split('\n');
  for (const name of earlier.filter((one) => one !== '' && !names.includes(one) && isInside(target, join(target, one))))
    await rm(join(target, name), { force: true });
  await writeFileAtomically(join(target, INDEX), names.join('\n'), 0o600);
}
