// The impact of losing hosts, and how many host failures a cluster tolerates.
import { describe, expect, it } from 'vitest';
import { impactOfLosingHosts, tolerableHostFailures, type ClusterAvailability } from '../../../src/verify/fault-tolerance.js';
import { metadata, resolvedCluster, topic, withPartition } from '../../support/fixtures/evidence.js';

const availability = (hosts = 3, topics = [topic('t')], serving?: readonly string[]): ClusterAvailability => {
  const resolved = resolvedCluster({ hosts, topics });
  const names = resolved.cluster.hosts.map(({ name }) => name);
  return { resolved, metadata: metadata(resolved), serving: new Set(serving ?? names), quorumSize: names.length };
};

describe('losing hosts', () => {
  it('has no impact if two replicas and a majority remain', () => {
    expect(impactOfLosingHosts(['n1'], availability())).toEqual({ offline: [], belowMinIsr: [], quorum: true, serves: true });
  });

  it('blocks writes if too few replicas are in sync', () => {
    const now = availability();
    const behind = { ...now, metadata: withPartition(now.metadata, 0, { isr: [0, 1] }) };
    expect(impactOfLosingHosts(['n1'], behind)).toEqual({ offline: [], belowMinIsr: ['t/0'], quorum: true, serves: false });
  });

  it('takes partitions without other replicas offline', () => {
    expect(impactOfLosingHosts(['n1'], availability(3, [topic('t', 3, 1)])).offline).toHaveLength(1);
  });

  it('blocks every leader that loses a follower if the ensemble loses its quorum', () => {
    expect(impactOfLosingHosts(['n1', 'n2'], availability())).toMatchObject({
      quorum: false,
      offline: ['t/0', 't/1', 't/2'],
      belowMinIsr: [],
    });
  });

  it('leaves the other leaders available without a quorum', () => {
    const { quorum, offline } = impactOfLosingHosts(['n1', 'n2'], availability(3, [topic('t', 3, 1)]));
    expect([quorum, offline.length]).toEqual([false, 2]);
  });

  it('counts a quorum member that is already down as lost', () => {
    expect(impactOfLosingHosts(['n1'], availability(3, [topic('t')], ['n1', 'n2'])).quorum).toBe(false);
  });
});

it.each([
  [1, 0],
  [3, 1],
  [5, 1],
])('%i hosts with up to three replicas tolerate %i failures', (hosts, spare) => {
  expect(tolerableHostFailures(availability(hosts, [topic('t', 10, Math.min(3, hosts))]))).toBe(spare);
});
