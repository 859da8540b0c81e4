// An observation gathers the facts first, then reads the metadata once, from the ports that the services listen on.
import { expect, it } from 'vitest';
import { placedInstancesOf } from '../../../src/model/queries/instances.js';
import { metadata as metadataSource } from '../../../src/kafka/live.js';
import { createAdmin } from '../../../src/kafka/live/generations.js';
import { observeClusterWithCache } from '../../../src/run/observe.js';
import { declaredSoftwareVersions } from '../../../src/run/assumed.js';
import type { ComponentName } from '../../../src/model/cluster.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import type { KafkaAdminFactory } from '../../../src/model/kafka-admin.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { ClusterMetadata } from '../../../src/model/observed.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { read } from '../../support/fixtures/evidence-answers.js';
import { clusterFor, fresh, provisioned } from '../../support/fixtures/facts.js';
import { readsOf } from '../../support/fixtures/reads.js';

const NO_LIVE: LiveCluster = {
  signal: new AbortController().signal,
  isReachable: () => true,
  session: () => {
    throw new Error('no session');
  },
  dial: () => Promise.reject(new Error('unexpected connection')),
};
const EMPTY_METADATA: ClusterMetadata = {
  brokers: [],
  controller: null,
  controllerEpoch: null,
  topics: [],
  deleting: [],
  reassigning: [],
  electing: [],
};
const roles: readonly ComponentName[] = ['zookeeper', 'kafka'];
const withPort = (client: number): ResolvedCluster =>
  clusterFor({ hosts: [{ address: '10.0.0.1', roles }], settings: { zookeeper: { ports: { client, peer: 2888, election: 3888 } } } });

/** @returns the observation, and the ZooKeeper client port of each metadata request */
async function observe(cluster: ResolvedCluster, facts: FactsByHost, metadata = EMPTY_METADATA) {
  const ports: (number | undefined)[] = [];
  const answers = { reach: new Map(), facts: new Map([...facts].map(([host, value]) => [host, read(value)])) };
  const recording: KafkaAdminFactory = (resolved, live) => ({
    ...createAdmin(resolved, live),
    metadata: () => {
      ports.push(placedInstancesOf(resolved, 'zookeeper')[0]?.running?.ports['client']);
      return Promise.resolve(metadata);
    },
  });
  const look = await observeClusterWithCache(readsOf(answers, cluster, NO_LIVE, recording), {
    software: () => Promise.resolve(declaredSoftwareVersions(cluster.cluster)),
  });
  return { look, ports };
}

it('reads the metadata from the running port when the inventory has changed it', async () => {
  expect((await observe(withPort(2182), provisioned(withPort(2181)))).ports).toEqual([2181]);
});

it('shares the metadata with the checks', async () => {
  const { look, ports } = await observe(withPort(2181), provisioned(withPort(2181)));
  expect(await look.reads.read(metadataSource)).toBe(look.metadata);
  expect(ports).toEqual([2181]);
});

it('sends no metadata request to empty hosts', async () => {
  expect((await observe(withPort(2181), fresh(withPort(2181)))).ports).toEqual([]);
});

it('gives a new broker an id above those still used in replica assignments', async () => {
  const cluster = clusterFor({
    hosts: [
      { address: '10.0.0.1', roles },
      { address: '10.0.0.2', roles: ['kafka'] },
    ],
  });
  const facts = new Map([...fresh(cluster), ...provisioned(withPort(2181))]);
  const topics = [{ name: 'orders', config: {}, partitions: [{ partition: 0, leader: 7, replicas: [7], isr: [7] }] }];
  const { look, ports } = await observe(cluster, facts, { ...EMPTY_METADATA, topics });
  expect(placedInstancesOf(look.resolved, 'kafka').at(-1)?.instance.id).toBe(8);
  expect(ports).toEqual([2181]);
});
