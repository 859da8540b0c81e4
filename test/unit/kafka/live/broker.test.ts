import { describe, expect, it } from 'vitest';
import { assessBrokerStopRisks } from '../../../../src/kafka/live/stop-risks.js';
import { assessBrokerReadiness, type BrokerMetadataReply } from '../../../../src/kafka/live/readiness.js';
import { desiredBrokerRegistration, instancesOf } from '../../../../src/model/queries/instances.js';
import type { DeployedConfig } from '../../../../src/model/component.js';
import type { ClusterMetadata } from '../../../../src/model/observed.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import { metadataOf, metadata, resolvedCluster, topic, withPartition } from '../../../support/fixtures/evidence.js';

const resolved = resolvedCluster();
const clusterMetadata = metadata(resolved);

describe('stopping a broker', () => {
  const risks = (
    from: ClusterMetadata,
    id = 1,
    inventory: ResolvedCluster = resolved,
    isReachable: (host: string) => boolean = () => true,
  ) => {
    const brokers = inventory.placed.filter((one) => one.instance.component === 'kafka');
    const broker = brokers.find(({ instance }) => instance.id === id);
    if (broker === undefined) throw new Error('no such broker');
    return assessBrokerStopRisks(broker, brokers, from, isReachable).risks;
  };
  const names = (...args: Parameters<typeof risks>) => risks(...args).map(({ name, lasting }) => `${name}${lasting ? ' lasting' : ''}`);
  const without = (id: number): ClusterMetadata => ({
    ...clusterMetadata,
    brokers: clusterMetadata.brokers.filter((one) => one.id !== id),
    topics: clusterMetadata.topics.map((one) => ({
      ...one,
      partitions: one.partitions.map((part) => ({ ...part, isr: part.isr.filter((other) => other !== id) })),
    })),
  });
  const of = (declared: ReturnType<typeof topic>, hosts = 3) => {
    const inventory = resolvedCluster({ hosts, topics: [declared] });
    return { inventory, from: metadata(inventory) };
  };

  it('is safe while all other brokers are in sync', () => {
    expect(names(clusterMetadata)).toEqual([]);
  });

  it('is safe for a broker that serves no clients', () => {
    expect(names(without(1))).toEqual([]);
  });

  it('is safe for the only broker once it is unregistered, although it is still in the ISR', () => {
    const alone = of(topic('t', 1, 1), 1);
    const lost = (leader: number): ClusterMetadata => ({
      ...alone.from,
      brokers: [],
      topics: alone.from.topics.map((one) => ({ ...one, partitions: one.partitions.map((part) => ({ ...part, leader })) })),
    });
    expect(names(lost(-1), 0, alone.inventory)).toEqual([]);
    // As the leader, it still serves clients with cached metadata.
    expect(names(lost(0), 0, alone.inventory)).toContain('downtime lasting');
  });

  it('risks min ISR while another broker is down', () => {
    const found = risks(without(2));
    expect(found.map(({ name, lasting }) => [name, lasting])).toEqual([
      ['min-isr', false],
      ['min-isr', false],
      ['min-isr', false],
    ]);
    expect(found.map(({ detail }) => detail)).toEqual([
      'without broker 1, 3 partitions (t/0, t/1, t/2) would fall below min.insync.replicas',
      'broker 2 on n3 is not registered',
      'not yet in the ISR: t/0 on 2, t/1 on 2, t/2 on 2',
    ]);
  });

  it('is a lasting min ISR risk while the host of another broker is unreachable', () => {
    const found = risks(without(2), 1, resolved, (host) => host !== 'n3');
    expect(found.map(({ name, lasting }) => [name, lasting])).toEqual([
      ['min-isr', true],
      ['min-isr', true],
      ['min-isr', false],
    ]);
    expect(found[0]?.detail).toBe('without broker 1, 3 partitions (t/0, t/1, t/2) would stay below min.insync.replicas');
    expect(found[1]?.detail).toBe('broker 2 on n3 is not registered, and its host cannot be reached');
  });

  it('risks min ISR during a reassignment', () => {
    expect(names({ ...clusterMetadata, reassigning: ['t/0'] })).toEqual(['min-isr']);
  });

  it('risks min ISR while another replica catches up', () => {
    expect(names(withPartition(clusterMetadata, 0, { isr: [0, 1] }))).toEqual(['min-isr', 'min-isr']);
  });

  it('risks min ISR while another broker is registered at the wrong address', () => {
    expect(
      names({ ...clusterMetadata, brokers: clusterMetadata.brokers.map((one) => (one.id === 2 ? { ...one, host: 'x' } : one)) }),
    ).toEqual(['min-isr']);
  });

  it('considers only partitions that have the broker in their ISR', () => {
    expect(names(withPartition(clusterMetadata, 0, { isr: [0, 2] }))).toEqual([]);
  });

  it('is safe for a broker that is in no ISR even if others are down, because a restart may fix it', () => {
    const out = without(1);
    const both = { ...out, brokers: clusterMetadata.brokers.filter(({ id }) => id !== 2) };
    expect(names(both)).toEqual([]);
  });

  it('comes with a remedy when the missing broker has left the inventory', () => {
    const departed = withPartition(clusterMetadata, 0, { replicas: [0, 1, 7], isr: [0, 1] });
    expect(risks(departed).map(({ name, remedy }) => [name, remedy])).toEqual([['min-isr', expect.stringContaining('fams-ops rebalance')]]);
  });

  it('is a lasting downtime risk for the only replica', () => {
    const { inventory, from } = of(topic('t', 3, 1, { 'min.insync.replicas': '1' }));
    expect(names(from, 1, inventory)).toEqual(['downtime lasting']);
  });

  it('risks downtime for the only in-sync replica until others catch up', () => {
    expect(names(withPartition(clusterMetadata, 0, { isr: [1] }))).toEqual(['downtime', 'min-isr']);
  });

  it('is a lasting min ISR risk when min.insync.replicas equals the replication factor', () => {
    const { inventory, from } = of(topic('t', 3, 3, { 'min.insync.replicas': '3' }));
    const found = risks(from, 1, inventory);
    expect(found.map(({ name, lasting }) => [name, lasting])).toEqual([['min-isr', true]]);
    expect(found[0]?.detail).toContain('cannot lose a replica');
  });

  it('considers all brokers that stop at the same time', () => {
    const { inventory, from } = of(topic('t', 3, 2, { 'min.insync.replicas': '1' }));
    const brokers = inventory.placed.filter(({ instance }) => instance.component === 'kafka');
    const [, second] = brokers;
    if (second === undefined) throw new Error('no second broker');
    const details = (leaving: readonly string[]) =>
      assessBrokerStopRisks(second, brokers, from, () => true, leaving).risks.map(({ detail }) => detail);
    expect(details([])).toEqual([]);
    expect(details(['n3'])).toEqual(['the only replicas of 1 partition (t/1) are on brokers 1 and 2']);
    expect(details(['n1', 'n3'])).toContain('no broker would be left');
  });

  it('risks downtime for the only broker, even without topics', () => {
    const { inventory } = of(topic('t', 1, 1), 1);
    expect(names({ ...metadata(inventory), topics: [] }, 0, inventory)).toEqual(['downtime lasting']);
  });

  it('is safe with two brokers, where min.insync.replicas defaults to 1', () => {
    const { inventory, from } = of(topic('t', 2, 2), 2);
    expect(names(from, 0, inventory)).toEqual([]);
  });
});

