// Copies the selected topics in one run of a backup.
import { errorMessageOf } from '../../../../errors/app-error.js';
import type { FlowOptions } from '../../../../run/options.js';
import { copiesByTopic } from '../../model/copies.js';
import type { TopicCopy } from '../../model/manifest.js';
import { restoreIdOf, type RestoreRecords } from '../../model/restore-record.js';
import { couldNotRead, readGroups, restoreInto, type SourceState } from './cluster-state.js';
import { readLeaderships, substituteTimesOf, type BackupSource } from './source.js';
import { isRepartitionTopic } from '../../../../model/queries/topics.js';
import { withProgressMessage } from '../../../../run/phase.js';
import { copyPartitions } from './copy-order.js';
import type { LogAccess } from './partition-log.js';
import { sumOf } from '../../../../util/collections.js';
import type { SourceTopic } from '../../model/source-topic.js';
import type { TopicAdditions } from '../../plan/topic-result.js';
import type { TopicRun } from '../../plan/topic-run.js';
import {
  finishTopic,
  discardTopic,
  beginTopic,
  partitionFailure,
  copiersOf,
  concludePass,
  replaceCopies,
  type TopicContext,
  type TopicPass,
} from './topic-backup.js';
import { forEachInParallel, progressReporter, Retrier } from '../../../../run/transfer.js';

/** A truncation, and then missing files of the new copy, can each cause another pass. */
const MAX_PASSES = 4;

/** The messages of a run. `failures` cause exit code 1, and `missing` exit code 3. */
export interface Report {
  readonly failures: string[];
  readonly missing: string[];
  readonly notes: string[];
}

export type RunContext = Omit<TopicContext, 'retrier' | 'substituteTimes' | 'recentTimes' | 'progress'> &
  Pick<FlowOptions, 'sink'> & { readonly readRestores: () => Promise<RestoreRecords> };

interface SavedTopics {
  readonly copies: readonly TopicCopy[];
  /** By the id of each copy. */
  readonly additions: ReadonlyMap<string, TopicAdditions>;
  /** As of the end of the run. */
  readonly restores: RestoreRecords;
  /** The topics of --forget whose earlier copies are not in `copies`. */
  readonly forgotten: readonly string[];
}

export async function backUpTopics(
  state: SourceState,
  before: readonly TopicCopy[],
  run: RunContext,
  report: Report,
): Promise<SavedTopics> {
  const { source, sink, signal, now, previousAt } = run;
  const known = new Map(copiesByTopic(before));
  // Kafka Streams purges its repartition topics within seconds, so they come first.
  const topics = state.topics
    .filter((topic) => canBackUp(topic, report))
    .toSorted((a, b) => Number(isRepartitionTopic(b.topic)) - Number(isRepartitionTopic(a.topic)));
  const forgotten = run.forget.filter((name) => !state.topics.some(({ topic }) => topic === name));
  for (const topic of forgotten) known.delete(topic);
  const lastCopyOf = ({ topic }: SourceTopic): TopicCopy | undefined => (run.forget.includes(topic) ? undefined : known.get(topic)?.at(-1));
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
    let outcome = await (reason === undefined
      ? finishTopic(one, later?.get(topic) ?? groups, state.hasAllOffsets, context)
      : discardTopic(one, reason, run.dir));
    if (run.forget.includes(topic)) {
      outcome = await replaceCopies(one, outcome, known.get(topic) ?? [], run.dir);
      if (outcome.failures.length === 0) forgotten.push(topic);
    }
    known.set(topic, outcome.copies);
    for (const [copy, added] of outcome.additions) additions.set(copy, added);
    report.failures.push(...outcome.failures);
    report.notes.push(...outcome.notes);
  }
  const copies = [...known.values()]
    .flat()
    .map((copy) => (state.existing.has(copy.topic) ? copy : { ...copy, closedAt: copy.closedAt ?? now }))
    .map((copy) => (copy.lastBackup === now ? withMirrorRole(copy, source) : copy));
  return { copies, additions, restores, forgotten };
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
