// The configs of Kafka's replication throttle.

export const LEADER_THROTTLED_REPLICAS = 'leader.replication.throttled.replicas';
export const FOLLOWER_THROTTLED_REPLICAS = 'follower.replication.throttled.replicas';

/** Topic configs. Reassignment tools set and remove them, so they are not drift unless the inventory declares them. */
export const THROTTLED_REPLICAS_KEYS: readonly string[] = [LEADER_THROTTLED_REPLICAS, FOLLOWER_THROTTLED_REPLICAS];

/** Dynamic broker configs, in bytes per second. */
export const REPLICATION_RATE_KEYS: readonly string[] = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'];
export const LOG_DIR_RATE_KEY = 'replica.alter.log.dirs.io.max.bytes.per.second';
export const THROTTLE_RATE_KEYS: readonly string[] = [...REPLICATION_RATE_KEYS, LOG_DIR_RATE_KEY];

/** Bytes per second and broker. */
export const DEFAULT_THROTTLE = 50_000_000;
