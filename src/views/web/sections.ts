// Converts the sections of the dashboard, each only when its input has changed.
import type { DashboardSectionState } from '../../flows/web/overview.js';
import type { DashboardSectionData, DisplayStatus } from './events.js';
import type { CheckReport } from '../../model/check.js';
import { sanitizeLine } from '../terminal/sanitize.js';

export function memoizeLast<A extends readonly unknown[], B>(compute: (...args: A) => B): (...args: A) => B {
  let cached: { readonly args: A; readonly result: B } | null = null;
  return (...args) => {
    if (cached?.args.every((arg, i) => arg === args[i]) !== true) cached = { args, result: compute(...args) };
    return cached.result;
  };
}

export const toSection = <T, S>({ seen, at, failure }: DashboardSectionState<T>, convert: (seen: T) => S): DashboardSectionData<S> => ({
  ...(seen !== null && { seen: convert(seen), at }),
  ...(failure !== null && { failure: sanitizeDisplayText(failure) }),
});

const PROBLEMS: readonly DisplayStatus[] = ['crit', 'warn', 'unknown'];

export const worstStatus = (reports: readonly Pick<CheckReport, 'status'>[], fallback: DisplayStatus): DisplayStatus =>
  PROBLEMS.find((status) => reports.some((report) => report.status === status)) ?? fallback;

// Length limits and sanitizing for untrusted text on the dashboard.

/** Covers the longest valid Kafka topic name. */
const MAX_NAME_LENGTH = 255;
const MAX_TEXT_LENGTH = 1000;

export const sanitizeDisplayName = (name: string): string => sanitizeLine(name, MAX_NAME_LENGTH);
export const sanitizeDisplayText = (text: string): string => sanitizeLine(text, MAX_TEXT_LENGTH);

export const roundToHundredths = (value: number): number => Math.round(value * 100) / 100;
