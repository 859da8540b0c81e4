import type { Feature } from '../../../feature.js';
import { pathKeys } from '../../../inventory/include/keys.js';
import { checkMirror } from './rules.js';
import { mirrorSettingsOf } from './schema.js';

export const mirrorInventory: Feature['inventory'] = {
  mergeKeys: { namedLists: {}, localPaths: pathKeys(['mirror.from']) },
  settingsOf: mirrorSettingsOf,
  check: checkMirror,
};
