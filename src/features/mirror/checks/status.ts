// Reads what the mirror checks judge: the roles, and what a failover would lose or repeat now.
import { mapInParallel, sumOf } from '../../../util/collections.js';
import type { MirrorRecord, StateTopic } from '../model/state.js';
import { partitionName } from '../../../model/plan/replicas.js';
import type { Remedy } from '../../../model/check.js';
import {
  missingAccess,
  staleCredentials,
  writableTopics,
  usersWithOtherPassword,
  usersWithUncheckedPassword,
  type StaleCredential,
} from '../model/acls.js';
import { compareTopics, ENDS_ALLOWANCE, type CompareOptions, type TopicComparison } from '../model/compare/compare.js';
import { takeSnapshots, type PartitionSnapshot } from '../model/compare/snapshot.js';
import { conflictRemedy } from '../plan/conflicts.js';
import { isPurgedByStreams } from '../model/configs.js';
import { fenceEpochOf } from '../model/fence.js';
import { checkpointedGroups, examineGroups, groupsOn, readGroups, type GroupPair, type GroupStatus } from '../model/groups.js';
import { measureLag, obstacleOf, saturatedRateOf, stalledPartitions, type PartitionLag } from '../model/lag.js';
import { RECORDS_CONNECTOR } from '../model/names.js';
import { linkedTopicsOf, observePair, planMirror, shortfallsOf, type MirrorPlan } from '../plan/plan.js';
import { copiedOffsets } from '../model/positions.js';
import { currentRecordOf, failoverTargetOf, wantedRecord } from '../model/roles.js';
import {
  activeRecordOf,
  offsetOf,
  partitionsOf,
  type PairMember,
  type MirrorTopic,
  type ObservedMember,
  type Offsets,
  type PartitionFault,
  type Pause,
  type MemberState,
} from '../model/member.js';
import type { HeldTopic } from '../plan/topics.js';
import { toRemedy } from '../../../model/checks/remedy.js';
import { PartialReader } from './partial.js';

export interface MemberStatus {
  readonly name: string;
  readonly file: string;
  readonly record: MirrorRecord | null;
  /** The mirrored topics that an application can write to. */
  readonly writable: readonly string[];
  /** Whether its brokers have denied writes because the peer has taken over. */
  readonly isFenced: boolean;
  /** The names of those that its inventory declares. */
  readonly applications: readonly string[];
}

export interface StatusRequest extends Pick<CompareOptions, 'onProgress'> {
  readonly pause: Pause;
  /** Selects the topics to compare whole. */
  readonly isCompared?: (topic: string) => boolean;
  /** Ends the comparison of records and of group offsets. */
  readonly deadline?: AbortSignal;
}

/** A topic of the record that only the standby has. */
export interface OrphanedTopic {
  readonly name: string;
  /** False if the mirror has never copied it to this cluster, as when an old primary has created it. */
  readonly wasCopied: boolean;
  /** An upper bound: it counts offsets, which transaction markers and aborted records also take. */
  readonly records: number;
}

export interface MirrorFlow {
  /** The unreadable topics that each check lacks. `groups` is by group name. */
  readonly faults: Readonly<Record<'topics' | 'lag' | 'records', readonly PartitionFault[]>> & {
    readonly groups: ReadonlyMap<string, PartitionFault | undefined>;
  };
  /** The topics and groups that were not compared by the deadline. */
  readonly late: Readonly<Record<'topics' | 'groups', readonly string[]>>;
  /** The partitions that the mirror copies only after `provision`. */
  readonly unlinked: ReadonlySet<string>;
  readonly held: readonly HeldTopic[];
  /** The state topics that the mirror copies only after `provision`. */
  readonly newStateTopics: readonly StateTopic[];
  readonly orphans: readonly OrphanedTopic[];
  readonly shortfalls: ReturnType<typeof shortfallsOf>;
  /** On the primary. */
  readonly fetchQuota: MemberState['fetchQuota'];
  /** Null if the mirror's offsets cannot be read. So are `comparisons` and `groups`. */
  readonly lags: readonly PartitionLag[] | null;
  /** The partitions that the mirror does not copy, by name, with the cause if their next record shows it. */
  readonly stalled: ReadonlyMap<string, string | null>;
  /** The bytes per second that the mirror receives, if the network limits it. */
  readonly saturatedRate: number | null;
  /** `fix` is set for a topic that differs. */
  readonly comparisons: readonly (TopicComparison & { readonly fix: Remedy | null })[] | null;
  readonly groups: readonly GroupStatus[] | null;
  /** Groups whose offsets the mirror has copied, and that the primary no longer has. */
  readonly deletedGroups: readonly string[];
  readonly uncopiedGroups: readonly string[];
  readonly access: ReturnType<typeof missingAccess>;
  readonly uncheckedPasswords?: readonly string[];
  readonly staleCredentials?: readonly StaleCredential[];
  /** The users to whom the two inventories supply different passwords. */
  readonly otherPasswords?: readonly string[];
}

