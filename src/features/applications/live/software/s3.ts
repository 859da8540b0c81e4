// The jars of Hadoop's S3A file system, with the parts of the AWS SDK that it needs instead of the SDK's large bundle.
import { z } from 'zod';
import { fileURLToPath } from 'node:url';
import { bundleMissingError } from '../../../../bundle/errors.js';
import type { PinnedJar } from '../../../../bundle/lock.js';
import { packageFileUrl } from '../../../../util/package-files.js';
import { readLockFile } from './lock-files.js';
import { jarSchema } from './locked-jars.js';

/** @throws AppError BUNDLE_MISSING if fams-ops ships no lock file for this version of Spark */
export async function s3JarsOf(sparkVersion: string): Promise<readonly PinnedJar[]> {
  const file = fileURLToPath(packageFileUrl(`templates/bundle/spark-s3/spark-s3-${sparkVersion}.lock.json`));
  const lock = await readLockFile(file, z.object({ jars: z.array(jarSchema) }));
  if (lock !== undefined) return lock.jars;
  throw bundleMissingError(`fams-ops has no S3 client for Spark ${sparkVersion}`, {}, [
    'Use the default release of Spark 4, or set spark.storage to a shared directory.',
  ]);
}
