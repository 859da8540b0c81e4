// Asserts that a result has the keys that docs/reference/json.md shows for its command.
import { expect } from 'vitest';
import { fileURLToPath } from 'node:url';

interface Results {
  readonly RESULTS: Readonly<Record<string, { readonly example: unknown }>>;
}

const resultsScript = fileURLToPath(new URL('../../scripts/results.mjs', import.meta.url));
const { RESULTS } = (await import(resultsScript)) as Results;

export function expectDocumented(command: string, result: unknown): void {
  const example = RESULTS[command]?.example;
  expect(example, `no example for ${command}`).toBeDefined();
  const documentedKeys = keysOf(example);
  const actualKeys = keysOf(result);
  expect(actualKeys.filter((key) => !documentedKeys.includes(key))).toEqual([]);
  // Top-level keys are required. Nested keys may be absent, because lists can be empty and some keys are optional.
  expect(documentedKeys.filter((key) => !key.includes('.') && !actualKeys.includes(key))).toEqual([]);
}

/** Returns the dotted path of every key. The items of an array share one path. */
function keysOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => keysOf(item, path)))];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const name = path === '' ? key : `${path}.${key}`;
    return [name, ...keysOf(inner, name)];
  });
}
