// Finds records that the target would reject, before anything is written.
import { effectiveConfigOf } from '../../model/copies.js';
import { recordsOfSlice, type BatchSlice } from '../../live/partition-reader.js';
import { producibleBatches } from '../../live/rebatch.js';
import { AppError } from '../../../errors/app-error.js';
import { BatchRejectedError } from '../../../model/record-log.js';
import { decodeContent } from '../../../wire/kafka-4/raw-batch.js';
import { maxBatchBytesOf } from './final-config.js';
import type { TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';
import { writeError } from './write-partition.js';

/** Reads only the partitions that may have such a record. @throws AppError DATA_REFUSED for headers, TOPIC_FAILED for a large record */
export async function requireRecordsFit(topic: TopicRestore, isLegacy: boolean, target: RestoreTarget): Promise<void> {
  const maxBytes = maxBatchBytesOf(topic, target);
  const mustDropHeaders = !target.hasHeadersAndTimes && !isLegacy;
  const sourceLimit = Number(effectiveConfigOf(topic.copy)['max.message.bytes'] ?? maxBytes);
  for (const restored of topic.partitions) {
    const { partition, reader, base, from, to } = restored;
    if (!mustDropHeaders && (topic.copy.partitions[partition]?.largestBatch ?? sourceLimit) <= maxBytes) continue;
    for await (const slice of reader.slices(from - base, to - base)) {
      target.live.signal.throwIfAborted();
      if (mustDropHeaders && recordsOfSlice(slice).some(({ content }) => decodeContent(content).headers.length > 0))
        throw new AppError('DATA_REFUSED', `Cannot restore ${topic.name}: its records have headers, which Kafka 0.8 cannot store.`, {
          todo: ['Restore into a Kafka 4 cluster, or leave the topic out with --exclude.'],
        });
      if (slice.batch.length > maxBytes)
        await requireSplittable(slice, maxBytes).catch((error: unknown) => {
          throw error instanceof BatchRejectedError ? writeError(restored, error) : error;
        });
    }
  }
}

/** @throws BatchRejectedError if a single record exceeds `maxBytes` */
async function requireSplittable(slice: BatchSlice, maxBytes: number): Promise<void> {
  const batches = producibleBatches([slice], { maxBytes });
  while ((await batches.next()).done !== true);
}
