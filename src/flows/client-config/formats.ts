// Pure: renders the client config for each supported Kafka client.
import { escapePropertyValue } from '../../service-files/formats/properties.js';
import { readProperties } from '../../service-files/formats/properties-parser.js';
import { basename } from 'node:path';
import { READ_COMMITTED_LINES } from '../../model/queries/isolation-level.js';
import { SCRAM_SETTINGS } from '../../model/queries/users.js';
import { AppError } from '../../errors/app-error.js';
import type { ClientLogin } from '../../model/acls.js';
import { javaTokenLogin, kafkajsTokenLogin, librdkafkaTokenLogin, type TokenLogin } from './token-formats.js';

export const CLIENT_FORMATS = ['java', 'java-share', 'kcat', 'kafkajs', 'python', 'librdkafka', 'spark'] as const;
export type ClientFormat = (typeof CLIENT_FORMATS)[number];

/** The formats of an application's own files, each with the variable that names the file. They need no user on an open cluster. */
export const FORMAT_VARIABLES = { librdkafka: 'FAMS_OPS_KAFKA_CONFIG', spark: 'FAMS_OPS_KAFKA_OPTIONS' } as const;
export type JsonFormat = keyof typeof FORMAT_VARIABLES;
export const isJsonFormat = (format: ClientFormat): format is JsonFormat => Object.hasOwn(FORMAT_VARIABLES, format);

export interface ClientSettings {
  readonly cluster: string;
  readonly user: string;
  /** `keystore`: the path of a PEM file with the key and the certificate chain. */
  readonly login: ClientLogin | TokenLogin | { readonly keystore: string };
  /** `host:port` */
  readonly brokers: readonly string[];
  /** CA certificates for verifying the brokers, as PEM. */
  readonly caCertificates: string;
  /** A consumer group that the user's ACLs allow; null if there is none. */
  readonly group: string | null;
}

interface ClientConfigFile {
  readonly path: string;
  readonly text: string;
}

interface Renderer {
  /** File name used without `--output`. */
  readonly fileName: (user: string) => string;
  readonly comment: string;
  /** Renders the file below its header line. @param path the file's path, for the usage example in its comments */
  readonly text: (settings: ClientSettings, path: string) => string;
}

const MECHANISM = SCRAM_SETTINGS.mechanism;

/** kcat limits config lines to 512 bytes. One bootstrap server is enough to discover the rest. */
const MAX_KCAT_BROKERS = 8;
const MAX_KCAT_VALUE_BYTES = 490;

const caFileOf = (path: string): string => `${path}.ca.pem`;
const providerCaFileOf = (path: string): string => `${path}.oauth-ca.pem`;
const keyFileOf = (path: string): string => `${path}.key.pem`;

export const escapePemForProperties = (pem: string): string => pem.trimEnd().replaceAll('\n', '\\n\\\n');

const toJson = (value: unknown, indent = ''): string => JSON.stringify(value, null, 2).replaceAll('\n', `\n${indent}`);

/** JAAS reads a quoted string with java.io.StreamTokenizer, which ends it at a line break. */
const jaasString = (text: string): string => `"${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\r', '\\r')}"`;

function javaLogin(login: ClientSettings['login']): string {
  if ('tokenEndpoint' in login) return javaTokenLogin(login);
  const mtls = 'security.protocol=SSL\nssl.keystore.type=PEM\nssl.keystore';
  if ('keystore' in login) return `${mtls}.location=${escapePropertyValue(login.keystore)}`;
  if ('key' in login)
    return `${mtls}.key=${escapePemForProperties(login.key)}\nssl.keystore.certificate.chain=${escapePemForProperties(login.certificate)}`;
  const { user, password } = login;
  const jaas = `org.apache.kafka.common.security.scram.ScramLoginModule required username="${user}" password=${jaasString(password)};`;
  return `security.protocol=SASL_SSL\nsasl.mechanism=${MECHANISM}\nsasl.jaas.config=${escapePropertyValue(jaas)}`;
}

const javaConnection = ({ brokers, login, caCertificates }: ClientSettings): string => `bootstrap.servers=${brokers.join()}
${javaLogin(login)}
ssl.truststore.type=PEM
ssl.truststore.certificates=${escapePemForProperties(caCertificates)}`;

