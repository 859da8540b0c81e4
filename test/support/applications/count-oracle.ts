// The invariant of both models: each query counts every input record once, or the plan has said otherwise, or the application is held.
import assert from 'node:assert/strict';
import { sumOf } from '../../../src/util/collections.js';
import { PLACES, stateOf, type MemoryHost } from './memory-host.js';
import { ModelLauncher, skippedByOperator, type Hold, type Input } from './model-launcher.js';

export class CountOracle {
  /** The cases that a history has reached, so that a test can tell that it has exercised them. */
  readonly seen = new Set<string>();
  /** The miscounts that a plan has announced, as `PLACE ID`. */
  private readonly announced = { skipped: new Set<string>(), repeated: new Set<string>() };

  note(cases: Readonly<Record<string, boolean>>): void {
    for (const [name, isReached] of Object.entries(cases)) if (isReached) this.seen.add(name);
  }

  /**
   * Lets a clone of the application catch up, so that its pending changes stay pending.
   * @param warnings those that the last command has shown before it acted
   */
  judge(original: MemoryHost, input: Input, required: Iterable<string>, warnings: readonly string[]): Hold | null {
    const host = structuredClone(original);
    const hold = new ModelLauncher().launch(host, input);
    if (hold !== null) return hold;
    const skipped: string[] = [];
    const repeated: string[] = [];
    for (const place of PLACES) {
      const state = stateOf(host, place);
      const lacks = (id: string): boolean => !state.includes(id) && !state.includes(skippedByOperator(id));
      const isRepeat = (id: string, i: number): boolean => !id.startsWith(skippedByOperator('')) && state.indexOf(id) < i;
      skipped.push(...[...required].filter(lacks).map((id) => `${place} ${id}`));
      repeated.push(...state.filter(isRepeat).map((id) => `${place} ${id}`));
    }
    this.requireWarning(
      'skipped',
      skipped,
      sumOf(warnings, (warning) => Number(/skips? up to (\d+) record/.exec(warning)?.[1] ?? 0)),
    );
    this.requireWarning(
      'repeated',
      repeated,
      warnings.some((warning) => /restored records of \S+ for new ones/.test(warning)) ? Infinity : 0,
    );
    const hasExpired = input.topics.some(({ partitions }) => partitions.some(({ start }) => start > 0));
    this.note({ 'exact with expired input': hasExpired && skipped.length + repeated.length === 0 });
    return null;
  }

  private requireWarning(kind: 'skipped' | 'repeated', records: readonly string[], limit: number): void {
    const added = records.filter((record) => !this.announced[kind].has(record));
    assert.ok(
      new Set(added.map((record) => record.split(' ')[1])).size <= limit,
      `miscounted: the plan allows for ${limit} ${kind} records, but there are: ${added.join(', ')}`,
    );
    for (const record of added) this.announced[kind].add(record);
    this.note({ [`${kind} after a warning`]: added.length > 0 });
  }
}
