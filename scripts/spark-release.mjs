// npm run spark-release -- VERSION: adds a Spark 4 release to fams-ops. Writes the lock files of Spark, its S3 client and PySpark, and lists
// the release. Needs Maven and pip. An existing lock file is kept, because changing it would restart the clusters that use it.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compare } from 'semver';
import { extract } from 'tar';
import { cacheDirectory, withTempDirectory } from '../dist/bundle/cache.js';
import { resolveArtifacts } from '../dist/bundle/maven/resolve-artifacts.js';
import { runPipDownload } from '../dist/bundle/pip/pip.js';

const RELEASES = 'src/features/streaming/spark/4/releases.json';
const MODULES = ['core', 'sql', 'streaming', 'streaming-kafka-0-10', 'sql-kafka-0-10'];

const root = fileURLToPath(new URL('..', import.meta.url));
const [version = ''] = process.argv.slice(2);
if (!/^4\.\d+\.\d+$/.test(version)) throw new Error('usage: npm run spark-release -- 4.MINOR.PATCH');

const progress = (text) => process.stderr.write(`${text}\n`);
const options = { cacheDir: cacheDirectory(process.env), progress, purpose: `resolve Spark ${version}`, workaround: '' };
const lockPathOf = (product, release) => `templates/bundle/${product}/${product}-${release}.lock.json`;
const readJson = async (path) => JSON.parse(await readFile(join(root, path), 'utf8'));
const sparkModule = (name) => ({ group: 'org.apache.spark', artifact: `spark-${name}_2.13`, version });
const nameOf = ({ group, artifact }) => `${group}:${artifact}`;

async function writeJson(path, value) {
  await writeFile(join(root, path), `${JSON.stringify(value, null, 2)}\n`);
  progress(`Wrote ${path}`);
}

async function ensureLock(product, create) {
  const path = lockPathOf(product, version);
  if (!existsSync(join(root, path))) await writeJson(path, { version, ...(await create()) });
  const lock = await readJson(path);
  for (const { file, license } of lock.jars ?? []) if (license === undefined) progress(`Add the licence of ${file} to ${path}`);
  return lock;
}

// The newest release supplies the Maven plugin, the licences and the AWS SDK.
const releases = await readJson(RELEASES);
const [base, baseS3] = await Promise.all(['spark', 'spark-s3'].map((product) => readJson(lockPathOf(product, releases.at(-1).version))));

async function resolve(artifacts, excluded) {
  const request = { artifacts, excluded, plugin: base.plugin };
  const jars = await withTempDirectory(options.cacheDir, (dir) => resolveArtifacts(request, dir, options));
  return jars
    .filter(({ classifier = '' }) => !/^(osx|windows)-/.test(classifier))
    .map((jar) => ({ ...jar, license: [...base.jars, ...baseS3.jars].find((known) => nameOf(known) === nameOf(jar))?.license }))
    .toSorted((a, b) => (`${a.group} ${a.file}` < `${b.group} ${b.file}` ? -1 : 1));
}

async function resolveS3({ jars: provided }) {
  const hadoop = provided.find(({ artifact }) => artifact === 'hadoop-client-api');
  const excluded = ['software.amazon.awssdk:*', ...provided.map(nameOf)];
  const own = [
    ...(await resolve([{ ...hadoop, artifact: 'hadoop-aws' }], excluded)),
    ...(await resolve([sparkModule('hadoop-cloud')], ['*:*'])),
  ];
  const sdk = baseS3.jars.filter((jar) => ![...own, ...provided].map(nameOf).includes(nameOf(jar)));
  return { jars: [...own, ...sdk].toSorted((a, b) => (a.artifact < b.artifact ? -1 : 1)) };
}

async function inspectPyspark(dir) {
  const top = `pyspark-${version}`;
  const saveAs = join(dir, `${top}.tar.gz`);
  const args = ['--no-deps', '--no-cache-dir', '--no-binary=pyspark', '--ignore-requires-python', '-d', dir, `pyspark==${version}`];
  const failure = await runPipDownload({ args, purpose: `download PySpark ${version}`, tempDir: dir, settings: { saveAs } }, options);
  if (failure !== null) throw failure.error;
  await extract({ file: saveAs, cwd: dir }, [`${top}/lib`, `${top}/PKG-INFO`]);
  const pin = async (path) => {
    const content = await readFile(join(dir, path));
    return { sha256: createHash('sha256').update(content).digest('hex'), bytes: content.length };
  };
  const names = await readdir(join(dir, top, 'lib'));
  const files = ['py4j', 'pyspark'].map(async (name) => {
    const from = `${top}/lib/${names.find((one) => one.startsWith(name) && one.endsWith('.zip'))}`;
    return { file: `${name}.zip`, from, ...(await pin(from)) };
  });
  const [, minPython] = /^Requires-Python: >=([\d.]+)$/m.exec(await readFile(join(dir, top, 'PKG-INFO'), 'utf8'));
  return { minPython, archive: { file: `${top}.tar.gz`, ...(await pin(`${top}.tar.gz`)) }, files: await Promise.all(files) };
}

const spark = await ensureLock('spark', async () => ({ plugin: base.plugin, jars: await resolve(MODULES.map(sparkModule), []) }));
await ensureLock('spark-s3', () => resolveS3(spark));
const { minPython, ...pyspark } = await withTempDirectory(options.cacheDir, inspectPyspark);
await ensureLock('pyspark', () => pyspark);
await writeJson(
  RELEASES,
  [
    ...releases.filter((release) => release.version !== version),
    { ...releases.find((release) => release.version === version), version, minPython },
  ].toSorted((a, b) => compare(a.version, b.version)),
);
progress('Now run "npm run schema" and "npm run test:full".');
