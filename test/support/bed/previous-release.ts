// Builds an earlier release of fams-ops from the Git history.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import semver from 'semver';
import { z } from 'zod';
import type { Availability } from './bed.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** A shallow clone or a source archive lacks the commit. @throws with CI=true in that case: CI must not pass without the upgrade suites */
export function releaseAvailable(commit: string): Availability {
  try {
    execFileSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: ROOT, stdio: 'ignore' });
    return { ok: true };
  } catch {
    const reason = `the history of this clone does not have ${commit.slice(0, 7)}`;
    if (process.env['CI'] === 'true') throw new Error(`CI=true, but ${reason}. Run "git fetch --unshallow".`);
    return { ok: false, reason };
  }
}

const manifestSchema = z.object({ dependencies: z.record(z.string(), z.string()), devDependencies: z.record(z.string(), z.string()) });

function versionsIn(folder: string): Readonly<Record<string, string>> {
  const { dependencies, devDependencies } = manifestSchema.parse(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')));
  return { ...devDependencies, ...dependencies };
}

/** Spares the release an installation of its own, unless one of its packages has had an incompatible update since. */
function canShareDependencies(folder: string): boolean {
  const installed = versionsIn(ROOT);
  return Object.entries(versionsIn(folder)).every(([name, version]) => semver.satisfies(installed[name] ?? '', `^${version}`));
}

/** Builds the release in a new folder. @returns the path of its entry point */
export function buildRelease(commit: string, folder: string): string {
  const sources = execFileSync('git', ['archive', commit], { cwd: ROOT, maxBuffer: 100_000_000 });
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-x', '-C', folder], { input: sources });
  if (canShareDependencies(folder)) symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  else execFileSync('npm', ['ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder, stdio: 'ignore' });
  // Only releases that run Kafka 4 have messages.mjs.
  const scripts = ['build.mjs', 'manifest.mjs', 'messages.mjs'].map((name) => join(folder, 'scripts', name));
  for (const script of scripts.filter((path) => existsSync(path)))
    execFileSync(process.execPath, [script], { cwd: folder, stdio: 'ignore' });
  return join(folder, 'bin', 'run.js');
}
