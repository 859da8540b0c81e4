// Reads the jars of a Connect plugin from a jar, an archive or a directory. Other files are ignored.
import { open, readdir, readFile, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { list } from 'tar';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { ZipReader } from '../../../../bundle/archive/zip-reader.js';
import { bundleMissingError, bundleRefusedError } from '../../../../bundle/errors.js';
import { isHtml, readFileHead } from '../../../../bundle/maven/local-repository.js';

export interface Jar {
  readonly name: string;
  readonly content: Buffer;
}

/** The jars are held in memory while they are packed. */
export const MAX_PLUGIN_BYTES = 512 << 20;

/** macOS adds a ._NAME file beside each file of an archive. */
const isJar = (path: string): boolean => /\.jar$/i.test(path) && !basename(path).startsWith('._');

/** The files that a path stands for: the jars in a directory, or the file itself. @throws AppError BUNDLE_MISSING */
export async function filesAt(path: string): Promise<readonly string[]> {
  try {
    if (!(await stat(path)).isDirectory()) return [path];
    return (await readdir(path, { recursive: true }))
      .filter(isJar)
      .toSorted()
      .map((file) => join(path, file));
  } catch (cause) {
    throw bundleMissingError(
      `Cannot read the plugin: ${errorMessageOf(cause)}`,
      { file: path },
      ['Correct its path in connect.plugins.'],
      cause,
    );
  }
}

/** @param name the file's own name, or its URL @throws AppError BUNDLE_REFUSED */
export async function readJars(file: string, name: string): Promise<readonly Jar[]> {
  const head = await readFileHead(file);
  let total = 0;
  const reserve = (bytes: number): void => {
    if ((total += bytes) > MAX_PLUGIN_BYTES) throw new Error(`its jars exceed ${MAX_PLUGIN_BYTES >> 20} MiB`);
  };
  try {
    if (isHtml(head)) throw new Error('it is an HTML page');
    if (!head.toString('latin1').startsWith('PK')) return await jarsInTar(file, reserve);
    const inside = isJar(name) ? [] : await jarsInZip(file, reserve);
    if (inside.length > 0) return inside;
    reserve((await stat(file)).size);
    return [{ name: `${basename(name).replace(/\.jar$/i, '')}.jar`, content: await readFile(file) }];
  } catch (error) {
    throw bundleRefusedError(name, `it cannot be read as a jar, zip or tar.gz file: ${errorMessageOf(error)}`);
  }
}

async function jarsInTar(file: string, reserve: (bytes: number) => void): Promise<readonly Jar[]> {
  const jars: Jar[] = [];
  let sizes = 0;
  await list({
    file,
    strict: true,
    onEntry: async (entry) => {
      if (entry.type !== 'File' || !isJar(entry.path) || (sizes += entry.size) > MAX_PLUGIN_BYTES) return;
      jars.push({ name: basename(entry.path), content: Buffer.from(await entry.arrayBuffer()) });
    },
  });
  reserve(sizes);
  return jars;
}

async function jarsInZip(path: string, reserve: (bytes: number) => void): Promise<readonly Jar[]> {
  const file = await open(path);
  try {
    const zip = await ZipReader.open(file);
    const jars: Jar[] = [];
    for (const [name, { uncompressedSize }] of [...zip.entries].filter(([entry]) => isJar(entry))) {
      reserve(uncompressedSize);
      jars.push({ name: basename(name), content: (await zip.read(name, MAX_PLUGIN_BYTES)) ?? Buffer.alloc(0) });
    }
    return jars;
  } finally {
    await file.close();
  }
}
