// Runs the admin contract against the simulated Kafka. test/cluster/topics.test.ts runs it against a real cluster.
import { beforeAll, it } from 'vitest';
import { ADMIN_CONTRACT, type ContractContext } from '../support/contracts/admin-contract.js';
import { simulatedAdmin } from './admin.js';
import { runToEnd, LIMIT_MS } from './postconditions.js';
import { Simulation } from './simulation.js';
import { Operator } from './operator.js';
import { requested } from './commands.js';

let sim: Simulation;
let context: ContractContext;

beforeAll(async () => {
  sim = new Simulation('three', 1);
  await sim.begin();
  const request = requested('provision');
  await runToEnd(sim.world, sim.attempt(request, 'alice'));
  // As on the real cluster, only the contract writes. A record between two fetches would move the end offset.
  sim.world.end();
  await sim.world.time.run(sim.world.time.sleep(60_000), LIMIT_MS);
  const [host] = sim.cluster.hosts;
  const until = async (condition: () => Promise<boolean>): Promise<void> => {
    for (let polls = 0; !(await condition()); polls++) {
      if (polls > 100) throw new Error('the condition was never met');
      await sim.world.time.sleep(500);
    }
  };
  const write = (): Promise<void> => {
    sim.world.brokers.produce();
    return Promise.resolve();
  };
  const operator = new Operator(sim.world, sim.cluster, request, { name: 'bob' });
  context = { admin: simulatedAdmin(operator), broker: { host: host?.name ?? '', port: 9092 }, write, until };
});

it.each(ADMIN_CONTRACT)('$name', ({ ask }) => sim.world.time.run(ask(context), LIMIT_MS));
