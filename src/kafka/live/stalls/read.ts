// Reads consumer groups together with their stalls. Each step examines only the partitions that the cheaper one before it left in doubt.
import { isDeepStrictEqual } from 'node:util';
import { errorReasonOf } from '../../../errors/app-error.js';
import type { FactsByHost } from '../../../model/facts.js';
import { featureResourcesOf } from '../../../model/feature-resources.js';
import type { GroupSelection } from '../../../model/kafka-admin.js';
import type { ClusterMetadata, ConsumerGroup, GroupPartitionOffsets } from '../../../model/observed.js';
import type { OffsetSamples } from '../../../model/offset-samples.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { CONSOLE_GROUP_PATTERN, lagExcludingMarkers } from '../../../model/queries/consumer-lag.js';
import { hasMembers } from '../../../model/queries/group-activity.js';
import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { hotListJobGroupId } from '../../../model/queries/jobs.js';
import { LOOP_REJOINS, stallLimitsOf } from '../../../model/queries/stalls.js';
import { componentUsers } from '../../../model/queries/users.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { PartitionStall } from '../../../model/stalls.js';
import { mapInParallel } from '../../../util/collections.js';
import { kafkaGenerationOf } from '../../generations.js';
import {
  readLogOffsets,
  markMarkerLag,
  readGroupsWithLogOffsets,
  withoutOffset,
  type GroupReader,
  type GroupsWithOffsets,
} from '../consumer-groups.js';
import { diagnoseGroup, type DiagnosisContext } from './diagnose.js';
import { HISTORY_MS, readGroupHistories, type GroupHistory } from './history.js';
import { readLagObservations, saveLagObservations, type LagObservation } from './observations.js';
import { traceProgress } from './progress.js';
import { findUnreadPartitions } from './unread-partitions.js';

export interface StallInputs {
  readonly admin: GroupReader;
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly metadata: ClusterMetadata;
  /** Current time by the hosts' clocks, in epoch ms. */
  readonly now: number;
  /** Called at most once, and only if a partition stands still. */
  readonly readSamples: () => Promise<OffsetSamples>;
  /** Where observations are kept between runs; undefined keeps none. */
  readonly stateDir: string | undefined;
}

const PARALLEL_GROUPS = 4;
const CLOCK_SKEW_MS = 60_000;

/** As `readGroupsWithOffsets`, with `stalls` set on the groups that have any. */
export async function readGroupsWithStalls(inputs: StallInputs, which: GroupSelection): Promise<GroupsWithOffsets> {
  const { admin, metadata, resolved } = inputs;
  const read = await readGroupsWithLogOffsets(admin, metadata, which, inputs);
  const [{ groups, missing }, isInDoubt] = await Promise.all([markMarkerLag(admin, read), screenByRecordAge(read.groups, inputs)]);
  const suspects = judgedGroups(groups, resolved).flatMap((group) => {
    const partitions = group.partitions.filter((entry) => mayHaveLag(entry) && isInDoubt(entry, group));
    // Between two rounds of a loop, a group that has never committed has no partitions at all.
    return partitions.length > 0 || group.partitions.length === 0 ? [{ ...group, partitions }] : [];
  });
  const context = diagnosisContextOf(inputs);
  const [found, unread] = await Promise.all([
    findStalls(suspects, inputs, context),
    mapInParallel(groups, PARALLEL_GROUPS, (group) => findUnreadPartitions(group, inputs, context)),
  ]);
  return {
    missing,
    groups: groups.map((group, i) => {
      const stalls = [...(found.get(group.name) ?? []), ...(unread[i] ?? [])];
      return stalls.length === 0 ? group : { ...group, stalls };
    }),
  };
}

/** The calculators' group only elects a leader, a sink may keep its offsets elsewhere, and the mirror commits for a standby's groups. */
function judgedGroups(groups: readonly ConsumerGroup[], resolved: ResolvedCluster): readonly ConsumerGroup[] {
  const sinks = new Set(componentUsers(resolved).flatMap(({ ownedGroups = [] }) => ownedGroups));
  const mirrored = new Set(featureResourcesOf(resolved).unconsumedTopics);
  return groups.filter((group) => {
    const { name, protocol, partitions } = group;
    if (protocol !== undefined || CONSOLE_GROUP_PATTERN.test(name) || name.startsWith(hotListJobGroupId(resolved.cluster))) return false;
    return sinks.has(name) ? hasCommitted(group) : hasMembers(group) || !partitions.some(({ topic }) => mirrored.has(topic));
  });
}

const hasCommitted = ({ partitions }: ConsumerGroup): boolean => partitions.some(({ committed }) => committed !== null);
const hasRecords = ({ earliest, latest, reason }: GroupPartitionOffsets): boolean => reason === '' && (latest ?? 0) > (earliest ?? 0);
const mayHaveLag = (entry: GroupPartitionOffsets): boolean =>
  entry.committed === null ? entry.owner !== null && hasRecords(entry) : (lagExcludingMarkers(entry) ?? 0) > 0;

