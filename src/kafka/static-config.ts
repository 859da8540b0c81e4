// The static config of a broker or KRaft controller, from the properties file on its host.
import type { HostFacts } from '../model/facts.js';
import type { ConfigValue, EffectiveConfig } from '../model/kafka-config.js';
import type { PlacedInstance } from '../model/resolved.js';
import { configCopyPaths } from '../service-files/deployed-config.js';
import { readProperties } from '../service-files/formats/properties-parser.js';

/**
 * The properties file that the node was started with, or else the one that it will start with; null if neither could be read. After
 * `destroy`, only the data directories have a copy.
 */
export function deployedProperties({ layout }: PlacedInstance, facts: HostFacts | undefined): string | null {
  const { config } = layout;
  for (const path of config === null ? [] : [config.started, config.path, ...configCopyPaths(layout)]) {
    const file = facts?.files[path];
    if (file?.kind === 'file' && file.text !== null) return file.text;
  }
  return null;
}

/** @throws Error if the file could not be read */
export function requireDeployedProperties(node: PlacedInstance, facts: HostFacts): string {
  const text = deployedProperties(node, facts);
  if (text === null) throw new Error(`${node.layout.config?.path ?? 'its properties file'} is missing or unreadable`);
  return text;
}

export const parseStaticConfig = (properties: string, defaults: Readonly<Record<string, string>>): EffectiveConfig =>
  new Map<string, ConfigValue>([
    ...Object.entries(defaults).map(([key, value]) => [key, { value, source: 'DEFAULT_CONFIG' }] as const),
    ...[...readProperties(properties)].map(([key, value]) => [key, { value: value.trim(), source: 'STATIC_BROKER_CONFIG' }] as const),
  ]);

/** Broker config keys that supply one topic config, in order of precedence, each with the factor to the topic config's unit. */
export type TopicConfigSynonyms = Readonly<Record<string, number>>;

/** The value that a topic inherits. An explicit value of any synonym wins over the default of another. */
export function inheritedTopicConfigValue(synonyms: TopicConfigSynonyms, settings: EffectiveConfig): ConfigValue | undefined {
  const candidates = Object.entries(synonyms).flatMap(([key, factor]): readonly ConfigValue[] => {
    const found = settings.get(key);
    if (found === undefined) return [];
    // Any negative value means unlimited.
    return [factor === 1 ? found : { ...found, value: String(Math.max(-1, Number(found.value) * factor)) }];
  });
  return candidates.find(({ source }) => source !== 'DEFAULT_CONFIG') ?? candidates[0];
}
