// Connects the Kafka clients that a plugin creates itself. Their settings are references, which each worker resolves when it starts a task,
// so the connector's config stays the same when the brokers or the CA change.
import type { Host } from '../../../model/cluster.js';
import type { Connector, ConnectorConfig } from './settings.js';
import type { NamedConfig, PluginClient, PluginTopic } from './plugins/family.js';
import { profileOf } from './plugins/registry.js';
import { listIn, withSecretKeys } from './config-values.js';

export const BROKERS_REFERENCE = '${kafka:bootstrap.servers}';
export const TRUSTSTORE_REFERENCE = '${kafka:ssl.truststore.location}';

export const keystoreReference = (connector: string): string => `\${keystore:${connector}}`;

/** The keys that say where a client connects to and how it logs in. */
export const isConnectionKey = (key: string, prefix: string): boolean =>
  key.startsWith(prefix) && /^(ssl\.|sasl\.|security\.|bootstrap\.servers$)/.test(key.slice(prefix.length));

export const knownClientsOf = (connector: NamedConfig): readonly PluginClient[] => profileOf(connector.config)?.clients?.(connector) ?? [];

export const stateTopicsOf = (connector: NamedConfig): readonly PluginTopic[] =>
  knownClientsOf(connector).flatMap(({ topics }) => topics.filter(({ use }) => use === 'state'));

/** The keys in which the config gives the client its brokers. */
export const serverKeysOf = ({ serversKey, prefixes }: PluginClient, config: ConnectorConfig): readonly string[] =>
  [serversKey, ...prefixes.map((prefix) => `${prefix}bootstrap.servers`)].filter((key) => config[key] !== undefined);

/** The clients of a plugin family that fams-ops connects. One that still names its brokers uses another cluster. */
export function connectedClientsOf(connector: Connector): readonly PluginClient[] {
  const named = withSecretKeys(connector);
  return knownClientsOf(named).filter((client) => serverKeysOf(client, named.config).length === 0);
}

export const connectionSettings = (connector: string, prefix: string): ConnectorConfig => ({
  [`${prefix}bootstrap.servers`]: BROKERS_REFERENCE,
  [`${prefix}security.protocol`]: 'SSL',
  [`${prefix}ssl.keystore.type`]: 'PEM',
  [`${prefix}ssl.keystore.location`]: keystoreReference(connector),
  [`${prefix}ssl.truststore.type`]: 'PEM',
  [`${prefix}ssl.truststore.location`]: TRUSTSTORE_REFERENCE,
});

export function clientSettingsOf(connector: Connector): ConnectorConfig {
  const clients = connectedClientsOf(connector);
  const prefixes = [...clients.flatMap((client) => client.prefixes), ...connector.kafkaClients];
  return Object.fromEntries([
    ...clients.map(({ serversKey }) => [serversKey, BROKERS_REFERENCE] as const),
    ...prefixes.flatMap((prefix) => Object.entries(connectionSettings(connector.name, prefix))),
  ]);
}

/** The names of the listener ports, such as `secure`, at which a list of bootstrap servers reaches the brokers of these hosts. */
export function listenersIn(servers: string, hosts: readonly Host[]): readonly string[] {
  if (servers.trim() === BROKERS_REFERENCE) return ['internal'];
  const endpoints = listIn(servers).map((server) => server.replace(/^\w+:\/\//, '').toLowerCase());
  return hosts.flatMap(({ name, address, advertise, settings }) =>
    Object.entries(settings.kafka?.ports ?? {}).flatMap(([listener, port]) => {
      const own = [`${name}:${port}`, `${address}:${port}`, ...(advertise ? [`${advertise.host}:${advertise.port ?? port}`] : [])];
      return own.some((endpoint) => endpoints.includes(endpoint.toLowerCase())) ? [listener] : [];
    }),
  );
}

/** Drops the settings with which the inventory connects a known client to this cluster. A copy of the CA or a password would go stale. */
export function withoutOwnConnections(connector: Connector, hosts: readonly Host[]): Connector {
  const named = withSecretKeys(connector);
  const { config } = named;
  const toThisCluster = knownClientsOf(named).filter((client) =>
    serverKeysOf(client, config).every((key) => listenersIn(config[key] ?? '', hosts).length > 0),
  );
  const replacedKeys = Object.keys(config).filter((key) =>
    toThisCluster.some(({ serversKey, prefixes }) => key === serversKey || prefixes.some((prefix) => isConnectionKey(key, prefix))),
  );
  const without = (values: ConnectorConfig): ConnectorConfig =>
    Object.fromEntries(Object.entries(values).filter(([key]) => !replacedKeys.includes(key)));
  return {
    ...connector,
    config: without(connector.config),
    secretsEnv: without(connector.secretsEnv),
    secretFiles: without(connector.secretFiles),
    replacedKeys,
  };
}
