// The npm package: its contents, and that it runs once installed.
import { execFileSync, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { findInPath } from '../../scripts/tools.mjs';
import { CliSandbox, parseDocument } from './cli-process.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
/** The tools that build the protocol schemas and the jar. */
const NEEDS_BUILD_TOOLS = { tags: ['mvn', 'javac'] };
const JAVA_MODULES = readdirSync(join(ROOT, 'jobs')).filter((name) => name !== 'common');
const LOCK_FILE = z.object({
  packages: z.record(z.string(), z.object({ dev: z.boolean().default(false), hasInstallScript: z.boolean().default(false) })),
});

interface Packed {
  readonly filename: string;
  readonly files: readonly { readonly path: string }[];
}
interface PackageFile {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly scripts: Readonly<Record<string, string>>;
}

let sandbox: CliSandbox;
let folder: string;
let packed: Packed | undefined;
beforeAll(() => {
  sandbox = new CliSandbox();
  folder = mkdtempSync(join(tmpdir(), 'fams-pack-'));
  // Of prepack, only this step is not part of the build. Without the tools it fails, and the tests that need the jars are skipped.
  spawnSync(process.execPath, ['scripts/jobs-jar.mjs'], {
    cwd: ROOT,
    env: { ...process.env, npm_lifecycle_event: 'prepack', npm_command: 'pack' },
  });
  const output = execFileSync('npm', ['pack', '--ignore-scripts', '--json', '--pack-destination', folder], { cwd: ROOT, encoding: 'utf8' });
  packed = (JSON.parse(output) as readonly Packed[])[0];
  execFileSync('tar', ['-xzf', join(folder, packed?.filename ?? ''), '-C', folder]);
  // Link the dependencies where npm would install them, so that no registry is needed.
  for (const name of Object.keys(manifest().dependencies)) {
    mkdirSync(join(folder, 'package/node_modules', name, '..'), { recursive: true });
    symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'package/node_modules', name));
  }
}, 900_000);
afterAll(() => {
  sandbox.remove();
  rmSync(folder, { recursive: true, force: true });
});

const manifest = (): PackageFile => JSON.parse(readFileSync(join(folder, 'package/package.json'), 'utf8')) as PackageFile;

