// topics tail: prints the newest records of a topic, or reads from a given position. Read-only; commits no offsets.
import { formatOpenTransactions } from '../../model/queries/transactions.js';
import { readFetchableEndOffsets } from '../../kafka/live.js';
import { AppError, toAppError } from '../../errors/app-error.js';
import type { FetchedRecord } from '../../model/kafka-admin.js';
import type { TopicState } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { parseSeekPosition, type SeekPosition } from '../../model/seek-position.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { requireTopic, withKafkaAdmin, type KafkaAdminContext } from '../../run/kafka-context.js';
import { startOffsetOf, type LogOffsetRange } from './tail/start-offset.js';
import { boundsText, noRecordsMessage, rangeText } from './tail/notes.js';
import { createPrefetchingFetch, type FetchStart } from './tail/prefetch.js';
import {
  containsText,
  readLastRecords,
  readOffsetRange,
  searchPartitionBackwards,
  storedPartOf,
  type PartitionReader,
  type PartitionSearchState,
  type RecordQuery,
} from './tail/read-records.js';
import { FETCH_MAX_BYTES } from './tail/search-range.js';
import { recordDecoderFor, type SchemaRegistryOptions } from './tail/schema-registry.js';
import { listOpenTransactions } from './transactions.js';
import { formatLocalTime } from '../../util/local-time.js';
import { pluralize } from '../../util/text.js';
import { sumOf } from '../../util/collections.js';
import { systemClock } from '../../util/clock.js';

export interface TopicTailOptions extends FlowOptions, SchemaRegistryOptions {
  readonly topic: string;
  /** Start position as the user typed it; null for the newest records. */
  readonly from: string | null;
  /** Records per partition or, with `grep`, total matches. Null means the newest ten, or all records when `from` is set. */
  readonly count: number | null;
  /** Empty for all partitions. */
  readonly partitions: readonly number[];
  /** Print only records whose key, value or headers contain this text. */
  readonly grep: string | null;
  readonly follow: boolean;
  readonly lineOf: (partition: number, record: FetchedRecord) => string;
  readonly onLine: (line: string) => void;
}

export interface TopicTailResult {
  readonly topic: string;
  readonly records: number;
}

const DEFAULT_COUNT = 10;
const POLL_MS = 500;
/** Initial number of offsets to search for matches; doubles with each pass. */
const INITIAL_SEARCH_WINDOW = 2000;
const MAX_SEARCH_WINDOW = 2_048_000;
/** Maximum number of partitions for which the result of a timestamp lookup is shown. */
const MAX_TIME_NOTES = 3;

/** `end` is the last stable offset. */
interface PartitionLog extends LogOffsetRange {
  readonly partition: PartitionId;
  readonly highWatermark: number;
}

/** Exits with 3 if a partition or a record could not be read. @throws AppError USAGE for an unknown topic, partition or position */
export function tail(options: TopicTailOptions): Promise<Outcome<TopicTailResult>> {
  const position = options.from === null ? null : parseSeekPosition(options.from, Date.now());
  return withKafkaAdmin(options, async (kafka) => {
    const topic = requireTopic(options.topic, kafka.metadata);
    const run = new TopicTail(kafka, topic, options);
    await run.useSchemaRegistry();
    const logs = await run.readLogRanges();
    if (position === null || (options.grep !== null && position.kind === 'end')) await run.printNewest(logs);
    else await run.printFrom(logs, position);
    await run.noteTransactions(logs);
    if (options.follow) await run.follow(logs);
    const result = { topic: topic.name, records: run.printed };
    return { cluster: kafka.cluster.name, ok: run.complete, exitCode: run.complete ? 0 : 3, result };
  });
}

class TopicTail {
  complete = true;
  printed = 0;
  private readonly kafka: KafkaAdminContext;
  private readonly topic: TopicState;
  private readonly options: TopicTailOptions;
  private reader: PartitionReader;
  private readonly query: RecordQuery;

  constructor(kafka: KafkaAdminContext, topic: TopicState, options: TopicTailOptions) {
    this.kafka = kafka;
    this.topic = topic;
    this.options = options;
    this.reader = { admin: kafka.admin, onUnreadable: this.noteUnreadable };
    const matches = options.grep === null ? (): boolean => true : containsText(options.grep);
    this.query = { count: options.count ?? DEFAULT_COUNT, matches, lineOf: options.lineOf };
  }

  async useSchemaRegistry(): Promise<void> {
    const decoder = await recordDecoderFor(this.kafka.cluster, this.options, this.noteUnreadable);
    const { grep } = this.options;
    const containing = grep === null || decoder !== null ? undefined : storedPartOf(grep);
    this.reader = { ...this.reader, containing, decode: decoder?.decode.bind(decoder) };
  }

