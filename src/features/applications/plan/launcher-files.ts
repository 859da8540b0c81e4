// The settings that the launcher reads; see jobs/common/src/main/java/fams/application/LaunchSettings.java. Those of the cluster always
// apply. Those of a version are kept with its code, so that the start script can fall back to both.
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type { Cluster, Host } from '../../../model/cluster.js';
import type { Instance, PlannedFile, ResolvedInstances } from '../../../model/component.js';
import { formatPropertyLines } from '../../../service-files/formats/properties.js';
import { heapSizeToKb, sparkDriverJvmFlags } from '../../../service-files/jvm.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { masterUrl, namedSparkReleaseOf, sparkAppPortProperties, sparkDriverUiPort, sparkGenerationOf } from '../../streaming/index.js';
import { sha256 } from '../../../util/sha256.js';
import { mainFileNameOf } from '../model/bundles.js';
import { applicationPathsOf, assignmentsZnodeOf, checkpointOf, placeRootsOf } from '../model/paths.js';
import { instanceIdOf } from '../model/principals.js';
import {
  hasInstances,
  isPython,
  PROGRAM_PATH,
  secretVariablesOf,
  sharedStorageOf,
  usesJvm,
  usesSpark,
  type Application,
  type SparkStorage,
} from '../model/settings.js';
import { storagePropertiesOf } from '../model/storage-properties.js';
import { zookeeperServersOf, type KafkaAccess } from './kafka-access.js';
import type { InstalledProgram } from './software.js';
import { APPLICATION_VARIABLES, referencesIn } from '../model/variables.js';

type Settings = Readonly<Record<string, string>>;

/** How long a stop waits for the current batch. */
export const DRAIN_MS = 120_000;

/** In the files on the hosts, `python` is PySpark. */
export const STORED_KINDS = {
  pyspark: 'python',
  'spark-jar': 'spark-jar',
  java: 'java',
  python: 'plain-python',
  command: 'command',
} as const;

/** The stored kinds of the earlier versions that the launcher of this application can run. */
export function fallbackKindsOf({ program }: Application): readonly string[] {
  const { java, python, command } = STORED_KINDS;
  return usesSpark({ program }) ? [...new Set([STORED_KINDS[program.kind], STORED_KINDS['spark-jar']])] : [java, python, command];
}

const HEADER = '# Written by fams-ops; edits are overwritten.';

const propertiesFile = (path: string, settings: Settings): PlannedFile => ({
  path,
  text: `${HEADER}\n${formatPropertyLines(Object.entries(settings))}\n`,
  mode: 0o640,
});

const prefixed = (prefix: string, values: Settings | readonly string[]): Settings =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [`${prefix}.${key}`, value]));

export interface ApplicationOnHost {
  readonly application: Application;
  readonly instance: Instance;
  readonly resolved: ResolvedInstances;
  readonly program: InstalledProgram;
  readonly access: KafkaAccess;
}

export const pythonDriverPathOf = ({ resolved, instance }: Pick<ApplicationOnHost, 'resolved' | 'instance'>): string =>
  `${hostDirsOf(resolved.cluster, instance.host).bin}/driver.py`;

export const programScriptPathOf = ({ resolved, instance }: ApplicationOnHost): string =>
  `${hostDirsOf(resolved.cluster, instance.host).bin}/program.sh`;

/** Those of the broker and of the controller or ZooKeeper. */
const dataDirsOn = ({ roles, settings }: Host): readonly string[] =>
  roles.flatMap((role) => Object.values(settings[role]?.dirs ?? {}).flat());

/** No service watches it, so that another instance or data directory restarts nothing. The launcher reads it while it runs. */
export const placementFile = ({ application, instance: { host }, resolved }: ApplicationOnHost): PlannedFile =>
  propertiesFile(applicationPathsOf(application.name, resolved.cluster, host).placement, {
    ...(hasInstances(application) ? { instance: instanceIdOf(host) } : !usesSpark(application) && { hostId: instanceIdOf(host) }),
    ...prefixed('kafkaDirectory', dataDirsOn(host)),
  });

