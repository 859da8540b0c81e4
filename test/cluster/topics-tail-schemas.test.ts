// topics tail on the records that Confluent's Python serializers write.
// @module-tag mvn
// @module-tag openssl
// @module-tag linux
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { LocalCluster } from '../support/bed/local-cluster.js';
import { KAFKA_4_SOFTWARE, kafkaBundle } from '../support/clients/kafka-jars.js';
import { REGISTRY_LOGIN, startSchemaRegistry, type TestRegistry } from '../support/clients/schema-registry.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';

const SCRIPT = fileURLToPath(new URL('../support/clients/serialize-records.py', import.meta.url));
const AVRO = '{"id":9007199254740993,"note":"grün","total":{"amount":-0.05},"tags":{"a":[1,-2]}}';
const PROTOBUF = '{"line_id":"18446744073709551615","price":{"cents":"-9007199254740993"},"state":"PAID","at":{"seconds":"5"}}';

describe('topics tail with a schema registry', { timeout: 120_000 }, () => {
  const cluster = new LocalCluster();
  const { user, password } = REGISTRY_LOGIN;
  let registry: TestRegistry;
  const tail = (...flags: readonly string[]) => cluster.run('topics', 'tail', 'orders', ...flags);

  beforeAll(async () => {
    registry = await startSchemaRegistry(new CompanyCa(join(cluster.sandbox.dir, 'pki')));
    const own = {
      access: 'open',
      kafka: { version: KAFKA_4_SOFTWARE.version, ...cluster.broker },
      topics: ['orders', 'times'].map((name) => ({ name, partitions: 1 })),
    };
    const schemaRegistry = { url: registry.url, user, passwordEnv: 'REGISTRY_PASSWORD', ca: 'pki/root.crt' };
    cluster.sandbox.write(
      cluster.inventory,
      stringify({ cluster: 'fams', hosts: [cluster.address], ...cluster.settings, ...own, schemaRegistry }),
    );
    cluster.env['REGISTRY_PASSWORD'] = password;
    await kafkaBundle(KAFKA_4_SOFTWARE);
    const [PYTHONPATH] = await Promise.all([
      cluster.installPython('confluent-kafka[avro,protobuf,json]==2.16.2', 'grpcio-tools==1.86.1'),
      cluster.exitWith(0, 'provision'),
    ]);
    await cluster.command(['python3', SCRIPT, `${cluster.address}:9092`, registry.url, 'pki/root.crt', `${user}:${password}`], {
      PYTHONPATH,
    });
  }, 900_000);
  afterAll(() => cluster.remove().finally(() => registry.stop()));

  it('decodes keys and values, with the id as a prefix or in a header', async () => {
    const { code, stdout } = await tail();
    expect([
      code,
      ...stdout
        .replace(/ {2}\[__value_schema_id.*/g, '')
        .trimEnd()
        .split('\n'),
    ]).toEqual([
      0,
      `0/0  -9007199254740993 => ${AVRO}`,
      `0/1  ${AVRO}`,
      `0/2  ${PROTOBUF}`,
      `0/3  ${PROTOBUF}`,
      expect.stringMatching(/^0\/4 {2}\{"id": ?9007199254740993\}$/),
      '0/5  plain text',
      '0/6  0x00000003e7756e6b6e6f776e (not decoded with schema 999: the registry does not have this schema)',
    ]);
  });

  it('searches the decoded text, and keeps all digits in JSON', async () => {
    const { stdout } = await tail('--json', '--grep', '-0.05', '--from', '0', '-n', '1');
    expect(stdout).toContain(`"key":-9007199254740993,"keySchemaId":2,"value":${AVRO},"valueSchemaId":3,"headers":[]}`);
  });

  it('tells a wrong path from a missing schema', async () => {
    expect(await tail('--schema-registry', `${registry.url}/api`)).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('another path') as unknown,
    });
  });

  it('decodes a value after many keys that only look like schema ids', async () => {
    const keys = Array.from({ length: 150 }, (_, i) => Buffer.of(0, 0, 1, i, 0, 0, 0, 0).toString('base64'));
    const lines = keys.map((base64, i) =>
      JSON.stringify({ key: { base64 }, value: i < 149 ? 'text' : { base64: Buffer.of(0, 0, 0, 0, 2, 14).toString('base64') } }),
    );
    await cluster.exitWith(0, 'topics', 'produce', 'times', cluster.sandbox.write('times.json', lines.join('\n')), '--input', 'json');
    expect((await cluster.run('topics', 'tail', 'times', '-n', '150')).stdout).toMatch(/ => 7\n$/);
  });

  it('prints the bytes, and exits with 3, if the registry refuses the login', async () => {
    cluster.env['REGISTRY_PASSWORD'] = 'wrong';
    const { code, stdout, stderr } = await tail();
    expect([code, stdout.trimEnd().split('\n').length, stderr]).toEqual([3, 7, expect.stringContaining('it refused the login (HTTP 401)')]);
    expect(await tail('--raw')).toMatchObject({ code: 0, stdout: expect.not.stringContaining('decoded') as unknown });
  });

  it('takes the registry from the flags', async () => {
    cluster.env['FAMS_OPS_SCHEMA_REGISTRY_PASSWORD'] = password;
    const url = `https://${user}@localhost:${new URL(registry.url).port}`;
    expect((await tail('--schema-registry', url, '--schema-registry-ca', 'pki/root.crt')).stderr).toMatch(/altnames|does not match/);
    expect((await tail('--schema-registry', url.replace('@', ':secret@'))).code).toBe(2);
  });
});
