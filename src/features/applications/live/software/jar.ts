// Reads the class path and the main class of a jar, before anything is uploaded.
import { statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { unescape } from 'node:querystring';
import { similarClassIn } from '../../../../bundle/archive/jar-classes.js';
import { InvalidZipError, ZipReader } from '../../../../bundle/archive/zip-reader.js';
import { bundleMissingError } from '../../../../bundle/errors.js';
import { errorReasonOf } from '../../../../errors/app-error.js';
import { parseJavaClassFile, type ClassFile } from '../../../../util/class-file.js';
import { LOCAL_JARS_DIR, mainFileNameOf } from '../../model/bundles.js';
import type { Program } from '../../model/settings.js';
import { rejectedError, UNSUPPORTED_IN_NAME, type CodeFile } from './code-tree.js';

/** Undefined if it is not a jar, which java skips on a class path. With `todo`, that is an error. */
async function withJar<T>(path: string, use: (zip: ZipReader) => Promise<T>, todo?: string): Promise<T | undefined> {
  const file = await open(path).catch((cause: unknown) => {
    throw bundleMissingError(`Cannot read the jar: ${errorReasonOf(cause)}.`, { file: path }, ['Check that it is readable.'], cause);
  });
  try {
    return await use(await ZipReader.open(file));
  } catch (error) {
    if (!(error instanceof InvalidZipError)) throw error;
    if (todo === undefined) return undefined;
    throw rejectedError(`The file is not a valid jar: it ${error.message}.`, path, todo);
  } finally {
    await file.close();
  }
}

const manifestOf = async (zip: ZipReader): Promise<string> => (await zip.read('META-INF/MANIFEST.MF'))?.toString() ?? '';
const entryOf = (name: string): string => `${name.replaceAll('.', '/')}.class`;

/**
 * What `Class-Path` names, transitively, relative to the main jar's directory, whether it exists or not. An absolute entry refers to the
 * host. The jar's own directory and those outside it are left out, because they hold a whole build or checkout.
 */
export async function classPathOf(program: Program, files: readonly CodeFile[]): Promise<readonly string[]> {
  const entries = new Set([mainFileNameOf(program)]);
  for (const entry of entries) {
    const localPath = files.find(({ path }) => path === entry)?.localPath ?? join(dirname(program.main.path), entry);
    if (statSync(localPath, { throwIfNoEntry: false })?.isFile() !== true) continue;
    for (const url of attributeOf((await withJar(localPath, manifestOf)) ?? '', 'Class-Path')?.split(/\s+/) ?? []) {
      const path = join(dirname(entry), unescape(url)).replace(/\/$/, '');
      const isWanted = /^\.\.?(\/|$)/.test(path) ? path.endsWith('.jar') : !UNSUPPORTED_IN_NAME.test(path);
      if (isWanted && !/^(\/|\w+:)/.test(url)) entries.add(path);
    }
  }
  return [...entries].slice(1);
}

/**
 * @returns the main class, with that of a Scala object and the one that Spring Boot starts; none if it is not in a local jar
 * @throws AppError BUNDLE_MISSING if a jar is unreadable, BUNDLE_REFUSED if it cannot be started
 */
export async function requireMainClass(
  program: Program,
  files: readonly CodeFile[],
  classPath: readonly string[],
): Promise<readonly ClassFile[]> {
  const { kind, main, mainClass } = program;
  const libraries = files.filter(({ path }) => classPath.includes(path) || dirname(path) === LOCAL_JARS_DIR);
  const check = async (zip: ZipReader): Promise<readonly ClassFile[]> => {
    const manifest = await manifestOf(zip);
    const name = mainClass ?? attributeOf(manifest, 'Main-Class');
    if (name === undefined)
      throw rejectedError("The jar's manifest has no Main-Class.", main.path, 'Set "class" to the fully qualified name of the main class.');
    const entry = entryOf(name);
    let bytes = await zip.read(entry);
    for (const { localPath } of libraries) bytes ??= await withJar(localPath, (library) => library.read(entry));
    if (bytes === undefined) {
      if (!files.some(({ path }) => path.endsWith(entry))) refuseMissingClass(zip, name, program);
      return [];
    }
    const parsed = parseJavaClassFile(bytes);
    if (parsed === null) throw new InvalidZipError(`contains an invalid class file, ${entry}`);
    // From Java 25 on, main() needs no parameter, and may come from an interface.
    const mayHaveInstanceMain = kind === 'java' && (parsed.strings.has('main') || parsed.interfaces.length > 0);
    if (!parsed.mayHaveMain && !mayHaveInstanceMain && parsed.superclass === 'java/lang/Object')
      throw rejectedError(`Class ${name} has no main(String[]) method.`, main.path, 'Set "class" to the main class.');
    const related = [`${name}$`, `BOOT-INF/classes/${attributeOf(manifest, 'Start-Class') ?? ''}`];
    const others = await Promise.all(related.map((one) => zip.read(entryOf(one))));
    return [parsed, ...others.flatMap((one) => (one && parseJavaClassFile(one)) ?? [])];
  };
  const todo = 'Set "file" to a jar, or to a script that ends in .py. Any other program needs "type: command".';
  return (await withJar(main.path, check, todo)) ?? [];
}

function refuseMissingClass(zip: ZipReader, name: string, { main, packages }: Program): void {
  if (zip.entries.has(`BOOT-INF/classes/${entryOf(name)}`))
    throw rejectedError(`Only Spring Boot's launcher can load ${name}.`, main.path, 'Remove "class": the manifest names the launcher.');
  const guess = similarClassIn(zip, name);
  // The class may be in one of the packages, unless it looks like a typo.
  if (guess === undefined && packages.length > 0) return;
  const todo = guess === undefined ? 'Set "class" to the main class; "jar tf" lists the classes.' : `Did you mean "class: ${guess}"?`;
  throw rejectedError(`Class ${name} was not found in the jar.`, main.path, todo);
}

/** Reads the main section, whose lines are wrapped at 72 bytes. */
function attributeOf(manifest: string, name: string): string | undefined {
  const [mainSection = ''] = manifest.replaceAll(/\r\n?/g, '\n').replaceAll('\n ', '').split('\n\n');
  return new RegExp(`^${name}: *(.*\\S)`, 'im').exec(mainSection)?.[1];
}
