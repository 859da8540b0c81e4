// The keys `applications` and `spark.storage`.
import { z } from 'zod';
import * as fields from '../../../inventory/schema/fields.js';
import { jvmOptionsSchema, memorySchema, portSchema, validatedStringSchema } from '../../../inventory/schema/shared.js';
import { DAY_MS, parseDurationMs } from '../../../util/units.js';

const { FIELD_PATTERNS } = fields;

export const APPLICATION_DEFAULTS = { cores: 2, memory: '1g', executorMemory: '512m', python: 'python3', region: 'us-east-1' } as const;
/** Each takes a few hundred megabytes of memory, and the facts of a host have a size limit. */
const MAX_APPLICATIONS = 100;

const NAME = '^[a-z][a-z0-9-]{0,39}$';
const COORDINATES = '^\\w[\\w.-]*:\\w[\\w.-]*:\\w[\\w.+-]*$';
const CLASS_NAME = /^[\p{L}_$][\p{L}\p{N}_$]*(\.[\p{L}_$][\p{L}\p{N}_$]*)*$/u;
const S3_URL = '^s3a://[a-z0-9][a-z0-9.-]+(/[\\w.-]+)*/?$';

const HTTP_PATH = "^/([\\w.~!$&'()*+,;=:@/?-]|%[0-9A-Fa-f]{2})*$";

const validateName = fields.patternValidator(
  NAME,
  'is not a valid application name',
  'Use up to 40 lowercase letters, digits and hyphens, starting with a letter.',
);
export const validateCoordinates = fields.patternValidator(
  COORDINATES,
  'is not a Maven package',
  'Use group:artifact:version, such as org.postgresql:postgresql:42.7.8.',
);
const validateClass: fields.FieldValidator = (text) =>
  CLASS_NAME.test(text) ? undefined : { message: 'is not a class name', hint: 'Use the fully qualified name, such as com.example.Main.' };

const validateModule: fields.FieldValidator = (text) =>
  CLASS_NAME.test(text) && !text.endsWith('.py')
    ? undefined
    : {
        message: 'is not a module name',
        hint: text.includes(':')
          ? `Name only the module, and have it call the function under 'if __name__ == "__main__":'.`
          : 'Use a dotted name without .py, such as shop.jobs.lake.',
      };

const validateInterval: fields.FieldValidator = (text) =>
  parseDurationMs(text) >= 1000 && parseDurationMs(text) <= 366 * DAY_MS
    ? undefined
    : { message: 'is not an interval', hint: 'Use a duration between 1s and 366d, such as 15m or 1h. Cron expressions are not supported.' };

const localPath = (description: string) =>
  validatedStringSchema(
    (text) => (text.trim() === '' ? { message: 'is empty', hint: 'Give a path.' } : fields.validatePlainText(text)),
    description,
  );
const variable = (description: string) =>
  validatedStringSchema(fields.validateEnvVarName, description, { pattern: FIELD_PATTERNS.variable });
const scalar = z.union([z.string(), z.number(), z.boolean()]);

