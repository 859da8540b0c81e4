// The oracle for one topic name: what the history so far says that a restore must give.
import { isStaging } from '../../src/model/queries/topics.js';
import type { MemoryCluster, MemoryTopic } from './memory-cluster.js';
import { isCommitted, type LogRecord } from './partition-log.js';
import { idsOf, journalOf, keyStateOf, readableOf, without } from './records.js';
import { isCompactedName } from './workload.js';

/** The records of a topic since it was created, or since a restore began to fill it. */
export interface Lineage {
  readonly topic: MemoryTopic;
  /** Records from before the topic was emptied for the restore. */
  readonly earlier: ReadonlySet<LogRecord>;
  restore: { readonly copy: string; readonly source: readonly LogRecord[] } | null;
  /** Set if the history allows several outcomes. Only the records that Kafka still has are then required. */
  isAmbiguous: boolean;
}

interface GroupExpectation {
  readonly group: string;
  readonly partition: number;
  readonly metadata: string;
  readonly unread: ReadonlySet<string>;
}

/** The expected result of a restore without --copy and --until. Null fields are not checked. */
export interface Expectation {
  readonly lineage: Lineage | null;
  readonly required: Set<string>;
  /** The required records that Kafka had throughout the last run, which not even --keep may leave out. */
  readonly live: ReadonlySet<string>;
  readonly allowed: ReadonlySet<string> | null;
  /** For a compacted topic, the acceptable values of each key. Null stands for a deleted key, as does a missing entry. */
  readonly keys: ReadonlyMap<string | null, ReadonlySet<string | null>> | null;
  readonly groups: readonly GroupExpectation[];
  /** The effective retention.ms. */
  readonly retentionMs: string | null;
  /** Records that Kafka deleted between two successful backups. */
  readonly missed: readonly string[];
}

const anything = (): Expectation => ({
  lineage: null,
  required: new Set(),
  live: new Set(),
  allowed: null,
  keys: null,
  groups: [],
  retentionMs: null,
  missed: [],
});

export const recordsOf = ({ topic, earlier }: Lineage): readonly LogRecord[] => journalOf(topic).filter((record) => !earlier.has(record));

/** A topic as a backup finds it. */
export interface Snapshot {
  readonly lineage: Lineage;
  readonly readable: readonly LogRecord[];
  /** The records that were below the last stable offset or truncated. */
  readonly settled: ReadonlySet<LogRecord>;
  readonly truncated: ReadonlySet<LogRecord>;
}

export class Ledger {
  readonly name: string;
  readonly isCompacted: boolean;
  expected = anything();
  /** Every record that any restore has given. */
  readonly reachable = new Set<string>();
  /** Records that --keep may have pruned, because the topic had not had them for that long. */
  readonly prunable = new Set<string>();
  /** Records of damaged files whose loss was accepted. */
  readonly lost = new Set<string>();
  private readonly cluster: MemoryCluster;
  private current: Lineage | undefined;
  /** By record, the last time at which the topic is known to have had it. */
  private readonly lastLive = new Map<string, number>();
  /** The partitions' end offsets at the last successful backup. */
  private savedEnds: readonly number[] = [];

  constructor(name: string, cluster: MemoryCluster) {
    this.name = name;
    this.cluster = cluster;
    this.isCompacted = isCompactedName(name);
  }

  /** Undefined while the topic does not exist. */
  get lineage(): Lineage | undefined {
    const topic = this.cluster.topics.get(this.name);
    if (topic !== this.current?.topic) this.current = topic && { topic, earlier: new Set(), restore: null, isAmbiguous: false };
    return this.current;
  }

  /** For a restore into an empty topic. */
  startLineage(topic: MemoryTopic, earlier: Lineage['earlier']): void {
    this.current = { topic, earlier, restore: null, isAmbiguous: false };
  }

  snapshot(): Snapshot | undefined {
    const { lineage } = this;
    if (lineage === undefined) return undefined;
    const { topic } = lineage;
    const truncated = journalOf(topic).filter(({ isTruncated }) => isTruncated);
    const stable = topic.partitions.flatMap(({ journal, lastStable }) => journal.filter(({ offset }) => offset < lastStable));
    return { lineage, readable: readableOf(topic), settled: new Set([...stable, ...truncated]), truncated: new Set(truncated) };
  }

  /** Whether a producer has written to a topic that a restore has not finished, and that lacks records of its source. */
  hasForeignWriteInPartialRestore({ lineage, readable }: Snapshot): boolean {
    const restored = idsOf(recordsOf(lineage));
    const lacking = without(idsOf(lineage.restore?.source ?? []), restored, this.prunable, this.lost);
    return !lineage.isAmbiguous && isStaging(lineage.topic) && lacking.length > 0 && readable.some(({ isRestored }) => !isRestored);
  }

  noteLive(records: readonly LogRecord[], time: number): void {
    for (const id of idsOf(records)) this.lastLive.set(id, time);
  }

  allowPruning(cutoff: number): void {
    if (cutoff === -Infinity) return;
    for (const id of idsOf(this.cluster.allTopics.flatMap(journalOf)))
      if ((this.lastLive.get(id) ?? -Infinity) < cutoff) this.prunable.add(id);
  }

  forget(): void {
    this.expected = anything();
    if (this.lineage?.restore) this.lineage.isAmbiguous = true;
  }

