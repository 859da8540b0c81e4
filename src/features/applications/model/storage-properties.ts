// The Spark properties that connect an application on the standalone cluster to its storage. The classes are in jobs/, in fams.storage.
import type { Cluster } from '../../../model/cluster.js';
import { sparkGenerationOf } from '../../streaming/index.js';

/**
 * Makes relative paths and the SQL warehouse resolve in `spark.storage`, and makes a write fail if it would stay on an executor's host.
 * Has no settings for the S3 client. A user's `spark.plugins` must be appended to the one here.
 */
export function storagePropertiesOf(cluster: Cluster): Readonly<Record<string, string>> {
  const { sparkStorage: storage } = cluster;
  return {
    'spark.hadoop.fs.file.impl': 'fams.storage.GuardedLocalFileSystem',
    // The cache ignores the configuration, so it could return Hadoop's own class.
    'spark.hadoop.fs.file.impl.disable.cache': 'true',
    ...(sparkGenerationOf(cluster).hasStructuredStreaming && {
      'spark.hadoop.fs.AbstractFileSystem.file.impl': 'fams.storage.GuardedLocalFs',
      'spark.plugins': 'fams.storage.StoragePlugin',
    }),
    ...(storage && { 'spark.hadoop.fams.storage.url': storage.url, 'spark.sql.warehouse.dir': `${storage.url}/warehouse` }),
    ...(storage?.kind === 's3' && {
      'spark.hadoop.fs.defaultFS': `s3a://${bucketOf(storage.url)}`,
      'spark.hadoop.fs.AbstractFileSystem.s3a.impl': 'fams.storage.StorageFs',
    }),
  };
}

export const bucketOf = (url: string): string => new URL(url).host;
