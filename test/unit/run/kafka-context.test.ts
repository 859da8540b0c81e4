// Which brokers are asked for their configs.
import { expect, it } from 'vitest';
import { parseZkBrokerConfig } from '../../../src/kafka/zk/config/node-config.js';
import { readBrokerConfigs } from '../../../src/run/kafka-context.js';
import { hostFacts, metadata, resolvedCluster } from '../../support/fixtures/evidence.js';

const assumed = resolvedCluster();
const running = { id: null, address: null, ports: {}, dataDirs: [], quorumMembers: new Map<string, string>(), chroot: null };
const resolved = { ...assumed, placed: assumed.placed.map((placed) => ({ ...placed, running })) };
const facts = new Map(resolved.cluster.hosts.map(({ name }) => [name, hostFacts(resolved, name)]));
const admin = { nodeConfig: () => Promise.resolve(parseZkBrokerConfig('')) };
const { brokers } = metadata(resolved);

it.each([
  ['not a broker that runs but is not registered, as when it hangs', brokers.slice(1), brokers.slice(1)],
  ['all running brokers if none is registered', [], brokers],
])('asks %s', async (_, registered, asked) => {
  const configs = await readBrokerConfigs(admin, resolved, facts, { brokers: registered });
  expect([...configs.keys()]).toEqual(asked.map(({ id }) => id));
});
