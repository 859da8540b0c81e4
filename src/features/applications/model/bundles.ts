// The bundles that a program needs beside Spark. Each is installed as `bundles/NAME` in the base directory.
import type { Cluster } from '../../../model/cluster.js';
import { usesJvm, usesSpark, type Program, type SparkStorage } from './settings.js';

export interface ProgramBundles {
  /** The script or jar under `mainFileNameOf`, and beside it the modules that a script imports and the `files`. */
  readonly code: string;
  /** The unpacked wheels: a directory for PYTHONPATH. */
  readonly wheels?: string;
  /** The jars of the Maven packages, without those that Spark provides. */
  readonly packages?: string;
  /** `pyspark.zip` and `py4j.zip`. */
  readonly pyspark?: string;
  /** The jars of Hadoop's S3A file system. */
  readonly s3?: string;
}

export const PYSPARK_BUNDLE = 'pyspark';
export const S3_BUNDLE = 'spark-s3';
export const KAFKA_CLIENT_BUNDLE = 'kafka-client';

/** Who supplies an archive of Spark may have no Maven, so the Kafka client then comes from that archive. */
export const needsSpark = (program: Program, { software }: Cluster): boolean => usesSpark({ program }) || software.spark.bundle !== 'auto';

/** @param prefix the application's component. No name of an application has a dot */
export const programBundlesOf = (prefix: string, program: Program, storage: SparkStorage | undefined): ProgramBundles => ({
  code: `${prefix}.code`,
  ...(program.requirements !== null && { wheels: `${prefix}.wheels` }),
  ...(program.packages.length > 0 && { packages: `${prefix}.packages` }),
  ...(program.kind === 'pyspark' && { pyspark: PYSPARK_BUNDLE }),
  ...(storage?.kind === 's3' && { s3: S3_BUNDLE }),
});

/** Spark turns the file name into a URI, and recognizes the kind of a file by its extension. */
export function mainFileNameOf({ kind, main }: Pick<Program, 'kind' | 'main'>): string {
  const original = main.path.slice(main.path.lastIndexOf('/') + 1);
  if (!usesJvm({ kind })) return original;
  const name = original.replaceAll(/[^\w.-]|^[.-]/g, '_');
  return kind === 'pyspark' ? name : name.replace(/(\.jar)?$/i, '.jar');
}

/** The directory of a program's local `jars` in the bundle of its code. */
export const LOCAL_JARS_DIR = 'fams-ops-jars';
