// Packs a Connect plugin as a bundle with all its jars in one directory, which gets a class loader of its own.
import { mkdtemp, rename, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { AppError, errorMessageOf } from '../../../../errors/app-error.js';
import { describeArchive, packedSchema, readDescription } from '../../../../bundle/packed.js';
import { shortHash, withTempDirectory } from '../../../../bundle/cache.js';
import { download, parseDownloadUrl, redactUrl } from '../../../../bundle/download.js';
import { bundleRefusedError, notCachedError } from '../../../../bundle/errors.js';
import { hashFile, readStatFingerprint } from '../../../../bundle/file-hash.js';
import { bundleDigestOf } from '../../../../bundle/identity.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../bundle/obtain.js';
import type { Jar } from './jars.js';
import type { ConnectPlugin, PluginSource } from '../../model/settings.js';
import { sumOf } from '../../../../util/collections.js';
import { sha256 } from '../../../../util/sha256.js';

const KEY = 'connect.plugins';
const MODE = 0o644;
/** Makes the worker scan for plugins; see Worker.java. */
const UNLISTED_FILE = 'unlisted-classes';

const cachedSchema = packedSchema.extend({
  classes: z.array(z.string()),
  /** Absent if fams-ops 0.6.0 packed the archive, which did not look for them. */
  unlisted: z.array(z.string()).optional(),
});

interface PinnedSource {
  /** Changes whenever the content does. */
  readonly identity: string;
  /** Downloads into `dir` if necessary. */
  readonly files: (dir: string) => Promise<readonly { readonly path: string; readonly name: string }[]>;
}

/** @throws AppError BUNDLE_MISSING, or BUNDLE_REFUSED for a wrong checksum or an archive without a plugin */
export async function obtainPlugin(
  plugin: ConnectPlugin,
  release: SoftwareSource['release'],
  inventory: string,
  options: ObtainBundleOptions,
): Promise<Bundle> {
  const sources: PinnedSource[] = [];
  for (const source of plugin.sources) sources.push(await pin(source, dirname(inventory), options));
  const archive = join(options.cacheDir, `${release.directory}-${shortHash(JSON.stringify(sources.map(({ identity }) => identity)))}.tgz`);
  const [{ kind, location } = { kind: 'path', location: '' }] = plugin.sources;
  const source = kind === 'url' ? redactUrl(new URL(location)) : location;
  let cached = await readDescription(archive, cachedSchema);
  const canPack = !options.offline || plugin.sources.every((one) => one.kind === 'path');
  if (cached === null && !canPack) throw notCachedError(source, { needsMaven: plugin.sources.some((one) => one.kind === 'maven') });
  // The archives of a known plugin family list all their classes.
  const areListed = plugin.sources.every(({ packaging }) => packaging !== undefined);
  if (canPack && !areListed && cached?.unlisted === undefined) cached = null;
  cached ??= await withTempDirectory(options.cacheDir, async (dir) => {
    options.progress(`Packing the plugin ${plugin.name}`);
    const packed = await pack(sources, { top: release.directory, areListed }, dir, (reason) => {
      const todo = ['Use the archive, jar or directory that its authors publish for Kafka Connect. List other jars under extra.'];
      return new AppError('BUNDLE_REFUSED', `The plugin ${source} was rejected: ${reason}.`, {
        where: { file: inventory, ...plugin.position },
        todo,
      });
    });
    await rename(join(dir, 'archive.tgz'), archive);
    return describeArchive(archive, packed);
  });
  const { digest, sha256, bytes, classes } = cached;
  return { ...release, digest, sha256, bytes, classes, archive, source, official: false, oldLibraries: [] };
}

async function pin(source: PluginSource, lockDir: string, options: ObtainBundleOptions): Promise<PinnedSource> {
  const { kind, location, sha256 } = source;
  const verified = async (path: string, name: string) => {
    const actual =
      sha256 === null ? null : (await hashFile(path, { todo: [`Correct the path in ${KEY}.`], signal: options.signal })).sha256;
    if (actual === sha256) return { path, name };
    const todo = [`If you trust this file, set its sha256 in ${KEY} to that value.`];
    throw bundleRefusedError(name, `its SHA-256 is ${actual ?? ''}, but the inventory specifies ${sha256 ?? ''}`, todo);
  };
  if (kind === 'url') {
    const url = parseDownloadUrl(location, KEY);
    const files: PinnedSource['files'] = async (dir) => {
      await download(url, join(dir, 'download'), { ...options, key: KEY });
      return [await verified(join(dir, 'download'), redactUrl(url))];
    };
    return { identity: `${basename(url.pathname)} ${sha256 ?? ''}`, files };
  }
  if (kind === 'path') {
    const paths = await (await import('./jars.js')).filesAt(location);
    const stamps = await Promise.all(paths.map(async (path) => `${path} ${(await readStatFingerprint(path, [])).text}`));
    return { identity: JSON.stringify([stamps, sha256]), files: () => Promise.all(paths.map((path) => verified(path, path))) };
  }
  const { fetchPlugin, lockPlugin } = await import('./maven.js');
  const lock = await lockPlugin(source, lockDir, options);
  if (lock === null) throw notCachedError(location, { needsMaven: true });
  return {
    identity: JSON.stringify(lock.jars.map((jar) => [jar.file, jar.sha256])),
    files: async (dir) => (await fetchPlugin(location, lock, dir, options)).map((path) => ({ path, name: basename(path) })),
  };
}

/** Writes archive.tgz to `dir`. */
async function pack(
  sources: readonly PinnedSource[],
  { top, areListed }: { readonly top: string; readonly areListed: boolean },
  dir: string,
  rejected: (reason: string) => AppError,
): Promise<Omit<z.output<typeof cachedSchema>, 'stamp'>> {
  const [{ readJars, MAX_PLUGIN_BYTES }, { pluginClassesIn }, { writeTarball }] = await Promise.all([
    import('./jars.js'),
    import('./classes.js'),
    import('../../../../bundle/archive/tarball.js'),
  ]);
  const jars = new Map<string, Jar>();
  for (const source of sources)
    for (const { path, name } of await source.files(await mkdtemp(join(dir, 'source-')))) {
      for (const jar of await readJars(path, name)) jars.set(sha256(jar.content), jar);
      if (sumOf([...jars.values()], ({ content }) => content.length) > MAX_PLUGIN_BYTES)
        throw rejected(`its jars exceed ${MAX_PLUGIN_BYTES >> 20} MiB`);
    }
  // Hosts list the files with basic shell tools, and two different jars can have the same name.
  const named = [...jars].map(([hash, { name, content }]) => ({
    hash,
    content,
    name: name.replace(/[^\w.+-]|^[.-]/g, '_').replace(/jar$/i, 'jar'),
  }));
  const files = named.map(({ hash, content, name }) => {
    const isUnique = named.every((other) => other.hash === hash || other.name !== name);
    return { hash, content, mode: MODE, path: `lib/${isUnique ? name : `${hash.slice(0, 8)}-${name}`}` };
  });
  await Promise.all(files.map(({ hash, content }) => writeFile(join(dir, hash), content)));
  const { classes, unlisted } = await pluginClassesIn(
    new Map(files.map(({ hash, path }) => [basename(path), join(dir, hash)])),
    areListed,
  ).catch((error: unknown) => {
    throw rejected(errorMessageOf(error));
  });
  if (classes.length === 0) throw rejected(files.length === 0 ? 'it has no jars' : 'it has no connector, converter or transformation');
  const list = Buffer.from(unlisted.join('\n'));
  if (unlisted.length > 0) files.push({ hash: sha256(list), content: list, mode: MODE, path: UNLISTED_FILE });
  await writeTarball(join(dir, 'archive.tgz'), top, files);
  const archive = await hashFile(join(dir, 'archive.tgz'), { todo: [] });
  return {
    sha256: archive.sha256,
    bytes: archive.bytes,
    classes: [...classes],
    unlisted: [...unlisted],
    digest: bundleDigestOf(files.map(({ path, mode, hash }) => ({ path, mode, content: hash }))),
  };
}
