// The user confirms "groups reset" or "groups delete" after 15 minutes. A consumer that became active in the meantime must be detected, and
// its offsets left unchanged.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadGroupChangeContext, type GroupChangeContext } from '../../src/flows/groups/change-context.js';
import { runGroupDelete } from '../../src/flows/groups/delete.js';
import { runGroupReset } from '../../src/flows/groups/reset.js';
import type { FlowOptions } from '../../src/run/options.js';
import type { Run } from '../../src/run/run.js';
import type { KafkaAdmin } from '../../src/model/kafka-admin.js';
import { simulatedAdmin } from './admin.js';
import { runToEnd, LIMIT_MS } from './postconditions.js';
import { Simulation } from './simulation.js';
import { Operator } from './operator.js';
import { simulatedRun } from './simulated-run.js';
import { requested } from './commands.js';

const GROUP = 'billing';
const TOPIC = 'user-behavior-topic';
const PROMPT_DELAY_MS = 900_000;

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers());

/** @param commitsAgain whether a consumer commits again while the prompt is open */
async function confirmLate(commitsAgain: boolean, work: (context: GroupChangeContext, options: FlowOptions) => Promise<unknown>) {
  const sim = new Simulation('three', 3);
  await sim.begin();
  const request = requested('provision');
  await runToEnd(sim.world, sim.attempt(request, 'alice'));
  const operator = new Operator(sim.world, sim.cluster, request, { name: 'bob' });
  let committedAt = Date.now() - 86_400_000;
  const admin = simulatedAdmin(operator);
  /** Modern consumers do not register anywhere that Kafka 0.8 can see, so only their commits reveal them. */
  const groups: KafkaAdmin['groups'] = async () => {
    const read = await admin.groups('all');
    const dated = read.groups.map((group) => ({
      name: group.name,
      members: null,
      partitions: group.partitions.map((place) => ({ ...place, storage: 'kafka' as const, committedAt })),
    }));
    return { ...read, groups: dated };
  };
  const run: Run = simulatedRun(operator);
  const watched = { ...run, dependencies: { ...run.dependencies, createAdmin: () => ({ ...admin, groups }) } };
  const confirm = (): Promise<boolean> => {
    vi.setSystemTime(Date.now() + PROMPT_DELAY_MS);
    if (commitsAgain) committedAt = Date.now() - 1000;
    return Promise.resolve(true);
  };
  const options = { ...run.options, questions: { ...run.options.questions, interactive: true, confirm } };
  const all = async (): Promise<unknown> => {
    await admin.commitOffsets({ name: GROUP, members: null, partitions: [] }, [{ topic: TOPIC, partition: 0, offset: 2 }]);
    return work(await loadGroupChangeContext(watched, GROUP), options);
  };
  const ended = await sim.world.time.run(
    all().then(
      () => 'done',
      (error: unknown) => (error instanceof Error ? error.message : String(error)),
    ),
    LIMIT_MS,
  );
  return { ended, offset: sim.world.groups.get(GROUP)?.get(`${TOPIC}/0`)?.offset ?? null };
}

const reset = (context: GroupChangeContext, options: FlowOptions) =>
  runGroupReset(
    context,
    { kind: 'first' },
    { ...options, group: GROUP, topic: TOPIC, to: 'earliest', partitions: [], planOnly: false, textOf: () => '' },
  );
const remove = (context: GroupChangeContext, options: FlowOptions) => runGroupDelete(context, { ...options, group: GROUP, topic: null });

it.each([
  { verb: 'groups reset', work: reset, after: 0 },
  { verb: 'groups delete', work: remove, after: null },
])('$verb is refused only if a consumer committed while the prompt was open', async ({ work, after }) => {
  const refused = await confirmLate(true, work);
  expect(refused.ended).toContain(`committed offsets for group ${GROUP} 1 s ago. Nothing was changed.`);
  expect(refused.offset).toBe(2);
  expect(await confirmLate(false, work)).toEqual({ ended: 'done', offset: after });
});
