// Each component can parse its deployed config from the file that it renders.
import { describe, expect, it } from 'vitest';
import { zkBrokerSpec } from '../../../src/kafka/zk/broker-spec.js';
import { zookeeperSpec } from '../../../src/kafka/zk/zookeeper/spec.js';
import type { ComponentSpec, DeployedConfig } from '../../../src/model/component.js';
import { layoutOf, resolvedFor, type ClusterOptions } from '../../support/fixtures/cluster.js';

function readBack(spec: ComponentSpec, options: ClusterOptions, address: string): DeployedConfig | undefined {
  const layout = layoutOf(resolvedFor(options), spec.name, address);
  const text = layout.files.find(({ path }) => path === layout.config?.path)?.text;
  return text === undefined ? undefined : spec.deployedConfig?.read(text);
}

const HOSTS = ['10.0.0.1', 'n2.example', '10.0.0.3'];

describe('the deployed config', () => {
  it('of a broker', () => {
    const settings = { kafka: { dirs: { 'log.dirs': ['/a', '/ü b'] } } };
    expect(readBack(zkBrokerSpec, { hosts: HOSTS, chroot: '/k', settings }, 'n2.example')).toEqual({
      id: 1,
      address: 'n2.example',
      ports: { broker: 9092 },
      dataDirs: ['/a', '/ü b'],
      quorumMembers: new Map(HOSTS.map((host) => [host, '2181'])),
      chroot: '/k',
    });
    expect(zkBrokerSpec.deployedConfig?.read('broker.id=7\nlog.dir=/old\nzookeeper.connect=a')).toEqual({
      id: 7,
      address: null,
      ports: {},
      dataDirs: ['/old'],
      quorumMembers: new Map([['a', '2181']]),
      chroot: '',
    });
  });

  it('of a ZooKeeper server, in an ensemble and standalone', () => {
    expect(readBack(zookeeperSpec, { hosts: HOSTS }, 'n2.example')).toEqual({
      id: 2,
      address: 'n2.example',
      ports: { client: 2181 },
      dataDirs: ['/home/fams/zk_data'],
      quorumMembers: new Map(HOSTS.map((host) => [host, '2888:3888'])),
      chroot: null,
    });
    expect(readBack(zookeeperSpec, { hosts: ['10.0.0.1'] }, '10.0.0.1')).toMatchObject({
      id: null,
      quorumMembers: new Map([['10.0.0.1', '']]),
    });
  });
});
