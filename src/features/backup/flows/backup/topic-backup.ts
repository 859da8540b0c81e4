// Carries out the decisions of backup/plan for one topic: the work on its files before, between and after the passes over its partitions.
import { rm } from 'node:fs/promises';
import { effectiveConfigOf, EMPTY_PARTITION, newCopy } from '../../model/copies.js';
import { reusePrefix } from '../../live/reuse.js';
import type { PartitionCopy, SavedGroup, TopicCopy } from '../../model/manifest.js';
import { removeSegmentsAfter } from '../../live/partition-files.js';
import { copyDirOf, partitionDirOf } from '../../live/segments.js';
import { AppError, errorMessageOf } from '../../../../errors/app-error.js';
import { pluralize } from '../../../../util/text.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import { couldNotRead, readBounds } from './cluster-state.js';
import { findTruncation } from './continuity.js';
import { PartitionCopier, type CopyContext } from './copy-partition.js';
import { latestTimeOf, withLogStarts } from '../../plan/expiry.js';
import { compactionSince, type RunTime } from '../../plan/new-copy.js';
import { PartitionLog } from './partition-log.js';
import { inspectCopies, repairPartition } from './repair.js';
import { restoreStatusOf, withRestoredRecords } from './restored-topic.js';
import type { SourceTopic } from '../../model/source-topic.js';
import { restoreOriginOf } from '../../plan/restored-topic.js';
import { finishedCopyOf, additionsOf, openTransactionFindings, type TopicAdditions } from '../../plan/topic-result.js';
import {
  planFreshTopicRun,
  planTopicRun,
  withPasses,
  reasonAfterPasses,
  withNewCopy,
  type PartitionPass,
  type TopicRun,
} from '../../plan/topic-run.js';

export interface TopicContext extends CopyContext, RunTime {
  readonly dir: string;
  readonly backupId: string;
  readonly forget: readonly string[];
  readonly signal: AbortSignal;
  /** The time of the previous run, or 0. */
  readonly previousAt: number;
  /** Covers only the records since then, and is quicker to read than `substituteTimes`. */
  readonly recentTimes: CopyContext['substituteTimes'];
}

export interface TopicOutcome extends Pick<TopicRun, 'failures' | 'notes'> {
  readonly copies: readonly TopicCopy[];
  readonly additions: ReadonlyMap<string, TopicAdditions>;
}

const removeCopy = (dir: string, copy: TopicCopy): Promise<void> => rm(copyDirOf(dir, copy), { recursive: true, force: true });

export async function beginTopic(topic: SourceTopic, before: readonly TopicCopy[], context: TopicContext): Promise<TopicRun> {
  const { run, staleCopy } = (context.forget.includes(topic.topic) ? planFreshTopicRun : planTopicRun)(topic, before, context);
  if (staleCopy !== undefined) await removeCopy(context.dir, staleCopy);
  const origin = restoreOriginOf(run, context.backupId);
  return origin === undefined ? run : withRestoredRecords(context.dir, run, origin, context.now);
}

export function copiersOf({ copy, topic, before }: TopicRun, context: TopicContext): readonly PartitionCopier[] {
  const isUpToDate = copy.isUnfinished !== true && (before.at(-1)?.lastBackup ?? -1) >= context.previousAt;
  const copyContext = isUpToDate ? { ...context, substituteTimes: context.recentTimes } : context;
  const mayBeCompacted = compactionSince(copy, topic) !== false;
  const maxBatchBytes = Number((topic.configs && effectiveConfigOf(topic.configs)['max.message.bytes']) ?? 0);
  return topic.partitions.map((bounds, partition) => {
    const place = { topic: copy.topic, partition, dir: partitionDirOf(context.dir, copy, partition) };
    const saved = copy.partitions[partition] ?? EMPTY_PARTITION;
    return new PartitionCopier(
      { ...bounds, ...place, saved, isExpectedWhole: copy.isUnfinished !== true, mayBeCompacted, maxBatchBytes },
      copyContext,
    );
  });
}

/** The failure of a partition that could not be read. @throws `error` if it must end the whole run */
export function partitionFailure(partition: PartitionId, error: unknown, { signal }: TopicContext): string {
  if (signal.aborted || (error instanceof AppError && ['OUTPUT_FAILED', 'BACKUP_INVALID'].includes(error.code))) throw error;
  return couldNotRead(partitionName(partition), errorMessageOf(error));
}

const withFailure = (run: TopicRun, failure: string): TopicRun => ({ ...run, failures: [...run.failures, failure] });

export interface TopicPass {
  /** As it was before the pass. */
  readonly run: TopicRun;
  readonly copiers: readonly PartitionCopier[];
  readonly failures: string[];
}

