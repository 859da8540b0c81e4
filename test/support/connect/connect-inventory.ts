// Inventories with connectors, and what a plan makes of them, without a cluster.
import { renderConnectorConfig } from '../../../src/features/connect/model/connector-config.js';
import type { RuleInputs } from '../../../src/features/connect/plan/rules/rule.js';
import type { ConnectSection } from '../../../src/features/connect/inventory/schema.js';
import type { Cluster } from '../../../src/model/cluster.js';
import type { DeployedConnector } from '../../../src/features/connect/model/admin.js';
import { parse } from '../../unit/inventory/read.js';
import { inventoryText, type TestInventory } from '../bed/inventory.js';
import { reviewConnectors } from '../../../src/features/connect/plan/rules/review.js';
import type { ConnectorConfig } from '../../../src/features/connect/model/settings.js';
import { isCreatedByFeature } from '../../../src/registry/plan.js';

export type ConnectorEntry = NonNullable<ConnectSection['connectors']>[number];

const BASE: TestInventory = {
  cluster: 'fams',
  kafka: { version: '4.4.0' },
  streaming: false,
  hosts: [{ address: 'kafka.test', roles: ['controller', 'kafka', 'connect'] }],
  users: [
    { name: 'cdc', manage: ['db.*'] },
    { name: 'loader', read: ['db.*', 'in.*'] },
  ],
  topics: [{ name: 'in.orders' }],
};

export const textWith = (connectors: readonly ConnectorEntry[], more: TestInventory = {}): string =>
  inventoryText(BASE, { connect: { connectors: [...connectors] } }, more);

export const clusterWith = (...args: Parameters<typeof textWith>): Cluster => parse(textWith(...args)).cluster;

const entryOf =
  (user: string, base: ConnectorConfig) =>
  (name: string, config: ConnectorConfig = {}, more: Partial<ConnectorEntry> = {}): ConnectorEntry => ({
    name,
    user,
    config: { ...base, ...config },
    ...more,
  });

const DATABASE = { 'database.hostname': 'db.test', 'topic.prefix': 'db' };

export const postgresSource = entryOf('cdc', { 'connector.class': 'io.debezium.connector.postgresql.PostgresConnector', ...DATABASE });
export const mysqlSource = entryOf('cdc', { 'connector.class': 'io.debezium.connector.mysql.MySqlConnector', ...DATABASE });
export const otherSource = entryOf('cdc', { 'connector.class': 'example.Source' });
export const sink = entryOf('loader', { 'connector.class': 'example.Sink' });

/** The connectors as the workers have them after `provision`. */
export const deployedFrom = (cluster: Cluster): readonly DeployedConnector[] =>
  (cluster.connect?.connectors ?? []).map((connector) => ({
    name: connector.name,
    type: 'source',
    config: renderConnectorConfig(connector, new Map(), cluster),
    state: connector.state.toUpperCase(),
    worker: null,
    trace: null,
    tasks: [],
  }));

export const review = (cluster: Cluster, inputs: Partial<RuleInputs> = {}): ReturnType<typeof reviewConnectors> =>
  reviewConnectors({ cluster, deployed: [], installed: [], toRemove: [], topics: [], isCreatedByFeature, ...inputs });
