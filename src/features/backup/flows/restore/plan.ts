// Plans a restore: refuses what cannot work, and lists what the user should know first.
import { firstRecordsOf, timeRangeOf, recordsOfSlice, type TimeRange, type BatchSlice } from '../../live/partition-reader.js';
import { KAFKA_INTERNAL_TOPICS } from '../../../../model/queries/internal-topics.js';
import { collisionKey } from '../../../../model/queries/topics.js';
import { AppError } from '../../../../errors/app-error.js';
import { kafkaGenerationOf } from '../../../../kafka/index.js';
import { unlistedFileNotes } from '../backup/gaps.js';
import { inspectCopies } from '../backup/repair.js';
import { chooseCopy, otherCopyNotes, restoredStateNotes, selectTopics } from './choose.js';
import { groupNotes } from './group-notes.js';
import { readTargetGroups, translateGroups, type TranslatedGroup } from './groups.js';
import type { CombinedBackup } from './pair.js';
import { foreignRecordsError, planTopicRestore, type RestoreRequest, type TopicRestore } from './plan-topic.js';
import { reviewQuixChangelogs } from './quix-changelogs.js';
import { raisedRetentionOf, restoredExtentOf, withConfigs, type RestoredExtent } from './retention.js';
import type { RestoreTarget } from './target.js';
import {
  copyProblems,
  lastRoundProblems,
  missingRecordNotes,
  purgedRecordNotes,
  retentionNotes,
  settingNotes,
  untilNotes,
} from './topic-notes.js';
import { featureResourcesOf } from '../../../../model/feature-resources.js';
import type { ApplicationRestore, ParticipantRestore } from '../participants.js';
import { effectiveConfigOf } from '../../model/copies.js';
import { producibleBatches } from '../../live/rebatch.js';
import { BatchRejectedError } from '../../../../model/record-log.js';
import { decodeContent } from '../../../../wire/kafka-4/raw-batch.js';
import { applicationComponentOf } from '../../../../model/queries/applications.js';
import { matchesAnyPattern } from '../../../../model/queries/topic-patterns.js';
import { formatList } from '../../../../util/text.js';
import { maxBatchBytesOf } from './final-config.js';
import { writeError } from './write-partition.js';
import { checkpointRestoreContextOf, type LimitedRequest } from './restored-logs.js';

export interface RestorePlan {
  readonly topics: readonly (TopicRestore & { readonly timeRange: TimeRange | null; readonly extent: RestoredExtent })[];
  readonly groups: readonly TranslatedGroup[];
  readonly feature: ParticipantRestore;
  readonly applications: readonly ApplicationRestore[];
  /** The components that should run once it is done. */
  readonly deployments: readonly string[];
  /** Whether the backup has everything that its last run was to save. */
  readonly isComplete: boolean;
  readonly notes: readonly string[];
}

export async function planRestore(backup: CombinedBackup, request: LimitedRequest, target: RestoreTarget): Promise<RestorePlan> {
  const selected = selectTopics(backup, request);
  const { isLegacy } = backup.identity;
  const names = selected.topics.map(([{ topic }]) => topic);
  const sources = new Set(names.map(backup.backupOf));
  // After the loss of a host, the last backup is partial for the very checkpoint that is to be restored.
  const problems = new Set(
    (names.length > 0 || request.applications.length > 0 ? [...sources] : [backup]).flatMap(({ manifest }) => manifest.missing),
  );
  const notes = [...selected.notes, ...backup.notesOn(names)];
  const topics: RestorePlan['topics'][number][] = [];
  for (const copies of selected.topics) {
    requireFittingName(request.as ?? copies[0].topic, copies[0].topic, topics, target);
    const source = backup.backupOf(copies[0].topic);
    const { copy, other } = await chooseCopy(source, copies, request);
    const topic = await planTopicRestore(copies, copy, { backup: source, request, target });
    await requireRecordsFit(topic, isLegacy, target);
    const readers = topic.partitions.map(({ reader }) => reader);
    const firsts = await firstRecordsOf(readers);
    const extent = await restoredExtentOf(topic);
    const raised = raisedRetentionOf(topic, extent, target, target.now);
    topics.push({ ...topic, timeRange: timeRangeOf(firsts, readers), extent });
    for (const problem of copyProblems(topic.copy)) problems.add(problem);
    if (!request.staging && request.until === null) for (const problem of lastRoundProblems(topic)) problems.add(problem);
    notes.push(
      ...missingRecordNotes(topic),
      ...(await purgedRecordNotes(topic, copies, target)),
      ...(request.until === null ? [] : await untilNotes(topic, request.until, other)),
      ...otherCopyNotes(copies, copies.find(({ directory }) => directory === topic.copy.directory) ?? copy),
      ...(topic.record === undefined ? restoredStateNotes(copies, topic.copy) : []),
      ...(topic.isFinished
        ? []
        : [...settingNotes(withConfigs(topic, raised), firsts, isLegacy, target), ...retentionNotes(topic, raised, target)]),
    );
  }
  for (const source of sources) {
    const copies = topics.filter((topic) => topic.backup === source).map(({ copy }) => copy);
    notes.push(...unlistedFileNotes(await inspectCopies(source.dir, copies)));
  }
  const groups = request.staging ? [] : await translateGroups(topics);
  notes.push(...reviewQuixChangelogs(topics, groups, target, request.allowDataLoss));
  const feature = await target.participant(backup.manifest, topics, request);
  const context = checkpointRestoreContextOf(backup, request, topics, target);
  const applications = request.staging ? [] : await target.planCheckpoints(context);
  const deployments = deploymentsOf(context.isWholeBackup ? (backup.manifest.deployments ?? []) : [], applications);
  if (feature.names.length === 0 && applications.every(({ apply }) => apply === null)) requireWork(topics, groups, request);
  if (!request.staging) notes.push(...groupNotes(topics, groups, await readTargetGroups(target), target.now));
  const partial = [...problems].map((reason) => `The last backup was partial. ${reason}`);
  return {
    topics,
    groups,
    feature,
    applications,
    deployments,
    isComplete: problems.size === 0,
    notes: [...partial, ...notes, ...feature.notes],
  };
}

