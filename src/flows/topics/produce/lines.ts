// The algorithm of `topics produce`: writes the input round by round, and keeps track of which lines are stored.
import { randomInt } from 'node:crypto';
import { forEachInParallel } from '../../../run/transfer.js';
import { TopicAudit } from './audit.js';
import { mergeRanges, rangesFrom, rangesOf, type LineRanges } from './line-ranges.js';
import { PartitionWriter } from './partition.js';
import type { ProduceContext } from './find-records.js';
import { recordsOf, UnusableLineError, type LineRecord, type RecordSelection } from './records.js';
import { roundsOf, splitByPartition } from './rounds.js';
import { sumOf } from '../../../util/collections.js';

/** An acks=all request mostly waits for replication. */
const PARALLEL_PARTITIONS = 24;

/** The selected lines that are neither `unwritten` nor `unknown` were acknowledged. */
export interface ProduceReport {
  readonly acknowledged: number;
  /** Empty if all selected lines are stored. */
  readonly failures: readonly unknown[];
  readonly unwritten: LineRanges;
  /** Lines that were sent without a response. In each partition, they precede the unwritten ones. */
  readonly unknown: LineRanges;
  readonly unknownPartitions: readonly number[];
}

/** @param stop ends the run after the current round @throws only before anything is written */
export async function produceLines(
  input: AsyncIterable<Buffer>,
  selection: RecordSelection,
  context: ProduceContext,
  stop: AbortSignal,
): Promise<ProduceReport> {
  const { topic, admin, retrier } = context;
  const [producerId, audit] = await Promise.all([retrier.run(() => admin.log.newProducerId()), TopicAudit.begin(context)]);
  const writers = Array.from({ length: topic.partitions }, (_, partition) => new PartitionWriter(partition, producerId, context));
  // Headers and producer ids both require record format v2.
  const records = recordsOf(input, selection, topic, producerId >= 0);
  const failures: unknown[] = [];
  let [nextLine, turn] = [1, randomInt(topic.partitions)];
  try {
    for await (const round of roundsOf(records, topic)) {
      if (audit.isDue) await audit.run(writers, failures);
      if (failures.length > 0 || stop.aborted) break;
      nextLine = (round.at(-1)?.line ?? 0) + 1;
      const byPartition = splitByPartition(round, topic.partitions, () => turn++ % topic.partitions);
      await writeRound(byPartition, writers, failures);
      if (failures.length > 0) break;
    }
    // Ctrl-C also ends the process that feeds standard input, which then looks complete.
    stop.throwIfAborted();
    if (failures.length === 0) nextLine = Infinity;
  } catch (error) {
    if (stop.aborted) failures.push(stop.reason);
    else failures.push(error);
    if (error instanceof UnusableLineError && !stop.aborted) nextLine = error.line;
  }
  await audit.run(writers, failures);
  return reportOf(writers, nextLine === Infinity ? [] : rangesFrom(selection.lines, nextLine), failures);
}

async function writeRound(
  byPartition: ReadonlyMap<number, readonly LineRecord[]>,
  writers: readonly PartitionWriter[],
  failures: unknown[],
): Promise<void> {
  for (const writer of writers) writer.pending = byPartition.get(writer.id.partition) ?? [];
  const flush = async (writer: PartitionWriter): Promise<void> => {
    if (failures.length === 0) await writer.flush().catch((error: unknown) => failures.push(error));
  };
  await forEachInParallel(
    writers.filter(({ pending }) => pending.length > 0),
    flush,
    PARALLEL_PARTITIONS,
  );
}

function reportOf(writers: readonly PartitionWriter[], unread: LineRanges, failures: readonly unknown[]): ProduceReport {
  const linesOf = (select: (writer: PartitionWriter) => readonly LineRecord[]): LineRanges =>
    rangesOf(writers.flatMap(select).map(({ line }) => line));
  return {
    acknowledged: sumOf(writers, ({ acknowledged }) => acknowledged),
    failures,
    unwritten: mergeRanges([...linesOf(({ pending, inDoubt }) => pending.slice(inDoubt)), ...unread]),
    unknown: linesOf(({ pending, inDoubt }) => pending.slice(0, inDoubt)),
    unknownPartitions: writers.filter(({ inDoubt }) => inDoubt > 0).map(({ id }) => id.partition),
  };
}
