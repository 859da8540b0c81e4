// Planning partition reassignments and splitting them into batches.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../../src/errors/app-error.js';
import { partitionName, type Reassignment, type ReplicaAssignment } from '../../../../src/model/plan/replicas.js';
import { batchReassignments, planReplicationFactor, planReassignments } from '../../../../src/plan/replicas/reassignments.js';

const MB = 1_000_000;
const partition = (number: number, replicas: readonly number[], bytes = 10 * MB): ReplicaAssignment => ({
  topic: 't',
  partition: number,
  replicas,
  bytes,
});

/** Generates partitions on brokers 0 to `brokers - 1`. */
const placements = (brokers: number) =>
  fc.array(
    fc.record({
      shuffled: fc.shuffledSubarray([...Array(brokers).keys()], { minLength: 2, maxLength: 3 }),
      mb: fc.integer({ min: 0, max: 90 }),
    }),
    {
      minLength: 1,
      maxLength: 40,
    },
  );
const placed = (drawn: readonly { readonly shuffled: readonly number[]; readonly mb: number }[]): readonly ReplicaAssignment[] =>
  drawn.map(({ shuffled, mb }, i) => partition(i, shuffled, mb * MB));

const after = (before: readonly ReplicaAssignment[], moves: readonly Reassignment[]): readonly ReplicaAssignment[] =>
  before.map((one) => ({ ...one, replicas: moves.find((move) => partitionName(move) === partitionName(one))?.to ?? one.replicas }));
const loadOf = (partitions: readonly ReplicaAssignment[], id: number): { readonly replicas: number; readonly bytes: number } => {
  const own = partitions.filter(({ replicas }) => replicas.includes(id));
  return { replicas: own.length, bytes: own.reduce((sum, { bytes }) => sum + bytes, 0) };
};

describe('reassignments', () => {
  it('drain a broker, keep the replication factor, and never put two replicas on one broker', async () => {
    await fc.assert(
      fc.property(placements(5), (drawn) => {
        const before = placed(drawn);
        const { moves, minBytes } = planReassignments(before, [0, 1, 2, 3], false);
        const now = after(before, moves);
        for (const [i, { replicas }] of now.entries()) {
          expect(replicas).not.toContain(4);
          expect(new Set(replicas).size).toBe(before[i]?.replicas.length);
        }
        // Only the replicas of the drained broker are copied.
        expect(moves.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(minBytes);
      }),
    );
  });

  it('give a new broker its share while copying close to the minimum', () => {
    const before = Array.from({ length: 40 }, (_, i) => partition(i, [i % 4, (i + 1) % 4, (i + 2) % 4]));
    const { moves, minBytes } = planReassignments(before, [0, 1, 2, 3, 4], true);
    const now = after(before, moves);
    const each = [0, 1, 2, 3, 4].map((id) => loadOf(now, id));
    const counts = each.map(({ replicas }) => replicas);
    expect(Math.max(...counts) - Math.min(...counts), counts.join()).toBeLessThanOrEqual(1);
    const copied = moves.reduce((sum, { bytes }) => sum + bytes, 0);
    expect(copied).toBeLessThanOrEqual(1.1 * minBytes);
    const leaderCounts = [0, 1, 2, 3, 4].map((id) => now.filter(({ replicas: [first] }) => first === id).length);
    expect(Math.max(...leaderCounts) - Math.min(...leaderCounts), leaderCounts.join()).toBeLessThanOrEqual(1);
  });

  it('never copy less than the lower bound', async () => {
    await fc.assert(
      fc.property(placements(5), fc.integer({ min: 3, max: 6 }), (drawn, brokers) => {
        const { moves, minBytes } = planReassignments(placed(drawn), [...Array(brokers).keys()], true);
        expect(moves.reduce((sum, { bytes }) => sum + bytes, 0)).toBeGreaterThanOrEqual(minBytes);
      }),
    );
  });

  it('copy nothing on a balanced cluster, so a second run is a no-op', async () => {
    await fc.assert(
      fc.property(placements(4), (drawn) => {
        const before = placed(drawn);
        const once = after(before, planReassignments(before, [0, 1, 2, 3], true).moves);
        const twice = planReassignments(once, [0, 1, 2, 3], true);
        expect(twice.moves.filter(({ bytes }) => bytes > 0)).toEqual([]);
      }),
    );
  });

  it('are refused if too few brokers would remain', () => {
    expect(() => planReassignments([partition(0, [0, 1, 2])], [0, 1], false)).toThrow(AppError);
  });

  it('raise and lower the replication factor, keeping existing replicas', () => {
    const one = partition(0, [2]);
    expect(planReplicationFactor([{ ...one, factor: 3 }], [one], [0, 1, 2])).toEqual([
      { topic: 't', partition: 0, from: [2], to: [2, 0, 1], bytes: 20 * MB },
    ]);
    const three = partition(0, [2, 0, 1]);
    expect(planReplicationFactor([{ ...three, factor: 2 }], [three], [0, 1, 2])[0]?.to).toEqual([2, 0]);
  });
});

describe('batches', () => {
  const move = (number: number, from: readonly number[], to: readonly number[], bytes: number): Reassignment => ({
    topic: 't',
    partition: number,
    from,
    to,
    bytes,
  });

  it('stay within the byte limit, unless a single partition exceeds it', () => {
    const batches = batchReassignments([move(0, [0], [1], 90), move(1, [0], [2], 30), move(2, [3], [1], 30), move(3, [3], [2], 30)], 60);
    expect(batches.map((batch) => batch.map(({ partition: number }) => number))).toEqual([[0], [1, 2], [3]]);
  });

  it('never let one broker copy two partitions from the same leader at a time', () => {
    const batches = batchReassignments([move(0, [0, 1], [2, 1], 10), move(1, [0, 3], [2, 3], 10), move(2, [1, 0], [0, 1], 0)], 1000);
    expect(batches.map((batch) => batch.map(({ partition: number }) => number))).toEqual([[0], [1], [2]]);
  });
});
