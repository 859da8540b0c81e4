// The Kafka 0.8.2 generation, which stores its metadata in ZooKeeper.
import { zkTopicConfigKeys } from './config/keys.js';
import { zookeeperSpec } from './zookeeper/spec.js';
import type { KafkaGeneration } from '../generation.js';
import { kafka08ToolCommands } from './tool-commands.js';
import { kafka08ClientProperties } from './config/client-settings.js';
import { kafka08ConfigRules } from './config/rules.js';
import { zkBrokerSpec } from './broker-spec.js';
import { zkQuorumLossImpact } from './quorum-loss.js';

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
  },
  config: kafka08ConfigRules,
  // Only on 0.8 is the controller a broker, can one bad record stop the log cleaner, and must consumers resolve their own host name.
  checks: ['kafka.controller', 'kafka.cleaner', 'host.own-name'],
  clients: {
    endpoint: ({ address, settings }) => `${address}:${settings.kafka?.ports['broker'] ?? ''}`,
    settings: kafka08ClientProperties,
  },
  toolCommands: kafka08ToolCommands,
  refusals: () => [],
  lossWithoutQuorum: zkQuorumLossImpact,
  ownsProperties: (text) => /^zookeeper\.connect=/m.test(text),
};
