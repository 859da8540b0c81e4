// The life of the heartbeat component in the simulation, printed as JSON. optional-component.test.ts builds and runs this program.
import { EMPTY_SECURITY_STATE } from '../../src/model/queries/acls.js';
import { componentSpecs } from '../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../src/run/assumed.js';
import { parseInventory } from '../../src/inventory/parse.js';
import type { Cluster } from '../../src/model/cluster.js';
import { planUsers } from '../../src/plan/users.js';
import { heartbeatRuntime } from '../support/heartbeat/component.js';
import { requested, type RequestName } from './commands.js';
import { generatePki } from './pki.js';
import { describeEnd, runToEnd } from './postconditions.js';
import { Simulation } from './simulation.js';

const clusterWith = (role: string): Cluster =>
  parseInventory(
    `cluster: fams
kafka: { version: 4.4.0 }
streaming: false
hosts:
  - { address: 10.0.0.1, roles: [controller, kafka] }
  - { address: 10.0.0.2, roles: [controller, kafka] }
  - { address: 10.0.0.3, roles: [controller, kafka, ${role}] }
  - { address: 10.0.0.4, roles: [heartbeat] }`,
    'inventory/fams.yaml',
    { home: '/home/operator', specs: componentSpecs },
  ).cluster;

await generatePki('heartbeat');
const [one, two] = [clusterWith(''), clusterWith('heartbeat')];
const sim = new Simulation('kraft', 1, two);
const { world } = sim;

// The simulation has no network to ask the process over.
heartbeatRuntime.ready = (_resolved, hosts) => ({
  waitsFor: 'the first heartbeat',
  deadlineMs: 60_000,
  poll: () => Promise.resolve({ done: hosts.every((host) => world.jobs.ready('heartbeat').includes(host)), detail: '' }),
});

async function run(name: RequestName, cluster: Cluster) {
  const from = world.story.length;
  const end = describeEnd(await runToEnd(world, sim.attempt(requested(name), 'alice', {}, cluster)));
  const actions = world.story.slice(from).flatMap((line) => /alice \d+: (\S+\/(?:service-\w+|topic-create\S*))/.exec(line)?.[1] ?? []);
  return { end, actions: [...new Set(actions)], running: world.jobs.ready('heartbeat').toSorted() };
}

const { stages } = planUsers(resolveClusterFromInventory(one), { ok: true, value: EMPTY_SECURITY_STATE }, []);
const life = {
  acls: stages.flatMap(({ actions }) => actions.map(({ summary }) => summary)),
  provision: await run('provision', one),
  certificates: [...world.machine('10.0.0.4').files.keys()].filter((path) => path.endsWith('.crt')),
  again: await run('provision', one),
  added: await run('provision', two),
  removed: await run('provision', one),
  destroy: await run('destroy --data', one),
  left: [...world.machine('10.0.0.4').files.keys()],
};
process.stdout.write(JSON.stringify(life));
