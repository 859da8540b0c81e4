export const sumOf = <T>(items: readonly T[], valueOf: (item: T) => number): number => items.reduce((all, item) => all + valueOf(item), 0);

export const sum = (numbers: readonly number[]): number => sumOf(numbers, (number) => number);

/** Unlike that of Map.groupBy, its type says that no group is empty. */
export function groupBy<T, K>(items: readonly T[], keyOf: (item: T, index: number) => K): ReadonlyMap<K, readonly [T, ...T[]]> {
  const groups = new Map<K, [T, ...T[]]>();
  for (const [i, item] of items.entries()) {
    const key = keyOf(item, i);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** Returns the most frequent value (the first one in a tie), or null for an empty list. */
export function mostFrequent<T>(values: readonly T[]): T | null {
  const count = (value: T): number => values.filter((other) => other === value).length;
  return values.toSorted((a, b) => count(b) - count(a))[0] ?? null;
}

/** Keeps the order. After a failure, no further item is started, and it rejects once the running ones have ended. */
export async function mapInParallel<T, R>(items: readonly T[], width: number, work: (item: T) => Promise<R>): Promise<readonly R[]> {
  const queue = [...items.entries()].reverse();
  const results = new Array<R>(items.length);
  const worker = async (): Promise<void> => {
    try {
      for (let next = queue.pop(); next !== undefined; next = queue.pop()) results[next[0]] = await work(next[1]);
    } finally {
      queue.length = 0;
    }
  };
  for (const result of await Promise.allSettled(Array.from({ length: width }, worker)))
    if (result.status === 'rejected') throw result.reason;
  return results;
}
