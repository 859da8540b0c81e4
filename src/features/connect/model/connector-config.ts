// The config that a connector gets from the inventory, and how it is shown.
import type { Cluster } from '../../../model/cluster.js';
import type { Connector, ConnectorConfig } from './settings.js';
import { deadLetterDefaults } from './connector-topics.js';
import { withSecretsHidden } from './plain-secrets.js';
import { clientSettingsOf, isConnectionKey, keystoreReference } from './plugin-clients.js';
import type { NamedConfig } from './plugins/family.js';
import { profileOf } from './plugins/registry.js';
import { userAclsOf } from './principals.js';
import { withSecretKeys } from './config-values.js';
import { isSink } from './connector-type.js';
import { truncationSettingsOf, writesTruncations } from './truncations.js';

const OVERRIDES = ['producer', 'consumer', 'admin'].map((client) => `${client}.override.`);
const KEYSTORE_KEYS = OVERRIDES.map((prefix) => `${prefix}ssl.keystore.location`);

/** The converters and transformations that have the key `replace.null.with.default`. */
const REPLACES_NULL =
  /(^|\.)((Exact)?JsonConverter|ExtractNewRecordState|ValueToKey|(Cast|ExtractField|InsertField|MaskField|ReplaceField|SetSchemaMetadata|TimestampConverter|HeaderFrom)\$(Key|Value))$/;

/** Whether fams-ops has written this connector's config. */
export const isManagedConnector = ({ name, config }: { readonly name: string; readonly config: ConnectorConfig }): boolean =>
  KEYSTORE_KEYS.every((key) => config[key] === keystoreReference(name));

/** The file that a config value refers to; null for any other value. */
export const referencedSecret = (value = ''): string | null => /^\$\{secret(?:file)?:([^}]+)\}$/.exec(value)?.[1] ?? null;

/** Why the inventory must not set this key; null if it may. */
export function reasonKeyIsManaged(key: string): string | null {
  if (key === 'name') return "it is the connector's name";
  if (key === 'offsets.storage.topic') return 'all sources share one offsets topic';
  const isLogin = OVERRIDES.some((prefix) => isConnectionKey(key, prefix));
  return isLogin ? 'fams-ops connects each connector with its own certificate' : null;
}

/** By default, these write a column's default value in place of null. A connector's own converter does not get the worker's settings. */
const nullPreservingDefaults = (config: ConnectorConfig): ConnectorConfig =>
  Object.fromEntries(
    Object.entries(config).flatMap(([key, type]) =>
      /^((key|value)\.converter|transforms\..+\.type)$/.test(key) && REPLACES_NULL.test(type.trim())
        ? [[`${key.replace(/\.type$/, '')}.replace.null.with.default`, 'false']]
        : [],
    ),
  );

/**
 * @param secretFiles by config key
 * @param deployed the connectors that stay on the workers
 */
export function renderConnectorConfig(
  connector: Connector,
  secretFiles: ReadonlyMap<string, string>,
  cluster: Pick<Cluster, 'name' | 'users' | 'topics' | 'connect'>,
  deployed: readonly NamedConfig[] = [],
): ConnectorConfig {
  // Brokers create no topic on first use, so a source would wait for its topics. -1 is the broker's default.
  const createsTopics = !isSink(connector) && (userAclsOf(connector, cluster).manage ?? []).length > 0;
  const declared = cluster.connect?.connectors ?? [];
  const position = declared.findIndex(({ name }) => name === connector.name);
  const earlier = declared.slice(0, Math.max(0, position)).map(({ config }) => config);
  const providerOf = (key: string): string => (Object.hasOwn(connector.secretFiles, key) ? 'secretfile' : 'secret');
  const named = withSecretKeys(connector);
  // Only one partition keeps a TRUNCATE in order with the rows.
  const partitions = writesTruncations(named) ? '1' : '-1';
  return {
    ...(createsTopics && { 'topic.creation.default.partitions': partitions, 'topic.creation.default.replication.factor': '-1' }),
    ...deadLetterDefaults(connector, cluster),
    ...profileOf(connector.config)?.defaults?.(named, { cluster: cluster.name, earlier }),
    ...nullPreservingDefaults(connector.config),
    ...connector.config,
    ...truncationSettingsOf(named, declared.map(withSecretKeys), deployed),
    ...clientSettingsOf(connector),
    ...Object.fromEntries([...secretFiles].map(([key, file]) => [key, `\${${providerOf(key)}:${file}}`])),
    ...Object.fromEntries(KEYSTORE_KEYS.map((key) => [key, keystoreReference(connector.name)])),
    name: connector.name,
  };
}

/** Added, changed and removed keys, sorted. */
export function changedKeys(deployed: ConnectorConfig, wanted: ConnectorConfig): readonly string[] {
  const [before, after] = [new Map(Object.entries(deployed)), new Map(Object.entries(wanted))];
  return [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key)).toSorted();
}

export function formatConfigDiff(deployed: ConnectorConfig, wanted: ConnectorConfig): string {
  const line = (sign: string, key: string, config: ConnectorConfig): readonly string[] =>
    Object.hasOwn(config, key) ? [`${sign}${key}=${config[key] ?? ''}`.replaceAll('\n', '\\n')] : [];
  const [before, after] = [withSecretsHidden(deployed), withSecretsHidden(wanted)];
  return changedKeys(deployed, wanted)
    .flatMap((key) => [...line('-', key, before), ...line('+', key, after)])
    .join('\n');
}
