// The valid server.properties and topic config keys of Kafka 4, with their types and ranges.
import type { ConfigKey, ConfigKeyTable } from '../../../model/component.js';
import { configDefsOf } from '../releases/settings.js';
import { isKnownMinor, NEWEST_VERSION } from '../releases/versions.js';

const text: ConfigKey = { type: 'string' };
const boolean: ConfigKey = { type: 'boolean' };
const positiveOrUnlimited: ConfigKey = { type: 'long', min: -1, except: [0] };
const codec: ConfigKey = { type: 'int', min: 0, max: 4 };
const level: ConfigKey = { type: 'int', min: -1, max: 9, except: [0] };
const throttled: ConfigKey = { type: 'list', each: { form: 'PARTITION:BROKER', regex: /^(?:\*|\d{1,9}:\d{1,9})$/ } };

/** Constraints that a broker enforces, or that Kafka documents, but that its ConfigDef does not declare. */
const STRICTER_CONSTRAINTS: Readonly<Record<string, ConfigKey>> = {
  'compression.gzip.level': level,
  'default.replication.factor': { type: 'int', min: 1, max: 32_767 },
  // Must exceed 1 MiB per cleaner thread.
  'log.cleaner.dedupe.buffer.size': { type: 'long', min: 1_048_577 },
  'log.cleaner.threads': { type: 'int', min: 1 },
  'log.flush.interval.ms': { type: 'long', min: 0 },
  'log.flush.scheduler.interval.ms': { type: 'long', min: 0 },
  'log.retention.hours': { ...positiveOrUnlimited, type: 'int' },
  'log.retention.minutes': { ...positiveOrUnlimited, type: 'int' },
  'log.retention.ms': positiveOrUnlimited,
  'log.roll.jitter.ms': { type: 'long', min: 0 },
  'log.roll.ms': { type: 'long', min: 1 },
  'max.connections.per.ip.overrides': { type: 'list', each: { form: 'HOST:NUMBER', regex: /^[^\s,]+:\d{1,9}$/ } },
  'metrics.recording.level': { type: 'enum', values: ['INFO', 'DEBUG', 'TRACE', 'info', 'debug', 'trace'] },
  'offsets.topic.compression.codec': codec,
  'share.coordinator.state.topic.compression.codec': codec,
};

/** Keys outside Kafka's ConfigDef that the authorizer and the CSV metrics reporter read from the same file. */
const PLUGIN_KEYS: Readonly<Record<string, ConfigKey>> = {
  'super.users': text,
  'allow.everyone.if.no.acl.found': boolean,
  'kafka.csv.metrics.reporter.enabled': boolean,
  'kafka.csv.metrics.dir': text,
};

/** Validates each item of a list against the allowed values. */
function withItemValidation(key: ConfigKey): ConfigKey {
  if (key.type !== 'list' || key.values === undefined) return key;
  return { ...key, each: { form: key.values.join(', '), regex: new RegExp(`^(?:${key.values.join('|')})$`) } };
}

const withConstraints = (defined: Readonly<Record<string, ConfigKey>>, stricter: Readonly<Record<string, ConfigKey>>) =>
  Object.fromEntries(Object.entries(defined).map(([key, kind]) => [key, stricter[key] ?? withItemValidation(kind)]));

const DERIVED_FROM_PORTS = "it is derived from the host's address, ports and access";
const DERIVED_FROM_ACCESS = 'it is derived from the access setting';
const DERIVED_FROM_ROLES = 'it is derived from the hosts with the controller role';
const DERIVED_FROM_USERS = 'authorization is derived from the users and access settings';
const TLS_IS_MANAGED = 'TLS is derived from the tls and access settings';
const SASL_IS_MANAGED = 'authentication is derived from the users and access settings';
const NO_SECRET = 'secrets do not belong in an inventory';

const keysWithPrefix = (prefix: string, why: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.keys(configDefsOf(NEWEST_VERSION).server)
      .filter((key) => key.startsWith(prefix))
      .map((key) => [key, why]),
  );

const OWNED: Readonly<Record<string, string>> = {
  'process.roles': "it is derived from the host's roles",
  listeners: DERIVED_FROM_PORTS,
  'advertised.listeners': "it is derived from the host's advertise, address and ports",
  'early.start.listeners': DERIVED_FROM_ACCESS,
  'listener.security.protocol.map': DERIVED_FROM_ACCESS,
  'inter.broker.listener.name': DERIVED_FROM_ACCESS,
  'security.inter.broker.protocol': DERIVED_FROM_ACCESS,
  'controller.listener.names': DERIVED_FROM_ACCESS,
  'controller.quorum.voters': DERIVED_FROM_ROLES,
  'controller.quorum.bootstrap.servers': DERIVED_FROM_ROLES,
  'controller.quorum.auto.join.enable': DERIVED_FROM_ROLES,
  'log.dir': 'it is derived from log.dirs',
  'metadata.log.dir': 'it is derived from log.dirs',
  ...keysWithPrefix('ssl.', TLS_IS_MANAGED),
  'security.providers': TLS_IS_MANAGED,
  ...keysWithPrefix('sasl.', SASL_IS_MANAGED),
  'authorizer.class.name': DERIVED_FROM_USERS,
  'super.users': DERIVED_FROM_USERS,
  'allow.everyone.if.no.acl.found': DERIVED_FROM_USERS,
  'principal.builder.class': DERIVED_FROM_USERS,
  'delegation.token.secret.key': NO_SECRET,
};

