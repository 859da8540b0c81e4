// The settings with which Debezium's copy of a table stays equal to it.
import { isTrue } from '../config-values.js';
import type { ConnectorConfig } from '../settings.js';
import type { ChangeWarning, TruncationSupport } from './family.js';

const SKIPPED_OPERATIONS = 'skipped.operations';
export const CONVERSION_MODE = 'event.converting.failure.handling.mode';

export function sourceTruncations(config: ConnectorConfig, hasDefaultTopicNames: boolean): TruncationSupport | null {
  if (config[SKIPPED_OPERATIONS] !== undefined) return null;
  const settings = { [SKIPPED_OPERATIONS]: 'none' };
  return hasDefaultTopicNames ? { settings } : { settings, obstacle: 'its topic.naming.strategy may merge tables' };
}

/** A sink that ignores deletions is meant to keep its rows. */
export function sinkTruncations(config: ConnectorConfig): TruncationSupport | null {
  if (config['truncate.enabled'] !== undefined || !isTrue(config['delete.enabled'])) return null;
  const isPerTopic = ['collection', 'table'].every(
    (kind) => config[`${kind}.naming.strategy`] === undefined && (config[`${kind}.name.format`]?.includes('${topic}') ?? true),
  );
  return isPerTopic
    ? { settings: { 'truncate.enabled': 'true' } }
    : { obstacle: 'its table may also have rows from elsewhere. If it has none, set truncate.enabled' };
}

const NEW_DEFAULTS: readonly ChangeWarning[] = [
  {
    key: SKIPPED_OPERATIONS,
    message: 'its consumers can now get an event with op "t" and no key for a TRUNCATE, and a JDBC sink then empties its table',
    hint: 'To skip these events as before, set it to t.',
    detaches: false,
  },
  {
    key: CONVERSION_MODE,
    message: 'a value that it cannot convert now fails its task',
    hint: 'To write null as before, set it to warn.',
    detaches: false,
  },
];

/** A deployed config lacks such a key only if an earlier release has written it. */
export const newDefaultWarnings = (before: ConnectorConfig, after: ConnectorConfig): readonly ChangeWarning[] =>
  NEW_DEFAULTS.filter(({ key }) => (before[key] ?? after[key]) === undefined);

/**
 * An UPDATE does not log a large (TOAST) value that it leaves unchanged, and Debezium writes a placeholder that a sink takes for the value.
 * This post processor reads such a value from the table. Older releases know its keys only without `post.processors.`.
 */
export const RESELECT_LARGE_VALUES: ConnectorConfig = {
  'post.processors': 'reselect',
  ...Object.fromEntries(
    ['post.processors.reselect', 'reselect'].flatMap((prefix) => [
      [`${prefix}.type`, 'io.debezium.processors.reselect.ReselectColumnsPostProcessor'] as const,
      [`${prefix}.reselect.null.values`, 'false'] as const,
    ]),
  ),
};
