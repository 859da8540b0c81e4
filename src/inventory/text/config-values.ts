// Converts the values of a `config` mapping to the text that Kafka reads.
import type { ConfigKeyTable } from '../../model/component.js';
import { convertConfigValue } from './config-quantities.js';
import type { InventorySource } from '../include/source.js';
import type { KeyPath } from './path.js';

type Scalar = string | number | boolean;
type ConfigValue = Scalar | Scalar[];

/** Formats a value for a properties file. Numbers stay as written, because YAML would round a long and turn 1.10 into 1.1. */
export function formatConfigValue(value: ConfigValue, path: KeyPath, source: InventorySource): string {
  if (Array.isArray(value)) return value.map((item, i) => formatConfigValue(item, [...path, i], source)).join(',');
  return typeof value === 'boolean' ? String(value) : (source.rawText(path) ?? String(value));
}

export function formatConfigValues(
  config: Readonly<Record<string, ConfigValue>> | undefined,
  path: KeyPath,
  source: InventorySource,
): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(config ?? {}).map(([key, value]) => [key, formatConfigValue(value, [...path, key], source)]));
}

/** Replaces units with Kafka's plain numbers, so that `30d` and `2592000000` give the same cluster. */
export const withPlainNumbers = (config: Readonly<Record<string, string>>, { known }: ConfigKeyTable): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(config).map(([key, text]) => [key, convertConfigValue(key, text, known[key]).text]));
