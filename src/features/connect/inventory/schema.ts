// The keys that the `connect` section has beyond those of every component.
import { z } from 'zod';
import {
  FIELD_PATTERNS,
  patternValidator,
  validateArchiveSource,
  validateEnvVarName,
  validateSha256,
} from '../../../inventory/schema/fields.js';
import { validatedStringSchema } from '../../../inventory/schema/shared.js';
import { DEFAULT_CONNECT_VERSION } from '../model/names.js';

/** The name is part of a certificate's common name, which has at most 64 characters. */
const NAME = '^[A-Za-z0-9][A-Za-z0-9._-]{0,53}$';
const PLUGIN_NAME = '^[a-z0-9][a-z0-9-]{0,63}$';
const CLIENT_PREFIX = String.raw`^([A-Za-z0-9._-]{0,100}[._])?$`;
const VERSION = String.raw`^4\.([2-9]|[1-9][0-9]+)\.[0-9]+$`;

const location = validatedStringSchema(
  validateArchiveSource,
  'Maven coordinates (GROUP:ARTIFACT:VERSION), a URL, or the path of an archive, jar or directory, relative to the inventory.',
);

const sourceFields = {
  source: location,
  sha256: validatedStringSchema(validateSha256, 'SHA-256 checksum of the file that `source` names. A URL needs it.', {
    pattern: FIELD_PATTERNS.sha256,
  }).optional(),
};

const plugin = z
  .strictObject({
    ...sourceFields,
    name: validatedStringSchema(
      patternValidator(PLUGIN_NAME, 'is not a valid plugin name', 'Use up to 64 lower-case letters, digits and hyphens.'),
      "Name of the plugin's directory on the workers. Default: the artifact or file name without its version.",
      { pattern: PLUGIN_NAME },
    ).optional(),
    extra: z
      .array(z.union([location, z.strictObject(sourceFields).meta({ description: 'A jar or archive with its checksum.' })]))
      .meta({ description: 'Further jars for this plugin, such as a JDBC driver.' })
      .optional(),
  })
  .meta({ description: 'A plugin with a checksum, a name or further jars.' });

const validateSecretPath = patternValidator(String.raw`^[^\x00-\x1f]{1,1024}$`, 'is not a path', 'Name the file that has the secret.');

const scalar = z.union([z.string(), z.number(), z.boolean()]);

const connector = z
  .strictObject({
    name: validatedStringSchema(
      patternValidator(NAME, 'is not a valid connector name', 'Use up to 54 letters, digits and . _ -, starting with a letter or digit.'),
      'Connector name. Its offsets are stored under this name.',
      { pattern: NAME },
    ),
    user: z
      .string()
      .meta({ description: 'The entry of `users` whose ACLs the connector gets. Required, except with access: open.' })
      .optional(),
    state: z
      .enum(['running', 'paused', 'stopped'])
      .meta({ description: 'paused keeps the tasks and their connections; stopped ends them.', default: 'running' })
      .optional(),
    secretsEnv: z
      .record(
        z.string(),
        validatedStringSchema(validateEnvVarName, 'Name of an environment variable.', { pattern: FIELD_PATTERNS.variable }),
      )
      .meta({ description: 'Config keys whose values are secret, each with the environment variable that has the value.' })
      .optional(),
    secretFiles: z
      .record(z.string(), validatedStringSchema(validateSecretPath, 'Path of a file, relative to the inventory.'))
      .meta({ description: 'Config keys whose values are paths of secret files, such as a keystore, each with the local file.' })
      .optional(),
    kafkaClients: z
      .array(
        validatedStringSchema(
          patternValidator(
            CLIENT_PREFIX,
            'is not a valid prefix',
            'Use the start of the keys with its final dot, such as reporter.producer.',
          ),
          'A prefix of config keys, with its final dot.',
          { pattern: CLIENT_PREFIX },
        ),
      )
      .meta({
        description: 'Prefixes of the keys that the plugin passes to Kafka clients of its own. fams-ops connects them to this cluster.',
      })
      .optional(),
    config: z.record(z.string(), z.union([scalar, z.array(scalar)])).meta({ description: "The connector's config, with connector.class." }),
  })
  .meta({ description: 'A connector that fams-ops creates and keeps in this state.' });

export const CONNECT_FIELDS = {
  version: validatedStringSchema(
    patternValidator(VERSION, 'is not a supported Kafka Connect version', `Use 4.2.0 or later, such as ${DEFAULT_CONNECT_VERSION}.`),
    'Kafka Connect version. It is independent of kafka.version.',
    { pattern: VERSION, default: DEFAULT_CONNECT_VERSION },
  ).optional(),
  plugins: z
    .array(z.union([location, plugin]))
    .meta({ description: 'Plugins to install on every worker. A change restarts the workers one at a time.' })
    .optional(),
  connectors: z.array(connector).meta({ description: 'Connectors to run on the workers.' }).optional(),
};

export type ConnectSection = z.output<z.ZodObject<typeof CONNECT_FIELDS>>;
