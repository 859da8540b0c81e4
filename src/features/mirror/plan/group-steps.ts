// The offsets that `provision` commits on the standby, where MirrorMaker 2 sets none or cannot correct them.
import { escapeInvisibleChars } from '../../../util/text.js';
import { mapInParallel } from '../../../util/collections.js';
import type { GroupWithOffsets, TopicPartitionOffset } from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { takeSnapshots } from '../model/compare/snapshot.js';
import { mirrorConfigs } from '../model/connectors.js';
import {
  examineGroups,
  isStale,
  readGroups,
  safeOffsetOf,
  type GroupPosition,
  type GroupStatus,
  type StaleGroupLimits,
} from '../model/groups.js';
import { linkedTopicsOf, type MirrorPlan } from './plan.js';
import type { PlannedStep } from './steps.js';
import { PARALLEL_PARTITIONS, partitionsOf, type PairMember, type Pause } from '../model/member.js';

type Planned = NonNullable<MirrorPlan['pair']>;

const commitStep = (
  member: PairMember,
  { name, type }: Pick<GroupStatus, 'name' | 'type'>,
  offsets: readonly TopicPartitionOffset[],
  summary: string,
): readonly PlannedStep[] =>
  offsets.length === 0 ? [] : [{ member, step: { kind: 'commit', group: name, ...(type && { type }), offsets }, summary }];

async function safeOffsets<P extends GroupPosition>(
  positions: readonly P[],
  isWanted: (offset: number, position: P) => boolean,
): Promise<readonly TopicPartitionOffset[]> {
  const all = await mapInParallel(positions, PARALLEL_PARTITIONS, async (one) => {
    const [{ topic, partition }, offset] = [one.snapshot, await safeOffsetOf(one)];
    return isWanted(offset, one) ? [{ topic, partition, offset }] : [];
  });
  return all.flat();
}

/** After --source-lost, a consumer without an offset may start at the end. In a partition that this plan adds, it starts at the first record. */
async function firstOffsets(
  group: GroupWithOffsets,
  copy: GroupWithOffsets | undefined,
  examined: ReadonlySet<string>,
  { standby }: Planned,
): Promise<readonly TopicPartitionOffset[]> {
  const present = new Set(copy?.partitions.filter(({ committed }) => committed !== null).map(partitionName));
  const missing = group.partitions.filter((one) => !present.has(partitionName(one)) && !examined.has(partitionName(one)));
  const exists = missing.filter(({ topic, partition }) => partition < (standby.topics.get(topic)?.partitions ?? 0));
  const first = await standby.member.offsets(exists, 'first');
  return missing.map((one) => ({ topic: one.topic, partition: one.partition, offset: first.get(partitionName(one)) ?? 0 }));
}

/** These steps follow the other steps of the plan. A group that has members on the standby is left alone. */
export async function groupSteps(pair: Planned, limits: StaleGroupLimits, pause: Pause): Promise<readonly PlannedStep[]> {
  const { primary, standby, topics } = pair;
  const { member } = standby;
  if (standby.connectors === null || member.record()?.role === 'primary') return [];
  const groups = await readGroups(pair, topics.mirrored);
  const read = new Set(groups.source.flatMap(({ partitions }) => partitions.map(({ topic }) => topic)));
  const linked = pair.hasOffsets ? linkedTopicsOf(pair).filter(({ name }) => read.has(name)) : [];
  const snapshots = await takeSnapshots(pair, partitionsOf(linked), pause);
  const examined = new Set(snapshots.map(partitionName));
  const [rewinds, others] = [new Array<PlannedStep>(), new Array<PlannedStep>()];
  for (const [i, status] of (await examineGroups(pair, groups, snapshots)).entries()) {
    const [group, name] = [groups.source[i], escapeInvisibleChars(status.name)];
    if (group === undefined || status.isActiveOnStandby) continue;
    const copy = groups.copies.find((one) => one.name === group.name);
    const first = [...(await firstOffsets(group, copy, examined, pair)), ...(await safeOffsets(status.missing, () => true))];
    // A reset may have moved partitions back that were not examined.
    const isAhead = status.positions.some((one) => one.isAhead);
    const back = isAhead ? await safeOffsets(status.positions, (offset, one) => offset < one.copyAt) : [];
    // A position that seems ahead can precede a second copy of its records, which the mirror makes after a truncation.
    const candidates = isStale(status, limits) ? status.positions : status.positions.filter((one) => one.isAhead && !one.isKeyed);
    const forward = await safeOffsets(candidates, (offset, one) => offset > one.copyAt);
    rewinds.push(...commitStep(member, status, back, `move group ${name} back to its first unread record`));
    others.push(...commitStep(member, status, first, `give group ${name} its first offsets`));
    others.push(...commitStep(member, status, forward, `move group ${name} forward to its first unread record`));
  }
  if (rewinds.length === 0) return others;
  return [
    ...others,
    { member, step: { kind: 'reset-checkpoints', brokers: standby.brokers }, summary: 'stop the mirror and discard its checkpoints' },
    ...rewinds,
    {
      member,
      step: { kind: 'run', configs: mirrorConfigs(primary, standby, topics.mirrored) },
      summary: `run the mirror from ${primary.member.name}`,
    },
  ];
}
