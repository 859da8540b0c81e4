// Selects the checks to run. The others are reported as skipped, so that they are not mistaken for passed.
import { CLUSTER_FINDING_TARGET, CHECK_NOT_SELECTED_MESSAGE, NO_REMEDY } from '../model/checks/check.js';
import { componentRuntimes } from '../registry/live.js';
import { AppError } from '../errors/app-error.js';
import { nearestName } from '../errors/nearest.js';
import type { Check, CheckReport } from '../model/check.js';
import { hostChecks } from './checks/catalogue.js';
import { tierOf } from './tier.js';

/** Host checks first, then the checks of each component in start order. */
export const allChecks: readonly Check[] = [...hostChecks, ...Object.values(componentRuntimes).flatMap(({ checks }) => checks)];

/** Returns the names of each check's thresholds, which are the valid keys under `verify:` in the inventory. */
export const thresholdNamesByCheck = (all: readonly Check[]): Readonly<Record<string, readonly string[]>> =>
  Object.fromEntries(all.map(({ id, limits }) => [id, Object.keys(limits)]));

export interface CheckSelection {
  /** Skip checks that start a JVM. */
  readonly fast: boolean;
  /** Skip checks that need to sample the cluster more than once. */
  readonly singlePass?: boolean;
  /** Check ids, or prefixes such as `kafka`. Empty means all checks. */
  readonly only?: readonly string[];
  readonly skip?: readonly string[];
}

interface SelectedChecks {
  readonly checks: readonly Check[];
  readonly skipped: readonly CheckReport[];
}

/** @throws AppError USAGE if a name matches no check */
export function selectChecks(all: readonly Check[], selection: CheckSelection): SelectedChecks {
  const { fast, singlePass = false, only = [], skip = [] } = selection;
  for (const name of [...only, ...skip]) checksMatching(all, name);
  const skipReason = (check: Check): string | null => {
    if (only.length > 0 && !only.some((name) => matchesName(name, check))) return CHECK_NOT_SELECTED_MESSAGE;
    if (skip.some((name) => matchesName(name, check))) return 'skipped as requested';
    if (fast && check.slow) return 'skipped: starts a JVM, and only fast checks were requested';
    if (singlePass && check.needsExtraReads) return 'skipped: run "fams-ops verify" to check this';
    return null;
  };
  return {
    checks: all.filter((check) => skipReason(check) === null),
    skipped: all.flatMap((check) => {
      const [message, target] = [skipReason(check), CLUSTER_FINDING_TARGET];
      if (message === null) return [];
      return [{ id: check.id, target, status: 'skip', value: null, message, ...NO_REMEDY, tier: tierOf(check.id, target), ms: 0 } as const];
    }),
  };
}

/** Returns the check with this id, or all checks with this id prefix. Throws AppError USAGE if there is none. */
export function checksMatching(all: readonly Check[], name: string): readonly Check[] {
  const matching = all.filter((check) => matchesName(name, check));
  if (matching.length > 0) return matching;
  const ids = all.map(({ id }) => id);
  const guess = nearestName(name, [...ids, ...new Set(ids.map((id) => id.replace(/\..*/, '')))]);
  throw new AppError('USAGE', `Unknown check "${name}".`, {
    todo: [guess === undefined ? `Available checks: ${ids.join(', ')}.` : `Did you mean "${guess}"?`],
  });
}

const matchesName = (name: string, { id }: Check): boolean => id === name || id.startsWith(`${name}.`);
