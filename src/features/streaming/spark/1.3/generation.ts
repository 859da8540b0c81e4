// Support for Spark 1.3.1, which is used with Kafka 0.8 and ZooKeeper.
import type { SparkGeneration } from '../../../../model/spark-generation.js';
import { addOpensOptions, JAVA_THAT_WARNS, NO_WARNINGS_OPTIONS } from '../jdk-internals.js';
import { spark13ConfigKeys } from './keys.js';
import type { JavaFacts } from '../../../../model/facts.js';

/** Packages that Spark and its serializer access by reflection. Java 16 and later deny this by default. */
const OPENED_PACKAGES = [
  ...['java.lang', 'java.lang.invoke', 'java.lang.ref', 'java.lang.reflect', 'java.io', 'java.net', 'java.nio'],
  ...['java.nio.channels.spi', 'java.util', 'java.util.concurrent', 'java.util.concurrent.atomic', 'java.util.concurrent.locks'],
  ...['java.util.regex', 'java.util.zip', 'java.math', 'java.text', 'java.security', 'sun.nio.ch', 'sun.nio.cs'],
  ...['sun.security.action', 'sun.util.calendar', 'sun.net.dns', 'jdk.internal.ref', 'jdk.internal.misc'],
];

/** JDK_JAVA_OPTIONS for Spark 1.3.1; null on Java 8. Java 9+ must be told to ignore the -XX:MaxPermSize that workers give executors. */
export function spark13JavaOptions({ major }: JavaFacts): string | null {
  if (major < 9) return null;
  const quiet = major >= JAVA_THAT_WARNS ? NO_WARNINGS_OPTIONS : [];
  return ['-XX:+IgnoreUnrecognizedVMOptions', ...addOpensOptions(OPENED_PACKAGES, major), ...quiet].join(' ');
}

/** Java 9 to 15 allow Hadoop's lookup of the Kerberos realm, but warn of it in the application's output. */
const submittedJavaOptions = ({ major }: JavaFacts): readonly string[] =>
  major >= 9 && major <= 15 ? ['--add-opens=java.security.jgss/sun.security.krb5=ALL-UNNAMED'] : [];

export const spark13Generation: SparkGeneration = {
  releases: ['1.3.1'],
  impliedRelease: '1.3.1',
  jars: 'lib',
  executorScript: 'bin/compute-classpath.sh',
  jobs: 'spark-1.3',
  keys: spark13ConfigKeys,
  minJava: 8,
  javaOptions: spark13JavaOptions,
  environment: {},
  hostOption: '--ip',
  uiBindsAllInterfaces: true,
  supportsStandbyMasters: true,
  hasStructuredStreaming: false,
  logging: { template: 'spark/log4j.properties', suffix: 'log4j.properties' },
  programPorts: [
    'spark.driver.port',
    'spark.executor.port',
    'spark.blockManager.port',
    'spark.fileserver.port',
    'spark.broadcast.port',
    'fams.files.port',
  ],
  consoleLog: '-Dlog4j.configuration=submitted-log4j.properties',
  submitted: {
    listeners: ['fams.streaming.ProgramListener', 'fams.streaming.LostCores'],
    sharesFiles: true,
    scala: '2.10',
    javaOptions: submittedJavaOptions,
  },
  hasLegacyClient: true,
  usesCds: false,
  brokerPort: 'broker',
  clientFilesOf: () => null,
};
