// One run of a backup: copies what is new, repairs, prunes, and commits the manifest.
import { rm } from 'node:fs/promises';
import { compactionOf, copiesByTopic } from '../../model/copies.js';
import { claimDirectory, commitManifest } from '../../live/directory.js';
import { listDirectory } from '../../live/files.js';
import type { Manifest, TopicCopy } from '../../model/manifest.js';
import { planPruning, type PrunedBackup } from '../../live/prune.js';
import { rebuildCopies, REBUILT_MANIFEST } from '../../live/rebuild.js';
import { isVerified, restoreIdOf, type RestoreRecords } from '../../model/restore-record.js';
import { isSelected, matchesAnyPattern, type TopicSelection } from '../../../../model/queries/topic-patterns.js';
import { isRepartitionTopic } from '../../../../model/queries/topics.js';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { formatList } from '../../../../util/text.js';
import type { FlowOptions } from '../../../../run/options.js';
import { withProgressMessage } from '../../../../run/phase.js';
import { couldNotRead, readGroups, readSourceState, restoreInto, isBackedUp, type SourceState } from './cluster-state.js';
import { copyPartitions } from './copy-order.js';
import { reviewGaps } from './gaps.js';
import { NO_HIDDEN_RECORDS } from './hidden-records.js';
import type { LogAccess } from './partition-log.js';
import { setAsideDamagedFiles } from './repair.js';
import { requireMajority } from '../restore-record-store.js';
import { readLeaderships, substituteTimesOf, type BackupSource } from './source.js';
import { IncompleteBackupError, summarizeBackup, type BackupResult } from './summary.js';
import {
  finishTopic,
  discardTopic,
  beginTopic,
  partitionFailure,
  copiersOf,
  concludePass,
  type TopicContext,
  type TopicPass,
} from './topic-backup.js';
import { forEachInParallel, progressReporter, Retrier } from '../../../../run/transfer.js';
import { NO_BACKUP_PARTICIPANT, savedTopicsOf } from '../participants.js';
import { sumOf } from '../../../../util/collections.js';
import type { SourceTopic } from '../../model/source-topic.js';
import { latestTimeOf, withObsoleteCopies } from '../../plan/expiry.js';
import type { TopicAdditions } from '../../plan/topic-result.js';
import type { TopicRun } from '../../plan/topic-run.js';
import { concludeCheckpoints, saveApplications, summarizeCheckpoints } from './checkpoints.js';

export interface BackupRequest extends TopicSelection {
  readonly dir: string;
  /** Null keeps everything. */
  readonly keepMs: number | null;
  /** Verify the checksums of all files if the last verification is this old; null never does. */
  readonly checkEveryMs: number | null;
  /** Accept the loss of files that cannot be fetched again. */
  readonly allowDataLoss: boolean;
}

/** A truncation, and then missing files of the new copy, can each cause another pass. */
const MAX_PASSES = 4;
const MAX_CLOCK_OFFSET_MS = 3_600_000;

/** The messages of a run. `failures` cause exit code 1, and `missing` exit code 3. */
interface Report {
  readonly failures: string[];
  readonly missing: string[];
  readonly notes: string[];
}

const CONTINUED_WITHOUT_MANIFEST = 'The directory had no intact manifest, so this run continued after its data files.';

