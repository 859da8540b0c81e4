// The topics that a connector needs for itself. fams-ops creates them and grants their ACLs, so the inventory need not list them.
import type { NeededTopic } from '../../../feature.js';
import { KAFKA_INTERNAL_TOPICS, PROBE_TOPIC, HOT_LIST_SNAPSHOT_TOPIC } from '../../../model/queries/internal-topics.js';
import { maxBrokerMessageBytes } from '../../../kafka/index.js';
import type { Cluster } from '../../../model/cluster.js';
import type { Connector, ConnectorConfig } from './settings.js';
import { CONNECT_TOPICS } from './names.js';
import { connectedClientsOf, knownClientsOf } from './plugin-clients.js';
import type { NamedConfig, PluginTopic } from './plugins/family.js';
import { profileOf } from './plugins/registry.js';
import type { TopicDeletionBlocker } from '../../../model/kafka-admin.js';
import { withSecretKeys } from './config-values.js';
import { isSink, selectedTopics } from './connector-type.js';

export const DEAD_LETTER_KEY = 'errors.deadletterqueue.topic.name';
const DEAD_LETTER_FACTOR_KEY = 'errors.deadletterqueue.topic.replication.factor';
const MAX_BYTES_KEY = 'max.message.bytes';
const MIB = 1 << 20;
const MAX_INT = 2 ** 31 - 1;

const KEEP_EVERY_RECORD = { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1' } as const;

/** False for a reference, whose value only the workers know. */
export const isTopicName = (name: string): boolean => /^[\w.-]{1,249}$/.test(name) && !/^\.\.?$/.test(name);

/** The cluster's own topics must not come within a connector's reach because its config names them. */
export const isReservedTopic = (name: string): boolean =>
  KAFKA_INTERNAL_TOPICS.has(name) || [PROBE_TOPIC, HOT_LIST_SNAPSHOT_TOPIC, ...Object.values(CONNECT_TOPICS)].includes(name);

function deadLetterTopicsOf(connector: NamedConfig): readonly PluginTopic[] {
  const name = connector.config[DEAD_LETTER_KEY]?.trim() ?? '';
  return isSink(connector) && name !== '' ? [{ name, key: DEAD_LETTER_KEY, use: 'write' }] : [];
}

const sourceTopicsOf = (connector: NamedConfig): readonly PluginTopic[] => profileOf(connector.config)?.topics?.(connector) ?? [];

/** Includes names that are invalid or reserved. */
export function requestedTopicsOf(connector: Connector): readonly PluginTopic[] {
  const named = withSecretKeys(connector);
  return [...connectedClientsOf(connector).flatMap(({ topics }) => topics), ...sourceTopicsOf(named), ...deadLetterTopicsOf(named)];
}

export const ownTopicsOf = (connector: Connector): readonly PluginTopic[] =>
  requestedTopicsOf(connector).filter(({ name }) => isTopicName(name) && !isReservedTopic(name));

/** The topics that a backup saves together with the data of a source. A client with a connection of its own may use this cluster too. */
export function companionTopicsOf(connector: Connector): readonly PluginTopic[] {
  const named = withSecretKeys(connector);
  return [...knownClientsOf(named).flatMap(({ topics }) => topics), ...sourceTopicsOf(named)];
}

type Declared = Pick<Cluster, 'hosts' | 'topics' | 'connect'>;

/** The largest batch that the topics of a sink accept, as far as the inventory tells. */
export function largestInputBytes(sink: Connector, { hosts, topics, connect }: Declared): number {
  const read = selectedTopics(
    sink,
    topics.map(({ name }) => name),
  );
  const ofDeclared = topics.flatMap(({ name, config }) => (read.includes(name) ? (config[MAX_BYTES_KEY] ?? []) : []));
  const ofCreated = (connect?.connectors ?? [])
    .flatMap(({ config }) => Object.entries(config))
    .flatMap(([key, value]) => (key.startsWith('topic.creation.') && key.endsWith(`.${MAX_BYTES_KEY}`) ? [value] : []));
  const limits = [...ofDeclared, ...ofCreated].map(Number).filter(Number.isInteger);
  return Math.max(0, maxBrokerMessageBytes(hosts.flatMap(({ settings }) => settings.kafka ?? [])), ...limits);
}

/** Each has one partition. @param cluster has only the declared topics */
export function derivedTopicsOf(cluster: Declared): readonly NeededTopic[] {
  const all = (cluster.connect?.connectors ?? []).flatMap((connector) =>
    ownTopicsOf(connector).map(({ name, key, use }): NeededTopic => {
      if (key !== DEAD_LETTER_KEY) return { name, replicationFactor: null, config: use === 'state' ? KEEP_EVERY_RECORD : {} };
      // The limit of an input topic applies to compressed batches. A dead letter is uncompressed, and can have a stack trace in its headers.
      const bytes = Math.min(MAX_INT - MIB, Math.max(16 * MIB, 2 * largestInputBytes(connector, cluster)));
      const factor = Number(connector.config[DEAD_LETTER_FACTOR_KEY]);
      return {
        name,
        replicationFactor: Number.isInteger(factor) && factor > 0 ? factor : null,
        config: { [MAX_BYTES_KEY]: String(bytes) },
      };
    }),
  );
  // A shared dead letter topic must fit the largest records of any of its sinks.
  const bytesOf = ({ config }: NeededTopic): number => Number(config[MAX_BYTES_KEY] ?? 0);
  return [...new Map(all.toSorted((a, b) => bytesOf(a) - bytesOf(b)).map((topic) => [topic.name, topic])).values()];
}

/** Undefined if the connector has no dead letter topic. */
export function deadLetterBytesOf(connector: Connector, { topics }: Pick<Cluster, 'topics'>): number | undefined {
  const [wanted] = deadLetterTopicsOf(connector);
  const limit = topics.find(({ name }) => name === wanted?.name)?.config[MAX_BYTES_KEY];
  return limit === undefined ? undefined : Number(limit);
}

/** Lets a sink's producer send whatever its dead letter topic accepts. */
export function deadLetterDefaults(connector: Connector, cluster: Pick<Cluster, 'topics'>): ConnectorConfig {
  const bytes = deadLetterBytesOf(connector, cluster) ?? 0;
  return {
    ...(bytes > MIB && { 'producer.override.max.request.size': String(bytes) }),
    ...(bytes > 31 * MIB && { 'producer.override.buffer.memory': String(bytes + MIB) }),
  };
}

export function connectorDeletionBlocker(topic: string, { connect }: Cluster): TopicDeletionBlocker | null {
  const owner = connect?.connectors.find(
    (one) => one.state !== 'stopped' && companionTopicsOf(one).some(({ name, use }) => use === 'state' && name === topic),
  );
  if (owner === undefined) return null;
  return {
    why: `connector ${owner.name} cannot continue from its offsets without it`,
    todo: 'First set "state: stopped" for the connector, or delete it from the inventory, and run "fams-ops provision".',
  };
}