  /** After a backup that selected this topic. @param before the topic when the run began */
  recordBackup(before: Snapshot | undefined, hasSucceeded: boolean): void {
    const { lineage } = this;
    const { lineage: saved } = this.expected;
    // Once the topic is gone, a copy that a truncation has emptied may yield to the one before it.
    const wasEmptied = saved !== null && saved !== lineage && recordsOf(saved).every(({ isTruncated }) => isTruncated);
    if (wasEmptied || lineage !== before?.lineage) this.expected = anything();
    if (lineage === undefined || lineage !== before?.lineage) return;
    const records = recordsOf(lineage);
    // An empty topic leaves the earlier copy as the default.
    if (records.length === 0 && lineage.restore === null && !lineage.isAmbiguous) return;
    const hasOtherRecords = records.some(({ isRestored }) => !isRestored);
    const isStaged = isStaging(lineage.topic);
    if (lineage.restore !== null) {
      const restored = records.filter(({ isRestored }) => isRestored);
      lineage.isAmbiguous ||= restored.some(({ isTruncated }) => isTruncated) || (hasOtherRecords && (isStaged || restored.length === 0));
      const { source } = lineage.restore;
      const isCut = without(idsOf(source), idsOf(restored)).length > 0;
      // The run may not have read any record of another producer: they were written while it ran, or not committed.
      const isRacing =
        hasOtherRecords && records.every((record) => record.isRestored || !before.settled.has(record) || !isCommitted(record));
      if (isRacing && (isStaged || isCut)) {
        this.expected = anything();
        return;
      }
      if (!lineage.isAmbiguous && !hasOtherRecords && (isStaged || (isCut && !this.isCompacted))) {
        this.expectSource(source);
        return;
      }
    }
    const isContinued = this.expected.lineage === lineage && !lineage.isAmbiguous;
    const required = isContinued ? this.expected.required : new Set<string>();
    // A topic without readable records may or may not count as empty.
    const isVisible = before.readable.length > 0 || isContinued || records.some(({ isRestored }) => isRestored);
    if (hasSucceeded && isVisible && !(isStaged && lineage.isAmbiguous)) this.expectComplete(before, required, isContinued);
    else this.expected = { ...anything(), ...(isContinued && { lineage, required }) };
  }

  private expectSource(source: readonly LogRecord[]): void {
    const keys = new Map([...keyStateOf(source)].map(([key, id]) => [key, new Set([id])]));
    this.expected = { ...anything(), ...(this.isCompacted ? { keys } : { required: idsOf(source) }) };
  }

  private expectComplete(before: Snapshot, saved: ReadonlySet<string>, isContinued: boolean): void {
    const { lineage } = before;
    const { topic, isAmbiguous } = lineage;
    const records = recordsOf(lineage).filter(isCommitted);
    const stillReadable = new Set(readableOf(topic));
    const throughout = idsOf(before.readable.filter((record) => stillReadable.has(record)));
    for (const id of throughout) this.lost.delete(id);
    const restored = isAmbiguous ? [] : idsOf(records.filter(({ isRestored }) => isRestored));
    // A truncation cannot be seen once Kafka has deleted the offsets, or by the run during which it happens.
    const hidden = topic.partitions.flatMap(({ journal, start }) => journal.filter(({ offset }) => offset < start));
    const allowed = idsOf([
      ...records.filter((record) => !before.truncated.has(record)),
      ...hidden.filter((record) => records.includes(record)),
    ]);
    const wasTruncated = records.some(({ isTruncated }) => isTruncated);
    const missed = topic.partitions.flatMap(({ journal, start }, partition) =>
      journal.filter((record) => record.offset >= (this.savedEnds[partition] ?? Infinity) && record.offset < start && isCommitted(record)),
    );
    this.savedEnds = topic.partitions.map(({ end }) => end);
    this.expected = {
      lineage,
      required: new Set(this.isCompacted ? [] : [...saved, ...throughout, ...restored]),
      live: this.isCompacted ? new Set() : throughout,
      allowed: isAmbiguous || this.isCompacted ? null : allowed,
      keys: this.isCompacted && (!isAmbiguous || before.readable.length > 0) ? acceptableValues(before, records) : null,
      groups: isAmbiguous || records.some((record) => record.isTruncated && !before.truncated.has(record)) ? [] : this.groupsOf(lineage),
      retentionMs: isAmbiguous ? null : this.cluster.setting(topic, 'retention.ms'),
      missed:
        isContinued && !wasTruncated
          ? [...idsOf(missed.filter((record) => before.settled.has(record) && !before.readable.includes(record)))]
          : [],
    };
  }

  private groupsOf({ topic, earlier }: Lineage): readonly GroupExpectation[] {
    return [...this.cluster.groups].flatMap(([group, { offsets }]) =>
      [...offsets.values()].flatMap(({ topic: name, partition, offset, metadata = '' }) => {
        const journal = topic.partitions[partition]?.journal ?? [];
        const unread = idsOf(journal.filter((record) => record.offset >= offset && !record.isTruncated && !earlier.has(record)));
        return name === this.name ? [{ group, partition, metadata, unread }] : [];
      }),
    );
  }
}

/** The value at the start of the run, or a later one. */
function acceptableValues(before: Snapshot, records: readonly LogRecord[]): Expectation['keys'] {
  const atStart = keyStateOf(before.readable);
  const keys = new Set(records.map(({ key }) => key));
  return new Map(
    [...keys].map((key) => {
      const all = records.filter((record) => record.key === key);
      const wasTruncatedDuringRun = all.some((record) => record.isTruncated && !before.truncated.has(record));
      const later = all.filter((record) => wasTruncatedDuringRun || !before.settled.has(record)).map(({ id }) => id);
      return [key, new Set([atStart.get(key) ?? null, ...later, ...(wasTruncatedDuringRun ? [null] : [])])];
    }),
  );
}
