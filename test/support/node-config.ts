// Effective configs for tests, from the entries of a properties file.
import { withTopicDefaults } from '../../src/model/queries/topic-settings.js';
import { formatPropertyLines } from '../../src/service-files/formats/properties.js';
import { parseZkBrokerConfig } from '../../src/kafka/zk/config/node-config.js';
import type { NodeConfig } from '../../src/model/kafka-config.js';
import type { ClusterMetadata } from '../../src/model/observed.js';

type Entries = Readonly<Record<string, string>>;

export const topicDefaultsOf = (parse: (properties: string) => NodeConfig, entries: Entries): Readonly<Record<string, string>> =>
  Object.fromEntries([...parse(formatPropertyLines(Object.entries(entries))).topicDefaults].map(([key, { value }]) => [key, value ?? '']));

/** As on Kafka 0.8 brokers with these entries in server.properties. */
export const inheriting = (metadata: ClusterMetadata, entries: Entries = {}): ClusterMetadata =>
  withTopicDefaults(metadata, new Map([[0, parseZkBrokerConfig(formatPropertyLines(Object.entries(entries)))]]));
