import type { SparkSoftware } from '../../../model/cluster.js';
import type { SparkGeneration } from '../../../model/spark-generation.js';
import { spark13Generation } from './1.3/generation.js';
import { spark4Generation } from './4/generation.js';

/** Oldest first. */
const sparkGenerations: readonly SparkGeneration[] = [spark13Generation, spark4Generation];

export const supportedSparkVersions: readonly string[] = sparkGenerations.flatMap(({ releases }) => releases);

/** Throws a plain Error for an unsupported version, which a valid inventory cannot contain. */
export function sparkGenerationOf(cluster: { readonly software: { readonly spark: Pick<SparkSoftware, 'version'> } }): SparkGeneration {
  const { spark } = cluster.software;
  const generation = sparkGenerations.find(({ releases }) => releases.includes(spark.version));
  if (generation === undefined) throw new Error(`unsupported Spark version ${spark.version}`);
  return generation;
}
