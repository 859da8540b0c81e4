// Each application is a component of the streaming tier. Its service is the launcher in jobs/, which runs the user's code.
import { extname } from 'node:path/posix';
import { AppError } from '../../../errors/app-error.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type { Cluster } from '../../../model/cluster.js';
import type { ComponentSpec, Instance, Layout, PlannedFile, ResolvedInstances } from '../../../model/component.js';
import { applicationComponentOf, applicationNameOf, type ApplicationComponent } from '../../../model/queries/applications.js';
import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { allowsCds } from '../../../service-files/cds.js';
import { fillTemplate, readTemplate } from '../../../service-files/formats/templates.js';
import { buildJvmService } from '../../../service-files/jvm-service.js';
import { baseDirLayout, hostDirsOf } from '../../../service-files/paths.js';
import * as spark from '../../streaming/index.js';
import { LOCAL_JARS_DIR } from '../model/bundles.js';
import { applicationPathsOf, checkpointOf } from '../model/paths.js';
import { principalOf } from '../model/principals.js';
import { applicationsOf, sharedStorageOf, usesJvm, usesSpark, type Application } from '../model/settings.js';
import { beforeFilesOf } from './before.js';
import { kafkaAccessOf } from './kafka-access.js';
import {
  clusterSettingsFile,
  fallbackKindsOf,
  DRAIN_MS,
  placementFile,
  programScriptPathOf,
  pythonDriverPathOf,
  versionFilesOf,
  type ApplicationOnHost,
} from './launcher-files.js';
import { installedProgramOf } from './software.js';
import { FORK_FLAG, JIT_C1_ONLY_FLAG, sparkDriverJvmFlags } from '../../../service-files/jvm.js';
import { unmatchedPatterns } from '../../../model/queries/topic-patterns.js';

/** Leaves time for the application's shutdown hooks. */
const STOP_MS = DRAIN_MS + 40_000;

const SMALL_LAUNCHER_HEAP = '48m';

/** For a launcher whose program is a child process. It starts faster and stays under 100 MB without Log4j 2 and the C2 compiler. */
const smallLauncherFlags = ({ java }: Instance): readonly string[] => [
  // The probe of `ready` needs IPv6 for a program that listens on ::1, as Node does for "localhost".
  ...sparkDriverJvmFlags(java, SMALL_LAUNCHER_HEAP).filter((flag) => !flag.includes('preferIPv4Stack')),
  ...['-Xms8m', '-Xmn2m', '-XX:+UseSerialGC', '-XX:-UsePerfData', JIT_C1_ONLY_FLAG, '-XX:CICompilerCount=1', FORK_FLAG],
  ...['-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider', '-Dslf4j.internal.verbosity=ERROR'],
];

/** Enough to name the application, and to stop it after it was removed from the inventory. */
export const bareApplicationSpec = (name: ApplicationComponent): ComponentSpec => ({
  name,
  title: `Application ${applicationNameOf(name)}`,
  tier: 'streaming',
  needs: [KAFKA_COMPONENT],
  placement: 'explicit',
  section: { key: 'applications', heap: '', heapKey: 'memory', ports: {}, dirs: {}, configDirs: [], config: {} },
  id: null,
  roster: null,
  formsQuorum: false,
  keys: { of: 'Spark', known: {}, owned: {}, patterns: [] },
  softwareDirs: spark.sparkInstallDirs,
  hasPlainLog: true,
  minJava: 0,
  deployedConfig: null,
  layout: () => {
    throw new AppError('BUG', `${name} is not in the inventory`, { todo: ['Report this bug.'] });
  },
});

/** @param installed the applications that the hosts have, which may not be in the inventory */
export function applicationSpecsOf(cluster: Cluster, installed: readonly ApplicationComponent[]): readonly ComponentSpec[] {
  const declared = applicationsOf(cluster).map((application) => specOf(application, cluster));
  const removed = [...new Set(installed)].filter((component) => !declared.some(({ name }) => name === component));
  return [...declared, ...removed.toSorted().map(bareApplicationSpec)];
}

