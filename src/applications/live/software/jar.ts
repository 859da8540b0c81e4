// Checks that a jar has its main class, before anything is uploaded.
import { open } from 'node:fs/promises';
import { similarClassIn } from '../../../bundle/archive/jar-classes.js';
import { InvalidZipError, ZipReader } from '../../../bundle/archive/zip-reader.js';
import { bundleMissingError } from '../../../bundle/errors.js';
import { errorReasonOf } from '../../../errors/app-error.js';
import { parseJavaClassFile } from '../../../util/class-file.js';
import type { Program } from '../../model/settings.js';
import { rejectedError } from './code-files.js';

/** @returns the main class @throws AppError BUNDLE_MISSING if the jar is unreadable, BUNDLE_REFUSED if it cannot be started */
export async function requireMainClass(program: Program): Promise<string> {
  const { path } = program.main;
  const file = await open(path).catch((cause: unknown) => {
    throw bundleMissingError(`Cannot read the jar: ${errorReasonOf(cause)}.`, { file: path }, ['Correct the path in "file".'], cause);
  });
  try {
    return await checkMainClass(await ZipReader.open(file), program);
  } catch (error) {
    if (!(error instanceof InvalidZipError)) throw error;
    throw rejectedError(`The file is not a valid jar: it ${error.message}.`, path, 'Set "file" to a jar, or to a script that ends in .py.');
  } finally {
    await file.close();
  }
}

async function checkMainClass(zip: ZipReader, { main, mainClass, packages }: Program): Promise<string> {
  const manifest = (await zip.read('META-INF/MANIFEST.MF'))?.toString() ?? '';
  const name = mainClass ?? attributeOf(manifest, 'Main-Class');
  if (name === undefined)
    throw rejectedError("The jar's manifest has no Main-Class.", main.path, 'Set "class" to the fully qualified name of the main class.');
  const entry = `${name.replaceAll('.', '/')}.class`;
  const bytes = await zip.read(entry);
  if (bytes === undefined) {
    if (zip.entries.has(`BOOT-INF/classes/${entry}`))
      throw rejectedError(`Only Spring Boot's launcher can load ${name}.`, main.path, 'Remove "class": the manifest names the launcher.');
    const guess = similarClassIn(zip, name);
    // The class may be in one of the packages, unless it looks like a typo.
    if (guess === undefined && packages.length > 0) return name;
    const todo = guess === undefined ? 'Set "class" to the main class; "jar tf" lists the classes.' : `Did you mean "class: ${guess}"?`;
    throw rejectedError(`Class ${name} was not found in the jar.`, main.path, todo);
  }
  const parsed = parseJavaClassFile(bytes);
  if (parsed === null) throw new InvalidZipError(`contains an invalid class file, ${entry}`);
  if (!parsed.mayHaveMain && parsed.superclass === 'java/lang/Object')
    throw rejectedError(`Class ${name} has no main(String[]) method.`, main.path, 'Set "class" to the main class.');
  return name;
}

/** Reads the main section, whose lines are wrapped at 72 bytes. */
function attributeOf(manifest: string, name: string): string | undefined {
  const [mainSection = ''] = manifest.replaceAll(/\r\n?/g, '\n').replaceAll('\n ', '').split('\n\n');
  return new RegExp(`^${name}: *(\\S+)`, 'im').exec(mainSection)?.[1];
}
