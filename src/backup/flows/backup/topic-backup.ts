// The backup of one topic in one run. It takes another pass if the first one shows that the last copy cannot be continued.
import { rm } from 'node:fs/promises';
import { compactionOf, EMPTY_PARTITION, hasEverHadRecords, newCopy } from '../../live/copies.js';
import { reusePrefix } from '../../live/reuse.js';
import type { PartitionCopy, SavedGroup, TopicCopy } from '../../model/manifest.js';
import { removeSegmentsAfter } from '../../live/partition-files.js';
import { restoreIdOf, startOffsetOf } from '../../live/restore-record.js';
import { copyDirOf, partitionDirOf } from '../../live/segments.js';
import { AppError } from '../../../errors/app-error.js';
import { formatList, pluralize } from '../../../util/text.js';
import { errorMessageOf } from '../../../errors/reason.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { couldNotRead, readBounds, type SourceTopic } from './cluster-state.js';
import { findTruncation } from './continuity.js';
import { PartitionCopier, type CopyContext } from './copy-partition.js';
import { compactionSince, isSameTopic, mayHaveMissedTombstones, reasonForNewCopy, TOMBSTONES_EXPIRED, type RunTime } from './new-copy.js';
import { PartitionLog } from './partition-log.js';
import { inspectCopies, repairPartition } from './repair.js';
import { restoreStatusOf, withRestoredRecords, type RestoreOrigin } from './restored-topic.js';
import { lostOf, markMovedGroups, withEarlierOffsets } from './saved-groups.js';
import type { TopicAdditions } from './summary.js';
import { sumOf } from '../../../util/collections.js';

export interface TopicContext extends CopyContext, RunTime {
  readonly dir: string;
  readonly backupId: string;
  readonly signal: AbortSignal;
}

export class TopicBackup {
  /** Why partitions could not be read to their end. */
  readonly failures: string[] = [];
  /** Other reasons why the backup of the topic is incomplete. */
  readonly problems: string[] = [];
  readonly notes: string[] = [];
  topic: SourceTopic;
  private readonly context: TopicContext;
  private readonly recentTimes: CopyContext['substituteTimes'];
  /** The topic's copies in the previous manifest. */
  private readonly before: readonly TopicCopy[];
  private earlier: readonly TopicCopy[];
  private copy: TopicCopy;
  /** The copiers of all passes, each with the id of the copy that it wrote to. */
  private readonly finished: { readonly copy: string; readonly copier: PartitionCopier }[] = [];
  private lostBetweenCopies: { readonly copy: string; readonly lost: number } | undefined;

  /** @param recentTimes covers only the records since the last backup, and is quicker to read */
  constructor(topic: SourceTopic, before: readonly TopicCopy[], context: TopicContext, recentTimes: CopyContext['substituteTimes']) {
    [this.topic, this.before, this.context, this.recentTimes] = [topic, before, context, recentTimes];
    this.earlier = before.slice(0, -1);
    this.copy = before.at(-1) ?? newCopy(topic.topic, topic.topicId, undefined, context.now);
  }

  async begin(): Promise<void> {
    const { topic, context } = this;
    // A copy from a rebuilt manifest has no configs, and may be closed now.
    if (this.before.length > 0 && compactionOf(this.copy) === null && isSameTopic(this.copy, topic))
      this.copy = { ...this.copy, ...topic.configs };
    const { copy } = this;
    const reason = this.before.length === 0 ? null : reasonForNewCopy(copy, topic, context);
    if (reason !== null) this.startCopy(reason);
    if (reason !== null && isSameTopic(copy, topic)) {
      const emptied = this.copy.restore === undefined ? topic.restore : undefined;
      // A killed run may have begun a copy with the same id before the topic was emptied for the restore.
      if (emptied !== undefined) await rm(copyDirOf(context.dir, this.copy), { recursive: true, force: true });
      const starts = emptied?.partitions.map(startOffsetOf) ?? topic.partitions.map(({ first }) => first ?? 0);
      const lost = sumOf([...starts.entries()], ([i, start]) => Math.max(0, start - (copy.partitions[i]?.position ?? 0)));
      this.lostBetweenCopies = { copy: copy.directory, lost };
    }
    if (topic.restore !== undefined) this.copy = { ...this.copy, restore: { id: restoreIdOf(topic.restore), source: null } };
    const origin = this.origin();
    if (origin !== undefined) this.copy = await withRestoredRecords(this.copy, origin, topic, context.now);
  }

