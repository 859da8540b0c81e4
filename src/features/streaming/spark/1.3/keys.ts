// The system properties that Spark 1.3.1 masters and workers read. Applications have their own configuration.
import type { ConfigKey, ConfigKeyTable } from '../../../../model/component.js';
import { applicationOnlyKeys, managedSparkKeys } from '../managed-keys.js';

const count: ConfigKey = { type: 'int', min: 0 };
const boolean: ConfigKey = { type: 'boolean' };
/** Defines a config key whose value is in seconds. The maximum is the longest delay that Akka can schedule. */
const seconds = (min: number): ConfigKey => ({ type: 'int', min, max: 21_474_835 });
const unused: ConfigKey = { ...count, unused: 'Spark 1.3.1 ignores this property. Remove it.' };

export const spark13ConfigKeys: ConfigKeyTable = {
  of: 'Spark 1.3.1 masters and workers',
  known: {
    'spark.akka.frameSize': { type: 'int', min: 1, max: 2047 },
    'spark.akka.threads': { type: 'int', min: 1 },
    'spark.akka.timeout': { type: 'int', min: 1 },
    'spark.dead.worker.persistence': count,
    'spark.deploy.defaultCores': { type: 'int', min: 1 },
    'spark.deploy.retainedApplications': count,
    'spark.deploy.retainedDrivers': count,
    'spark.deploy.spreadOut': boolean,
    'spark.worker.cleanup.appDataTtl': count,
    'spark.worker.cleanup.enabled': boolean,
    'spark.worker.cleanup.interval': seconds(0),
    'spark.worker.timeout': seconds(1),
    'spark.worker.ui.retainedDrivers': unused,
    'spark.worker.ui.retainedExecutors': unused,
  },
  owned: managedSparkKeys,
  patterns: [],
  dropped: applicationOnlyKeys,
};
