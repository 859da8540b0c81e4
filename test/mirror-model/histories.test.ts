// Runs provision, verify and failover in random histories with the events around them. MIRROR_MODEL_SEED and MIRROR_MODEL_RUNS extend it.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { GROUPS, OUTAGES, TOPICS } from './events.js';
import { History } from './history.js';
import { PROCESSORS } from './processors.js';
import type { Step } from './step.js';

const SEED = Number(process.env['MIRROR_MODEL_SEED'] ?? 1);
const RUNS = Number(process.env['MIRROR_MODEL_RUNS'] ?? (IS_FULL_RUN ? 600 : 30));

const [topic, group] = [fc.constantFrom(...TOPICS), fc.constantFrom(...GROUPS)];
const fault = fc.option(fc.record({ kind: fc.constantFrom('kill', 'own-down', 'peer-down'), after: fc.nat(500) }), { freq: 2 });
const killedAfter = fc.option(fc.nat(20), { freq: 2 });
const kind = <const K extends string>(...kinds: readonly K[]): fc.Arbitrary<K> => fc.constantFrom(...kinds);

const weighted: readonly (readonly [weight: number, step: fc.Arbitrary<Step>])[] = [
  [6, fc.record({ kind: kind('time'), minutes: fc.integer({ min: 1, max: 14 }), cleans: kind('primary', 'standby', 'both') })],
  [3, fc.record({ kind: kind('outage'), of: fc.constantFrom(...OUTAGES) })],
  [5, fc.record({ kind: kind('heal') })],
  [3, fc.record({ kind: kind('restart-mirror', 'open-transaction', 'end-transactions', 'large-record', 'delete-key') })],
  [1, fc.record({ kind: kind('delete-records'), topic, onStandby: fc.boolean(), count: fc.integer({ min: 1, max: 30 }) })],
  [1, fc.record({ kind: kind('truncate'), topic, count: fc.integer({ min: 1, max: 12 }), regrows: fc.nat(20) })],
  [1, fc.record({ kind: kind('recreate', 'grow', 'change-config'), topic })],
  [1, fc.record({ kind: kind('declare'), topic, keepsLess: fc.boolean() })],
  [5, fc.record({ kind: kind('consume'), group, count: fc.integer({ min: -20, max: 60 }) })],
  [1, fc.record({ kind: kind('delete-group'), group })],
  [6, fc.record({ kind: kind('verify', 'verify', 'compare') })],
  [3, fc.record({ kind: kind('provision'), onStandby: fc.boolean(), fault })],
  [4, fc.record({ kind: kind('failover'), fault })],
  [1, fc.record({ kind: kind('source-lost'), lost: kind('primary', 'ssh', 'network', 'frozen') })],
  [3, fc.record({ kind: kind('start'), killedAfter })],
  [3, fc.record({ kind: kind('boot') })],
  [2, fc.record({ kind: kind('streams') })],
  [2, fc.record({ kind: kind('process'), processor: fc.constantFrom(...PROCESSORS) })],
  [1, fc.record({ kind: kind('move-key'), removesOnStandby: fc.boolean(), addsOnStandby: fc.boolean() })],
];
const step = fc.oneof(...weighted.map(([weight, arbitrary]) => ({ weight, arbitrary })));

it('keeps the four guarantees in random histories', { timeout: 3_600_000 }, async () => {
  const seen = new Map<string, number>();
  await fc.assert(
    fc.property(fc.nat(), fc.array(step, { minLength: 1, maxLength: 24, size: 'max' }), async (seed, steps) => {
      for (const [outcome, count] of (await new History(seed).run(steps)).seen) seen.set(outcome, (seen.get(outcome) ?? 0) + count);
    }),
    { seed: SEED, numRuns: RUNS },
  );
  if (process.env['MIRROR_MODEL_RUNS'] !== undefined) console.log(seen);
  expect([seen.get('equal'), seen.get('failover')].map((count = 0) => count > RUNS / 10)).toEqual([true, true]);
});

const time = (minutes: number, cleans: 'primary' | 'standby' | 'both'): Step => ({ kind: 'time', minutes, cleans });
const outage = (of: (typeof OUTAGES)[number]): Step => ({ kind: 'outage', of });
const consume = (name: (typeof GROUPS)[number], count: number): Step => ({ kind: 'consume', group: name, count });
const [HEAL, VERIFY, FAILOVER, SOURCE_LOST] = [
  { kind: 'heal' },
  { kind: 'verify' },
  { kind: 'failover', fault: null },
  { kind: 'source-lost', lost: 'primary' },
] as const;
const PROVISION: Step = { kind: 'provision', onStandby: true, fault: null };

