// Replaces or drops values that fail the schema, so that the remaining validation rules can still run and report their problems too.
import type { SchemaIssue } from './explain.js';
import { valueAtKeyPath, type KeyPath } from './path.js';
import { isObject } from '../../util/json.js';

type Mapping = Record<string, unknown>;

/** Returns undefined if the value is not a mapping. */
export function repairInventory(value: unknown, issues: readonly SchemaIssue[]): unknown {
  if (!isObject(value)) return undefined;
  const copy: Mapping = structuredClone(value);
  for (const issue of issues) {
    const paths = issue.code === 'unrecognized_keys' ? issue.keys.map((key) => [...issue.path, key]) : [issue.path];
    for (const path of paths) drop(copy, path);
  }
  compact(copy);
  copy['cluster'] ??= 'unnamed';
  copy['hosts'] = withPlaceholders(copy['hosts'] ?? [{}], 'address');
  for (const key of ['topics', 'users']) if (copy[key] !== undefined) copy[key] = withPlaceholders(copy[key], 'name');
  return copy;
}

function drop(root: Mapping, path: KeyPath): void {
  const parent = valueAtKeyPath(root, path.slice(0, -1));
  const last = path.at(-1);
  if (last === undefined || typeof parent !== 'object' || parent === null) return;
  // Keep an invalid host or topic as an empty entry, so that indexes and counts stay correct.
  if (Array.isArray(parent)) parent[Number(last)] = path.length === 2 ? {} : undefined;
  else Reflect.deleteProperty(parent, last);
}

/** Removes dropped items from nested lists, and removes lists that end up empty. */
function compact(value: object): void {
  for (const [key, inner] of Object.entries(value) as [string, unknown][]) {
    if (typeof inner !== 'object' || inner === null) continue;
    compact(inner);
    if (!Array.isArray(inner)) continue;
    const remaining: unknown[] = inner.filter((item) => item !== undefined);
    if (remaining.length > 0) Reflect.set(value, key, remaining);
    else Reflect.deleteProperty(value, key);
  }
}

/** Fills in a missing `required` key with a unique placeholder, so that the list item passes validation. */
const withPlaceholders = (list: unknown, required: string): unknown =>
  Array.isArray(list) ? list.map((item: unknown, i) => (isObject(item) ? { [required]: `unnamed-${i}`, ...item } : item)) : list;
