// The start script of an application in a real shell, with a stand-in for Java that prints what it has got.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { secretsTextOf } from '../../../src/features/applications/plan/secrets.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, totalsOf } from '../../support/applications/fixtures.js';

const AWKWARD = `it's "$HOME" \`id\` \\ \n# x`;
let home = '';
let run = '';

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  rmSync(path, { force: true });
  writeFileSync(path, text, { mode: 0o755 });
}

function install(code: string, keys: object = {}, spark?: string): void {
  const { placed, paths } = totalsOf(resolveClusterFromInventory(clusterWith(keys, { home, spark })));
  const { files, dirs } = placed.layout;
  for (const { path } of dirs) mkdirSync(path, { recursive: true });
  for (const { path, text } of files) write(path, basename(path) === 'java-home.sh' ? `echo '${home}'` : text);
  write(`${paths.bundles}.code/totals.jar`, code);
  write(`${paths.bundles}.code.digest`, code);
  write(paths.secrets, secretsTextOf({ PASSWORD: 'SOURCE' }, { SOURCE: AWKWARD }));
  write(join(home, 'bin/java'), `#!/bin/sh\nprintf '%s\\0' "$(cat '${paths.run}.current/code/totals.jar')" "$GREETING" "$PASSWORD" "$@"`);
  ({ run } = paths);
}

const start = (): readonly string[] =>
  execFileSync('sh', [`${dirname(dirname(run))}/bin/app-totals.run`], { encoding: 'utf8' }).split('\0');

/** What the launcher records once a version has committed a batch. */
function prove(): void {
  const version = realpathSync(`${run}.current`);
  write(`${version}/proven`, '');
  write(`${run}.versions/fallbacks`, `${basename(version)}\n`);
  rmSync(`${run}.trial`);
}

function exit(status: number): void {
  write(`${run}.exit`, `it exited with status ${status} after 9 s\n${status} 9\n`);
  utimesSync(`${run}.exit`, new Date(), new Date(Date.now() + 5000));
}

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'fams-application-'));
  install('first');
});
afterEach(() => rmSync(home, { recursive: true }));

it('passes variables, secrets and JVM options as they are written', () => {
  install('first', { env: { GREETING: AWKWARD }, secretsEnv: { PASSWORD: 'SOURCE' }, jvmOptions: ['-Dtext=a b $c'], memory: '300m' });
  const [, greeting, password, ...args] = start();
  expect([greeting, password]).toEqual([AWKWARD, AWKWARD]);
  expect(args).toEqual(expect.arrayContaining(['-Xmx300m', '-Dtext=a b $c']));
});

it('falls back to the code and the settings of the last good version, until another is installed', () => {
  start();
  prove();
  install('second', { env: { GREETING: 'new' } });
  expect(start().slice(0, 2)).toEqual(['second', 'new']);
  appendFileSync(`${run}.failure`, 'NameError\n');
  exit(1);
  expect([start().slice(0, 2), start()[0]]).toEqual([['first', ''], 'first']);
  expect(readFileSync(`${run}.rejected`, 'utf8')).toMatch(/\nNameError\n$/);
  rmSync(`${run}.exit`);
  install('third');
  expect(start()[0]).toBe('third');
});

it.each([
  ['4.3.0', '4.1.4', 'second'],
  ['4.1.4', '4.3.0', 'second'],
  ['4.1.4', '4.1.4', 'first'],
])('after a failed update from Spark %s to %s, runs the %s version', (from, to, expected) => {
  install('first', {}, from);
  start();
  prove();
  install('second', {}, to);
  start();
  exit(1);
  expect(start()[0]).toBe(expected);
});

it('keeps a new version after one kill, and a proven one after any failure', () => {
  start();
  prove();
  install('second');
  start();
  exit(137);
  expect(start()[0]).toBe('second');
  prove();
  exit(1);
  expect(start()[0]).toBe('second');
});

it('retries a first version, which has nothing to fall back to', () => {
  start();
  exit(1);
  expect(start()[0]).toBe('first');
});

it('does not fall back to a version that needs another launcher', () => {
  start();
  prove();
  install('second', { type: 'java' });
  start();
  exit(1);
  expect(start()[0]).toBe('second');
});

it('keeps the options of a plain program away from its launcher', () => {
  install('first', { type: 'java', env: { GREETING: 'own' }, jvmOptions: ['-Down=1'] });
  expect(start().filter((word) => word === 'own' || word === '-Down=1')).toEqual([]);
});

it('links the code into the working directory, and never over a written file', () => {
  const file = `${dirname(dirname(run))}/spark/applications/totals/totals.jar`;
  start();
  expect(readFileSync(file, 'utf8')).toBe('first');
  write(file, 'written');
  install('second');
  start();
  expect(readFileSync(file, 'utf8')).toBe('written');
});
