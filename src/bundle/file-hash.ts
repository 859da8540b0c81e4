import { createHash } from 'node:crypto';
import { createReadStream, type BigIntStats } from 'node:fs';
import { stat } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { errorMessageOf, type AppError } from '../errors/app-error.js';
import { toInterruptedIfAborted, bundleMissingError } from './errors.js';

const CHUNK_BYTES = 1 << 20;

interface HashOptions {
  readonly todo: readonly string[];
  readonly signal?: AbortSignal | undefined;
}

interface FileChecksums {
  readonly sha256: string;
  readonly sha512: string;
  readonly bytes: number;
}

/** Throws BUNDLE_MISSING if the file cannot be read. */
export async function hashFile(path: string, { todo, signal }: HashOptions): Promise<FileChecksums> {
  const [sha256, sha512] = [createHash('sha256'), createHash('sha512')];
  let bytes = 0;
  const source = createReadStream(path, { highWaterMark: CHUNK_BYTES });
  const consume = async (chunks: AsyncIterable<Buffer>) => {
    for await (const chunk of chunks) {
      bytes += chunk.length;
      sha256.update(chunk);
      sha512.update(chunk);
    }
  };
  try {
    await pipeline(source, consume, signal ? { signal } : {});
  } catch (error) {
    throw toInterruptedIfAborted(unreadableFileError(path, error, todo), signal, `Reading ${path}`);
  }
  return { sha256: sha256.digest('hex'), sha512: sha512.digest('hex'), bytes };
}

/** Identifies a version of a file without reading it. Includes ctime, which changes on every write and cannot be set. */
export interface FileStatFingerprint {
  readonly text: string;
  readonly changedMs: number;
}

export const statFingerprintOf = ({ dev, ino, size, mtimeNs, ctimeNs, ctimeMs }: BigIntStats): FileStatFingerprint => ({
  text: [dev, ino, size, mtimeNs, ctimeNs].join(':'),
  changedMs: Number(ctimeMs),
});

/** Throws BUNDLE_MISSING with the remedies `todo` if `path` is not a file. */
export async function readStatFingerprint(path: string, todo: readonly string[]): Promise<FileStatFingerprint> {
  try {
    const stats = await stat(path, { bigint: true });
    if (!stats.isFile()) throw new Error('not a regular file');
    return statFingerprintOf(stats);
  } catch (error) {
    throw unreadableFileError(path, error, todo);
  }
}

function unreadableFileError(path: string, error: unknown, todo: readonly string[]): AppError {
  return bundleMissingError(`Could not read the file: ${errorMessageOf(error)}`, { file: path }, todo, error);
}
