// Command lines for the Kafka 0.8 tools, which connect to ZooKeeper.
import type { KafkaCliCommands } from '../generation.js';
import { zookeeperConnect } from './zookeeper/connect-string.js';
import { kafkaToolCommand } from '../tool-command.js';

export const kafka08ToolCommands: KafkaCliCommands = {
  setTopic: (resolved, brokers, topic, setting) => {
    const args = ['--zookeeper', zookeeperConnect(resolved), '--alter', '--topic', topic, '--config', setting];
    return kafkaToolCommand(brokers, 'changes', 'kafka-topics.sh', args);
  },
  electPreferred: (resolved, brokers) =>
    kafkaToolCommand(brokers, 'changes', 'kafka-preferred-replica-election.sh', ['--zookeeper', zookeeperConnect(resolved)]),
};
