// One run of a backup: copies what is new, repairs, prunes, and commits the manifest.
import { rm } from 'node:fs/promises';
import { compactionOf, copiesByTopic } from '../../model/copies.js';
import { claimDirectory, commitManifest } from '../../live/directory.js';
import { listDirectory } from '../../live/files.js';
import type { Manifest, TopicCopy } from '../../model/manifest.js';
import { planPruning, type PrunedBackup } from '../../live/prune.js';
import { rebuildCopies, REBUILT_MANIFEST } from '../../live/rebuild.js';
import { isVerified, type RestoreRecords } from '../../model/restore-record.js';
import { isSelected, matchesAnyPattern } from '../../../../model/queries/topic-patterns.js';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { formatList } from '../../../../util/text.js';
import type { FlowOptions } from '../../../../run/options.js';
import { withProgressMessage } from '../../../../run/phase.js';
import { couldNotRead, readSourceState, isBackedUp, type SourceState } from './cluster-state.js';
import { removeForgottenFiles, requireForgettable, type ForgetRequest } from './forget.js';
import { reviewGaps } from './gaps.js';
import { NO_HIDDEN_RECORDS } from './hidden-records.js';
import { setAsideDamagedFiles } from './repair.js';
import { requireMajority } from '../restore-record-store.js';
import type { BackupSource } from './source.js';
import { IncompleteBackupError, summarizeBackup, type BackupResult } from './summary.js';
import { backUpTopics, type Report, type RunContext } from './topics.js';
import { NO_BACKUP_PARTICIPANT, savedTopicsOf } from '../participants.js';
import { latestTimeOf, withObsoleteCopies } from '../../plan/expiry.js';
import { concludeCheckpoints, saveApplications, summarizeCheckpoints } from './checkpoints.js';

export interface BackupRequest extends ForgetRequest {
  /** Null keeps everything. */
  readonly keepMs: number | null;
  /** Verify the checksums of all files if the last verification is this old; null never does. */
  readonly checkEveryMs: number | null;
  /** Accept the loss of files that cannot be fetched again. */
  readonly allowDataLoss: boolean;
}

const MAX_CLOCK_OFFSET_MS = 3_600_000;

const CONTINUED_WITHOUT_MANIFEST = 'The directory had no intact manifest, so this run continued after its data files.';

/** @throws AppError NOT_READY if a partition could not be read; the others are saved, and the manifest says what is missing */
export async function runBackup(source: BackupSource, request: BackupRequest, flow: FlowOptions): Promise<BackupResult> {
  const [{ dir, keepMs, checkEveryMs, forget = [] }, now] = [request, Date.now()];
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
  await requireForgettable(request, before, withRestoresInProgress(state, state.restores));
  if (isCheckDue && previous === null) await setAsideDamagedFiles(dir, before, flow);
  const unsaved = await source.findUnsavedCheckpoints?.().catch((error: unknown) => [couldNotRead('the ACLs', errorMessageOf(error))]);
  const missing = [...(unsaved ?? []), ...feature.unread.map((one) => couldNotRead(...one)), ...applications.missing, ...state.missing];
  const report: Report = { failures: [], missing, notes: [...applications.notes, ...hidden.notes] };
  if (previous === null) reportRebuild(before, hasLostDetails, report);
  const [cutoff, previousAt, { clockOffsetMs }] = [pruningCutoff(keepMs, now, source, report), previous?.at ?? 0, source];
  const context = { ...flow, source, dir, now, cutoff, clockOffsetMs, backupId: identity.id, previousAt, readRestores, hidden, forget };
  const { copies, additions, restores, forgotten } = await backUpTopics(state, before, context, report);
  const endedAt = latestTimeOf(Date.now(), clockOffsetMs);
  const pruned = await prune(withObsoleteCopies(copies, endedAt), withRestoresInProgress(state, restores), request, context, report);
  report.notes.push(...deletionNotes(before, pruned.copies, state, forgotten));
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
  await commitAndPrune(dir, manifest, pruned);
  const removal = await removeForgottenFiles({ dir, manifest }, forgotten, before, source);
  const problems = [...gaps.problems, ...removal.problems];
  const summary = summarizeBackup({ dir, identity, manifest }, additions);
  if (report.failures.length > 0) throw new IncompleteBackupError(report.failures, problems, summary);
  const checkpointSummaries = await summarizeCheckpoints(dir, checkpoints.entries, applications);
  const prunedBytes = pruned.bytes + (await checkpoints.prune());
  const notes = [...report.notes, ...gaps.notes, ...merged.notes, ...checkpoints.notes, ...removal.notes];
  return { ...summary, applications: checkpointSummaries, prunedBytes, missing: [...summary.missing, ...problems], notes };
}

function reportRebuild(copies: readonly TopicCopy[], hasLostDetails: boolean, { missing, notes }: Report): void {
  if (hasLostDetails) missing.push(REBUILT_MANIFEST);
  else if (copies.length > 0) notes.push(CONTINUED_WITHOUT_MANIFEST);
}

async function commitAndPrune(dir: string, manifest: Manifest, { obsolete }: PrunedBackup): Promise<void> {
  await commitManifest(dir, manifest);
  for (const path of obsolete) await rm(path, { recursive: true, force: true });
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

function deletionNotes(
  before: readonly TopicCopy[],
  after: readonly TopicCopy[],
  { existing }: SourceState,
  forgotten: readonly string[],
): readonly string[] {
  const kept = copiesByTopic(after);
  return [...copiesByTopic(before)].flatMap(([topic, copies]) => {
    if (forgotten.includes(topic)) return [];
    if (!kept.has(topic)) return [`Topic ${topic} was deleted from the cluster, and --keep has now pruned the last of its records.`];
    const isNewlyDeleted = !existing.has(topic) && copies.at(-1)?.closedAt === null;
    return isNewlyDeleted
      ? [`Topic ${topic} was deleted from the cluster. Its records stay in the backup, unless --keep prunes them.`]
      : [];
  });
}

const withRestoresInProgress = (state: SourceState, later: RestoreRecords): SourceState => ({
  ...state,
  restores: restoresInProgress(state, later),
});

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
