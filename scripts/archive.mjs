// npm run archive [-- -i INVENTORY]...: builds fams-ops-VERSION-PLATFORM.tar.gz, which needs no Node.js, Java, Maven or internet.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  createReadStream,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { create, extractSync } from 'tar';
import { jarLicenses, jobsLibraries, licenseList, packageLicense } from './archive/licenses.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const readJson = (name) => JSON.parse(readFileSync(join(root, name), 'utf8'));
const log = (text) => process.stderr.write(`${text}\n`);
const run = (command, args, options) => execFileSync(command, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], ...options });

function addNode(top) {
  const node = realpathSync(process.execPath);
  const isShared = Object.entries(process.config.variables).some(([name, value]) => name.startsWith('node_shared') && value === true);
  const license = ['LICENSE', 'share/doc/nodejs/LICENSE', 'share/doc/node/LICENSE']
    .map((path) => join(dirname(node), '..', path))
    .find(existsSync);
  if (isShared) throw new Error(`${node} needs this system's shared libraries. Run this with a build from nodejs.org.`);
  cpSync(node, join(top, 'libexec/node'));
  if (license !== undefined) return cpSync(license, join(top, 'libexec/node.LICENSE'));
  // Images often copy the binary alone. The text is required only to pass the archive on.
  const url = `https://github.com/nodejs/node/blob/${process.version}/LICENSE`;
  writeFileSync(join(top, 'libexec/node.LICENSE'), `Before you redistribute this archive, replace this file with ${url}\n`);
  log(`${node} has no LICENSE beside it. The archive is for your own use; libexec/node.LICENSE says how to redistribute it.`);
}

/** @returns the directories of the dependencies */
function addPackage(top, work) {
  const lib = join(top, 'lib');
  mkdirSync(lib);
  const packed = run('npm', ['pack', '--silent', '--pack-destination', work], { cwd: root }).trim().split('\n').at(-1);
  extractSync({ file: join(work, packed), cwd: lib, strip: 1 });
  // Optional packages for other platforms are not installed.
  const paths = Object.entries(readJson('package-lock.json').packages).flatMap(([path, { dev }]) =>
    path === '' || dev || !existsSync(join(root, path)) ? [] : path,
  );
  // The lock file lists each nested package by itself.
  for (const path of paths)
    cpSync(join(root, path), join(lib, path), { recursive: true, filter: (file) => basename(file) !== 'node_modules' });
  cpSync(join(root, 'LICENSE'), join(top, 'LICENSE'));
  cpSync(join(root, 'scripts/archive/launcher.sh'), join(top, 'bin/fams-ops'));
  chmodSync(join(top, 'bin/fams-ops'), 0o755);
  return paths.map((path) => join(lib, path));
}

/** An empty cache ends up with exactly the files that the inventories need. @returns the lock files of the releases among them */
function addSoftware(top, work, inventories) {
  const cache = join(work, 'cache');
  const cli = (...args) =>
    run(process.execPath, [join(top, 'lib/bin/run.js'), ...args], { env: { ...process.env, XDG_CACHE_HOME: cache } });
  const defaults = ['0.8', '4'].map((kafka) => {
    const inventory = join(work, `kafka-${kafka}.yaml`);
    cli('init', '--kafka', kafka, '-i', inventory, '127.0.0.1');
    writeFileSync(inventory, 'metrics: true\n', { flag: 'a' });
    return inventory;
  });
  for (const inventory of [...defaults, ...inventories]) {
    log(`Adding the software of ${basename(inventory)}`);
    cli('bundle', '-i', inventory);
  }
  const files = readdirSync(join(cache, 'fams-ops'), { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? entry.name : []));
  for (const name of files) cpSync(join(cache, 'fams-ops', name), join(top, 'software', name));
  const bundleDir = join(root, 'templates/bundle');
  return readdirSync(bundleDir, { recursive: true })
    .filter((path) => path.endsWith('.lock.json') && files.some((name) => name.startsWith(`${basename(path, '.lock.json')}-`)))
    .map((path) => join(bundleDir, path));
}

async function buildArchive(work) {
  const options = {
    inventory: { type: 'string', short: 'i', multiple: true, default: [] },
    output: { type: 'string', short: 'o', default: '.' },
  };
  const { values } = parseArgs({ options });
  // npm runs a script in the package's directory.
  const fromCaller = (path) => resolve(process.env.INIT_CWD ?? '.', path);
  const name = `fams-ops-${readJson('package.json').version}-${process.platform}-${process.arch}`;
  const top = join(work, name);
  addNode(top);
  const packages = addPackage(top, work);
  const locks = addSoftware(top, work, values.inventory.map(fromCaller));
  writeFileSync(
    join(top, 'THIRD-PARTY.txt'),
    licenseList([...packages.map(packageLicense), ...locks.flatMap(jarLicenses), ...jobsLibraries()]),
  );
  // Another user may unpack it as root, and the builder's umask must not lock the others out.
  run('chmod', ['-R', 'a+rX,go-w', top]);
  const file = join(fromCaller(values.output), `${name}.tar.gz`);
  log('Compressing');
  await create({ file, cwd: work, gzip: true, portable: true }, [name]);
  const hash = createHash('sha256');
  await pipeline(createReadStream(file), hash);
  writeFileSync(`${file}.sha256`, `${hash.digest('hex')}  ${basename(file)}\n`);
  process.stdout.write(`${file}\n`);
}

const work = mkdtempSync(join(tmpdir(), 'fams-ops-archive-'));
try {
  await buildArchive(work);
} catch (error) {
  log(`Could not build the archive: ${error.message}`);
  process.exitCode = 1;
} finally {
  rmSync(work, { recursive: true, force: true });
}