/** @throws AppError USAGE */
function librdkafkaLogin(login: ClientSettings['login']): Readonly<Record<string, string>> {
  if ('tokenEndpoint' in login) return librdkafkaTokenLogin(login);
  if ('keystore' in login)
    return { 'security.protocol': 'SSL', 'ssl.key.location': login.keystore, 'ssl.certificate.location': login.keystore };
  if ('key' in login) return { 'security.protocol': 'SSL', 'ssl.key.pem': login.key, 'ssl.certificate.pem': login.certificate };
  const { user, password } = login;
  if (/^[ \t-\r]/.test(password)) throw unsuitablePassword('librdkafka drops the white space at its start');
  return { 'security.protocol': 'SASL_SSL', 'sasl.mechanisms': MECHANISM, 'sasl.username': user, 'sasl.password': password };
}

/** @throws AppError USAGE */
function kcatLogin(login: ClientSettings['login'], path: string): string {
  const settings = librdkafkaLogin('key' in login ? { keystore: keyFileOf(path) } : login);
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
  if (hasProviderCa(login)) lines.push(`https.ca.location=${providerCaFileOf(path)}`);
  if ('tokenEndpoint' in login) lines.unshift('# Requires librdkafka 2.11 or later, built with OIDC (check with "kcat -V").');
  if (!('password' in login)) return lines.join('\n');
  if (/\n|[ \t-\r]$/.test(login.password) || Buffer.byteLength(login.password) > MAX_KCAT_VALUE_BYTES)
    throw unsuitablePassword(`a kcat config cannot hold a line break, white space at the end, or over ${MAX_KCAT_VALUE_BYTES} bytes`);
  return `# Requires librdkafka 2.6.1 or later (check with "kcat -V"); earlier versions fail SCRAM authentication on Kafka 4.\n${lines.join('\n')}`;
}

const hasProviderCa = (login: ClientSettings['login']): login is TokenLogin => 'providerCa' in login && login.providerCa !== '';

const librdkafkaConnection = ({ brokers, login }: ClientSettings): Readonly<Record<string, string>> => ({
  'bootstrap.servers': brokers.join(),
  ...librdkafkaLogin(login),
  ...(hasProviderCa(login) && { 'https.ca.pem': login.providerCa }),
});

const unsuitablePassword = (reason: string): AppError =>
  new AppError('USAGE', `The password does not work in this format: ${reason}.`, { todo: ['Use another --format, or another password.'] });