export interface MirrorStatus {
  readonly at: number;
  readonly own: MemberStatus;
  /** Or the reason why it cannot be read. */
  readonly peer: MemberStatus | string;
  readonly isRemoved: boolean;
  /** The inventory with which to finish a failover; null if none is unfinished. */
  readonly unfinished: string | null;
  readonly refusals: MirrorPlan['refusals'];
  /** Summaries of the pending steps of `provision`, except for group offsets. */
  readonly pending: readonly string[];
  /** Null unless both clusters were read and agree on their roles. */
  readonly flow: MirrorFlow | null;
}

function memberStatusOf(observed: ObservedMember, peer: PairMember | null): MemberStatus {
  const { member, topics } = observed;
  const record = peer === null ? activeRecordOf(member) : currentRecordOf(member, peer);
  const mirrored = (record?.topics ?? []).map(({ name }) => name).filter((name) => topics.has(name));
  return {
    name: member.name,
    file: member.cluster.file,
    record,
    writable: writableTopics(observed, mirrored),
    isFenced: fenceEpochOf(observed.acls) !== null,
    applications: (member.cluster.applications ?? []).map(({ name }) => name),
  };
}

export async function readMirrorStatus(member: PairMember, peer: PairMember | string, request: StatusRequest): Promise<MirrorStatus> {
  const reader = new PartialReader(request.deadline);
  const pair = await observePair(reader.watch(member), typeof peer === 'string' ? peer : reader.watch(peer));
  const { own, observed, reason } = pair;
  const isRemoved = pair.peer !== null && (member.cluster.mirror ?? pair.peer.cluster.mirror) === undefined;
  const plan = isRemoved ? null : await reader.withoutUnreadable(() => planMirror(pair, reader.isReadable));
  const target =
    pair.peer === null ? null : failoverTargetOf([member, wantedRecord(member, pair.peer)], [pair.peer, wantedRecord(pair.peer, member)]);
  return {
    at: member.now(),
    own: memberStatusOf(own, isRemoved ? null : pair.peer),
    peer: observed === null ? reason : memberStatusOf(observed, isRemoved ? null : member),
    isRemoved,
    unfinished: target?.cluster.file ?? null,
    refusals: plan?.refusals ?? [],
    pending: [...(plan?.block ?? []), ...(plan?.rest ?? [])].map((one) => `on ${one.member.name}, ${one.summary}`),
    flow:
      plan?.pair === undefined || plan.pair.standby.member.record()?.role === 'primary' ? null : await readFlow(plan.pair, reader, request),
  };
}

type Planned = NonNullable<MirrorPlan['pair']>;

const UNMEASURED = {
  lags: null,
  stalled: new Map<string, null>(),
  unlinked: new Set<string>(),
  saturatedRate: null,
  comparisons: null,
  groups: null,
  late: { topics: [], groups: [] },
};
const UNKNOWN_REMEDY = toRemedy('Keep both copies, and try again with --compare TOPIC to learn which has the newer records.');

async function readFlow(pair: Planned, reader: PartialReader, request: StatusRequest): Promise<MirrorFlow> {
  const { primary, standby, topics } = pair;
  const linked = linkedTopicsOf(pair);
  const isReadable = pair.hasOffsets || (standby.connectors !== null && linked.length === 0);
  const groups = await readGroups(pair, topics.mirrored);
  const [names, groupNames] = [topics.mirrored.map(({ name }) => name), groups.source.map(({ name }) => name)];
  const common = {
    held: topics.held,
    newStateTopics: pair.newStateTopics,
    fetchQuota: primary.fetchQuota,
    orphans: await reader.withoutUnreadable(() => readOrphans(pair, reader)),
    shortfalls: shortfallsOf(topics.mirrored, standby),
    deletedGroups: pair.hasOffsets ? await readDeletedGroups(pair, groups, linked) : [],
    uncopiedGroups: groups.uncopied,
    access: missingAccess(primary, standby, names, groupNames),
    staleCredentials: staleCredentials(primary, standby, await standby.member.rejectedPasswords()),
    uncheckedPasswords: usersWithUncheckedPassword(standby),
    otherPasswords: usersWithOtherPassword(primary, standby),
  };
  const faults = { topics: reader.faults(), lag: [], records: reader.faults(), groups: new Map<string, PartitionFault>() };
  if (!isReadable) return { ...common, ...UNMEASURED, faults };
  const readable = (): readonly MirrorTopic[] => linked.filter(({ name }) => reader.isReadable(name));
  const taken = await reader.withoutUnreadable(() => takeSnapshots(pair, partitionsOf(readable()), request.pause));
  const snapshots = (): readonly PartitionSnapshot[] => taken.filter(({ topic }) => reader.isReadable(topic));
  // The lag comes first, because the comparisons can take all of a slow network.
  const measured = await reader.withoutUnreadable(() => readLags(pair, readable(), reader, request.pause));
  const lag = reader.faults();
  const statuses = await reader.inTime(() => reader.withoutUnreadable(() => examineGroups(pair, groups, snapshots())));
  const byTopic = new Map(reader.faults().map((one) => [one.topic, one]));
  const ofGroups = new Map(
    groups.source.map(({ name, partitions }) => [name, partitions.flatMap(({ topic }) => byTopic.get(topic) ?? [])[0]]),
  );
  const compared = await compareTopics(pair, readable(), snapshots(), {
    // One of the clusters is probably read over the same network, and the checks have a deadline.
    allowance: Math.min(ENDS_ALLOWANCE, measured.saturatedRate ?? Infinity),
    readsWhole: request.isCompared ?? (() => false),
    attempt: reader.attempt,
    ...(request.onProgress && { onProgress: request.onProgress }),
  });
  const comparisons = await mapInParallel(compared, 2, async (one) => ({
    ...one,
    fix: one.difference && ((await reader.attempt(() => conflictRemedy(one.name, pair, false))) ?? UNKNOWN_REMEDY),
  }));
  const done = new Set(compared.map(({ name }) => name));
  const late = { topics: readable().flatMap(({ name }) => (done.has(name) ? [] : name)), groups: statuses === null ? groupNames : [] };
  const all = { ...faults, lag, groups: ofGroups, records: reader.faults() };
  return { ...common, ...measured, comparisons, groups: statuses ?? [], late, faults: all };
}

