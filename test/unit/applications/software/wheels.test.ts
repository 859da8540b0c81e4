// Resolving, locking and unpacking requirements with the real pip, from local wheels.
// @module-tag pip3
import { cpSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readWheelLock } from '../../../../src/features/applications/live/software/wheel-lock.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../src/bundle/obtain.js';
import { filesIn, hostsAnswering, Project } from './project.js';

const LOCK = 'app-a.wheels.lock.json';
const SLOW = { timeout: 120_000 };
const ARM_HOST = 'python 3.14.1 CPython cp314 aarch64 glibc 2.28';

beforeEach(() => {
  vi.stubEnv('PIP_NO_INDEX', '1');
  vi.stubEnv('PIP_FIND_LINKS', undefined);
});
afterEach(() => void vi.unstubAllEnvs());

interface WheelOptions {
  readonly tag?: string;
  readonly requires?: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
}

function addWheel(project: Project, id: string, { tag = 'py3-none-any', requires = [], files }: WheelOptions = {}): void {
  const [name = '', version = ''] = id.split('-');
  const metadata = ['Metadata-Version: 2.1', `Name: ${name}`, `Version: ${version}`, ...requires.map((one) => `Requires-Dist: ${one}`)];
  project.writeZip(`wheels/${id}-${tag}.whl`, {
    ...(files ?? { [`${name}.py`]: version }),
    [`${id}.dist-info/METADATA`]: metadata.join('\n'),
    [`${id}.dist-info/WHEEL`]: `Wheel-Version: 1.0\nTag: ${tag}\n`,
  });
}

const projectWith = (requirements: string): Project => new Project({ 'requirements.txt': `-f wheels\n${requirements}` });
const sourceOf = (project: Project): SoftwareSource =>
  project.source('app-a.wheels', { requirements: { path: project.path('requirements.txt') } });
const asking = (answer: string): Partial<ObtainBundleOptions> => ({ withHosts: (_hosts, work) => work(hostsAnswering(() => answer)) });
const obtain = (project: Project, changes: Partial<ObtainBundleOptions> = {}): Promise<Bundle> =>
  sourceOf(project).obtain(project.options(changes));
const lockedIn = async (project: Project): Promise<string | undefined> =>
  (await readWheelLock(project.path(LOCK)))?.wheels.map(({ name, version }) => `${name}-${version}`).join(' ');

it("chooses wheels and evaluates markers for the host's Python, and leaves out PySpark", SLOW, async () => {
  const project = projectWith('native\nPySpark==3.5\npy4j\nabsent; python_version < "3.14"');
  const requires = ['arm; platform_machine == "aarch64"', 'absent; platform_machine == "x86_64"', 'pyspark>=4'];
  const files = { 'native-1.data/platlib/n.so': '', 'native-1.data/purelib/n.py': '', 'native-1.data/scripts/n': '' };
  addWheel(project, 'native-1', { tag: 'cp39-abi3-manylinux2014_aarch64', requires, files });
  addWheel(project, 'native-2', { tag: 'cp314-cp314-manylinux_2_34_aarch64' });
  addWheel(project, 'native-3', { tag: 'cp314-cp314-musllinux_1_1_aarch64' });
  addWheel(project, 'arm-1');
  const bundle = await obtain(project, asking(ARM_HOST));
  expect(filesIn(bundle).filter((path) => !path.includes('dist-info'))).toEqual(['arm.py', 'n.py', 'n.so']);
  expect((await sourceOf(project).pinnedIdentity?.(project.options()))?.digest).toBe(bundle.digest);
  rmSync(project.path(LOCK));
  await obtain(project, asking('python 3.14.1 CPython cp314 aarch64 musl 1.2'));
  expect(await lockedIn(project)).toBe('native-3');
});

it('keeps the locked versions that still fit when an included file changes, without a host', SLOW, async () => {
  const project = projectWith('-r more/base.txt');
  project.write({ 'more/base.txt': 'a\nb' });
  for (const id of ['a-1', 'b-1']) addWheel(project, id);
  await obtain(project, asking(ARM_HOST));
  for (const id of ['a-2', 'b-2']) addWheel(project, id);
  addWheel(project, 'c-1', { requires: ['b>=2'] });
  project.write({ 'more/base.txt': 'a\nb\nc' });
  await expect(obtain(project, { offline: true })).rejects.toMatchObject({ code: 'BUNDLE_MISSING' });
  await obtain(project);
  expect([await lockedIn(project), project.notes.at(-2)]).toEqual(['a-1 b-2 c-1', expect.stringContaining('has changed')]);
});

it("never replaces a project's own package with one from elsewhere, even if only another package needs it", SLOW, async () => {
  const elsewhere = new Project();
  for (const id of ['own-9', 'inner-1', 'inner-9']) addWheel(elsewhere, id, { files: { 'public.py': '' } });
  vi.stubEnv('PIP_FIND_LINKS', elsewhere.path('wheels'));
  const pyproject = 'project.dependencies = ["own"]\ntool.uv.sources.inner.workspace = true';
  const project = new Project({ 'requirements.txt': '-e .', 'pyproject.toml': pyproject });
  addWheel(project, 'own-1', { requires: ['inner'] });
  await expect(obtain(project, asking(ARM_HOST))).rejects.toThrow('inner<0');
  addWheel(project, 'inner-1');
  const modulesOf = (bundle: Bundle) => filesIn(bundle).filter((path) => path.endsWith('.py'));
  expect(modulesOf(await obtain(project, asking(ARM_HOST)))).toEqual(['inner.py', 'own.py']);
  rmSync(project.cacheDir, { recursive: true });
  expect(modulesOf(await obtain(project))).toEqual(['inner.py', 'own.py']);
});