export function clusterSettingsFile(subject: ApplicationOnHost): PlannedFile {
  const { application, instance, resolved, program, access } = subject;
  const { cluster } = resolved;
  const { name } = application;
  const { conf, run, log, secrets } = applicationPathsOf(name, cluster, instance.host);
  const storage = sharedStorageOf(application, cluster);
  const { client } = access;
  return propertiesFile(`${conf}.properties`, {
    name,
    run,
    log,
    secrets,
    address: instance.host.address,
    checkpoint: checkpointOf(application, cluster, instance.host),
    workingDirectory: placeRootsOf(application, cluster, instance.host).work,
    ...(client && { advertised: cluster.hosts.flatMap(({ advertise }) => advertise?.host ?? []).join(',') }),
    ...(application.state === 'cache' && { state: application.state }),
    drainMs: String(DRAIN_MS),
    ...(!usesSpark(application) && { clientJars: program.runtimeJars, programScript: programScriptPathOf(subject) }),
    jobsJar: program.jobsJar,
    ...(program.pyspark && { pyspark: program.pyspark.dir }),
    ...(application.program.kind !== 'spark-jar' && { pythonDriver: pythonDriverPathOf(subject) }),
    ...(client === null && { zookeeper: zookeeperServersOf(resolved), znode: `${assignmentsZnodeOf(cluster)}/${name}` }),
    ...(storage && { master: masterUrl(resolved) }),
    ...(storage && client && prefixed('clientFile', [client.certificate.path, client.truststore.path])),
    ...(storage?.kind === 'directory' && { sharedDirectory: storage.directory }),
    ...(storage?.kind === 's3' && { s3Jars: program.s3?.dir ?? '', ...prefixed('s3', s3SettingsOf(storage)) }),
    ...(usesSpark(application) && prefixed('cluster.conf', sparkDefaultsOf(subject, storage))),
  });
}

/** The provider is named, because the default chain would ask the instance metadata service. */
export const s3SettingsOf = ({ endpoint, pathStyle = endpoint !== null, region }: Extract<SparkStorage, { kind: 's3' }>): Settings => ({
  ...(endpoint !== null && { endpoint }),
  ...(pathStyle && { 'path.style.access': 'true' }),
  'endpoint.region': region,
  'aws.credentials.provider': 'org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider',
});

function sparkDefaultsOf({ application, instance, resolved }: ApplicationOnHost, storage: SparkStorage | undefined): Settings {
  const { cluster } = resolved;
  const common = {
    // The default codec, snappy, has no native library for ARM64 or Alpine.
    'spark.io.compression.codec': 'lzf',
    'spark.ui.showConsoleProgress': 'false',
    'spark.ui.port': String(sparkDriverUiPort(instance, resolved)),
    // Each partition of a stateful query writes its own files in every batch, so Spark's 200 would dominate the batch time.
    'spark.sql.shuffle.partitions': String(2 * application.cores),
    ...Object.fromEntries(sparkAppPortProperties(cluster)),
  };
  if (storage === undefined) return { ...common, ...localModeSettings(cluster) };
  return {
    ...common,
    'spark.driver.host': instance.host.address,
    ...storagePropertiesOf(cluster),
    ...(storage.kind === 's3' && { 'spark.executorEnv.AWS_EC2_METADATA_DISABLED': 'true' }),
  };
}

/** No other process connects to the driver, so it leaves the ports of the cluster's range to those that need them. */
const localModeSettings = (cluster: Cluster): Settings => ({
  'spark.driver.host': '127.0.0.1',
  ...Object.fromEntries(sparkGenerationOf(cluster).programPorts.map((key) => [key, '0'])),
});

