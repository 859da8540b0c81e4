// Decides for each topic whether the mirror can copy it, and from where. It never appends to records that it has not copied itself.
import { isCompacted } from '../../../model/queries/topics.js';
import { formatList, pluralize } from '../../../util/text.js';
import { isQuixChangelog } from '../../../model/queries/quix-streams.js';
import { conditional, destroys, ops, remedy, toRemedy } from '../../../model/checks/remedy.js';
import type { Topic } from '../../../model/cluster.js';
import { mapInParallel } from '../../../util/collections.js';
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import type { MirrorRecord, TopicStart, TopicTakeover } from '../model/state.js';
import { partitionName } from '../../../model/plan/replicas.js';
import type { Remedy } from '../../../model/check.js';
import { logStartsOf } from '../model/compare/doubts.js';
import { alterationOf, declaredOn, newCopyOf } from '../model/configs.js';
import { conflictRemedy, recreatedRemedy } from './conflicts.js';
import {
  firstRecordIn,
  lastRecordIn,
  offsetOf,
  PARALLEL_PARTITIONS,
  partitionsOf,
  type MirrorTopic,
  type ObservedMember,
  type Offsets,
  type Pair,
} from '../model/member.js';

/** A topic that stays out of the mirror until the user acts. Its writes stay blocked on the standby. */
export interface HeldTopic {
  readonly name: string;
  readonly reason: string;
  readonly fix: Remedy;
}

export interface TopicsPlan {
  /** The primary's topics that the mirror copies once the rest of this plan is applied. */
  readonly mirrored: readonly MirrorTopic[];
  readonly create: readonly Topic[];
  readonly alter: readonly TopicAlteration[];
  readonly starts: readonly TopicStart[];
  readonly held: readonly HeldTopic[];
}

/** @param copied the mirror's offsets; empty if they cannot be read @param isReadable nothing is planned for the other topics */
export async function planTopics(
  pair: Pair,
  topics: readonly MirrorTopic[],
  links: MirrorRecord['topics'],
  copied: Offsets,
  isReadable: (topic: string) => boolean = () => true,
): Promise<TopicsPlan> {
  const { primary, standby } = pair;
  const ends = await primary.member.offsets(partitionsOf(topics.filter(({ name }) => isReadable(name))), 'end');
  const linkOf = new Map(links.map(({ name, link }) => [name, link]));
  const plan = {
    mirrored: new Array<MirrorTopic>(),
    create: new Array<Topic>(),
    alter: new Array<TopicAlteration>(),
    starts: new Array<TopicStart>(),
    held: new Array<HeldTopic>(),
  };
  for (const source of topics) {
    const { name } = source;
    const copy = standby.topics.get(name);
    const link = linkOf.get(name) ?? null;
    const isSameCopy = link !== null && link.id === copy?.id && link.peerId === source.id;
    const hasOffsetHeaders = isSameCopy && isQuixChangelog(name) && link.dropsOffsetHeaders !== true;
    const isLinked = isSameCopy && !hasOffsetHeaders;
    if (!isReadable(name)) {
      if (isLinked) plan.mirrored.push(source);
      continue;
    }
    const start =
      (await mismatchOf(source, copy, isLinked, pair)) ??
      (await (isLinked ? truncation(source, copied, ends, pair) : startOf(source, copy, link?.id === copy?.id, pair)));
    if (start !== null && 'reason' in start) {
      plan.held.push(hasOffsetHeaders ? withOffsetHeaders(name, pair) : start);
      continue;
    }
    plan.mirrored.push(source);
    if (start !== null) plan.starts.push(start);
    if (copy === undefined) plan.create.push(newCopyOf(source, standby));
    else plan.alter.push(...alterationOf(source, copy, standby));
  }
  return plan;
}

const withOffsetHeaders = (name: string, { standby: { member } }: Pair): HeldTopic => ({
  name,
  reason: `its copy on ${member.name} has headers with offsets of the primary, so Quix Streams would skip those records`,
  fix: remedy`Run ${conditional(destroys('fams-ops topics delete', name, '-i', member.cluster.file))} and ${conditional(ops.provision)}, which copies the topic anew.`,
});

/** Why MirrorMaker 2 cannot copy this topic unchanged, whatever the standby is like. */
export function holdIfUnsupported({ name, effective }: MirrorTopic): HeldTopic | null {
  const held = (reason: string, fix: string): HeldTopic => ({ name, reason, fix: toRemedy(fix) });
  if (name.endsWith('heartbeats'))
    return held('MirrorMaker 2 renames every topic whose name ends in "heartbeats"', 'Leave it out of mirror.topics.');
  if (effective['message.timestamp.type'] !== 'LogAppendTime') return null;
  return held(
    'it has message.timestamp.type=LogAppendTime, so a copy cannot keep its timestamps',
    'Use CreateTime, or leave it out of mirror.topics.',
  );
}

