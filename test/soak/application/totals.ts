// Parses the application's output, and compares it with the log.
import type { KcatRecord } from '../../support/clients/kcat.js';
import type { NumberedRecord } from '../checker.js';

export interface Total {
  readonly count: number;
  readonly sum: number;
  readonly version: number;
}

/** By partition of the clients' topic. */
export type Totals = ReadonlyMap<number, Total>;

export function lastTotals(output: readonly Pick<KcatRecord, 'key' | 'payload'>[]): Totals {
  return new Map(
    output.map(({ key, payload }) => {
      const [count = NaN, sum = NaN, version = NaN] = (payload ?? '').split(' ').map(Number);
      return [Number(key), { count, sum, version }];
    }),
  );
}

/** @returns a line for each partition that differs */
export function compareTotals(log: readonly NumberedRecord[], totals: Totals): readonly string[] {
  const partitions = new Set([...log.map(({ partition }) => partition), ...totals.keys()]);
  return [...partitions].flatMap((partition) => {
    const records = log.filter((record) => record.partition === partition);
    const expectedSum = records.reduce((subtotal, { number }) => subtotal + number, 0);
    const { count = 0, sum = 0 } = totals.get(partition) ?? {};
    if (count === records.length && sum === expectedSum) return [];
    return [`partition ${partition} has ${records.length} records with the sum ${expectedSum}, but its totals are ${count} and ${sum}`];
  });
}
