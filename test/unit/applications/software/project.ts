// A user's project in a temporary directory, with a cache of its own.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { listSync } from 'tar';
import { onTestFinished } from 'vitest';
import { programSoftware } from '../../../../src/features/applications/live/software/sources.js';
import type { Program } from '../../../../src/features/applications/model/settings.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../src/bundle/obtain.js';
import type { Cluster } from '../../../../src/model/cluster.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import { writeZip } from '../../../support/applications/zip.js';
import { resolvedFor } from '../../../support/fixtures/cluster.js';

export type Files = Readonly<Record<string, string | Buffer>>;

export class Project {
  readonly dir = mkdtempSync(join(tmpdir(), 'fams-ops-project-'));
  readonly cacheDir = join(this.dir, '.cache');
  readonly notes: string[] = [];
  readonly cluster: Cluster = { ...resolvedFor({ hosts: ['n1'], kafka: '4.4.0' }).cluster, file: join(this.dir, 'inventory.yaml') };

  constructor(files: Files = {}) {
    onTestFinished(() => rmSync(this.dir, { recursive: true, force: true }));
    this.write(files);
  }

  path(name: string): string {
    return join(this.dir, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  write(files: Files): void {
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(this.path(name)), { recursive: true });
      writeFileSync(this.path(name), content);
    }
  }

  /** Needs python3. The entries are texts. */
  writeZip(name: string, entries: Readonly<Record<string, string>>): void {
    writeZip(this.path(name), entries);
  }

  program(changes: Partial<Program> = {}): Program {
    const main = { path: this.path('job.py') };
    return {
      kind: 'pyspark',
      main,
      module: null,
      command: [],
      jars: [],
      mainClass: null,
      files: [],
      requirements: null,
      packages: [],
      python: 'python3',
      ...changes,
    };
  }

  source(name: string, changes: Partial<Program> = {}, cluster = this.cluster): SoftwareSource {
    const source = programSoftware('app-a', this.program(changes), cluster, 'n1').find(({ release }) => release.name === name);
    if (source === undefined) throw new Error(`the program has no bundle ${name}`);
    return source;
  }

  options(changes: Partial<ObtainBundleOptions> = {}): ObtainBundleOptions {
    return { offline: false, cacheDir: this.cacheDir, lockDir: this.dir, progress: (text) => this.notes.push(text), ...changes };
  }
}

/** The files of the archive, relative to its top-level directory. */
export function filesIn({ archive, directory }: Bundle): readonly string[] {
  const paths: string[] = [];
  listSync({ file: archive, onEntry: ({ path }) => paths.push(path) });
  return paths.filter((path) => !path.endsWith('/')).map((path) => path.replace(`${directory}/`, ''));
}

const unsupported = (): never => {
  throw new Error('not supported by these hosts');
};

/** Hosts whose scripts print what `answer` returns. */
export const hostsAnswering = (answer: (host: string, script: string, args: readonly string[]) => string): LiveCluster => ({
  signal: new AbortController().signal,
  isReachable: () => true,
  dial: unsupported,
  session: (host) => ({
    host,
    label: host,
    lost: undefined,
    run: (script, args) => Promise.resolve({ kind: 'exit', code: 0, stdout: answer(host, script, args), stderr: '', truncated: false }),
    put: unsupported,
    follow: unsupported,
    dial: unsupported,
    close: () => undefined,
  }),
});

export const runLocally = (script: string, args: readonly string[]): string =>
  execFileSync('sh', ['-c', script, 'sh', ...args], { encoding: 'utf8', timeout: 30_000 });