/** @throws AppError NOT_READY if a partition could not be read; the others are saved, and the manifest says what is missing */
export async function runBackup(source: BackupSource, request: BackupRequest, flow: FlowOptions): Promise<BackupResult> {
  const [{ dir, keepMs, checkEveryMs }, now] = [request, Date.now()];
  let ids = await source.log.ids();
  const owner = { source: source.name, clusterId: ids.cluster, isLegacy: source.isLegacy };
  const { identity, manifest: previous } = await claimDirectory(dir, owner);
  // A clock that was ahead must not suspend the verification.
  const isCheckDue = checkEveryMs !== null && Math.abs(now - (previous?.checkedAt ?? -Infinity)) >= checkEveryMs;
  if (isCheckDue && previous !== null) await setAsideDamagedFiles(dir, previous.copies, flow);
  const applications = await saveApplications(source.checkpoints ?? [], { ...request, isCheckDue }, now, flow);
  // Both can take hours.
  if ((isCheckDue && previous !== null) || applications.outcomes.size > 0) ids = await source.log.ids();
  const [readRestores, hidden = NO_HIDDEN_RECORDS] = await Promise.all([restoreReader(source, dir), source.findHiddenRecords?.()]);
  const feature = await (source.participant ?? NO_BACKUP_PARTICIPANT).read(now, flow.signal);
  const state = await withProgressMessage(flow.sink, 'Reading topics and groups', () =>
    readSourceState(source, ids, feature.select(request, ids.topics), previous, readRestores),
  );
  const { copies: before, hasLostDetails = false } =
    previous === null ? await rebuildCopies(dir, state.existing, now) : { copies: previous.copies };
  if (isCheckDue && previous === null) await setAsideDamagedFiles(dir, before, flow);
  const unsaved = await source.findUnsavedCheckpoints?.().catch((error: unknown) => [couldNotRead('the ACLs', errorMessageOf(error))]);
  const missing = [...(unsaved ?? []), ...feature.unread.map((one) => couldNotRead(...one)), ...applications.missing, ...state.missing];
  const report: Report = { failures: [], missing, notes: [...applications.notes, ...hidden.notes] };
  if (hasLostDetails) report.missing.push(REBUILT_MANIFEST);
  else if (previous === null && before.length > 0) report.notes.push(CONTINUED_WITHOUT_MANIFEST);
  const [cutoff, previousAt, { clockOffsetMs }] = [pruningCutoff(keepMs, now, source, report), previous?.at ?? 0, source];
  const context = { ...flow, source, dir, now, cutoff, clockOffsetMs, backupId: identity.id, previousAt, readRestores, hidden };
  const { copies, additions, restores } = await backUpTopics(state, before, context, report);
  const endedAt = latestTimeOf(Date.now(), clockOffsetMs);
  const finalState = { ...state, restores: restoresInProgress(state, restores) };
  const pruned = await prune(withObsoleteCopies(copies, endedAt), finalState, request, context, report);
  report.notes.push(...deletionNotes(before, pruned.copies, state));
  const gaps = await reviewGaps(pruned.copies, request);
  const existing = [...state.existing.keys()].filter((topic) => isBackedUp(topic, source));
  const merged = feature.merge(previous, { existing, ...savedTopicsOf(gaps.copies, now) });
  const mayPrune = report.failures.length === 0 && source.checkpoints !== undefined;
  const saved = { copies: gaps.copies, previous, endedAt };
  const checkpoints = await concludeCheckpoints(dir, applications, saved, mayPrune ? cutoff : -Infinity);
  const manifest: Manifest = {
    ...previous,
    ...merged.fields,
    at: now,
    identity,
    checkedAt: isCheckDue ? now : previous?.checkedAt,
    patterns: [...new Set([...(previous?.patterns ?? []), ...request.topics])],
    copies: [...gaps.copies],
    checkpoints: checkpoints.entries.length === 0 ? undefined : [...checkpoints.entries],
    deployments: source.deployments?.length ? [...source.deployments] : undefined,
    acls: state.acls,
    quotas: state.quotas,
    missing: [...new Set([...report.missing, ...report.failures, ...currentFailuresOf(gaps.copies, request)])],
  };
  await commitManifest(dir, manifest);
  for (const path of pruned.obsolete) await rm(path, { recursive: true, force: true });
  const summary = summarizeBackup({ dir, identity, manifest }, additions);
  if (report.failures.length > 0) throw new IncompleteBackupError(report.failures, gaps.problems, summary);
  const checkpointSummaries = await summarizeCheckpoints(dir, checkpoints.entries, applications);
  const prunedBytes = pruned.bytes + (await checkpoints.prune());
  const notes = [...report.notes, ...gaps.notes, ...merged.notes, ...checkpoints.notes];
  return { ...summary, applications: checkpointSummaries, prunedBytes, missing: [...summary.missing, ...gaps.problems], notes };
}

const currentFailuresOf = (copies: readonly TopicCopy[], { exclude }: BackupRequest): readonly string[] =>
  copies.flatMap(({ topic, closedAt, failures }) => (closedAt === null && !matchesAnyPattern(topic, exclude) ? failures : []));

function pruningCutoff(keepMs: number | null, now: number, { clockOffsetMs }: BackupSource, { notes }: Report): number {
  if (keepMs === null) return -Infinity;
  if ((clockOffsetMs ?? 0) < -MAX_CLOCK_OFFSET_MS)
    notes.push("The local clock is ahead of the hosts' clocks, so --keep counts back from theirs.");
  return now + Math.min(0, clockOffsetMs ?? 0) - keepMs;
}

/** A run that missed a restore would append the restored records to the copy that they came from. A new directory has no such copy. */
async function restoreReader(source: BackupSource, dir: string): Promise<() => Promise<RestoreRecords>> {
  const hasSavedRecords = (await listDirectory(dir)).includes('topics');
  return async () => {
    const read = await source.restoreRecords();
    return hasSavedRecords ? requireMajority(read, 'Or back up to a new directory.') : read.records;
  };
}

