// Reads what the mirror checks judge: the roles, and what a failover would lose or repeat now.
import { isCompacted } from '../../cluster/topics.js';
import type { GroupWithOffsets } from '../../model/observed.js';
import type { MirrorRecord } from '../../model/mirror.js';
import { partitionName } from '../../model/plan/replicas.js';
import { missingAccess, writableTopics } from './acls.js';
import { copiedOffsets } from './connectors.js';
import { skippedOffsets } from './gaps.js';
import { isThrowawayGroup, RECORDS_CONNECTOR } from './names.js';
import { observePair, planMirror, type MirrorPlan } from './plan.js';
import { isCopying, measureLag, sumOf, type PartitionLag, type Pause } from './readiness.js';
import { failoverTargetOf, wantedRecord } from './roles.js';
import {
  activeRecordOf,
  firstRecordIn,
  lastRecordIn,
  offsetOf,
  partitionsOf,
  type MirrorSide,
  type MirrorTopic,
  type ObservedSide,
  type Offsets,
} from './side.js';
import type { HeldTopic, Pair } from './topics.js';
import { groupsOn } from './translate.js';

export interface SideStatus {
  readonly name: string;
  readonly file: string;
  readonly record: MirrorRecord | null;
  /** The mirrored topics that an application can write to. */
  readonly writable: readonly string[];
}

export interface GroupStatus {
  readonly name: string;
  /** Partitions for which the standby has no offset. */
  readonly missing: readonly string[];
  /** The group's lag on the primary, and how much larger it is on the standby. */
  readonly lag: number;
  readonly reread: number;
  /** By record timestamps, in the partition with the most records to read again. */
  readonly ageMs: number;
}

export interface MirrorStatus {
  readonly at: number;
  readonly own: SideStatus;
  /** Or the reason why it cannot be read. */
  readonly peer: SideStatus | string;
  readonly isRemoved: boolean;
  /** The inventory with which to finish a failover; null if none is unfinished. */
  readonly unfinished: string | null;
  readonly refusals: MirrorPlan['refusals'];
  /** Summaries of the pending steps of `provision`, except for the initial group offsets. */
  readonly pending: readonly string[];
  /** Null unless both clusters were read and agree on their roles. */
  readonly flow: {
    readonly held: readonly HeldTopic[];
    /** Mirrored topics that were deleted on the primary. */
    readonly orphans: readonly string[];
    /** Null if the mirror's offsets cannot be read. */
    readonly lags: readonly PartitionLag[] | null;
    /** Whether the connector runs, and has copied a record during the observation or had nothing to copy. */
    readonly isMoving: boolean;
    /** By partition name: about how many deleted records the mirror has passed over. */
    readonly skipped: Offsets;
    readonly groups: readonly GroupStatus[];
    readonly access: ReturnType<typeof missingAccess>;
  } | null;
}

function sideStatusOf(observed: ObservedSide): SideStatus {
  const { side, topics } = observed;
  const record = activeRecordOf(side);
  const mirrored = (record?.topics ?? []).map(({ name }) => name).filter((name) => topics.has(name));
  return { name: side.name, file: side.cluster.file, record, writable: writableTopics(observed, mirrored) };
}

export async function readMirrorStatus(side: MirrorSide, peer: MirrorSide | string, at: number, pause: Pause): Promise<MirrorStatus> {
  const pair = await observePair(side, peer);
  const { own, observed, reason } = pair;
  const isRemoved = pair.peer !== null && (side.cluster.mirror ?? pair.peer.cluster.mirror) === undefined;
  const plan = isRemoved ? null : await planMirror(pair);
  const target =
    pair.peer === null ? null : failoverTargetOf([side, wantedRecord(side, pair.peer)], [pair.peer, wantedRecord(pair.peer, side)]);
  const steps = [...(plan?.block ?? []), ...(plan?.rest ?? [])].filter(({ step }) => step.kind !== 'commit');
  return {
    at,
    own: sideStatusOf(own),
    peer: observed === null ? reason : sideStatusOf(observed),
    isRemoved,
    unfinished: target?.cluster.file ?? null,
    refusals: plan?.refusals ?? [],
    pending: steps.map((one) => `on ${one.side.name}, ${one.summary}`),
    flow: plan?.pair === undefined || plan.pair.standby.side.record()?.role === 'primary' ? null : await readFlow(plan.pair, pause),
  };
}

