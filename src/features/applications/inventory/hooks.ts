import type { Feature } from '../../../feature.js';
import { pathKeys } from '../../../inventory/include/keys.js';
import { applicationsOf, secretVariablesOf } from '../model/settings.js';
import { applicationSettingsOf, sparkStorageOf } from './build.js';
import { checkApplications } from './rules.js';

export const applicationsInventory: Feature['inventory'] = {
  mergeKeys: {
    namedLists: { applications: {} },
    localPaths: pathKeys(['file', 'files.*', 'requirements', 'jars.*'].map((key) => `applications.*.${key}`)),
  },
  settingsOf: applicationSettingsOf,
  check: checkApplications,
  needsSparkCluster: (inventory) => sparkStorageOf(inventory) !== undefined,
  secretVariablesOf: (cluster) => applicationsOf(cluster).flatMap((application) => Object.values(secretVariablesOf(application, cluster))),
};
