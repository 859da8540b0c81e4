// Locates the files that ship with the code: templates, the dashboard and the jobs. The code may run from src/ or from dist/.
import { existsSync, readFileSync } from 'node:fs';

const ROOT_MARKER = 'templates/';

function rootOf(from: URL): URL {
  for (let folder = new URL('.', from); ; folder = new URL('..', folder)) {
    if (existsSync(new URL(ROOT_MARKER, folder))) return folder;
    if (folder.pathname === '/') throw new Error(`no parent directory of ${from.pathname} contains ${ROOT_MARKER}`);
  }
}

const ROOT = rootOf(new URL(import.meta.url));

/** @param path relative to the package root; a directory ends with a slash */
export const packageFileUrl = (path: string): URL => new URL(path, ROOT);

export function packageVersion(): string {
  const { version } = JSON.parse(readFileSync(packageFileUrl('package.json'), 'utf8')) as { version: string };
  return version;
}
