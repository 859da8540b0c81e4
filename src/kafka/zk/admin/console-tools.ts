// Arguments for the Kafka 0.8 console tools. The producer connects to the brokers, and the consumer to ZooKeeper.
import { KAFKA_COMPONENT, instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { ZOOKEEPER } from '../zookeeper/serving.js';
import type { ConsoleTools } from '../../live/console-round-trip.js';

export const zkConsoleTools: ConsoleTools = {
  produce: 'console-produce',
  consume: 'console-consume',
  canConnectFrom: () => true,
  args: (tool, on, { topic, token, reachable }, resolved) => {
    const reachableEndpoints = (component: 'zookeeper' | 'kafka', port: string): string =>
      instancesOf(resolved, component)
        .filter(({ host }) => reachable.includes(host.name))
        .map((instance) => instanceEndpoint(instance, port))
        .join(',');
    return tool === 'produce'
      ? [reachableEndpoints(KAFKA_COMPONENT, 'broker'), topic, token]
      : [reachableEndpoints(ZOOKEEPER, 'client') + resolved.cluster.chroot, topic, token, `${on.layout.service.base}/run`];
  },
};
