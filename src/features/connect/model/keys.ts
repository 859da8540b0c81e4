// The worker configs that the inventory may set.
import type { ConfigKey, ConfigKeyTable } from '../../../model/component.js';

const STRING: ConfigKey = { type: 'string' };
const POSITIVE: ConfigKey = { type: 'long', min: 1 };

const DERIVED = 'fams-ops derives it from the inventory';
const SECURITY = 'fams-ops sets up TLS and the certificates';

export const WORKER_KEYS: ConfigKeyTable = {
  of: 'Kafka Connect',
  known: {
    'key.converter': STRING,
    'value.converter': STRING,
    'header.converter': STRING,
    'offset.flush.interval.ms': POSITIVE,
    'offset.flush.timeout.ms': POSITIVE,
    'task.shutdown.graceful.timeout.ms': POSITIVE,
    'scheduled.rebalance.max.delay.ms': { type: 'int', min: 0 },
    'session.timeout.ms': POSITIVE,
    'heartbeat.interval.ms': POSITIVE,
    'rebalance.timeout.ms': POSITIVE,
    'worker.sync.timeout.ms': POSITIVE,
    'worker.unsync.backoff.ms': POSITIVE,
    'request.timeout.ms': POSITIVE,
    'topic.creation.enable': { type: 'boolean' },
    'exactly.once.source.support': { type: 'enum', values: ['enabled', 'preparing', 'disabled'] },
    'plugin.discovery': { type: 'enum', values: ['service_load', 'hybrid_warn', 'hybrid_fail', 'only_scan'] },
  },
  owned: {
    'bootstrap.servers': DERIVED,
    'group.id': DERIVED,
    listeners: 'set connect.ports.rest instead',
    'plugin.path': 'list the plugins under connect.plugins',
    'rest.extension.classes': DERIVED,
    'topic.tracking.enable': 'a backup needs to know the topics of each connector',
    'connector.client.config.override.policy': 'each connector needs its own certificate',
  },
  patterns: [
    { regex: /^((producer|consumer|admin|listeners\.https)\.)?(ssl|sasl|security)\./, owned: SECURITY, key: STRING },
    { regex: /^admin\.listeners$/, owned: SECURITY, key: STRING },
    { regex: /^((config|offset|status)\.storage\.|rest\.advertised\.|config\.providers)/, owned: DERIVED, key: STRING },
    { regex: /^(producer|consumer|admin|(key|value|header)\.converter)\.[\w.-]+$/, owned: null, key: STRING },
  ],
};