describe('stop risks of a running broker', () => {
  const running = (changes: Partial<DeployedConfig>): DeployedConfig => ({
    id: null,
    address: null,
    ports: {},
    dataDirs: [],
    quorumMembers: new Map(),
    chroot: '',
    ...changes,
  });
  const brokersOf = (inventory: ResolvedCluster, runs: (id: number) => DeployedConfig | null) =>
    inventory.placed
      .filter(({ instance }) => instance.component === 'kafka')
      .map(({ instance }) => ({ instance, running: runs(instance.id) }));
  const risks = (brokers: ReturnType<typeof brokersOf>, from: ClusterMetadata) => {
    const [, broker] = brokers;
    if (broker === undefined) throw new Error('no second broker');
    return assessBrokerStopRisks(broker, brokers, from, () => true).risks.map(({ detail }) => detail);
  };
  const renumbered = {
    ...resolved,
    placed: resolved.placed.map((one) => ({ ...one, instance: { ...one.instance, id: one.instance.id + 3 } })),
  };

  it('use the deployed id when the inventory specifies another', () => {
    const brokers = brokersOf(renumbered, (id) => running({ id: id - 3 }));
    const alone = withPartition(clusterMetadata, 0, { isr: [1] });
    expect(risks(brokers, alone)).toContain('the ISR of 1 partition (t/0) contains only broker 1');
    expect(risks(brokers, clusterMetadata)).toEqual([]);
  });

  it('fall back to the id that is registered at its address and port', () => {
    const brokers = brokersOf(renumbered, () => null);
    expect(risks(brokers, withPartition(clusterMetadata, 0, { isr: [1] }))).toContain(
      'the ISR of 1 partition (t/0) contains only broker 1',
    );
  });

  it('accept the old ports of brokers that have not been restarted yet', () => {
    const moved = resolvedCluster({
      ports: (component): Readonly<Record<string, number>> => (component === 'kafka' ? { broker: 19092 } : {}),
    });
    const before = brokersOf(moved, () => running({ ports: { broker: 9092 } }));
    expect(risks(before, clusterMetadata)).toEqual([]);
    const first = { ...clusterMetadata, brokers: clusterMetadata.brokers.map((one) => (one.id === 0 ? { ...one, port: 19092 } : one)) };
    expect(risks(before, first)).toEqual([]);
    const wrongPort = { ...clusterMetadata, brokers: clusterMetadata.brokers.map((one) => (one.id === 0 ? { ...one, port: 29092 } : one)) };
    expect(risks(before, wrongPort)).toEqual(['broker 0 on n1 is not registered']);
  });
});

