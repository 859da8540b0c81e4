// Prefetches the first records of several partitions concurrently, to save a round trip per partition when printing them in order.
import type { FetchedRecords, KafkaAdmin } from '../../../model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';

export interface FetchStart {
  readonly partition: PartitionId;
  readonly from: number;
}

type Fetch = KafkaAdmin['fetch'];

/** Maximum number of prefetched responses not yet consumed. */
const MAX_PREFETCHED = 8;

/** Wraps `fetch` to send requests ahead of time. @param starts the expected fetches, in order; any other is sent on demand */
export function createPrefetchingFetch(fetch: Fetch, starts: readonly FetchStart[], maxBytes: number): Fetch {
  const queue = [...starts];
  const inFlight = new Map<string, Promise<FetchedRecords>>();
  const keyOf = ({ partition, from }: FetchStart): string => `${partitionName(partition)} ${from}`;
  return (partition, from, bytes, containing) => {
    while (inFlight.size < MAX_PREFETCHED) {
      const start = queue.shift();
      if (start === undefined) break;
      const response = fetch(start.partition, start.from, maxBytes, containing);
      // Avoid an unhandled rejection; the caller that awaits this fetch still gets the error.
      response.catch(() => undefined);
      inFlight.set(keyOf(start), response);
    }
    const key = keyOf({ partition, from });
    const response = inFlight.get(key);
    inFlight.delete(key);
    return response ?? fetch(partition, from, bytes, containing);
  };
}