const PATTERNS: ConfigKeyTable['patterns'] = [
  { regex: /^listener\.name\./, owned: DERIVED_FROM_ACCESS, key: text },
  { regex: /^(?:config\.providers|metrics\.context|rsm\.config|rlmm\.config)\./, owned: null, key: text },
];

const RENAMED: Readonly<Record<string, string>> = {
  'host.name': 'listeners',
  port: 'listeners',
  'advertised.host.name': 'advertised.listeners',
  'advertised.port': 'advertised.listeners',
  'control.plane.listener.name': 'controller.listener.names',
  'delegation.token.master.key': 'delegation.token.secret.key',
  'log.message.timestamp.difference.max.ms': 'log.message.timestamp.before.max.ms',
};

const ONE_FORMAT = 'this release supports only one record format';

const DROPPED: NonNullable<ConfigKeyTable['dropped']> = [
  { regex: /^(?:zookeeper|password\.encoder)\./, why: 'this release does not use ZooKeeper' },
  { regex: /^inter\.broker\.protocol\.version$/, why: 'it was replaced by the metadata.version feature flag' },
  { regex: /^eligible\.leader\.replicas\.enable$/, why: 'it is now a cluster feature flag' },
  { regex: /^log\.message\.(?:format\.version|downconversion\.enable)$/, why: ONE_FORMAT },
  { regex: /^(?:broker\.id\.generation\.enable|reserved\.broker\.max\.id)$/, why: 'fams-ops assigns the broker ids' },
  {
    regex: /^controlled\.shutdown\.(?:max\.retries|retry\.backoff\.ms)$/,
    why: 'a controlled shutdown now waits until leadership has moved',
  },
  { regex: /^controller\.message\.queue\.size$/, why: 'brokers now fetch metadata from the controllers' },
  { regex: /^leader\.imbalance\.per\.broker\.percentage$/, why: 'every partition is now moved back to its preferred leader' },
  { regex: /^offsets\.commit\.required\.acks$/, why: 'offset commits now always wait for all in-sync replicas' },
  { regex: /^quota\.(?:producer|consumer)\.default$/, why: 'set a quota for each entry of users instead' },
  { regex: /^replica\.lag\.max\.messages$/, why: 'only replica.lag.time.max.ms determines which replicas are in sync' },
  { regex: /^auto\.include\.jmx\.reporter$/, why: 'metric.reporters now lists all reporters' },
  { regex: /^group\.share\.max\.groups$/, why: 'this limit no longer exists' },
];

const DERIVED_FROM_DATA_DIR = 'it is derived from controller.dataDir';

export function kraftConfigKeysOf(version: string): Readonly<Record<'broker' | 'controller' | 'topic', ConfigKeyTable>> {
  const { server, topic } = configDefsOf(version);
  const coverage = !isKnownMinor(version) && ({ isIncomplete: true } as const);
  const known = { ...withConstraints(server, STRICTER_CONSTRAINTS), ...PLUGIN_KEYS };
  const nodeKeys = (of: string, id: string, owned: Readonly<Record<string, string>> = {}): ConfigKeyTable => ({
    of,
    known,
    owned: { ...OWNED, 'node.id': id, 'broker.id': id, ...owned },
    patterns: PATTERNS,
    renamed: RENAMED,
    dropped: DROPPED,
    ...coverage,
  });
  return {
    broker: nodeKeys(`Kafka ${version}`, "it is derived from the host's brokerId"),
    // Kafka's ConfigDef does not say which keys a controller reads, so all are accepted.
    controller: nodeKeys(`a Kafka ${version} controller`, "it is derived from the host's controllerId", {
      'log.dirs': DERIVED_FROM_DATA_DIR,
      'log.dir': DERIVED_FROM_DATA_DIR,
      'metadata.log.dir': DERIVED_FROM_DATA_DIR,
    }),
    topic: {
      of: `a Kafka ${version} topic`,
      known: withConstraints(topic, {
        'compression.gzip.level': level,
        'leader.replication.throttled.replicas': throttled,
        'follower.replication.throttled.replicas': throttled,
      }),
      owned: {},
      patterns: [],
      renamed: { 'message.timestamp.difference.max.ms': 'message.timestamp.before.max.ms' },
      dropped: [{ regex: /^message\.(?:format\.version|downconversion\.enable)$/, why: ONE_FORMAT }],
      ...coverage,
    },
  };
}

export const NEWEST_RELEASE_CONFIG_KEYS = kraftConfigKeysOf(NEWEST_VERSION);

/** Left out so that they are not compared: in Kafka 4, a follower gets the first batch even if it exceeds replica.fetch.max.bytes. */
const UNCHECKED_SIZE_KEYS = ['message.max.bytes', 'replica.fetch.max.bytes'];

/** Kafka's defaults for the numeric broker configs. */
export const numericBrokerDefaults = (): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(configDefsOf(NEWEST_VERSION).server).flatMap(([key, { type, default: fallback }]) =>
      ['int', 'long', 'double'].includes(type) && fallback !== undefined && !UNCHECKED_SIZE_KEYS.includes(key)
        ? [[key, Number(fallback)]]
        : [],
    ),
  );
