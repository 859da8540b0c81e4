import { realpath, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { writeFileAtomically } from './atomic-write.js';

/**
 * Writes atomically. The mode is 0644, so that a metrics collector under another account can read it.
 * @throws AppError COMMAND_FAILED if the write fails; the existing file is then unchanged
 */
export const replaceFile = (path: string, text: string): Promise<void> => writing(path, () => writeFileAtomically(path, text, 0o644));

/** For a file of the user, such as the inventory: keeps its mode, and follows a symbolic link. Throws like `replaceFile`. */
export const rewriteFile = (path: string, text: string): Promise<void> =>
  writing(path, async () => writeFileAtomically(await realpath(path), text, (await stat(path)).mode & 0o777));

async function writing(path: string, write: () => Promise<void>): Promise<void> {
  try {
    await write();
  } catch (cause) {
    throw new AppError('COMMAND_FAILED', `Could not write the file: ${errorMessageOf(cause)}`, {
      where: { file: path },
      todo: [`Check that ${dirname(path)} exists and is writable.`],
      cause,
    });
  }
}
