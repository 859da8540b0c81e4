// Reads a broker's id, address, log directories and ZooKeeper connection from its deployed server.properties.
import type { DeployedConfigReader } from '../../../model/component.js';
import { readProperties, splitList } from '../../../service-files/formats/properties-parser.js';

const numberOf = (text: string | undefined): number | null => (text !== undefined && /^\d+$/.test(text.trim()) ? Number(text) : null);

export const zkBrokerConfigReader: DeployedConfigReader = {
  dirsKey: 'log.dirs',
  anyMemberSuffices: true,
  read(text) {
    const properties = readProperties(text);
    const connect = properties.get('zookeeper.connect') ?? '';
    const slash = connect.indexOf('/');
    const servers = splitList(slash < 0 ? connect : connect.slice(0, slash));
    const port = numberOf(properties.get('port'));
    return {
      id: numberOf(properties.get('broker.id')),
      address: properties.get('host.name') ?? null,
      ports: port === null ? {} : { broker: port },
      // Kafka uses log.dir only if log.dirs is not set.
      dataDirs: splitList(properties.get('log.dirs') ?? properties.get('log.dir')),
      quorumMembers: new Map(servers.map((server) => [server.replace(/:\d+$/, ''), /:(\d+)$/.exec(server)?.[1] ?? '2181'])),
      chroot: slash < 0 ? '' : connect.slice(slash),
    };
  },
};
