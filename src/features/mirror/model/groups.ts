// Compares where each group would continue on the standby with where it is on the primary, by the records at both offsets.
import { isCompacted } from '../../../model/queries/topics.js';
import { groupBy, mapInParallel, sumOf } from '../../../util/collections.js';
import type { Cluster } from '../../../model/cluster.js';
import type { ConsumerGroupType } from '../../../model/groups.js';
import type { GroupWithOffsets } from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { BackwardLog, readForward, survivingRecordsIn } from './compare/reader.js';
import type { PartitionSnapshot } from './compare/snapshot.js';
import { CHECKPOINTS_CONNECTOR, isThrowawayGroup } from './names.js';
import { PARALLEL_PARTITIONS, type MirrorTopic, type ObservedMember, type Pair, type RecordDigest } from './member.js';

/** The groups that have offsets in these topics, with only those offsets. A sink of the standby keeps its own position. */
export function groupsOn(
  groups: readonly GroupWithOffsets[],
  topics: readonly Pick<MirrorTopic, 'name'>[],
  standby: Pick<ObservedMember, 'sinkGroups'>,
): readonly GroupWithOffsets[] {
  const names = new Set(topics.map(({ name }) => name));
  return groups
    .filter(({ name }) => !standby.sinkGroups.includes(name))
    .map((group) => ({ ...group, partitions: group.partitions.filter(({ topic, committed }) => committed !== null && names.has(topic)) }))
    .filter(({ partitions }) => partitions.length > 0);
}

/** MirrorMaker 2 translates the offsets of consumer groups only. */
export const hasCheckpoints = (type: ConsumerGroupType | undefined): boolean => type !== 'share' && type !== 'streams';

/** The groups whose offsets the mirror has translated at some time. The checkpoint connector has a source offset for each. */
export async function checkpointedGroups({ member, connectors }: ObservedMember): Promise<ReadonlySet<unknown>> {
  const exists = connectors?.some(({ name }) => name === CHECKPOINTS_CONNECTOR) === true;
  return new Set((exists ? await member.connect.offsets(CHECKPOINTS_CONNECTOR) : []).map(({ partition }) => partition?.['group']));
}

export interface GroupPair {
  readonly source: readonly GroupWithOffsets[];
  readonly copies: readonly GroupWithOffsets[];
  /** The groups of the primary that are left out of `source`, because MirrorMaker 2 does not copy their offsets. */
  readonly uncopied: readonly string[];
}

/** The standby comes first, so that a group that moves on meanwhile does not seem to be ahead there. */
export async function readGroups({ primary, standby }: Pair, topics: readonly MirrorTopic[]): Promise<GroupPair> {
  const copies = await standby.member.groups();
  const all = groupsOn(await primary.member.groups(), topics, standby);
  return {
    source: all.filter(({ name }) => !isThrowawayGroup(name)),
    copies,
    uncopied: all.map(({ name }) => name).filter(isThrowawayGroup),
  };
}

export interface GroupPosition {
  readonly snapshot: PartitionSnapshot;
  readonly isKeyed: boolean;
  /** The offsets on the primary and on the standby, within their logs. */
  readonly at: number;
  readonly copyAt: number;
}

export interface PositionStatus extends GroupPosition {
  /** Unread records that the group would not get from the standby, although they were copied. */
  readonly skipped: number;
  /** Whether it skips them because its offset is too far on. Otherwise the standby has deleted them. */
  readonly isAhead: boolean;
  readonly reread: number;
  /** By record timestamps, how far the standby's offset is behind. */
  readonly ageMs: number;
}

const unreadOffsets = ({ snapshot, at }: GroupPosition): number => Math.max(0, snapshot.primary.end - at);
const offsetsLeft = ({ snapshot, copyAt }: GroupPosition): number => Math.max(0, snapshot.standby.end - copyAt);

/** Estimates `reread` from offsets, for a position whose records were not read. Transaction markers make it inexact. */
const estimate = (position: GroupPosition): PositionStatus => ({
  ...position,
  skipped: 0,
  isAhead: false,
  reread: Math.max(0, offsetsLeft(position) - unreadOffsets(position) - (position.snapshot.inFlightEnd - position.snapshot.primary.end)),
  ageMs: 0,
});

const POSITION_ALLOWANCE = 256 << 10;

type Window = Awaited<ReturnType<typeof readForward>>;

const indexOf = ({ records }: Window, one: RecordDigest | undefined): number => records.findIndex(({ digest }) => digest === one?.digest);

/** The mirror's markers at most double the offsets. Without that bound, timestamps that are out of order would look like a skip. */
const seemsAhead = (position: GroupPosition, next: RecordDigest | undefined, unread: RecordDigest): boolean =>
  next !== undefined && next.time > unread.time && offsetsLeft(position) < 2 * unreadOffsets(position);

