// The config that a connector gets from the inventory, and how it is shown.
import type { Cluster } from '../model/cluster.js';
import type { Connector, ConnectorConfig } from '../model/connect.js';
import { isSink, userAclsOf } from './principals.js';

const KEYSTORE_KEYS = ['producer', 'consumer', 'admin'].map((client) => `${client}.override.ssl.keystore.location`);

const keystoreReference = (name: string): string => `\${keystore:${name}}`;

/** Whether fams-ops has written this connector's config. */
export const isManagedConnector = ({ name, config }: { readonly name: string; readonly config: ConnectorConfig }): boolean =>
  KEYSTORE_KEYS.every((key) => config[key] === keystoreReference(name));

/** The file that a config value refers to; null for any other value. */
export const referencedSecret = (value = ''): string | null => /^\$\{secret:([^}]+)\}$/.exec(value)?.[1] ?? null;

/** Why the inventory must not set this key; null if it may. */
export function reasonKeyIsManaged(key: string): string | null {
  if (key === 'name') return "it is the connector's name";
  if (key === 'offsets.storage.topic') return 'all sources share one offsets topic';
  const isLogin = /^(producer|consumer|admin)\.override\.(ssl\.|sasl\.|security\.|bootstrap\.servers$)/.test(key);
  return isLogin ? 'fams-ops connects each connector with its own certificate' : null;
}

/** @param secretFiles by config key */
export function renderConnectorConfig(
  connector: Connector,
  secretFiles: ReadonlyMap<string, string>,
  cluster: Pick<Cluster, 'users'>,
): ConnectorConfig {
  // Brokers create no topic on first use, so a source would wait for its topics. -1 is the broker's default.
  const createsTopics = !isSink(connector) && (userAclsOf(connector, cluster).manage ?? []).length > 0;
  return {
    ...(createsTopics && { 'topic.creation.default.partitions': '-1', 'topic.creation.default.replication.factor': '-1' }),
    ...connector.config,
    ...Object.fromEntries([...secretFiles].map(([key, file]) => [key, `\${secret:${file}}`])),
    ...Object.fromEntries(KEYSTORE_KEYS.map((key) => [key, keystoreReference(connector.name)])),
    name: connector.name,
  };
}

/** Whether the value is a password, a key or a URL with one, rather than a reference to it. */
export const isPlainSecret = (key: string, value: string): boolean =>
  /(password|passwd|secret|secret[._-]?(access[._-]?)?key|api[._-]?key|private[._-]?key|[._-]token|jaas\.config)$/i.test(key)
    ? value !== '' && !/^\$\{[^}]+:[^}]+\}$/.test(value)
    : /:\/\/[^\s/:@]+:[^\s/@]+@|[?&;]password=[^&;\s]/i.test(value);

/** A connector that was configured through REST can have plain secrets. */
export const withSecretsHidden = (config: ConnectorConfig): ConnectorConfig =>
  Object.fromEntries(Object.entries(config).map(([key, value]) => [key, isPlainSecret(key, value) ? '[hidden]' : value]));

/** Added, changed and removed keys, sorted. */
export function changedKeys(deployed: ConnectorConfig, wanted: ConnectorConfig): readonly string[] {
  const [before, after] = [new Map(Object.entries(deployed)), new Map(Object.entries(wanted))];
  return [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key)).toSorted();
}

export function formatConfigDiff(deployed: ConnectorConfig, wanted: ConnectorConfig): string {
  const line = (sign: string, key: string, config: ConnectorConfig): readonly string[] =>
    Object.hasOwn(config, key) ? [`${sign}${key}=${config[key] ?? ''}`.replaceAll('\n', '\\n')] : [];
  const before = withSecretsHidden(deployed);
  return changedKeys(deployed, wanted)
    .flatMap((key) => [...line('-', key, before), ...line('+', key, wanted)])
    .join('\n');
}
