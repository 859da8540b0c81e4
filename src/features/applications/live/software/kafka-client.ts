// The jars that the launcher needs on a host without Spark, and that a Java program without a Kafka client gets. See JavaCommand.java.
import { readBundleLockFile, type PinnedJar } from '../../../../bundle/lock.js';
import { sparkProduct } from '../../../../bundle/products/spark.js';

const CLIENT_JAR =
  /^(kafka-clients|kafka_2.10|zkclient|zookeeper|scala-library|metrics-core|lz4|snappy-java|zstd-jni|reload4j|slf4j-(api|log4j12)|log4j)-/;

/** They are Spark's, because the launcher is compiled against those. */
export async function kafkaClientJarsOf(sparkVersion: string): Promise<readonly PinnedJar[]> {
  const lock = await readBundleLockFile(sparkProduct, { version: sparkVersion, sha256: null });
  if (lock === undefined) throw new Error(`no lock file for Spark ${sparkVersion}`);
  return lock.jars.filter(({ file }) => CLIENT_JAR.test(file));
}
