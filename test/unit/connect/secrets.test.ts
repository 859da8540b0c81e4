// Secrets of connectors: those in plain text are recognised and hidden, and a local file reaches every worker.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { formatConfigDiff } from '../../../src/features/connect/model/connector-config.js';
import { hideSecretProperties, looksLikeSecret, withoutSecretsInTraces } from '../../../src/features/connect/model/plain-secrets.js';
import { readSecretFileChecksums } from '../../../src/features/connect/flows/secret-files.js';
import { secretValuesOf } from '../../../src/run/secrets.js';
import { clusterWith, otherSource, textWith } from '../../support/connect/connect-inventory.js';
import { connectorNamed } from '../../support/connect/connect-model.js';
import { warningsOf } from '../inventory/read.js';
import { planConnectors } from '../../../src/features/connect/plan/connectors.js';
import { validationError } from '../../../src/features/connect/plan/config-errors.js';

it.each([
  ['value.converter.basic.auth.user.info', 'bob:hunter2'],
  ['gcs.credentials.json', '{}'],
  ['anything', '{"type": "service_account", "private_key": "x"}'],
  ['anything', '-----BEGIN RSA PRIVATE KEY-----\nMII'],
  ['azblob.account.key', 'aGVsbG8='],
  ['snowflake.private.key.passphrase', 'hunter2'],
  ['camel.kamelet.source.accessToken', 'hunter2'],
  ['connection', 'Endpoint=sb://x/;SharedAccessKeyName=a;SharedAccessKey=hunter2'],
  ['url', 'jdbc:oracle:thin:scott/hunter2@db.test:1521/shop'],
  ['url', 'https://api.test/?api_key=hunter2'],
  ['redis.uri', 'redis://:hunter2@db.test'],
  ['headers', 'Accept:text/plain|Authorization: Bearer hunter2'],
])('takes %s=%s for a secret', (key, value) => {
  expect(looksLikeSecret(key, value)).toBe(true);
});

it.each([
  ['keyfile', '/etc/keys/service-account.json'],
  ['keyfile', '${secretfile:a@keyfile@1.json}'],
  ['basic.auth.credentials.source', 'USER_INFO'],
  ['aws.credentials', 'com.example.DefaultCredentialsProvider'],
  ['use.default.credentials', 'true'],
  ['primary.key.mode', 'record_key'],
  ['key.converter', 'org.apache.kafka.connect.json.JsonConverter'],
  ['headers', 'Authorization: Bearer ${secret:a@token@1}'],
  ['url', 'jdbc:oracle:thin:@db.test:1521/shop'],
])('takes %s=%s for no secret', (key, value) => {
  expect(looksLikeSecret(key, value)).toBe(false);
});

it('keeps a plain secret out of diffs, validation errors and diagnostic archives', () => {
  const config = { 'basic.auth.user.info': 'bob:hunter2' };
  const rejected = { errors: [{ key: null, message: 'Invalid value bob:hunter2' }], knownKeys: [] };
  expect(formatConfigDiff({}, config)).toBe('+basic.auth.user.info=[hidden]');
  expect(hideSecretProperties(' a=1\n+key.converter.token=hunter2')).toBe(' a=1\n+key.converter.token=[hidden]');
  expect(validationError(connectorNamed('a', { config }), rejected, '')?.problems[0]?.message).toBe('Invalid value [hidden]');
  const ofWorkers = { connect: { config: { 'value.converter.basic.auth.user.info': 'amy:hunter3' } } };
  expect(secretValuesOf(clusterWith([otherSource('a', config)], ofWorkers), {})).toEqual(['bob:hunter2', 'amy:hunter3']);
  expect(warningsOf(textWith([], ofWorkers)).join()).toContain('looks like a secret');
});

it('keeps a plain secret out of the errors of tasks', () => {
  const failed = { state: 'FAILED', worker: null, trace: 'Rejected bob:hunter2' };
  const connector = {
    name: 'a',
    type: 'sink',
    config: { 'basic.auth.user.info': 'bob:hunter2' },
    ...failed,
    tasks: [{ id: 0, ...failed }],
  };
  const [hidden] = withoutSecretsInTraces({ connectors: [connector], activity: new Map() }).connectors;
  expect([hidden?.trace, hidden?.tasks[0]?.trace]).toEqual(['Rejected [hidden]', 'Rejected [hidden]']);
});

