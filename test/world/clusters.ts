// Inventories of the simulated clusters.
import { componentSpecs } from '../../src/registry/specs.js';
import { parseInventory } from '../../src/inventory/parse.js';
import type { Cluster } from '../../src/model/cluster.js';

/**
 * `tight`: stopping any broker falls below min.insync.replicas, so a restart needs --allow.
 * `kraft`: Kafka 4 with KRaft controllers, without Spark.
 * `loose`: min.insync.replicas is 1, so it never prevents a stop.
 */
export type Shape = 'one' | 'three' | 'five' | 'tight' | 'loose' | 'kraft' | 'apart';

const HOSTS: Readonly<Record<Shape, string>> = {
  loose: '[10.0.0.1, 10.0.0.2, 10.0.0.3]',
  tight: '[10.0.0.1, 10.0.0.2, 10.0.0.3]',
  kraft: '[10.0.0.1, 10.0.0.2, 10.0.0.3]',
  one: '[10.0.0.1]',
  three: '[10.0.0.1, 10.0.0.2, 10.0.0.3]',
  apart: `
  - { address: 10.0.0.1, roles: [zookeeper, kafka] }
  - { address: 10.0.0.2, roles: [zookeeper, kafka] }
  - { address: 10.0.0.3, roles: [zookeeper, kafka, spark-master, spark-worker, producer, calculator] }`,
  five: `
  - { name: a, address: 10.0.0.1, roles: [zookeeper, kafka, spark-master, spark-worker, calculator] }
  - { name: b, address: 10.0.0.2, roles: [zookeeper, kafka, spark-worker] }
  - { name: c, address: 10.0.0.3, roles: [zookeeper, kafka, producer] }
  - { name: d, address: 10.0.0.4, roles: [zookeeper, kafka, spark-worker, calculator] }
  - { name: e, address: 10.0.0.5, roles: [zookeeper, kafka] }`,
};

/** Revision 0 sets ids that differ from the positional defaults. Later revisions omit them, so the recorded ids must be used. */
const EXPLICIT_IDS = `
  - { name: 10.0.0.1, address: 10.0.0.1, roles: [zookeeper, kafka, spark-master, spark-worker, calculator], zookeeperId: 3, brokerId: 7 }
  - { name: 10.0.0.2, address: 10.0.0.2, roles: [zookeeper, kafka, spark-worker], zookeeperId: 1, brokerId: 2 }
  - { name: 10.0.0.3, address: 10.0.0.3, roles: [zookeeper, kafka, spark-worker, producer], zookeeperId: 2, brokerId: 1 }`;

const topicWith = (replicationFactor: number, inSync: number): string =>
  `topics: [{ name: user-behavior-topic, partitions: 3, replicationFactor: ${replicationFactor}, config: { min.insync.replicas: "${inSync}" } }]\n`;

const TOPICS: Readonly<Partial<Record<Shape, string>>> = { tight: topicWith(2, 2), loose: topicWith(3, 1), kraft: topicWith(3, 2) };

const cache = new Map<string, Cluster>();

/** @param revision selects a different config for the brokers and quorum members */
export function clusterOf(shape: Shape, revision: number, logDirs: string | null = null): Cluster {
  const key = `${shape} ${revision} ${logDirs ?? ''}`;
  const dirs = logDirs === null ? '' : `, log.dirs: ${logDirs}`;
  const members = `zookeeper: { config: { maxClientCnxns: ${60 + (revision >> 1)} } }`;
  const controllers = `controller: { config: { num.io.threads: ${8 + (revision >> 1)} } }`;
  const text = `cluster: fams
ssh: { user: fams }
${shape === 'kraft' ? controllers : members}
kafka: { ${shape === 'kraft' ? 'version: 4.4.0, ' : ''}config: { num.io.threads: ${8 + revision}${dirs} } }
${TOPICS[shape] ?? ''}hosts: ${shape === 'three' && revision === 0 ? EXPLICIT_IDS : HOSTS[shape]}
`;
  const cluster = cache.get(key) ?? parseInventory(text, 'inventory/fams.yaml', { home: '/home/operator', specs: componentSpecs }).cluster;
  cache.set(key, cluster);
  return cluster;
}
