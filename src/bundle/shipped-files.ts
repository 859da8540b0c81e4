// Lists the files of this package that a digest covers. Two checkouts of one commit must give the same list.
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';

/** The files that file managers and editors leave in a checkout: `.DS_Store`, `.Job.java.swp`, `Job.java~`, `#Job.java#`. */
const STRAY_FILE = /^[.#]|~$/;

/** Recursive. The paths are relative to `dir`. Synchronous, because every run reads these small files. */
export const shippedFilesIn = (dir: string): readonly string[] =>
  readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !STRAY_FILE.test(entry.name))
    .map((entry) => relative(dir, join(entry.parentPath, entry.name)));
