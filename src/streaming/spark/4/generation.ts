// Support for Spark 4, which is used with Kafka 4.
import { INTERNAL_LISTENER, mtlsClientConfig } from '../../../kafka/index.js';
import type { SparkGeneration, SnapshotTopicSettings } from '../../../model/spark-generation.js';
import type { JavaFacts } from '../../../model/facts.js';
import { addOpensOptions, NO_WARNINGS_OPTIONS } from '../jdk-internals.js';
import { spark4ConfigKeys } from './keys.js';
import { hotListJobGroupId } from '../../../model/queries/jobs.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import { instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { planBundleInstall, hostDirsOf } from '../../../service-files/paths.js';

/** Commit settings of the calculator (the job that ranks pages) on Spark 4, where it commits in a Kafka transaction. */
const transactionalCommitConfig = (snapshots: SnapshotTopicSettings, _instance: Instance, resolved: ResolvedInstances): string => {
  const group = hotListJobGroupId(resolved.cluster);
  return renderProperties({
    template: readTemplate('jobs/4/commit.properties'),
    values: { ...snapshots, group, transactionalId: group, beginAnew: resetInstructions(snapshots.snapshots, resolved) },
  }).trimEnd();
};

/** Instructions for resetting the page ranking: after a `begin-anew` record in the snapshot topic, the ranking job starts from zero. */
function resetInstructions(topic: string, resolved: ResolvedInstances): string {
  const [broker] = instancesOf(resolved, 'kafka');
  if (broker === undefined) throw new Error('the calculator has no brokers');
  const { conf } = hostDirsOf(resolved.cluster, broker.host);
  const connectArgs = [
    '--bootstrap-server',
    instanceEndpoint(broker, INTERNAL_LISTENER.port),
    '--command-config',
    `${conf}/tools.properties`,
  ];
  const lines = [
    `. ${quoteShellArg(`${conf}/tools.env`)}`,
    `cd ${quoteShellArg(planBundleInstall('kafka', broker, resolved).dir)}`,
    `echo begin-anew | bin/kafka-console-producer.sh ${[...connectArgs, '--topic', topic].map(quoteShellArg).join(' ')}`,
  ];
  return `on ${broker.host.name} type \`${lines.join('; ')}\``;
}

/** Packages that Spark and its serializer access by reflection. */
const OPENED_PACKAGES = [
  ...['java.lang', 'java.lang.invoke', 'java.lang.reflect', 'java.io', 'java.net', 'java.nio', 'java.util', 'java.util.concurrent'],
  ...['java.util.concurrent.atomic', 'jdk.internal.ref', 'sun.nio.ch', 'sun.nio.cs', 'sun.security.action', 'sun.util.calendar'],
];

/** JVM options that Spark 4 needs, taken from its launcher (JavaModuleOptions). */
const spark4JavaOptions = ({ major }: JavaFacts): string =>
  [
    '-XX:+IgnoreUnrecognizedVMOptions',
    ...addOpensOptions(OPENED_PACKAGES, major),
    '-Dio.netty.tryReflectionSetAccessible=true',
    ...NO_WARNINGS_OPTIONS,
  ].join(' ');

export const spark4Generation: SparkGeneration = {
  release: '4.3.0',
  jars: 'jars',
  executorScript: null,
  jobs: 'spark-4',
  keys: spark4ConfigKeys,
  minJava: 17,
  javaOptions: spark4JavaOptions,
  // Without SPARK_SCALA_VERSION, a worker looks for the build directories of a Spark source tree and fails to start executors.
  environment: { SPARK_SCALA_VERSION: '2.13' },
  hostOption: '--host',
  uiBindsAllInterfaces: false,
  // Master failover requires ZooKeeper.
  supportsStandbyMasters: false,
  hasStructuredStreaming: true,
  logging: { template: 'spark/4/log4j2.properties', suffix: 'log4j2.properties', log4j2: true },
  programPorts: ['spark.driver.port', 'spark.driver.blockManager.port', 'spark.blockManager.port'],
  consoleLog: '-Dlog4j2.configurationFile=submitted-log4j2.properties',
  submitted: { listeners: ['fams.streaming.ProgramListener'], sharesFiles: false, scala: '2.13', javaOptions: () => [] },
  hasLegacyClient: false,
  brokerPort: INTERNAL_LISTENER.port,
  clientFilesOf: mtlsClientConfig,
  commitLines: transactionalCommitConfig,
};
