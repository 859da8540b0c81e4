// Builds test/support/java/FaultySource.java into a plugin directory.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import type { Fams } from '../bed/fams.js';

export const FAULTY_CLASS = 'FaultySource';

/** Downloads the software of the inventory, and compiles against its Kafka Connect. @returns the path of the jar */
export async function buildFaultyPlugin(fams: Fams, dir: string): Promise<string> {
  const [node = '', ...args] = fams.argv('bundle');
  const connectArchive = /"([^"]*\/connect-4\.[^"]*\.tgz)"/.exec((await execa(node, args)).stdout)?.[1] ?? 'the archive of Connect';
  const [libs, classes, jar] = [join(dir, 'connect-libs'), join(dir, 'faulty-classes'), join(dir, 'faulty.jar')];
  const services = join(classes, 'META-INF', 'services');
  for (const path of [libs, services]) await mkdir(path, { recursive: true });
  await execa('tar', ['-xzf', connectArchive, '-C', libs, '--strip-components=2']);
  await writeFile(join(services, 'org.apache.kafka.connect.source.SourceConnector'), `${FAULTY_CLASS}\n`);
  const source = fileURLToPath(new URL(`../java/${FAULTY_CLASS}.java`, import.meta.url));
  await execa('javac', ['--release', '17', '-proc:none', '-cp', `${libs}/*`, '-d', classes, source]);
  await execa('jar', ['cf', jar, '-C', classes, '.']);
  return jar;
}