describe('a secret file', () => {
  const withFile = (path: string): ReturnType<typeof clusterWith> => clusterWith([otherSource('a', {}, { secretFiles: { key: path } })]);
  const plan = (checksum: string | null, ...ofWorkers: readonly Record<string, string>[]): ReturnType<typeof planConnectors> =>
    planConnectors({
      cluster: withFile('/keys/client.p12'),
      deployed: [],
      workers: new Map(ofWorkers.map((files, i) => [`w${i}`, { secrets: new Map(Object.entries(files)), certificates: [] }])),
      localFiles: new Map(checksum === null ? [] : [['/keys/client.p12', checksum]]),
      host: 'w0',
      env: {},
      toRemove: [],
    });

  it('keeps its extension, and gets a new version when it changes', () => {
    const { secrets, connectors } = plan('new', { 'a@key@1.p12': 'old' });
    expect(secrets.actions).toMatchObject([{ file: 'a@key@2.p12', source: { path: '/keys/client.p12' } }]);
    expect(connectors.actions).toMatchObject([{ config: { key: '${secretfile:a@key@2.p12}' }, unusedSecrets: ['a@key@1.p12'] }]);
    expect(plan('old', { 'a@key@1.p12': 'old' }).secrets.actions).toEqual([]);
  });

  it('is copied from another worker, with a note, if the local machine lacks it', () => {
    const { secrets, notes } = plan(null, { 'a@key@1.p12': 'old' }, {});
    expect(secrets.actions).toMatchObject([{ host: 'w1', source: { host: 'w0' } }]);
    expect(notes.join()).toContain('because /keys/client.p12 does not exist');
  });

  it('moves from a former worker to the new one, and is removed there afterwards', () => {
    const { secrets, cleanup } = planConnectors({
      cluster: withFile('/keys/client.p12'),
      deployed: null,
      workers: new Map([['new', { secrets: new Map(), certificates: [] }]]),
      formerWorkers: new Map([['old', { secrets: new Map([['a@key@1.p12', 'x']]), certificates: ['a', 'undeclared'] }]]),
      host: 'new',
      env: {},
      toRemove: [],
    });
    expect(secrets.actions).toMatchObject([{ host: 'new', source: { host: 'old' } }]);
    expect(cleanup.actions).toMatchObject([{ host: 'old', name: 'a', secrets: ['a@key@1.p12'] }]);
  });

  it('is not replaced by the value that a variable had for the same key', () => {
    expect(plan(null, { 'a@key@1': 'value' }).blockers[0]?.message).toContain('The file /keys/client.p12 does not exist');
  });

  it('stays as it is deployed for a command that is about something else, unless no worker has it', () => {
    const replacing = (deployed: Record<string, string>): ReturnType<typeof planConnectors> =>
      planConnectors({
        cluster: withFile('/keys/client.p12'),
        deployed: [],
        workers: new Map([deployed, {}].map((files, i) => [`w${i}`, { secrets: new Map(Object.entries(files)), certificates: [] }])),
        localFiles: new Map([['/keys/client.p12', 'stale']]),
        host: 'w0',
        env: {},
        toRemove: [],
        keepsSecrets: true,
      });
    const { secrets, notes } = replacing({ 'a@key@2.p12': 'current' });
    expect(secrets.actions).toMatchObject([{ host: 'w1', file: 'a@key@2.p12', source: { host: 'w0' } }]);
    expect(notes).toEqual([expect.stringContaining('only "fams-ops provision" changes a secret')]);
    expect(replacing({}).secrets.actions[0]).toMatchObject({ source: { path: '/keys/client.p12' } });
  });

  it('is not deployed while it is encrypted, and neither is a variable', async () => {
    const dir = mkdtempSync(join(tmpdir(), 'fams-ops-secret-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    writeFileSync(join(dir, 'key'), '\0GITCRYPT\0');
    expect((await readSecretFileChecksums(withFile(join(dir, 'key')))).size).toBe(0);
    const { blockers } = planConnectors({
      cluster: clusterWith([otherSource('a', {}, { secretsEnv: { key: 'KEY' } })]),
      deployed: [],
      workers: new Map([['w0', { secrets: new Map(), certificates: [] }]]),
      host: 'w0',
      env: { KEY: '$ANSIBLE_VAULT;1.1;AES256\n6338' },
      toRemove: [],
    });
    expect(blockers.map(({ message }) => message)).toEqual([expect.stringContaining('still encrypted with ansible-vault')]);
  });

  it('is refused if it is empty, too large or a directory', async () => {
    const dir = mkdtempSync(join(tmpdir(), 'fams-ops-secret-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    writeFileSync(join(dir, 'empty'), '');
    writeFileSync(join(dir, 'large'), Buffer.alloc(600 << 10));
    for (const [name, reason] of Object.entries({ empty: 'it is empty', large: 'exceeds 512 KiB', '.': 'not a regular file' }))
      await expect(readSecretFileChecksums(withFile(join(dir, name)))).rejects.toThrow(reason);
  });
});