function specOf(application: Application, cluster: Cluster): ComponentSpec {
  const { minJava, hasLegacyClient } = spark.sparkGenerationOf(cluster);
  return {
    ...bareApplicationSpec(applicationComponentOf(application.name)),
    ...(sharedStorageOf(application, cluster) && { needs: [KAFKA_COMPONENT, 'spark-worker'] }),
    minJava,
    ...(usesSpark(application) && { maxJava: spark.maxJavaOf }),
    ...(!hasLegacyClient && { principals: (current) => current.hosts.map((host) => principalOf(application, current, host)) }),
    layout: (instance, resolved) => layoutOf(application, instance, resolved),
  };
}

function layoutOf(application: Application, instance: Instance, resolved: ResolvedInstances): Layout {
  const { cluster } = resolved;
  const { component, host } = instance;
  const dirs = hostDirsOf(cluster, host);
  const paths = applicationPathsOf(application.name, cluster, host);
  const storage = sharedStorageOf(application, cluster);
  const hasExecutors = storage !== undefined;
  const isSpark = usesSpark(application);
  const program = installedProgramOf(application.program, instance, resolved);
  const access = kafkaAccessOf({ name: application.name, prefix: paths.conf, hasExecutors }, instance, resolved);
  const subject = { application, instance, resolved, program, access };
  const settings = clusterSettingsFile(subject);
  const environment = environmentOf(subject);
  const { suffix, log4j2 } = spark.sparkGenerationOf(cluster).logging;
  // A variable such as JAVA_TOOL_OPTIONS has options too.
  const usesCds = isSpark && allowsCds(application.memory, [...application.jvmOptions, ...Object.values(application.env)]);
  const { service, files } = buildJvmService(instance, dirs, {
    mainClass: 'fams.application.Launcher',
    heap: null,
    flags: [`-Djava.io.tmpdir=${paths.scratch}`, ...(isSpark ? [] : smallLauncherFlags(instance))],
    arguments: [settings.path],
    configFiles: [settings, ...versionFilesOf(subject), ...access.files, ...supportFilesOf(subject)],
    preStart: startScriptOf(subject),
    log4j: { path: `${dirs.conf}/applications-${suffix}`, text: readTemplate(`applications/${suffix}`), mode: 0o644 },
    ...(log4j2 && { log4j2 }),
    classPath: [
      program.jobsJar,
      `${program.runtimeJars}/*`,
      ...(program.s3 ? [`${program.s3.dir}/*`] : []),
      ...(isSpark ? [`${paths.run}.current/code/${LOCAL_JARS_DIR}/*`, `${paths.run}.current/packages/*`] : []),
    ],
    cds: usesCds ? spark.sparkCdsArchive(instance, resolved) : undefined,
    software: program.all,
    environment: { ...environment, FAMS_OPS_TRACEBACK: `${paths.scratch}/traceback` },
    logs: [`${component}.log`, `${component}.out`],
    stopMs: STOP_MS,
  });
  const uiPorts = isSpark ? [spark.driverUiPortRange(spark.sparkDriverUiPort(instance, resolved))] : [];
  return {
    ports: [],
    portRanges: [...uiPorts, ...(hasExecutors ? [spark.sparkAppPortRange(cluster)] : [])],
    connectsTo: [KAFKA_COMPONENT, ...(access.client ? [] : ['zookeeper' as const]), ...(hasExecutors ? ['spark-master' as const] : [])],
    dirs: [...baseDirLayout(host, dirs), { path: spark.sparkScratchDir(dirs), mode: 0o700 }],
    ...(application.everyMs !== null && { scheduledGroups: scheduledGroupsOf(application, cluster) }),
    dataDirs: [],
    bundles: program.all,
    files: [placementFile(subject), ...files, ...beforeFilesOf(subject, environment), ...(access.client ? [access.client.truststore] : [])],
    ...(access.client && { certificates: [access.client.certificate] }),
    ...(isSpark && { secret: spark.sparkSecretFileOf(instance, resolved) }),
    service,
    stateFile: paths.state,
    config: null,
    heaps: [...(usesJvm(application.program) ? [application.memory] : []), ...(isSpark ? [] : [SMALL_LAUNCHER_HEAP])],
  };
}

