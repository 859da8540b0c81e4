// Decides for each topic whether the mirror can copy it, and from where. It never appends to records that it has not copied itself.
import { MIN_ISR_KEY } from '../../cluster/min-insync-replicas.js';
import { isCompacted } from '../../cluster/topics.js';
import { formatList, pluralize } from '../../errors/format.js';
import { conditional, destroys, ops, reads, remedy, toRemedy } from '../../evidence/remedy.js';
import type { Topic } from '../../model/cluster.js';
import type { TopicAlteration } from '../../model/kafka-admin.js';
import type { MirrorRecord, TopicStart, TopicTakeover } from '../../model/mirror.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { Remedy } from '../../model/remedy.js';
import { newTopicLayout } from './connectors.js';
import { firstRecordIn, lastRecordIn, offsetOf, partitionsOf, type MirrorTopic, type ObservedSide, type Offsets } from './side.js';

export interface Pair {
  readonly primary: ObservedSide;
  readonly standby: ObservedSide;
}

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

/** @param copied the mirror's offsets; empty if they cannot be read */
export async function planTopics(
  pair: Pair,
  topics: readonly MirrorTopic[],
  links: MirrorRecord['topics'],
  copied: Offsets,
): Promise<TopicsPlan> {
  const { primary, standby } = pair;
  const ends = await primary.side.offsets(partitionsOf(topics), 'end');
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
    const link = links.find((one) => one.name === name)?.link ?? null;
    const isLinked = link !== null && link.id === copy?.id && link.peerId === source.id;
    const start =
      unsupported(source, copy, pair) ??
      (isLinked ? truncation(source, copied, ends, pair) : await startOf(source, copy, link?.id === copy?.id, pair));
    if (start !== null && 'reason' in start) {
      plan.held.push(start);
      continue;
    }
    plan.mirrored.push(source);
    if (start !== null) plan.starts.push(start);
    if (copy === undefined) plan.create.push(declaredOn(standby, name) ?? newCopyOf(source, standby.brokers));
    else if (declaredOn(standby, name) === undefined) plan.alter.push(...alterationOf(source, copy));
  }
  return plan;
}

const declaredOn = ({ side }: ObservedSide, name: string): Topic | undefined => side.cluster.topics.find((topic) => topic.name === name);

/** The defaults of the two clusters may differ in these. */
const EFFECTIVE_KEYS = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'max.message.bytes', 'message.timestamp.type'];

/** The others depend on the cluster, or would make the standby reject a record that the mirror copies late. */
const isPortable = (key: string): boolean =>
  key !== MIN_ISR_KEY && key !== 'message.timestamp.before.max.ms' && !/^(remote|local)\.|\.throttled\.replicas$/.test(key);

const copiedConfigOf = ({ config, effective }: MirrorTopic): Topic['config'] =>
  Object.fromEntries(
    Object.entries(effective).filter(([key]) => EFFECTIVE_KEYS.includes(key) || (Object.hasOwn(config, key) && isPortable(key))),
  );

function newCopyOf(source: MirrorTopic, brokers: number): Topic {
  const layout = newTopicLayout(brokers);
  return { ...layout, name: source.name, partitions: source.partitions, config: { ...copiedConfigOf(source), ...layout.config } };
}

function alterationOf(source: MirrorTopic, copy: MirrorTopic): readonly TopicAlteration[] {
  const set = Object.entries(copiedConfigOf(source)).filter(([key, value]) => copy.effective[key] !== value);
  const partitions = source.partitions > copy.partitions ? source.partitions : null;
  return set.length === 0 && partitions === null
    ? []
    : [{ name: source.name, change: { partitions, set: Object.fromEntries(set), unset: [] } }];
}

/** Why MirrorMaker 2 cannot copy this topic unchanged, whatever the standby is like. */
export function unsupportedSource({ name, effective }: MirrorTopic): HeldTopic | null {
  const held = (reason: string, fix: string): HeldTopic => ({ name, reason, fix: toRemedy(fix) });
  if (name.endsWith('heartbeats'))
    return held('MirrorMaker 2 renames every topic whose name ends in "heartbeats"', 'Leave it out of mirror.topics.');
  if (effective['message.timestamp.type'] !== 'LogAppendTime') return null;
  return held(
    'it has message.timestamp.type=LogAppendTime, so a copy cannot keep its timestamps',
    'Use CreateTime, or leave it out of mirror.topics.',
  );
}

