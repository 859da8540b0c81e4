// Finds what is known about the plugin of a connector. To add a family, write its file and list it here.
import type { ConnectorConfig, MavenPackaging } from '../settings.js';
import { apacheKafka } from './apache-kafka.js';
import { debezium } from './debezium.js';
import { mongodb } from './mongodb.js';
import type { ConnectorProfile, PluginFamily } from './family.js';
import { listIn, withPrefix } from '../config-values.js';

const FAMILIES: readonly PluginFamily[] = [apacheKafka, debezium, mongodb];

/** The connectors that every worker has without a plugin. */
export const BUILT_IN_CONNECTORS = apacheKafka.connectors.flatMap(({ classes }) => classes);

/** For the workers, which do not know which family a task belongs to. */
export const patternOfAllFamilies = (field: 'unfinishedOffset' | 'skipWarning'): string =>
  FAMILIES.flatMap((family) => family[field]?.source ?? []).join('|');

const simpleNameOf = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** Connect also accepts the name without its package, and then without `Connector`. */
export const isNameOf = (typed: string, name: string): boolean =>
  [name, simpleNameOf(name), simpleNameOf(name).replace(/Connector$/, '')].includes(typed.trim());

/** Undefined for a plugin that no family describes. */
export const profileOf = (config: ConnectorConfig): ConnectorProfile | undefined =>
  FAMILIES.flatMap(({ connectors }) => connectors).find(({ classes }) =>
    classes.some((name) => isNameOf(config['connector.class'] ?? '', name)),
  );

export const packagingOf = (group: string, artifact: string): MavenPackaging | undefined =>
  FAMILIES.flatMap(({ packaging }) => packaging?.(group, artifact) ?? [])[0];

/** Whether it is certain that no transformation routes a record to another topic. */
export const keepsTopics = (config: ConnectorConfig): boolean =>
  listIn(config['transforms']).every((alias) => {
    const settings = withPrefix(config, `transforms.${alias}.`);
    return FAMILIES.some(({ keepsTopic }) => keepsTopic?.(settings['type']?.trim() ?? '', settings) === true);
  });