function deletionNotes(before: readonly TopicCopy[], after: readonly TopicCopy[], { existing }: SourceState): readonly string[] {
  const kept = copiesByTopic(after);
  return [...copiesByTopic(before)].flatMap(([topic, copies]) => {
    if (!kept.has(topic)) return [`Topic ${topic} was deleted from the cluster, and --keep has now pruned the last of its records.`];
    const isNewlyDeleted = !existing.has(topic) && copies.at(-1)?.closedAt === null;
    return isNewlyDeleted
      ? [`Topic ${topic} was deleted from the cluster. Its records stay in the backup, unless --keep prunes them.`]
      : [];
  });
}

type RunContext = Omit<TopicContext, 'retrier' | 'substituteTimes' | 'recentTimes' | 'progress'> &
  Pick<FlowOptions, 'sink'> & { readonly readRestores: () => Promise<RestoreRecords> };

interface SavedTopics {
  readonly copies: readonly TopicCopy[];
  /** By the id of each copy. */
  readonly additions: ReadonlyMap<string, TopicAdditions>;
  /** As of the end of the run. */
  readonly restores: RestoreRecords;
}

async function backUpTopics(state: SourceState, before: readonly TopicCopy[], run: RunContext, report: Report): Promise<SavedTopics> {
  const { source, sink, signal, now, previousAt } = run;
  const known = new Map(copiesByTopic(before));
  // Kafka Streams purges its repartition topics within seconds, so they come first.
  const topics = state.topics
    .filter((topic) => canBackUp(topic, report))
    .toSorted((a, b) => Number(isRepartitionTopic(b.topic)) - Number(isRepartitionTopic(a.topic)));
  const lastCopyOf = ({ topic }: SourceTopic): TopicCopy | undefined => known.get(topic)?.at(-1);
  const offsetsLeft = sumOf(topics, (topic) => {
    const saved = lastCopyOf(topic)?.topicId === topic.topicId ? (lastCopyOf(topic)?.partitions ?? []) : [];
    return sumOf([...topic.partitions.entries()], ([i, { first, end }]) =>
      Math.max(0, (end ?? 0) - Math.max(saved[i]?.position ?? 0, first ?? 0)),
    );
  });
  const times = { recentTimes: substituteTimesOf(source, previousAt, now), substituteTimes: substituteTimesOf(source, 0, now) };
  const context = { ...run, ...times, retrier: new Retrier(source, signal, source.clock), progress: progressReporter(sink, offsetsLeft) };
  const runs = await withProgressMessage(sink, 'Backing up', async () =>
    runPasses(await forEachInParallel(topics, (topic) => beginTopic(topic, known.get(topic.topic) ?? [], context)), context),
  );
  const { replaced, restores } = await findReplacedTopics(topics, context, report);
  const hasFetched = runs.some(({ passes }) => passes.some((pass) => pass.after.position !== pass.before.position));
  const later = hasFetched ? (await readGroups(source, new Set(topics.map(({ topic }) => topic)))).groups : undefined;
  const additions = new Map<string, TopicAdditions>();
  for (const one of runs) {
    const { topic, groups } = one.topic;
    const reason = replaced.get(topic);
    const outcome = await (reason === undefined
      ? finishTopic(one, later?.get(topic) ?? groups, state.hasAllOffsets, context)
      : discardTopic(one, reason, run.dir));
    known.set(topic, outcome.copies);
    for (const [copy, added] of outcome.additions) additions.set(copy, added);
    report.failures.push(...outcome.failures);
    report.notes.push(...outcome.notes);
  }
  const copies = [...known.values()]
    .flat()
    .map((copy) => (state.existing.has(copy.topic) ? copy : { ...copy, closedAt: copy.closedAt ?? now }))
    .map((copy) => (copy.lastBackup === now ? withMirrorRole(copy, source) : copy));
  return { copies, additions, restores };
}

const withMirrorRole = (copy: TopicCopy, { mirror }: BackupSource): TopicCopy => ({
  ...copy,
  mirror: mirror && (mirror.topics.includes(copy.topic) ? mirror.role : 'none'),
});

/** Without the record of a restore, its unfinished topic could be taken for the latest state. */
function canBackUp({ topic, isStaging, restore, partitions }: SourceTopic, { missing, notes }: Report): boolean {
  if (!isStaging || restore !== undefined) return true;
  const isEmpty = partitions.every(({ first, end }) => end !== null && first === end);
  (isEmpty ? notes : missing).push(`${topic} is being restored, and was skipped.`);
  return false;
}

