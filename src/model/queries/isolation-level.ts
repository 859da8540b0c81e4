// Java consumers read aborted records by default. librdkafka and kafkajs do not, and librdkafka's producers would warn of the key.

/** Producers and admin clients ignore it. A share consumer rejects it, and takes the level from the config of its group. */
export const READ_COMMITTED_PROPERTY = ['isolation.level', 'read_committed'] as const;

export const SHARE_READ_COMMITTED_CONFIG = ['share.isolation.level', 'read_committed'] as const;

export const READ_COMMITTED_LINES: readonly string[] = [
  '# Consumers skip the records of aborted transactions. A share consumer rejects this key.',
  READ_COMMITTED_PROPERTY.join('='),
];
