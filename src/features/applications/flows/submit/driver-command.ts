import { basename, dirname } from 'node:path/posix';
import type { Instance, ResolvedInstances } from '../../../../model/component.js';
import { sparkDriverJvmFlags, tmpDirFlag } from '../../../../service-files/jvm.js';
import { hostDirsOf } from '../../../../service-files/paths.js';
import {
  JOBS_JAR,
  masterUrl,
  sparkAppPortProperties,
  sparkAuthJavaAgentFlag,
  sparkBaseEnvironment,
  sparkBundle,
  sparkDriverUiPort,
  sparkGenerationOf,
  streamingJobsBundle,
  UTF8_JVM_OPTIONS,
} from '../../../streaming/index.js';
import { executorPathsOf, PYTHON_WRAPPER, type JobSettings } from './settings.js';

export const LOOPBACK = '127.0.0.1';

export interface DriverRuntime {
  readonly sparkHome: string;
  readonly jobsJar: string;
  readonly agentFlag: string;
}

/** What `launch` has installed on a host with a Spark role. */
export const installedRuntimeOf = (instance: Instance, resolved: ResolvedInstances): DriverRuntime => ({
  sparkHome: sparkBundle(instance, resolved).dir,
  jobsJar: `${streamingJobsBundle(instance, resolved).dir}/${JOBS_JAR}`,
  agentFlag: sparkAuthJavaAgentFlag(instance, resolved),
});

export interface SubmittedApp {
  /** Set for Spark's local mode. */
  readonly local?: DriverRuntime;
  /** Path of the jar or the script on the driver's host. */
  readonly main: string;
  /** Null for Python. */
  readonly mainClass: string | null;
  /** Libraries for the driver and the executors. */
  readonly jars: readonly string[];
  readonly settings: Omit<JobSettings, 'texts'>;
  readonly arguments: readonly string[];
  readonly name: string;
  readonly cores: number;
  readonly driverMemory: string;
  readonly executorMemory: string;
  /** Spark properties from --conf. They override the fams-ops defaults. */
  readonly conf: ReadonlyMap<string, string>;
  readonly runDir: string;
}

/** The host directory for submitted applications: their jars, working directories and active runs. */
export const submittedAppsDir = ({ host }: Instance, { cluster }: ResolvedInstances): string =>
  `${hostDirsOf(cluster, host).base}/submitted`;

const LAUNCHER_CLASS = 'fams.streaming.SubmittedProgram';
/** Properties that --conf rejects, each with the reason or the alternative. */
export const RESERVED_SPARK_CONF: Readonly<Record<string, string>> = {
  'spark.app.name': 'use --name',
  'spark.authenticate': 'the cluster always requires authentication',
  'spark.authenticate.secret': 'the driver reads the secret from a file on its host',
  'spark.cores.max': 'use --cores',
  'spark.driver.host': "fams-ops sets it to the host's address",
  'spark.driver.memory': 'use --driver-memory',
  'spark.executor.memory': 'use --executor-memory',
  'spark.local.dir': 'fams-ops keeps it under its own directory',
  'spark.logConf': 'it would print the Spark secret',
  'spark.jars': "use --packages, or include the dependencies in the application's jar",
  'spark.master': 'fams-ops derives it from the host roles',
  'spark.ui.filters': 'fams-ops installs its own filter; use spark.ui.allow in the inventory to control web UI access',
  'spark.ui.killEnabled': 'kill links in the web UI are disabled; use Ctrl-C to stop the application',
};

/** The lists that --conf extends, each with its separator. */
const LIST_PROPERTIES: Readonly<Record<string, string>> = {
  'spark.archives': ',',
  'spark.executorEnv.PYTHONPATH': ':',
  'spark.files': ',',
  'spark.plugins': ',',
};

/** A Maven package can contain Python modules, as Delta Lake's does. They come last, so that a wheel takes precedence. */
export function withPackagesOnPythonPath(settings: SubmittedApp['settings'], jars: readonly string[]): SubmittedApp['settings'] {
  const packages = jars.filter((jar) => dirname(jar).endsWith('.packages'));
  const extended = (values: JobSettings['properties'], key: string, paths: readonly string[]): JobSettings['properties'] =>
    values[key] === undefined ? values : { ...values, [key]: [values[key], ...paths].join(':') };
  const onExecutors = packages.flatMap((jar) => executorPathsOf(basename(jar)));
  return {
    ...settings,
    environment: extended(settings.environment, 'PYTHONPATH', packages),
    properties: extended(settings.properties, 'spark.executorEnv.PYTHONPATH', onExecutors),
  };
}

