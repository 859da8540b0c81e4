// The producer of `topics produce` on Kafka 0.8. It does not retry, because that could write a record twice.
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { RecordProducer } from '../../../wire/kafka-4/producer.js';
import { buildBatch, encodeContent } from '../../../wire/kafka-4/batch-builder.js';
import { zkAdminFactory } from './admin.js';

const REQUEST_MS = 60_000;

export function openZkProducer(resolved: ResolvedCluster, live: LiveCluster, metadata: ClusterMetadata): Promise<RecordProducer> {
  const { log } = zkAdminFactory(resolved, live, REQUEST_MS, metadata);
  const send: RecordProducer['send'] = async (topic, records) => {
    const partitions = [...new Set(records.map(({ partition }) => partition))];
    await Promise.all(
      partitions.map((partition) => {
        const own = records.filter((record) => record.partition === partition);
        return log.produceBatch(
          { topic, partition },
          buildBatch(own.map((record, offset) => ({ offset, time: record.time, content: encodeContent(record) }))),
        );
      }),
    );
  };
  return Promise.resolve({ send, close: () => Promise.resolve() });
}
