// The npm `prepare` script. It runs when npm packs this folder (also to install from git) and after `npm ci` in a clone.
// Only a package needs a build now; in a clone, `npm run demo` and `npm test` build on demand.
import { cpSync, existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = realpathSync(fileURLToPath(new URL('..', import.meta.url)));
const { npm_package_resolved: resolvedPackage, npm_config_global: global, npm_config_global_prefix: prefix } = process.env;

/**
 * Works around `npm install -g` from git, which symlinks the install directory to its temporary clone, unpacks the package through the link
 * and then deletes the clone. Replacing the link with a directory keeps the package. The link from `npm install -g .` is left alone.
 */
function removeTemporaryLink(installDir) {
  const isTemporary = root.includes('/_cacache/tmp/');
  const isLinked = lstatSync(installDir, { throwIfNoEntry: false })?.isSymbolicLink() && realpathSync(installDir) === root;
  if (!isTemporary || !isLinked) return;
  rmSync(installDir);
  mkdirSync(installDir);
  copyDependencies(installDir);
}

/** Creating the link deleted the dependencies that npm had unpacked in the install directory, and npm does not unpack them again. */
function copyDependencies(installDir) {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
  for (const [path, { dev }] of Object.entries(packages)) {
    // Optional packages for other platforms are not installed.
    if (path !== '' && !dev && existsSync(join(root, path))) cpSync(join(root, path), join(installDir, path), { recursive: true });
  }
}

if (resolvedPackage !== undefined) {
  await import('./ensure.mjs');
  const { name } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  if (global === 'true' && prefix !== undefined) removeTemporaryLink(join(prefix, 'lib', 'node_modules', name));
}
