import { access, constants, mkdir, readFile, statfs } from 'node:fs/promises';
import { arch, platform } from 'node:os';
import { errorMessageOf } from '../../errors/reason.js';
import { cacheDirectory } from '../../bundle/cache.js';
import { packageFileUrl } from '../../util/package-files.js';
import type { DoctorFinding } from './finding.js';

/** Space for the downloaded jars and the archives built from them. */
const MIN_FREE_BYTES = 500e6;

export async function checkNodeJsVersion(version = process.versions.node): Promise<DoctorFinding> {
  const { engines } = JSON.parse(await readFile(packageFileUrl('package.json'), 'utf8')) as { engines: { node: string } };
  const minimum = engines.node.replace(/^\D+/, '');
  const message = `Node ${version} on ${platform()} ${arch()}`;
  if (isAtLeast(version, minimum)) return { id: 'node', status: 'ok', message, fix: '' };
  const fix = `Install Node ${minimum} or newer.`;
  return { id: 'node', status: 'crit', message: `${message}; fams-ops needs ${minimum} or newer`, fix };
}

function isAtLeast(version: string, minimum: string): boolean {
  const parts = (text: string): readonly number[] => text.split('.').map(Number);
  const required = parts(minimum);
  const differing = parts(version).findIndex((part, i) => part !== required[i]);
  return differing === -1 || (parts(version)[differing] ?? 0) > (required[differing] ?? 0);
}

export async function checkCacheDirectory(env: NodeJS.ProcessEnv, needsDownload: boolean): Promise<DoctorFinding> {
  const cache = cacheDirectory(env);
  try {
    await mkdir(cache, { recursive: true });
    await access(cache, constants.W_OK);
    const { bavail, bsize } = await statfs(cache);
    const free = bavail * bsize;
    const message = `${cache} is writable, ${(free / 1e9).toFixed(1)} GB free`;
    if (!needsDownload || free >= MIN_FREE_BYTES) return { id: 'home', status: 'ok', message, fix: '' };
    const fix = `Free up ${MIN_FREE_BYTES / 1e6} MB on that disk, or set XDG_CACHE_HOME to a directory on a larger one.`;
    return { id: 'home', status: 'crit', message, fix };
  } catch (error) {
    const message = `The cache directory is not writable: ${errorMessageOf(error)}`;
    return { id: 'home', status: 'crit', message, fix: 'Set XDG_CACHE_HOME to a writable directory.' };
  }
}
