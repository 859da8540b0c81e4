// Runs the real mirror planner and failover on two simulated clusters, with kills and outages. MIRROR_MODEL_SEED and MIRROR_MODEL_RUNS extend it.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AppError } from '../../src/errors/app-error.js';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import type { SimulatedCluster } from './cluster.js';
import { Log } from './log.js';
import { GROUPS, mirroredWorld, succeed, World, type Fault } from './world.js';

const SEED = Number(process.env['MIRROR_MODEL_SEED'] ?? 1);
const RUNS = Number(process.env['MIRROR_MODEL_RUNS'] ?? (IS_FULL_RUN ? 600 : 30));

/** Calls `trial` with a fault at each moment of a command (outside test:full, at some), until the command ends before its fault. */
async function atEveryMoment(kind: Fault['kind'], trial: (world: World, fault: Fault) => Promise<boolean>): Promise<void> {
  const stride = IS_FULL_RUN ? 1 : kind === 'kill' ? 3 : 11;
  let after = 0;
  while (await trial(await mirroredWorld(SEED + after), { kind, after })) after += stride;
  expect(after).toBeGreaterThan(20);
}

const heal = (world: World): void => void (world.east.isUp = world.west.isUp = true);

/** Follows the manual for the topics in which the old primary has records of its own. */
async function rejoin(world: World, primary: SimulatedCluster): Promise<void> {
  await succeed(world.provision(primary));
  const advice = (await succeed(world.verify(primary))).map(({ fix }) => fix).join();
  for (const [, topic = ''] of advice.matchAll(/backup DIR --topics (\S+)/g)) world.peerOf(primary).deleteTopic(topic);
  await succeed(world.provision(primary));
}

describe.each(['kill', 'own-down', 'peer-down'] as const)('a failover with a fault at every moment: %s', (kind) => {
  it('is finished by the same command, and a failback follows', () =>
    atEveryMoment(kind, async (world, fault) => {
      await world.failover(world.west, 'planned', fault);
      const wasHit = world.ticks >= fault.after;
      heal(world);
      world.consume('slow', 1);
      await succeed(world.failover(world.west));
      expect([world.isWritable(world.east), world.isWritable(world.west)]).toEqual([false, true]);
      world.advance(20);
      world.consume('slow', 1);
      expect(await succeed(world.failover(world.east))).toMatchObject({ primary: 'east', epoch: 3, problems: [] });
      world.assertNothingLost(world.east);
      return wasHit;
    }));

  it('can be aborted until the target is the primary', () =>
    atEveryMoment(kind, async (world, fault) => {
      await world.failover(world.west, 'planned', fault);
      const wasHit = world.ticks >= fault.after;
      heal(world);
      const isTooLate = world.west.stored?.role === 'primary';
      expect((await world.failover(world.west, 'abort')) instanceof AppError).toBe(isTooLate);
      if (isTooLate) await succeed(world.failover(world.west));
      world.assertNothingLost(isTooLate ? world.west : world.east);
      return wasHit;
    }));
});

describe('--source-lost', () => {
  it('is finished by the same command after a kill at every moment, and the old primary follows when it returns', () =>
    atEveryMoment('kill', async (world, fault) => {
      world.east.isUp = false;
      const wasHit = (await world.failover(world.west, 'source-lost', fault)) instanceof Error;
      await succeed(world.failover(world.west, 'source-lost'));
      expect([world.isWritable(world.west), world.west.workers.connectors.size]).toEqual([true, 0]);
      heal(world);
      await rejoin(world, world.west);
      world.assertNothingLost(world.west);
      return wasHit;
    }));

  it('keeps and lists the records that only the old primary has', async () => {
    const world = await mirroredWorld(SEED);
    world.east.isUp = false;
    await succeed(world.failover(world.west, 'source-lost'));
    heal(world);
    world.advance(100);
    await succeed(world.provision(world.east));
    world.advance(100);
    const before = world.east.partitions().map((one) => world.east.readable(one));
    await succeed(world.provision(world.east));
    world.advance(100);
    expect(world.isWritable(world.east)).toBe(false);
    expect(world.east.partitions().map((one) => world.east.readable(one))).toEqual(before);
    expect((await succeed(world.plan(world.west))).notes.join()).toMatch(/only east has the records of orders\/0 at offsets \d+ to \d+/);
  });

  it('needs no new copy if the old primary has nothing of its own', async () => {
    const world = await mirroredWorld(SEED);
    world.isProducing = false;
    world.advance(300);
    world.east.isUp = false;
    await succeed(world.failover(world.west, 'source-lost'));
    world.isProducing = true;
    world.advance(50);
    world.isProducing = false;
    heal(world);
    await succeed(world.provision(world.west));
    world.assertNothingLost(world.west);
  });
});

