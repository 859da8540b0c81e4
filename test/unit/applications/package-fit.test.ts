import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { packageNotes } from '../../../src/features/applications/flows/package-notes.js';
import { declaredMismatchesOf, parseCoordinates, TABLE_FORMATS } from '../../../src/features/applications/model/package-fit.js';
import { clusterWith } from '../../support/applications/fixtures.js';
import { Project } from './software/project.js';

const { delta, iceberg } = TABLE_FORMATS;

it.each([
  ['org.apache.spark:spark-sql-kafka-0-10_2.12:3.5.1', '4.3.0', 'Spark 3.5.1 and Scala 2.12', 'Remove it', true],
  ['org.apache.spark:spark-avro_2.13:4.3.0', '4.1.4', 'Spark 4.3.0', 'spark-avro_2.13:4.1.4', true],
  ['org.apache.spark:spark-avro_2.13:3.5.1', '4.3.0', 'Spark 3.5.1', 'spark-avro_2.13:4.3.0', false],
  [delta, '4.3.0', 'Spark 4.1', 'Set spark.version: 4.1.4', false],
  [iceberg, '4.2.1', 'Spark 4.1', 'Set spark.version: 4.1.4', false],
  ['io.delta:delta-spark_2.12:3.2.0', '4.3.0', 'Spark 3.5 and Scala 2.12', `${delta}, and set spark.version: 4.1.4`, false],
  ['io.delta:delta-spark_2.13:3.3.2', '4.1.4', 'Spark 3.5', `${delta}.`, false],
  ['io.delta:delta-spark_2.13:4.0.0', '4.1.4', 'Spark 4.0', delta, false],
  ['io.delta:delta-spark_4.1_2.13:4.1.0', '4.1.4', 'Spark 4.1.0', delta, false],
  ['io.delta:delta-spark_2.13:4.4.1', '4.1.4', 'Spark 4.2', delta, false],
  ['org.apache.iceberg:iceberg-spark-runtime-3.5_2.12:1.6.1', '4.1.4', 'Spark 3.5 and Scala 2.12', iceberg, false],
  ['org.apache.hudi:hudi-spark4.0-bundle_2.13:1.1.0', '4.3.0', 'Spark 4.0', 'build for Spark 4.3', true],
  ['com.example:util_2.13:1.0', '1.3.1', 'Scala 2.13', 'Scala 2.10', false],
])('%s on Spark %s is for %s', (text, spark, builtFor, fix, mayWork) => {
  const [mismatch] = declaredMismatchesOf([text], spark);
  expect(mismatch?.problem).toContain(`${text} is built for ${builtFor},`);
  expect(mismatch?.fix).toContain(fix);
  expect(mismatch?.mayWork).toBe(mayWork);
});

it('says nothing of packages that fit, or that name no Spark', () => {
  const others = [
    'org.apache.spark:spark-avro_2.13:4.1.4',
    'org.mongodb.spark:mongo-spark-connector_2.13:10.5.0',
    'com.sparkjava:spark-core:2.9.4',
    'com.example:my-spark_2.13:3.5',
    'org.typelevel:cats-core_3:2.12.0',
  ];
  expect(declaredMismatchesOf([delta, iceberg, ...others], '4.1.4')).toEqual([]);
});

it('recommends what the manual has', () => {
  const page = readFileSync(new URL('../../../docs/spark.md', import.meta.url), 'utf8');
  for (const text of Object.values(TABLE_FORMATS)) expect(page).toContain(text);
});

it('launch names a dependency in the lock file, and the package that brings it', async () => {
  const packages = ['com.example:etl:1.0'];
  const jars = [...packages, 'io.delta:delta-spark_2.12:3.2.0'].map((text) => ({
    ...parseCoordinates(text),
    file: 'a.jar',
    sha256: '0'.repeat(64),
    bytes: 1,
  }));
  const project = new Project({ 'app-totals.packages.lock.json': JSON.stringify({ packages, spark: '4.3.0', jars }) });
  expect(await packageNotes({ ...clusterWith({ packages }), file: project.cluster.file })).toEqual([
    expect.stringMatching(/totals: the dependency io\.delta:delta-spark_2\.12:3\.2\.0 .* com\.example:etl:1\.0 /),
  ]);
});
