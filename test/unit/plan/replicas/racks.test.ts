// Rack-aware reassignment plans and replica assignment on Kafka 0.8, judged by a brute-force definition of the best spread.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PROBE_TOPIC } from '../../../../src/model/queries/internal-topics.js';
import { NO_RACKS, type BrokerRacks } from '../../../../src/model/queries/racks.js';
import { assignReplicas, partitionRange } from '../../../../src/kafka/zk/admin/replica-assignment.js';
import type { Reassignment, ReplicaAssignment } from '../../../../src/model/plan/replicas.js';
import { planReassignments, planReplicationFactor } from '../../../../src/plan/replicas/reassignments.js';
import { cpuTimer } from '../../../support/runner/cpu-time.js';

const MB = 1_000_000;
const RUNS = { seed: 41, numRuns: 200 };

/** One letter per broker, starting at id 0. */
const racksOf = (letters: string): BrokerRacks => new Map(letters.split('').entries());
const partition = (id: number, replicas: readonly number[], bytes = 10 * MB): ReplicaAssignment => ({
  topic: 't',
  partition: id,
  replicas,
  bytes,
});
const copied = (moves: readonly Reassignment[]): number => moves.reduce((sum, { bytes }) => sum + bytes, 0);
const countsOf = (partitions: readonly ReplicaAssignment[], racks: BrokerRacks): readonly number[] =>
  [...racks.keys()].map((id) => partitions.filter(({ replicas }) => replicas.includes(id)).length);

function apply(before: readonly ReplicaAssignment[], moves: readonly Reassignment[]): readonly ReplicaAssignment[] {
  const targets = new Map(moves.map((move) => [move.partition, move.to]));
  return before.map((old) => ({ ...old, replicas: targets.get(old.partition) ?? old.replicas }));
}

function rebalance(before: readonly ReplicaAssignment[], racks: BrokerRacks) {
  const plan = planReassignments(before, [...racks.keys()], true, racks);
  return { ...plan, after: apply(before, plan.moves) };
}

const subsets = (ids: readonly number[], size: number): readonly (readonly number[])[] =>
  size === 0 ? [[]] : ids.flatMap((id, i) => subsets(ids.slice(i + 1), size - 1).map((rest) => [id, ...rest]));
const pairsInOneRack = (replicas: readonly number[], racks: BrokerRacks): number =>
  replicas.flatMap((a) => replicas.filter((b) => a < b && racks.get(a) === racks.get(b))).length;

function bestLists(size: number, brokers: readonly number[], racks: BrokerRacks): readonly (readonly number[])[] {
  const all = subsets(brokers, size);
  const fewest = Math.min(...all.map((list) => pairsInOneRack(list, racks)));
  return all.filter((list) => pairsInOneRack(list, racks) === fewest);
}

function expectBestSpread(replicas: readonly number[], size: number, racks: BrokerRacks, brokers = [...racks.keys()]): void {
  expect(bestLists(size, brokers, racks).map(String)).toContain(String(replicas.toSorted((a, b) => a - b)));
}

const layouts = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { minLength: 5, maxLength: 7 }).map((letters) => racksOf(letters.join('')));
const clusters = layouts.chain((racks) =>
  fc
    .array(fc.tuple(fc.shuffledSubarray([...racks.keys()], { minLength: 1, maxLength: 4 }), fc.nat(90)), {
      minLength: 1,
      maxLength: 30,
      size: 'max',
    })
    .map((drawn) => ({ racks, before: drawn.map(([replicas, mb], i) => partition(i, replicas, mb * MB)) })),
);

