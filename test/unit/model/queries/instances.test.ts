// The component specs determine the quorum members, whatever the component is called.
import { expect, it } from 'vitest';
import { majorityOf, quorumComponent, quorumMembersOf } from '../../../../src/model/queries/instances.js';
import { componentSpecsFor } from '../../../../src/registry/specs.js';
import { clusterFor } from '../../../support/fixtures/facts.js';

const resolved = clusterFor({
  hosts: [
    { address: 'a', roles: ['zookeeper', 'kafka'] },
    { address: 'b', roles: ['kafka'] },
    { address: 'c', roles: ['zookeeper'] },
  ],
});

it('a majority is more than half of the members', () => {
  expect([1, 2, 3, 4, 5].map(majorityOf)).toEqual([1, 2, 2, 3, 3]);
});

it('the ZooKeeper servers form the quorum on Kafka 0.8', () => {
  expect(quorumMembersOf(resolved).map(({ instance }) => instance.host.name)).toEqual(['a', 'c']);
});

it('another component forms the quorum if its spec says so', () => {
  const specs = resolved.specs.map((spec) => ({ ...spec, formsQuorum: spec.name === 'kafka' }));
  expect(quorumMembersOf({ ...resolved, specs }).map(({ instance }) => instance.host.name)).toEqual(['a', 'b']);
});

it('a generation without a quorum component is an error', () => {
  const { specs } = resolved;
  expect(() => quorumComponent(specs.filter(({ formsQuorum }) => !formsQuorum))).toThrow('no component forms the metadata quorum');
  expect(quorumComponent(componentSpecsFor(resolved.cluster.software))).toBe('zookeeper');
});
