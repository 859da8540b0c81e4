// groups reset: resets the committed offsets of a group for one topic, then reads them back to verify.
import { AppError } from '../../errors/app-error.js';
import { escapeInvisibleChars } from '../../util/text.js';
import type { OffsetBounds } from '../../model/kafka-admin.js';
import type { GroupPartitionOffsets, ReadResult } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { parseSeekPosition, type SeekPosition } from '../../model/seek-position.js';
import { requireConfirmation } from '../../run/confirm.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../run/options.js';
import { withGroupChangeContext, type GroupChangeContext } from './change-context.js';
import { refuseActiveConsumers, resolveGroupTopic } from './lookup.js';
import { requireNoNewCommits, requireNoStandaloneConsumer } from './standalone.js';
import type { ObservedGroup } from './summary.js';
import { narrowOffsetBounds, planOffsetReset, type OffsetReset } from './reset-offsets.js';
import type { FindGroupOwner } from './owner.js';

export interface GroupResetResult {
  readonly group: string;
  readonly topic: string;
  /** The target position, as the user typed it. */
  readonly to: string;
  readonly moves: readonly OffsetReset[];
  /** Partitions that a relative reset leaves alone, because they have no committed offset to count from. */
  readonly skipped: readonly number[];
  /** False with `--plan`, or if every partition was already at the target offset. */
  readonly changed: boolean;
  /** Only for the group of an application with structured queries, whose checkpoint gets the offsets too. */
  readonly application?: { readonly name: string; readonly warnings: readonly string[] };
}

export interface GroupResetOptions extends FlowOptions {
  readonly group: string;
  /** Null selects the group's only topic. */
  readonly topic: string | null;
  /** The target position, as the user typed it. */
  readonly to: string;
  /** Empty for all partitions. */
  readonly partitions: readonly number[];
  readonly planOnly: boolean;
  readonly textOf: (result: GroupResetResult) => string;
}

/** @throws AppError USAGE for an unknown group, topic, partition or position; RISK_REFUSED if consumers are active; COMMAND_FAILED */
export function resetGroupOffsets(options: GroupResetOptions, findOwner: FindGroupOwner): Promise<Outcome<GroupResetResult>> {
  const position = parseSeekPosition(options.to, Date.now());
  return withGroupChangeContext({ command: 'groups reset', group: options.group, findOwner }, options, async (context, cluster) =>
    successOutcome(cluster, await runGroupReset(context, position, options)),
  );
}

export async function runGroupReset(
  context: GroupChangeContext,
  position: SeekPosition,
  options: GroupResetOptions,
): Promise<GroupResetResult> {
  const { to, planOnly, textOf } = options;
  const { group, owner, now } = context;
  const isResumption = owner !== undefined && position.kind === 'step' && position.by === 0;
  const topic = resolveGroupTopic(group, options.topic ?? (isResumption ? topicToResume(group) : null));
  refuseActiveConsumers(group, topic, now());
  const selected = selectPartitions(group, topic, options.partitions);
  const canSkip = position.kind === 'step' && options.partitions.length === 0 && selected.some(({ committed }) => committed !== null);
  const isSkipped = ({ committed, reason }: GroupPartitionOffsets): boolean => canSkip && committed === null && reason === '';
  const skipped = selected.filter(isSkipped).map(({ partition }) => partition);
  const remaining = selected.filter((state) => !isSkipped(state));
  const resets = await planOffsetResets(context, position, topic, remaining);
  const owned = owner && { name: owner.application, ...owner.plan(topic, resets, planOnly) };
  if (owned === undefined) await requireNoStandaloneConsumer(context, options);
  const result: GroupResetResult = {
    group: group.name,
    topic,
    to,
    moves: resets,
    skipped,
    changed: false,
    ...(owned && { application: { name: owned.name, warnings: owned.warnings } }),
  };
  // Even at the same offsets, the reset of an application accepts an outdated checkpoint and discards an unfinished batch.
  const pending = resets.filter(({ from, offset }) => owned !== undefined || from !== offset);
  if (planOnly || pending.length === 0) return result;
  await requireConfirmation(options, 'groups reset', `${textOf(result)}\nCommit these offsets?`);
  const change = { of: `group ${escapeInvisibleChars(group.name)}`, what: `offsets in ${topic}`, to: to.trim(), hosts: [] };
  await context.change([change], async () => {
    const current = await context.reload();
    if (owned === undefined) {
      refuseActiveConsumers(current ?? group, topic, now());
      requireNoNewCommits(group, current);
    }
    await commitAndVerify(
      context,
      current ?? group,
      pending.map((one) => ({ ...one, ...(owned && { metadata: owned.metadata }) })),
    );
    // This comes last, so that a relative reset that has failed can be repeated.
    await owned?.apply();
  });
  return { ...result, changed: true };
}

