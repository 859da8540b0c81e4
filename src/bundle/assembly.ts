// Assembles a bundle from the locked jars and the scripts and config files that ship with fams-ops.
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { SoftwareArchiveIdentity } from '../model/component.js';
import { bundleDigestOf, type UnpackedFile } from './identity.js';
import { bundleTemplateDirOf, type BundleLockFile } from './lock.js';
import type { SoftwareProduct } from './product.js';
import { shippedFilesIn } from './shipped-files.js';
import type { TarFile } from './archive/tarball.js';
import { sha256 } from '../util/sha256.js';

const JAR_MODE = 0o644;

/** Computes a bundle's identity without downloading it: each file ships with fams-ops or has its checksum in the lock file. */
export function assembledBundleIdentity(product: SoftwareProduct, lock: BundleLockFile): SoftwareArchiveIdentity {
  const folder = product.foldersOf(lock).jars;
  const jars: UnpackedFile[] = lock.jars.map(({ file, sha256 }) => ({ path: `${folder}/${file}`, mode: JAR_MODE, content: sha256 }));
  const templates = templateFiles(product, lock).map(({ path, mode, content }) => ({ path, mode, content: sha256(content) }));
  const directory = product.directoryOf(lock);
  const files = [...jars, ...templates];
  return { name: product.name, version: lock.version, directory, digest: bundleDigestOf(files), files: files.map(({ path }) => path) };
}

/** Creates the archive `to` from the jars in `dir` and the template files. */
export async function assembleBundle(product: SoftwareProduct, lock: BundleLockFile, dir: string, to: string): Promise<void> {
  const { writeTarball } = await import('./archive/tarball.js');
  const folder = product.foldersOf(lock).jars;
  const jars = lock.jars.map(async ({ file }) => ({ path: `${folder}/${file}`, mode: JAR_MODE, content: await readFile(join(dir, file)) }));
  await writeTarball(to, product.directoryOf(lock), [...templateFiles(product, lock), ...(await Promise.all(jars))], 'stored');
}

/** Sets modes explicitly, because a umask may have changed those in the checkout. */
function templateFiles(product: SoftwareProduct, lock: BundleLockFile): readonly TarFile[] {
  const own = new URL(lock.own ?? '', bundleTemplateDirOf(product));
  const { templates: folders, jars } = product.foldersOf(lock);
  const files = Object.entries(folders).flatMap(([name, mode]) => {
    const folder = new URL(`${name}/`, own);
    return shippedFilesIn(fileURLToPath(folder))
      .toSorted()
      .map((file) => ({
        path: `${name}/${file}`,
        mode,
        content: withMainClasses(readFileSync(new URL(file, folder)), lock),
      }));
  });
  const licenses = licensesOf(jars, lock);
  return licenses === null ? files : [...files, { path: 'LICENSES.txt', mode: 0o644, content: Buffer.from(licenses) }];
}

const withMainClasses = (script: Buffer, { mainClasses = {} }: BundleLockFile): Buffer =>
  Object.entries(mainClasses).reduce((text, [from, to]) => Buffer.from(text.toString().replaceAll(` ${from} `, ` ${to} `)), script);

/** Returns null if the lock file lists no licences. */
function licensesOf(folder: string, { jars }: BundleLockFile): string | null {
  const lines = jars.flatMap(({ file, license }) => (license === undefined ? [] : [`${folder}/${file}  ${license}`]));
  if (lines.length === 0) return null;
  return `The licence of each library, by its SPDX name. Most libraries have the text below META-INF; https://spdx.org/licenses has all.\n\n${lines.join('\n')}\n`;
}