/** Clears the partitions of healthy groups by record timestamps: those with only new unread records, and idle ones without an offset. */
async function screenByRecordAge(
  groups: readonly ConsumerGroup[],
  { admin, resolved: { cluster }, now }: StallInputs,
): Promise<(entry: GroupPartitionOffsets, group: ConsumerGroup) => boolean> {
  if (!kafkaGenerationOf(cluster.software.kafka.version).supports.headersAndTimestamps) return () => true;
  const lagging = groups.flatMap(({ partitions }) => partitions).filter(mayHaveLag);
  const offsetsAgo = async (ms: number, isWanted: (entry: GroupPartitionOffsets) => boolean): Promise<ReadonlyMap<string, number>> => {
    const distinct = new Map(lagging.filter(isWanted).map((entry) => [partitionName(entry), entry]));
    const found = distinct.size === 0 ? [] : await admin.offsetsForTime([...distinct.values()], Math.round(now - ms));
    return new Map([...found].flatMap(([name, read]) => (read.ok ? [[name, read.value.latest] as const] : [])));
  };
  const [fresh, future, recent] = await Promise.all([
    offsetsAgo(stallLimitsOf(cluster, now).suspectMs, ({ committed }) => committed !== null),
    offsetsAgo(-CLOCK_SKEW_MS, ({ committed }) => committed !== null),
    offsetsAgo(HISTORY_MS, ({ committed }) => committed === null),
  ]);
  return (entry, group) => {
    const name = partitionName(entry);
    if (entry.committed === null) return !hasCommitted(group) || (recent.get(name) ?? 0) < (entry.latest ?? 0);
    // A timestamp in the future makes every later record look new.
    return entry.committed < (fresh.get(name) ?? Infinity) || (future.get(name) ?? Infinity) <= entry.committed;
  };
}

/** Share groups commit to another topic. Without a group type, __consumer_offsets has only commits. */
const hasHistory = ({ type, partitions }: ConsumerGroup): boolean =>
  type === undefined ? partitions.some(({ storage }) => storage === KAFKA_COMPONENT) : type !== 'share';

function diagnosisContextOf({ admin, resolved: { cluster }, now, readSamples }: StallInputs): DiagnosisContext {
  let samples: Promise<OffsetSamples> | undefined;
  return { ...stallLimitsOf(cluster, now), admin, thresholds: cluster.thresholds, samples: () => (samples ??= readSamples()) };
}

async function findStalls(
  suspects: readonly ConsumerGroup[],
  inputs: StallInputs,
  context: DiagnosisContext,
): Promise<ReadonlyMap<string, readonly PartitionStall[]>> {
  const { admin, metadata, now, stateDir } = inputs;
  const [histories, earlier] = await Promise.all([
    readGroupHistories(admin, metadata, suspects.filter(hasHistory), now),
    stateDir === undefined ? new Map<string, LagObservation>() : readLagObservations(stateDir),
  ]);
  const observations = new Map<string, LagObservation>();
  const examine = async (group: ConsumerGroup): Promise<readonly PartitionStall[]> => {
    const read = histories.get(group.name);
    if (read?.ok === false) throw new Error(read.reason);
    const history = read?.value ?? null;
    const partitions = group.partitions.length > 0 ? group.partitions : await subscribedPartitions(history, inputs);
    const lagging = traceProgress({ ...group, partitions }, history, earlier, now);
    const stalls = await diagnoseGroup(lagging, context);
    const blocked = new Set(stalls.filter(({ cause }) => cause.kind === 'transaction').map(partitionName));
    for (const entry of lagging)
      observations.set(entry.key, blocked.has(partitionName(entry)) ? { ...entry.observation, blockedAt: now } : entry.observation);
    return stalls;
  };
  const found = await mapInParallel(suspects, PARALLEL_GROUPS, async (group) => {
    const stalls = await examine(group).catch((error: unknown) => undecided(group, errorReasonOf(error), now));
    return [group.name, stalls] as const;
  });
  if (stateDir !== undefined && !isDeepStrictEqual(observations, earlier)) await saveLagObservations(stateDir, observations);
  return new Map(found);
}

/** A partition without a consumer is reported as such, whatever its history. */
const undecided = ({ partitions }: ConsumerGroup, reason: string, since: number): readonly PartitionStall[] =>
  partitions
    .filter(({ owner }) => owner !== null)
    .map(({ topic, partition, committed }) => ({ topic, partition, offset: committed ?? 0, since, cause: { kind: 'unknown', reason } }));

async function subscribedPartitions(history: GroupHistory | null, inputs: StallInputs): Promise<readonly GroupPartitionOffsets[]> {
  if (history === null || history.rejoins.length < LOOP_REJOINS) return [];
  const entries = inputs.metadata.topics
    .filter(({ name }) => history.lastMember?.topics.includes(name))
    .flatMap(({ name, partitions }) => partitions.map(({ partition }) => withoutOffset({ topic: name, partition })));
  return entries.map(await readLogOffsets(inputs.admin, entries)).filter(hasRecords);
}