const recordBefore = async ({ snapshot, copyAt }: GroupPosition): Promise<RecordDigest | undefined> =>
  (await new BackwardLog({ ...snapshot.standby, end: copyAt }, snapshot, 0).peek(1))[0];

function skippedRecords(position: GroupPosition, first: RecordDigest, unread: Window, left: Window): number {
  if (indexOf(left, first) >= 0) return 0;
  const passed = indexOf(unread, left.records[0]);
  if (passed >= 0) return passed;
  if (left.isWhole && unread.isWhole) return unread.records.length;
  return left.isWhole || seemsAhead(position, left.records[0], first) ? Math.max(1, unreadOffsets(position) - offsetsLeft(position)) : 0;
}

/** Compaction may have removed any record but the latest of a key, on either cluster. */
async function skippedKeys(position: GroupPosition, first: RecordDigest, unread: Window, left: Window): Promise<number> {
  if (left.isWhole && unread.isWhole) {
    const [latest, offered] = [new Map(unread.records.map((one) => [one.key, one])), new Set(left.records.map(({ key }) => key))];
    const absent = [...latest.values()].filter(({ key, isTombstone }) => !isTombstone && !offered.has(key)).length;
    if (absent > 0) return absent;
  }
  if (indexOf(left, first) >= 0) return 0;
  const before = await recordBefore(position);
  const isFar = !unread.isWhole && indexOf(unread, left.records[0]) < 0 && seemsAhead(position, before, unread.records.at(-1) ?? first);
  return isFar ? Math.max(1, unreadOffsets(position) - offsetsLeft(position)) : indexOf(unread, before) + 1;
}

export async function examinePosition(position: GroupPosition): Promise<PositionStatus> {
  const { snapshot, isKeyed, at, copyAt } = position;
  const [unread, left] = await Promise.all([
    readForward({ ...snapshot.primary, first: at }, snapshot, POSITION_ALLOWANCE),
    readForward({ ...snapshot.standby, first: copyAt }, snapshot, POSITION_ALLOWANCE),
  ]);
  const [first] = unread.records;
  const skipped = first === undefined ? 0 : await (isKeyed ? skippedKeys : skippedRecords)(position, first, unread, left);
  const index =
    first === undefined && left.isWhole && snapshot.inFlightEnd <= Math.max(at, snapshot.primary.end)
      ? left.records.length
      : indexOf(left, first);
  const reread = skipped > 0 ? 0 : index >= 0 ? index : estimate(position).reread;
  const isAhead = skipped > 0 && (await recordBefore(position)) !== undefined;
  if (reread === 0) return { ...position, skipped, isAhead, reread, ageMs: 0 };
  const [last] = await new BackwardLog({ ...snapshot.primary, end: at }, snapshot, 0).peek(1);
  return { ...position, skipped, isAhead, reread, ageMs: Math.max(0, (last?.time ?? 0) - (left.records[0]?.time ?? Infinity)) };
}

export interface GroupStatus {
  readonly name: string;
  readonly type: ConsumerGroupType | undefined;
  readonly isActiveOnStandby: boolean;
  /** The partitions for which the standby has no offset. `copyAt` is the log start. */
  readonly missing: readonly GroupPosition[];
  readonly positions: readonly PositionStatus[];
  /** The partitions with unread records that were not read, so that a skip in them would go unnoticed. */
  readonly unexamined: number;
  /** The group's lag on the primary. */
  readonly lag: number;
  /** The records after its start offsets that a share group has acknowledged. No offset on the standby can leave them out. */
  readonly acknowledged: number;
}

/** In all groups together. A group with more partitions has those examined that are furthest from where they should be. */
const MAX_EXAMINED = 600;

/** The group's offsets on the primary, with those of `copy` on the standby. `copyAt` is null if it has none. */
export function positionsOf(
  group: GroupWithOffsets,
  copy: GroupWithOffsets | undefined,
  topics: ReadonlyMap<string, MirrorTopic>,
  snapshots: ReadonlyMap<string, PartitionSnapshot>,
): readonly (GroupPosition & { readonly isMissing: boolean })[] {
  const there = new Map(copy?.partitions.map((one) => [partitionName(one), one.committed]));
  return group.partitions.flatMap((one) => {
    const [snapshot, copyAt] = [snapshots.get(partitionName(one)), there.get(partitionName(one)) ?? null];
    if (snapshot === undefined) return [];
    const at = Math.max(snapshot.primary.first, Math.min(one.committed ?? 0, snapshot.stable));
    const isKeyed = isCompacted(topics.get(one.topic)?.effective ?? {});
    return [
      {
        snapshot,
        isKeyed,
        at,
        copyAt: Math.min(snapshot.standby.end, Math.max(snapshot.standby.first, copyAt ?? 0)),
        isMissing: copyAt === null,
      },
    ];
  });
}

