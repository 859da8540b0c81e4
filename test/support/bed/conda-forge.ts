// Servers, and Java and Node releases, that Debian lacks. micromamba installs them from conda-forge into the test cache.
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { findInPath } from '../../../scripts/tools.mjs';
import type { Availability } from './bed.js';

const INSTALL_MS = 1_200_000;

/** Runs under a lock, because two suites may need the same package at once. The marker tells a complete installation from a partial one. */
const INSTALL = '[ -e "$0/.installed" ] || { rm -rf "$0" && micromamba create -y -q -p "$0" "$@" && touch "$0/.installed"; }';

export const condaForgeAvailable = (): Availability =>
  findInPath('micromamba') === undefined ? { ok: false, reason: 'packages from conda-forge need micromamba' } : { ok: true };

/** The same directory as in test/testbed/rootfs.sh. */
const testCache = (): string =>
  process.env['FAMS_OPS_TEST_CACHE'] ?? join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'fams-ops-test');

async function install(name: string, version: number | string, options: readonly string[]): Promise<string> {
  const dir = join(testCache(), 'conda-forge');
  const prefix = join(dir, `${name}-${version}`);
  await mkdir(dir, { recursive: true });
  const args = ['--override-channels', '-c', 'conda-forge', ...options, `${name}=${version}`];
  await execa('flock', [`${prefix}.lock`, 'sh', '-c', INSTALL, prefix, ...args], { timeout: INSTALL_MS });
  return prefix;
}

/** The home of a JDK, with bin/java in it. It can be moved or packed, and needs only the glibc, libstdc++ and libz of its host. */
export async function condaJdk(major: number): Promise<string> {
  const prefix = await install('openjdk', major, ['--no-deps']);
  const nested = join(prefix, 'lib', 'jvm');
  return existsSync(join(nested, 'bin', 'java')) ? nested : prefix;
}

const SERVERS = {
  mailpit: ['mailpit', '1.30.1'],
  minio: ['minio-server', '2025.01.20.14.49.07'],
  ntfy: ['ntfy', '2.21.0'],
} as const;

/** The path of its executable. */
export async function condaServer(program: keyof typeof SERVERS): Promise<string> {
  const [name, version] = SERVERS[program];
  return join(await install(name, version, []), 'bin', program);
}

const PACK =
  '[ -e "$0" ] || { tar -c --dereference --exclude=jmods --exclude=src.zip -C "$1" "$2" | gzip -1 >"$0.part" && mv "$0.part" "$0"; }';

/** The path of a tar.gz of that JDK, in the layout of a vendor's archive. */
export async function condaJdkArchive(major: number): Promise<string> {
  const home = await condaJdk(major);
  const archive = join(testCache(), 'conda-forge', `openjdk-${major}.tar.gz`);
  const args = [archive, dirname(home), basename(home)];
  await execa('flock', [`${archive}.lock`, 'bash', '-o', 'pipefail', '-c', PACK, ...args], { timeout: INSTALL_MS });
  return archive;
}