const applicationSchema = z.strictObject({
  name: validatedStringSchema(validateName, 'Name of the application, its checkpoint and its consumer group.', { pattern: NAME }),
  type: z
    .enum(['spark', 'java', 'python', 'command'])
    .meta({ description: 'How it runs: as with spark-submit, java -jar or python, or as any other command.', default: 'spark' })
    .optional(),
  file: localPath(
    'The jar, Python script or binary, relative to the inventory; with module or command, a directory. Modules that a script imports from its directory are included.',
  ),
  module: validatedStringSchema(
    validateModule,
    'The Python module in that directory, or in its src directory, to run as with python -m.',
  ).optional(),
  command: z
    .array(scalar)
    .min(1)
    .meta({ description: 'For type: command, the program and its first arguments, such as [node, index.js]. Default: file itself.' })
    .optional(),
  class: validatedStringSchema(validateClass, "Main class of the jar. Default: the Main-Class of the jar's manifest.").optional(),
  args: z
    .array(scalar)
    .meta({ description: 'Arguments of the application, with ${FAMS_OPS_...} expanded. Every user of its host can see them.' })
    .optional(),
  restart: z
    .enum(['on-failure', 'always'])
    .meta({
      description:
        'always: also restart the application after exit code 0. That is the default with hosts or ready. on-failure: it is meant to end. ' +
        'Without this key, exit code 0 ends it too, but verify warns if a program without Spark has ever run for a minute.',
    })
    .optional(),
  every: validatedStringSchema(validateInterval, 'Run an application that ends again at this interval, such as 1h.').optional(),
  state: z
    .enum(['files', 'cache'])
    .meta({
      description:
        'cache: the application rebuilds its files, so backup and failover leave them out. Kafka Streams is recognized without it. It has no effect on the checkpoint of a structured query.',
      default: 'files',
    })
    .optional(),
  user: z
    .string()
    .meta({ description: 'The user whose ACLs the application gets. Required on Kafka 4, unless access is open.' })
    .optional(),
  host: z.string().meta({ description: 'Name of the host that runs the application, or its driver. Default: the first host.' }).optional(),
  hosts: z
    .array(z.string())
    .min(1)
    .meta({ description: 'In place of host: the hosts that each run one instance of a java, python or command program.' })
    .optional(),
  ready: z
    .strictObject({
      port: portSchema.meta({ description: 'The TCP port on which the program listens.' }),
      path: validatedStringSchema(
        fields.patternValidator(HTTP_PATH, 'is not the path of a URL', 'Use a path such as /health.'),
        'A path that must respond to an HTTP GET with a status of 2xx. Default: a TCP connection is enough.',
        { pattern: HTTP_PATH },
      ).optional(),
      host: z
        .literal('localhost')
        .meta({ description: 'Says that clients come through a proxy on the same host, so other hosts need not reach the port.' })
        .optional(),
    })
    .meta({ description: 'When an instance is ready. An update waits for that, and an instance that stays unready is restarted.' })
    .optional(),
  before: z
    .array(scalar)
    .min(1)
    .meta({ description: 'A command that runs once for each new version, before any instance stops, such as [node, migrate.js].' })
    .optional(),
  files: z
    .array(localPath('A file or directory.'))
    .meta({ description: 'Further files and directories to install beside the script or jar.' })
    .optional(),
  requirements: localPath(
    "pip's requirements file or a pyproject.toml, relative to the inventory. Each package needs a wheel for the hosts' Python.",
  ).optional(),
  packages: z
    .array(validatedStringSchema(validateCoordinates, 'A Maven package as group:artifact:version.', { pattern: COORDINATES }))
    .meta({ description: 'Maven packages to put on the class path with their dependencies, such as a JDBC driver.' })
    .optional(),
  jars: z.array(localPath('A jar, relative to the inventory.')).meta({ description: 'Local jars to put on the class path.' }).optional(),
  python: validatedStringSchema(fields.validatePlainText, 'The Python interpreter on the hosts: a name or an absolute path.', {
    default: APPLICATION_DEFAULTS.python,
  }).optional(),
  cores: z
    .int()
    .min(1)
    .max(1024)
    .meta({ description: 'Total number of cores for Spark tasks.', default: APPLICATION_DEFAULTS.cores })
    .optional(),
  memory: memorySchema(
    'Maximum heap size of the driver, or of the plain JVM program. For python and command, the limit of all its processes together; by default they have none.',
    APPLICATION_DEFAULTS.memory,
  ),
  executorMemory: memorySchema('Heap size of each executor. Only with spark.storage.', APPLICATION_DEFAULTS.executorMemory),
  jvmOptions: jvmOptionsSchema.meta({ description: 'Additional JVM options of the driver, or of the plain JVM program.' }).optional(),
  config: z.record(z.string(), scalar).meta({ description: 'Spark properties, such as spark.sql.shuffle.partitions.' }).optional(),
  env: z
    .record(z.string(), scalar)
    .meta({ description: 'Environment variables of the application, with ${FAMS_OPS_...} expanded.' })
    .optional(),
  secretsEnv: z
    .record(z.string(), variable('Name of an environment variable on your machine.'))
    .meta({ description: 'Secret environment variables of the application, each with the variable on your machine that has its value.' })
    .optional(),
});

export const applicationsSchema = z
  .array(applicationSchema)
  .max(MAX_APPLICATIONS)
  .meta({ description: 'Your own applications, which "fams-ops launch" starts and keeps running.' });

export type ApplicationEntry = z.output<typeof applicationSchema>;

const validateStorageDirectory: fields.FieldValidator = (text) =>
  /^\w+:\/\//.test(text)
    ? {
        message: 'is a URL',
        hint: 'Use the path of a shared directory, or { url: s3a://BUCKET/PREFIX, accessKeyEnv: ..., secretKeyEnv: ... }.',
      }
    : fields.validateHostPath(text);

const validateEndpoint: fields.FieldValidator = (text) =>
  /^https?:\/\/[\w.-]+(:\d{1,5})?\/?$/.test(text)
    ? undefined
    : { message: 'is not an endpoint', hint: 'Use a URL such as https://s3.example.com:9000.' };

export const storageSchema = z
  .union([
    validatedStringSchema(validateStorageDirectory, 'A directory that all Spark hosts share, such as an NFS mount.'),
    z.strictObject({
      url: validatedStringSchema(
        fields.patternValidator(S3_URL, 'is not an S3 URL', 'Use s3a://BUCKET or s3a://BUCKET/PREFIX.'),
        'Bucket and prefix, as s3a://BUCKET/PREFIX. Spark 4 only.',
        { pattern: S3_URL },
      ),
      endpoint: validatedStringSchema(validateEndpoint, 'URL of the S3 service. Default: AWS.').optional(),
      pathStyle: z
        .boolean()
        .meta({
          description:
            'Whether requests name the bucket in the path instead of the host name. Set it to false for Alibaba OSS and Tencent COS. Default: true with an endpoint, otherwise false.',
        })
        .optional(),
      region: validatedStringSchema(
        fields.patternValidator('^[\\w-]+$', 'is not a region', 'Use a name such as eu-central-1.'),
        'Region of the bucket.',
        {
          default: APPLICATION_DEFAULTS.region,
        },
      ).optional(),
      accessKeyEnv: variable('Name of the environment variable with the access key id.'),
      secretKeyEnv: variable('Name of the environment variable with the secret access key.'),
    }),
  ])
  .meta({
    description:
      'Shared storage for checkpoints and output. With it, Spark applications run on the standalone cluster; without it, each runs in one JVM.',
  });
