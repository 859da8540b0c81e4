// Builds the lock file of a Kafka 4 release by resolving its jars with Maven.
import { open, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { errorMessageOf } from '../../errors/app-error.js';
import { ZipReader } from '../archive/zip-reader.js';
import { withTempDirectory } from '../cache.js';
import { bundleMissingError } from '../errors.js';
import { hashFile } from '../file-hash.js';
import type { BundleCacheOptions } from '../from-cache.js';
import { bundleTemplateDirOf, listPinnedReleases, readBundleLockFile, type BundleLockFile, type PinnedJar } from '../lock.js';
import type { RequiredRelease } from '../product.js';
import { kafkaProduct } from '../products/kafka.js';
import { mavenCoordinatesXml, mavenPom, runMaven } from './maven.js';

type Release = Pick<RequiredRelease, 'version' | 'scala'>;
type Coordinates = Pick<PinnedJar, 'group' | 'artifact' | 'version'>;

const LOG4J = 'org.apache.logging.log4j';

/** @throws AppError BUNDLE_MISSING if the release does not exist or Maven fails */
export async function resolveKafkaLockFile(release: Release, options: BundleCacheOptions): Promise<BundleLockFile> {
  const base = await newestKafkaLock();
  return withTempDirectory(options.cacheDir, async (dir) => {
    options.progress(`Resolving the jars of Kafka ${release.version} with Maven`);
    const resolve = (log4j: string | null): Promise<readonly Coordinates[]> => resolveJars(release, log4j, { ...base, dir }, options);
    // Kafka's POMs lack the SLF4J binding, which must have the same version as the rest of Log4j.
    const log4jVersions = [...(await resolve(null)), ...base.jars].filter(({ group }) => group === LOG4J).map(({ version }) => version);
    const log4j = log4jVersions.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1) ?? null;
    const pinned = await Promise.all((await resolve(log4j)).map((jar) => pinJar(jar, dir, base)));
    const jars = pinned.toSorted((a, b) => Number(isKafkaJar(b)) - Number(isKafkaJar(a)) || (a.file < b.file ? -1 : 1));
    const mainClasses = await findMovedMainClasses(jars.filter(isKafkaJar), dir, base);
    return { version: release.version, scala: release.scala ?? '', own: base.own ?? '', mainClasses, plugin: base.plugin, jars };
  });
}

const isKafkaJar = ({ group }: Coordinates): boolean => group === 'org.apache.kafka';

/** The shipped lock file that supplies the scripts, the Maven plugin and the licences for other releases. */
export async function newestKafkaLock(): Promise<BundleLockFile> {
  const newest = (await listPinnedReleases(kafkaProduct)).toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1);
  const [, scala = '', version = ''] = /^kafka_(.+)-(.+)$/.exec(newest ?? '') ?? [];
  const lock = await readBundleLockFile(kafkaProduct, { version, scala, sha256: null });
  if (lock === undefined) throw new Error('no Kafka lock file is shipped');
  return lock;
}

/** Lists the runtime dependencies. With a Log4j version, also adds Log4j and copies the jars into `dir`. */
async function resolveJars(
  release: Release,
  log4j: string | null,
  { plugin, dir }: { readonly plugin: string; readonly dir: string },
  options: BundleCacheOptions,
): Promise<readonly Coordinates[]> {
  const [pom, list] = [join(dir, 'pom.xml'), join(dir, 'jars.txt')];
  await writeFile(pom, pomOf(release, log4j));
  const goals = [`${plugin}:list`, ...(log4j === null ? [] : [`${plugin}:copy-dependencies`])];
  const args = ['-B', '-f', pom, ...goals, '-DincludeScope=runtime', `-DoutputFile=${list}`, `-DoutputDirectory=${dir}`];
  const workaround = 'Or set kafka.bundle to the path or URL of the official archive.';
  await runMaven(args, dir, { ...options, purpose: `resolve Kafka ${release.version}`, workaround }).catch((cause: unknown) => {
    if (!/Could not find artifact org\.apache\.kafka:|org\.apache\.kafka:\S+ was not found/.test(errorMessageOf(cause))) throw cause;
    const todo = ['Correct kafka.version; https://kafka.apache.org/downloads lists the releases.', workaround];
    throw bundleMissingError(`Kafka ${release.version} does not exist in the Maven repository`, { command: 'mvn' }, todo, cause);
  });
  const lines = (await readFile(list, 'utf8')).matchAll(/^\s*([\w.-]+):([\w.-]+):jar:([\w.-]+):(?:compile|runtime)\b/gm);
  return [...lines].map(([, group = '', artifact = '', version = '']) => ({ group, artifact, version }));
}

/** Kafka Connect and its web server are left out. */
function pomOf({ version, scala = '' }: Release, log4j: string | null): string {
  const excluded = ['org.apache.kafka:connect-api', 'org.apache.kafka:connect-runtime', 'com.fasterxml.jackson.jakarta.rs:*']
    .map((name) => name.split(':'))
    .map(([group = '', artifact = '']) => `<exclusion><groupId>${group}</groupId><artifactId>${artifact}</artifactId></exclusion>`);
  const dependency = (jar: Coordinates): string =>
    `<dependency>${mavenCoordinatesXml(jar)}<exclusions>${excluded.join('')}</exclusions></dependency>`;
  const jars = [
    ...[`kafka_${scala}`, 'kafka-tools'].map((artifact) => ({ group: 'org.apache.kafka', artifact, version })),
    ...(log4j === null
      ? []
      : ['log4j-api', 'log4j-core', 'log4j-slf4j-impl'].map((artifact) => ({ group: LOG4J, artifact, version: log4j }))),
  ];
  return mavenPom(`<dependencies>\n${jars.map(dependency).join('\n')}\n</dependencies>`);
}

async function pinJar(jar: Coordinates, dir: string, base: BundleLockFile): Promise<PinnedJar> {
  const file = `${jar.artifact}-${jar.version}.jar`;
  const { sha256, bytes } = await hashFile(join(dir, file), { todo: ['Run the same command again.'] });
  const known = base.jars.find(({ group, artifact }) => group === jar.group && (artifact === jar.artifact || isKafkaJar(jar)));
  return { ...jar, file, sha256, bytes, ...(known?.license !== undefined && { license: known.license }) };
}

/** Kafka moves its tools between packages from release to release, but keeps their class names. */
async function findMovedMainClasses(
  jars: readonly PinnedJar[],
  dir: string,
  base: BundleLockFile,
): Promise<Readonly<Record<string, string>>> {
  const classes: string[] = [];
  for (const jar of jars) {
    const file = await open(join(dir, jar.file));
    const { entries } = await ZipReader.open(file).finally(() => file.close());
    classes.push(...[...entries.keys()].map((name) => name.replace(/\.class$/, '').replaceAll('/', '.')));
  }
  const bin = new URL(`${base.own ?? ''}bin/`, bundleTemplateDirOf(kafkaProduct));
  const scripts = await Promise.all((await readdir(bin)).map((name) => readFile(new URL(name, bin), 'utf8')));
  const missing = scripts
    .flatMap((text) => /kafka-run-class\.sh" ([\w.]+) /.exec(text)?.[1] ?? [])
    .filter((name) => !classes.includes(name));
  return Object.fromEntries(
    missing.flatMap((name) => classes.filter((other) => other.endsWith(name.slice(name.lastIndexOf('.')))).map((other) => [name, other])),
  );
}
