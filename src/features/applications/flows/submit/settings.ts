// Pure: the Spark properties, variables and files that give a submitted job its software, storage and Kafka login.
import { basename } from 'node:path/posix';
import { AppError } from '../../../../errors/app-error.js';
import type { Cluster } from '../../../../model/cluster.js';
import { formatPropertyLines } from '../../../../service-files/formats/properties.js';
import { readTemplate } from '../../../../service-files/formats/templates.js';
import { bucketOf, storagePropertiesOf } from '../../model/storage-properties.js';
import { s3SettingsOf } from '../../plan/launcher-files.js';
import type { Job } from './job.js';
import type { KafkaLogin } from './kafka-login.js';
import { howToSetSecrets, secretsOf } from '../../../../model/queries/secrets.js';

type Values = Readonly<Record<string, string>>;

export interface JobSettings {
  /** Defaults, which --conf overrides or, for a list, extends. */
  readonly properties: Values;
  /** Spark properties that must be on no command line. DriverSecrets.java masks them in the UI and the executors' logs. */
  readonly secretProperties: Values;
  /** The environment variables of the driver. */
  readonly environment: Values;
  /** By name, for the run directory. */
  readonly texts: Values;
}

const NONE: JobSettings = { properties: {}, secretProperties: {}, environment: {}, texts: {} };

/** Runs the script, and ends it when the JVM ends. */
export const PYTHON_WRAPPER = 'driver.py';

export function mergeSettings(all: readonly JobSettings[]): JobSettings {
  const merged = (key: keyof JobSettings): Values => Object.fromEntries(all.flatMap((one) => Object.entries(one[key])));
  return {
    properties: merged('properties'),
    secretProperties: merged('secretProperties'),
    environment: merged('environment'),
    texts: merged('texts'),
  };
}

const prefixed = (prefix: string, values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [`${prefix}${key}`, value]));

/** @throws AppError USAGE if the credentials for S3 are not set */
export function storageSettings(cluster: Cluster, env: NodeJS.ProcessEnv): JobSettings {
  const { sparkStorage: storage } = cluster;
  const properties = storagePropertiesOf(cluster);
  if (storage?.kind !== 's3') return { ...NONE, properties };
  const valueOf = (variable: string): string => {
    const value = secretsOf(cluster, env)[variable] ?? '';
    if (value !== '') return value;
    throw new AppError('USAGE', `spark.storage needs ${variable}, which is not set here.`, {
      where: { file: cluster.file },
      todo: [`${howToSetSecrets(cluster, variable)}, then run the same command again.`],
    });
  };
  // Only for this bucket, so that the job can use others with other credentials.
  const prefix = `spark.hadoop.fs.s3a.bucket.${bucketOf(storage.url)}.`;
  const noMetadataService = { AWS_EC2_METADATA_DISABLED: 'true' };
  return {
    ...NONE,
    properties: { ...properties, ...prefixed(prefix, s3SettingsOf(storage)), ...prefixed('spark.executorEnv.', noMetadataService) },
    secretProperties: prefixed(prefix, { 'access.key': valueOf(storage.accessKeyEnv), 'secret.key': valueOf(storage.secretKeyEnv) }),
    environment: noMetadataService,
  };
}

const jsonText = (values: Values): string => `${JSON.stringify(values, null, 2)}\n`;

export function kafkaSettings({ properties, secrets, pem }: KafkaLogin, runDir: string): JobSettings {
  const brokers = properties['bootstrap.servers'] ?? '';
  // submit.sh creates the key file.
  const files = { ca: `${runDir}/kafka-ca.pem`, certificate: `${runDir}/kafka-certificate.pem`, key: `${runDir}/kafka-key.pem` };
  const librdkafka = {
    'bootstrap.servers': brokers,
    ...('zookeeper.connect' in properties && { 'api.version.request': 'false', 'broker.version.fallback': '0.8.2.1' }),
    ...(pem && {
      'security.protocol': 'SSL',
      'ssl.ca.location': files.ca,
      'ssl.certificate.location': files.certificate,
      'ssl.key.location': files.key,
    }),
  };
  return {
    properties: {},
    secretProperties: prefixed('spark.executorEnv.', secrets),
    environment: {
      ...secrets,
      FAMS_OPS_KAFKA_BROKERS: brokers,
      FAMS_OPS_KAFKA_OPTIONS: `${runDir}/kafka.json`,
      FAMS_OPS_KAFKA_PROPERTIES: `${runDir}/kafka.properties`,
      FAMS_OPS_KAFKA_CONFIG: `${runDir}/librdkafka.json`,
      ...(pem && { FAMS_OPS_KAFKA_CA_FILE: files.ca, FAMS_OPS_KAFKA_CERT_FILE: files.certificate, FAMS_OPS_KAFKA_KEY_FILE: files.key }),
    },
    texts: {
      'kafka.json': jsonText(prefixed('kafka.', properties)),
      'kafka.properties': `${formatPropertyLines(Object.entries(properties))}\n`,
      'librdkafka.json': jsonText(librdkafka),
      ...(pem && { [basename(files.ca)]: pem.authorities, [basename(files.certificate)]: pem.chain }),
    },
  };
}

/** Spark puts jars and unpacked archives in an executor's directory. The Python workers of a SQL session run one directory further down. */
export const executorPathsOf = (path: string): readonly string[] => [path, `../${path}`];

/** @param bundles by part, the top-level directory of its archive */
export function pythonSettings(
  { program, dataFiles }: Pick<Job, 'program' | 'dataFiles'>,
  bundles: ReadonlyMap<string, { readonly directory: string }>,
  runDir: string,
  isLocal = false,
): JobSettings {
  const parts = ['code', 'wheels', 'pyspark'].flatMap((part) => {
    const directory = bundles.get(part)?.directory;
    if (directory === undefined) return [];
    return [{ part, paths: part === 'pyspark' ? [`${directory}/pyspark.zip`, `${directory}/py4j.zip`] : [directory] }];
  });
  const uriOf = (path: string): string => `file://${`${runDir}/${path}`.split('/').map(encodeURIComponent).join('/')}`;
  const onExecutors = parts.flatMap(({ part, paths }) => paths.flatMap((path) => executorPathsOf(`fams-${part}/${path}`)));
  const files = dataFiles.map((name) => uriOf(`${bundles.get('code')?.directory ?? ''}/${name}`));
  return {
    ...NONE,
    properties: {
      'spark.pyspark.python': program.python,
      // In local mode, the Python workers inherit the driver's path.
      ...(!isLocal && {
        'spark.archives': parts.map(({ part }) => `${uriOf(`${part}.tgz`)}#fams-${part}`).join(','),
        'spark.executorEnv.PYTHONPATH': onExecutors.join(':'),
      }),
      ...(files.length > 0 && { 'spark.files': files.join(',') }),
    },
    environment: {
      PYTHONPATH: parts.flatMap(({ paths }) => paths.map((path) => `${runDir}/${path}`)).join(':'),
      FAMS_OPS_TRACEBACK: `${runDir}/traceback`,
    },
    texts: { [PYTHON_WRAPPER]: readTemplate('applications/driver.py') },
  };
}
