// The bundle of an application's own code: what it contains, its digest and cache, and the check of a jar.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, statSync, symlinkSync, truncateSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MAX_CODE_BYTES } from '../../../../src/features/applications/live/software/code-tree.js';
import { readRequirements } from '../../../../src/features/applications/live/software/requirements.js';
import { applicationSoftware } from '../../../../src/features/applications/live/software/sources.js';
import type { Application, Program } from '../../../../src/features/applications/model/settings.js';
import type { Bundle } from '../../../../src/bundle/obtain.js';
import { filesIn, Project } from './project.js';

const obtain = (project: Project, changes: Partial<Program> = {}): Promise<Bundle> =>
  project.source('app-a.code', changes).obtain(project.options({ offline: true }));
const listing = (project: Project, ...names: readonly string[]): Partial<Program> => ({
  files: names.map((name) => ({ path: project.path(name) })),
});

/** A class that only extends another, from which it may inherit main(). */
const CLASS_FILE = '\xca\xfe\xba\xbe\0\0\0\x34\0\x05\x01\0\x01A\x07\0\x01\x01\0\x01B\x07\0\x03\0\x21\0\x02\0\x04\0\0\0\0\0\0\0\0';

describe('a script', () => {
  it('is packed with what it imports, transitively, and with its files', async () => {
    const project = new Project({
      'job.py': 'import json, venv, helper\nfrom loose import used',
      'helper.py': 'def f():\n  import pkg.sub',
      'pkg/__init__.py': '',
      'pkg/other.py': 'import deep, job',
      'pkg/schema.avsc': '{}',
      'pkg/.env': 'secret',
      'pkg/__pycache__/other.cpython-311.pyc': '',
      'pkg/env/pyvenv.cfg': '',
      'deep.py': '',
      'loose/used.py': 'from . import sibling',
      'loose/sibling.py': '',
      'loose/unused.py': '',
      'json/data.json': '',
      'venv/pyvenv.cfg': '',
      'unused.py': '',
      'conf/app.yaml': '',
    });
    expect(filesIn(await obtain(project, listing(project, 'conf/app.yaml', 'helper.py'))).join(' ')).toBe(
      'app.yaml deep.py helper.py job.py loose/sibling.py loose/used.py pkg/__init__.py pkg/other.py pkg/schema.avsc',
    );
  });

  it('has the same digest in two checkouts', async () => {
    const files = { 'job.py': 'import a', 'a.py': '' };
    expect((await obtain(new Project(files))).digest).toBe((await obtain(new Project(files))).digest);
  });

  it('is packed again only if a file changes or an imported module appears', async () => {
    const project = new Project({ 'job.py': 'import a # 1' });
    // Stamps are kept only for files that are older than the resolution of timestamps.
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 10_000 });
    onTestFinished(() => void vi.useRealTimers());
    const first = await obtain(project);
    const { ino } = statSync(first.archive);
    expect([await obtain(project), statSync(first.archive).ino]).toEqual([first, ino]);
    project.write({ 'job.py': 'import a # 2' });
    expect((await obtain(project)).digest).not.toBe(first.digest);
    project.write({ 'a.py': '' });
    const last = await obtain(project);
    expect(filesIn(last)).toEqual(['a.py', 'job.py']);
    truncateSync(last.archive, 10);
    expect(filesIn(await obtain(project))).toEqual(['a.py', 'job.py']);
  });

  it('is refused with the cause', async () => {
    const project = new Project({ 'job.py': 'import a', 'a.py': '', 'x/a.py': '', 'v/pyvenv.cfg': '', 'n/a\nb': '', big: '' });
    symlinkSync('.', project.path('x/loop'));
    truncateSync(project.path('big'), MAX_CODE_BYTES);
    const reasons = { 'x/a.py': 'both be installed as a.py', v: 'virtual environment', n: 'control', x: 'symbolic link', big: '4 GiB' };
    for (const [name, reason] of Object.entries(reasons)) await expect(obtain(project, listing(project, name))).rejects.toThrow(reason);
    await expect(obtain(project, listing(project, 'no'))).rejects.toMatchObject({ code: 'BUNDLE_MISSING' });
    rmSync(project.path('job.py'));
    await expect(obtain(project)).rejects.toMatchObject({ code: 'BUNDLE_MISSING', todo: ['Correct the path in "file".'] });
  });
});

