import { dirname, isAbsolute, join } from 'node:path';

export const expandTilde = (path: string, home: string): string => (path.startsWith('~/') ? join(home, path.slice(2)) : path);

/** A relative path starts at the directory of `file`. */
export function resolveLocalPath(text: string, file: string, home: string): string {
  const path = expandTilde(text, home);
  return isAbsolute(path) ? path : join(dirname(file), path);
}

/** Whether a `bundle` key names a local file. */
export const isArchivePath = (bundle: string): boolean => bundle !== 'auto' && !/^https?:/i.test(bundle);
