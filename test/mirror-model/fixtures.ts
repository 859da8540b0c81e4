// What the unit tests of the mirror have in common.
import { expect } from 'vitest';
import { AppError } from '../../src/errors/app-error.js';
import type { PairMember } from '../../src/features/mirror/model/member.js';
import type { SimulatedCluster } from './cluster.js';
import { mirroredWorld, type World } from './world.js';

export const ORDERS = { topic: 'orders', partition: 0 };
export const RECORD = { id: 0, value: 0, time: 0, state: 'committed' } as const;

export async function idleWorld(): Promise<World> {
  const world = await mirroredWorld(1);
  world.drain();
  return world;
}

/** Replaces some requests to a cluster, in all later commands. */
export function intercept(cluster: SimulatedCluster, requests: (real: PairMember) => Partial<PairMember>): void {
  const create = cluster.member.bind(cluster);
  cluster.member = (tick) => {
    const real = create(tick);
    return { ...real, ...requests(real) };
  };
}

export async function expectRefusal(world: World, command: () => Promise<unknown>, message: RegExp): Promise<void> {
  const state = (): string =>
    JSON.stringify(
      [world.east, world.west].map(({ stored, acls, workers, topics }) => [stored, acls, [...workers.connectors], [...topics.keys()]]),
    );
  const before = state();
  const error = await command();
  expect(error instanceof AppError ? JSON.stringify(error.toDocument()) : error).toMatch(message);
  expect([error, state()]).toMatchObject([{ exitCode: 5 }, before]);
}
