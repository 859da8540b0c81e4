// kafka.racks, and the advice that other commands give about racks.
import { describe, expect, it } from 'vitest';
import { rackSpreadNotes } from '../../../../src/flows/replace/decision.js';
import { resolveHostsAndRacks } from '../../../../src/flows/whatif.js';
import { kafkaRacks } from '../../../../src/kafka/checks/racks.js';
import type { Host } from '../../../../src/model/cluster.js';
import { resolveClusterOffline } from '../../../../src/plan/resolve/resolve.js';
import { planTopics } from '../../../../src/plan/topics.js';
import { KAFKA_BUNDLE } from '../../../support/fixtures/cluster.js';
import { failedRead, healthy, metadata, read, reportsOf, resolvedCluster, topic } from '../../../support/fixtures/evidence.js';

/** One letter per broker, `-` for no rack; the first three hosts also run ZooKeeper. Each replica list is one partition of topic t. */
function scene(letters: string, ...lists: readonly (readonly number[])[]) {
  const { cluster } = resolvedCluster({ hosts: letters.length, topics: [topic('t', lists.length, lists[0]?.length)] });
  const hosts = cluster.hosts.map((host, i): Host => ({
    ...host,
    ...(letters[i] !== '-' && { rack: letters.charAt(i) }),
    roles: i < 3 ? host.roles : ['kafka'],
  }));
  const resolved = resolveClusterOffline({ ...cluster, hosts }, { kafka: KAFKA_BUNDLE });
  const base = metadata(resolved);
  const partitions = lists.map((replicas, partition) => ({ partition, leader: replicas[0] ?? -1, replicas, isr: replicas }));
  const state = { ...base, topics: base.topics.map((declared) => ({ ...declared, partitions })) };
  const reports = reportsOf(kafkaRacks, { ...healthy(resolved), metadata: read(state) }, resolved);
  return { resolved, state, reports, lines: reports.map(({ status, message }) => `${status}: ${message}`) };
}

describe('kafka.racks', () => {
  it.each(['----', 'aaaa', 'abca'])('passes with racks %s', (letters) => {
    expect(scene(letters, [0, 1, 2]).reports).toMatchObject([{ status: 'ok', fix: '' }]);
  });

  it('recommends rebalance if it helps', () => {
    const { lines, reports } = scene('abca', [0, 1, 2], [1, 0, 3]);
    expect(lines).toEqual(['warn: losing rack a would stop writes with acks=all to 1 partition (t/1)']);
    expect(reports[0]?.fix).toMatch(/^Run "fams-ops rebalance"/);
  });

  it('says that no reassignment helps with two racks', () => {
    expect(scene('abab', [0, 1, 2]).lines).toEqual([
      expect.stringMatching(/^warn: losing rack a .* no reassignment can fix this with the current brokers in 2 racks$/),
      expect.stringMatching(/^warn: losing rack a would leave the metadata quorum without a majority/),
    ]);
  });

  it('ignores partitions without redundancy', () => {
    expect(scene('abca', [0]).reports).toMatchObject([{ status: 'ok' }]);
  });

  it('is unknown if a rack or the metadata is unknown', () => {
    expect(scene('abc-', [0, 1, 3]).lines).toEqual([expect.stringMatching(/^unknown: .* no rack is set for n4$/)]);
    expect(scene('abc', [0, 1, 9]).lines).toEqual([expect.stringMatching(/^unknown: .* not in the inventory$/)]);
    const { resolved } = scene('abc', [0, 1, 2]);
    expect(reportsOf(kafkaRacks, { ...healthy(resolved), metadata: failedRead('timeout') }, resolved)).toMatchObject([
      { status: 'unknown' },
    ]);
  });
});

it('replace recommends rebalance only if the new rack makes the spread uneven', () => {
  const notes = (letters: string): readonly string[] => {
    const { resolved, state } = scene(letters, [1, 2, 3]);
    return rackSpreadNotes('n4', { resolved, metadata: { ok: true, value: state } });
  };
  expect(notes('abcb')).toEqual([expect.stringContaining('run "fams-ops rebalance"')]);
  expect([...notes('abca'), ...notes('----')]).toEqual([]);
});

it('provision does not recommend rebalance for a broker that racks keep idle', () => {
  const notes = (letters: string): readonly string[] => {
    const { resolved, state } = scene(letters, [0, 1, 2], [3, 1, 2]);
    return planTopics(resolved, state).notes;
  };
  expect(notes('abcaa')).toEqual([]);
  expect(notes('abcab')).toEqual([expect.stringContaining('broker 4 on n5 has no replicas yet')]);
});

it('whatif expands racks to their hosts', () => {
  const { cluster } = scene('abca', [0, 1, 2]).resolved;
  expect(resolveHostsAndRacks(cluster, ['a', 'n2', 'n4'])).toEqual({ hosts: ['n1', 'n4', 'n2'], racks: ['a'] });
  expect(() => resolveHostsAndRacks(cluster, ['z'])).toThrow('There is no host or rack "z"');
});
