import type { Finding } from '../../../../../model/check.js';
import { CLUSTER_FINDING_TARGET, unknown } from '../../../../../model/checks/check.js';

/** Reported as unknown rather than critical, because the spark.master check already reports that no master is active. */
export const noSparkMasterFinding = (): Finding =>
  unknown(
    CLUSTER_FINDING_TARGET,
    'could not check without an active Spark master',
    'Fix the Spark master first (see the spark.master check).',
  );
