// What `launch` says about code that will not work as its author expects.
import { expect, it } from 'vitest';
import { withCodeWarnings } from '../../../../src/features/applications/flows/code-warnings.js';
import { reviewCode } from '../../../../src/features/applications/live/software/code-warnings.js';
import { applicationsOf } from '../../../../src/features/applications/model/settings.js';
import { componentTierFilter, filterComponents } from '../../../../src/plan/component-filter.js';
import { planLaunch } from '../../../../src/plan/plan.js';
import { resolveClusterFromInventory } from '../../../../src/run/assumed.js';
import { clusterWith, HOSTS } from '../../../support/applications/fixtures.js';
import { freshHost } from '../../../support/fixtures/facts.js';
import { Project, type Files } from './project.js';

async function warningsOf(files: Files, file: string, keys: object = {}): Promise<readonly string[]> {
  const project = new Project(files);
  const cluster = { ...clusterWith({ file: project.path(file), ...keys }), file: project.cluster.file };
  const sparkStorage = { kind: 'directory', url: 'file:/s', directory: '/s' } as const;
  const reviews = await Promise.all(applicationsOf(cluster).map((one) => reviewCode(one, { ...cluster, sparkStorage })));
  return reviews.flatMap(({ faults, warnings }) => [...faults, ...warnings]);
}
const ofScript = (code: string, keys?: object): Promise<readonly string[]> =>
  warningsOf({ 'a.py': `import pyspark\n${code}` }, 'a.py', keys);
const JDBC = { packages: ['org.postgresql:postgresql:42.7.4'] };

it.each([
  ['b.config("spark.jars.packages",\n "org.postgresql:postgresql:42.1.0")', 'org.postgresql:postgresql:42.1.0 in "packages"', JDBC],
  ["conf = {'spark.jars.packages': names}", 'the libraries in "packages"', JDBC],
  ['b.config("spark.jars", "/opt/postgresql-42.1.jar")', 'postgresql-42.1.jar in "jars"', JDBC],
  ['os.environ["PYSPARK_SUBMIT_ARGS"] = "--packages org.postgresql:postgresql:42.1 pyspark-shell"', 'sets PYSPARK_SUBMIT_ARGS', JDBC],
  ['os.environ["PYSPARK_SUBMIT_ARGS"] = "--conf spark.a=1"', '"config"', { config: { 'spark.a': 1 } }],
  ['b.config("spark.driver.memory", "4G")', '"memory: 4g"', { memory: '4096m' }],
  ['configure_spark_with_delta_pip(b)', '"packages"', { packages: ['io.delta:delta-spark_4.3_2.13:4.4.1'] }],
])('warns of %s until the inventory has it', async (code, advice, keys) => {
  expect(await ofScript(code)).toEqual([expect.stringContaining(advice)]);
  expect(await ofScript(code, keys)).toEqual([]);
});

it.each([
  'b.config("spark.jars.packages", "org.apache.spark:spark-sql-kafka-0-10_2.12:3.5.0").option("url", "jdbc:postgresql://db:5432/x")',
  'b.config("spark.jars.packages", f"org.apache.spark:spark-sql-kafka-0-10_{scala}:{version}")',
  '# b.master("local")\n"""b.master("local")"""',
  'conf.get("spark.jars", "")',
])('accepts %s', async (code) => {
  expect(await ofScript(code)).toEqual([]);
});

it('reads the imported modules of a project, but not its tests', async () => {
  const local = 'SparkSession.builder.master("local[*]")';
  const files = { 'src/p/job.py': 'from . import a', 'src/p/a.py': 'import p.b', 'src/p/b.py': local, 'tests/conftest.py': local };
  expect(await warningsOf(files, '.', { module: 'p.job' })).toEqual([expect.stringMatching(/^src\/p\/b.py .*bypasses/)]);
});

it.each(['from pkg.utils import f', 'from ..utils import f'])('gives the keys for a script with "%s"', async (code) => {
  const files = { 'src/pkg/jobs/main.py': code, 'src/pkg/utils.py': '' };
  expect(await warningsOf(files, 'src/pkg/jobs/main.py')).toEqual([expect.stringContaining('"file: src" and "module: pkg.jobs.main"')]);
});

it('advises type: python for a script without Spark', async () => {
  expect(await warningsOf({ 'a.py': 'import kafka' }, 'a.py')).toEqual([expect.stringContaining('"type: python"')]);
  expect(await warningsOf({ 'a.py': 'import kafka' }, 'a.py', { type: 'python' })).toEqual([]);
});

it('advises installing the dependencies of a package.json', async () => {
  const files = { 'package.json': '{"dependencies":{"kafkajs":"2"}}' };
  const keys = { type: 'command', command: ['node', '.'] };
  expect(await warningsOf(files, '.', keys)).toEqual([expect.stringMatching(/lacks kafkajs.*npm install/)]);
  expect(await warningsOf({ ...files, 'node_modules/kafkajs/index.js': '' }, '.', keys)).toEqual([]);
});

it('names the tables that are not uploaded, and a checkpoint that is', async () => {
  const files = { 'job.py': 'import pyspark, p', 'p/__init__.py': '', 'p/c/metadata': '', 'p/c/offsets/0': '', 'a/_delta_log/0.json': '' };
  expect(await warningsOf(files, '.', { module: 'job' })).toEqual([expect.stringMatching(/^the table a is not uploaded/)]);
  expect(await warningsOf(files, 'job.py')).toEqual([expect.stringMatching(/^p\/c is a checkpoint/)]);
});

it('warns that SparkFiles has no file, unless the code or the inventory adds one', async () => {
  const code = 'open(SparkFiles.get("a.json"))';
  expect(await ofScript(code)).toEqual([expect.stringContaining('spark.files')]);
  expect(await ofScript(code, { config: { 'spark.files': 'a.json' } })).toEqual([]);
  expect(await ofScript(`sc.addFile("a.json")\n${code}`)).toEqual([]);
});

it('has the warnings among the notes too, which a plan prints', async () => {
  const project = new Project({ 'a.py': 'b.config("spark.driver.memory", "4G")' });
  const resolved = resolveClusterFromInventory(clusterWith({ file: project.path('a.py') }));
  const facts = new Map(HOSTS.map((host) => [host, freshHost(host)]));
  const planned = planLaunch(filterComponents(resolved, componentTierFilter(resolved.specs, 'streaming')), facts);
  const { notes, warnings } = await withCodeWarnings({ stages: planned.stages, notes: [], refusals: [] }, { resolved, facts });
  expect(warnings).toEqual([expect.stringContaining('"memory: 4g"')]);
  expect(notes).toEqual(warnings);
});
