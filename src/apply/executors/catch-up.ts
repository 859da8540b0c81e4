// Waits until all replicas of a broker are in sync. Changes nothing.
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { largestReplicaBytes, readReplicaBytes } from '../../kafka/live.js';
import { registeredBrokerIds, activePartitions } from '../../model/queries/topics.js';
import { AppError } from '../../errors/app-error.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { waitUntil, pendingOnError } from '../wait.js';
import { sequentialExecutor, type ClusterActionContext, type ExecutorResult } from './executor.js';
import { sumOf } from '../../util/collections.js';

const CATCH_UP_MS = 7 * 86_400_000;
/** Replication counts as stalled after this long without progress. */
const STALL_MS = 600_000;

export const replicaCatchUpExecutor = sequentialExecutor<'catch-up'>((action, { cluster }) => waitForCatchUp(action, cluster));

async function waitForCatchUp(
  { host, broker, failsIfStalled, only }: ActionOfKind<'catch-up'>,
  context: ClusterActionContext,
): Promise<ExecutorResult> {
  const { admin, resolved, live, sink, clock } = context;
  const progress = { mark: '', seen: '', since: clock.now(), isStalled: false };
  const poll = pendingOnError(async () => {
    const { assigned, lagging } = replicasOf(broker, await admin.metadata(), only);
    if (lagging.length === 0) {
      // Replica sizes are only informational, so a failure to read them must not prolong the wait.
      const sizes = (await readReplicaBytes(resolved, live).catch(() => undefined))?.get(host);
      const size = sizes === undefined ? '' : `, ${megabytes(totalBytes(assigned, sizes))} MB`;
      return { done: true, detail: `all ${assigned.length} replicas are in sync${size}` };
    }
    const sizes = await readReplicaBytes(resolved, live);
    const [copied, all] = [totalBytes(assigned, sizes.get(host)), totalBytes(assigned, largestReplicaBytes(sizes))];
    sink({ kind: 'bytes', host, what: `the replicas of ${KAFKA_COMPONENT} ${broker}`, sent: Math.min(copied, all), total: all });
    const detail = `${lagging.length} of ${assigned.length} replicas are catching up, ${megabytes(copied)} of ${megabytes(all)} MB copied`;
    const mark = [lagging.length, assigned.length, megabytes(copied), megabytes(all)].join();
    if (mark !== progress.mark) Object.assign(progress, { mark, seen: detail, since: clock.now() });
    progress.isStalled = clock.now() - progress.since > STALL_MS;
    return { done: false, giveUp: progress.isStalled, detail };
  });
  await waitUntil({
    ...context,
    waitsFor: `the replicas on ${host} to catch up`,
    deadlineMs: CATCH_UP_MS,
    todo: ['Replication continues in the background. Check its progress with "fams-ops verify --only kafka.isr".'],
    poll,
  });
  if (progress.isStalled && failsIfStalled)
    throw new AppError('GATE_TIMEOUT', `The replicas on ${host} have stopped catching up: ${progress.seen}.`, {
      where: { host },
      todo: [`Check "fams-ops logs kafka --limit ${host}", and the host's disk and firewall.`],
    });
  return { result: 'changed' };
}

/** Partitions assigned to the broker, and those where it is not in the ISR. Skips leaderless ones: there is no source to copy. */
function replicasOf(
  id: number,
  metadata: ClusterMetadata,
  only?: string,
): { readonly assigned: readonly string[]; readonly lagging: readonly string[] } {
  const registered = registeredBrokerIds(metadata);
  const all = activePartitions(metadata)
    .filter((partition) => only === undefined || partitionName(partition) === only)
    .filter(({ replicas, isr }) => replicas.includes(id) && isr.some((other) => registered.has(other)));
  return { assigned: all.map(partitionName), lagging: all.filter(({ isr }) => !isr.includes(id)).map(partitionName) };
}

const totalBytes = (names: readonly string[], sizes: ReadonlyMap<string, number> = new Map()): number =>
  sumOf(names, (name) => sizes.get(name) ?? 0);

const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(bytes < 1e7 ? 1 : 0);
