// Topic configs that keep retention and compaction away from a topic while it is being restored.
import type { TopicState } from '../observed.js';

/** A century. The odd millisecond marks the topic, so that `provision` leaves these configs alone. */
const STAGING_RETENTION_MS = '3153600000001';
const NO_LIMIT = '9223372036854775807';

/** Only the keys that the Kafka release knows are set. */
export const STAGING_CONFIGS: Readonly<Record<string, string>> = {
  'retention.ms': STAGING_RETENTION_MS,
  'retention.bytes': '-1',
  'cleanup.policy': 'delete',
  'message.timestamp.type': 'CreateTime',
  'message.timestamp.before.max.ms': NO_LIMIT,
  'message.timestamp.after.max.ms': NO_LIMIT,
};

export const isStaging = ({ config }: Pick<TopicState, 'config'>): boolean => config['retention.ms'] === STAGING_RETENTION_MS;
