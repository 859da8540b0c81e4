// Resolves artifacts and their runtime dependencies with Maven, for a new lock file.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hashFile } from '../file-hash.js';
import type { PinnedJar } from '../lock.js';
import { mavenCoordinatesXml, mavenPom, runMaven, type MavenCoordinates } from './maven.js';
import type { MavenOptions } from './process.js';

export interface ResolveRequest {
  readonly artifacts: readonly MavenCoordinates[];
  /** `GROUP:ARTIFACT`; either may be `*`. */
  readonly excluded: readonly string[];
  /** The coordinates of Maven's dependency plugin. */
  readonly plugin: string;
  /** Starts each file name with the group, because two groups can have an artifact of the same name and version. */
  readonly prependsGroup?: boolean;
}

/** Copies the files into `dir`. @throws AppError BUNDLE_MISSING */
export async function resolveArtifacts(
  { artifacts, excluded, plugin, prependsGroup = false }: ResolveRequest,
  dir: string,
  options: MavenOptions,
): Promise<readonly PinnedJar[]> {
  const [pom, list] = [join(dir, 'pom.xml'), join(dir, 'jars.txt')];
  const exclusions = excluded
    .map((name) => name.split(':'))
    .map(([group = '', artifact = '']) => `<exclusion><groupId>${group}</groupId><artifactId>${artifact}</artifactId></exclusion>`);
  const dependencies = artifacts.map(
    (one) => `<dependency>${mavenCoordinatesXml(one)}<exclusions>${exclusions.join('')}</exclusions></dependency>`,
  );
  await writeFile(pom, mavenPom(`<dependencies>\n${dependencies.join('\n')}\n</dependencies>`));
  const goals = [`${plugin}:list`, `${plugin}:copy-dependencies`, ...(prependsGroup ? ['-Dmdep.prependGroupId=true'] : [])];
  await runMaven(['-B', '-f', pom, ...goals, '-DincludeScope=runtime', `-DoutputFile=${list}`, `-DoutputDirectory=${dir}`], dir, options);
  const lines = (await readFile(list, 'utf8')).matchAll(
    /^\s*([\w.-]+):([\w.-]+):(jar|zip|tar\.gz|tgz):(?:([\w.-]+):)??([\w.+-]+):(?:compile|runtime)\b/gm,
  );
  const pinned = [...lines].map(async ([, group = '', artifact = '', type = '', classifier, version = '']): Promise<PinnedJar> => {
    const file = `${prependsGroup ? `${group}.` : ''}${artifact}-${version}${classifier === undefined ? '' : `-${classifier}`}.${type}`;
    const { sha256, bytes } = await hashFile(join(dir, file), { todo: ['Run the same command again.'] });
    return {
      group,
      artifact,
      version,
      ...(classifier !== undefined && { classifier }),
      ...(type !== 'jar' && { type }),
      file,
      sha256,
      bytes,
    };
  });
  return Promise.all(pinned);
}
