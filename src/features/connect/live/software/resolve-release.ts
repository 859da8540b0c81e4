// Builds the lock file of a Kafka Connect release by resolving its jars with Maven.
import { withTempDirectory } from '../../../../bundle/cache.js';
import type { BundleCacheOptions } from '../../../../bundle/from-cache.js';
import type { BundleLockFile } from '../../../../bundle/lock.js';
import { newestKafkaLock } from '../../../../bundle/maven/resolve-kafka.js';
import { resolveArtifacts } from '../../../../bundle/maven/resolve-artifacts.js';

/** @throws AppError BUNDLE_MISSING if the release does not exist or Maven fails */
export async function resolveConnectLockFile(version: string, options: BundleCacheOptions): Promise<BundleLockFile> {
  const { plugin, jars: kafkaJars } = await newestKafkaLock();
  const artifacts = [
    ...['connect-runtime', 'connect-mirror'].map((artifact) => ({ group: 'org.apache.kafka', artifact, version })),
    // Connect's POMs name no logging backend.
    ...kafkaJars
      .filter(({ group }) => group === 'org.apache.logging.log4j')
      .map((jar) => ({ group: jar.group, artifact: jar.artifact, version: jar.version })),
  ];
  options.progress(`Resolving the jars of Kafka Connect ${version} with Maven`);
  const maven = {
    ...options,
    purpose: `resolve Kafka Connect ${version}`,
    workaround: 'Or remove connect.version to use the default release.',
  };
  const jars = await withTempDirectory(options.cacheDir, (dir) => resolveArtifacts({ artifacts, excluded: [], plugin }, dir, maven));
  return { version, plugin, jars: jars.toSorted((a, b) => (a.file < b.file ? -1 : 1)) };
}
