// The system properties that Spark 4 masters and workers read. Applications have their own configuration.
import type { ConfigKey, ConfigKeyTable } from '../../../../model/component.js';
import { applicationOnlyKeys, managedSparkKeys } from '../managed-keys.js';

const count: ConfigKey = { type: 'int', min: 0 };
const positive: ConfigKey = { type: 'int', min: 1 };
const boolean: ConfigKey = { type: 'boolean' };
const text: ConfigKey = { type: 'string' };

export const spark4ConfigKeys: ConfigKeyTable = {
  of: 'Spark 4 masters and workers',
  known: {
    'spark.dead.worker.persistence': count,
    'spark.deploy.appNumberModulo': positive,
    'spark.deploy.defaultCores': positive,
    'spark.deploy.maxExecutorRetries': { type: 'int', min: -1 },
    'spark.deploy.recoveryTimeout': positive,
    'spark.deploy.retainedApplications': count,
    'spark.deploy.spreadOutApps': boolean,
    'spark.deploy.workerSelectionPolicy': {
      type: 'enum',
      values: ['CORES_FREE_ASC', 'CORES_FREE_DESC', 'MEMORY_FREE_ASC', 'MEMORY_FREE_DESC', 'WORKER_ID'],
    },
    'spark.executor.logs.rolling.maxRetainedFiles': positive,
    'spark.executor.logs.rolling.maxSize': positive,
    'spark.network.timeout': text,
    'spark.rpc.message.maxSize': { type: 'int', min: 1, max: 2047 },
    'spark.worker.cleanup.appDataTtl': count,
    'spark.worker.cleanup.enabled': boolean,
    'spark.worker.cleanup.interval': positive,
    'spark.worker.initialRegistrationRetries': positive,
    'spark.worker.maxRegistrationRetries': positive,
    'spark.worker.timeout': positive,
    'spark.worker.ui.retainedExecutors': count,
  },
  owned: {
    ...managedSparkKeys,
    'spark.network.crypto.enabled': 'fams-ops always encrypts traffic between Spark processes',
    'spark.network.crypto.cipher': 'fams-ops always encrypts traffic between Spark processes',
  },
  patterns: [],
  renamed: { 'spark.akka.frameSize': 'spark.rpc.message.maxSize', 'spark.deploy.spreadOut': 'spark.deploy.spreadOutApps' },
  dropped: [{ regex: /^spark\.akka\./, why: 'Spark 4 does not use Akka' }, ...applicationOnlyKeys],
};