const fault = fc.option(fc.record({ kind: fc.constantFrom('kill', 'kill', 'own-down', 'peer-down'), after: fc.nat(400) }), { freq: 4 });
const member = fc.constantFrom('east', 'west');

const stepOf = (modes: readonly ('planned' | 'abort' | 'source-lost' | 'provision')[]) =>
  fc.oneof(
    { weight: 5, arbitrary: fc.record({ command: fc.constantFrom(...modes), member, fault, heals: fc.boolean() }) },
    { weight: 2, arbitrary: fc.record({ group: fc.constantFrom(...GROUPS), count: fc.nat(6) }) },
    { weight: 1, arbitrary: fc.record({ grow: fc.constantFrom('orders', 'orders-eu') }) },
  );

describe('random histories', { timeout: 300_000 + RUNS * 1000 }, () => {
  it.each([
    ['planned failovers lose, double and skip nothing', ['planned', 'planned', 'abort', 'provision']],
    ['with --source-lost, the clusters converge and no group skips a record', ['planned', 'abort', 'source-lost', 'provision']],
  ] as const)('%s', (_title, modes) =>
    fc.assert(
      fc.property(fc.nat(), fault, fc.array(stepOf(modes), { minLength: 4, maxLength: 14 }), async (seed, first, steps) => {
        const world = new World(seed);
        const { east, west } = world;
        await world.provision(west, first);
        heal(world);
        await succeed(world.provision(west));
        const leader = (): SimulatedCluster | undefined =>
          [east, west]
            .filter(({ stored }) => stored?.role === 'primary')
            .toSorted((a, b) => (b.stored?.epoch ?? 0) - (a.stored?.epoch ?? 0))[0];
        for (const step of steps) {
          world.advance(10);
          if ('group' in step) world.consume(step.group, step.count);
          else if ('grow' in step) grow(leader(), step.grow);
          else {
            if (step.heals) heal(world);
            if (step.command === 'source-lost') world.peerOf(world[step.member]).isUp = false;
            await (step.command === 'provision'
              ? world.provision(world[step.member], step.fault)
              : world.failover(world[step.member], step.command, step.fault));
          }
        }
        heal(world);
        const primary = await settle(world, leader);
        expect(await succeed(world.provision(primary))).toBe(0);
        world.assertNothingLost(primary);
      }),
      { seed: SEED, numRuns: RUNS },
    ),
  );
});

function grow(primary: SimulatedCluster | undefined, topic: string): void {
  if (primary?.stored?.phase !== null) return;
  if (primary.topics.has(topic)) primary.topics.get(topic)?.logs.push(new Log());
  else primary.createTopic(topic, 1);
}

/** Does what an operator would: finishes or aborts what is unfinished, then provisions. @returns the primary */
async function settle(world: World, leader: () => SimulatedCluster | undefined): Promise<SimulatedCluster> {
  const current = leader();
  if (current === undefined || current.stored?.phase === 'handover')
    await succeed(world.provision(world.west).then(() => world.failover(current ?? world.west, 'abort')));
  else if (current.stored?.phase !== null) await succeed(world.failover(current));
  const primary = leader();
  if (primary === undefined) throw new Error('there is no primary');
  await (world.hasDeclaredLoss ? rejoin(world, primary) : succeed(world.provision(primary)));
  return primary;
}
