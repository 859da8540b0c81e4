// Computes a JSON merge patch (RFC 7396) for the dashboard. web/merge.js applies it.
import { isObject } from '../../util/json.js';

/** Returns null if nothing changed. Arrays are replaced whole. Null marks a removed key, so inputs may have null only in arrays. */
export function createMergePatch(before: object, after: object): object | null {
  const oldEntries = new Map<string, unknown>(Object.entries(before));
  const newEntries = new Map<string, unknown>(Object.entries(after).filter(([, value]) => value !== undefined));
  const changes = [...newEntries].flatMap(([key, value]): readonly (readonly [string, unknown])[] => {
    const old = oldEntries.get(key);
    if (value === old) return [];
    if (isObject(old) && isObject(value)) {
      const nested = createMergePatch(old, value);
      return nested === null ? [] : [[key, nested]];
    }
    return JSON.stringify(old) === JSON.stringify(value) ? [] : [[key, value]];
  });
  const removed = [...oldEntries].flatMap(([key, old]) => (old === undefined || newEntries.has(key) ? [] : [[key, null] as const]));
  // fromEntries creates an ordinary key even for `__proto__`, which is a valid topic name.
  return changes.length + removed.length === 0 ? null : Object.fromEntries([...changes, ...removed]);
}
