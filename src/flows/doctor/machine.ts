import { access, constants, mkdir, stat, statfs } from 'node:fs/promises';
import { arch, platform } from 'node:os';
import { join } from 'node:path';
import { errorMessageOf } from '../../errors/app-error.js';
import { cacheDirectory } from '../../bundle/cache.js';
import type { DoctorFinding } from './finding.js';
import { localHomeDir } from '../../hosts/paths.js';
import { sum } from '../../util/collections.js';

/** bin/run.js refuses a Node that is too old. */
export const describeNode = (): DoctorFinding => ({
  id: 'node',
  status: 'ok',
  message: `Node ${process.versions.node} on ${platform()} ${arch()}`,
  fix: '',
});

/** @param downloads the size of each bundle that is not in the cache */
export async function checkCacheDirectory(env: NodeJS.ProcessEnv, downloads: readonly number[]): Promise<DoctorFinding> {
  const cache = cacheDirectory(env);
  try {
    await mkdir(cache, { recursive: true });
    await access(cache, constants.W_OK);
    const total = sum(downloads);
    const home = localHomeDir(env);
    // Maven keeps every jar. The cache gets every archive, and the jars of one bundle at a time.
    const [own, maven] = [await diskOf(cache), await diskOf(join(home, '.m2')).catch(() => diskOf(home).catch(() => null))];
    const isShared = maven === null || maven.dev === own.dev;
    const needs = [
      { ...own, bytes: total + Math.max(0, ...downloads) + (isShared ? total : 0) },
      ...(isShared ? [] : [{ ...maven, bytes: total }]),
    ];
    const message = `${cache} is writable, ${(own.free / 1e9).toFixed(1)} GB free`;
    const short = needs.find(({ free, bytes }) => free < bytes);
    if (short === undefined) return { id: 'home', status: 'ok', message, fix: '' };
    const move = short.path === cache ? ', or set XDG_CACHE_HOME to a directory on a larger one' : '';
    const fix = `Free up ${Math.ceil((short.bytes - short.free) / 1e6)} MB on that disk${move}.`;
    return {
      id: 'home',
      status: 'crit',
      message: `${message}; the downloads need ${Math.ceil(short.bytes / 1e6)} MB on the disk of ${short.path}`,
      fix,
    };
  } catch (error) {
    const message = `The cache directory is not writable: ${errorMessageOf(error)}`;
    return { id: 'home', status: 'crit', message, fix: 'Set XDG_CACHE_HOME to a writable directory.' };
  }
}

async function diskOf(path: string): Promise<{ readonly path: string; readonly dev: number; readonly free: number }> {
  const [{ dev }, { bavail, bsize }] = await Promise.all([stat(path), statfs(path)]);
  return { path, dev, free: bavail * bsize };
}