it('refuses at once what it could not finish reading', async () => {
  const project = new Project({ 'job.py': '', 'd30/a': '', 'long.txt': `a${' '.repeat(300_000)}b${'c'.repeat(300_000)}` });
  for (let level = 0; level < 30; level += 1) {
    mkdirSync(project.path(`d${level}`));
    for (const name of ['a', 'b']) symlinkSync(`../d${level + 1}`, project.path(`d${level}/${name}`));
  }
  execFileSync('mkfifo', [project.path('fifo.txt')]);
  await expect(obtain(project, listing(project, 'd0'))).rejects.toThrow('Symbolic links lead');
  expect(() => readRequirements(project.path('fifo.txt'), false)).toThrow('not a regular file');
  expect(() => readRequirements(project.path('long.txt'), false)).toThrow('longer than');
});

it("packs the sibling directories of Quarkus' runner", { tags: ['python3'] }, async () => {
  const project = new Project({ 'quarkus/quarkus-application.dat': '', 'app/a.jar': '', 'lib/main/b.jar': '' });
  project.writeZip('quarkus-run.jar', { 'META-INF/MANIFEST.MF': 'Main-Class: A\n', 'A.class': CLASS_FILE });
  const bundle = await obtain(project, { kind: 'java', main: { path: project.path('quarkus-run.jar') } });
  expect(filesIn(bundle)).toEqual(['app/a.jar', 'lib/main/b.jar', 'quarkus-run.jar', 'quarkus/quarkus-application.dat']);
});

describe('a jar', { tags: ['python3'] }, () => {
  const jarWith = (entries: Readonly<Record<string, string>>): ((mainClass: string | null) => Promise<Bundle>) => {
    const project = new Project();
    project.writeZip('my app.jar', entries);
    return (mainClass) => obtain(project, { kind: 'java', main: { path: project.path('my app.jar') }, mainClass });
  };

  it('needs its main class', async () => {
    const start = jarWith({ 'com/example/Main.class': CLASS_FILE });
    expect(filesIn(await start('com.example.Main'))).toEqual(['my_app.jar']);
    await expect(start('Main')).rejects.toMatchObject({ todo: ['Did you mean "class: com.example.Main"?'] });
    await expect(start(null)).rejects.toThrow('no Main-Class');
  });

  it('of Spring Boot starts with the launcher of its manifest', async () => {
    const start = jarWith({
      'META-INF/MANIFEST.MF': 'Manifest-Version: 1.0\r\nMain-Class: org.springframework.boot.loader.la\r\n unch.JarLauncher\r\n\r\n',
      'org/springframework/boot/loader/launch/JarLauncher.class': CLASS_FILE,
      'BOOT-INF/classes/com/example/Main.class': CLASS_FILE,
    });
    await expect(start(null)).resolves.toMatchObject({ name: 'app-a.code' });
    await expect(start('com.example.Main')).rejects.toThrow("Spring Boot's launcher");
  });

  it('must be a zip file', async () => {
    await expect(obtain(new Project({ 'job.py': 'text' }), { kind: 'spark-jar' })).rejects.toThrow('not a valid jar');
  });
});

it('lists shared bundles once, and identifies them without a download', async () => {
  const project = new Project();
  const rest = {
    args: [],
    restart: 'on-failure' as const,
    everyMs: null,
    user: null,
    host: 'n1',
    cores: 2,
    memory: '1g',
    executorMemory: '1g',
    jvmOptions: [],
    config: {},
    env: {},
  };
  const applications = ['a', 'b'].map((name): Application => ({ name, program: project.program(), secretsEnv: {}, ...rest }));
  const sparkStorage = { kind: 's3', url: 's3a://b', endpoint: null, region: 'r', accessKeyEnv: 'A', secretKeyEnv: 'S' } as const;
  const sources = applicationSoftware({ ...project.cluster, applications, sparkStorage });
  expect(sources.map(({ release }) => release.directory)).toEqual(['app-a.code', 'pyspark', 'spark-s3', 'app-b.code']);
  for (const source of sources.slice(1, 3)) {
    expect((await source.pinnedIdentity?.(project.options()))?.digest).toHaveLength(64);
    await expect(source.obtain(project.options({ offline: true }))).rejects.toMatchObject({ code: 'BUNDLE_MISSING' });
  }
});