/** Repairs the copy, or begins a new one, which then needs another pass. */
export async function concludePass(
  { run: before, copiers, failures }: TopicPass,
  mayRepeat: boolean,
  context: TopicContext,
): Promise<TopicRun> {
  const { copy, topic } = before;
  const passes = copiers.map(({ job, saved, isTruncated, lostUpTo, adoptedAt }): PartitionPass => {
    return {
      topic: job.topic,
      partition: job.partition,
      copy: copy.directory,
      before: job.saved,
      after: saved,
      isTruncated,
      lostUpTo,
      adoptedAt,
    };
  });
  const isCompacted = compactionSince(copy, topic) === true;
  const divergence = reasonAfterPasses(before, passes, { ...context, now: Date.now() });
  const passed = withPasses(before, passes, failures);
  const { run, isWhole } =
    divergence === null && failures.length === 0 ? await repairCopy(passed, context) : { run: passed, isWhole: true };
  const reason = divergence ?? (isCompacted && !isWhole ? 'it is compacted, and files of its last copy are gone' : null);
  if (reason === null) return run;
  if (!mayRepeat) return withFailure(run, `Could not finish the backup of ${topic.topic}, because ${reason}.`);
  // A compacted topic is copied again in full, so a partition that cannot be read would be missing from the new copy.
  if (isCompacted && run.failures.length > 0) return run;
  const truncated = passes.filter(({ isTruncated }) => isTruncated);
  try {
    const ids = topic.partitions.map((_, partition) => ({ topic: topic.topic, partition }));
    const partitions = isCompacted ? [] : await reuseUntilTruncation(run, truncated, context);
    const bounds = ids.map(await readBounds(context.source, ids));
    return withNewCopy({ ...run, topic: { ...topic, partitions: bounds } }, reason, context.now, partitions);
  } catch (error) {
    return withFailure(run, partitionFailure(truncated[0] ?? { topic: topic.topic, partition: 0 }, error, context));
  }
}

/** @returns the partitions of the next copy, with the saved records from before the truncation */
async function reuseUntilTruncation(
  { topic, copy }: TopicRun,
  truncated: readonly PartitionId[],
  context: TopicContext,
): Promise<PartitionCopy[]> {
  const next = newCopy(topic.topic, topic.topicId, copy, context.now);
  await removeCopy(context.dir, next);
  const partitions: PartitionCopy[] = [];
  for (const partition of topic.partitions.keys()) {
    const [from, saved = EMPTY_PARTITION] = [partitionDirOf(context.dir, copy, partition), copy.partitions[partition]];
    const id = truncated.find((one) => one.partition === partition);
    const cut = id === undefined ? null : await findTruncation(new PartitionLog(id, context), from, saved);
    partitions.push(await reusePrefix(from, saved, partitionDirOf(context.dir, next, partition), cut));
  }
  return partitions;
}

/** `isWhole` is false if Kafka no longer has the records of a missing file. */
async function repairCopy(run: TopicRun, context: TopicContext): Promise<{ readonly run: TopicRun; readonly isWhole: boolean }> {
  const [partitions, failures, notes] = [[...run.copy.partitions], [...run.failures], [...run.notes]];
  let isWhole = true;
  for (const inspected of (await inspectCopies(context.dir, [run.copy])).filter(({ files }) => !files.isIntact))
    try {
      const { saved, fetched } = await repairPartition(inspected, compactionSince(run.copy, run.topic) !== false, context);
      partitions[inspected.partition] = saved;
      isWhole &&= saved !== inspected.saved;
      if (fetched > 0)
        notes.push(`Fetched ${pluralize(fetched, 'record')} of ${partitionName(inspected)} again, because files were missing or damaged.`);
    } catch (error) {
      failures.push(partitionFailure(inspected, error, context));
    }
  return { run: { ...run, copy: { ...run.copy, partitions }, failures, notes }, isWhole };
}

/** @param laterGroups the topic's groups at the end of the run */
export async function finishTopic(
  run: TopicRun,
  laterGroups: readonly SavedGroup[],
  hasAllOffsets: boolean,
  context: TopicContext,
): Promise<TopicOutcome> {
  const finished = finishedCopyOf(run, laterGroups, hasAllOffsets, context);
  const copy = withLogStarts(finished, run.topic.partitions, latestTimeOf(Date.now(), context.clockOffsetMs));
  const restored = await restoreStatusOf(context.dir, { ...run, copy }, restoreOriginOf(run, context.backupId));
  const open = openTransactionFindings(run);
  const restore = copy.restore && { ...copy.restore, source: restored.source };
  return {
    copies: [...run.closed, { ...copy, restore, failures: [...run.failures, ...restored.problems, ...open.problems] }],
    additions: additionsOf(run, laterGroups),
    failures: run.failures,
    notes: [...run.notes, ...restored.notes, ...open.notes],
  };
}

/** Removes what the run has fetched, because it may be from another topic with the same name. */
export async function discardTopic(run: TopicRun, reason: string, dir: string): Promise<TopicOutcome> {
  for (const copy of [...run.closed, run.copy]) {
    const known = run.before.find(({ directory }) => directory === copy.directory);
    if (known === undefined) await removeCopy(dir, copy);
    else for (const i of copy.partitions.keys()) await removeSegmentsAfter(partitionDirOf(dir, copy, i), known.partitions[i]?.next ?? 0);
  }
  return { copies: run.before, additions: new Map(), failures: [`Could not back up ${run.topic.topic}, because ${reason}.`], notes: [] };
}

/** For --forget: the run's last copy replaces all others, but only if it has every partition. @param earlier the copies in the manifest */
export async function replaceCopies(
  run: TopicRun,
  outcome: TopicOutcome,
  earlier: readonly TopicCopy[],
  dir: string,
): Promise<TopicOutcome> {
  if (outcome.failures.length === 0) return { ...outcome, copies: outcome.copies.slice(-1) };
  for (const copy of [...run.closed, run.copy]) await removeCopy(dir, copy);
  const kept = `The earlier copies of ${run.topic.topic} were not removed.`;
  return { copies: earlier, additions: new Map(), failures: [kept, ...outcome.failures], notes: [] };
}
