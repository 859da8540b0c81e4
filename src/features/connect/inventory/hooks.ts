import type { Feature } from '../../../feature.js';
import { derivedTopicsOf } from '../model/connector-topics.js';
import { CONNECT_TOPICS } from '../model/names.js';
import { plainSecretsIn } from '../model/plain-secrets.js';
import { CONNECT_MERGE_KEYS, connectSettingsOf } from './build.js';
import { checkConnect } from './rules.js';

export const connectInventory: Feature['inventory'] = {
  mergeKeys: CONNECT_MERGE_KEYS,
  settingsOf: connectSettingsOf,
  check: checkConnect,
  neededTopicsOf: derivedTopicsOf,
  reservedTopics: Object.fromEntries(Object.values(CONNECT_TOPICS).map((name) => [name, 'Kafka Connect stores its state in this topic'])),
  secretVariablesOf: ({ connect }) => (connect?.connectors ?? []).flatMap(({ secretsEnv }) => Object.values(secretsEnv)),
  secretValuesOf: ({ connect, hosts }) =>
    [...(connect?.connectors ?? []), ...hosts.flatMap(({ settings }) => settings.connect ?? [])].flatMap(({ config }) =>
      plainSecretsIn(config),
    ),
};