type Lags = Pick<MirrorFlow, 'lags' | 'stalled' | 'unlinked' | 'saturatedRate'>;

async function readLags(pair: Planned, linked: readonly MirrorTopic[], { isReadable }: PartialReader, pause: Pause): Promise<Lags> {
  const { primary, standby, topics } = pair;
  const isRunning = standby.connectors?.find(({ name }) => name === RECORDS_CONNECTOR)?.state === 'RUNNING';
  const partitions = partitionsOf(topics.mirrored).filter(({ topic }) => isReadable(topic));
  const ends = await primary.member.offsets(partitions, 'end');
  const stored: Offsets = linked.length === 0 ? new Map() : await copiedOffsets(standby.member);
  // Since 0.7.0, a partition has no position only if it was linked at offset 0.
  const startsAtZero = new Set(standby.member.record()?.topics.flatMap(({ name, link }) => (link?.logStarts === undefined ? [] : [name])));
  const copied = new Map(
    partitionsOf(linked).flatMap((one) => {
      const offset = stored.get(partitionName(one)) ?? (startsAtZero.has(one.topic) ? 0 : null);
      return offset === null ? [] : [[partitionName(one), offset] as const];
    }),
  );
  const measured = await measureLag(primary.member, partitions, ends, copied);
  // Kafka Streams purges only what it has processed, so the standby does not need those records.
  const purged = new Set(topics.mirrored.filter(isPurgedByStreams).map(({ name }) => name));
  const lags = measured.map((one) => (purged.has(one.topic) ? { ...one, deleted: 0 } : one));
  const isLinked = new Set(partitionsOf(linked).map(partitionName));
  const behind = lags.filter((one) => one.next !== null && isLinked.has(partitionName(one)));
  const stalled = isRunning ? await stalledPartitions(standby, topics.mirrored, behind, pause) : behind;
  return {
    lags,
    stalled: new Map(stalled.map((one) => [partitionName(one), obstacleOf(one, standby, topics.mirrored)])),
    unlinked: new Set(partitions.map(partitionName).filter((name) => !isLinked.has(name))),
    saturatedRate: lags.some(({ next }) => next !== null) ? await saturatedRateOf(standby.member) : null,
  };
}

async function readOrphans({ primary, standby }: Planned, { isReadable }: PartialReader): Promise<readonly OrphanedTopic[]> {
  const orphans = (standby.member.record()?.topics ?? []).flatMap(({ name, link }) => {
    const topic = standby.topics.get(name);
    return topic === undefined || primary.topics.has(name) || !isReadable(name) ? [] : [{ ...topic, wasCopied: link !== null }];
  });
  const [first, end] = await Promise.all([
    standby.member.offsets(partitionsOf(orphans), 'first'),
    standby.member.offsets(partitionsOf(orphans), 'end'),
  ]);
  return orphans.map((one) => ({
    name: one.name,
    wasCopied: one.wasCopied,
    records: sumOf(partitionsOf([one]), (partition) => offsetOf(end, partition) - offsetOf(first, partition)),
  }));
}

/** A group that was never checkpointed, or has members, may be a consumer of the standby itself. */
async function readDeletedGroups(
  { standby }: Planned,
  { source, copies }: GroupPair,
  linked: readonly MirrorTopic[],
): Promise<readonly string[]> {
  const known = new Map(source.map(({ name, partitions }) => [name, new Set(partitions.map(({ topic }) => topic))]));
  const kept = groupsOn(copies, linked, standby).filter(
    ({ name, members, partitions }) => (members ?? []).length === 0 && partitions.some(({ topic }) => known.get(name)?.has(topic) !== true),
  );
  const checkpointed = kept.length === 0 ? new Set() : await checkpointedGroups(standby);
  return kept.filter(({ name, type }) => type === 'share' || checkpointed.has(name)).map(({ name }) => name);
}
