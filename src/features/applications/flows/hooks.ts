import type { Feature } from '../../../feature.js';
import { readableFacts } from '../../../model/checks/check.js';
import { withInstalledApplications } from '../plan/installed.js';
import { planHeldStarts } from '../plan/launch.js';
import { otherCodeOf, withDeployedAccess } from './old-copy.js';
import { skippedRecordsOf } from './skipped-records.js';
import { withLocalJobRisks } from './submit/destroy.js';

export const applicationsFlows: Feature['flows'] = {
  startStagesOf: planHeldStarts,
  startConsequencesOf: skippedRecordsOf,
  otherCodeOf,
  async asDeployed(cluster, tiers, reads) {
    const [facts, record] = [await readableFacts(reads), reads.resolved.deploymentRecord];
    return withDeployedAccess(tiers.includes('streaming') ? withInstalledApplications(cluster, facts, record) : cluster, reads);
  },
  withDestroyRisks: withLocalJobRisks,
};