describe('the readiness gate', () => {
  const replies = (hosts: readonly string[], from: ClusterMetadata = clusterMetadata): BrokerMetadataReply[] =>
    instancesOf(resolved, 'kafka')
      .filter(({ host }) => hosts.includes(host.name))
      .map((instance) => ({ host: instance.host.name, place: desiredBrokerRegistration(instance), answer: metadataOf(from), reason: '' }));
  const all = ['n1', 'n2', 'n3'];

  it('passes when all brokers are registered, have discovered each other and are in sync', () => {
    expect(assessBrokerReadiness(replies(all), clusterMetadata)).toEqual({
      available: true,
      inSync: true,
      left: 0,
      detail: 'brokers 0, 1, 2 registered and responding, all replicas in sync',
    });
  });

  it('waits for registration at the expected address', () => {
    const missing = { ...clusterMetadata, brokers: clusterMetadata.brokers.filter(({ id }) => id !== 1) };
    expect(assessBrokerReadiness(replies(all), missing)).toMatchObject({ available: false, detail: 'not registered yet: 1' });
    // After a restart, the gate waits for that broker only.
    expect(assessBrokerReadiness(replies(['n2']), missing).detail).toBe('not registered yet: 1');
    const elsewhere = { ...clusterMetadata, brokers: clusterMetadata.brokers.map((one) => (one.id === 1 ? { ...one, port: 1 } : one)) };
    expect(assessBrokerReadiness(replies(all), elsewhere).detail).toBe('broker 1 is registered at 10.0.0.2:1, not at 10.0.0.2:9092');
    expect(assessBrokerReadiness(replies(all), { ...clusterMetadata, brokers: [] }).detail).toBe('no broker is registered');
  });

  it('does not wait for brokers that are known to be down', () => {
    const missing = { ...clusterMetadata, brokers: clusterMetadata.brokers.filter(({ id }) => id !== 2), topics: [] };
    expect(assessBrokerReadiness(replies(['n1', 'n2'], missing), missing)).toMatchObject({ available: true, inSync: true });
  });

  it("waits for each broker's own Metadata response", () => {
    const [first, ...rest] = replies(all);
    if (first === undefined) throw new Error('no broker');
    expect(assessBrokerReadiness([{ ...first, answer: { brokers: [], topics: [] } }, ...rest], clusterMetadata)).toMatchObject({
      available: false,
      detail: 'all registered; broker 0 has discovered 0 of 3 brokers',
    });
    expect(assessBrokerReadiness([{ ...first, answer: null, reason: 'refused' }, ...rest], clusterMetadata).detail).toBe(
      'all registered; broker 0 is not responding (refused)',
    );
    const stale = { brokers: clusterMetadata.brokers.map((broker) => (broker.id === 2 ? { ...broker, port: 1 } : broker)), topics: [] };
    expect(assessBrokerReadiness([{ ...first, answer: stale }, ...rest], clusterMetadata).available).toBe(false);
  });

  it('does not wait for the discovery of a broker without replicas, which the controller does not propagate', () => {
    const joined = { ...clusterMetadata, brokers: [...clusterMetadata.brokers, { id: 9, host: 'n9', port: 9092 }] };
    expect(assessBrokerReadiness(replies(all, clusterMetadata), joined)).toMatchObject({ available: true, inSync: true });
  });

  it('accepts any response before the first topic exists, because Kafka 0.8.2.1 lists no brokers until then', () => {
    const fresh = { ...clusterMetadata, topics: [] };
    const [first, ...rest] = replies(all, fresh);
    if (first === undefined) throw new Error('no broker');
    const emptyReply = { ...first, answer: { brokers: [], topics: [] } };
    expect(assessBrokerReadiness([emptyReply, ...rest], fresh).available).toBe(true);
    expect(assessBrokerReadiness([{ ...emptyReply, answer: null, reason: 'refused' }, ...rest], fresh).available).toBe(false);
    expect(assessBrokerReadiness([emptyReply, ...rest], clusterMetadata).available).toBe(false);
  });

  it('distinguishes available brokers from in-sync ones', () => {
    const lagging = withPartition(clusterMetadata, 0, { isr: [0, 1] });
    expect(assessBrokerReadiness(replies(all), lagging)).toEqual({
      available: true,
      inSync: false,
      left: 0,
      detail: 'brokers 0, 1, 2 registered and responding, 1 replica still catching up (t/0 on 2)',
    });
    expect(assessBrokerReadiness(replies(all), withPartition(clusterMetadata, 0, { leader: -1 })).inSync).toBe(false);
  });
});