it('refuses a public package in the place of one that an extra index has', SLOW, async () => {
  const indexWith = (owner: string, ids: readonly string[]): string => {
    const index = new Project();
    for (const id of ids) addWheel(index, id, { files: { [`${owner}_${id.replace('-', '_')}.py`]: '' } });
    for (const name of new Set(ids.map((id) => id.split('-')[0] ?? ''))) {
      const links = ids.filter((id) => id.startsWith(name)).map((id) => `<a href="../wheels/${id}-py3-none-any.whl">${id}</a>`);
      index.write({ [`${name}/index.html`]: links.join('') });
    }
    return `file://${index.dir}`;
  };
  vi.stubEnv('PIP_NO_INDEX', undefined);
  vi.stubEnv('PIP_RETRIES', '1');
  const publicIndex = `--index-url ${indexWith('public', ['own-9', 'other-1'])}`;
  const requiring = (extra: string, packages: string): Promise<Bundle> =>
    obtain(new Project({ 'requirements.txt': `${publicIndex}\n--extra-index-url ${extra}\n${packages}` }), asking(ARM_HOST));
  const privateIndex = indexWith('private', ['own-1']);
  await expect(requiring(privateIndex, 'own')).rejects.toThrow('pip took own-9-py3-none-any.whl from elsewhere');
  await expect(requiring('http://127.0.0.1:1/simple', 'own')).rejects.toThrow('The index is unreachable');
  const modules = filesIn(await requiring(privateIndex, 'own==1\nother')).filter((path) => path.endsWith('.py'));
  expect(modules).toEqual(['private_own_1.py', 'public_other_1.py']);
});

it('works on another machine from the lock file or from a copied cache, and refuses a changed wheel', SLOW, async () => {
  const project = projectWith('--extra-index-url https://me:s3cret@127.0.0.1:1/simple\na\n./wheels/b-1-py3-none-any.whl');
  for (const id of ['a-1', 'b-1']) addWheel(project, id);
  const { digest } = await obtain(project, asking(ARM_HOST));
  expect(project.read(LOCK) + project.notes.join()).not.toMatch(/s3cret|127\.0\.0\.1|fams-ops-project.*sha256/);
  const other = new Project();
  cpSync(project.dir, other.dir, { recursive: true });
  expect((await obtain(other, { offline: true })).digest).toBe(digest);
  rmSync(other.cacheDir, { recursive: true });
  addWheel(other, 'a-2');
  expect(filesIn(await obtain(other))).toContain('a-1.dist-info/METADATA');
  rmSync(other.cacheDir, { recursive: true });
  addWheel(other, 'a-1', { files: { 'a.py': 'other' } });
  await expect(obtain(other)).rejects.toMatchObject({ code: 'BUNDLE_REFUSED' });
});

it.each([
  ['source', 'no wheel of source for Python 3.14 on aarch64 with glibc 2.28'],
  ['old', 'the cluster has PySpark 4.3.0'],
  ['escape', 'unsafe name'],
  ['-e ../other', '-e is not supported'],
  ['x @ git+https://me:s3cret@127.0.0.1/x.git', /^The requirement x.git is source code/],
  ['-r requirements.txt', 'includes itself'],
])('explains why it cannot install %s', SLOW, async (requirement, reason) => {
  const project = projectWith(requirement);
  project.write({ 'wheels/source-1.tar.gz': '' });
  addWheel(project, 'old-1', { requires: ['pyspark<4'] });
  addWheel(project, 'escape-1', { files: { '../x.py': '' } });
  await expect(obtain(project, asking(ARM_HOST))).rejects.toThrow(reason);
  expect(await lockedIn(project)).toBeUndefined();
});

it('names an unreachable index without its secrets', SLOW, async () => {
  vi.stubEnv('PIP_NO_INDEX', undefined);
  vi.stubEnv('PIP_EXTRA_INDEX_URL', undefined);
  vi.stubEnv('PIP_RETRIES', '1');
  const project = projectWith('--index-url http://me:s3cret@127.0.0.1:1/t0ken/simple\na');
  const failure = obtain(project, asking(ARM_HOST));
  await expect(failure).rejects.toThrow('The index is unreachable');
  await expect(failure).rejects.not.toThrow(/s3cret|t0ken/);
});

it('refuses a host whose Python is too old', async () => {
  await expect(obtain(projectWith('a'), asking('python 3.9.2 CPython cp39 x86_64 glibc 2.31'))).rejects.toMatchObject({
    code: 'HOST_UNFIT',
    message: 'n1: python3 is Python 3.9.2, but PySpark needs 3.11 or later',
  });
});