/** A shift by 0 lets an application continue where it is, which changes offsets only in a topic whose unread records were deleted. */
function topicToResume({ partitions }: ObservedGroup): string | null {
  const placed = partitions.filter(({ committed }) => committed !== null);
  return (placed.find(({ committed, earliest }) => (committed ?? 0) < (earliest ?? 0)) ?? placed[0])?.topic ?? null;
}

/** @param partitions empty for all partitions */
function selectPartitions(group: ObservedGroup, topic: string, partitions: readonly number[]): readonly GroupPartitionOffsets[] {
  const all = group.partitions.filter((state) => state.topic === topic).toSorted((a, b) => a.partition - b.partition);
  const unknown = partitions.find((partition) => !all.some((state) => state.partition === partition));
  if (unknown !== undefined)
    throw new AppError('USAGE', `Topic ${topic} has no partition ${unknown}.`, {
      todo: [all.length === 0 ? 'The topic was deleted.' : `Valid partitions are 0 to ${all.length - 1}.`],
    });
  return all.filter(({ partition }) => partitions.length === 0 || partitions.includes(partition));
}

async function planOffsetResets(
  { admin, now, samplesSince }: GroupChangeContext,
  position: SeekPosition,
  topic: string,
  selected: readonly GroupPartitionOffsets[],
): Promise<readonly OffsetReset[]> {
  if (position.kind !== 'time')
    return selected.map((state) => planOffsetReset(requireLogRange(state), position, null) ?? throwNoOffset(state));
  const { at } = position;
  const [times, samples] = await Promise.all([admin.offsetsForTime(selected, at), samplesSince(at, topic)]);
  return selected.map((state) => {
    const log = requireLogRange(state);
    return planOffsetReset(log, position, narrowOffsetBounds(boundsOf(state, times), state, at, now(), samples)) ?? throwNoOffset(state);
  });
}

const throwNoOffset = (state: GroupPartitionOffsets): never => {
  throw new AppError('USAGE', `Cannot shift the offset of ${partitionName(state)}: the group has no committed offset there.`, {
    todo: ['Specify earliest, latest, an offset or a time, or select other partitions with --partition.'],
  });
};

function requireLogRange(state: GroupPartitionOffsets) {
  const { earliest, latest, reason } = state;
  if (earliest !== null && latest !== null) return { ...state, earliest, latest };
  throw new AppError('NOT_READY', `Could not read ${partitionName(state)}: ${reason}. Nothing was changed.`, {
    todo: ['Run "fams-ops verify" to find the cause, or select other partitions with --partition.'],
  });
}

function boundsOf(state: GroupPartitionOffsets, times: ReadonlyMap<string, ReadResult<OffsetBounds>>): OffsetBounds {
  const read = times.get(partitionName(state));
  if (read?.ok === true) return read.value;
  const reason = read?.reason ?? 'the leader returned no offset';
  const message = `Could not look up the offset for that time in ${partitionName(state)}: ${reason}. Nothing was changed.`;
  throw new AppError('NOT_READY', message, { todo: ['Run "fams-ops verify" to find the cause.'] });
}

async function commitAndVerify({ admin, reload }: GroupChangeContext, group: ObservedGroup, resets: readonly OffsetReset[]): Promise<void> {
  const problems = (await admin.commitOffsets(group, resets)).filter((problem) => problem !== null);
  const [first] = problems;
  if (first !== undefined) throw first;
  const committed = new Map((await reload())?.partitions.map((state) => [partitionName(state), state.committed]));
  const mismatch = resets.find((reset) => committed.get(partitionName(reset)) !== reset.offset);
  if (mismatch === undefined) return;
  const name = partitionName(mismatch);
  const message = `Another client overwrote the offset of ${name}: expected ${mismatch.offset}, found ${committed.get(name) ?? 'none'}.`;
  throw new AppError('COMMAND_FAILED', message, { todo: [`Stop all clients that use group id ${group.name}, then try again.`] });
}
