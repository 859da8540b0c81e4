// What submit decides from its flags, the hosts' Python and the inventory.
import { describe, expect, it } from 'vitest';
import { programOf, withFlagNames, type ProgramFlags } from '../../../../src/features/applications/flows/submit/job.js';
import { requirePython } from '../../../../src/features/applications/flows/submit/python.js';
import { pythonSettings, storageSettings } from '../../../../src/features/applications/flows/submit/settings.js';
import { parseHostPython } from '../../../../src/features/applications/live/software/host-python.js';
import type { SparkStorage } from '../../../../src/features/applications/model/settings.js';
import type { KafkaUser } from '../../../../src/model/cluster.js';
import { existingSubmitPrincipals, submitCertificateNameOf, submitPrincipalOf } from '../../../../src/model/queries/submit-principals.js';
import { resolvedFor } from '../../../support/fixtures/cluster.js';

const SCRIPT: ProgramFlags = { file: '/jobs/job.py', mainClass: null, requirements: null, packages: [], files: [], python: null };
const JAR: ProgramFlags = { ...SCRIPT, file: 'app.jar', mainClass: 'a.B' };

describe('the flags', () => {
  it('take lists with commas, as spark-submit does', () => {
    expect(programOf({ ...JAR, packages: ['a:b:1,c:d:2', 'e:f:3'] }).packages).toEqual(['a:b:1', 'c:d:2', 'e:f:3']);
  });

  it.each([
    [{ ...SCRIPT, mainClass: 'job' }, '--class does not apply'],
    [{ ...JAR, mainClass: null }, 'A jar needs --class'],
    [{ ...JAR, requirements: 'requirements.txt' }, '--requirements applies only to a Python script'],
    [{ ...JAR, packages: ['postgresql'] }, '--packages postgresql is not a Maven package'],
  ])('are refused as %j', (flags, message) => {
    expect(() => programOf(flags)).toThrow(message);
  });

  it('replace inventory keys in a remedy', () => {
    expect(withFlagNames('Correct the path in "files".')).toBe('Correct the path in --files.');
    expect(withFlagNames('Correct the path in "file".')).toBe('Correct the path of the script.');
  });
});

describe('Python', () => {
  const python = (version: string) => parseHostPython(`python ${version} CPython cp311 x86_64 glibc 2.36`);

  it.each([
    [parseHostPython('missing'), 'python3 on h2 is not installed'],
    [python('3.9.2'), 'PySpark needs 3.11 or later'],
    [python('3.12.1'), 'is Python 3.11 on h1, but 3.12 on h2'],
  ])('is refused on a worker with %j', (found, message) => {
    expect(() =>
      requirePython('python3', '4.3.0', [
        ['h1', python('3.11.2')],
        ['h2', found],
      ]),
    ).toThrow(message);
  });

  it('needs the Python of the selected release', () => {
    expect(() => requirePython('python3', '4.1.4', [['h1', python('3.10.12')]])).not.toThrow();
    expect(() => requirePython('python3', '4.3.0', [['h1', python('3.10.12')]])).toThrow('needs 3.11');
  });

  it('gets data files as URIs', () => {
    const job = { program: programOf(SCRIPT), dataFiles: ['a, b#.txt'] };
    const { properties } = pythonSettings(job, new Map([['code', { directory: 'job.code' }]]), '/run');
    expect(properties['spark.files']).toBe('file:///run/job.code/a%2C%20b%23.txt');
  });
});

describe('S3 storage', () => {
  const sparkStorage: SparkStorage = {
    kind: 's3',
    url: 's3a://lake/jobs',
    endpoint: null,
    region: 'r',
    accessKeyEnv: 'ID',
    secretKeyEnv: 'KEY',
  };
  const cluster = { ...resolvedFor({ hosts: ['10.0.0.1'] }).cluster, sparkStorage };

  it('is the default file system, and its credentials are secret', () => {
    const { properties, secretProperties } = storageSettings(cluster, { ID: 'my-id', KEY: 'my-key' });
    expect(properties).toMatchObject({ 'spark.hadoop.fs.defaultFS': 's3a://lake', 'spark.sql.warehouse.dir': 's3a://lake/jobs/warehouse' });
    expect(JSON.stringify(properties)).not.toContain('my-');
    expect(secretProperties['spark.hadoop.fs.s3a.bucket.lake.secret.key']).toBe('my-key');
  });

  it('needs both variables', () => {
    expect(() => storageSettings(cluster, { ID: 'my-id' })).toThrow('spark.storage needs KEY');
  });
});

describe("the principal of a user's jobs", () => {
  const user = (name: string): KafkaUser => ({ name, read: ['orders'], write: [], manage: [], groups: [], transactions: [] });

  it('fits a common name, and differs for similar users', () => {
    expect(submitCertificateNameOf('x'.repeat(200)).length).toBeLessThanOrEqual(64);
    expect(submitCertificateNameOf('a.b')).not.toBe(submitCertificateNameOf('a_b'));
  });

  it('is managed once it exists, and loses its access when the user leaves', () => {
    const managedUsers = ['etl', ...['etl', 'left'].map((name) => submitPrincipalOf(user(name)).name)];
    const wanted = existingSubmitPrincipals([user('etl'), user('idle')], { credentials: [], acls: [], otherAcls: [], managedUsers });
    expect(wanted.map(({ name, read }) => [name, read])).toEqual([
      [managedUsers[1], ['orders']],
      [managedUsers[2], []],
    ]);
  });
});
