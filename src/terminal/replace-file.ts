import { dirname } from 'node:path';
import { AppError } from '../errors/app-error.js';
import { errorMessageOf } from '../errors/reason.js';
import { writeFileAtomically } from '../files/atomic-write.js';

/**
 * Writes atomically. The mode is 0644, so that a metrics collector under another account can read it.
 * @throws AppError COMMAND_FAILED if the write fails; the existing file is then unchanged
 */
export async function replaceFile(path: string, text: string): Promise<void> {
  try {
    await writeFileAtomically(path, text, 0o644);
  } catch (cause) {
    throw new AppError('COMMAND_FAILED', `Could not write the file: ${errorMessageOf(cause)}`, {
      where: { file: path },
      todo: [`Check that ${dirname(path)} exists and is writable.`],
      cause,
    });
  }
}