const RENDERERS: Readonly<Record<Exclude<ClientFormat, JsonFormat>, Renderer>> = {
  java: {
    fileName: (user) => `${user}.properties`,
    comment: '#',
    text: (settings) => `# For Java clients. Also works with the Kafka command-line tools: --command-config FILE
${javaConnection(settings)}
${settings.group === null ? '' : `# Leave this out of the options of a Spark query, which needs no consumer group and warns of one.\ngroup.id=${escapePropertyValue(settings.group)}\n`}${READ_COMMITTED_LINES.join('\n')}
`,
  },
  'java-share': {
    fileName: (user) => `${user}.share.properties`,
    comment: '#',
    text: (
      settings,
    ) => `# For a Java share consumer. To skip aborted records, its group needs share.isolation.level=read_committed, as the one below has.
${javaConnection(settings)}
${settings.group === null ? '' : `group.id=${escapePropertyValue(settings.group)}\n`}`,
  },
  kcat: {
    fileName: (user) => `${user}.kcat`,
    comment: '#',
    text: ({ login, brokers }, path) => `# kcat -F ${basename(path)} -L
bootstrap.servers=${brokers.slice(0, MAX_KCAT_BROKERS).join()}
${kcatLogin(login, path)}
ssl.ca.location=${caFileOf(path)}
`,
  },
  kafkajs: {
    fileName: (user) => `${user}.cjs`,
    comment: '//',
    text: ({ user, login, brokers, caCertificates, group }, path) => `// const { Kafka } = require('kafkajs');
// const kafka = new Kafka(require('./${basename(path)}'));
${group === null ? '' : `// const consumer = kafka.consumer({ groupId: ${groupLiteral(group)} });\n`}module.exports = ${toJson({
      clientId: user,
      brokers,
      ssl: { ca: [caCertificates], ...('key' in login && { key: login.key, cert: login.certificate }) },
      ...('password' in login && { sasl: { mechanism: MECHANISM.toLowerCase(), username: user, password: login.password } }),
    })};
${'keystore' in login ? `module.exports.ssl.key = module.exports.ssl.cert = require('node:fs').readFileSync(${toJson(login.keystore)});\n` : ''}${'tokenEndpoint' in login ? kafkajsTokenLogin(login) : ''}`,
  },
  python: {
    fileName: (user) => `${user.replaceAll(/[^A-Za-z0-9]/g, '_')}.py`,
    comment: '#',
    text: (settings, path) => `# For confluent-kafka:
# from ${basename(path, '.py')} import settings
# producer = Producer(settings)
${settings.group === null ? '' : `# consumer = Consumer({**settings, "group.id": ${groupLiteral(settings.group)}})\n`}settings = ${toJson({ ...librdkafkaConnection(settings), 'ssl.ca.pem': settings.caCertificates })}
`,
  },
};

export const defaultClientConfigName = (format: ClientFormat, user: string): string =>
  isJsonFormat(format) ? `${user}.${format}.json` : RENDERERS[format].fileName(user);

/** Header line that identifies a generated file. Existing files are matched against it, so the wording must not change. */
const headerOf = (comment: string, { cluster, user }: Pick<ClientSettings, 'cluster' | 'user'>): string =>
  `${comment} fams-ops client-config: user ${user} of the cluster ${cluster}`;

/** JSON has no comments, so the first option identifies a generated file. Kafka's clients ignore it. */
const ownerOptionOf = ({ cluster, user }: Pick<ClientSettings, 'cluster' | 'user'>): readonly [string, string] => [
  'kafka.fams-ops.client-config',
  `user ${user} of the cluster ${cluster}`,
];

/** The content of FAMS_OPS_KAFKA_OPTIONS. @param properties of a Java client */
export function sparkOptionsText(owner: Pick<ClientSettings, 'cluster' | 'user'>, properties: Iterable<readonly [string, string]>): string {
  const options = [...properties].map(([key, value]) => [`kafka.${key}`, value] as const);
  return `${toJson(Object.fromEntries([ownerOptionOf(owner), ...options]))}\n`;
}

export const librdkafkaText = (settings: Readonly<Record<string, string>>): string => `${toJson(settings)}\n`;

/** Whether the text is a config that fams-ops generated for this user and cluster, in any format. */
export const isGeneratedClientConfig = (text: string, owner: Pick<ClientSettings, 'cluster' | 'user'>): boolean =>
  ['#', '//'].some((comment) => text.startsWith(`${headerOf(comment, owner)}\n`)) ||
  text.startsWith(`{\n  "ssl.ca.pem": ${toJson(`${headerOf('#', owner)}\n`).slice(0, -1)}`) ||
  text.startsWith(
    `{\n  ${ownerOptionOf(owner)
      .map((part) => toJson(part))
      .join(': ')},`,
  );

/** Returns the client config file, preceded by PEM files for kcat, which cannot embed them. @param path absolute */
export function clientConfigFiles(format: ClientFormat, settings: ClientSettings, path: string): readonly ClientConfigFile[] {
  // Spark gives each query a consumer group of its own.
  if (format === 'spark')
    return [{ path, text: sparkOptionsText(settings, readProperties(RENDERERS.java.text({ ...settings, group: null }, path))) }];
  // librdkafka rejects a key that it does not know, but skips the text before a certificate. That identifies a generated file.
  if (format === 'librdkafka')
    return [
      {
        path,
        text: librdkafkaText({ 'ssl.ca.pem': `${headerOf('#', settings)}\n${settings.caCertificates}`, ...librdkafkaConnection(settings) }),
      },
    ];
  const { comment, text } = RENDERERS[format];
  const file = { path, text: `${headerOf(comment, settings)}\n${text(settings, path)}` };
  if (format !== 'kcat') return [file];
  const { login, caCertificates } = settings;
  const pemFile = (at: string, pem: string): ClientConfigFile => ({ path: at, text: `${headerOf('#', settings)}\n${pem}` });
  return [
    pemFile(caFileOf(path), caCertificates),
    ...('key' in login ? [pemFile(keyFileOf(path), login.key + login.certificate)] : []),
    ...(hasProviderCa(login) ? [pemFile(providerCaFileOf(path), login.providerCa)] : []),
    file,
  ];
}

/** A JavaScript or Python string literal that cannot break out of a line comment. */
const groupLiteral = (group: string): string => JSON.stringify(group).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');

export function exampleGroupId(groups: readonly string[]): string | null {
  const exact = groups.find((group) => !group.endsWith('*'));
  const [first] = groups;
  return exact ?? (first === undefined ? null : `${first.slice(0, -1)}1`);
}
