// The jar of jobs/spark-4 is compiled against one release of Spark, uses its internal classes, and must run on all.
// @module-tag mvn
// @module-tag javac
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { extract } from 'tar';
import { beforeAll, expect, it } from 'vitest';
import { cacheDirectory } from '../../src/bundle/cache.js';
import { obtainJobsJar } from '../../src/bundle/jobs-jar.js';
import { obtainBundle } from '../../src/bundle/obtain.js';
import { sparkProduct } from '../../src/bundle/products/spark.js';
import { spark4Generation } from '../../src/features/streaming/spark/4/generation.js';

const TIMEOUT_MS = 900_000;
const LINKAGE = fileURLToPath(new URL('Linkage.java', import.meta.url));
const [OLDEST = '', ...LATER] = spark4Generation.releases;

/** The classes that the agent changes, and the places that it looks for in them. It ignores one that is gone. */
const TRANSFORMED = ['scheduler/cluster/StandaloneSchedulerBackend', 'deploy/worker/ExecutorRunner', 'network/TransportContext'];
const HOOKS = [
  'calls org/apache/spark/SparkContext.executorEnvs()Lscala/collection/mutable/HashMap;',
  ...['ProcessBuilder.command', 'ProcessBuilder.start', 'Process.getInputStream', 'Process.getErrorStream'].map(
    (name) => `calls java/lang/${name}()`,
  ),
  'declares org/apache/spark/network/TransportContext.initializePipeline(Lio/netty/channel/socket/SocketChannel;',
];

/** jsoup loads this adapter only if its optional dependency re2j is on the class path. */
const OPTIONAL_CLASSES = 'broken fams/shaded/jsoup/helper/Re2jRegex';

type Report = Readonly<Record<'broken' | 'overrides' | 'missingHooks', readonly string[]>>;

async function link(version: string, omittedJar?: string): Promise<Report> {
  const options = { offline: false, cacheDir: cacheDirectory(process.env), progress: () => undefined };
  const { path } = await obtainJobsJar(options, 'spark-4');
  const { archive } = await obtainBundle(sparkProduct, { version, bundle: 'auto', sha256: null }, options);
  const cwd = mkdtempSync(join(tmpdir(), 'fams-ops-linkage-'));
  try {
    await extract({ file: archive, cwd, strip: 2 });
    const classPath = ['.', path, ...readdirSync(cwd).filter((name) => name !== omittedJar)].join(':');
    const args = ['-XX:TieredStopAtLevel=1', '-cp', classPath, 'Linkage', path, ...TRANSFORMED.map((name) => `org/apache/spark/${name}`)];
    await execa('javac', ['-J-XX:TieredStopAtLevel=1', '-proc:none', '-cp', classPath, '-d', '.', LINKAGE], { cwd });
    const { stdout } = await execa('java', args, { cwd, lines: true });
    const linesWith = (start: string): readonly string[] => stdout.filter((line) => line.startsWith(start));
    return {
      broken: linesWith('broken ').filter((line) => !line.startsWith(OPTIONAL_CLASSES)),
      overrides: linesWith('overrides '),
      missingHooks: HOOKS.filter((hook) => linesWith(hook).length === 0),
    };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

let compiled: Report;
beforeAll(async () => {
  compiled = await link(OLDEST);
}, TIMEOUT_MS);

it(`links with Spark ${OLDEST}`, () => {
  expect(compiled).toMatchObject({ broken: [], missingHooks: [] });
  expect(compiled.overrides).toContainEqual(expect.stringContaining('DurableCheckpointFiles.renameTempFile'));
});

it.each(LATER)('links with Spark %s, and overrides the same methods', { timeout: TIMEOUT_MS }, async (version) => {
  expect(await link(version)).toEqual(compiled);
});

it('does not link without a jar that it uses', { timeout: TIMEOUT_MS }, async () => {
  const { broken } = await link(OLDEST, `spark-sql_2.13-${OLDEST}.jar`);
  expect(broken).toContainEqual(expect.stringContaining('fams/application/Query.class'));
});
