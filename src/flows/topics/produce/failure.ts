// The error of a failed `topics produce`: what went wrong, which lines are stored, and how to resume.
import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AppError, errorMessageOf, errorReasonOf } from '../../../errors/app-error.js';
import { formatList, pluralize } from '../../../util/text.js';
import { TopicDeletedError } from './audit.js';
import { formatRanges, mergeRanges, type LineRanges } from './line-ranges.js';
import type { ProduceReport } from './lines.js';
import { LogDivergedError } from './partition.js';
import { UnusableLineError } from './records.js';

const MAX_INLINE_LENGTH = 200;
const FIND_CAUSE = 'Run "fams-ops verify" to find the cause';

/** @param isInterrupted whether the user has stopped the run */
export async function produceError(topic: string, report: ProduceReport, isInterrupted: boolean): Promise<AppError> {
  const { failures, acknowledged, unknownPartitions } = report;
  const [cause] = failures;
  // The input was refused before its first line.
  if (cause instanceof AppError && cause.code === 'USAGE') return cause;
  const deleted = failures.find((failure) => failure instanceof TopicDeletedError);
  if (deleted !== undefined)
    return new AppError('TOPIC_FAILED', `${topic} ${deleted.message} during the run, so the records written before that are lost.`, {
      todo: [`Check with "fams-ops topics tail ${topic}" whether a new topic has received later lines, then send the input again.`],
      cause,
    });
  const diverged = [...new Set(failures.filter((failure) => failure instanceof LogDivergedError).map(errorMessageOf))];
  const { code, problem, remedy } = describeCause(topic, cause, diverged, isInterrupted);
  const [unwritten, unknown] = [await rangesArgument(report.unwritten), await rangesArgument(report.unknown)];
  const facts = [
    `${problem}.`,
    `${pluralize(acknowledged, 'record')} ${acknowledged === 1 ? 'was' : 'were'} acknowledged: ${describeStored(report, unwritten)}.`,
    unknown !== '' && `Lines ${unknown} were sent without an acknowledgement, and may or may not be stored.`,
  ];
  const inspect = `fams-ops topics tail ${topic} --partition ${unknownPartitions.join(',')}`;
  const todo =
    unknown === ''
      ? [`${remedy}${resumeClause(report.unwritten, unwritten)}`]
      : [
          `${remedy}, and look for the unacknowledged lines: ${inspect}`,
          ...(unwritten === '' ? [] : [`If they are stored, send the same input again with --lines ${unwritten}`]),
          `If they are missing, or duplicates are acceptable, use --lines ${await rangesArgument(mergeRanges([...report.unknown, ...report.unwritten]))}`,
        ];
  return new AppError(code, facts.filter((fact) => fact !== false).join(' '), { todo, cause });
}

interface CauseDescription {
  readonly code: 'USAGE' | 'TOPIC_FAILED' | 'INTERRUPTED';
  readonly problem: string;
  readonly remedy: string;
}

function describeCause(topic: string, cause: unknown, diverged: readonly string[], isInterrupted: boolean): CauseDescription {
  if (diverged.length > 0)
    return {
      code: 'TOPIC_FAILED',
      problem: `${topic} differs from the input: ${formatList(diverged)}`,
      remedy: `Compare the input with "fams-ops topics tail ${topic} --from earliest" and send any missing lines with --lines`,
    };
  if (cause instanceof UnusableLineError)
    return { code: cause.code, problem: `Cannot use line ${cause.line}: ${errorReasonOf(cause)}`, remedy: cause.remedy };
  if (isInterrupted) return { code: 'INTERRUPTED', problem: `Interrupted while writing to ${topic}`, remedy: 'Keep the input unchanged' };
  return { code: 'TOPIC_FAILED', problem: `Could not finish writing to ${topic}: ${errorReasonOf(cause)}`, remedy: FIND_CAUSE };
}

/** The first line of the ranges, if they are simply the rest of the input. */
const startOfRest = ([range]: LineRanges): number | null => (range?.[1] === Infinity ? range[0] : null);

function describeStored({ unwritten, unknown }: ProduceReport, argument: string): string {
  const start = startOfRest(unwritten);
  if (unwritten.length === 0) return 'no line is left to send';
  if (start === null)
    return `lines ${argument} were not written, and all other selected lines were${unknown.length > 0 ? ', except the following' : ''}`;
  return `nothing from line ${start} on was written, and every line before it was${unknown.length > 0 ? ', except the following' : ''}`;
}

function resumeClause(unwritten: LineRanges, argument: string): string {
  const start = startOfRest(unwritten);
  if (unwritten.length === 0) return '. Do not send the whole input again.';
  return start === null
    ? `, then send the same input again with --lines ${argument}`
    : `, then send the input from line ${start} on, with --lines ${argument} or through: tail -n +${start}`;
}

/** Keyed lines alternate between partitions, which can give more ranges than a message or a command line can hold. */
async function rangesArgument(ranges: LineRanges): Promise<string> {
  const text = formatRanges(ranges);
  if (text.length <= MAX_INLINE_LENGTH) return text;
  try {
    const file = join(await mkdtemp(join(tmpdir(), 'fams-ops-produce-')), 'lines');
    await writeFile(file, `${text}\n`);
    return `@${file}`;
  } catch {
    return text;
  }
}
