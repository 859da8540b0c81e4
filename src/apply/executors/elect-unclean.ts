// Runs unclean leader elections: out-of-sync replicas take over from lost brokers.
import { indexByName, registeredBrokerIds } from '../../model/queries/topics.js';
import { AppError } from '../../errors/app-error.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import type { TopicState } from '../../model/observed.js';
import type { UncleanElection } from '../../model/plan/replicas.js';
import { waitUntil, pendingOnError } from '../wait.js';
import { sequentialExecutor, type ClusterActionContext, type ExecutorResult } from './executor.js';

const ELECTION_MS = 120_000;

export const electUncleanExecutor = sequentialExecutor<'succeed'>((action, { cluster }) => elect(action, cluster));

async function elect({ elections }: ActionOfKind<'succeed'>, { admin, ...context }: ClusterActionContext): Promise<ExecutorResult> {
  const before = await admin.metadata();
  const alive = elections.flatMap(({ lost }) => lost).find((id) => registeredBrokerIds(before).has(id));
  if (alive !== undefined)
    throw new AppError('DATA_REFUSED', `Broker ${alive} is back online, so no unclean leader election is needed. Nothing was changed.`, {
      todo: ['Run the same command again to plan from the current replica assignment.'],
    });
  const changed = await admin.electUnclean(elections);
  await waitUntil({
    ...context,
    waitsFor: 'the new leaders to be elected',
    deadlineMs: ELECTION_MS,
    todo: ['Run the same command again.'],
    poll: pendingOnError(async () => {
      const metadata = await admin.metadata();
      const topics = indexByName(metadata.topics);
      const elected = elections.filter((election) => hasLeader(election, topics, registeredBrokerIds(metadata))).length;
      const left = elections.length - elected;
      return { done: left === 0, left, detail: `${elected} of ${elections.length} partitions have a leader` };
    }),
  });
  return { result: changed ? 'changed' : 'ok' };
}

/** A topic that was deleted in the meantime needs no leader. */
function hasLeader(election: UncleanElection, topics: ReadonlyMap<string, TopicState>, registered: ReadonlySet<number>): boolean {
  const state = topics.get(election.topic)?.partitions.find(({ partition }) => partition === election.partition);
  return state === undefined || registered.has(state.leader);
}