/** The groups of its user count only if they cannot be those of an application that should always run. */
function scheduledGroupsOf({ name, user, deployedAccess }: Application, cluster: Cluster): readonly string[] {
  const steady = applicationsOf(cluster).filter((other) => other.everyMs === null && !usesSpark(other));
  const isShared = steady.some((other) => other.user === user);
  const others = applicationsOf(cluster).flatMap((other) => (other.everyMs === null ? [other.name] : []));
  const declared = isShared ? [] : (cluster.users.find((one) => one.name === user)?.groups ?? []);
  const patterns =
    deployedAccess?.groups.filter((group) => !steady.some((other) => other.deployedAccess?.groups.includes(group) === true)) ?? declared;
  return [name, ...unmatchedPatterns(patterns, others).filter((pattern) => pattern !== '*')];
}

function supportFilesOf(subject: ApplicationOnHost): readonly PlannedFile[] {
  const { application, instance, resolved, access } = subject;
  return [
    // This file changes with the certificate, which a JVM loads only once.
    ...(access.client ? [access.client.settings] : []),
    usesSpark(application)
      ? spark.uiAllowListFile(instance, resolved)
      : { path: programScriptPathOf(subject), text: readTemplate('applications/program.sh'), mode: 0o755 },
    ...(application.program.kind !== 'spark-jar'
      ? [{ path: pythonDriverPathOf(subject), text: readTemplate('applications/driver.py'), mode: 0o644 }]
      : []),
  ];
}

function startScriptOf(subject: ApplicationOnHost): PlannedFile {
  const { application, instance, resolved, program } = subject;
  const { component, host } = instance;
  const { cluster } = resolved;
  const { run, conf, bundles, scratch, work, log } = applicationPathsOf(application.name, cluster, host);
  const paths = { run, conf, bundles, scratch, work, log: `${log}.log`, programScript: programScriptPathOf(subject) };
  const quoted = Object.entries(paths).map(([key, path]) => [key, quoteShellArg(path)] as const);
  const parts = program.parts.map(({ bundle }) => extname(bundle.name).slice(1)).join(' ');
  const writtenFiles = readTemplate('scripts/written-files.sh');
  const text = fillTemplate(readTemplate('applications/application.before'), {
    component,
    parts,
    writtenFiles,
    fallbackKinds: fallbackKindsOf(application).join('|'),
    isSpark: String(usesSpark(application)),
    ...Object.fromEntries(quoted),
  });
  return { path: `${hostDirsOf(cluster, host).bin}/${component}.before`, text, mode: 0o755 };
}

function environmentOf({ application, instance, resolved, program, access }: ApplicationOnHost): Readonly<Record<string, string>> {
  const { cluster } = resolved;
  const { scratch } = applicationPathsOf(application.name, cluster, instance.host);
  return {
    ...(usesSpark(application) && {
      ...spark.sparkEnvironment(instance, resolved, hostDirsOf(cluster, instance.host), program.runtime.dir),
      SPARK_LOCAL_DIRS: scratch,
    }),
    ...(program.s3 && { AWS_EC2_METADATA_DISABLED: 'true' }),
    LC_ALL: 'C.UTF-8',
    ...access.variables,
    FAMS_OPS_APPLICATION: application.name,
    FAMS_OPS_CHECKPOINT: checkpointOf(application, cluster, instance.host),
  };
}