export function versionFilesOf(subject: ApplicationOnHost): readonly PlannedFile[] {
  const { application, instance, resolved, program } = subject;
  const { cluster } = resolved;
  const { kind, mainClass, module, command, python } = application.program;
  const { ready, memoryLimit } = application;
  const { conf, version } = applicationPathsOf(application.name, cluster, instance.host);
  const secrets = Object.keys(secretVariablesOf(application, cluster)).toSorted();
  const settings = {
    kind: STORED_KINDS[kind],
    main: mainFileNameOf(application.program),
    ...(mainClass !== null && { class: mainClass }),
    ...(module !== null && { module }),
    ...(kind === 'python' && { python }),
    ...prefixed('command', command),
    ...(application.restart === 'always' && { restart: application.restart }),
    ...(application.everyMs !== null && { everyMs: String(application.everyMs) }),
    ...(ready && { 'ready.port': String(ready.port), ...(ready.path !== undefined && { 'ready.path': ready.path }) }),
    ...(ready?.host !== undefined && { 'ready.host': ready.host }),
    ...(memoryLimit !== undefined && { memoryBytes: String(heapSizeToKb(memoryLimit) * 1024) }),
    cores: String(application.cores),
    ...prefixed('arg', application.args),
    ...prefixed('secret', secrets),
    ...prefixed('variable', [...Object.keys(application.env), ...Object.keys(application.secretsEnv), 'FAMS_OPS_CHECKPOINT']),
    ...prefixed('conf', {
      ...(kind === 'pyspark' && { 'spark.pyspark.python': python }),
      ...(sharedStorageOf(application, cluster) && { 'spark.executor.memory': application.executorMemory }),
      ...application.config,
    }),
  };
  const digest = sha256(JSON.stringify([settings, application.env, program.parts.map(({ bundle }) => bundle.digest)]));
  // Not in the digest, so that another release of Spark does not run a finished application again.
  const spark = usesSpark(application) ? namedSparkReleaseOf(cluster) : null;
  return [
    propertiesFile(version, { digest, ...settings, ...(spark !== null && { spark }), ...expansionSettingsOf(application) }),
    { path: `${conf}.version.sh`, text: versionScriptOf(subject, secrets.length > 0), mode: 0o640 },
  ];
}

/** They follow from the other settings, and are no part of the digest, so that a finished application of 0.9.0 stays finished. */
function expansionSettingsOf({ args, env }: Application): Settings {
  const used = [...args, ...Object.values(env)].flatMap(referencesIn);
  return {
    ...prefixed(
      'expand',
      APPLICATION_VARIABLES.filter((name) => used.includes(name)),
    ),
    ...prefixed('template', Object.fromEntries(Object.entries(env).filter(([, text]) => referencesIn(text).length > 0))),
  };
}

function versionScriptOf({ application, instance, resolved, program }: ApplicationOnHost, hasSecrets: boolean): string {
  const current = `${applicationPathsOf(application.name, resolved.cluster, instance.host).run}.current`;
  const { pyspark } = program;
  const pythonPath = [
    `${current}/code`,
    `${current}/wheels`,
    ...(pyspark ? [`${pyspark.dir}/pyspark.zip`, `${pyspark.dir}/py4j.zip`] : []),
  ];
  const variables = { ...application.env, ...(isPython(application.program) && { PYTHONPATH: pythonPath.join(':') }) };
  const flags = [...sparkDriverJvmFlags(instance.java, application.memory), ...application.jvmOptions];
  const lines = [
    HEADER,
    // Python buffers what it prints to a pipe, also if a command starts it.
    usesJvm(application.program)
      ? `set -- ${flags.map(quoteShellArg).join(' ')}`
      : `export PATH="${PROGRAM_PATH}:$JAVA_HOME/bin" PYTHONUNBUFFERED=1`,
    ...Object.entries(variables).map(([name, value]) => `export ${name}=${quoteShellArg(value)}`),
    ...(hasSecrets ? [`. ${quoteShellArg(`${current}/secrets`)}`] : []),
  ];
  return `${lines.join('\n')}\n`;
}

/** Identifies what the user has declared, whatever the cluster and its Java are. @param text a version's properties */
export const versionDigestIn = (text: string | null): string | undefined => /^digest=(\w+)$/m.exec(text ?? '')?.[1];

/** The names of a version's secret variables. */
export const secretNamesIn = (text: string): readonly string[] =>
  [...text.matchAll(/^secret\.\d+=(\w+)$/gm)].flatMap(([, name]) => name ?? []);