  nextPass(): readonly PartitionCopier[] {
    const { copy, topic } = this;
    const context = copy.isUnfinished === true ? this.context : { ...this.context, substituteTimes: this.recentTimes };
    const mayBeCompacted = compactionSince(copy, topic) !== false;
    return topic.partitions.map((bounds, partition) => {
      const place = { topic: copy.topic, partition, dir: partitionDirOf(context.dir, copy, partition) };
      const saved = copy.partitions[partition] ?? EMPTY_PARTITION;
      return new PartitionCopier({ ...bounds, ...place, saved, isExpectedWhole: copy.isUnfinished !== true, mayBeCompacted }, context);
    });
  }

  /** Records an error as a failure of the partition, unless it must end the whole run. */
  async attempt(partition: PartitionId, work: () => Promise<void>): Promise<void> {
    await work().catch((error: unknown) => {
      const isLocal = error instanceof AppError && ['OUTPUT_FAILED', 'BACKUP_INVALID'].includes(error.code);
      if (this.context.signal.aborted || isLocal) throw error;
      this.failures.push(couldNotRead(partitionName(partition), errorMessageOf(error)));
    });
  }

  /** @returns whether the topic has a new copy that needs a pass */
  async afterPass(copiers: readonly PartitionCopier[], mayRepeat: boolean): Promise<boolean> {
    const { copy, topic } = this;
    this.finished.push(...copiers.map((copier) => ({ copy: copy.directory, copier })));
    // Partitions are missing after a return to a cold copy from before they were added.
    this.copy = { ...copy, partitions: [...copiers.map(({ saved }) => saved), ...copy.partitions.slice(copiers.length)] };
    const truncated = copiers.filter(({ isTruncated }) => isTruncated).map(({ job }) => job);
    const isTruncated = truncated.length > 0 || copy.partitions.length > copiers.length;
    const isCompacted = compactionSince(copy, topic) === true;
    let reason: string | null = null;
    if (isTruncated)
      reason = `Kafka ${isCompacted ? 'may have' : 'has'} dropped saved records of ${formatList(truncated.map(partitionName), 3) || 'partitions that no longer exist'} by truncation`;
    else if (isCompacted && copiers.some((copier) => this.mayLackTombstones(copier))) reason = TOMBSTONES_EXPIRED;
    else if (this.failures.length === 0 && !(await this.repair()) && isCompacted)
      reason = 'it is compacted, and files of its last copy are gone';
    if (reason === null) return false;
    if (!mayRepeat) this.failures.push(`Could not finish the backup of ${topic.topic}, because ${reason}.`);
    // A partition that cannot be read would be missing from the new copy.
    if (this.failures.length > 0 && (isCompacted || !mayRepeat)) return false;
    await this.attempt(truncated[0] ?? { topic: topic.topic, partition: 0 }, () =>
      this.prepareNewCopy(reason, isCompacted ? null : truncated),
    );
    if (this.copy.directory === copy.directory) return false;
    this.failures.length = 0;
    return true;
  }

  private mayLackTombstones({ job, saved, adoptedAt }: PartitionCopier): boolean {
    const hasSkippedOffsets = saved.position - job.saved.position > saved.records - job.saved.records;
    const since = Math.min(adoptedAt, job.saved.position > 0 ? this.copy.lastBackup : Infinity);
    return (
      hasSkippedOffsets && since < Infinity && mayHaveMissedTombstones(this.copy, this.topic, since, { ...this.context, now: Date.now() })
    );
  }

