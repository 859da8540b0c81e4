// The bundles of directories, and of jars with libraries. Node and git judge the results.
import { execFileSync } from 'node:child_process';
import { mkdirSync, realpathSync, symlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { requiredJavaOf } from '../../../../src/features/applications/live/software/program-needs.js';
import type { Program } from '../../../../src/features/applications/model/settings.js';
import type { Bundle } from '../../../../src/bundle/obtain.js';
import { readCodeCheckout } from '../../../../src/hosts/git-commit.js';
import type { KafkaUser } from '../../../../src/model/cluster.js';
import { filesIn, Project } from './project.js';

const obtain = (project: Project, file: string, changes: Partial<Program>, cluster = project.cluster): Promise<Bundle> =>
  project.source('app-a.code', { main: { path: project.path(file) }, ...changes }, cluster).obtain(project.options());

it('a directory is packed without the checkpoints and tables of a local run, which would replace those on the host', async () => {
  const state = [
    'data/checkpoint/metadata',
    'data/checkpoint/offsets/0',
    'data/delta/_delta_log/00000000000000000000.json',
    'data/delta/part-0.parquet',
    'data/sink/_spark_metadata/0',
    'data/iceberg/metadata/v1.metadata.json',
    'data/parquet/_SUCCESS',
    'data/parquet/day=1/part-0.parquet',
  ];
  const model = ['model/data/_SUCCESS', 'model/metadata/_SUCCESS'];
  const code = ['data/input.csv', 'job.py', 'lib/metadata/a.json', 'lib/offsets/a.py', ...model];
  const project = new Project(Object.fromEntries([...state, ...code].map((name) => [name, ''])));
  expect(filesIn(await obtain(project, '.', { module: 'job' })).toSorted()).toEqual(code);
  const named = await obtain(project, '.', { module: 'job', files: [{ path: project.path('data') }] });
  expect(filesIn(named).toSorted()).toEqual([...state, ...code].toSorted());
});

it('a directory is packed without secrets, unless "files" names them', async () => {
  const names = [
    'src/shop/job.py',
    '.env',
    'prod.env',
    '.git/HEAD',
    'env/pyvenv.cfg',
    'inventory.yaml',
    'a.wheels.lock.json',
    'pw',
    'u.pem',
  ];
  const project = new Project({
    ...Object.fromEntries(names.map((name) => [name, ''])),
    'conf/client.js': '// fams-ops client-config: user u of the cluster c\n',
    'saved/backup.json': '{"clusterId":null}',
  });
  symlinkSync('pw', project.path('alias'));
  const credential = { kind: 'supplied-password', source: { path: project.path('pw') } } as const;
  const users: readonly KafkaUser[] = [{ name: 'u', credential, read: [], write: [], groups: [], transactions: [] }];
  const packed = async (...files: readonly string[]): Promise<readonly string[]> =>
    filesIn(
      await obtain(
        project,
        '.',
        { module: 'shop.job', files: files.map((name) => ({ path: project.path(name) })) },
        { ...project.cluster, users },
      ),
    );
  expect(await packed()).toEqual(['src/shop/job.py']);
  expect(await packed('.env', 'conf/client.js')).toEqual(['.env', 'client.js', 'src/shop/job.py']);
});

it.each<[string, Partial<Program>, string]>([
  ['.', { module: 'shop.jbo' }, '"module: shop.job"'],
  ['.', { module: 'shop' }, '"module: shop.job"'],
  ['src/shop', { module: 'shop.job' }, 'the directory that contains the package'],
  ['src/shop/job.py', { module: 'job' }, 'remove "module"'],
  ['.', { kind: 'spark-jar' }, 'Add "module"'],
  ['.', { kind: 'command' }, 'Add "command"'],
])('%s with %j is refused', async (file, changes, advice) => {
  await expect(obtain(new Project({ 'src/shop/job.py': '' }), file, changes)).rejects.toMatchObject({
    todo: [expect.stringContaining(advice)],
  });
});

it("Node loads pnpm's layout from the unpacked bundle", async () => {
  const store = `.pnpm/a@1${'_peer@1'.repeat(25)}/node_modules`;
  const project = new Project({
    [`p/node_modules/${store}/a/index.js`]: 'console.log(require("b"), require("outside"))',
    'p/node_modules/.pnpm/b@1/node_modules/b/index.js': 'module.exports = 1',
    'outside/index.js': 'module.exports = 2',
  });
  const links = {
    a: `${store}/a`,
    [`${store}/b`]: '../../b@1/node_modules/b',
    '.bin/a': '../a/index.js',
    '.bin/gone': 'no',
    outside: '../../outside',
  };
  for (const [name, target] of Object.entries(links)) {
    mkdirSync(dirname(project.path(`p/node_modules/${name}`)), { recursive: true });
    symlinkSync(target, project.path(`p/node_modules/${name}`));
  }
  const host = new Project();
  execFileSync('tar', ['-xzf', (await obtain(project, 'p/', { kind: 'command', command: ['node'] })).archive, '-C', host.dir]);
  expect(String(execFileSync(process.execPath, [host.path('app-a.code/node_modules/.bin/a')], { env: {} }))).toBe('1 2\n');
});

describe('a jar', { tags: ['python3'], timeout: 60_000 }, () => {
  /** A class of Java 25 whose constants have the name main, but no String[]. */
  const instanceMain = '\xca\xfe\xba\xbe\0\0\0\x45\0\x05\x01\0\x04main\x07\0\x01\x01\0\x10java/lang/Object\x07\0\x03\0\x21\0\x02\0\x04\0\0';
  const manifest = (classPath: string) => ({ 'META-INF/MANIFEST.MF': `Main-Class: A\r\nClass-Path: ${classPath}\r\n` });

  it('is packed with its class path, transitively, also with an entry that appears later', async () => {
    const project = new Project({ 't/conf/a.xml': '', 't/unused': '' });
    project.writeZip('t/app.jar', manifest('. lib/a%20b.jar lat\r\n er.jar conf/ /opt/x.jar ../up.jar'));
    project.writeZip('t/lib/a b.jar', manifest('c.jar ../app.jar'));
    project.writeZip('t/lib/c.jar', { 'A.class': instanceMain });
    project.writeZip('up.jar', {});
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 10_000 });
    onTestFinished(() => void vi.useRealTimers());
    const packed = async (): Promise<readonly string[]> => filesIn(await obtain(project, 't/app.jar', { kind: 'java' }));
    expect(await packed()).toEqual(['app.jar', 'conf/a.xml', 'fams-ops-jars/up.jar', 'lib/a b.jar', 'lib/c.jar']);
    project.writeZip('t/later.jar', {});
    expect(await packed()).toContain('later.jar');
  });

  it('may have its main class in "jars"', async () => {
    const project = new Project();
    project.writeZip('app.jar', manifest('no.jar'));
    project.writeZip('b.jar', { 'A.class': instanceMain });
    const program = project.program({ kind: 'java', main: { path: project.path('app.jar') }, jars: [{ path: project.path('b.jar') }] });
    expect(await requiredJavaOf(program)).toBe(25);
    await expect(requiredJavaOf({ ...program, kind: 'spark-jar' })).rejects.toThrow('no main(String[])');
  });
});

it('a directory that is the top of a repository has its commit', async () => {
  const project = new Project({ 'a.py': '' });
  const git = (...args: readonly string[]): string =>
    String(execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd: project.dir })).trim();
  for (const args of ['init -q', 'add .', 'commit -qm first']) git(...args.split(' '));
  expect(await readCodeCheckout(project.dir, [])).toMatchObject({ top: realpathSync(project.dir), commit: git('rev-parse', 'HEAD') });
});