describe('rebalance with racks', () => {
  it('gives every partition the best spread, and a second run moves nothing', async () => {
    await fc.assert(
      fc.property(clusters, ({ racks, before }) => {
        const { after, moves, minBytes } = rebalance(before, racks);
        for (const [i, { replicas }] of after.entries()) expectBestSpread(replicas, before[i]?.replicas.length ?? 0, racks);
        expect(copied(moves)).toBeGreaterThanOrEqual(minBytes);
        expect(rebalance(after, racks).moves).toEqual([]);
      }),
      RUNS,
    );
  });

  it('moves nothing in a second run on a nearly empty cluster, although the first wrote to the probe topic', async () => {
    const withProbe = (partitions: readonly ReplicaAssignment[], bytes: number): readonly ReplicaAssignment[] =>
      partitions.map((one) => (one.partition < 3 ? { ...one, topic: PROBE_TOPIC, bytes } : one));
    await fc.assert(
      fc.property(clusters, fc.boolean(), fc.nat(500), ({ racks, before }, withRacks, written) => {
        const plan = (partitions: readonly ReplicaAssignment[]) =>
          planReassignments(partitions, [...racks.keys()], true, withRacks ? racks : NO_RACKS);
        const small = before.map((one) => ({ ...one, bytes: one.bytes / MB }));
        const { moves, minBytes } = plan(withProbe(small, 76));
        for (const { from, to, bytes } of moves.filter(({ topic }) => topic === PROBE_TOPIC))
          expect(bytes).toBe(76 * to.filter((id) => !from.includes(id)).length);
        expect(copied(moves)).toBeGreaterThanOrEqual(minBytes);
        expect(plan(withProbe(apply(small, moves), 76 + written)).moves).toEqual([]);
      }),
      RUNS,
    );
  });

  it('evens out the replica counts within each rack', async () => {
    await fc.assert(
      fc.property(clusters, ({ racks, before }) => {
        const empty = before.map((old) => ({ ...old, bytes: 0 }));
        const counts = countsOf(rebalance(empty, racks).after, racks);
        for (const rack of racks.values()) {
          const inRack = counts.filter((_, id) => racks.get(id) === rack);
          expect(Math.max(...inRack) - Math.min(...inRack)).toBeLessThanOrEqual(1);
        }
      }),
      RUNS,
    );
  });

  it('fills a new broker from its own rack only, if the other racks must hold every partition', () => {
    const racks = racksOf('abca');
    const before = partitionRange(0, 12).map((i) => partition(i, [i % 3, (i + 1) % 3, (i + 2) % 3]));
    const { after, moves } = rebalance(before, racks);
    expect(countsOf(after, racks)).toEqual([6, 12, 12, 6]);
    expect(copied(moves)).toBe(60 * MB);
  });

  it('repairs a violation with one move', () => {
    const before = partitionRange(0, 12).map((i) => partition(i, [i % 4, (i + 1) % 4, (i + 2) % 4]));
    const { moves, minBytes } = rebalance(before, racksOf('abca'));
    expect([copied(moves), minBytes]).toEqual([60 * MB, 60 * MB]);
  });

  it.each(['abca', 'aaaabc', 'abcabcabcabcabcaaaaa'])('plans 10,000 partitions in racks %s quickly and close to the minimum', (letters) => {
    const racks = racksOf(letters);
    const old = Math.max(3, letters.length - 2);
    const before = partitionRange(0, 10_000).map((i) =>
      partition(i, [i % old, (i + 1) % old, (i + 2) % old], (1 + ((i * 7919) % 97)) * MB),
    );
    const cpuMs = cpuTimer();
    const { after, moves, minBytes } = rebalance(before, racks);
    expect(cpuMs()).toBeLessThan(4000);
    expect(copied(moves) / minBytes).toBeLessThan(2);
    expect(rebalance(after, racks).moves).toEqual([]);
  });
});

describe('drain with racks', () => {
  it('copies only the drained replicas, and keeps the best spread that the other brokers allow', async () => {
    await fc.assert(
      fc.property(clusters, ({ racks, before }) => {
        const { after: spread } = rebalance(before, racks);
        const brokers = [...racks.keys()].slice(1);
        const { moves, minBytes } = planReassignments(spread, brokers, false, racks);
        for (const { from, to } of moves) expectBestSpread(to, from.length, racks, brokers);
        expect(countsOf(apply(spread, moves), racks)[0]).toBe(0);
        expect(copied(moves)).toBe(minBytes);
      }),
      RUNS,
    );
  });
});

describe('a changed replication factor with racks', () => {
  it('keeps the best spread and the preferred leader', async () => {
    await fc.assert(
      fc.property(clusters, fc.integer({ min: 1, max: 5 }), ({ racks, before }, factor) => {
        const { after: spread } = rebalance(before, racks);
        const moves = planReplicationFactor(
          spread.map((old) => ({ ...old, factor })),
          spread,
          [...racks.keys()],
          racks,
        );
        for (const { replicas } of apply(spread, moves)) expectBestSpread(replicas, factor, racks);
        for (const { from, to } of moves) expect(to[0]).toBe(from[0]);
      }),
      RUNS,
    );
  });

  it.each([
    [
      [0, 1, 2, 3],
      [0, 1],
    ],
    [
      [0, 2, 3],
      [0, 3],
    ],
  ])('with brokers %j available, keeps %j', (brokers, kept) => {
    const old = partition(0, [0, 3, 1]);
    expect(planReplicationFactor([{ ...old, factor: 2 }], [old], brokers, racksOf('abca'))[0]?.to).toEqual(kept);
  });
});

describe('new partitions on Kafka 0.8', () => {
  it('get the best spread, with leaders assigned round-robin', async () => {
    await fc.assert(
      fc.property(layouts, fc.integer({ min: 1, max: 5 }), fc.nat(20), (racks, replicationFactor, start) => {
        const options = { brokers: [...racks.keys()], racks, replicationFactor, start, shift: start };
        const lists = Object.values(assignReplicas(partitionRange(start, start + racks.size), options));
        for (const replicas of lists) expectBestSpread(replicas, replicationFactor, racks);
        expect(new Set(lists.map(([leader]) => leader)).size).toBe(racks.size);
      }),
      RUNS,
    );
  });

  it('are shared evenly by the brokers of a rack', () => {
    const racks = racksOf('abca');
    const assignment = assignReplicas(partitionRange(0, 12), { brokers: [0, 1, 2, 3], racks, replicationFactor: 3, start: 0, shift: 0 });
    expect(
      countsOf(
        Object.values(assignment).map((replicas, i) => partition(i, replicas)),
        racks,
      ),
    ).toEqual([6, 12, 12, 6]);
  });
});