/** @param snapshots taken after the groups were read */
export async function examineGroups(
  { primary }: Pair,
  { source, copies }: GroupPair,
  snapshots: readonly PartitionSnapshot[],
): Promise<readonly GroupStatus[]> {
  const [byPartition, byName] = [new Map(snapshots.map((one) => [partitionName(one), one])), groupBy(copies, ({ name }) => name)];
  const most = Math.max(4, Math.floor(MAX_EXAMINED / Math.max(1, source.length)));
  const lead = (one: GroupPosition): number => unreadOffsets(one) - offsetsLeft(one);
  return mapInParallel(source, 2, async (group) => {
    const copy = byName.get(group.name)?.[0];
    const all = positionsOf(group, copy, primary.topics, byPartition);
    // A group can skip only where it has unread records.
    const sorted = all
      .filter(({ isMissing }) => !isMissing)
      .toSorted((a, b) => Math.sign(unreadOffsets(b)) - Math.sign(unreadOffsets(a)) || lead(b) - lead(a));
    const isExamined = (i: number): boolean => i < most || i === sorted.length - 1;
    const positions = await mapInParallel([...sorted.entries()], PARALLEL_PARTITIONS, ([i, one]) =>
      isExamined(i) ? examinePosition(one) : Promise.resolve(estimate(one)),
    );
    return {
      name: group.name,
      type: group.type,
      isActiveOnStandby: (copy?.members ?? []).length > 0,
      missing: all.filter(({ isMissing }) => isMissing),
      positions,
      unexamined: sorted.filter((one, i) => !isExamined(i) && unreadOffsets(one) > 0).length,
      acknowledged: sumOf(group.partitions, (one) => {
        const end = byPartition.get(partitionName(one))?.stable ?? 0;
        return one.lag === undefined ? 0 : Math.max(0, end - (one.committed ?? end) - one.lag);
      }),
      lag: sumOf(all, ({ snapshot, at }) => snapshot.stable - at),
    };
  });
}

const MAX_COUNTED = 1_000_000;

/**
 * An offset of the standby at or before the group's first unread record. It leaves at least as many records as the group has unread, and
 * more if the standby has records among them that the primary has lost.
 */
export async function safeOffsetOf({ snapshot, isKeyed, at }: GroupPosition): Promise<number> {
  const { primary, standby, inFlightEnd } = snapshot;
  let unread = Math.max(0, inFlightEnd - at);
  if (unread > MAX_COUNTED) return standby.first;
  let sought: RecordDigest | undefined;
  // The standby may still have records that compaction has removed on the primary, so their offsets count.
  if (!isKeyed) {
    unread = 0;
    for await (const records of survivingRecordsIn({ ...primary, first: at, end: inFlightEnd }, snapshot)) {
      sought ??= records.find(({ offset }) => offset < primary.end);
      unread += records.length;
    }
  }
  const log = new BackwardLog(standby, snapshot, Infinity);
  let offset = standby.end;
  for (let taken = 0; (taken < unread || sought !== undefined) && (log.hasRecords || (await log.fill())); taken += 1) {
    if (taken > MAX_COUNTED) return standby.first;
    const record = log.take();
    if (record?.digest === sought?.digest) sought = undefined;
    offset = record?.offset ?? offset;
  }
  return offset;
}

export const STALE_GROUP_LIMITS = { warnRecords: 10_000, warnSeconds: 300 };
export type StaleGroupLimits = typeof STALE_GROUP_LIMITS;

/** `provision` is the remedy of `mirror.groups`, so it follows lower limits of that check. Higher ones only silence the check. */
export function forwardLimitsOf({ thresholds }: Pick<Cluster, 'thresholds'>): StaleGroupLimits {
  const { warnRecords, warnSeconds } = { ...STALE_GROUP_LIMITS, ...thresholds['mirror.groups'] };
  return {
    warnRecords: Math.min(warnRecords, STALE_GROUP_LIMITS.warnRecords),
    warnSeconds: Math.min(warnSeconds, STALE_GROUP_LIMITS.warnSeconds),
  };
}

/** How old the group's offsets on the standby are. */
export const ageSecondsOf = ({ positions }: GroupStatus): number =>
  Math.round(positions.reduce((most, { ageMs }) => Math.max(most, ageMs), 0) / 1000);

/** MirrorMaker 2 translates less exactly the more a group lags, so a group with checkpoints may also reread as much as its lag. */
export function isStale(group: GroupStatus, { warnRecords, warnSeconds }: StaleGroupLimits): boolean {
  const allowed = Math.max(hasCheckpoints(group.type) ? group.lag : 0, warnRecords);
  return sumOf(group.positions, ({ reread }) => reread) > allowed && ageSecondsOf(group) > warnSeconds;
}