describe('the package', () => {
  it('contains the licence, changelog, inventory schema, jar and protocol schemas, but no TypeScript or tests', NEEDS_BUILD_TOOLS, () => {
    const paths = packed?.files.map(({ path }) => path) ?? [];
    const required = ['LICENSE', 'CHANGELOG.md', 'README.md', 'inventory/schema.json', 'dist/fams-ops.fish'];
    const generated = [...JAVA_MODULES.map((module) => `jobs/${module}/target/fams-jobs.jar`), 'protocol/messages.json', 'protocol/NOTICE'];
    expect(paths).toEqual(expect.arrayContaining([...required, ...generated]));
    expect(paths.filter((path) => /^(?:src|test|scripts|bench|node_modules)\/|\.ts$|\.stamp|^jobs\/.*\/test\//.test(path))).toEqual([]);
  });

  it('contains every file that its pages link to', () => {
    const paths = packed?.files.map(({ path }) => path) ?? [];
    const linksOf = (page: string): readonly string[] =>
      readFileSync(join(folder, 'package', page), 'utf8').match(/(?<=\]\()[^):#\s]+(?=[)#])/g) ?? [];
    const targets = paths.filter((path) => path.endsWith('.md')).flatMap((page) => linksOf(page).map((link) => join(page, '..', link)));
    expect(targets).toContain('CONTRIBUTING.md');
    expect(targets.filter((target) => !existsSync(join(folder, 'package', target)))).toEqual([]);
  });

  it('bundles no library, so that `npm audit` sees all of them', () => {
    const maps = packed?.files.filter(({ path }) => path.endsWith('.js.map')) ?? [];
    expect(maps).not.toEqual([]);
    expect(maps.filter(({ path }) => readFileSync(join(folder, 'package', path), 'utf8').includes('node_modules/'))).toEqual([]);
  });

  it('has no dependency with an install script, except for the optional addons of ssh2', () => {
    const { packages } = LOCK_FILE.parse(JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')));
    const withScript = Object.entries(packages).filter(([, { dev, hasInstallScript }]) => hasInstallScript && !dev);
    expect(withScript.map(([path]) => path)).toEqual(['node_modules/cpu-features', 'node_modules/ssh2']);
  });

  it('has no install script of its own', () => {
    // npm runs `prepare` only when it builds a package from source.
    expect(Object.keys(manifest().scripts).filter((name) => name.includes('install'))).toEqual([]);
  });

  it('runs from its install location', NEEDS_BUILD_TOOLS, async () => {
    symlinkSync(join(folder, 'package/bin/run.js'), join(folder, 'fams-ops'));
    const run = (...args: readonly string[]): ReturnType<CliSandbox['run']> => sandbox.command([join(folder, 'fams-ops'), ...args]).ended;
    expect(await run('--help')).toMatchObject({ code: 0, stderr: '' });
    // This command starts Node with a heap option.
    expect(await run('backup', '--help')).toMatchObject({ code: 0, stderr: '' });
    expect(await run('help', 'plan')).toMatchObject({ code: 0, stderr: '' });
    expect(await run('init', '192.168.1.1', '192.168.1.2', '192.168.1.3')).toMatchObject({ code: 0, stderr: '' });
    expect(parseDocument(await run('render', '-o', 'files', '--json'))).toMatchObject({ ok: true, cluster: 'fams' });
    // The packaged jobs jar is up to date, so only Kafka and Spark are missing and no JDK is needed.
    const doctor = sandbox.command([process.execPath, join(folder, 'fams-ops'), 'doctor', '--json'], { PATH: '/nowhere' });
    const { checks } = parseDocument(await doctor.ended).result as {
      readonly checks: readonly { readonly id: string; readonly message: string }[];
    };
    expect(checks.find(({ id }) => id === 'software')?.message).toMatch(/^downloading kafka and spark requires Maven/);
  });
});

describe('a clone in which a user keeps an inventory and keys', () => {
  const EXAMPLES = [
    'article.yaml',
    'connect.yaml',
    'east.yaml',
    'kafka-4.yaml',
    'local.yaml',
    'production.yaml',
    'schema.json',
    'west.yaml',
  ];
  let clone: string;
  beforeAll(() => {
    clone = join(folder, 'used-clone');
    for (const name of ['package.json', '.gitignore', 'scripts']) cpSync(join(ROOT, name), join(clone, name), { recursive: true });
    // The last three have the names of a packaged folder and of files that npm always packs.
    const own = ['fams.yaml', 'next.yaml', 'pki/kafka.key', 'secrets/service-account.json', 'web/tls.key', 'README.md', 'LICENSE'];
    for (const name of [...EXAMPLES, ...own]) {
      mkdirSync(join(clone, 'inventory', name, '..'), { recursive: true });
      writeFileSync(join(clone, 'inventory', name), 'secret');
    }
  });

  it('packs only the examples of inventory/', () => {
    const output = execFileSync('npm', ['pack', '--ignore-scripts', '--dry-run', '--json'], { cwd: clone, encoding: 'utf8' });
    const paths = (JSON.parse(output) as readonly Packed[]).flatMap(({ files }) => files.map(({ path }) => path));
    expect(paths.filter((path) => path.startsWith('inventory/')).toSorted()).toEqual(EXAMPLES.map((name) => `inventory/${name}`));
  });

  it('offers only the examples of inventory/ to git', { tags: ['git'] }, () => {
    execFileSync('git', ['init', '--quiet'], { cwd: clone });
    const output = execFileSync('git', ['ls-files', '--others', '--exclude-standard', 'inventory'], { cwd: clone, encoding: 'utf8' });
    expect(output.trim().split('\n')).toEqual(EXAMPLES.map((name) => `inventory/${name}`));
  });
});

describe('a clone in which the protocol schemas cannot be fetched', () => {
  const ERROR = 'Cannot package fams-ops without the Kafka 4 protocol schemas';
  const WARNING = 'this build cannot operate Kafka 4';
  let clone: string;
  beforeAll(() => {
    clone = join(folder, 'my clone');
    // Node resolves links to modules, so the code that must see the clone as its root is copied.
    for (const name of ['package.json', 'scripts', 'dist']) cpSync(join(ROOT, name), join(clone, name), { recursive: true });
    for (const name of ['package-lock.json', 'tsconfig.json', 'node_modules', 'src', 'templates', 'jobs'])
      symlinkSync(join(ROOT, name), join(clone, name));
  });

  function npm(maven: 'absent' | 'failing', args: readonly string[], env: NodeJS.ProcessEnv = {}): SpawnSyncReturns<string> {
    const bin = mkdtempSync(join(folder, 'bin-'));
    symlinkSync(process.execPath, join(bin, 'node'));
    for (const name of ['npm', 'sh']) symlinkSync(findInPath(name) ?? name, join(bin, name));
    if (maven === 'failing') writeFileSync(join(bin, 'mvn'), '#!/bin/sh\necho "[ERROR] Connection refused"\nexit 1\n', { mode: 0o755 });
    const home = { HOME: folder, npm_config_update_notifier: 'false' };
    return spawnSync('npm', args, { cwd: clone, encoding: 'utf8', env: { PATH: bin, ...home, ...env } });
  }

  /** npm runs `prepare` with this variable when it installs from git; test/cluster/git-install.test.ts does a real install. */
  const prepareFromGit = (maven: 'absent' | 'failing'): SpawnSyncReturns<string> =>
    npm(maven, ['run', 'prepare'], { npm_package_resolved: 'git+file:///fams-ops' });

  it.each(['absent', 'failing'] as const)('is not packed (Maven %s)', (maven) => {
    const { status, stderr } = npm(maven, ['pack']);
    expect([status, stderr]).toEqual([1, expect.stringContaining(ERROR)]);
    expect(stderr).toContain('copy the protocol/ folder');
    expect(readdirSync(clone).filter((name) => name.endsWith('.tgz'))).toEqual([]);
  });

  it('is not installed from git if Maven fails', () => {
    expect(prepareFromGit('failing')).toMatchObject({ status: 1, stderr: expect.stringContaining(ERROR) as string });
  });

  it('is installed from git for Kafka 0.8.2.1, with a warning, if there is no Maven', () => {
    expect(prepareFromGit('absent')).toMatchObject({ status: 0, stderr: expect.stringContaining(WARNING) as string });
  });

  it('is built, with a warning, also in a path with a space', () => {
    rmSync(join(clone, 'dist/.stamp-build'));
    expect(npm('failing', ['run', 'build'])).toMatchObject({ status: 0, stderr: expect.stringContaining(WARNING) as string });
  });

  it('is packed once protocol/ is copied, as the error advises', NEEDS_BUILD_TOOLS, () => {
    cpSync(join(ROOT, 'protocol'), join(clone, 'protocol'), { recursive: true });
    const { status, stderr } = npm('absent', ['pack', '--dry-run']);
    expect([status, stderr]).toEqual([0, expect.stringContaining('protocol/messages.json')]);
  });

  it('is not packed if a jar cannot be built', NEEDS_BUILD_TOOLS, () => {
    rmSync(join(clone, 'jobs'));
    cpSync(join(ROOT, 'jobs'), join(clone, 'jobs'), { recursive: true, filter: (path) => !path.endsWith('oauth/target') });
    expect(npm('failing', ['pack', '--dry-run'])).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('without its jars') as string,
    });
  });
});
