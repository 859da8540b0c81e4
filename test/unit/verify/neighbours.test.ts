// The ports that each host must reach on other hosts; a firewall may block all others.
import { expect, it } from 'vitest';
import type { ComponentName } from '../../../src/model/cluster.js';
import { peerServicesOf } from '../../../src/verify/neighbours.js';
import { clusterFor } from '../../support/fixtures/facts.js';

const host = (number: number, ...roles: ComponentName[]) => ({ address: `10.0.0.${number}`, roles });

const portsFrom = (from: number, hosts: ReturnType<typeof host>[], kafka = '0.8.2.1'): string[] =>
  peerServicesOf(`10.0.0.${from}`, clusterFor({ hosts, kafka, ...(kafka === '4.4.0' && { access: 'closed' }) })).map(
    ({ instance, ports }) => `${instance.host.name} ${ports.map(({ name }) => name).join(' ')}`,
  );

it('ZooKeeper servers reach each other, and brokers reach their client ports', () => {
  const hosts = [host(1, 'zookeeper'), host(2, 'zookeeper'), host(3, 'zookeeper'), host(4, 'kafka'), host(5, 'kafka')];
  expect(portsFrom(1, hosts)).toEqual(['10.0.0.2 peer election', '10.0.0.3 peer election']);
  expect(portsFrom(4, hosts)).toEqual(['10.0.0.1 client', '10.0.0.2 client', '10.0.0.3 client', '10.0.0.5 broker']);
});

it('a host with all roles reaches all ports except the web UIs', () => {
  const hosts = [1, 2].map((number) => host(number, 'zookeeper', 'kafka', 'spark-master', 'spark-worker', 'producer', 'calculator'));
  expect(portsFrom(1, hosts).toSorted()).toEqual([
    '10.0.0.2 broker',
    '10.0.0.2 client peer election',
    '10.0.0.2 master',
    '10.0.0.2 worker',
  ]);
});

it('the streaming tier reaches the brokers and the Spark master, but not ZooKeeper', () => {
  const hosts = [
    host(1, 'zookeeper', 'kafka'),
    host(2, 'spark-master'),
    host(3, 'spark-worker'),
    host(4, 'calculator'),
    host(5, 'producer'),
  ];
  expect(portsFrom(3, hosts)).toEqual(['10.0.0.1 broker', '10.0.0.2 master']);
  expect(portsFrom(4, hosts)).toEqual(['10.0.0.1 broker', '10.0.0.2 master']);
  expect(portsFrom(5, hosts)).toEqual(['10.0.0.1 broker']);
});

it('on Kafka 4, a broker reaches the controllers, even from a host without one', () => {
  const hosts = [host(1, 'controller', 'kafka'), host(2, 'controller'), host(3, 'controller'), host(4, 'kafka')];
  const controllers = ['10.0.0.1 controller', '10.0.0.2 controller', '10.0.0.3 controller'];
  expect(portsFrom(4, hosts, '4.4.0')).toEqual([...controllers, '10.0.0.1 internal']);
  expect(portsFrom(2, hosts, '4.4.0')).toEqual(['10.0.0.1 controller', '10.0.0.3 controller']);
});

it('on Kafka 4, the streaming tier reaches the internal listener, and only workers reach the client listener', () => {
  const hosts = [
    host(1, 'controller', 'kafka'),
    host(2, 'spark-master'),
    host(3, 'spark-worker'),
    host(4, 'calculator'),
    host(5, 'producer'),
  ];
  expect(portsFrom(3, hosts, '4.4.0')).toEqual(['10.0.0.1 secure internal', '10.0.0.2 master']);
  expect(portsFrom(4, hosts, '4.4.0')).toEqual(['10.0.0.1 internal', '10.0.0.2 master']);
  expect(portsFrom(5, hosts, '4.4.0')).toEqual(['10.0.0.1 internal']);
});