async function readFlow(pair: NonNullable<MirrorPlan['pair']>, pause: Pause): Promise<MirrorStatus['flow']> {
  const { primary, standby, topics } = pair;
  const { mirrored, starts, held } = topics;
  const partitions = partitionsOf(mirrored);
  const connector = standby.connectors?.find(({ name }) => name === RECORDS_CONNECTOR);
  const isNew = (topic: string): boolean => starts.some(({ name }) => name === topic);
  const readLags = async (ends: Offsets): Promise<readonly PartitionLag[]> => {
    const copied = connector === undefined ? [] : [...(await copiedOffsets(standby.side))];
    return measureLag(primary.side, partitions, ends, new Map(copied.filter(([name]) => !isNew(name.replace(/\/\d+$/, '')))));
  };
  const [ends, source, target] = await Promise.all([
    primary.side.offsets(partitions, 'stable'),
    primary.side.groups(),
    standby.side.groups(),
  ]);
  const lags = standby.connectors === null || (connector === undefined && starts.length < mirrored.length) ? null : await readLags(ends);
  const left = (all: readonly PartitionLag[]): number =>
    sumOf(all, ({ topic, partition, records }) =>
      isNew(topic) || partition >= (standby.topics.get(topic)?.partitions ?? 0) ? 0 : records,
    );
  const isMoving =
    lags !== null &&
    (connector?.state === 'RUNNING' ? await isCopying(left(lags), async () => left(await readLags(ends)), pause) : left(lags) === 0);
  const linked = mirrored.filter(({ name, partitions: count }) => !isNew(name) && standby.topics.get(name)?.partitions === count);
  const groups = groupsOn(source, linked).filter(({ name, type }) => type !== 'share' && !isThrowawayGroup(name));
  const access = missingAccess(
    primary,
    standby,
    mirrored.map(({ name }) => name),
    groups.map(({ name }) => name),
  );
  const first = await primary.side.offsets(partitionsOf(linked.filter(({ effective }) => !isCompacted(effective))), 'first');
  const hasDeleted = standby.hasMirrorTopics && [...first.values()].some((offset) => offset > 0);
  const skipped = skippedOffsets(hasDeleted ? await standby.side.offsetSyncs() : [], first);
  const orphans = (standby.side.record()?.topics ?? [])
    .map(({ name }) => name)
    .filter((name) => standby.topics.has(name) && !primary.topics.has(name));
  return { held, orphans, lags, isMoving, skipped, groups: await readGroups(pair, linked, ends, groups, target), access };
}

async function readGroups(
  { primary, standby }: Pair,
  topics: readonly MirrorTopic[],
  ends: Offsets,
  groups: readonly GroupWithOffsets[],
  copies: readonly GroupWithOffsets[],
): Promise<readonly GroupStatus[]> {
  const partitions = partitionsOf(topics);
  const [first, copyFirst, copyEnds] = await Promise.all([
    primary.side.offsets(partitions, 'first'),
    standby.side.offsets(partitions, 'first'),
    standby.side.offsets(partitions, 'stable'),
  ]);
  const result: GroupStatus[] = [];
  for (const { name, partitions: offsets } of groups) {
    const there = new Map(copies.find((one) => one.name === name)?.partitions.map((one) => [partitionName(one), one.committed]));
    const rows = offsets.flatMap((one) => {
      const copy = there.get(partitionName(one)) ?? null;
      if (copy === null) return [];
      const [at, copyAt] = [Math.min(one.committed ?? 0, offsetOf(ends, one)), Math.max(copy, offsetOf(copyFirst, one))];
      const lag = offsetOf(ends, one) - Math.max(at, offsetOf(first, one));
      return [{ one, at, copyAt, lag, reread: Math.max(0, offsetOf(copyEnds, one) - copyAt - lag) }];
    });
    const [worst] = rows.filter(({ reread }) => reread > 0).toSorted((a, b) => b.reread - a.reread);
    const [last, next] =
      worst === undefined
        ? []
        : await Promise.all([
            lastRecordIn(primary.side, worst.one, [offsetOf(first, worst.one), worst.at]),
            firstRecordIn(standby.side, worst.one, [worst.copyAt, offsetOf(copyEnds, worst.one)]),
          ]);
    result.push({
      name,
      missing: offsets.map(partitionName).filter((one) => (there.get(one) ?? null) === null),
      lag: sumOf(rows, ({ lag }) => lag),
      reread: sumOf(rows, ({ reread }) => reread),
      ageMs: Math.max(0, (last?.time ?? 0) - (next?.time ?? Infinity)),
    });
  }
  return result;
}
