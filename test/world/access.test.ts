// Invariants: every broker knows exactly the passwords that were set and not removed, whatever restarts and snapshots follow a removal;
// a user that is not in the applied inventory has no ACL from fams-ops; a checkout that is behind changes no ACL without a confirmation;
// and a current one is never asked about its age.
import { describe, expect, it } from 'vitest';
import { decideProvision } from '../../src/flows/provision.js';
import { parseInventory } from '../../src/inventory/parse.js';
import { usersAndAclsSource } from '../../src/kafka/live.js';
import type { Cluster } from '../../src/model/cluster.js';
import { describeAcls, requiredAclsOf } from '../../src/model/queries/acls.js';
import { recordRevocation } from '../../src/model/queries/issued-certificates.js';
import { inventoryVersionOf } from '../../src/plan/inventory-digest.js';
import type { Checkout, InventoryCommit } from '../../src/plan/inventory-standing.js';
import { planUsers } from '../../src/plan/users.js';
import { componentSpecs } from '../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../src/run/assumed.js';
import { reconcile, type Reconciler } from '../../src/run/reconcile/reconcile.js';
import { Access } from './access.js';
import { requested } from './commands.js';
import { Operator } from './operator.js';
import { generatePki } from './pki.js';
import { describeEnd, runToEnd } from './postconditions.js';
import { simulatedRun } from './simulated-run.js';
import { Simulation } from './simulation.js';
import { verifyRun, type Verified } from './verification.js';

const SEEDS = Array.from({ length: process.env['FAMS_OPS_FULL'] === '1' ? 200 : 12 }, (_, i) => i + 1);
const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
/** `app` and `qa` share the first bucket of a HashMap with the anchor. */
const NAMES = ['temp', 'shop', 'app', 'qa', 'billing'] as const;

/** By user name: the topics that it may write. */
type Grants = Readonly<Record<string, readonly string[]>>;

interface Inventory {
  readonly grants: Grants;
  readonly topics: number;
}

function clusterOf({ grants, topics }: Inventory): Cluster {
  const users = Object.entries(grants).map(([name, write]) => ({ name, read: ['news'], write }));
  const declared = Array.from({ length: topics }, (_, i) => ({ name: `topic-${i}`, partitions: 1 }));
  const inventory = {
    cluster: 'fams',
    ssh: { user: 'fams' },
    streaming: false,
    hosts: HOSTS,
    kafka: { version: '4.4.0' },
    users,
    topics: declared,
  };
  return parseInventory(JSON.stringify(inventory), '/fams.yaml', { home: '/', specs: componentSpecs }).cluster;
}

interface ProvisionOptions {
  readonly checkout?: Checkout;
  readonly yes?: boolean;
  readonly remove?: readonly string[];
}

async function begin(seed: number): Promise<{ readonly sim: Simulation; readonly access: Access }> {
  await generatePki();
  const sim = new Simulation('kraft', seed);
  await sim.begin();
  const access = new Access(sim.world);
  sim.world.access = access;
  return { sim, access };
}

/** @returns how the run has ended, and its notes */
async function provision({ world }: Simulation, inventory: Inventory, options: ProvisionOptions = {}): Promise<string> {
  const { checkout = { id: 'desk', git: null }, yes = false, remove = [] } = options;
  const operator = new Operator(world, clusterOf(inventory), requested('provision'), { name: `${checkout.id} ${world.operators.length}` });
  const simulated = simulatedRun(operator);
  const notes: string[] = [];
  const run: typeof simulated = {
    ...simulated,
    options: {
      ...simulated.options,
      questions: { ...simulated.options.questions, confirm: () => Promise.resolve(yes) },
      sink: (event) => {
        if (event.kind === 'note') notes.push(event.text);
      },
    },
    dependencies: { ...simulated.dependencies, readCheckout: () => Promise.resolve(checkout) },
  };
  const reconciler: Reconciler<Verified> = {
    decide: async (observation, current) => {
      const isUp = observation.metadata.ok && observation.metadata.value.brokers.length > 0;
      const security = isUp ? await observation.reads.read(usersAndAclsSource) : ({ ok: false, reason: 'no broker is running' } as const);
      return decideProvision(observation, current, [], planUsers(observation.resolved, security, remove));
    },
    finish: (applied) => verifyRun(operator, applied),
  };
  const result = reconcile(run, reconciler, { allow: [], planOnly: false })
    .then(({ ok, result: verified }) => ({ ...verified, ok }))
    .finally(() => operator.ends());
  result.catch(() => undefined);
  return [describeEnd(await runToEnd(world, { operator, result })), ...notes].join('\n');
}