describe.each([
  ['small topics', 2],
  ['topics that are too large to read', 3],
])('with %s', (_title, seed) => {
  it.each<readonly [title: string, steps: readonly Step[], outcome: string]>([
    [
      'the standby declares a compacted topic by name only',
      [
        { kind: 'declare', topic: 'orders-keys', keepsLess: false },
        PROVISION,
        time(5, 'standby'),
        VERIFY,
        FAILOVER,
        { ...PROVISION, onStandby: false },
      ],
      'failover',
    ],
    [
      'the standby keeps less',
      [{ kind: 'declare', topic: 'orders', keepsLess: true }, PROVISION, time(6, 'standby'), VERIFY, FAILOVER],
      'failover refused with DATA_REFUSED',
    ],
    [
      'the mirror misses tombstones',
      [time(40, 'both'), outage('workers'), { kind: 'delete-key' }, time(12, 'primary'), HEAL, time(6, 'standby'), VERIFY, FAILOVER],
      'difference reported',
    ],
    ['a transaction stays open', [{ kind: 'open-transaction' }, time(3, 'both'), VERIFY, FAILOVER], 'failover refused with RISK_REFUSED'],
    [
      'the primary of a share and a streams group is lost',
      [consume('workers', 5), consume('joins', 5), PROVISION, VERIFY, SOURCE_LOST],
      'takeover',
    ],
    [
      'the old primary returns and gets the key',
      [SOURCE_LOST, { kind: 'move-key', removesOnStandby: false, addsOnStandby: true }, VERIFY],
      'takeover',
    ],
    [
      'the start of the old primary is killed',
      [SOURCE_LOST, { kind: 'start', killedAfter: 12 }, { kind: 'start', killedAfter: null }, VERIFY],
      'takeover',
    ],
    [
      'Kafka Streams purges its repartition topic',
      [{ kind: 'streams' }, PROVISION, time(40, 'both'), { kind: 'streams' }, VERIFY, FAILOVER, VERIFY, FAILOVER],
      'failover',
    ],
    [
      'stream processors create their changelogs after the mirror was set up',
      [...PROCESSORS.map((processor): Step => ({ kind: 'process', processor })), FAILOVER, VERIFY, PROVISION, FAILOVER, VERIFY, FAILOVER],
      'state moved',
    ],
    ['the old primary boots', [SOURCE_LOST, { kind: 'boot' }, VERIFY, PROVISION, { kind: 'boot' }], 'old primary fenced'],
    ['only SSH to the primary is down', [{ ...SOURCE_LOST, lost: 'ssh' }], 'takeover refused'],
    [
      'the primary is truncated and grows again',
      [
        time(8, 'both'),
        outage('link'),
        { kind: 'truncate', topic: 'orders', count: 10, regrows: 20 },
        HEAL,
        time(1, 'both'),
        VERIFY,
        FAILOVER,
      ],
      'failover refused with DATA_REFUSED',
    ],
    [
      'records are deleted on the primary',
      [time(3, 'both'), { kind: 'delete-records', topic: 'orders', onStandby: false, count: 4 }, VERIFY, FAILOVER],
      'difference reported',
    ],
    [
      'a group is reset to an earlier offset',
      [time(3, 'both'), consume('billing', 60), time(2, 'both'), consume('billing', -60), VERIFY],
      'skip reported',
    ],
    ['a large record is written', [{ kind: 'large-record' }, time(1, 'both'), FAILOVER], 'failover'],
    ['the mirror restarts during an outage', [outage('primary'), { kind: 'restart-mirror' }, time(1, 'both'), HEAL, FAILOVER], 'failover'],
    ['retention runs on one cluster only', [time(14, 'standby'), VERIFY, time(14, 'primary'), VERIFY, FAILOVER], 'failover'],
  ])('%s', async (_name, steps, outcome) => {
    expect([...(await new History(seed).run(steps)).seen.keys()]).toContain(outcome);
  });
});

describe('after a truncation of the primary', () => {
  const provisionPrimary: Step = { ...PROVISION, onStandby: false };
  const start = [consume('joins', 1), provisionPrimary];

  it.each([0, 13])('provision moves no group past its unread records, with seed %i', async (seed) => {
    const steps: Step[] = [...start, consume('joins', 8), { kind: 'truncate', topic: 'orders', count: 4, regrows: 9 }, HEAL];
    await expect(new History(seed).run([...steps, provisionPrimary])).resolves.toBeInstanceOf(History);
  });

  it('provision moves a group that was reset to the second copy of its records', async () => {
    const steps: Step[] = [...start, consume('joins', -1), { kind: 'truncate', topic: 'orders-sized', count: 7, regrows: 6 }];
    await expect(new History(1_699_256_161).run(steps)).resolves.toBeInstanceOf(History);
  });

  it('a failover is refused if a topic at its retention.bytes was copied twice', async () => {
    const truncate: Step = { kind: 'truncate', topic: 'orders-sized', count: 1, regrows: 0 };
    const { seen } = await new History(0).run([truncate, consume('billing', 1), VERIFY, FAILOVER]);
    expect([...seen.keys()]).toContain('failover refused with DATA_REFUSED');
  });
});
