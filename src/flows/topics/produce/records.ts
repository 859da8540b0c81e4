// Turns the input of `topics produce` into encoded records, and stops at the first line that the topic cannot take.
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { encodeContent } from '../../../wire/kafka-4/batch-builder.js';
import { partitionOfKey } from '../../../wire/kafka-4/partitioner.js';
import { linesOf, parseInputLine, type InputFormat, type InputRecord } from './input.js';
import { lineFilter, type LineRanges } from './line-ranges.js';
import { sumOf } from '../../../util/collections.js';

export interface TargetTopic {
  readonly name: string;
  readonly partitions: number;
  /** The effective max.message.bytes. */
  readonly maxBytes: number;
  readonly isCompacted: boolean;
}

export interface RecordSelection extends InputFormat {
  readonly partition: number | null;
  readonly lines: LineRanges;
}

export interface LineRecord {
  readonly line: number;
  /** Null if any partition will do. */
  readonly partition: number | null;
  readonly time: number;
  /** Key, value and headers, as encoded in a batch. */
  readonly content: Buffer;
}

/** The message is the reason, as a clause. */
export class UnusableLineError extends Error {
  readonly line: number;
  readonly code: 'USAGE' | 'TOPIC_FAILED';
  readonly remedy: string;

  constructor(line: number, reason: string, code: UnusableLineError['code'] = 'USAGE', remedy = 'Correct the line') {
    super(reason);
    this.line = line;
    this.code = code;
    this.remedy = remedy;
  }
}

export const tooLargeError = (line: number, reason: string, topic: string): UnusableLineError =>
  new UnusableLineError(line, reason, 'TOPIC_FAILED', `Shorten the line or raise max.message.bytes of ${topic}`);

/** @throws UnusableLineError after yielding all records before that line; AppError USAGE if the input is not text */
export async function* recordsOf(
  input: AsyncIterable<Buffer>,
  selection: RecordSelection,
  topic: TargetTopic,
  supportsHeaders: boolean,
): AsyncGenerator<readonly LineRecord[]> {
  const isSelected = lineFilter(selection.lines);
  let line = 1;
  let records: LineRecord[] = [];
  try {
    for await (const texts of linesOf(input)) {
      const now = Date.now();
      for (const text of texts) {
        const record = isSelected(line) ? parseInputLine(text, selection) : null;
        if (record !== null) {
          requireStorable(record, line, topic, supportsHeaders);
          const partition = selection.partition ?? (record.key === null ? null : partitionOfKey(record.key, topic.partitions));
          records.push({ line, partition, time: record.time ?? now, content: encodeContent(record) });
        }
        line += 1;
      }
      yield records;
      records = [];
    }
  } catch (error) {
    yield records;
    throw error instanceof AppError || error instanceof UnusableLineError ? error : new UnusableLineError(line, errorMessageOf(error));
  }
}

function requireStorable({ key, value, headers = [] }: InputRecord, line: number, topic: TargetTopic, supportsHeaders: boolean): void {
  // On Kafka 0.8, a record without a key would stop the log cleaner.
  if (topic.isCompacted && key === null) throw new UnusableLineError(line, 'it has no key, but the topic is compacted');
  if (!supportsHeaders && headers.length > 0)
    throw new UnusableLineError(line, 'Kafka 0.8 cannot store record headers', 'TOPIC_FAILED', 'Remove the headers');
  // The overhead depends on the message format and the topic's compression, so the broker decides the cases near the limit.
  const bytes = (key?.length ?? 0) + (value?.length ?? 0) + sumOf(headers, (header) => header.value?.length ?? 0);
  if (bytes > topic.maxBytes) throw tooLargeError(line, `it has ${bytes} bytes, but max.message.bytes is ${topic.maxBytes}`, topic.name);
}
