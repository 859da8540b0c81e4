// Support for Spark 4, which is used with Kafka 4.
import { INTERNAL_LISTENER, mtlsClientConfig } from '../../../kafka/index.js';
import type { SparkGeneration } from '../../../model/spark-generation.js';
import type { JavaFacts } from '../../../model/facts.js';
import { addOpensOptions, NO_WARNINGS_OPTIONS } from '../jdk-internals.js';
import { spark4ConfigKeys } from './keys.js';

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
};