  /** @param truncated null for a full copy; otherwise the new copy begins with the saved records from before the truncation */
  private async prepareNewCopy(reason: string, truncated: readonly PartitionId[] | null): Promise<void> {
    const { context, topic, copy } = this;
    const ids = topic.partitions.map((_, partition) => ({ topic: topic.topic, partition }));
    const next = newCopy(topic.topic, topic.topicId, copy, context.now);
    const partitions: PartitionCopy[] = [];
    const cutPartitions = new Set(truncated?.map(({ partition }) => partition));
    if (truncated !== null) await rm(copyDirOf(context.dir, next), { recursive: true, force: true });
    for (const id of truncated === null ? [] : ids) {
      const [from, saved = EMPTY_PARTITION] = [partitionDirOf(context.dir, copy, id.partition), copy.partitions[id.partition]];
      const cut = cutPartitions.has(id.partition) ? await findTruncation(new PartitionLog(id, context), from, saved) : null;
      partitions.push(await reusePrefix(from, saved, partitionDirOf(context.dir, next, id.partition), cut));
    }
    this.topic = { ...topic, partitions: ids.map(await readBounds(context.source, ids)) };
    this.startCopy(reason);
    this.copy = { ...this.copy, partitions };
  }

  private startCopy(reason: string): void {
    const { copy, topic, context } = this;
    const isContinued = isSameTopic(copy, topic) && copy.restore?.id === (topic.restore && restoreIdOf(topic.restore));
    const { config, inherited, groups, hotList, restore } = copy;
    this.earlier = [...this.earlier, { ...copy, closedAt: copy.closedAt ?? context.now }];
    this.copy = {
      ...newCopy(topic.topic, topic.topicId, copy, context.now),
      ...(isContinued && { config, inherited, groups, hotList, restore }),
    };
    if (hasEverHadRecords(copy))
      this.notes.push(
        `Started a new copy of ${topic.topic}, because ${reason}. "restore --copy ${copy.directory}" restores the earlier one.`,
      );
  }

  /** @returns whether the copy has all its files afterwards */
  private async repair(): Promise<boolean> {
    const { copy, context } = this;
    const partitions = [...copy.partitions];
    let isWhole = true;
    for (const inspected of await inspectCopies(context.dir, [copy])) {
      if (inspected.files.isIntact) continue;
      await this.attempt(inspected, async () => {
        const { saved, fetched } = await repairPartition(inspected, compactionSince(copy, this.topic) !== false, context);
        partitions[inspected.partition] = saved;
        isWhole &&= saved !== inspected.saved;
        if (fetched > 0)
          this.notes.push(
            `Fetched ${pluralize(fetched, 'record')} of ${partitionName(inspected)} again, because files were missing or damaged.`,
          );
      });
    }
    this.copy = { ...copy, partitions };
    return isWhole;
  }

  private origin(): RestoreOrigin | undefined {
    const { restore: record } = this.topic;
    const source = record?.backup === this.context.backupId ? this.earlier.find(({ directory }) => directory === record.copy) : undefined;
    return record && source && { dir: this.context.dir, record, source };
  }

  get hasFetched(): boolean {
    return this.finished.some(({ copier: { job, saved } }) => saved.position !== job.saved.position);
  }

  /** By the id of each copy. @param laterGroups the topic's groups at the end of the run */
  additions(laterGroups: readonly SavedGroup[]): ReadonlyMap<string, TopicAdditions> {
    const { lostBetweenCopies: before } = this;
    const additions = new Map(before && [[before.copy, { newRecords: 0, newBytes: 0, lost: before.lost }]]);
    for (const { copy, copier } of this.finished) {
      const { newRecords = 0, newBytes = 0, lost = 0 } = additions.get(copy) ?? {};
      const { job, saved } = copier;
      additions.set(copy, {
        newRecords: newRecords + saved.records - job.saved.records,
        newBytes: newBytes + saved.bytes - job.saved.bytes,
        lost: lost + lostOf(copier, laterGroups),
      });
    }
    return additions;
  }

