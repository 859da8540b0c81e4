// Reads the values of a connector's config as Connect does.
import type { ConnectorConfig } from '../model/connect.js';

export const listIn = (value = ''): readonly string[] =>
  value
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/** The keys that start with `prefix`, without it. */
export const withPrefix = (config: ConnectorConfig, prefix: string): ConnectorConfig =>
  Object.fromEntries(Object.entries(config).flatMap(([key, value]) => (key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : [])));
