// One run of a backup: decides what is new, copies it, prunes, and commits the manifest.
import { rm } from 'node:fs/promises';
import { copiesByTopic, matchesTopicPatterns, newCopy, reasonForNewCopy } from '../../backup/copies.js';
import { claimDirectory, commitManifest, readManifest } from '../../backup/directory.js';
import { sumOver, type TopicCopy } from '../../backup/manifest.js';
import { planPruning } from '../../backup/prune.js';
import { partitionDirOf } from '../../backup/segments.js';
import { AppError } from '../../errors/app-error.js';
import { formatList, pluralize } from '../../errors/format.js';
import { errorMessageOf } from '../../errors/reason.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { FlowOptions } from '../run/options.js';
import { withProgressMessage } from '../run/phase.js';
import { readSourceState, type SourceState } from './cluster-state.js';
import { PartitionCopier, type PartitionJob } from './copy-partition.js';
import type { BackupSource } from './source.js';
import { lostRecordLines, summarizeBackup, type BackupResult, type TopicAdditions } from './summary.js';
import { forEachInParallel, progressReporter, Retrier } from './transfer.js';

export interface BackupRequest {
  readonly dir: string;
  readonly topics: readonly string[];
  /** Null keeps everything. */
  readonly keepMs: number | null;
  readonly exclude: readonly string[];
  /** Verify the checksums of all files if the last verification is this old; null never does. */
  readonly checkEveryMs: number | null;
  /** Accept the loss of files that cannot be fetched again. */
  readonly allowDataLoss: boolean;
}

interface TopicRun {
  readonly copy: TopicCopy;
  readonly copiers: readonly PartitionCopier[];
}

/** @throws AppError NOT_READY if a partition could not be read; the others are saved, and the manifest says what is missing */
export async function runBackup(source: BackupSource, request: BackupRequest, { sink, signal }: FlowOptions): Promise<BackupResult> {
  const { dir, keepMs } = request;
  const now = Date.now();
  const cutoff = keepMs === null ? -Infinity : now - keepMs;
  const ids = await source.log.ids();
  const identity = await claimDirectory(dir, { source: source.name, clusterId: ids.cluster, isLegacy: source.isLegacy });
  const previous = await readManifest(dir);
  const state = await withProgressMessage(sink, 'Reading topics and groups', () => readSourceState(source, ids, request.topics, previous));
  const notes: string[] = [];
  const known = copiesByTopic(previous?.copies ?? []);
  const current = state.topics.map((topic) => ({
    topic,
    copy: continuedCopy(topic, known.get(topic.topic)?.at(-1), { now, cutoff, notes, isPartial: state.missing.length > 0 }),
  }));
  const jobsOf = ({ topic, copy }: (typeof current)[number]): readonly PartitionJob[] =>
    topic.ends.map((end, partition) => ({
      topic: copy.topic,
      partition,
      dir: partitionDirOf(dir, copy, partition),
      saved: copy.partitions[partition],
      first: topic.firsts[partition] ?? null,
      end,
    }));
  const total = current
    .flatMap(jobsOf)
    .reduce((sum, { saved, first, end }) => sum + Math.max(0, (end ?? 0) - Math.max(saved?.position ?? 0, first ?? 0)), 0);
  const isContinuation = current.every(({ copy }) => copy.firstBackup < now);
  const samples = total === 0 ? null : await source.samples(isContinuation ? (previous?.at ?? 0) : 0);
  const context = { source, retrier: new Retrier(source, signal, source.clock), samples, now, progress: progressReporter(sink, total) };
  const runs = current.map((entry): TopicRun => ({
    copy: entry.copy,
    copiers: jobsOf(entry).map((job) => new PartitionCopier(job, context)),
  }));
  await withProgressMessage(sink, 'Backing up', () => copyAll(runs, signal));
  const failures = runs.flatMap(({ copiers }) => copiers.flatMap(({ failure }) => failure ?? []));
  const updated = runs.map((run) => updatedCopy(run, now));
  const copies = mergeCopies(previous?.copies ?? [], updated, state.existing, { now, notes });
  // After a failure, an old file may be the only copy of its records.
  const pruned = await planPruning(
    dir,
    copies,
    cutoff,
    (topic) => keepMs !== null && failures.length === 0 && matchesTopicPatterns(topic, request.topics),
  );
  const manifest = {
    at: now,
    copies: [...pruned.copies],
    acls: state.acls,
    quotas: state.quotas,
    missing: [...state.missing, ...pruned.copies.flatMap((copy) => (copy.closedAt === null ? copy.failures : []))],
  };
  await commitManifest(dir, manifest);
  for (const path of pruned.obsolete) await rm(path, { recursive: true, force: true });
  const result = summarizeBackup({ dir, identity, manifest }, new Map(runs.map((run) => [run.copy.directory, additionsOf(run)])));
  if (failures.length > 0) throw incompleteBackupError(failures, result);
  return { ...result, prunedBytes: pruned.bytes, notes: [...notes, ...updated.flatMap(heldBackNotes)] };
}

