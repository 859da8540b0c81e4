// Fetches a Connect plugin from Maven. The first run writes a lock file next to the inventory, and later runs verify against it.
import { join } from 'node:path';
import { AppError, errorMessageOf } from '../../../../errors/app-error.js';
import { withTempDirectory } from '../../../../bundle/cache.js';
import { bundleMissingError } from '../../../../bundle/errors.js';
import type { BundleLockFile } from '../../../../bundle/lock.js';
import { fetchJars, type MavenCoordinates } from '../../../../bundle/maven/maven.js';
import type { MavenOptions } from '../../../../bundle/maven/process.js';
import { newestKafkaLock } from '../../../../bundle/maven/resolve-kafka.js';
import { resolveArtifacts } from '../../../../bundle/maven/resolve-artifacts.js';
import type { ObtainBundleOptions } from '../../../../bundle/obtain.js';
import { readProjectLock, writeProjectLock } from '../../../../bundle/project-lock.js';
import type { PluginSource } from '../../model/settings.js';

/** The worker provides these. A second copy in a plugin breaks class loading. */
const PROVIDED = ['kafka-clients', 'connect-api', 'connect-runtime'].map((name) => `org.apache.kafka:${name}`).concat('org.slf4j:*');

function parseCoordinates({ location, packaging }: PluginSource): MavenCoordinates {
  const [group = '', artifact = '', version = '', type, classifier] = location.split(':');
  if (type === undefined) return { group, artifact, version, ...packaging };
  return { group, artifact, version, type, ...(classifier !== undefined && { classifier }) };
}

const mavenOptions = (coordinates: string, options: ObtainBundleOptions): MavenOptions => ({
  ...options,
  purpose: `fetch ${coordinates}`,
  workaround: 'Or download the plugin yourself, and put its path in connect.plugins.',
});

/** Null if there is no lock file yet and `offline` is set. @throws AppError BUNDLE_MISSING, or BUNDLE_REFUSED for an invalid lock file */
export async function lockPlugin(source: PluginSource, lockDir: string, options: ObtainBundleOptions): Promise<BundleLockFile | null> {
  const [text, coordinates] = [source.location, parseCoordinates(source)];
  const { version, type = 'jar' } = coordinates;
  const file = join(lockDir, `${text.replaceAll(':', '-')}.lock.json`);
  const existing = await readProjectLock(file, version);
  if (existing !== undefined || options.offline) return existing ?? null;
  const { plugin } = await newestKafkaLock();
  options.progress(`Resolving ${text} with Maven`);
  const request = { artifacts: [coordinates], excluded: type === 'jar' ? PROVIDED : ['*:*'], plugin };
  const jars = await withTempDirectory(options.cacheDir, (dir) => resolveArtifacts(request, dir, mavenOptions(text, options))).catch(
    (cause: unknown) => {
      if (!(cause instanceof AppError) || !/Could not find artifact|was not found/.test(errorMessageOf(cause))) throw cause;
      const todo = ['Correct the coordinates in connect.plugins. If the plugin is in another repository, add that to your Maven settings.'];
      throw bundleMissingError(`${text} or one of its dependencies is not in the Maven repository`, { command: 'mvn' }, todo, cause);
    },
  );
  const lock = { version, plugin, jars: jars.toSorted((a, b) => (a.file < b.file ? -1 : 1)) };
  await writeProjectLock(file, lock, text, options);
  return lock;
}

/** @returns the paths of the verified files in `dir` */
export async function fetchPlugin(
  text: string,
  lock: BundleLockFile,
  dir: string,
  options: ObtainBundleOptions,
): Promise<readonly string[]> {
  await fetchJars(lock, dir, mavenOptions(text, options));
  return lock.jars.map(({ file }) => join(dir, file));
}