  /** Returns the selected, readable partitions with their current offsets. Reading stops at these end offsets. */
  async readLogRanges(): Promise<readonly PartitionLog[]> {
    const partitions = this.selectedPartitions();
    const { admin } = this.kafka;
    const ends = admin.listOffsets(partitions, 'end');
    const starts = admin.listOffsets(partitions, 'first');
    const [first, end, stable] = await Promise.all([starts, ends, admin.transactions?.stableOffsets(partitions) ?? ends]);
    return partitions.flatMap((partition): readonly PartitionLog[] => {
      const [from, to, high] = [first, stable, end].map((offsets) => offsets.get(partitionName(partition)));
      if (from?.ok === true && to?.ok === true && high?.ok === true)
        return [{ partition, first: from.value, end: to.value, highWatermark: Math.max(to.value, high.value) }];
      const reason = [from, to, high].flatMap((read) => (read?.ok === false ? [read.reason] : []))[0] ?? 'the leader returned no offset';
      this.fail(partition, reason);
      return [];
    });
  }

  /** Prints the last records of each partition or, with `grep`, the last matches overall. */
  async printNewest(logs: readonly PartitionLog[]): Promise<void> {
    const nonEmpty = logs.filter(({ first, end }) => end > first);
    if (logs.every(({ first, highWatermark }) => highWatermark <= first))
      this.note(noRecordsMessage(this.topic.name, { read: logs.length, whole: this.complete }));
    else if (this.options.grep !== null) await this.search(nonEmpty);
    else await this.printLast(nonEmpty);
    const records = this.query.count === 1 ? 'record' : `${this.query.count} records`;
    if (this.options.grep === null && nonEmpty.length > 1)
      this.note(`Showing the last ${records} of each partition, grouped by partition.`);
  }

  /** Explains why the output stops before the high watermark. */
  async noteTransactions(logs: readonly PartitionLog[]): Promise<void> {
    const blocked = logs.filter(({ end, highWatermark }) => end < highWatermark);
    if (blocked.length === 0) return;
    const partitions = blocked.map(({ partition }) => partition);
    const open = await listOpenTransactions(this.kafka, partitions, this.options.sink);
    // The last stable offset and the high watermark are read at different times, so they can differ with no open transaction.
    if (open.length === 0) return;
    const hidden = sumOf(blocked, ({ end, highWatermark }) => highWatermark - end);
    this.note(`The last ${hidden === 1 ? 'offset is' : `${hidden} offsets are`} not shown because a transaction is still open.`);
    for (const note of formatOpenTransactions(open)) this.note(note);
  }

  /** Prints from `position` up to the end offsets read at startup. */
  async printFrom(logs: readonly PartitionLog[], position: SeekPosition): Promise<void> {
    const partitions = logs.map(({ partition }) => partition);
    const times = position.kind === 'time' ? await this.kafka.admin.offsetsForTime(partitions, position.at) : null;
    const exact = [...(times?.values() ?? [])].every((read) => !read.ok || read.value.earliest === read.value.latest);
    const caveat = exact ? '' : ' Offsets are approximate, because the brokers only track when each log segment was last modified:';
    if (position.kind === 'time') this.note(`Reading from ${formatLocalTime(position.at)}.${caveat}`);
    const starts = logs.map((log, i) => {
      const read = times?.get(partitionName(log.partition));
      const bounds = read?.ok === true ? read.value : undefined;
      if (bounds !== undefined && i < MAX_TIME_NOTES) this.note(`${partitionName(log.partition)}: ${boundsText(bounds)}`);
      if (position.kind === 'offset' && (position.offset < log.first || position.offset > log.highWatermark))
        this.note(`${partitionName(log.partition)} has no offset ${position.offset}: ${rangeText(log)}.`);
      return { ...log, from: startOffsetOf(position, log, bounds) };
    });
    await this.printPartitions(starts);
    const scanned = sumOf(starts, ({ from, end }) => Math.max(0, end - from));
    if (this.options.grep !== null && this.printed === 0 && this.complete && !this.options.signal.aborted)
      this.note(`0 matches in ${pluralize(scanned, 'record')}.`);
  }

  /** Prints one partition at a time, each up to the end offset read at startup. */
  private async printPartitions(logs: readonly (PartitionLog & FetchStart)[]): Promise<void> {
    const { grep, count } = this.options;
    const nonEmpty = logs.filter(({ from, end }) => from < end);
    this.readAhead(nonEmpty);
    for (const log of nonEmpty) {
      const limit = count === null ? Infinity : grep === null ? count : count - this.printed;
      if (limit > 0) await this.printRange(log, log.from, log.end, limit);
    }
  }

  private readAhead(starts: readonly FetchStart[]): void {
    const { admin } = this.kafka;
    this.reader = { ...this.reader, admin: { fetch: createPrefetchingFetch(admin.fetch.bind(admin), starts, FETCH_MAX_BYTES) } };
  }

