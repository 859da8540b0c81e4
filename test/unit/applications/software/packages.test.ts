// Resolving and locking the Maven packages of an application, and fetching the S3 client, with the real Maven.
// @module-tag mvn
import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Program } from '../../../../src/features/applications/model/settings.js';
import type { Bundle } from '../../../../src/bundle/obtain.js';
import { filesIn, Project } from './project.js';

const SLOW = { timeout: 300_000 };
const AVRO = 'org.apache.spark:spark-avro_2.13:4.3.0';

const obtain = (project: Project, program: Partial<Program>, offline = false): Promise<Bundle> =>
  project.source('app-a.packages', program).obtain(project.options({ offline }));

it('leaves out what Spark provides, and resolves a changed list again', SLOW, async () => {
  const project = new Project();
  expect(filesIn(await obtain(project, { packages: [AVRO] }))).toEqual(['org.apache.spark.spark-avro_2.13-4.3.0.jar']);
  const program = { packages: [AVRO, 'org.postgresql:postgresql:42.7.4'] };
  await expect(obtain(project, program, true)).rejects.toMatchObject({ code: 'BUNDLE_MISSING' });
  const bundle = await obtain(project, program);
  expect([filesIn(bundle).length, project.notes.at(-2)]).toEqual([2, expect.stringContaining('The packages have changed')]);
  expect(await obtain(project, program, true)).toEqual(bundle);
  rmSync(project.cacheDir, { recursive: true });
  expect(await obtain(project, program)).toEqual(bundle);
});

it('leaves out nothing for a plain JVM program', SLOW, async () => {
  const bundle = await obtain(new Project(), { kind: 'java', packages: ['org.apache.kafka:kafka-streams:4.4.0'] });
  expect(filesIn(bundle).join(' ')).toMatch(/kafka-clients-4\.4\.0.*kafka-streams-4\.4\.0.*rocksdbjni.*slf4j-api/);
});

it('names a package that does not exist', SLOW, async () => {
  await expect(obtain(new Project(), { packages: ['org.postgresql:postgresql:0.0.404'] })).rejects.toThrow(
    /postgresql.*0\.0\.404 is not in the Maven repository/,
  );
});

it('fetches the S3 client with the digest of its lock file', SLOW, async () => {
  const project = new Project();
  const sparkStorage = { kind: 's3', url: 's3a://b', endpoint: null, region: 'r', accessKeyEnv: 'A', secretKeyEnv: 'S' } as const;
  const source = project.source('spark-s3', {}, { ...project.cluster, sparkStorage });
  const bundle = await source.obtain(project.options());
  expect([filesIn(bundle).length, bundle.digest]).toEqual([46, (await source.pinnedIdentity?.(project.options()))?.digest]);
});
