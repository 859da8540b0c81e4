// Lock files for `bundle: auto`, which pin the exact jars of each release.
import { readdir, readFile } from 'node:fs/promises';
import { packageFileUrl } from '../util/package-files.js';
import type { SoftwareProduct, RequiredRelease } from './product.js';
import { sumOf } from '../util/collections.js';

export const bundleTemplateDirOf = ({ name }: SoftwareProduct): URL => packageFileUrl(`templates/bundle/${name}/`);

export interface PinnedJar {
  readonly group: string;
  readonly artifact: string;
  readonly version: string;
  readonly classifier?: string;
  /** Absent for a jar. */
  readonly type?: string;
  /** File name in the bundle. */
  readonly file: string;
  readonly sha256: string;
  readonly bytes: number;
  /** SPDX expression, if the lock file records one. */
  readonly license?: string;
}

export interface BundleLockFile {
  readonly version: string;
  readonly scala?: string;
  /** Subfolder of the product's templates with this release's scripts and config files, such as `4/`. Default: no subfolder. */
  readonly own?: string;
  /** Maps main classes that the scripts in `bin` name to their names in this release, where those differ. */
  readonly mainClasses?: Readonly<Record<string, string>>;
  /** Pinned coordinates of the Maven plugin that copies the jars. */
  readonly plugin: string;
  readonly jars: readonly PinnedJar[];
}

export const pinnedBytesOf = ({ jars }: BundleLockFile): number => sumOf(jars, ({ bytes }) => bytes);

const SUFFIX = '.lock.json';

/** Lists the releases that can be assembled, such as `kafka_2.10-0.8.2.1`. */
export async function listPinnedReleases(product: SoftwareProduct): Promise<readonly string[]> {
  const names = await readdir(bundleTemplateDirOf(product));
  return names.filter((name) => name.endsWith(SUFFIX)).map((name) => name.slice(0, -SUFFIX.length));
}

/** Returns undefined if the release has no lock file and so cannot be assembled. */
export async function readBundleLockFile(product: SoftwareProduct, wanted: RequiredRelease): Promise<BundleLockFile | undefined> {
  const name = product.directoryOf(wanted);
  if (!(await listPinnedReleases(product)).includes(name)) return undefined;
  return JSON.parse(await readFile(new URL(name + SUFFIX, bundleTemplateDirOf(product)), 'utf8')) as BundleLockFile;
}
