// Downloads the locked jars with Maven, so that the mirrors, proxies and credentials in the user's Maven settings apply.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { AppError } from '../../errors/app-error.js';
import { hashFile } from '../file-hash.js';
import { readFileHead, isHtml, findHtmlArtifact } from './local-repository.js';
import type { PinnedJar, BundleLockFile } from '../lock.js';
import { runMavenOnce, type MavenOptions, type MavenFailure } from './process.js';
import { bundleMissingError } from '../errors.js';

/** Copies the locked jars into `dir` and verifies their SHA-256. Throws BUNDLE_MISSING, or BUNDLE_REFUSED on a checksum mismatch. */
export async function fetchJars(lock: BundleLockFile, dir: string, options: MavenOptions): Promise<void> {
  const pom = join(dir, 'pom.xml');
  await writeFile(pom, pomOf(lock));
  await runMaven(['-B', '-f', pom, `${lock.plugin}:copy`, `-DoutputDirectory=${dir}`], dir, options, () => verifyJars(lock, dir, options));
}

async function verifyJars(lock: BundleLockFile, dir: string, { workaround, signal }: MavenOptions): Promise<AppError | null> {
  const invalid: string[] = [];
  let htmlFile: string | undefined;
  for (const jar of lock.jars) {
    const path = join(dir, jar.file);
    const { sha256 } = await hashFile(path, { todo: [workaround], signal });
    if (sha256 === jar.sha256) continue;
    invalid.push(`${jar.file} has SHA-256 ${sha256}, expected ${jar.sha256}`);
    if (isHtml(await readFileHead(path))) htmlFile ??= jar.file;
    // Maven does not overwrite an existing file.
    await rm(path);
  }
  if (htmlFile !== undefined) return htmlArtifactError(htmlFile, workaround);
  if (invalid.length === 0) return null;
  return new AppError('BUNDLE_REFUSED', `Maven downloaded a file that does not match the lock file: ${invalid.join('; ')}`, {
    where: { command: 'mvn' },
    todo: ['If your Maven settings (~/.m2/settings.xml) use a mirror, contact its administrator.', workaround],
  });
}

/** Checks the files that Maven produced; returns null if they are valid. */
type OutputCheck = () => Promise<AppError | null>;

/**
 * Runs Maven with the user's local repository, and retries with an empty one if the repository may have caused the failure: Maven caches
 * HTML pages saved as artifacts and failed lookups, and never downloads them again.
 * Throws BUNDLE_MISSING with Maven's error text, or the error returned by `checkOutput`.
 */
export async function runMaven(
  args: readonly string[],
  cwd: string,
  options: MavenOptions,
  checkOutput: OutputCheck = () => Promise.resolve(null),
): Promise<void> {
  const { progress, workaround } = options;
  const attempt = async (...extraArgs: readonly string[]): Promise<MavenFailure | null> => {
    const failure = await runMavenOnce([...args, ...extraArgs], cwd, options);
    if (failure !== null) return failure;
    const invalid = await checkOutput();
    return invalid === null ? null : { error: invalid, retryable: true, lines: [] };
  };
  let first = await attempt(STRICT_CHECKSUMS);
  if (first?.lines.some((line) => line.includes('no checksums available')) === true) first = await attempt();
  if (first === null) return;
  if (!first.retryable) throw first.error;
  progress('Maven cannot use its local repository or the downloaded files; retrying with an empty repository');
  const emptyRepository = join(cwd, 'repository');
  const second = await attempt(`-Dmaven.repo.local=${emptyRepository}`);
  if (second === null) return;
  const htmlFile = await findHtmlArtifact(emptyRepository);
  if (htmlFile !== null) throw htmlArtifactError(htmlFile, workaround);
  // If the retry failed for an unrelated reason, such as no network, report the first error, which names the missing file.
  throw second.retryable ? second.error : first.error;
}

/** Makes Maven reject a file that does not match the repository's checksum. */
const STRICT_CHECKSUMS = '--strict-checksums';

function htmlArtifactError(artifact: string, workaround: string): AppError {
  const problem = `Received an HTML page instead of ${artifact}: a captive portal or proxy is intercepting requests to the Maven repository`;
  const fix = 'Sign in to the network with a browser, or fix the mirror and proxy in your Maven settings (~/.m2/settings.xml), then retry.';
  return bundleMissingError(problem, { command: 'mvn' }, [fix, workaround]);
}

export type MavenCoordinates = Pick<PinnedJar, 'group' | 'artifact' | 'version' | 'classifier' | 'type'>;

export const mavenCoordinatesXml = (jar: MavenCoordinates): string =>
  `<groupId>${jar.group}</groupId><artifactId>${jar.artifact}</artifactId><version>${jar.version}</version>` +
  (jar.type === undefined ? '' : `<type>${jar.type}</type>`) +
  (jar.classifier === undefined ? '' : `<classifier>${jar.classifier}</classifier>`);

export const mavenPom = (content: string): string => `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  ${mavenCoordinatesXml({ group: 'fams-ops', artifact: 'bundle', version: '1' })}
  <packaging>pom</packaging>
  ${content}
</project>
`;

const fileNameXml = ({ group, file }: PinnedJar): string => (file.startsWith(`${group}.`) ? `<destFileName>${file}</destFileName>` : '');

function pomOf({ plugin, jars }: BundleLockFile): string {
  const [group = '', artifact = '', version = ''] = plugin.split(':');
  return mavenPom(`<build><plugins><plugin>
    ${mavenCoordinatesXml({ group, artifact, version })}
    <configuration><artifactItems>
${jars.map((jar) => `      <artifactItem>${mavenCoordinatesXml(jar)}${fileNameXml(jar)}</artifactItem>`).join('\n')}
    </artifactItems></configuration>
  </plugin></plugins></build>`);
}
