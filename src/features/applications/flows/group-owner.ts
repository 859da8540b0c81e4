// The applications' part in changing a consumer group: the position in a query's checkpoint, and the state of a removed program.
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { AppError } from '../../../errors/app-error.js';
import type { FindGroupOwner, FindKeptState, GroupOwnerContext, OwnedReset } from '../../../flows/groups/owner.js';
import type { ObservedGroup } from '../../../flows/groups/summary.js';
import { readGroupsWithOffsets } from '../../../kafka/live.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import type { ClusterIds } from '../../../model/record-log.js';
import { groupBy } from '../../../util/collections.js';
import { readStamp } from '../live/checkpoint/read.js';
import { applicationPathsOf } from '../model/paths.js';
import { applicationsOf } from '../model/settings.js';
import { afterMoves } from '../model/changes.js';
import { pendingChangesOf, type ApplicationCheckpoint, type StoredCheckpoint } from '../model/checkpoint.js';
import { isInReach } from '../model/places.js';
import { offsetsIn, type StoredQuery } from '../model/queries.js';
import { checkpointRemedy } from '../model/remedies.js';
import { planPosition, type PartitionReset } from '../plan/position.js';
import { checkpointsOf, isStandby } from './checkpoints.js';

const cannotMove = (name: string, reason: string, todo: string): AppError =>
  new AppError('NOT_READY', `Cannot move application ${name}: ${reason}. Nothing was changed.`, { todo: [todo] });

export const findApplicationOfGroup: FindGroupOwner = async (name, context) => {
  const application = checkpointsOf(context).find((one) => one.name === name && one.mayHaveQueries);
  if (application === undefined) return null;
  const stored = await application.current.read();
  if (stored.queries.length === 0 && !(await hasLauncherOffsets(name, context))) return null;
  if (isStandby(context)) throw cannotMove(name, 'a standby runs no applications', 'Run the command on the primary.');
  if (stored.install === null && stored.isOfEarlierLauncher)
    throw cannotMove(
      name,
      'this release has not started it on its host yet',
      `Run "fams-ops launch", even if that fails, and "fams-ops stop ${name}" first.`,
    );
  if (stored.queries.length === 0)
    throw cannotMove(name, 'its position is in its checkpoint, which is missing', checkpointRemedy(name, { problem: 'missing' }).fix);
  const ids = await context.admin.log.ids();
  const group = await groupOf(name, afterMoves(stored), ids, context);
  return { application: name, group, plan: (...reset) => planReset({ application, stored, ids, group }, ...reset) };
};

/** The facts lack an application that is neither declared nor installed, so its stamp is read from the hosts. */
export const findRemovedApplicationState: FindKeptState = async (name, context) => {
  const { resolved, facts, live } = context;
  const { cluster } = resolved;
  if (!/^[\w-]{1,100}$/.test(name) || applicationsOf(cluster).some((one) => one.name === name)) return null;
  const hosts = cluster.hosts.filter((host) => facts.has(host.name));
  const stamps = await Promise.all(
    hosts.map((host) =>
      readStamp({ session: live.session(host.name), signal: live.signal }, applicationPathsOf(name, cluster, host).stamp),
    ),
  );
  const host = hosts[stamps.findIndex((stamp) => stamp !== null && stamp.start !== 'fresh')];
  return host === undefined || (await hasLauncherOffsets(name, context)) ? null : host.name;
};

/** Otherwise a consumer in the program uses the group. See QueryRecords.java. */
export const hasLauncherOffsets = async (name: string, { admin }: Pick<GroupOwnerContext, 'admin'>): Promise<boolean> =>
  (await admin.groups()).groups.some(
    (group) => group.name === name && group.partitions.some(({ metadata }) => metadata?.startsWith('fams-ops:') === true),
  );

/** Kafka's own group may be a batch behind, and loses its offsets with a topic. */
async function groupOf(
  name: string,
  queries: readonly StoredQuery[],
  ids: ClusterIds,
  { admin, metadata }: GroupOwnerContext,
): Promise<ObservedGroup> {
  const valid = queries.flatMap(({ positions, topicIds }) =>
    offsetsIn(positions).filter(({ topic }) => topicIds[topic] === ids.topics.get(topic)),
  );
  const byPartition = groupBy(valid, partitionName);
  const partitions = metadata.topics
    .filter((topic) => queries.some(({ topicIds }) => Object.hasOwn(topicIds, topic.name)))
    .flatMap((topic) => topic.partitions.map(({ partition }) => ({ topic: topic.name, partition })))
    .map((one) => {
      const offsets = byPartition.get(partitionName(one))?.map(({ offset }) => offset);
      return {
        ...one,
        committed: offsets === undefined ? null : Math.min(...offsets),
        owner: null,
        committedAt: null,
        storage: KAFKA_COMPONENT,
        reason: '',
      };
    });
  const listed = { groups: [{ name, members: null, partitions }], missing: [] };
  const { groups } = await readGroupsWithOffsets({ ...admin, groups: () => Promise.resolve(listed) }, metadata, 'all');
  return groups[0] ?? { name, members: null, partitions: [], left: [] };
}

interface Subject {
  readonly application: ApplicationCheckpoint;
  readonly stored: StoredCheckpoint;
  readonly ids: ClusterIds;
  readonly group: ObservedGroup;
}

function planReset(
  { application: { name, isWorking, current }, stored, ids, group }: Subject,
  topic: string,
  resets: readonly PartitionReset[],
  isPlanOnly: boolean,
): OwnedReset {
  const stop = `Run "fams-ops stop ${name}" first.`;
  if (isWorking && !isPlanOnly)
    throw new AppError('RISK_REFUSED', `Application ${name} is running or restarting. Nothing was changed.`, { todo: [stop] });
  const topicId = ids.topics.get(topic) ?? '';
  const queries = afterMoves(stored).filter(({ topicIds }) => Object.hasOwn(topicIds, topic));
  const foreign = queries.find(({ location }) => !isInReach(location, current.location));
  if (foreign !== undefined)
    throw cannotMove(
      name,
      `${foreign.location} is outside spark.storage`,
      'Copy that checkpoint to FAMS_OPS_CHECKPOINT, and have the query use it there.',
    );
  if (
    queries.some(({ topicIds }) => topicIds[topic] !== topicId) &&
    resets.length < group.partitions.filter((one) => one.topic === topic).length
  )
    throw new AppError(
      'USAGE',
      `Application ${name} has the offsets of an earlier topic named ${topic}, so it needs a position in every partition.`,
      { todo: ['Omit --partition.'] },
    );
  const { moves, warnings } = planPosition(queries, topic, topicId, resets);
  const outdated = 'Its checkpoint is outdated. It continues from that state, and repeats the output that it has written elsewhere since.';
  return {
    warnings: [...(isWorking ? [stop] : []), ...(stored.isOutdated ? [outdated] : []), ...warnings],
    // The form of the launcher's commits, without a batch that a checkpoint could be older than.
    metadata: 'fams-ops:reset:-1',
    apply: async () => {
      if (!isDeepStrictEqual(await current.read(), stored))
        throw cannotMove(name, 'its checkpoint has changed since the plan was shown', stop);
      const chosen = await current.chosen();
      // A copy from S3 may be at a later batch than its description.
      const added = moves.map((move) => ({ ...move, ...(stored.install && { batchId: undefined }), id: randomUUID(), chosen }));
      await current.request(ids.cluster ?? '', [...pendingChangesOf(stored), ...added]);
    },
  };
}