function unsupported(source: MirrorTopic, copy: MirrorTopic | undefined, { primary, standby }: Pair): HeldTopic | null {
  const { name } = source;
  const declared = declaredOn(standby, name);
  const partitions = Math.max(declared?.partitions ?? source.partitions, copy?.partitions ?? 0);
  const config = declared === undefined ? source.effective : { ...copy?.effective, ...declared.config };
  const maxBytes = (of: Topic['config']): number => Number(of['max.message.bytes'] ?? Infinity);
  const [difference] = [
    ...(partitions === source.partitions ? [] : [`${pluralize(partitions, 'partition')} instead of ${source.partitions}`]),
    ...(maxBytes(config) < maxBytes(source.effective) ? ['a lower max.message.bytes'] : []),
    ...(isCompacted(config) && !isCompacted(source.effective) ? ['cleanup.policy=compact'] : []),
    ...(config['message.timestamp.type'] === 'LogAppendTime' ? ['message.timestamp.type=LogAppendTime'] : []),
  ];
  if (difference === undefined) return unsupportedSource(source);
  const fix = `Give it the same settings in ${primary.side.cluster.file} and ${standby.side.cluster.file}, and provision both.`;
  return unsupportedSource(source) ?? { name, reason: `it has ${difference} on ${standby.side.name}`, fix: toRemedy(fix) };
}

function conflict(name: string, reason: string, { standby }: Pair): HeldTopic {
  const { file } = standby.side.cluster;
  const backup = conditional(reads('fams-ops backup DIR --topics', name, '-i', file));
  const remove = conditional(destroys('fams-ops topics delete', name, '-i', file));
  const fix = remedy`Save what you need with ${backup}. Then run ${remove} and ${conditional(ops.provision)}, which copies the topic anew.`;
  return { name, reason, fix };
}

function truncation(source: MirrorTopic, copied: Offsets, ends: Offsets, pair: Pair): HeldTopic | null {
  const cut = partitionsOf([source]).filter((one) => (copied.get(partitionName(one)) ?? 0) > offsetOf(ends, one));
  const reason = `${formatList(cut.map(partitionName))} was truncated on ${pair.primary.side.name}, so ${pair.standby.side.name} has records that it lacks`;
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
  const partitions = partitionsOf(copy === undefined ? [] : [copy]);
  const [first, end] = await Promise.all([standby.side.offsets(partitions, 'first'), standby.side.offsets(partitions, 'end')]);
  if (partitions.every((one) => offsetOf(first, one) === offsetOf(end, one))) return { name, peerId, from: null };
  if (wasLinked) return conflict(name, `it was deleted and created again on ${primary.side.name}`, pair);
  const takeover = primary.side.record()?.takeover.find((one) => one.name === name && one.id === peerId && one.peerId === copy?.id);
  if (takeover === undefined) return conflict(name, `${standby.side.name} has records in it that the mirror has not written`, pair);
  const differences = await differencesSince(takeover, partitions.length, [first, end], pair);
  if (differences.length > 0) return conflict(name, formatList(differences, Infinity), pair);
  return { name, peerId, from: takeover.partitions.map((one) => one.end) };
}

/** After --source-lost, the old primary can follow without a new copy only if it ends exactly where the mirror had stopped. */
async function differencesSince(
  takeover: TopicTakeover,
  count: number,
  [first, end]: readonly [Offsets, Offsets],
  { primary, standby }: Pair,
): Promise<readonly string[]> {
  const partitions = partitionsOf([{ name: takeover.name, partitions: count }]);
  const [stable, kept] = await Promise.all([standby.side.offsets(partitions, 'stable'), primary.side.offsets(partitions, 'first')]);
  const differences = partitions.map(async (one) => {
    const { copied = 0, end: resumeAt = 0, digest = null } = takeover.partitions[one.partition] ?? {};
    const [name, from, until] = [partitionName(one), offsetOf(first, one), offsetOf(end, one)];
    if (offsetOf(stable, one) < until) return [`${name} has an open transaction on ${standby.side.name}`];
    const only = await firstRecordIn(standby.side, one, [Math.max(from, copied), until]);
    if (only !== null) {
      const last = (await lastRecordIn(standby.side, one, [only.offset, until])) ?? only;
      return [`only ${standby.side.name} has the records of ${name} at offsets ${only.offset} to ${last.offset}`];
    }
    const last = await lastRecordIn(standby.side, one, [from, until]);
    if (until < copied || (last !== null && digest !== null && last.digest !== digest))
      return [`${standby.side.name} has lost the last records of ${name}`];
    return offsetOf(kept, one) > resumeAt ? [`${primary.side.name} has deleted records of ${name} that ${standby.side.name} lacks`] : [];
  });
  return (await Promise.all(differences)).flat();
}
