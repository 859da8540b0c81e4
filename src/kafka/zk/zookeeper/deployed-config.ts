// Reads a ZooKeeper server's id, data directory and peers from its deployed zookeeper.properties.
import type { DeployedConfigReader } from '../../../model/component.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';

export const zookeeperConfigReader: DeployedConfigReader = {
  dirsKey: 'dataDir',
  anyMemberSuffices: false,
  read(text) {
    const properties = readProperties(text);
    const address = properties.get('clientPortAddress') ?? null;
    const dataDir = properties.get('dataDir');
    const client = Number(properties.get('clientPort'));
    const servers = [...properties].flatMap(([key, value]) => {
      const id = /^server\.(\d+)$/.exec(key)?.[1];
      const [, host, ports] = /^(.*?):(\d+:\d+)/.exec(value) ?? [];
      return id === undefined || host === undefined || ports === undefined ? [] : [{ id: Number(id), host, ports }];
    });
    const self = servers.find(({ host }) => host === address);
    return {
      id: self?.id ?? null,
      address,
      ports: Number.isInteger(client) && client > 0 ? { client } : {},
      dataDirs: dataDir === undefined ? [] : [dataDir],
      // A standalone server has no server.N line and no quorum ports.
      quorumMembers: new Map(servers.length > 0 || address === null ? servers.map(({ host, ports }) => [host, ports]) : [[address, '']]),
      chroot: null,
    };
  },
};