const withUsers = (names: Iterable<string>): Inventory => ({ grants: Object.fromEntries([...names].map((name) => [name, []])), topics: 1 });

const restart = async (sim: Simulation, inventory: Inventory): Promise<string> =>
  describeEnd(await runToEnd(sim.world, sim.attempt(requested('restart kafka'), 'alice', {}, clusterOf(inventory))));

describe('passwords', () => {
  it.each(SEEDS)('survive removals, restarts and snapshots, also after removals by fams-ops 0.8.0 (seed %i)', async (seed) => {
    const { sim, access } = await begin(seed);
    const { random } = sim.world;
    const users = new Set<string>();
    await provision(sim, withUsers(users));
    const upgradeAt = seed % 2 === 0 ? 0 : 6;
    for (let step = 0; step < upgradeAt + 6; step += 1) {
      const isEarlierRelease = step < upgradeAt;
      const admin = access.adminOf(() => Promise.resolve(), isEarlierRelease);
      const name = random.pick(NAMES);
      if (step === upgradeAt || (!isEarlierRelease && random.chance(0.3))) {
        expect(await restart(sim, withUsers(users))).toMatch(/^changed/);
      } else if (!users.delete(name)) {
        users.add(name);
        await admin.alterAcls([{ user: name, toCreate: [], toDelete: [], isManaged: true }]);
        await admin.setPassword(name, 'secret');
      } else if (isEarlierRelease) {
        await admin.alterQuotas(recordRevocation(name, await admin.read()));
        await admin.remove(name);
      } else {
        expect(await provision(sim, withUsers(users), { remove: [name] })).toMatch(/^changed/);
      }
      if (random.chance(0.15)) access.takeSnapshot(random.pick(HOSTS));
      if (!isEarlierRelease && random.chance(0.3)) {
        sim.world.crash(random.pick(HOSTS), 'kafka');
        await sim.passTime(120_000);
      }
      for (const host of HOSTS) expect(access.passwordsOn(host), `${host} after step ${step}`).toEqual([...users].toSorted());
    }
  });

  it('are lost by a broker that replays a plain deletion, and return with a restart', async () => {
    const { sim, access } = await begin(1);
    await provision(sim, withUsers(['shop']));
    const admin = access.adminOf(() => Promise.resolve(), true);
    for (const name of ['shop', 'temp']) await admin.setPassword(name, 'secret');
    await admin.alterQuotas(recordRevocation('temp', await admin.read()));
    await admin.remove('temp');
    for (const host of HOSTS) {
      sim.world.crash(host, 'kafka');
      await sim.passTime(120_000);
    }
    expect(HOSTS.map((host) => access.passwordsOn(host))).toEqual([[], [], []]);
    expect(await restart(sim, withUsers(['shop']))).toMatch(/^changed/);
    expect(HOSTS.map((host) => access.passwordsOn(host))).toEqual([['shop'], ['shop'], ['shop']]);
  });

  it('are lost on one broker at most, whatever the cause, because the rolling restart stops there', async () => {
    const { sim, access } = await begin(1);
    await provision(sim, withUsers(['shop']));
    await access.adminOf(() => Promise.resolve()).setPassword('shop', 'secret');
    for (const host of HOSTS) access.forgetful.add(host);
    expect(await restart(sim, withUsers(['shop']))).toContain('has lost the password of shop');
    expect(HOSTS.flatMap((host) => access.passwordsOn(host))).toEqual(['shop', 'shop']);
  });
});

