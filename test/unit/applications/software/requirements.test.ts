// What pip is asked for, from a requirements file or a pyproject.toml.
import { expect, it } from 'vitest';
import { readRequirements } from '../../../../src/features/applications/live/software/requirements.js';
import { Project, type Files } from './project.js';

/** Reads the first file. */
const packagesOf = (files: Files, hasPyspark = true): readonly string[] =>
  readRequirements(new Project(files).path(Object.keys(files)[0] ?? ''), hasPyspark).packages;
const PYPROJECT = {
  'pyproject.toml': '[project]\ndependencies = ["a>=1", "pyspark==3.5"]\noptional-dependencies = { s3 = ["b"], dev = ["c"] }',
};
const FROM_GIT = { 'pyproject.toml': 'project.dependencies = ["my-a"]\ntool.uv.sources.my-a.git = "https://example.com/a"' };
const withTool = (line: string): Files => ({ 'pyproject.toml': `project.dependencies = ["my-a"]\ntool.${line}` });
const OWN_EXTRAS = {
  'pyproject.toml': `[project]
name = "My_Shop"
optional-dependencies = { all = ["my-shop[s3,all]", "my-shop[my-db]; os_name == 'nt'"], s3 = ["b"], my_db = ["c; python_version > '3'"] }`,
};

it.each<[Files, readonly string[]]>([
  [PYPROJECT, ['a>=1']],
  [{ 'r.txt': '-e .[s3]\nd', ...PYPROJECT }, ['a>=1', 'b', 'd']],
  [{ 'requirements/base.txt': '.', ...PYPROJECT }, ['a>=1']],
  [{ 'r.txt': '-e .\na==1 --hash=sha256:0', ...PYPROJECT }, ['a==1 --hash=sha256:0']],
  [{ 'r.txt': '-e .\nd', 'setup.py': 'setup(install_requires=read("r.txt"))' }, ['d']],
  [{ 'pyproject.toml': 'tool.setuptools.dynamic.dependencies.file = ["r.txt"]', 'r.txt': 'd' }, ['d']],
  [{ 'r.txt': 'PySpark[sql,ml]==3.5\npandas==3.0\npy4j' }, ['pyarrow>=18', 'numpy', 'pandas==3.0']],
  [{ ...FROM_GIT, 'wheels/my_a-1-py3-none-any.whl': '' }, ['./wheels/my_a-1-py3-none-any.whl']],
  [{ ...withTool('poetry.dependencies.my_a.path = "../a"'), 'wheels/my_a-1-py3-none-any.whl': '' }, ['./wheels/my_a-1-py3-none-any.whl']],
  [withTool('uv.index-url = "https://pypi.org/simple"'), ['my-a']],
  [{ 'pyproject.toml': 'tool.poetry.dependencies.a.url = "https://example.com/a-1.whl"' }, ['a @ https://example.com/a-1.whl']],
  [{ 'pyproject.toml': 'project.dependencies = []\ntool.poetry.dependencies.a = "1"' }, ['a==1']],
  [{ 'r.txt': '-e .[all]', ...OWN_EXTRAS }, ['b', "c ; (python_version > '3') and (os_name == 'nt')"]],
])('reads %j', (files, expected) => {
  expect(packagesOf(files)).toEqual(expected);
});

it("keeps uv's constraints, and has the same fingerprint in every checkout", () => {
  const files = { ...withTool('uv.constraint-dependencies = ["b<2"]'), 'wheels/c-1-py3-none-any.whl': '' };
  const [one, other] = [files, files].map((same) => readRequirements(new Project(same).path('pyproject.toml'), false));
  expect(one?.constraints).toEqual(['b<2', expect.stringMatching(/^c @ file:.*\/wheels\/c-1-py3-none-any.whl$/)]);
  expect(one?.fingerprint).toBe(other?.fingerprint);
});

it('provides no PySpark to a plain program', () => {
  expect(packagesOf({ 'r.txt': 'pyspark\npy4j' }, false)).toEqual(['pyspark', 'py4j']);
});

it.each([
  ['"^1.2.3"', 'a>=1.2.3,<2'],
  ['"^0.2.3"', 'a>=0.2.3,<0.3'],
  ['"^0.0"', 'a>=0.0,<0.1'],
  ['"~1.2.3"', 'a>=1.2.3,<1.3'],
  ['"~1"', 'a>=1,<2'],
  ['"1.*"', 'a==1.*'],
  ['"*"', 'a'],
  ['">= 1, < 3"', 'a>=1,<3'],
  ['[{ version = "~=1.2", extras = ["x"], python = "<3.12" }]', 'a[x]~=1.2 ; (python_version < "3.12")'],
  ['{ version = "1", optional = true }', ''],
])("translates Poetry's %s", (value, expected) => {
  expect(packagesOf({ 'pyproject.toml': `[tool.poetry.dependencies]\npython = "^3.9"\na = ${value}` }).join()).toBe(expected);
});

it.each<[Files, string]>([
  [{ 'pyproject.toml': '[project' }, 'Cannot read the dependencies'],
  [{ 'pyproject.toml': 'project.dependencies = "a"' }, 'project.dependencies has the wrong type'],
  [{ 'pyproject.toml': '[tool.black]' }, 'neither project.dependencies'],
  [{ 'pyproject.toml': 'project.dependencies = ["a"]\n[[tool.uv.index]]\nurl = "https://example.com"' }, 'names a package index'],
  ...['uv.index-url', 'uv.pip.index-url'].map((key): [Files, string] => [
    withTool(`${key} = "https://example.com"`),
    'names a package index',
  ]),
  ...['uv.extra-index-url', 'uv.find-links'].map((key): [Files, string] => [
    withTool(`${key} = ["https://example.com"]`),
    'names a package index',
  ]),
  ...['pdm.source', 'rye.sources'].map((key): [Files, string] => [
    withTool(`${key} = [{ url = "https://example.com" }]`),
    'names a package index',
  ]),
  [{ ...PYPROJECT, 'uv.toml': 'index-url = "https://example.com"' }, 'names a package index'],
  [FROM_GIT, 'my-a is source code'],
  [withTool('poetry.dependencies.my-a.git = "https://example.com/a"'), 'my-a is source code'],
  [withTool('poetry.dependencies.My_A = [{ path = "../a" }]'), 'my-a is source code'],
  [withTool('uv.override-dependencies = ["my-a @ git+https://example.com/a"]'), 'my-a is source code'],
  [
    { 'etl/pyproject.toml': 'project.dependencies = ["my-a"]', ...withTool('uv = { workspace = {}, sources.my-a.workspace = true }') },
    'my-a is source code',
  ],
  [{ ...PYPROJECT, 'wheels/a-1-py3-none-any.whl': '', 'wheels/a-2-py3-none-any.whl': '' }, 'several versions of a'],
  [{ 'r.txt': '-e .', 'setup.py': 'setup(install_requires=["a"])' }, 'install_requires of setup.py'],
  [{ Pipfile: '' }, 'neither a requirements file'],
])('refuses %j', (files, reason) => {
  expect(() => packagesOf(files)).toThrow(reason);
});