async function mismatchOf(source: MirrorTopic, copy: MirrorTopic | undefined, isLinked: boolean, pair: Pair): Promise<HeldTopic | null> {
  const { primary, standby } = pair;
  const { name } = source;
  const declared = declaredOn(standby.member, name);
  const partitions = Math.max(declared?.partitions ?? 0, source.partitions, copy?.partitions ?? 0);
  const config = { ...source.effective, ...declared?.config };
  const [difference] = [
    ...(partitions === source.partitions ? [] : [`${pluralize(partitions, 'partition')} instead of ${source.partitions}`]),
    ...(isCompacted(config) && !isCompacted(source.effective) ? ['cleanup.policy=compact'] : []),
    ...(config['message.timestamp.type'] === 'LogAppendTime' ? ['message.timestamp.type=LogAppendTime'] : []),
  ];
  if (difference === undefined) return holdIfUnsupported(source);
  const fix = `Give it the same settings in ${primary.member.cluster.file} and ${standby.member.cluster.file}, and provision both.`;
  // Partitions cannot be removed, as from an old primary that had got more just before it was lost.
  const canBeRecreated = (copy?.partitions ?? 0) > source.partitions && (declared?.partitions ?? 0) <= source.partitions;
  const either = canBeRecreated
    ? remedy`Add the partitions on ${primary.member.name}, or copy the topic again. ${await conflictRemedy(name, pair, !isLinked)}`
    : toRemedy(fix);
  return holdIfUnsupported(source) ?? { name, reason: `it has ${difference} on ${standby.member.name}`, fix: either };
}

const conflict = async (name: string, reason: string, pair: Pair, isUnlinked = false): Promise<HeldTopic> => ({
  name,
  reason,
  fix: await conflictRemedy(name, pair, isUnlinked),
});

async function truncation(source: MirrorTopic, copied: Offsets, ends: Offsets, pair: Pair): Promise<HeldTopic | null> {
  const cut = partitionsOf([source]).filter((one) => (copied.get(partitionName(one)) ?? 0) > offsetOf(ends, one));
  const reason = `${formatList(cut.map(partitionName))} was truncated on ${pair.primary.member.name}, so ${pair.standby.member.name} has records that it lacks`;
  return cut.length === 0 ? null : conflict(source.name, reason, pair);
}

async function startOf(
  source: MirrorTopic,
  copy: MirrorTopic | undefined,
  wasLinked: boolean,
  pair: Pair,
): Promise<TopicStart | HeldTopic> {
  const { primary, standby } = pair;
  const { name, id: peerId } = source;
  const [sources, partitions] = [partitionsOf([source]), partitionsOf(copy === undefined ? [] : [copy])];
  const [kept, first, end] = await Promise.all([
    primary.member.offsets(sources, 'first'),
    standby.member.offsets(partitions, 'first'),
    standby.member.offsets(partitions, 'end'),
  ]);
  const starts = sources.map((one) => [offsetOf(kept, one), first.get(partitionName(one)) ?? 0] as const);
  const start = { name, peerId, logStarts: logStartsOf(source, starts) };
  if (partitions.every((one) => offsetOf(first, one) === offsetOf(end, one)))
    return { ...start, isFresh: true, from: starts.map(([from]) => from) };
  if (wasLinked)
    return { name, reason: `it was deleted and created again on ${primary.member.name}`, fix: await recreatedRemedy(name, pair) };
  const takeover = primary.member.record()?.takeover.find((one) => one.name === name && one.id === peerId && one.peerId === copy?.id);
  if (takeover === undefined) return conflict(name, `${standby.member.name} has records in it that the mirror has not written`, pair, true);
  const differences = await differencesSince(takeover, source, partitions.length, [first, end], pair);
  if (differences.length > 0) return conflict(name, formatList(differences, 20), pair, true);
  return { ...start, isFresh: false, from: sources.map(({ partition }) => takeover.partitions[partition]?.end ?? 0) };
}

/** After --source-lost, the old primary can follow without a new copy only if it ends exactly where the mirror had stopped. */
async function differencesSince(
  takeover: TopicTakeover,
  source: MirrorTopic,
  count: number,
  [first, end]: readonly [Offsets, Offsets],
  { primary, standby }: Pair,
): Promise<readonly string[]> {
  const partitions = partitionsOf([{ name: takeover.name, partitions: count }]);
  const [stable, kept, sourceEnd] = await Promise.all([
    standby.member.offsets(partitions, 'stable'),
    primary.member.offsets(partitions, 'first'),
    primary.member.offsets(partitions, 'stable'),
  ]);
  const differences = await mapInParallel(partitions, PARALLEL_PARTITIONS, async (one) => {
    const { copied = 0, end: resumeAt = 0, digest = null } = takeover.partitions[one.partition] ?? {};
    const [name, from, until] = [partitionName(one), offsetOf(first, one), offsetOf(end, one)];
    if (offsetOf(stable, one) < until) return [`${name} has an open transaction on ${standby.member.name}`];
    const only = await firstRecordIn(standby.member, one, [Math.max(from, copied), until]);
    if (only !== null) {
      const last = (await lastRecordIn(standby.member, one, [only.offset, until])) ?? only;
      return [`only ${standby.member.name} has the records of ${name} at offsets ${only.offset} to ${last.offset}`];
    }
    const endsWithOtherRecord = async ({ member }: ObservedMember, range: readonly [number, number]): Promise<boolean> => {
      const last = await lastRecordIn(member, one, range);
      return last !== null && digest !== null && (await member.takeoverDigest(one, last.offset)) !== digest;
    };
    if (until < copied || (await endsWithOtherRecord(standby, [from, until])))
      return [`${standby.member.name} has lost the last records of ${name}`];
    // Compaction may have removed the last copied record on the new primary.
    const keepsRecords = !isCompacted(source.effective);
    if (offsetOf(sourceEnd, one) < resumeAt || (keepsRecords && (await endsWithOtherRecord(primary, [offsetOf(kept, one), resumeAt]))))
      return [`${name} was truncated on ${primary.member.name}, so ${standby.member.name} has records that it lacks`];
    return offsetOf(kept, one) > resumeAt
      ? [`${primary.member.name} has deleted records of ${name} that ${standby.member.name} lacks`]
      : [];
  });
  return differences.flat();
}
