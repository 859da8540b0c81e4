// The planner and the executor of log directory moves, on a simulated broker.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { logDirMoveExecutor } from '../../../../src/apply/executors/log-dir-move.js';
import type { ClusterExecutorContext } from '../../../../src/apply/executors/executor.js';
import type { KafkaAdmin } from '../../../../src/model/kafka-admin.js';
import { planLogDirMoves, type LogDirPlan } from '../../../../src/plan/log-dirs/balance.js';
import { logDirMoveStages } from '../../../../src/plan/log-dirs/stages.js';
import { sum } from '../../../../src/util/collections.js';
import { instantClock } from '../../../support/fakes/instant-clock.js';
import { LogDirBroker, type FakeDisk, type FakeReplica } from '../../../support/fakes/log-dir-broker.js';
import { IS_FULL_RUN } from '../../../support/runner/full-run.js';

const GB = 1e9;
const disk = (size: number, other: number, ...paths: readonly string[]): FakeDisk => ({
  sizeBytes: size * GB,
  otherBytes: other * GB,
  paths,
});
const replicasIn = (path: string, count: number, size: number): readonly FakeReplica[] =>
  Array.from({ length: count }, () => ({ path, bytes: size * GB }));
const planFor = (broker: LogDirBroker, retiring: readonly string[] = []): LogDirPlan => planLogDirMoves(0, broker.snapshot(), retiring);

/** @param onPoll returns true to interrupt the run @returns `done`, or the error's message */
async function apply(broker: LogDirBroker, { moves }: LogDirPlan, onPoll: () => boolean = () => false): Promise<string> {
  const interruption = new AbortController();
  const admin: Partial<KafkaAdmin> = {
    logDirMoves: broker,
    throttle: { set: () => Promise.resolve(), remove: () => broker.throttle(0, broker.isMoving ? broker.rate : null) },
  };
  const sink: ClusterExecutorContext['cluster']['sink'] = () => {
    if (onPoll()) interruption.abort();
  };
  // The executor uses neither the hosts nor the rest of the admin client.
  const context = { cluster: { admin, sink, signal: interruption.signal, clock: instantClock() } } as ClusterExecutorContext;
  // Every run starts with this stage.
  await admin.throttle?.remove();
  for (const { actions } of logDirMoveStages(moves, 'a', { maxBytes: 60 * GB, pauseAboveMs: null })) {
    const [first] = await logDirMoveExecutor.run(
      actions.filter((action) => action.kind === 'log-dir-move'),
      context,
    );
    if (first?.result === 'failed') return first.error.message;
  }
  return 'done';
}

const anyBroker = fc
  .array(
    fc.record({
      dirs: fc.array(fc.array(fc.nat(30), { maxLength: 8 }), { minLength: 1, maxLength: 2 }),
      other: fc.nat(100),
      free: fc.integer({ min: 1, max: 300 }),
    }),
    { minLength: 1, maxLength: 4 },
  )
  .map(
    (disks) => () =>
      new LogDirBroker(
        disks.map(({ dirs, other, free }, i) => disk(sum(dirs.flat()) + other + free, other, ...dirs.map((_, j) => `/${i}/${j}`))),
        disks.flatMap(({ dirs }, i) => dirs.flatMap((sizes, j) => sizes.flatMap((size) => replicasIn(`/${i}/${j}`, 1, size)))),
      ),
  );
const anyRetiring = fc.subarray(['/0/0', '/1/0', '/1/1'], { maxLength: 2 });

/** Runs again, as the error advises, only if a copy has ended before its cancellation and moving it back would fill its old disk. */
async function rebalance(broker: LogDirBroker, retiring: readonly string[], onPoll?: () => boolean) {
  const { replicas } = broker;
  const first = planFor(broker, retiring);
  const cancelled = first.moves.filter(
    ({ partition, from, to }) => replicas[partition]?.future?.path === from && replicas[partition].path === to,
  );
  const ending = await apply(broker, first, onPoll);
  if (!cancelled.some(({ partition, to }) => ending.includes(`t/${partition} on broker 0 to ${to}: ${to} has only`)))
    return { plan: first, ending };
  const plan = planFor(broker, retiring);
  return { plan, ending: await apply(broker, plan, onPoll) };
}

