// Virtual time. Timers fire in time order, and in random order when they are due together, so hours pass in milliseconds.
import type { Clock } from '../../src/util/clock.js';
import type { Random } from './random.js';

interface Entry {
  readonly at: number;
  /** Tie-breaker for entries with the same time. */
  readonly order: number;
  readonly act: () => void;
  /** Whether `act` resumes async code, which must run until it blocks before the next entry fires. */
  readonly wakes: boolean;
}

export class Scheduler implements Clock {
  private readonly random: Random;
  private readonly heap: Entry[] = [];
  private time = 0;

  constructor(random: Random) {
    this.random = random;
  }

  now(): number {
    return this.time;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal?.aborted === true) {
        this.push(0, resolve, true);
        return;
      }
      const wake = (): void => {
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      signal?.addEventListener('abort', wake, { once: true });
      this.push(ms, wake, true);
    });
  }

  /** Schedules an event of the simulation itself. */
  after(ms: number, act: () => void): void {
    this.push(ms, act, false);
  }

  /** Advances time until the work settles. Throws on a deadlock or after `limitMs`. */
  async run<T>(work: Promise<T>, limitMs: number): Promise<T> {
    const state = { ended: false };
    const tracked = work.finally(() => {
      state.ended = true;
    });
    tracked.catch(() => undefined);
    const end = this.time + limitMs;
    await flushPromises();
    while (!state.ended) {
      const entry = this.pop();
      if (entry === undefined) throw new Error('deadlock: the work is waiting, but no timer is pending');
      if (entry.at > end) throw new Error(`the work did not finish within ${limitMs / 1000} s of virtual time`);
      this.time = Math.max(this.time, entry.at);
      entry.act();
      if (entry.wakes) await flushPromises();
    }
    return tracked;
  }

  private push(ms: number, act: () => void, wakes: boolean): void {
    const entry: Entry = { at: this.time + Math.max(0, ms), order: this.random.fraction(), act, wakes };
    const { heap } = this;
    let index = heap.length;
    heap.push(entry);
    while (index > 0) {
      const above = (index - 1) >> 1;
      const parent = heap[above];
      if (parent === undefined || !before(entry, parent)) break;
      heap[index] = parent;
      index = above;
    }
    heap[index] = entry;
  }

  private pop(): Entry | undefined {
    const { heap } = this;
    const [first] = heap;
    const last = heap.pop();
    if (first === undefined || last === undefined || heap.length === 0) return first;
    let index = 0;
    for (;;) {
      const left = 2 * index + 1;
      const [one, other] = [heap[left], heap[left + 1]];
      const smaller = other !== undefined && one !== undefined && before(other, one) ? left + 1 : left;
      const child = heap[smaller];
      if (child === undefined || !before(child, last)) break;
      heap[index] = child;
      index = smaller;
    }
    heap[index] = last;
    return first;
  }
}

const before = (a: Entry, b: Entry): boolean => a.at < b.at || (a.at === b.at && a.order < b.order);

/** Resolves once all pending promise callbacks have run. */
const flushPromises = (): Promise<void> =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });
