// Builds an earlier release of fams-ops from the Git history.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Availability, Bed } from './bed.js';
import { LATE_BATCHES, Fams } from './fams.js';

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

/** Builds the release in a new folder with the installed tools. @returns the path of its entry point */
export function buildRelease(commit: string, folder: string): string {
  const sources = execFileSync('git', ['archive', commit], { cwd: ROOT, maxBuffer: 100_000_000 });
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-x', '-C', folder], { input: sources });
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  // Only releases that run Kafka 4 have messages.mjs.
  const scripts = ['build.mjs', 'manifest.mjs', 'messages.mjs'].map((name) => join(folder, 'scripts', name));
  for (const script of scripts.filter((path) => existsSync(path)))
    execFileSync(process.execPath, [script], { cwd: folder, stdio: 'ignore' });
  return join(folder, 'bin', 'run.js');
}

/** Provisions and launches the inventory of `fams` with an earlier release. @returns that release */
export async function deployWithRelease(commit: string, bed: Bed, fams: Fams): Promise<Fams> {
  const program = buildRelease(commit, join(bed.dir, 'release'));
  // The test bed cannot reach a Maven repository.
  execFileSync(process.execPath, [program, 'bundle', '-i', fams.inventory], { stdio: 'ignore' });
  const release = new Fams(bed, 'fams', program);
  await release.succeed('provision');
  await release.succeedDespite(LATE_BATCHES, 'launch');
  return release;
}
