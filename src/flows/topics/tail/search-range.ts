// Reads a range of offsets of which a search needs few records.
import type { FetchedRecords } from '../../../model/kafka-admin.js';
import { readRange, type RangeRead } from '../../../model/read-range.js';

/** Fetch size: several thousand typical records, yet small enough for a slow connection. */
export const FETCH_MAX_BYTES = 1 << 20;
const MAX_SEARCH_FETCH_BYTES = 8 << 20;
const QUICK_FETCH_MS = 500;
/** Each half reads past its ends, so a range with fewer fetches than this is not split. */
const MIN_FETCHES_TO_SPLIT = 8;
/** A record keeps its whole response in memory. */
const MAX_HELD_FETCHES = 3;

interface SearchedRange extends Omit<RangeRead<FetchedRecords>, 'fetch'> {
  readonly fetch: (from: number, maxBytes: number) => Promise<FetchedRecords>;
}

type Fetches = AsyncGenerator<FetchedRecords, void>;

/**
 * Like `readRange`, and in the same order. A fetch can only start where the previous one has ended, so the broker and this process would
 * take turns. The two halves of a long range are therefore read at once.
 */
export async function* searchRange(range: SearchedRange): Fetches {
  const { from, to } = range;
  const { value: first } = await readPart(range).next();
  if (first === undefined) return;
  yield first;
  const isLong = to - first.next >= MIN_FETCHES_TO_SPLIT * (first.next - from);
  const middle = isLong ? Math.floor((first.next + to) / 2) : to;
  const isFirstHalfOver = new AbortController();
  const secondHalf = readAhead(readPart({ ...range, from: middle }), isFirstHalfOver.signal);
  let reached = first.next;
  try {
    for await (const fetched of readPart({ ...range, from: reached, to: middle })) {
      reached = fetched.next;
      yield fetched;
    }
  } finally {
    isFirstHalfOver.abort();
  }
  if (reached === middle) yield* secondHalf();
}

/** Its fetches grow while they are quick and far from the end. Leaves out what is past the end. */
async function* readPart(range: SearchedRange): Fetches {
  const { to } = range;
  let bytes = FETCH_MAX_BYTES;
  const fetch = async (at: number): Promise<FetchedRecords> => {
    const began = performance.now();
    const fetched = await range.fetch(at, bytes);
    const remaining = Math.ceil((bytes * (to - fetched.next)) / Math.max(1, fetched.next - at));
    const next = performance.now() - began < QUICK_FETCH_MS ? 2 * bytes : bytes >> 1;
    bytes = Math.max(FETCH_MAX_BYTES, Math.min(next, remaining, MAX_SEARCH_FETCH_BYTES));
    return fetched;
  };
  const isInRange = ({ offset }: { readonly offset: number }): boolean => offset < to;
  for await (const { records, unreadable, next, ...rest } of readRange({ ...range, fetch }))
    yield { ...rest, records: records.filter(isInRange), unreadable: unreadable.filter(isInRange), next: Math.min(next, to) };
}

/** Reads until the signal fires, or too much is found. The returned function yields all fetches, and then throws any error. */
function readAhead(fetches: Fetches, signal: AbortSignal): () => Fetches {
  const held: FetchedRecords[] = [];
  const fill = async (): Promise<void> => {
    for (let withRecords = 0; withRecords < MAX_HELD_FETCHES && !signal.aborted;) {
      const { value } = await fetches.next();
      if (value === undefined) return;
      held.push(value);
      if (value.records.length + value.unreadable.length > 0) withRecords += 1;
    }
  };
  const filled = fill();
  const settled = Promise.allSettled([filled]);
  return async function* () {
    await settled;
    yield* held.splice(0);
    await filled;
    yield* fetches;
  };
}
