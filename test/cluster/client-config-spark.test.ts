// Runs the manual's script with a Spark that fams-ops did not start, and the options from `client-config --format spark`.
// @module-tag mvn
// @module-tag openssl
// @module-tag linux
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { programOf } from '../../src/features/applications/flows/submit/job.js';
import { programSoftware } from '../../src/features/applications/live/software/sources.js';
import { cacheDirectory } from '../../src/bundle/cache.js';
import { loadInventory } from '../../src/inventory/load.js';
import { softwareSourcesOf } from '../../src/registry/software.js';
import { LocalCluster } from '../support/bed/local-cluster.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { CLIENT_SECRET, IdentityProvider } from '../support/clients/identity-provider.js';
import { cacheSoftware } from '../support/clients/kafka-jars.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';
import { manualBlocks } from '../support/manual/manual-page.js';

const TIMEOUT_MS = 900_000;
const USERS = [{ name: 'shop' }, { name: 'erp', certificate: true }, { name: 'billing', oauth: true }];

/** One JVM for all logins. Each adds a record, and the manual's script counts them. */
const EACH_LOGIN = `import json, os, runpy, sys
from pyspark.sql import SparkSession
files, sys.argv[1:] = sys.argv[1:], ["orders"]
for file in files:
    os.environ["FAMS_OPS_KAFKA_OPTIONS"] = file
    row = SparkSession.builder.getOrCreate().sql("SELECT 'a' AS value, 'orders' AS topic")
    row.write.format("kafka").options(**json.load(open(file))).save()
    runpy.run_path("export.py")
`;

const local = new LocalCluster();
const { sandbox } = local;
const provider = new IdentityProvider(new CompanyCa(join(sandbox.dir, 'pki')), ['billing']);
const clientConfig = (code: number, ...args: readonly string[]) => local.exitWith(code, 'client-config', '--format', 'spark', ...args);

function writeInventory(settings: object): void {
  const kafka = { version: KAFKA_4.kafka.version, ...local.broker };
  const topics = [{ name: 'orders', partitions: 1 }];
  sandbox.write(local.inventory, stringify({ cluster: 'fams', ...local.settings, hosts: [local.address], kafka, topics, ...settings }));
}

beforeAll(async () => {
  await provider.start();
  const users = USERS.map((user) => ({ ...user, read: ['orders'], write: ['orders'], groups: ['reports'] }));
  writeInventory({ access: 'both', users, oauth: { issuer: provider.issuer, audience: 'kafka', ca: 'pki/root.crt' } });
  const { cluster } = await loadInventory(join(sandbox.dir, local.inventory));
  const program = programOf({ file: 'export.py', mainClass: null, requirements: null, packages: [], files: [], python: null });
  const sources = [...softwareSourcesOf(cluster), ...programSoftware('export', program, cluster, local.address)];
  await cacheSoftware(sources.filter(({ release }) => ['kafka', 'fams-oauth'].includes(release.name)));
  for (const source of sources.filter(({ release }) => ['spark', 'pyspark'].includes(release.name))) {
    const { archive } = await source.obtain({ offline: false, cacheDir: cacheDirectory(process.env), progress: () => undefined });
    await local.command(['tar', '-xzf', archive, '--strip-components=1']);
  }
  await local.exitWith(0, 'provision');
}, TIMEOUT_MS);
afterAll(() => Promise.all([provider.stop(), local.remove()]));

it('works with a password, a certificate, a token and no login', { timeout: TIMEOUT_MS }, async () => {
  await clientConfig(2);
  for (const { name } of USERS) await clientConfig(0, '--user', name);
  await clientConfig(0, '--user', 'shop', '--keep-password');
  const template = readFileSync(join(sandbox.dir, 'billing.spark.json'), 'utf8');
  sandbox.write('billing.spark.json', template.replace('CLIENT_ID', 'billing').replace('CLIENT_SECRET', CLIENT_SECRET));
  // With `access: both`, the broker already has the listener of an open cluster.
  writeInventory({ access: 'open' });
  await clientConfig(0);

  sandbox.write('export.py', manualBlocks('spark.md', 'python')[0] ?? '');
  sandbox.write('each.py', EACH_LOGIN);
  const java = [
    'java',
    '-XX:TieredStopAtLevel=1',
    '--add-opens=java.base/sun.nio.ch=ALL-UNNAMED',
    '-Dspark.ui.enabled=false',
    '-cp',
    'jars/*',
  ];
  const files = [...USERS.map(({ name }) => name), 'fams'].map((name) => `${name}.spark.json`);
  const env = { PYTHONPATH: 'pyspark.zip:py4j.zip', SPARK_HOME: sandbox.dir, SPARK_LOCAL_IP: '127.0.0.1' };
  const output = await local.command([...java, 'org.apache.spark.deploy.SparkSubmit', '--master', 'local[1]', 'each.py', ...files], env);
  expect(output.match(/^\d+$/gm)).toEqual(['1', '2', '3', '4']);
});