  /** @param laterGroups the topic's groups at the end of the run @returns all copies of the topic */
  async finish(laterGroups: readonly SavedGroup[], hasAllOffsets: boolean): Promise<readonly TopicCopy[]> {
    const { copy, topic, context, failures } = this;
    const keepsEarlier = !hasAllOffsets || failures.length > 0;
    const groups = markMovedGroups(topic.groups, laterGroups);
    const byPartition: PartitionCopier[][] = [];
    for (const { copier } of this.finished) (byPartition[copier.job.partition] ??= []).push(copier);
    const partitions = copy.partitions.map((saved, partition) => {
      const copiers = byPartition[partition] ?? [];
      const purged = sumOf(copiers, (copier) => copier.saved.lost - copier.job.saved.lost - lostOf(copier, laterGroups));
      const lostUpTo = copiers.findLast((copier) => lostOf(copier, laterGroups) > 0)?.lostUpTo ?? saved.lostUpTo;
      return { ...saved, lost: Math.max(0, saved.lost - purged), lostUpTo };
    });
    const updated: TopicCopy = {
      ...copy,
      ...(topic.configs ?? { inherited: copy.inherited ?? {} }),
      ...(failures.length === 0 && { lastBackup: context.now, clockOffsetMs: context.clockOffsetMs ?? undefined, isUnfinished: undefined }),
      topicId: topic.topicId ?? copy.topicId,
      closedAt: null,
      replicationFactor: topic.replicationFactor,
      partitions,
      groups: keepsEarlier ? withEarlierOffsets(groups, copy.groups) : groups,
      hotList: topic.hotList ?? (keepsEarlier ? copy.hotList : null),
    };
    const restore = await this.restoreStatus(updated);
    this.reportOpenTransactions(updated);
    return [...this.earlier, { ...updated, restore, failures: [...failures, ...this.problems] }];
  }

  private async restoreStatus(copy: TopicCopy): Promise<TopicCopy['restore']> {
    const origin = this.origin();
    if (copy.restore === undefined) return undefined;
    // Without the record of the restore, any new record may be from another producer.
    if (origin === undefined)
      return this.finished.some(({ copier }) => copier.saved.records > copier.job.saved.records)
        ? { ...copy.restore, source: null }
        : copy.restore;
    const { defersToSource, hidesRecords } = await restoreStatusOf(copy, origin, this.topic, compactionOf(copy) === true);
    if (hidesRecords)
      this.problems.push(
        `Another producer has written to ${copy.topic} before its restore had finished. A restore uses the copy from before; "restore --copy ${copy.directory}" restores the topic as it is now.`,
      );
    else if (defersToSource)
      this.notes.push(
        `${copy.topic} has only records that were restored from copy ${origin.source.directory}, so a restore still uses that copy.`,
      );
    return { ...copy.restore, source: defersToSource ? origin.source.directory : null };
  }

  private reportOpenTransactions({ topic, directory, partitions }: TopicCopy): void {
    const earlier = this.before.find((copy) => copy.directory === directory)?.partitions ?? [];
    for (const [partition, { heldBack, position }] of partitions.entries())
      if (heldBack > 0 && (earlier[partition]?.heldBack ?? 0) > 0 && earlier[partition]?.position === position)
        this.problems.push(
          `A transaction has blocked ${partitionName({ topic, partition })} at offset ${position} since the previous backup.`,
        );
    const count = sumOf(partitions, ({ heldBack }) => heldBack);
    if (count > 0)
      this.notes.push(
        `An open transaction holds back the last ${pluralize(count, 'offset')} of ${topic}. A later backup will add the committed records.`,
      );
  }

  /** Removes what this run has fetched, because it may be from another topic with the same name. @returns the copies as they were */
  async discard(reason: string): Promise<readonly TopicCopy[]> {
    const { dir } = this.context;
    for (const copy of [...this.earlier, this.copy]) {
      const known = this.before.find(({ directory }) => directory === copy.directory);
      if (known === undefined) await rm(copyDirOf(dir, copy), { recursive: true, force: true });
      else for (const i of copy.partitions.keys()) await removeSegmentsAfter(partitionDirOf(dir, copy, i), known.partitions[i]?.next ?? 0);
    }
    this.lostBetweenCopies = undefined;
    this.finished.length = this.notes.length = this.failures.length = 0;
    this.failures.push(`Could not back up ${this.topic.topic}, because ${reason}.`);
    return this.before;
  }
}