function sparkConfOf(app: SubmittedApp, address: string): Map<string, string> {
  const conf = new Map([
    ['spark.driver.host', address],
    // The default codec, snappy, has no native library for ARM64 or Alpine.
    ['spark.io.compression.codec', 'lzf'],
    // Disable Spark's progress bars, which would be mixed into the application's output.
    ['spark.ui.showConsoleProgress', 'false'],
    ...Object.entries(app.settings.properties),
  ]);
  for (const [key, value] of app.conf) {
    const separator = LIST_PROPERTIES[key];
    conf.set(key, separator === undefined ? value : [conf.get(key), value].filter(Boolean).join(separator));
  }
  return conf;
}

export function sparkDriverCommand(
  instance: Instance,
  resolved: ResolvedInstances,
  app: SubmittedApp,
): { readonly argv: readonly string[]; readonly environment: Readonly<Record<string, string>> } {
  const { host, java } = instance;
  const places = hostDirsOf(resolved.cluster, host);
  const isLocal = app.local !== undefined;
  const { sparkHome, jobsJar: jobs, agentFlag } = app.local ?? installedRuntimeOf(instance, resolved);
  const conf = sparkConfOf(app, host.address);
  const { javaOptions, consoleLog, submitted, jars: jarsDir } = sparkGenerationOf(resolved.cluster);
  conf.set('spark.extraListeners', [...submitted.listeners, conf.get('spark.extraListeners')].filter(Boolean).join(','));
  const extraClassPath = conf.get('spark.driver.extraClassPath');
  const ports = [...sparkAppPortProperties(resolved.cluster), ['spark.ui.port', String(sparkDriverUiPort(instance, resolved))]];
  // Executors need the jobs jar to access files on the driver's host.
  const jars = [...(submitted.sharesFiles ? [jobs] : []), ...app.jars];
  // JDBC finds a driver, and Hadoop a file system, only on the JVM's own class path.
  const libraries = new Set(app.jars.map((jar) => `${dirname(jar)}/*`));
  const argv = [
    `${java.home}/bin/java`,
    ...sparkDriverJvmFlags(java, app.driverMemory),
    tmpDirFlag(places),
    agentFlag,
    ...UTF8_JVM_OPTIONS,
    // Pass ports as system properties, not --conf: FreePorts.java reads them as the starting points of its search for free ports.
    ...ports.map(([key, port]) => `-D${key}=${port}`),
    // JVM options go on the command line, because the java launcher prints a notice when it uses JDK_JAVA_OPTIONS.
    ...(javaOptions(java)?.split(' ') ?? []),
    ...submitted.javaOptions(java),
    consoleLog,
    ...splitJavaOptions(conf.get('spark.driver.extraJavaOptions') ?? ''),
    ...[
      '-cp',
      [app.runDir, jobs, `${sparkHome}/${jarsDir}/*`, ...libraries, ...(extraClassPath === undefined ? [] : [extraClassPath])].join(':'),
    ],
    ...[LAUNCHER_CLASS, app.runDir, ...(submitted.sharesFiles ? [isLocal ? LOOPBACK : host.address] : [])],
    ...[
      '--master',
      isLocal ? `local[${app.cores}]` : masterUrl(resolved),
      ...(app.mainClass === null ? [] : ['--class', app.mainClass]),
      '--name',
      app.name,
    ],
    ...['--driver-memory', app.driverMemory],
    ...(isLocal ? [] : ['--executor-memory', app.executorMemory, '--total-executor-cores', String(app.cores)]),
    ...(jars.length > 0 && !isLocal ? ['--jars', jars.join(',')] : []),
    ...[...conf].flatMap(([key, value]) => ['--conf', `${key}=${value}`]),
    ...(app.mainClass === null ? [`${app.runDir}/${PYTHON_WRAPPER}`] : []),
    app.main,
    ...app.arguments,
  ];
  // SubmittedProgram.java turns these variables into system properties.
  const secrets = Object.entries(app.settings.secretProperties).map(
    ([key, value], i) => [`FAMS_OPS_SECRET_PROPERTY_${i}`, `${key}=${value}`] as const,
  );
  const environment = { JAVA_HOME: java.home, ...sparkBaseEnvironment(instance, places, sparkHome), ...app.settings.environment };
  return { argv, environment: { ...environment, ...Object.fromEntries(secrets) } };
}

/** Splits an option string as Spark does: at whitespace outside quotes. */
export function splitJavaOptions(text: string): readonly string[] {
  const argv = text.match(/(?:[^\s"'\\]|\\.|"(?:[^"\\]|\\.)*"|'[^']*')+/gs) ?? [];
  return argv.map((arg) =>
    arg.replace(
      /\\(.)|"((?:[^"\\]|\\.)*)"|'([^']*)'/gs,
      (_all, bare?: string, double?: string, single?: string) =>
        bare ?? (double === undefined ? (single ?? '') : double.replace(/\\(.)/gs, '$1')),
    ),
  );
}
