// A place names the directory of a query's checkpoint in a way that holds on another host or cluster. See Places.java.
import { sha256 } from '../../../util/sha256.js';

/** The directories that places are relative to. Each is an absolute path or a URL. */
export interface PlaceRoots {
  readonly checkpoint: string;
  readonly code: string;
  readonly work: string;
}

export function locationOf(place: string, { checkpoint, code, work }: PlaceRoots): string {
  const roots = Object.entries({ '': checkpoint, 'code:': code, 'work:': work, 'file:': '' });
  const [prefix = '', root = ''] = roots.find(([one]) => place.startsWith(`${one}/`)) ?? [];
  return root + place.slice(prefix.length, -1);
}

export const isOnDisk = (location: string): boolean => location.startsWith('/');

/** Whether the launcher of an application with this checkpoint has the credentials for the location. */
export const isInReach = (location: string, checkpoint: string): boolean =>
  isOnDisk(location) || (!isOnDisk(checkpoint) && location.startsWith(`${checkpoint.split('/', 3).join('/')}/`));

/** The same path in the bucket of another URL. */
export const inBucketOf = (url: string, location: string): string => [...url.split('/', 3), ...location.split('/').slice(3)].join('/');

/** The directory of a query within a copy of the application's checkpoint. */
export const copyDirOf = (place: string): string => sha256(place).slice(0, 16);

const SYSTEM_TEMPORARY_DIRS = ['/tmp', '/var/tmp', '/dev/shm', '/run'];

/** @param scratch the application's java.io.tmpdir, which is emptied at each start */
export function isTemporary(location: string, { base, scratch }: { readonly base: string; readonly scratch: string }): boolean {
  const isIn = (dir: string): boolean => `${location}/`.startsWith(`${dir}/`);
  return isIn(scratch) || (!isIn(base) && SYSTEM_TEMPORARY_DIRS.some(isIn));
}