/** Copies all partitions, and repeats that for the topics that got a new copy. Keeps the order of the topics. */
async function runPasses(runs: readonly TopicRun[], context: TopicContext, count = 1): Promise<readonly TopicRun[]> {
  const passes = runs.map((run): TopicPass => ({ run, copiers: copiersOf(run, context), failures: [] }));
  await copyPartitions(
    passes.flatMap(({ copiers, failures }) => copiers.map((copier) => ({ copier, failures }))),
    ({ copier, failures }) => copier.run().catch((error: unknown) => void failures.push(partitionFailure(copier.job, error, context))),
  );
  const unproven = passes.flatMap(({ copiers }) => copiers).filter(({ reliesOnLeadership }) => reliesOnLeadership);
  const leadershipOf = unproven.length === 0 ? null : await context.retrier.run(() => readLeaderships(context.source)).catch(() => null);
  for (const copier of unproven) copier.isTruncated ||= leadershipOf?.(copier.job) !== copier.job.leadership;
  const concluded = await forEachInParallel(passes, (pass) => concludePass(pass, count < MAX_PASSES, context));
  const pending = concluded.filter(({ copy }, i) => copy.directory !== runs[i]?.copy.directory);
  const repeated = pending.length === 0 ? [] : await runPasses(pending, context, count + 1);
  return concluded.map((run) => repeated[pending.indexOf(run)] ?? run);
}

/** Records are fetched by topic name, so they may have come from a topic that took its place during the run. @returns reasons by topic */
async function findReplacedTopics(
  topics: readonly SourceTopic[],
  { source, retrier, signal, readRestores }: RunContext & LogAccess,
  report: Report,
): Promise<{ readonly replaced: ReadonlyMap<string, string>; readonly restores: RestoreRecords }> {
  const reasons = new Map<string, string>();
  try {
    const [ids, restores] = await retrier.run(() => Promise.all([source.log.ids(), readRestores()]));
    for (const { topic, topicId, restore } of topics) {
      const [laterId = topicId, laterRestore] = [ids.topics.get(topic), restoreInto(topic, topicId, restores)];
      if (laterId !== topicId) reasons.set(topic, 'it was created again during the backup');
      else if (laterRestore !== undefined && restoreIdOf(laterRestore) !== (restore && restoreIdOf(restore)))
        reasons.set(topic, 'a restore into it began during the backup');
    }
    return { replaced: reasons, restores };
  } catch (error) {
    signal.throwIfAborted();
    // The cluster may just have been lost, so what was fetched is kept.
    report.failures.push(couldNotRead('the topic ids at the end of the backup', errorMessageOf(error)));
    return { replaced: reasons, restores: new Map() };
  }
}

/** @param later the records at the end of the run. One that has changed since its start belongs to a running restore. */
function restoresInProgress({ restores, existing, staged }: SourceState, later: RestoreRecords): RestoreRecords {
  return new Map(
    [...later].filter(
      ([name, record]) =>
        record.version !== restores.get(name)?.version ||
        (record.topicId === existing.get(name) && (staged.has(name) || !isVerified(record))),
    ),
  );
}

/** Nothing is pruned on incomplete knowledge, because an old file may then be the only copy of its records. */
function prune(
  copies: readonly TopicCopy[],
  state: SourceState,
  request: BackupRequest,
  { dir, cutoff, backupId, source }: RunContext,
  report: Report,
): Promise<PrunedBackup> {
  const unknown = state.topics.filter(({ configs }) => configs === null || compactionOf(configs) === null).map(({ topic }) => topic);
  const inUse = [...state.restores.values()].flatMap(({ backup, copy }) => (backup === backupId ? [copy] : []));
  const isPruning = request.keepMs !== null && report.failures.length === 0;
  const restoring = copies.filter(({ directory }) => inUse.includes(directory)).map(({ topic }) => topic);
  if (isPruning && unknown.length > 0) report.notes.push(`--keep does not prune ${formatList(unknown)}, whose cleanup.policy is unknown.`);
  if (isPruning && restoring.length > 0)
    report.notes.push(`--keep does not prune ${formatList(restoring)} until its restore has finished.`);
  const kept = new Set([...unknown, ...state.staged, ...restoring, ...(source.participant?.keptTopics ?? [])]);
  return planPruning(dir, copies, cutoff, ({ topic }) => isPruning && isSelected(topic, request) && !kept.has(topic));
}
