import * as Flags from '@oclif/core/flags';
import { AppError } from '../errors/app-error.js';
import { parseByteRate, parseBytes } from '../util/units.js';
import { allowRiskFlag } from './flags.js';
import type { ReassignmentLimits } from '../plan/replicas/stages.js';

export const reassignmentFlags = {
  plan: Flags.boolean({ summary: 'List the partition reassignments and their sizes without applying them.', exclusive: ['stop'] }),
  stop: Flags.boolean({ summary: 'Tell the running reassignment to stop after its current batch.' }),
  allow: allowRiskFlag,
  batch: Flags.string({ default: '512MB', helpValue: 'SIZE', summary: 'Amount of data to copy per batch, such as 512MB or 1.5GiB.' }),
  throttle: Flags.string({
    helpValue: 'RATE',
    summary: 'Replication throttle per broker on Kafka 4, such as 200MB or 5MiB (per second), or "off". Default: 50MB.',
  }),
  'pause-above': Flags.integer({
    default: 200,
    min: 1,
    max: 60_000,
    helpValue: 'MS',
    summary: 'Delay the next batch while produce latency is above this many milliseconds.',
  }),
};

/** Minimum --throttle in bytes per second. A lower value was probably meant as MB/s, and the reassignment would never finish. */
const MIN_THROTTLE = 1000;

/** A plain number is bytes per second, as in kafka-reassign-partitions.sh. @returns null for `off` */
function parseThrottle(text: string): number | null {
  if (text.trim().toLowerCase() === 'off') return null;
  const rate = parseByteRate(text);
  if (Number.isSafeInteger(rate) && rate >= MIN_THROTTLE) return rate;
  throw new AppError('USAGE', `Invalid --throttle ${text}: expected a rate of at least 1 kB per second.`, {
    todo: ['Use a value such as --throttle 200MB, or --throttle off.'],
  });
}

interface PaceFlags {
  readonly batch: string;
  readonly 'pause-above': number;
  readonly throttle?: string | undefined;
}

/** @throws AppError USAGE for an invalid size or rate */
export function parseReassignmentPace({ batch, 'pause-above': pauseAboveMs, throttle }: PaceFlags): ReassignmentLimits {
  // A plain number was probably meant as MB.
  const maxBytes = /b/i.test(batch) ? parseBytes(batch) : NaN;
  if (maxBytes > 0) return { maxBytes, pauseAboveMs, ...(throttle !== undefined && { throttle: parseThrottle(throttle) }) };
  throw new AppError('USAGE', `Invalid --batch ${batch}: expected a size.`, { todo: ['Use a value such as --batch 512MB.'] });
}
