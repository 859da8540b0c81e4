// The Kafka 0.8.2 generation, which stores its metadata in ZooKeeper.
import { zkTopicConfigKeys } from './config/keys.js';
import { zookeeperSpec } from './zookeeper/spec.js';
import type { KafkaGeneration, ClientConnectionSpec } from '../generation.js';
import { kafka08ToolCommands } from './tool-commands.js';
import { kafka08ConfigRules } from './config/rules.js';
import { zkBrokerSpec } from './broker-spec.js';
import type { NoQuorumOutagePredictor } from '../../model/queries/partition-losses.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { offsetsPartitionsRefusals } from './config/offsets-partitions.js';

/** Partition availability on Kafka 0.8 while the ZooKeeper ensemble has no quorum. */
const zkQuorumLossImpact: NoQuorumOutagePredictor = (metadata, isDown) => {
  const stuck = stuckLeaders(metadata, isDown);
  return ({ leader }) => (isDown(leader) || stuck.has(leader) ? 'offline' : null);
};

/**
 * Brokers that will soon stop responding while ZooKeeper has no quorum. A leader that tries to remove a lost follower from an ISR blocks on
 * ZooKeeper while holding the partition lock. Each write to that partition then ties up one of the broker's eight request handlers.
 */
const stuckLeaders = ({ topics }: ClusterMetadata, isDown: (id: number) => boolean): ReadonlySet<number> =>
  new Set(topics.flatMap(({ partitions }) => partitions.filter(({ isr }) => isr.some(isDown)).map(({ leader }) => leader)));

const kafka08ClientProperties: ClientConnectionSpec['settings'] = ({ release, brokers, ensemble }) => [
  `# Kafka ${release}: for 0.8 clients. Newer clients need the broker version, e.g. kcat -X api.version.request=false -X broker.version.fallback=${release}`,
  '# producer (Scala, 0.8)',
  `metadata.broker.list=${brokers}`,
  'request.required.acks=-1',
  '# producer (Java, kafka-clients 0.8.2)',
  `bootstrap.servers=${brokers}`,
  'acks=all',
  '# consumer',
  ...(ensemble === null ? [] : [`zookeeper.connect=${ensemble}`]),
  'group.id=',
];

const VERSIONS: readonly string[] = ['0.8.2.0', '0.8.2.1', '0.8.2.2'];

export const kafka08: KafkaGeneration = {
  name: '0.8',
  versions: VERSIONS,
  supported: VERSIONS.join(', '),
  releaseOf: (version) =>
    VERSIONS.includes(version)
      ? {
          version,
          scalaVersions: ['2.10', '2.11'],
          sparkVersion: '1.3.1',
          snappyArchitectures: /^(x86_64|i[3-6]86|armv[5-7].*|ppc64|ppc64le)$/,
          nativeCodecs: ['Snappy'],
          specs: [zookeeperSpec, zkBrokerSpec],
          topicKeys: zkTopicConfigKeys,
          isTested: true,
        }
      : undefined,
  supports: {
    acls: false,
    tls: false,
    featureLevels: false,
    headersAndTimestamps: false,
    blockingHosts: false,
    collidingTopicNames: false,
    chroot: true,
    directoryIds: false,
    followerFetching: false,
    epochTruncation: false,
    logDirMoves: false,
  },
  config: kafka08ConfigRules,
  // Only on 0.8 is the controller a broker, and must consumers resolve their own host name.
  checks: ['kafka.controller', 'host.own-name'],
  clients: {
    endpoint: ({ address, settings }) => `${address}:${settings.kafka?.ports['broker'] ?? ''}`,
    settings: kafka08ClientProperties,
  },
  toolCommands: kafka08ToolCommands,
  refusals: offsetsPartitionsRefusals,
  lossWithoutQuorum: zkQuorumLossImpact,
  ownsProperties: (text) => /^zookeeper\.connect=/m.test(text),
};
