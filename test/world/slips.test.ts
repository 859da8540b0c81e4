// Invariants: no run deletes a record unless the operator has confirmed it; a run that deletes nothing asks nothing; and an inventory is
// called an old one exactly if a colleague has applied another one since. The two have a file each, without git.
import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../src/util/units.js';
import { generatePki } from './pki.js';
import { describeEnd } from './postconditions.js';
import { Simulation } from './simulation.js';
import { BROKER_RETENTIONS, Team, TOPIC_RETENTIONS, type Edit } from './slips.js';

const SAFE: Edit = { topicMs: 30 * DAY_MS, brokerHours: 720 };
const SEEDS = Array.from({ length: process.env['FAMS_OPS_FULL'] === '1' ? 200 : 16 }, (_, i) => i + 1);
const OLD = 'This inventory is an old one';

async function provisioned(seed: number, edit = SAFE): Promise<{ readonly sim: Simulation; readonly team: Team }> {
  const shape = seed % 2 === 0 ? 'kraft' : 'three';
  if (shape === 'kraft') await generatePki();
  const sim = new Simulation(shape, seed);
  await sim.begin();
  const team = new Team(sim);
  expect(describeEnd((await team.provision(edit, { name: 'alice', yes: false })).ending)).toMatch(/^changed/);
  team.fill();
  return { sim, team };
}

describe('random histories', () => {
  it.each(SEEDS)('ask exactly if records would be deleted, and recognise old checkouts (seed %i)', async (seed) => {
    const { sim, team } = await provisioned(seed);
    const { random } = sim.world;
    const applied: Edit[] = [SAFE];
    let lastName = 'alice';
    const isSame = (a: Edit, b: Edit | undefined): boolean => JSON.stringify(a) === JSON.stringify(b);
    for (let step = 0; step < 5; step += 1) {
      const fresh = { topicMs: random.pick(TOPIC_RETENTIONS), brokerHours: random.pick(BROKER_RETENTIONS) };
      const edit = random.chance(0.4) ? random.pick([SAFE, ...applied]) : fresh;
      const yes = random.chance(0.3);
      const wouldDelete = team.wouldDelete(edit);
      const name = random.pick(['alice', 'bob']);
      const { ending, isRefused, notes } = await team.provision(edit, { name, yes });
      expect(isRefused, describeEnd(ending)).toBe(wouldDelete && !yes);
      if (isRefused) expect(describeEnd(ending)).toContain('Nothing was changed');
      const isOld = name !== lastName && !isSame(edit, applied.at(-1)) && applied.some((one) => isSame(edit, one));
      expect(notes.some((note) => note.includes(OLD))).toBe(isOld);
      if (describeEnd(ending).startsWith('changed') && !isSame(edit, applied.at(-1))) {
        applied.push(edit);
        lastName = name;
      }
      team.fill();
    }
  });

  it.each(SEEDS)('lose nothing unconfirmed with kills, --limit and a stopped cluster (seed %i)', async (seed) => {
    const { sim, team } = await provisioned(seed);
    const { random } = sim.world;
    for (let step = 0; step < 5; step += 1) {
      if (random.chance(0.3)) await team.stop();
      await team.provision(
        { topicMs: random.pick(TOPIC_RETENTIONS), brokerHours: random.pick(BROKER_RETENTIONS) },
        {
          name: 'bob',
          yes: random.chance(0.2),
          ...(random.chance(0.3) && { killAt: random.between(1, 120) }),
          ...(random.chance(0.2) && { limit: [`10.0.0.${random.between(1, 3)}`] }),
        },
      );
    }
    expect(sim.world.violation).toBeNull();
  });
});

describe.each([1, 2])('seed %i', (seed) => {
  it('a topic that gets its own retention in the edit that lowers the default keeps its records, without a question', async () => {
    const { team } = await provisioned(seed, { topicMs: null, brokerHours: 720 });
    const { ending } = await team.provision({ topicMs: 30 * DAY_MS, brokerHours: 7 }, { name: 'bob', yes: false });
    expect(describeEnd(ending)).toMatch(/^changed/);
  });

  it('a stopped cluster starts without a question, but not with a shorter retention', async () => {
    const { team } = await provisioned(seed);
    await team.stop();
    const { ending, notes } = await team.provision({ ...SAFE, topicMs: 12 * DAY_MS }, { name: 'bob', yes: false });
    expect(describeEnd(ending)).toContain('Nothing was changed');
    expect(notes.join('\n')).toMatch(/orders: retention 30 d -> 12 d may delete records\. They cannot be counted/);
    expect(describeEnd((await team.provision(SAFE, { name: 'bob', yes: false })).ending)).toMatch(/^changed/);
  });
});

it('replace leaves a shorter retention to provision, even with --yes', async () => {
  const { sim, team } = await provisioned(1);
  const { ending } = await team.provision({ ...SAFE, topicMs: 1000 }, { name: 'bob', yes: true, replaces: '10.0.0.2' });
  expect(ending.kind === 'ended' ? ending.result.applied.notes : describeEnd(ending)).toContainEqual(
    expect.stringMatching(/^not applied, .*orders: retention\.ms/),
  );
  expect(sim.world.brokers.topicConfig('orders')['retention.ms']).toBe(String(SAFE.topicMs));
});

it('replace refuses a broker default that deletes records, even with --yes, and records no inventory', async () => {
  const kept = { topicMs: null, brokerHours: 720 };
  const { team } = await provisioned(1, kept);
  const replace = { name: 'bob', yes: true, replaces: '10.0.0.2' };
  expect(describeEnd((await team.provision({ ...kept, brokerHours: 7 }, replace)).ending)).toContain('risk: data-loss');
  expect(describeEnd((await team.provision({ ...kept, brokerHours: 800 }, replace)).ending)).toMatch(/^changed/);
  expect((await team.provision(kept, { name: 'alice', yes: false })).notes.join()).not.toContain(OLD);
});

it('a run says that a colleague has applied another inventory while its question was open', async () => {
  const { sim, team } = await provisioned(1);
  const entry = { tier: 'storage', digest: 'other', sequence: 9, at: '2027-01-01T00:00:00.000Z', by: 'carol@desk' };
  const file = { text: JSON.stringify({ format: 1, applied: [entry] }), mode: 0o644 };
  const meanwhile = (): void => void sim.world.machine('10.0.0.1').files.set('/home/fams/.fams-ops/fams/conf/inventories.json', file);
  const { notes } = await team.provision({ ...SAFE, topicMs: DAY_MS }, { name: 'bob', yes: true, meanwhile });
  expect(notes).toContainEqual(expect.stringContaining('carol@desk has applied another inventory'));
});