  /** Prints new records until the signal fires. */
  async follow(logs: readonly PartitionLog[]): Promise<void> {
    const { signal } = this.options;
    const positions = new Map(logs.map(({ partition, end }) => [partition, end]));
    const isAborted = (): boolean => signal.aborted;
    let lastError = '';
    while (!isAborted()) {
      await systemClock.sleep(POLL_MS, signal);
      try {
        const ends = await readFetchableEndOffsets(this.kafka.admin, [...positions.keys()]);
        for (const [partition, at] of positions) {
          const end = ends.get(partitionName(partition));
          if (end?.ok !== true) throw new AppError('WIRE_FAILED', `${partitionName(partition)}: ${end?.reason ?? 'unknown'}`, { todo: [] });
          // The end offset goes backwards if the topic is recreated.
          positions.set(partition, await this.printRange({ partition }, Math.min(at, end.value), end.value));
        }
        lastError = '';
      } catch (error) {
        const { message } = toAppError(error);
        if (!isAborted() && message !== lastError) this.note(`${message}. Retrying; press Ctrl-C to stop.`);
        lastError = message;
      }
    }
  }

  /** Searches all partitions backwards in rounds, the same number of offsets each, until there are enough matches. */
  private async search(logs: readonly PartitionLog[]): Promise<void> {
    const searched = logs.map((log): PartitionSearchState => ({ ...log, from: log.end, found: [] }));
    const found = (): number => sumOf(searched, (log) => log.found.length);
    const hasMore = ({ from, first }: PartitionSearchState): boolean => from > first;
    const isDone = (): boolean => found() >= this.query.count || !searched.some(hasMore);
    for (let size = INITIAL_SEARCH_WINDOW; !isDone(); size = Math.min(2 * size, MAX_SEARCH_WINDOW)) {
      const open = searched.filter(hasMore);
      this.readAhead(open.map(({ partition, first, from }) => ({ partition, from: Math.max(first, from - size) })));
      for (const log of open) await this.tryRead(log.partition, () => searchPartitionBackwards(this.reader, log, size, this.query));
    }
    // Approximate a record's age by its distance from the end of its partition.
    const matches = searched.flatMap((log) => log.found.map(({ offset, line }) => ({ line, age: log.end - offset })));
    const newest = matches.toSorted((a, b) => b.age - a.age).slice(-this.query.count);
    for (const { line } of newest) this.print(line);
    const scanned = sumOf(searched, ({ from, end }) => end - from);
    const all = sumOf(searched, ({ first, end }) => end - first);
    const caveat = newest.length > 0 && logs.length > 1 ? ' The order across partitions is approximate.' : '';
    this.note(`${newest.length === 1 ? '1 match' : `${newest.length} matches`} in the last ${scanned} of ${all} records.${caveat}`);
  }

  private async printLast(logs: readonly PartitionLog[]): Promise<void> {
    this.readAhead(logs.map(({ partition, first, end }) => ({ partition, from: Math.max(first, end - this.query.count) })));
    for (const log of logs)
      await this.tryRead(log.partition, async () => {
        for (const { line } of await readLastRecords(this.reader, log, this.query)) this.print(line);
      });
    if (this.printed === 0 && this.complete) this.note('There are no committed records to show.');
  }

  /** @returns the offset at which reading stopped */
  private async printRange({ partition }: Pick<PartitionLog, 'partition'>, from: number, to: number, limit = Infinity): Promise<number> {
    let [printedHere, at] = [0, from];
    await this.tryRead(partition, async () => {
      at = await readOffsetRange(this.reader, partition, from, to, (records) => {
        for (const record of records.filter(this.query.matches)) {
          this.print(this.query.lineOf(partition.partition, record));
          printedHere += 1;
          if (printedHere === limit) return false;
        }
        return !this.options.signal.aborted;
      });
    });
    return at;
  }

  private selectedPartitions(): readonly PartitionId[] {
    const { name, partitions } = this.topic;
    const existing = partitions.map(({ partition }) => partition).toSorted((a, b) => a - b);
    const unknown = this.options.partitions.find((partition) => !existing.includes(partition));
    if (unknown !== undefined)
      throw new AppError('USAGE', `Topic ${name} has no partition ${unknown}.`, {
        todo: [`Valid partitions are 0 to ${existing.length - 1}.`],
      });
    return existing
      .filter((partition) => this.options.partitions.length === 0 || this.options.partitions.includes(partition))
      .map((partition) => ({ topic: name, partition }));
  }

  private async tryRead(partition: PartitionId, read: () => Promise<void>): Promise<void> {
    try {
      await read();
    } catch (error) {
      if (this.options.signal.aborted) throw error;
      this.fail(partition, toAppError(error).message);
    }
  }

  private fail(partition: PartitionId, reason: string): void {
    this.complete = false;
    this.note(reason.startsWith(partitionName(partition)) ? reason : `Could not read ${partitionName(partition)}: ${reason}`);
  }

  private print(line: string): void {
    this.printed += 1;
    this.options.onLine(line);
  }

  private readonly noteUnreadable = (text: string): void => {
    this.complete = false;
    this.note(text);
  };

  private readonly note = (text: string): void => this.options.sink({ kind: 'note', text });
}