function requireOrdinaryTopic(name: string, { resolved }: RestoreTarget): void {
  featureResourcesOf(resolved).requireWritesAllowed(name);
  if (KAFKA_INTERNAL_TOPICS.has(name) || resolved.cluster.topics.some((topic) => topic.internal && topic.name === name))
    throw new AppError('DATA_REFUSED', `Cannot restore into ${name}, which the cluster uses itself.`, {
      todo: ['Leave it out with --exclude, or choose another name with --as.'],
    });
}

function requireFittingName(name: string, original: string, planned: readonly TopicRestore[], target: RestoreTarget): void {
  requireOrdinaryTopic(name, target);
  requireDistinctName(name, planned, target);
  const gaining = target.resolved.cluster.users.filter(({ read, manage = [] }) => {
    const readable = [...read, ...manage];
    return matchesAnyPattern(name, readable) && !readable.includes(name) && !matchesAnyPattern(original, readable);
  });
  if (gaining.length > 0)
    throw new AppError(
      'DATA_REFUSED',
      `Cannot restore ${original} as ${name}: through a wildcard, ${formatList(gaining.map((user) => user.name))} could read it, but not ${original}.`,
      { todo: [`Choose another name. If that access is meant, add ${name} itself to "read".`] },
    );
}

/** @param planned the other topics of this restore */
function requireDistinctName(name: string, planned: readonly TopicRestore[], { resolved: { cluster }, metadata }: RestoreTarget): void {
  const { supports } = kafkaGenerationOf(cluster.software.kafka.version);
  if (!supports.collidingTopicNames || metadata.topics.some((topic) => topic.name === name)) return;
  const taken = [...[...metadata.topics, ...cluster.topics, ...planned].map((topic) => topic.name), ...KAFKA_INTERNAL_TOPICS.keys()];
  const other = taken.find((one) => one !== name && collisionKey(one) === collisionKey(name));
  if (other !== undefined)
    throw new AppError(
      'DATA_REFUSED',
      `Cannot restore into ${name}: Kafka rejects a name that differs from ${other} only in "." and "_".`,
      {
        todo: ['Restore it under another name with --topics TOPIC --as NAME.'],
      },
    );
}

/** A restore cannot remove the records that producers have written since, so a run with no other work is refused. */
function requireWork(topics: readonly TopicRestore[], groups: readonly TranslatedGroup[], { acls }: RestoreRequest): void {
  const resumed = topics.flatMap(({ partitions }) => partitions).find(({ from, to }) => from > to);
  const hasOtherWork = acls || groups.length > 0 || topics.some(({ isFinished, copy }) => !isFinished || copy.hotList !== null);
  if (resumed !== undefined && !hasOtherWork) throw foreignRecordsError(resumed);
}

// Finds records that the target would reject, before anything is written.

/** Reads only the partitions that may have such a record. @throws AppError DATA_REFUSED for headers, TOPIC_FAILED for a large record */
async function requireRecordsFit(topic: TopicRestore, isLegacy: boolean, target: RestoreTarget): Promise<void> {
  const maxBytes = maxBatchBytesOf(topic, target);
  const mustDropHeaders = !target.hasHeadersAndTimes && !isLegacy;
  const sourceLimit = Number(effectiveConfigOf(topic.copy)['max.message.bytes'] ?? maxBytes);
  for (const restored of topic.partitions) {
    const { partition, reader, base, from, to } = restored;
    if (!mustDropHeaders && (topic.copy.partitions[partition]?.largestBatch ?? sourceLimit) <= maxBytes) continue;
    for await (const slice of reader.slices(from - base, to - base)) {
      target.live.signal.throwIfAborted();
      if (mustDropHeaders && recordsOfSlice(slice).some(({ content }) => decodeContent(content).headers.length > 0))
        throw new AppError('DATA_REFUSED', `Cannot restore ${topic.name}: its records have headers, which Kafka 0.8 cannot store.`, {
          todo: ['Restore into a Kafka 4 cluster, or leave the topic out with --exclude.'],
        });
      if (slice.batch.length > maxBytes)
        await requireSplittable(slice, maxBytes).catch((error: unknown) => {
          throw error instanceof BatchRejectedError ? writeError(restored, error) : error;
        });
    }
  }
}

/** @throws BatchRejectedError if a single record exceeds `maxBytes` */
async function requireSplittable(slice: BatchSlice, maxBytes: number): Promise<void> {
  const batches = producibleBatches([slice], { maxBytes });
  while ((await batches.next()).done !== true);
}

/** An application that gets a checkpoint has run, also if the backup has no deployment record. */
const deploymentsOf = (saved: readonly string[], applications: readonly ApplicationRestore[]): readonly string[] => [
  ...saved,
  ...applications.flatMap(({ name, apply }) => (apply === null ? [] : applicationComponentOf(name))),
];
