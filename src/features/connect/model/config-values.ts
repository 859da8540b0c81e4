// Reads the values of a connector's config as Connect does.
import type { Connector, ConnectorConfig } from './settings.js';

export const listIn = (value = ''): readonly string[] =>
  value
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/** The keys that start with `prefix`, without it. */
export const withPrefix = (config: ConnectorConfig, prefix: string): ConnectorConfig =>
  Object.fromEntries(Object.entries(config).flatMap(([key, value]) => (key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : [])));

/** The config as a plugin family sees it: a secret key is set, to a value that only tells equal secrets from different ones. */
export const withSecretKeys = ({ name, config, secretsEnv, secretFiles }: Connector): Pick<Connector, 'name' | 'config'> => ({
  name,
  config: {
    ...config,
    ...Object.fromEntries(Object.entries({ ...secretsEnv, ...secretFiles }).map(([key, source]) => [key, `\${secret:${source}}`])),
  },
});

export const isTrue = (value: string | undefined): boolean => value?.trim().toLowerCase() === 'true';
