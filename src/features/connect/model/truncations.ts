// Carries a TRUNCATE from a source's database to a sink's, wherever that deletes no other rows. Elsewhere, the transformation
// fams.connect.TruncationFilter drops the event and counts it as skipped.
import { listIn } from './config-values.js';
import { isSink } from './connector-type.js';
import { connectionSettings } from './plugin-clients.js';
import type { NamedConfig, TruncationSupport } from './plugins/family.js';
import { profileOf } from './plugins/registry.js';
import type { ConnectorConfig } from './settings.js';

const ALIAS = 'fams-truncations';
const PREFIX = `transforms.${ALIAS}.`;

function supportOf({ config }: NamedConfig): TruncationSupport | null {
  const { truncations = () => ({ obstacle: 'the plugin of this sink is not known to apply it' }) } = profileOf(config) ?? {};
  const support = truncations(config);
  const hasTransforms = listIn(config['transforms']).length > 0;
  return support !== null && hasTransforms
    ? { ...support, obstacle: 'the transformations of this connector may drop it, or merge tables' }
    : support;
}

const sourceSupportOf = (connector: NamedConfig): TruncationSupport | null =>
  isSink(connector) || profileOf(connector.config)?.truncations === undefined ? null : supportOf(connector);

/** Whether it is a source whose TRUNCATE events reach each topic that can take them. */
export function writesTruncations(connector: NamedConfig): boolean {
  const support = sourceSupportOf(connector);
  return support !== null && support.obstacle === undefined;
}

function mayRead({ config }: NamedConfig, source: NamedConfig): boolean {
  const written = profileOf(source.config)?.output?.(source.config)?.topics ?? ['*'];
  const isWritten = (topic: string): boolean =>
    written.some((name) => topic.toLowerCase().startsWith(name.replace(/\*$/, '').toLowerCase()));
  return (config['topics.regex']?.trim() ?? '') !== '' || listIn(config['topics']).some(isWritten);
}

const passesTruncationsOn = ({ config }: NamedConfig): boolean =>
  config[`${PREFIX}type`] !== undefined && config[`${PREFIX}obstacle`] === undefined;

/**
 * Overrides the connector's `transforms`.
 * @param declared all connectors of the inventory
 * @param deployed those that stay on the workers. A source that has left the inventory still writes until it is removed
 */
export function truncationSettingsOf(
  connector: NamedConfig,
  declared: readonly NamedConfig[],
  deployed: readonly NamedConfig[],
): ConnectorConfig {
  const undeclared = deployed.filter(({ name }) => !declared.some((one) => one.name === name));
  const sources = [...declared.filter(writesTruncations), ...undeclared.filter(passesTruncationsOn)];
  const isFed = isSink(connector) && sources.some((source) => mayRead(connector, source));
  const support = isFed ? supportOf(connector) : sourceSupportOf(connector);
  if (support === null) return {};
  const { settings = {}, obstacle } = support;
  const { transforms = '' } = connector.config;
  if (isFed && obstacle === undefined) return settings;
  return {
    ...(!isFed && settings),
    transforms: listIn(transforms).length === 0 ? ALIAS : `${ALIAS},${transforms}`,
    [`${PREFIX}type`]: 'fams.connect.TruncationFilter',
    ...(obstacle === undefined ? connectionSettings(connector.name, `${PREFIX}admin.`) : { [`${PREFIX}obstacle`]: obstacle }),
  };
}

/** The value of a deployed key as the inventory had it. */
export const declaredValueOf = (deployed: ConnectorConfig, key: string): string | undefined =>
  key === 'transforms' ? deployed[key]?.replace(new RegExp(`^${ALIAS},?`), '') : deployed[key];
