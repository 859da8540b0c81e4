// Invariant: a stop or a reassignment without a risk leaves an intact leader and no incomplete replica, whichever brokers could not be read.
import { describe, expect, it } from 'vitest';
import { actionHead, type Action } from '../../../src/model/plan/action.js';
import { metadataOf } from '../../../src/model/queries/topics.js';
import { replicaGuardOf } from '../../../src/plan/incomplete-replica-risks.js';
import { Random } from '../../world/random.js';

const BROKERS = [0, 1, 2, 3, 4] as const;
const action: Action = { ...actionHead('h', 'kafka', 'elect'), summary: '' };

interface Situation {
  readonly replicas?: readonly number[];
  readonly leader?: number;
  readonly incomplete?: readonly number[];
  readonly unread?: readonly number[];
  readonly stopped?: readonly number[];
  readonly unreachable?: readonly number[];
  readonly isOpen?: boolean;
  /** The brokers that have older records than broker 1, which an earlier retention may explain. */
  readonly longer?: readonly number[];
}

/** As on a real cluster, a gap is found only in a readable replica that has the files open, or a readable, intact peer. */
function guardOf({
  replicas = [0, 1, 2],
  leader = 0,
  incomplete = [],
  unread = [],
  stopped = [],
  unreachable = [],
  isOpen = false,
  longer = [],
}: Situation) {
  const sources = replicas.filter((id) => !incomplete.includes(id) && !unread.includes(id));
  const found = incomplete.filter((id) => !unread.includes(id) && (isOpen || sources.length > 0));
  const guard = replicaGuardOf({
    comparison: {
      incomplete: found.map((broker) => ({
        topic: 't',
        partition: 0,
        broker,
        host: `h${broker}`,
        dir: '/d/t-0',
        from: 0,
        to: 9,
        sources,
        isOpen,
      })),
      shorter:
        longer.length === 0 ? [] : [{ topic: 't', partition: 0, broker: 1, host: 'h1', dir: '/d/t-0', from: 0, to: 9, sources: longer }],
      unread: new Map(unread.map((id) => [`h${id}`, 'timed out'])),
    },
    metadata: metadataOf(
      BROKERS.map((id) => ({ id, host: `h${id}`, port: 9092 })),
      [{ name: 't', config: {}, partitions: [{ partition: 0, leader, replicas, isr: replicas }] }],
    ),
    hosts: new Map(BROKERS.map((id) => [id, `h${id}`])),
    stopped: new Set(stopped),
    unreachable: new Set(unreachable),
    canReplace: true,
  });
  return {
    ...guard,
    ofStop: (broker: number) => guard.risksOfChange({ action, broker, starts: false, stops: true }),
    ofMove: (to: readonly number[]) => guard.risksOfMove({ topic: 't', partition: 0, from: replicas, to, bytes: 0 }),
  };
}

describe('an incomplete replica on broker 1', () => {
  const REFUSED = [{ name: 'data-loss', remedy: expect.stringContaining('replace h1 --replica t-0') as unknown }];

  it.each([
    { what: 'the start of its broker', broker: 1, starts: true, stops: false, leader: 0, risks: REFUSED },
    { what: 'the stop of its broker', broker: 1, starts: false, stops: true, leader: 1, risks: [] },
    { what: 'the stop of the leader that it follows in the assignment', broker: 0, starts: false, stops: true, leader: 0, risks: REFUSED },
    { what: 'the restart of a leader that hands over to another', broker: 2, starts: true, stops: true, leader: 2, risks: [] },
  ])('and $what', ({ leader, risks, ...change }) => {
    expect(guardOf({ leader, incomplete: [1] }).risksOfChange({ action, ...change })).toMatchObject(risks);
  });

  it('may not take over from two brokers that stop together', () => {
    expect(guardOf({ leader: 2, incomplete: [1], stopped: [0, 2] }).ofStop(2)).toMatchObject(REFUSED);
  });

  it('may take over from a broker that needs a repair too, while it still serves the deleted segments', () => {
    const stopLeader = (incomplete: readonly number[], isOpen: boolean) => guardOf({ incomplete, isOpen }).ofStop(0);
    expect([stopLeader([0, 1], true), stopLeader([0, 1], false), stopLeader([1], true)]).toMatchObject([[], REFUSED, REFUSED]);
  });

  it('keeps the last intact follower from stopping or losing its data', () => {
    const risksOf = (replicas: readonly number[], deletesData: boolean) =>
      guardOf({ replicas, leader: 1, incomplete: [1] }).risksOfChange({
        action,
        broker: 0,
        starts: false,
        stops: !deletesData,
        deletesData,
      });
    expect([risksOf([1, 0], false), risksOf([1, 0], true), risksOf([1, 0, 2], true)]).toMatchObject([REFUSED, REFUSED, []]);
  });

  it('may be removed, but not kept', () => {
    const { ofMove } = guardOf({ incomplete: [1] });
    expect([ofMove([1, 0, 2]), ofMove([0, 2, 3])]).toMatchObject([REFUSED, []]);
  });

  it('may stop being the preferred leader', () => {
    expect(guardOf({ replicas: [1, 0, 2], leader: 1, incomplete: [1] }).ofMove([2, 1, 0])).toEqual([]);
  });

  it('may not be the leader that new replicas copy', () => {
    const { ofMove } = guardOf({ leader: 1, incomplete: [1] });
    expect([ofMove([3, 4]), ofMove([0, 2])]).toMatchObject([REFUSED, []]);
  });
});

