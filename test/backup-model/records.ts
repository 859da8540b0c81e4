// Queries on lists of records.
import type { MemoryTopic } from './memory-cluster.js';
import type { LogRecord } from './partition-log.js';

export const idsOf = (records: readonly LogRecord[]): Set<string> => new Set(records.flatMap(({ id }) => id ?? []));

export const readableOf = (topic: MemoryTopic | undefined): readonly LogRecord[] =>
  topic?.partitions.flatMap((log) => log.readable()) ?? [];

export const journalOf = (topic: MemoryTopic | undefined): readonly LogRecord[] =>
  topic?.partitions.flatMap(({ journal }) => journal) ?? [];

/** The latest value of each key; null after a tombstone. */
export const keyStateOf = (records: readonly LogRecord[]): ReadonlyMap<string | null, string | null> =>
  new Map(records.map(({ key, id }) => [key, id]));

export const without = (ids: Iterable<string>, ...others: readonly ReadonlySet<string>[]): readonly string[] =>
  [...ids].filter((id) => !others.some((set) => set.has(id)));