it('after any interrupted runs: fills no disk, copies only under the throttle, empties what retires, and then moves nothing', async () => {
  const interruptions = fc.array(fc.record({ retiring: anyRetiring, polls: fc.nat(8) }), { maxLength: 3 });
  const property = fc.property(anyBroker, interruptions, anyRetiring, async (create, earlier, retiring) => {
    const broker = create();
    for (const run of earlier) {
      let polls = 0;
      expect((await rebalance(broker, run.retiring, () => polls++ === run.polls)).ending).toMatch(/^done|^Interrupted/);
    }
    const { plan, ending } = await rebalance(broker, retiring);
    fc.pre(plan.stuck.length === 0);
    expect(ending).toBe('done');
    expect(broker.lowestFreeShare).toBeGreaterThanOrEqual(0.05);
    expect(broker).toMatchObject({ unthrottledBytes: 0, rate: null, isMoving: false });
    expect(broker.replicas.filter(({ path }) => retiring.includes(path))).toEqual([]);
    expect(planFor(broker, retiring).moves).toEqual([]);
  });
  await fc.assert(property, { seed: 113, numRuns: IS_FULL_RUN ? 2000 : 150 });
});

it('does not fill a disk to undo a copy that ends before it is cancelled, and finds another target in the next run', async () => {
  const almostMoved = { path: '/a', bytes: 30 * GB, future: { path: '/b', bytes: 29 * GB } };
  const broker = new LogDirBroker([disk(100, 69, '/a'), disk(100, 0, '/b'), disk(100, 0, '/c')], [almostMoved]);
  expect(await apply(broker, planFor(broker, ['/b']))).toContain('/a has only 31 GB free');
  expect(await apply(broker, planFor(broker, ['/b']))).toBe('done');
  expect(broker.replicas).toMatchObject([{ path: '/c' }]);
});

it('leaves the same share of unequal disks free, counting other files', async () => {
  const broker = new LogDirBroker([disk(100, 10, '/a'), disk(300, 0, '/b')], replicasIn('/a', 70, 1));
  await apply(broker, planFor(broker));
  expect(broker.snapshot().map(({ replicas }) => replicas.length)).toEqual([10, 60]);
});

it('moves nothing for a small difference, or into a cordoned directory', () => {
  const disks = [disk(200, 0, '/a'), disk(200, 0, '/b')];
  expect(planFor(new LogDirBroker(disks, [...replicasIn('/a', 104, 1), ...replicasIn('/b', 100, 1)])).moves).toEqual([]);
  const usage = new LogDirBroker(disks, replicasIn('/a', 10, 1)).snapshot().map((dir) => ({ ...dir, isCordoned: dir.path === '/b' }));
  expect(planLogDirMoves(0, usage, []).moves).toEqual([]);
});

it('moves within one file system only to empty a directory, and reuses the space of each moved replica', async () => {
  const broker = new LogDirBroker([disk(100, 0, '/a', '/b')], replicasIn('/a', 8, 10));
  expect(planFor(broker).moves).toEqual([]);
  expect(await apply(broker, planFor(broker, ['/a']))).toBe('done');
  expect(broker.replicas).toMatchObject(replicasIn('/b', 8, 10));
  expect(broker.lowestFreeShare).toBe(0.1);
});

it('names the replicas for which there is no room', () => {
  expect(planFor(new LogDirBroker([disk(100, 0, '/a'), disk(100, 70, '/b')], replicasIn('/a', 3, 10)), ['/a']).stuck).toHaveLength(1);
});

it.each([
  ['before', /\/b has only/],
  ['during', /the copy was cancelled/],
])('gives up a move if something else fills the target %s the copy', async (when, message) => {
  const target = disk(100, 0, '/b');
  const broker = new LogDirBroker([disk(100, 0, '/a'), target], replicasIn('/a', 2, 9));
  const plan = planFor(broker);
  const fill = (): false => {
    target.otherBytes = 95 * GB;
    return false;
  };
  if (when === 'before') fill();
  expect(await apply(broker, plan, fill)).toMatch(message);
  expect(broker).toMatchObject({ rate: null, isMoving: false, replicas: replicasIn('/a', 2, 9) });
});
