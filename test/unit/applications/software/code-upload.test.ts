// Random histories of edits to a project and of damage on its host, with the real scripts. diff judges the result.
// @module-tag linux
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { uploadCode } from '../../../../src/features/applications/flows/code-upload.js';
import { indexCode } from '../../../../src/features/applications/live/software/code-index.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';
import { Random } from '../../../world/random.js';
import { Project } from './project.js';

const NAMES = ['a', 'a b', '-n', 'ü*[1]', 'x/y', 'x/z/deep', `${'d'.repeat(99)}/long`, 'turn', 'turn/inner'] as const;

class Deployment {
  readonly project = new Project({ 'code/main': 'main' });
  readonly dir: string;
  private readonly host: TestHost;

  constructor(shell: (typeof SHELLS)[number]) {
    this.host = new TestHost(shell);
    this.dir = join(this.host.base, 'bundles/app-a.code');
    onTestFinished(() => this.host.remove());
  }

  /** @returns the bytes sent */
  async upload(): Promise<number> {
    const { project, host, dir } = this;
    const { base } = host;
    mkdirSync(join(base, 'bundles'), { recursive: true });
    const program = project.program({ kind: 'command', main: { path: project.path('code') }, command: ['main'] });
    const index = await indexCode(program, 'app-a.code', project.cluster, project.options());
    const bundle = { ...project.source('app-a.code', program).release, digest: index.digest, unpackedBytes: 0 };
    const use = { bundle, dir, record: `${dir}.record`, digestFile: `${dir}.digest` };
    let sent = 0;
    const onBytes = (_file: string, _done: number, total: number): void => void (sent = total);
    expect(await uploadCode(use, index, { session: host.session(), base, bundles: {}, onBytes })).toEqual({ result: 'changed' });
    return sent;
  }
}

const attempt = (change: () => void): void => {
  try {
    change();
  } catch {
    // The path is missing, or of the other kind.
  }
};

function edit({ project }: Deployment, random: Random): void {
  const name = random.pick(NAMES);
  rmSync(project.path(`code/${name.startsWith('turn') ? 'turn' : name}`), { force: true, recursive: true });
  if (random.chance(0.8)) project.write({ [`code/${name}`]: random.pick(['one', 'two', '#!/bin/sh', '']) });
}

function damage({ dir, project }: Deployment, random: Random): void {
  const file = join(dir, random.pick(NAMES));
  const overwriteUnseen = (): void => {
    const { size, mtime } = statSync(file);
    writeFileSync(file, '?'.repeat(size));
    utimesSync(file, mtime, mtime);
  };
  attempt(
    random.pick([
      overwriteUnseen,
      overwriteUnseen,
      () => rmSync(file),
      () => chmodSync(file, 0o400),
      () => rmSync(`${dir}.sums`),
      () => rmSync(project.cacheDir, { recursive: true }),
    ]),
  );
}

it.each(SHELLS.flatMap((shell) => [1, 2].map((seed) => [shell, seed] as const)))(
  'a host with %s has exactly the files of the project (seed %i)',
  async (shell, seed) => {
    const random = new Random(seed);
    const deployment = new Deployment(shell);
    const { project, dir } = deployment;
    for (let step = 0; step < 6; step += 1) {
      for (let i = 0; i < 4; i += 1) edit(deployment, random);
      execFileSync('find', [project.path('code'), '-type', 'd', '-empty', '-delete']);
      for (let i = 0; i < 3; i += 1) damage(deployment, random);
      await deployment.upload();
      expect(
        execFileSync('sh', ['-c', 'diff -r "$1" "$2"; find "$2" -type f ! -perm -644', 'sh', project.path('code'), dir]).toString(),
      ).toBe('');
    }
  },
);

it.each(SHELLS)('a host with %s gets only what has changed, also from another machine, and its running version stays', async (shell) => {
  const deployment = new Deployment(shell);
  const { project, dir } = deployment;
  project.write({ 'code/model': randomBytes(1e6) });
  expect(await deployment.upload()).toBeGreaterThan(1e6);
  execFileSync('cp', ['-R', '-l', dir, project.path('running')]);
  for (const text of ['second', 'third']) {
    project.write({ 'code/main': text });
    expect(await deployment.upload()).toBeLessThan(2000);
    rmSync(project.cacheDir, { recursive: true });
  }
  expect([readFileSync(join(dir, 'main'), 'utf8'), project.read('running/main'), existsSync(`${dir}.digest`)]).toEqual([
    'third',
    'main',
    true,
  ]);
});
