// The diagnosis of groups that do not advance, from the logs to the reports of verify and groups.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { summarizeGroup } from '../../../../src/flows/groups/summary.js';
import { kafkaLag } from '../../../../src/kafka/checks/lag.js';
import { readGroupsWithStalls, type StallInputs } from '../../../../src/kafka/live/stalls/read.js';
import { hotListJobGroupId } from '../../../../src/model/queries/jobs.js';
import { parseGroupRecord } from '../../../../src/wire/kafka-4/group-record.js';
import { consumer } from '../../../support/fixtures/evidence-parts.js';
import { healthy, read, reportsOf, resolvedCluster, withCluster } from '../../../support/fixtures/evidence.js';
import { ago, commit, generation, stallInputsOf, type Scene } from '../../../support/fixtures/group-scene.js';

const resolved = resolvedCluster();
const answers = healthy(resolved);

/** The status of kafka.lag, and the cause if `groups` gives one with the same words. */
async function outcomeOf(scene: Scene, change: Partial<StallInputs> = {}): Promise<string> {
  const inputs = { ...stallInputsOf(scene), ...change };
  const { now } = inputs;
  const registered = await readGroupsWithStalls(inputs, 'registered');
  const [report] = reportsOf(kafkaLag, withCluster(answers, 'groups', read({ ...registered, now })), resolved);
  const [summary] = (await readGroupsWithStalls(inputs, 'all')).groups.map((one) =>
    summarizeGroup(one, { now, samples: null, earlier: null }),
  );
  if (summary?.stall === undefined) return String(report?.status);
  expect(report).toMatchObject({ status: summary.status, message: summary.message, fix: summary.stall.fix });
  return summary.stall.cause;
}

const joined = generation(2000, 'c');
const past = [joined, commit(1900, 1)];
const stuck: Scene = { logs: [[1950, 600]], offsets: [{ committed: 1 }], events: past };
const rounds = (...ages: readonly number[]) => ages.flatMap((age) => [generation(age + 5), generation(age, 'c')]);
const loop = [...past, ...rounds(100, 60, 20)];
const empty = { group: { members: [] }, offsets: [{ committed: 1, owner: null }] };
const hanging = { state: 'hanging', startedAt: null, offset: 1 } as const;
const marker = { age: 1940, isMarker: true } as const;
const twoPartitions = { offsets: [{ committed: 1 }, { committed: 2 }], events: [...past, commit(9, 1, 1), commit(4, 2, 1)] };
const inZooKeeper = (committedAge: number, joinedAge = 2000): Scene => ({
  ...stuck,
  isLegacy: true,
  offsets: [{ committed: 1, committedAt: ago(committedAge) }],
  group: { members: [{ ...consumer('c'), joinedAt: ago(joinedAge) }] },
});
const standalone = (age: number): Partial<Scene> => ({
  logs: [[1950, 290]],
  group: { members: null },
  offsets: [{ committed: 1, owner: null, committedAt: ago(age) }],
});

it.each<[string, string, Partial<Scene>]>([
  ['commits nothing, one record behind', 'consumer', {}],
  ['commits the same offset again and again', 'consumer', { events: [...past, commit(10, 1), commit(5, 1)] }],
  ['commits only in transactions that abort', 'consumer', { events: [...past, commit(10, 2), commit(5, 2)] }],
  ['has never committed', 'consumer', { offsets: [{}], events: [joined] }],
  ['has never committed on a topic that is idle since it joined', 'ok', { offsets: [{}], events: [generation(500, 'c')] }],
  [
    'keeps up in one partition only',
    'consumer',
    {
      ...twoPartitions,
      logs: [
        [1950, 600],
        [10, 5, 1],
      ],
    },
  ],
  [
    'is busy with the backlog of another partition',
    'ok',
    {
      ...twoPartitions,
      logs: [
        [1950, 600],
        [700, 690, 680],
      ],
    },
  ],
  [
    'commits every two minutes in another backlog',
    'ok',
    {
      ...twoPartitions,
      logs: [
        [1950, 600],
        [700, 690, 680],
      ],
      events: [...past, commit(110, 2, 1)],
    },
  ],
  ['has just started', 'ok', { events: [...past, generation(1800), generation(30, 'c')] }],
  ['has just got a record with an old timestamp', 'ok', { logs: [[1950, { age: 2, stamped: 9000 }]] }],
  ['is stuck after a record with a future timestamp', 'consumer', { logs: [[{ age: 1950, stamped: -1000 }, 600]] }],
  ['has only a marker left', 'ok', { logs: [[1950, marker]] }],
  ['has just got a record after an old marker', 'ok', { logs: [[1950, marker, 2]] }],
  ['elects the calculator', 'ok', { group: { name: hotListJobGroupId(resolved.cluster) }, offsets: [{}] }],
  ['has an unreadable history', 'unknown', { events: null }],
  ['recommits without joining', 'consumer', standalone(5)],
  ['commits rarely without joining', 'ok', standalone(295)],
  ['rejoins again and again', 'rebalancing', { events: loop }],
  ['rejoins every six minutes', 'rebalancing', { logs: [[1950, 1800]], events: [...past, ...rounds(1000, 640, 280)] }],
  ['is empty between two rounds', 'rebalancing', { ...empty, events: [...loop, generation(3)] }],
  ['is empty between two rounds and has no offset', 'rebalancing', { ...empty, offsets: [], events: [...loop, generation(3)] }],
  ['was stopped after a loop', 'warn', { ...empty, events: [...past, ...rounds(500, 460, 420), generation(400)] }],
  ['advances during a rolling restart', 'ok', { events: [joined, ...rounds(100, 60, 20), commit(10, 1)] }],
  ['runs on a schedule', 'ok', { logs: [[1950, 200]], events: [...past, ...rounds(900, 600, 300, 1)] }],
  ['waits for a hanging transaction', 'transaction', { transaction: hanging }],
  ['waits for one behind a marker', 'transaction', { logs: [[1950, marker, 600]], transaction: { ...hanging, offset: 2 } }],
  ['waits for a transaction that was left open', 'transaction', { transaction: { offset: 1, state: 'ongoing', startedAt: ago(600) } }],
  ['waits for a transaction within its limit', 'ok', { transaction: { offset: 1, state: 'ongoing', startedAt: ago(50) } }],
  ['is stuck before a transaction', 'consumer', { logs: [[1950, 600, 500]], transaction: { ...hanging, offset: 2 } }],
  ['is stuck beyond a transaction', 'consumer', { transaction: { ...hanging, offset: 0 } }],
  ['has an old offset in ZooKeeper', 'consumer', inZooKeeper(1900)],
  ['has an old offset in ZooKeeper and a new record', 'ok', { ...inZooKeeper(1900), logs: [[1950, 50]] }],
  ['has an old offset in ZooKeeper and a new member', 'ok', inZooKeeper(1900, 50)],
  ['has no offset in ZooKeeper', 'consumer', { ...inZooKeeper(0), offsets: [{}] }],
])('a group that %s: %s', async (_name, expected, change) => {
  expect(await outcomeOf({ ...stuck, ...change })).toBe(expected);
});