it('lets a shorter replica lead, but keeps the last one with the oldest records', () => {
  const { ofStop, ofMove, risksOfChange } = guardOf({ longer: [0] });
  const refused = [{ name: 'data-loss', detail: 'only h0 has the oldest records of t-0, from offset 0' }];
  expect([ofStop(0), ofMove([1, 0, 2]), ofMove([0, 1]), ofMove([1, 2, 3])]).toEqual([[], [], [], []]);
  const destroy = risksOfChange({ action, broker: 0, starts: false, stops: false, deletesData: true });
  expect([ofMove([1, 2]), destroy]).toMatchObject([refused, refused]);
});

describe('a broker 1 whose replicas could not be listed', () => {
  const REFUSED = [{ name: 'data-loss', detail: 'could not check that the replicas on h1 are complete: timed out' }];

  it('may stop, but not take over', () => {
    const stopLeader = (leader: number) => guardOf({ leader, unread: [1] }).ofStop(leader);
    expect([0, 1, 2].map(stopLeader)).toMatchObject([REFUSED, [], []]);
  });

  it('does not hold back the stop of all brokers', () => {
    expect(guardOf({ unread: [1], stopped: BROKERS }).ofStop(0)).toEqual([]);
  });

  it('may be drained, but not kept instead of another, if SSH cannot reach it', () => {
    const { ofMove } = guardOf({ leader: 1, unreachable: [1] });
    expect([ofMove([0, 2, 3]), ofMove([1, 2, 3])]).toMatchObject([[], [{ name: 'data-loss' }]]);
  });

  it('may be drained while two other replicas can be compared', () => {
    const { ofMove } = guardOf({ unread: [1] });
    const ofTwo = guardOf({ replicas: [0, 1], unread: [1] }).ofMove([0, 2]);
    expect([ofMove([0, 2, 3]), ofMove([1, 2, 3]), ofTwo]).toMatchObject([[], REFUSED, REFUSED]);
  });
});

it('accepts no stop of the last brokers that serve deleted records, in 5,000 random situations', () => {
  const random = new Random(2);
  const some = (ids: readonly number[]): readonly number[] => ids.filter(() => random.chance(0.5));
  const accepted = Array.from({ length: 5000 }, () => {
    const replicas = [0, ...some(BROKERS.slice(1))];
    return { replicas, incomplete: some(replicas), stopped: some(BROKERS), isOpen: true };
  }).filter((situation) => situation.incomplete.length > 0 && situation.stopped.flatMap(guardOf(situation).ofStop).length === 0);
  const harmful = accepted.filter(({ replicas, incomplete, stopped }) => {
    const intact = replicas.filter((id) => !incomplete.includes(id));
    return intact.length > 0 ? intact.every((id) => stopped.includes(id)) : replicas.some((id) => stopped.includes(id));
  });
  expect(harmful).toEqual([]);
  expect(accepted.length).toBeGreaterThan(1000);
});

it('accepts no reassignment that keeps or copies an incomplete replica, in 5,000 random situations', () => {
  const random = new Random(1);
  const some = (): readonly [number, ...number[]] => {
    const first = random.pick(BROKERS);
    return [first, ...BROKERS.filter((id) => id !== first && random.chance(0.5))];
  };
  const accepted = Array.from({ length: 5000 }, () => {
    const replicas = some();
    const incomplete = replicas.length > 1 && random.chance(0.7) ? [random.pick(replicas)] : [];
    return { replicas, incomplete, leader: random.pick(replicas), unread: BROKERS.filter(() => random.chance(0.2)), to: some() };
  }).filter((situation) => guardOf(situation).ofMove(situation.to).length === 0);
  const harmful = accepted.filter(({ replicas, incomplete, leader, to }) => {
    const onlyReorders = to.toSorted().join() === replicas.toSorted().join();
    return (onlyReorders ? [to[0]] : to).some((id) => incomplete.includes(replicas.includes(id) ? id : leader));
  });
  expect(harmful).toEqual([]);
  expect(accepted.length).toBeGreaterThan(1000);
});
