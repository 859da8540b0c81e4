// Reads the connection security from a Java client's properties file, for --command-config.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';
import { AppError, errorReasonOf } from '../../errors/app-error.js';
import { readProperties } from '../../service-files/formats/properties-parser.js';
import type { ConnectionSecurity } from '../../wire/kafka-4/broker.js';
import { SASL_MECHANISMS, type SaslLogin } from '../../wire/kafka-4/sasl.js';
import { quoteShellArg } from '../../errors/shell-quote.js';

const PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];

type Fail = (problem: string, ...todo: readonly string[]) => AppError;

/** Errors never quote the file's content, which includes a password. @throws AppError USAGE */
export async function readClientSecurity(file: string): Promise<ConnectionSecurity> {
  const fail: Fail = (problem, ...todo) => new AppError('USAGE', problem, { where: { file }, todo });
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    throw fail(`Cannot read the client config: ${errorReasonOf(error)}.`, 'Check the path after --command-config.');
  });
  const properties = readProperties(text.replace(/^\uFEFF/, ''));
  const get = (key: string): string | undefined => properties.get(key)?.trim();
  const protocol = get('security.protocol')?.toUpperCase() ?? 'PLAINTEXT';
  if (!PROTOCOLS.includes(protocol)) throw fail('security.protocol is invalid.', `Use one of ${PROTOCOLS.join(', ')}.`);
  return {
    tls: protocol.endsWith('SSL') ? await tlsOf(get, dirname(file), fail) : null,
    ...(get('ssl.endpoint.identification.algorithm') === '' && { skipNameCheck: true }),
    ...(protocol.startsWith('SASL') && { sasl: saslOf(get, fail) }),
  };
}

type Getter = (key: string) => string | undefined;

type Store = 'truststore' | 'keystore';

/** Each asks for the store's password. The intermediate file needs one password for the store and the key, or openssl cannot read it. */
const CONVERSIONS: Readonly<Record<Store, (path: string) => string>> = {
  truststore: (path) => `keytool -list -rfc -keystore ${path} >truststore.pem`,
  keystore: (path) =>
    `(umask 077 && keytool -importkeystore -srckeystore ${path} -destkeystore converted.p12 -deststoretype PKCS12 -deststorepass converted ` +
    '-destkeypass converted && openssl pkcs12 -in converted.p12 -passin pass:converted -nodes -out keystore.pem && rm converted.p12)',
};

async function tlsOf(get: Getter, dir: string, fail: Fail): Promise<NonNullable<ConnectionSecurity['tls']>> {
  const conversions: string[] = [];
  const readStore = async (store: Store, ...inline: readonly string[]): Promise<string | undefined> => {
    const location = get(`ssl.${store}.location`);
    if (location === undefined) return inline.flatMap((key) => get(`ssl.${store}.${key}`) ?? []).join('\n') || undefined;
    const path = isAbsolute(location) || existsSync(location) ? location : join(dir, location);
    const text = await readFile(path, 'latin1').catch((error: unknown) => {
      throw fail(`Cannot read the ${store}: ${errorReasonOf(error)}.`, `Correct ssl.${store}.location.`);
    });
    if (!text.includes('-----BEGIN')) conversions.push(`Convert the ${store}: ${CONVERSIONS[store](quoteShellArg(path))}`);
    return text;
  };
  const [trusted, own] = [await readStore('truststore', 'certificates'), await readStore('keystore', 'key', 'certificate.chain')];
  if (conversions.length > 0)
    throw fail(
      'fams-ops reads stores in PEM format, not in JKS or PKCS #12.',
      ...conversions,
      'In a copy of the config, set ssl.truststore.location or ssl.keystore.location to each new .pem file.',
    );
  const blocks = (pem: string, label: RegExp): string =>
    [...pem.matchAll(/-----BEGIN ([A-Z ]+)-----([^-]+)-----END/g)]
      .filter(([, name = '']) => label.test(name))
      // A properties file may have joined the lines, which Kafka accepts but OpenSSL does not.
      .map(
        ([, name = '', body = '']) =>
          `-----BEGIN ${name}-----\n${body.replace(/\s/g, '').replace(/.{1,64}/g, '$&\n')}-----END ${name}-----\n`,
      )
      .join('');
  if (own?.includes('ENCRYPTED') === true)
    throw fail('The client key is encrypted.', 'Decrypt a copy with "openssl pkey -in KEY -out key.pem".');
  return {
    ...(trusted !== undefined && { ca: blocks(trusted, /CERTIFICATE/), allowPartialTrustChain: true }),
    ...(own !== undefined && { cert: blocks(own, /CERTIFICATE/), key: blocks(own, /PRIVATE KEY/) }),
  };
}

function saslOf(get: Getter, fail: Fail): SaslLogin {
  const mechanism = SASL_MECHANISMS.find((name) => name === get('sasl.mechanism')?.toUpperCase());
  if (mechanism === undefined) throw fail('sasl.mechanism is missing or not supported.', `Use one of ${SASL_MECHANISMS.join(', ')}.`);
  const options = [...(get('sasl.jaas.config') ?? '').matchAll(/(\w+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s;]+))/g)];
  const [user, password] = ['username', 'password'].map((key) => {
    const [, , double, single, bare] = options.find(([, name]) => name === key) ?? [];
    return (double ?? single ?? bare)?.replace(/\\(.)/g, '$1');
  });
  if (user === undefined || password === undefined)
    throw fail(
      'sasl.jaas.config has no username or no password.',
      'Set it as for a Java client: ... required username="NAME" password="PASSWORD";',
    );
  return { mechanism, user, password };
}
