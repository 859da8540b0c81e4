// Schemas of `advertise` and `tls`, which configure the client listener.
import { z } from 'zod';
import type { Host } from '../../model/cluster.js';
import { FIELD_PATTERNS, validateAddress, validateEnvVarName, validatePlainText, type FieldValidator } from './fields.js';
import { validatedStringSchema } from './shared.js';

/** Splits `host` or `host:port`. */
export function parseAdvertise(text: string): NonNullable<Host['advertise']> {
  const [, host = text, port] = /^([^:]*):(\d+)$/.exec(text) ?? [];
  return { host, port: port === undefined ? null : Number(port) };
}

const validateAdvertise: FieldValidator = (text) => {
  const { host, port } = parseAdvertise(text);
  return port !== null && (port < 1 || port > 65_535)
    ? { message: 'has an invalid port', hint: 'Use a port from 1 to 65535.' }
    : validateAddress(host);
};

export const advertiseSchema = validatedStringSchema(
  validateAdvertise,
  "Host name or IPv4 address, with an optional :PORT, that this host's broker gives to clients, for example behind NAT (Kafka 4 only). Default: address.",
);

export const pemFileSchema = (description: string) =>
  validatedStringSchema(
    (text) => (text === '' ? { message: 'is empty', hint: 'Give the path of a PEM file.' } : validatePlainText(text)),
    description,
  ).optional();

export const tlsSchema = z
  .strictObject({
    certificate: pemFileSchema('PEM file with the server certificate and its intermediate certificates.'),
    key: pemFileSchema('PEM file with the private key. It is needed only to install a new certificate.'),
    ca: pemFileSchema('PEM file with the root CA certificate that clients trust.'),
    passphraseEnv: validatedStringSchema(validateEnvVarName, 'Name of the environment variable that contains the passphrase of the key.', {
      pattern: FIELD_PATTERNS.variable,
    }).optional(),
  })
  .meta({ description: 'Your own certificate for the client listener (Kafka 4 only). Paths are relative to the inventory.' });

export const clusterTlsSchema = tlsSchema
  .extend({ clientCa: pemFileSchema('PEM file with the CAs of the client certificates that others issue.') })
  .meta({
    description:
      'Your own certificate for the client listeners, and the CAs of your clients (Kafka 4 only). Paths are relative to the inventory.',
  });
