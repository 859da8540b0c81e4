// The standing of checkouts in random git histories. `world/access` runs such histories through `provision`, but can afford only a few.
// Invariant: a change on top of the main branch is never stale, and an old branch whose ACLs differ from the cluster's always is.
import { expect, it } from 'vitest';
import { formatAppliedInventories, parseAppliedInventories, type AppliedInventory } from '../../../src/plan/applied-inventories.js';
import type { InventoryVersion } from '../../../src/plan/inventory-digest.js';
import { originOf, standingOf, type Checkout, type InventoryCommit } from '../../../src/plan/inventory-standing.js';
import { Random } from '../../world/random.js';
import { parse } from '../inventory/read.js';

const HISTORIES = 2000;
const { cluster } = parse('cluster: fams\nssh: { user: fams }\nhosts: [10.0.0.1]\n');

interface Inventory {
  /** One bit for each topic that the user may write. */
  readonly acls: number;
  readonly topics: number;
}
type Commit = InventoryCommit & Inventory;
/** Newest first. */
type Branch = readonly [Commit, ...Commit[]];

const versionOf = ({ acls, topics }: Inventory): InventoryVersion => ({
  cluster,
  digest: `${acls}/${topics}`,
  parts: () => [
    'user',
    ...[1, 2].filter((bit) => (acls & bit) !== 0).map((bit) => `acl-${bit}`),
    ...Array.from({ length: topics }, (_, i) => `topic-${i}`),
  ],
});

/** @returns the history up to the first wrong standing, or nothing */
function findWrongStanding(seed: number): readonly string[] {
  const random = new Random(seed);
  const story = [`seed ${seed}`];
  let applied: readonly AppliedInventory[] = [];
  // Also the clock.
  let ids = 0;
  const commitOf = (inventory: Inventory): Commit => ({
    ...inventory,
    committedAt: ids,
    id: String(ids++),
    version: () => versionOf(inventory),
  });
  const cloneOf = (commits: Branch): Checkout => ({
    id: String(ids++),
    git: { clone: 'clone', branch: 'main', isShallow: false, behind: [], commits },
  });
  const isStale = (inventory: Inventory, branch: Branch): boolean => {
    const { kind } = standingOf(versionOf(inventory), applied, cloneOf(branch));
    story.push(`${versionOf(inventory).digest} is ${kind} on ${branch.map((one) => `${one.id}:${versionOf(one).digest}`).join(' ')}`);
    return kind === 'stale';
  };
  const apply = (inventory: Inventory, branch: Branch): void => {
    const own = versionOf(inventory);
    const checkout = cloneOf(branch);
    const origin = originOf(checkout, 'storage', own, standingOf(own, applied, checkout).kind);
    applied = parseAppliedInventories(
      formatAppliedInventories(applied, { tier: 'storage', digest: own.digest, at: new Date(ids++).toISOString(), by: '', origin }),
    );
    story.push(`${own.digest} is applied`);
  };

  let main: Branch = [commitOf({ acls: 1, topics: 1 })];
  const forks: [Branch, ...Branch[]] = [main];
  apply(main[0], main);
  for (let step = 0; step < 10; step += 1) {
    if (random.chance(0.6)) {
      const next = { acls: main[0].acls ^ random.pick([1, 2]), topics: main[0].topics };
      const branch: Branch = [commitOf(next), ...main];
      const how = random.pick(['committed', 'uncommitted', 'squashed']);
      const checkedOut = how === 'uncommitted' ? main : branch;
      if (isStale(next, checkedOut)) return [story.join('\n')];
      apply(next, checkedOut);
      main = how === 'squashed' ? [commitOf(next), ...main] : branch;
      forks.push(branch, main);
      continue;
    }
    const fork = random.pick(forks);
    const next = { acls: fork[0].acls, topics: step + 2 };
    const branch: Branch = [commitOf(next), ...fork];
    if (next.acls === main[0].acls) {
      apply(next, branch);
      main = [commitOf(next), branch[0], ...main];
    } else if (!isStale(next, branch)) return [story.join('\n')];
  }
  return [];
}

it('tells old branches from the main branch, with reverts, squash merges and the same edit on two branches', () => {
  const wrong = Array.from({ length: HISTORIES }, (_, seed) => findWrongStanding(seed)).flat();
  expect(wrong.length, wrong[0]).toBe(0);
});
