// Unpacks wheels into one directory for PYTHONPATH, as `pip install --target` does, but without scripts and bytecode.
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { TarFile } from '../../../../bundle/archive/tarball.js';
import { InvalidZipError, ZipReader } from '../../../../bundle/archive/zip-reader.js';
import { bundleRefusedError } from '../../../../bundle/errors.js';
import { hashFile } from '../../../../bundle/file-hash.js';
import { UNSUPPORTED_IN_NAME } from './code-tree.js';
import type { LockedWheel } from './wheel-lock.js';

/** The files are held in memory while they are packed. */
const MAX_WHEELS_BYTES = 2 ** 31 - 1;
const REMEDY = 'Require another version of the package.';

/** Verifies each wheel first. If two have the same file, the later one wins, as with pip. @throws AppError BUNDLE_REFUSED */
export async function unpackWheels(wheels: readonly LockedWheel[], dir: string, signal?: AbortSignal): Promise<readonly TarFile[]> {
  const files = new Map<string, TarFile>();
  let total = 0;
  for (const wheel of wheels) {
    const { sha256 } = await hashFile(join(dir, wheel.file), { todo: ['Delete the lock file to resolve the requirements again.'], signal });
    if (sha256 !== wheel.sha256) throw bundleRefusedError(wheel.file, `its SHA-256 is ${sha256}, but the lock file has ${wheel.sha256}`);
    const handle = await open(join(dir, wheel.file));
    try {
      const zip = await ZipReader.open(handle);
      for (const [name, { uncompressedSize, externalFileAttributes }] of zip.entries) {
        const path = installedPathOf(name);
        if (path === null) continue;
        total += uncompressedSize;
        if (total > MAX_WHEELS_BYTES)
          throw bundleRefusedError(wheel.file, 'with it, the unpacked wheels exceed the limit of 2 GiB', [
            'Install large packages in a virtual environment on the hosts, and set "python" to its interpreter.',
          ]);
        const content = (await zip.read(name, MAX_WHEELS_BYTES)) ?? Buffer.alloc(0);
        files.set(path, { path, content, mode: ((externalFileAttributes >>> 16) & 0o111) === 0 ? 0o644 : 0o755 });
      }
    } catch (error) {
      throw error instanceof InvalidZipError ? bundleRefusedError(wheel.file, `it ${error.message}`, [REMEDY]) : error;
    } finally {
      await handle.close();
    }
  }
  return [...files.values()];
}

/** Null for an entry that is not installed. @throws InvalidZipError */
function installedPathOf(name: string): string | null {
  if (name.endsWith('/')) return null;
  const parts = name.split('/').filter((part) => part !== '.');
  if (UNSUPPORTED_IN_NAME.test(name) || parts.some((part) => part === '' || part === '..'))
    throw new InvalidZipError(`has an entry with the unsafe name ${JSON.stringify(name)}`);
  const [top = '', scheme = '', ...rest] = parts;
  if (parts.includes('__pycache__')) return null;
  if (!top.endsWith('.data')) return parts.join('/');
  return ['purelib', 'platlib'].includes(scheme) && rest.length > 0 ? rest.join('/') : null;
}
