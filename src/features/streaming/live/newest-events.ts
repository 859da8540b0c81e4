// Reads the newest records of the producer's topic, without joining a consumer group.
import { errorReasonOf } from '../../../errors/app-error.js';
import { createAdmin, readFetchableEndOffsets } from '../../../kafka/live.js';
import type { LiveCluster } from '../../../model/live.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { activePartitions } from '../../../model/queries/topics.js';
import type { ClusterMetadata, ReadResult } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';

const RECORDS_PER_PARTITION = 1000;
const MAX_FETCH_BYTES = 1 << 20;
const REQUEST_TIMEOUT_MS = 15_000;

export interface NewestEvent {
  readonly partition: number;
  readonly offset: number;
  readonly text: string;
}

/** Fails as a whole if one partition cannot be read. */
export async function readNewestEvents(
  { resolved, metadata }: { readonly resolved: ResolvedCluster; readonly metadata: ReadResult<ClusterMetadata> },
  live: LiveCluster,
): Promise<ReadResult<readonly NewestEvent[]>> {
  if (!metadata.ok) return metadata;
  const partitions = activePartitions(metadata.value).filter(({ topic }) => topic === resolved.cluster.streaming.producer.topic);
  const admin = createAdmin(resolved, live, REQUEST_TIMEOUT_MS, metadata.value);
  const offsetIn = (bounds: ReadonlyMap<string, ReadResult<number>>, name: string): number => {
    const bound = bounds.get(name);
    if (bound?.ok !== true) throw new Error(`${name}: ${bound?.reason ?? 'the leader returned no offset'}`);
    return bound.value;
  };
  try {
    const [firsts, ends] = await Promise.all([admin.listOffsets(partitions, 'first'), readFetchableEndOffsets(admin, partitions)]);
    const events: NewestEvent[] = [];
    for (const id of partitions) {
      const end = offsetIn(ends, partitionName(id));
      const from = Math.max(offsetIn(firsts, partitionName(id)), end - RECORDS_PER_PARTITION);
      const { records } = from < end ? await admin.fetch(id, from, MAX_FETCH_BYTES) : { records: [] };
      for (const { offset, value } of records) events.push({ partition: id.partition, offset, text: value?.toString('utf8') ?? '' });
    }
    return { ok: true, value: events };
  } catch (error) {
    live.signal.throwIfAborted();
    return { ok: false, reason: errorReasonOf(error) };
  }
}