describe('users', () => {
  const MANUAL = { user: 'legacy', operation: 'read', on: 'topic', name: 'news', pattern: 'exactly' } as const;

  it.each(SEEDS)(
    'have the ACLs of the last applied inventory, which another checkout changes only with consent (seed %i)',
    async (seed) => {
      const { sim, access } = await begin(seed);
      const { random } = sim.world;
      const users = new Set<string>(['temp', 'shop']);
      await provision(sim, withUsers(users));
      access.acls = [...access.acls, MANUAL];
      for (let step = 0; step < 8; step += 1) {
        const before = access.acls;
        const toggled = random.chance(0.2) ? [...users] : [...new Set([random.pick(NAMES), random.pick(NAMES)])];
        const leaving = toggled.filter((name) => users.delete(name) || !users.add(name));
        // The further topic makes it an inventory that no run has applied, so only a git history could tell its age.
        const next = { ...withUsers(users), topics: step + 2 };
        if (random.chance(0.3)) await runToEnd(sim.world, sim.attempt(requested('stop'), 'alice', {}, clusterOf(next)));
        if (leaving.length > 0 && random.chance(0.4)) {
          const ending = await provision(sim, next, { checkout: { id: `colleague ${step}`, git: null } });
          expect([ending, access.acls]).toEqual([expect.stringContaining('takes away access'), before]);
          await provision(sim, next, { yes: true });
        } else {
          expect(await provision(sim, next)).toMatch(/^changed/);
        }
        expect(new Set(access.acls), `step ${step}`).toEqual(new Set([MANUAL, ...clusterOf(next).users.flatMap(requiredAclsOf)]));
      }
    },
  );
});

describe('checkouts', () => {
  interface Commit extends InventoryCommit {
    readonly inventory: Inventory;
  }
  /** Newest first. */
  type Branch = readonly [Commit, ...Commit[]];

  let commits = 0;
  function commitOf(inventory: Inventory): Commit {
    const cluster = clusterOf(inventory);
    const version = inventoryVersionOf('storage', resolveClusterFromInventory(cluster));
    commits += 1;
    return { id: `commit ${commits}`, committedAt: 0, inventory, version: () => version };
  }
  const checkoutOf = (id: string, branch: Branch): Checkout => ({
    id,
    git: { clone: id, branch: 'main', isShallow: false, behind: [], commits: branch },
  });

  it.each(SEEDS)('are asked exactly if they are stale and change access, with reverts and squash merges (seed %i)', async (seed) => {
    const { sim, access } = await begin(seed);
    const { random } = sim.world;
    const granted = (): string => describeAcls(access.acls).toSorted().join();
    let main: Branch = [commitOf({ grants: { shop: ['orders'] }, topics: 1 })];
    const forks: [Branch, ...Branch[]] = [main];
    await provision(sim, main[0].inventory, { checkout: checkoutOf('first', main) });
    for (let step = 0; step < 10; step += 1) {
      const id = `clone ${step}`;
      const { inventory: last } = main[0];
      if (random.chance(0.6)) {
        const toggled = random.pick(['orders', 'clicks']);
        const topics = last.grants['shop'] ?? [];
        const next = {
          ...last,
          grants: { shop: topics.includes(toggled) ? topics.filter((one) => one !== toggled) : [...topics, toggled] },
        };
        const branch: Branch = [commitOf(next), ...main];
        const how = random.pick(['committed', 'uncommitted', 'squashed']);
        const ending = await provision(sim, next, { checkout: checkoutOf(id, how === 'uncommitted' ? main : branch) });
        expect(ending).toMatch(/^changed/);
        expect(ending).not.toContain('old one');
        main = how === 'squashed' ? [commitOf(next), ...main] : branch;
        forks.push(branch, main);
        continue;
      }
      const fork = random.pick(forks);
      const next = { ...fork[0].inventory, topics: step + 2 };
      const branch: Branch = [commitOf(next), ...fork];
      const before = granted();
      const ending = await provision(sim, next, { checkout: checkoutOf(id, branch) });
      const isSameAccess = String(next.grants['shop']?.toSorted()) === String(last.grants['shop']?.toSorted());
      expect(granted(), ending).toBe(before);
      expect(ending).toMatch(isSameAccess ? /^changed/ : /Nothing was changed.*\n.*old one: \w+ \d+.*@desk applied/s);
      if (isSameAccess) main = [commitOf(next), branch[0], ...main];
    }
  });
});
