// Generated client configs, parsed the way each client would parse them.
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { readProperties } from '../../../../src/service-files/formats/properties-parser.js';
import {
  defaultClientConfigName,
  CLIENT_FORMATS,
  exampleGroupId,
  isGeneratedClientConfig,
  clientConfigFiles,
  type ClientFormat,
} from '../../../../src/flows/client-config/formats.js';

const PEM = '-----BEGIN CERTIFICATE-----\nMIIB\nfTCC+/==\n-----END CERTIFICATE-----\n';
const SETTINGS = {
  cluster: 'fams',
  user: 'my-shop',
  login: { user: 'my-shop', password: '-pass_Word1' },
  caCertificates: PEM + PEM,
  group: 'my-shop',
  brokers: Array.from({ length: 30 }, (_, i) => `192.168.100.${100 + i}:9093`),
};
const filesOf = (format: ClientFormat) => clientConfigFiles(format, SETTINGS, `/x/${defaultClientConfigName(format, SETTINGS.user)}`);
const textOf = (format: ClientFormat): string => filesOf(format).at(-1)?.text ?? '';

it('recognizes files generated for the same user and cluster, in every format', () => {
  for (const format of CLIENT_FORMATS)
    for (const { text } of filesOf(format)) {
      expect(isGeneratedClientConfig(text, SETTINGS)).toBe(true);
      expect(isGeneratedClientConfig(text, { ...SETTINGS, user: 'my' })).toBe(false);
      expect(isGeneratedClientConfig(text, { ...SETTINGS, cluster: 'other' })).toBe(false);
    }
  expect(isGeneratedClientConfig('', SETTINGS)).toBe(false);
});

it('puts the CA certificates, credentials and group id in the Java properties', () => {
  const properties = readProperties(textOf('java'));
  expect(properties.get('ssl.truststore.certificates')).toBe((PEM + PEM).trimEnd());
  expect(properties.get('sasl.jaas.config')).toContain('username="my-shop" password="-pass_Word1";');
  expect(properties.get('group.id')).toBe('my-shop');
});

it('makes Java and Spark read committed records, and gives a share consumer the same without that key', () => {
  const { 'isolation.level': level, ...others } = Object.fromEntries(readProperties(textOf('java')));
  expect(level).toBe('read_committed');
  expect(JSON.parse(textOf('spark'))).toMatchObject({ 'kafka.isolation.level': 'read_committed' });
  expect(Object.fromEntries(readProperties(textOf('java-share')))).toEqual(others);
});

it('gives Spark the Java properties as options, without a group id', () => {
  const options: unknown = JSON.parse(textOf('spark'));
  expect(options).toMatchObject({ 'kafka.security.protocol': 'SASL_SSL', 'kafka.ssl.truststore.certificates': (PEM + PEM).trimEnd() });
  expect(textOf('spark')).not.toContain('group.id');
});

it("keeps lines within kcat's limit, and writes the CA certificates to a separate file", () => {
  expect(
    Math.max(
      ...textOf('kcat')
        .split('\n')
        .map(({ length }) => length),
    ),
  ).toBeLessThan(512);
  const [caFile] = filesOf('kcat');
  expect(textOf('kcat')).toContain(`\nssl.ca.location=${caFile?.path ?? ''}\n`);
  expect(caFile?.text).toContain(PEM + PEM);
});

it('generates a loadable module for kafkajs', () => {
  const script = `${textOf('kafkajs')}\nprocess.stdout.write(JSON.stringify(module.exports))`;
  expect(JSON.parse(execFileSync(process.execPath, ['--input-type=commonjs'], { input: script, encoding: 'utf8' }))).toMatchObject({
    brokers: SETTINGS.brokers,
    ssl: { ca: [PEM + PEM] },
    sasl: { mechanism: 'scram-sha-512', username: 'my-shop', password: '-pass_Word1' },
  });
});

it('generates a Python module with an importable name', () => {
  expect(filesOf('python').map(({ path }) => path)).toEqual(['/x/my_shop.py']);
  expect(textOf('python')).toContain('# from my_shop import settings\n');
  expect(textOf('python')).toContain(JSON.stringify(PEM + PEM));
});

it("picks an example group id that the user's ACLs allow", () => {
  expect([['report-*'], ['a-*', 'b'], ['*'], []].map(exampleGroupId)).toEqual(['report-1', 'b', '1', null]);
});

const withPassword = (format: ClientFormat, password: string): string =>
  clientConfigFiles(format, { ...SETTINGS, login: { user: 'my-shop', password } }, '/x/config').at(-1)?.text ?? '';

it('escapes a supplied password for JAAS and then for the properties file', () => {
  const text = withPassword('java', ' a"b\\c\nü;');
  expect(readProperties(text).get('sasl.jaas.config')).toContain('password=" a\\"b\\\\c\\nü;";');
  expect(text).not.toContain('ü');
});

it.each([
  ['kcat', 'two\nlines'],
  ['kcat', 'space '],
  ['kcat', 'x'.repeat(500)],
  ['python', ' space'],
] as const)('refuses a password that a %s config would change', (format, password) => {
  expect(() => withPassword(format, password)).toThrow('The password does not work in this format');
});