const incompleteBackupError = (failures: readonly string[], result: BackupResult): AppError =>
  new AppError('NOT_READY', [`The backup is incomplete. ${formatList(failures, 3)}`, ...lostRecordLines(result)].join(' '), {
    todo: ['The other partitions are saved. Repair the cluster ("fams-ops verify" shows the cause), then run the same command again.'],
  });

function updatedCopy({ copy, copiers }: TopicRun, now: number): TopicCopy {
  const failures = copiers.flatMap(({ failure }) => failure ?? []);
  const stuck = copiers.flatMap(({ saved }, partition) => {
    const before = copy.partitions[partition];
    return saved.heldBack > 0 && before !== undefined && before.heldBack > 0 && before.position === saved.position
      ? [
          `A transaction has blocked ${partitionName({ topic: copy.topic, partition })} at offset ${saved.position} since the previous backup.`,
        ]
      : [];
  });
  return {
    ...copy,
    lastBackup: failures.length === 0 ? now : copy.lastBackup,
    partitions: copiers.map(({ saved }) => saved),
    failures: [...failures, ...stuck],
  };
}

interface RunContext {
  readonly now: number;
  readonly cutoff: number;
  readonly notes: string[];
  readonly isPartial: boolean;
}

function continuedCopy(
  topic: SourceState['topics'][number],
  last: TopicCopy | undefined,
  { now, cutoff, notes, isPartial }: RunContext,
): TopicCopy {
  const reason = last && (last.closedAt === null ? reasonForNewCopy(last, topic, now, cutoff) : 'it was created again');
  if (typeof reason === 'string')
    notes.push(`Started a new full copy of ${topic.topic}, because ${reason}. "restore --until" can still use the earlier one.`);
  const copy = last !== undefined && reason === null ? last : newCopy(topic, last, now);
  // What could not be read this time keeps its value from the previous run.
  const earlierGroups = isPartial ? copy.groups.filter(({ name }) => !topic.groups.some((group) => group.name === name)) : [];
  return {
    ...copy,
    topicId: topic.topicId ?? copy.topicId,
    replicationFactor: topic.replicationFactor,
    config: isPartial ? { ...copy.config, ...topic.config } : topic.config,
    groups: [...topic.groups, ...earlierGroups],
    hotList: topic.hotList ?? (isPartial ? copy.hotList : null),
  };
}

async function copyAll(runs: readonly TopicRun[], signal: AbortSignal): Promise<void> {
  const items = runs.flatMap(({ copy, copiers }) =>
    copiers.map((copier, partition) => ({ copier, name: partitionName({ topic: copy.topic, partition }) })),
  );
  await forEachInParallel(items, ({ copier, name }) =>
    copier.run().catch((error: unknown) => {
      if (signal.aborted || (error instanceof AppError && error.code === 'OUTPUT_FAILED')) throw error;
      copier.failure = `Could not read ${name}: ${errorMessageOf(error).replace(/\.$/, '')}.`;
    }),
  );
}

function mergeCopies(
  before: readonly TopicCopy[],
  updated: readonly TopicCopy[],
  existing: ReadonlySet<string>,
  { now, notes }: Pick<RunContext, 'now' | 'notes'>,
): readonly TopicCopy[] {
  const byTopic = new Map(updated.map((copy) => [copy.topic, copy]));
  const others = before.filter(({ topic, directory }) => byTopic.get(topic)?.directory !== directory);
  for (const { topic, closedAt } of others)
    if (closedAt === null && !existing.has(topic))
      notes.push(`Topic ${topic} was deleted from the cluster. Its records stay in the backup.`);
  return [
    ...others.map((copy) => ({ ...copy, closedAt: copy.closedAt ?? (byTopic.has(copy.topic) || !existing.has(copy.topic) ? now : null) })),
    ...updated,
  ];
}

const additionsOf = ({ copy, copiers }: TopicRun): TopicAdditions => ({
  newRecords: copiers.reduce((sum, { saved }) => sum + saved.records, 0) - sumOver(copy, 'records'),
  newBytes: copiers.reduce((sum, { saved }) => sum + saved.bytes, 0) - sumOver(copy, 'bytes'),
  lost: copiers.reduce((sum, { saved }) => sum + saved.lost, 0) - sumOver(copy, 'lost'),
});

function heldBackNotes(copy: TopicCopy): readonly string[] {
  const count = sumOver(copy, 'heldBack');
  return count === 0
    ? []
    : [
        `An open transaction holds back the last ${pluralize(count, 'offset')} of ${copy.topic}. A later backup will add the committed records.`,
      ];
}
