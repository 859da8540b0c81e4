// Arguments for the Kafka 4 console producer and consumer, which authenticate with the node's certificate.
import { brokerEndpoint, KAFKA_COMPONENT, instancesOf } from '../../../model/queries/instances.js';
import type { ConsoleTools } from '../../live/console-round-trip.js';
import { usesRetiredCa } from '../security/retired-ca.js';

export const kraftConsoleTools: ConsoleTools = {
  produce: 'console-4-produce',
  consume: 'console-4-consume',
  canConnectFrom: (broker, resolved) => !usesRetiredCa(broker, resolved),
  args: (_tool, { layout }, { topic, token, reachable }, resolved) => {
    const { base } = layout.service;
    const brokers = instancesOf(resolved, KAFKA_COMPONENT).filter(({ host }) => reachable.includes(host.name));
    return [brokers.map(brokerEndpoint).join(','), `${base}/conf/tools.properties`, topic, token, `${base}/run`];
  },
};
