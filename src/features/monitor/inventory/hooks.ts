import type { Feature } from '../../../feature.js';
import { pathKeys } from '../../../inventory/include/keys.js';
import { monitorVariablesOf } from '../model/settings.js';
import { checkMonitor, monitorSettingsOf } from './schema.js';

export const monitorInventory: Feature['inventory'] = {
  mergeKeys: { namedLists: {}, localPaths: pathKeys(['monitor.backup.directory']) },
  settingsOf: monitorSettingsOf,
  check: checkMonitor,
  secretVariablesOf: ({ monitor }) => monitorVariablesOf(monitor),
};
