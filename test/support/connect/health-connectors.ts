// The connectors of connect-health.test.ts. Their database runs beside the operator.
import type { ConnectorEntry } from './connect-inventory.js';
import { FAULTY_CLASS } from './faulty-plugin.js';

export const source = (name: string, table: string, config: ConnectorEntry['config'] = {}): ConnectorEntry => ({
  name,
  user: 'cdc',
  secretsEnv: { 'database.password': 'DB_PASSWORD' },
  config: {
    'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
    'database.hostname': '192.168.1.250',
    'database.dbname': 'shop',
    'database.user': 'cdc',
    'plugin.name': 'pgoutput',
    'slot.name': name,
    'topic.prefix': `db-${name}`,
    'table.include.list': `public.${table}`,
    ...config,
  },
});

export const sink = (name: string, config: ConnectorEntry['config']): ConnectorEntry => ({
  name,
  user: 'loader',
  secretsEnv: { 'connection.password': 'DB_PASSWORD' },
  config: {
    'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
    'connection.url': 'jdbc:postgresql://192.168.1.250/shop',
    'connection.username': 'cdc',
    'schema.evolution': 'basic',
    'collection.name.format': name,
    ...config,
  },
});

export const faulty = (name: string, fault: string): ConnectorEntry => ({
  name,
  user: 'cdc',
  config: { 'connector.class': FAULTY_CLASS, fault },
});
