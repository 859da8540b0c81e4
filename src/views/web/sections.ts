// Converts the sections of the dashboard, each only when its input has changed.
import { sanitizeDisplayText } from './text.js';
import type { DashboardSectionState } from '../../flows/web/overview.js';
import type { DashboardSectionData, DisplayStatus } from './events.js';
import type { CheckReport } from '../../model/check.js';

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
