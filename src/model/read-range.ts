// Reads a range of offsets, one fetch at a time.
import { AppError } from '../errors/app-error.js';

interface Fetched {
  /** The offset at which the next fetch starts. */
  readonly next: number;
  /** The last stable offset. */
  readonly end?: number;
}

export interface RangeRead<F extends Fetched> {
  /** The partition, for the error message. */
  readonly name: string;
  readonly from: number;
  /** Exclusive. The last fetch can return records beyond it. */
  readonly to: number;
  readonly fetch: (from: number) => Promise<F>;
  /** Whether to stop at the last stable offset if it is below `to`, as behind an open transaction. Otherwise that is an error. */
  readonly mayEndEarly?: boolean;
  readonly retrier?: { run<T>(request: () => Promise<T>): Promise<T> };
}

/** A fetch that does not advance is never taken for the end of a log that has more offsets. @throws AppError WIRE_FAILED */
export function requireAdvance<F extends Fetched>(name: string, from: number, fetched: F, mayBeAtEnd: boolean): F {
  if (fetched.next > from || (mayBeAtEnd && (fetched.end ?? Infinity) <= from)) return fetched;
  throw new AppError('WIRE_FAILED', `The leader of ${name} returned no records at offset ${from}`, {
    todo: ['Run the same command again. If it fails again, "fams-ops verify" shows the cause.'],
  });
}

/** Yields each fetch that has advanced. @throws AppError WIRE_FAILED, or the error of a fetch */
export async function* readRange<F extends Fetched>(range: RangeRead<F>): AsyncGenerator<F, void> {
  const { name, to, fetch, mayEndEarly = false, retrier } = range;
  for (let at = range.from; at < to;) {
    const request = async (): Promise<F> => requireAdvance(name, at, await fetch(at), mayEndEarly);
    const fetched = await (retrier?.run(request) ?? request());
    if (fetched.next <= at) return;
    yield fetched;
    at = fetched.next;
  }
}
