// Deprecated inventory keys that were renamed or are now ignored. An inventory that an earlier release accepted stays valid.
import type { ComponentSpec } from '../model/component.js';
import { valueAtKeyPath, type KeyPath } from './text/path.js';
import type { InventoryProblemCollector } from './text/problems.js';
import type { InventorySource } from './include/source.js';

interface DeprecatedKey {
  readonly path: KeyPath;
  /** Current name of the key; null if the key is now ignored. */
  readonly renamedTo: string | null;
  /** Earlier fams-ops releases accepted the key only if `allowUnknown` listed it, so only that case gets a warning instead of an error. */
  readonly needsAllowUnknown?: true;
}

/** Wildcard that matches every list index. */
const ANY_INDEX = Symbol('any');

const sparkConfigPaths = (key: string): readonly KeyPath[] => [
  ['spark', 'config', key],
  ['hosts', ANY_INDEX, 'spark', 'config', key],
];

export const DEPRECATED_KEYS: readonly DeprecatedKey[] = [
  { path: ['verify', 'host.clock', 'critMs'], renamedTo: 'unknownMs' },
  ...sparkConfigPaths('spark.ui.killEnabled').map((path) => ({ path, renamedTo: null })),
  ...['spark.authenticate', 'spark.authenticate.secret', 'spark.ui.filters']
    .flatMap(sparkConfigPaths)
    .map((path): DeprecatedKey => ({ path, renamedTo: null, needsAllowUnknown: true })),
];

/** Maps old preflight check ids to new ones, so that `check --explain` accepts both. `verify` uses the old ids for other checks. */
export const RENAMED_PREFLIGHT_CHECKS: Readonly<Record<string, string>> = {
  'host.java': 'host.java-fits',
  'host.memory': 'host.memory-fits',
  'host.names': 'host.names-known',
  'host.ports': 'host.ports-free',
};

/** Returns the inventory with deprecated keys renamed or removed, and reports a warning for each. */
export function migrateDeprecatedKeys(
  { value }: InventorySource,
  specs: readonly ComponentSpec[],
  problems: InventoryProblemCollector,
): unknown {
  const found = DEPRECATED_KEYS.flatMap(({ path, renamedTo, needsAllowUnknown }) =>
    matchingPaths(value, path)
      .filter((at) => needsAllowUnknown === undefined || isInAllowUnknown(value, at))
      .map((at) => ({ at, renamedTo })),
  );
  if (found.length === 0) return value;
  const copy = structuredClone(value);
  for (const { at, renamedTo } of found) {
    const parent = valueAtKeyPath(copy, at.slice(0, -1));
    const key = String(at.at(-1));
    if (typeof parent !== 'object' || parent === null) continue;
    if (renamedTo !== null && !Object.hasOwn(parent, renamedTo)) {
      Reflect.set(parent, renamedTo, Reflect.get(parent, key));
      problems.warning(at, `has been renamed to ${renamedTo}`, `Use ${renamedTo} instead.`);
    } else {
      const reason = specs.find(({ section }) => section.key === at.at(-3))?.keys.owned[key];
      problems.warning(at, `is no longer used${reason === undefined ? '' : `: ${reason}`}`, 'Remove this line.');
    }
    Reflect.deleteProperty(parent, key);
  }
  return copy;
}

function matchingPaths(value: unknown, path: KeyPath): readonly KeyPath[] {
  const [first, ...rest] = path;
  if (first === undefined) return [[]];
  if (typeof value !== 'object' || value === null) return [];
  const keys = first === ANY_INDEX ? Object.keys(value).map(Number) : Object.hasOwn(value, first) ? [first] : [];
  return keys.flatMap((key) => matchingPaths(Reflect.get(value, key), rest).map((inner) => [key, ...inner]));
}

/** Whether `allowUnknown` lists the key, in the same section or in the top-level one. */
const isInAllowUnknown = (value: unknown, at: KeyPath): boolean =>
  [at.slice(0, -2), at.slice(-3, -2)].some((section) => {
    const allowed = valueAtKeyPath(value, [...section, 'allowUnknown']);
    return Array.isArray(allowed) && allowed.includes(at.at(-1));
  });
