import { quoteShellArg } from '../errors/shell-quote.js';
import { clientPropertiesLines } from '../kafka/index.js';
import type { ClientConfigOutput } from '../flows/client-config.js';
import { escapePemForProperties, FORMAT_VARIABLES, isJsonFormat, type JsonFormat } from '../flows/client-config/formats.js';
import type { IssuedCredentials } from '../flows/client-config/credentials.js';

export function clientConfigText(result: ClientConfigOutput): string {
  if (result.login !== null) return credentialsText(result.login);
  if (result.file !== undefined && result.format !== undefined)
    return [
      `Wrote the client config to ${result.file}.`,
      usageOf(result.format, result.file),
      ...(result.format === 'librdkafka' && result.zookeeper !== null ? [NO_GROUP_PROTOCOL] : []),
    ].join('\n');
  const settings = [...clientPropertiesLines(result), ...(result.authorities === null ? [] : saslSettings(result.authorities))];
  const topics = result.topics.map(
    (topic) => `# topic ${topic.name}: ${topic.partitions} partitions, replication factor ${topic.replicationFactor}`,
  );
  return [...settings, ...topics].join('\n');
}

const NO_GROUP_PROTOCOL = 'Kafka 0.8 has no group protocol, so a consumer must call assign() instead of subscribe().';

const usageOf = (format: JsonFormat, file: string): string => `To use it: export ${FORMAT_VARIABLES[format]}=${quoteShellArg(file)}`;

const saslSettings = (authorities: string): readonly string[] => [
  'security.protocol=SASL_SSL',
  'sasl.mechanism=SCRAM-SHA-512',
  'ssl.truststore.type=PEM',
  `ssl.truststore.certificates=${escapePemForProperties(authorities)}`,
  '# Run "fams-ops client-config --user NAME" to write a complete config with SASL/SCRAM credentials',
];

const CONTENTS: Readonly<Record<IssuedCredentials['kind'], string>> = {
  'generated-password': 'It contains the only copy of the password.',
  'supplied-password': 'It contains the password.',
  'issued-certificate': 'Its private key is stored nowhere else.',
  'own-certificate': 'It has a copy of the key and the certificate, which the brokers accept. Write it again after a renewal.',
  token: 'It contains no secret.',
};

function credentialsText({ name, format, files, replaced, renewed, kind, todo }: IssuedCredentials): string {
  const rotationWarning = `The previous password of ${name} no longer works. Update the applications that use it.`;
  return [
    `Wrote the client config for ${name} to ${files.at(-1) ?? ''}. ${todo ?? CONTENTS[kind]}`,
    ...(files.length > 1
      ? [
          `The config refers to ${files.length > 2 ? 'two PEM files by their paths' : 'the CA certificate by its path'}: ${files.slice(0, -1).join(', ')}.`,
        ]
      : []),
    ...(isJsonFormat(format) ? files.map((file) => usageOf(format, file)) : []),
    ...(renewed === true
      ? ['Earlier certificates of this revision stay valid until they expire. To shut them out, raise certificateRevision.']
      : []),
    ...(replaced ? [rotationWarning] : []),
  ].join('\n');
}