it('takes a topic that is never committed for a stall, unless it is a changelog of Quix Streams', async () => {
  const outcomeIn = (topic: string): Promise<string> => outcomeOf({ ...stuck, offsets: [{ topic, committed: null }], events: [joined] });
  expect([await outcomeIn('t'), await outcomeIn('changelog__g--t--default')]).toEqual(['consumer', 'ok']);
});

it('reads neither a log nor the samples for a group that keeps up', async () => {
  const readSamples = vi.fn<StallInputs['readSamples']>();
  expect(await outcomeOf({ ...stuck, logs: [[1950, 3]], events: null }, { readSamples })).toBe('ok');
  expect(readSamples).not.toHaveBeenCalled();
});

it('reports a stall exactly if the record, the consumer and the offset are all three minutes old', async () => {
  const age = fc.integer({ min: 1, max: 900 });
  const property = fc.property(age, age, age, fc.array(age), async (record, member, offset, commits) => {
    const events = [generation(member, 'c'), commit(offset, 1), ...commits.map((at) => commit(at, at > offset ? 0 : 1))];
    expect(await outcomeOf({ ...stuck, logs: [[1950, record]], events })).toBe(Math.min(record, member, offset) >= 180 ? 'consumer' : 'ok');
  });
  await fc.assert(property, { seed: 1, numRuns: 50 });
});

describe('from run to run', () => {
  let stateDir: string;
  beforeEach(() => void (stateDir = mkdtempSync(join(tmpdir(), 'fams-ops-stalls-'))));
  afterEach(() => rmSync(stateDir, { recursive: true }));
  const after = (seconds: number, scene: Scene): Promise<string> => outcomeOf(scene, { stateDir, now: ago(-seconds) });

  it('finds a client that rewrites the same offset in ZooKeeper', async () => {
    expect([await after(0, inZooKeeper(1)), await after(200, inZooKeeper(-199))]).toEqual(['ok', 'consumer']);
  });

  it('finds a stalled share group, also after the file was damaged', async () => {
    writeFileSync(join(stateDir, 'lagging.json'), '{"t/0 g":{"committed":1}}');
    const share: Scene = { ...stuck, group: { type: 'share' } };
    expect([await after(0, share), await after(200, share)]).toEqual(['ok', 'consumer']);
  });

  it('finds a loop on Kafka 0.8', async () => {
    for (const at of [0, 60, 120]) expect(await after(at, inZooKeeper(1900, 5 - at))).toBe('ok');
    expect(await after(180, inZooKeeper(1900, -175))).toBe('rebalancing');
  });

  it('gives a group time to commit once its transaction has ended', async () => {
    expect(await after(0, { ...stuck, transaction: hanging })).toBe('transaction');
    expect([await after(10, stuck), await after(200, stuck)]).toEqual(['ok', 'consumer']);
  });
});

it('parses any record of __consumer_offsets without throwing', async () => {
  const valid = generation(0, 'c').value ?? Buffer.alloc(0);
  const property = fc.property(fc.constantFrom(0, 1, 2, 5, 19, 99), fc.nat(valid.length), fc.uint8Array(), (type, kept, rest) => {
    const key = Buffer.from([0, type, 0, 1, 103, 0, 1, 116, 0, 0, 0, 0]);
    expect(['g', undefined]).toContain(parseGroupRecord(key, Buffer.concat([valid.subarray(0, kept), rest]))?.group);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it.each([
  ['an application that commits long after its first record', 'consumer', ['app-g'], 600],
  ['an application whose last commit is not much later', 'ok', ['app-g'], 100],
  ['another client', 'ok', [], 600],
] as const)('a partition without an offset, for %s: %s', async (_, outcome, applications, age) => {
  const scene: Scene = {
    ...standalone(5),
    logs: [[1950], [age]],
    offsets: [{ committed: 1, owner: null, committedAt: ago(5) }],
    events: [],
  };
  const own = stallInputsOf(scene).resolved;
  expect(await outcomeOf(scene, { resolved: { ...own, components: [...own.components, ...applications] } })).toBe(outcome);
});
