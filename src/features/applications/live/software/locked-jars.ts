// A bundle of the jars that a lock file lists.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { TarFile } from '../../../../bundle/archive/tarball.js';
import { bundleDigestOf } from '../../../../bundle/identity.js';
import type { PinnedJar } from '../../../../bundle/lock.js';
import type { MavenOptions } from '../../../../bundle/maven/process.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../bundle/obtain.js';
import { obtainPacked } from '../../../../bundle/packed.js';
import type { SoftwareArchiveIdentity } from '../../../../model/component.js';
import { sumOf } from '../../../../util/collections.js';
import { lockedFileSchema, lockedName } from './lock-files.js';

const MODE = 0o644;

export const jarSchema = lockedFileSchema.extend({
  group: lockedName,
  artifact: lockedName,
  version: lockedName,
  classifier: lockedName.exactOptional(),
  license: z.string().exactOptional(),
});

export const jarsIdentityOf = (jars: readonly PinnedJar[], release: SoftwareSource['release']): SoftwareArchiveIdentity => ({
  ...release,
  digest: bundleDigestOf(jars.map(({ file, sha256 }) => ({ path: file, mode: MODE, content: sha256 }))),
  unpackedBytes: sumOf(jars, ({ bytes }) => bytes),
});

export const readJars = (jars: readonly PinnedJar[], dir: string): Promise<readonly TarFile[]> =>
  Promise.all(jars.map(async ({ file }) => ({ path: file, mode: MODE, content: await readFile(join(dir, file)) })));

export const mavenOptionsFor = (purpose: string, options: ObtainBundleOptions): MavenOptions => ({
  ...options,
  purpose,
  workaround: 'Or run "fams-ops bundle" on a machine with Maven and network access, and copy its cache and lock files.',
});

/** Maven executes the plugin, so its name is never taken from a file that others can edit. */
export const mavenPlugin = async (): Promise<string> =>
  (await (await import('../../../../bundle/maven/resolve-kafka.js')).newestKafkaLock()).plugin;

/** @throws AppError BUNDLE_MISSING, or BUNDLE_REFUSED for a wrong checksum */
export function obtainJars(jars: readonly PinnedJar[], release: SoftwareSource['release'], options: ObtainBundleOptions): Promise<Bundle> {
  const packed = { release, digest: jarsIdentityOf(jars, release).digest, source: 'maven' };
  return obtainPacked(packed, release.name, options, async (dir) => {
    if (jars.length === 0) return [];
    const { fetchJars } = await import('../../../../bundle/maven/maven.js');
    options.progress(`Fetching the jars of ${release.name} with Maven`);
    const lock = { version: release.version, plugin: await mavenPlugin(), jars };
    await fetchJars(lock, dir, mavenOptionsFor(`fetch the jars of ${release.name}`, options));
    return readJars(jars, dir);
  });
}
