// Schemas of `advertise`, `rack`, `tls`, `metrics` and `jvmOptions`.
import { z } from 'zod';
import type { Host, MetricsPorts } from '../../model/cluster.js';
import { FIELD_PATTERNS, patternValidator, validateAddress, validateEnvVarName, validatePlainText, type FieldValidator } from './fields.js';
import { portSchema, validatedStringSchema } from './shared.js';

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

const RACK = '^[A-Za-z0-9][A-Za-z0-9._/-]{0,62}$';

export const rackSchema = z
  .union([
    validatedStringSchema(patternValidator(RACK, 'is not a valid rack name', 'Use up to 63 letters, digits and . _ - /.'), 'A rack name.', {
      pattern: RACK,
    }),
    z.int().min(0),
  ])
  .meta({ description: 'Rack or availability zone of the host. The replicas of each partition are spread over the racks.' });

const fileSchema = (description: string) =>
  validatedStringSchema(
    (text) => (text === '' ? { message: 'is empty', hint: 'Give the path of a PEM file.' } : validatePlainText(text)),
    description,
  ).optional();

export const tlsSchema = z
  .strictObject({
    certificate: fileSchema('PEM file with the server certificate and its intermediate certificates.'),
    key: fileSchema('PEM file with the private key. It is needed only to install a new certificate.'),
    ca: fileSchema('PEM file with the root CA certificate that clients trust.'),
    passphraseEnv: validatedStringSchema(validateEnvVarName, 'Name of the environment variable that contains the passphrase of the key.', {
      pattern: FIELD_PATTERNS.variable,
    }).optional(),
  })
  .meta({ description: 'Your own certificate for the client listener (Kafka 4 only). Paths are relative to the inventory.' });

export const DEFAULT_METRICS_PORTS: MetricsPorts = { broker: 9404, quorum: 9405 };

export const metricsSchema = z
  .union([
    z.boolean(),
    z.strictObject({
      brokerPort: portSchema.meta({ description: 'Metrics port of the brokers.', default: DEFAULT_METRICS_PORTS.broker }).optional(),
      quorumPort: portSchema
        .meta({ description: 'Metrics port of the KRaft controllers or ZooKeeper servers.', default: DEFAULT_METRICS_PORTS.quorum })
        .optional(),
    }),
  ])
  .meta({ description: 'Expose JVM and Kafka metrics to Prometheus: true, or a mapping with other ports.', default: false });

const validateJvmOption: FieldValidator = (text) => {
  if (/^-(?:Xm[sx]|XX:(?:Max|Initial)HeapSize=)/.test(text)) return { message: 'sets the heap size', hint: 'Use the heap key instead.' };
  if (/^(?:-cp|-classpath|--class-path|-jar|-m|--module|--?version|--?help|--dry-run)(?:$|[\s=])/.test(text))
    return { message: 'would keep the service from starting', hint: 'Remove this option.' };
  if (!text.startsWith('-') || /^-[^\s"']*\s+-/.test(text))
    return {
      message: 'is not a single JVM option',
      hint: 'Use one list entry per option, such as -XX:MaxGCPauseMillis=20 or --add-opens=MODULE/PACKAGE=TARGET.',
    };
  return validatePlainText(text);
};

export const jvmOptionsSchema = z
  .array(validatedStringSchema(validateJvmOption, 'One JVM option.'))
  .meta({ description: "Additional JVM options. They follow those that fams-ops sets, and a host's options follow the top-level ones." });
