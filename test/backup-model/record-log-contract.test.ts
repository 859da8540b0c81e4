// Runs the contract of RecordLog against the in-memory cluster. The cluster suites run it against Kafka.
import { describe, expect, it } from 'vitest';
import { encodeContent } from '../../src/wire/kafka-4/batch-builder.js';
import { KAFKA_4_LOG_CONTRACT, RECORD_LOG_CONTRACT, type Kafka4LogContext } from '../support/contracts/record-log-contract.js';
import { direct, memoryAdmin } from './memory-admin.js';
import { MemoryCluster } from './memory-cluster.js';

describe.each([
  { name: 'Kafka 4', isLegacy: false },
  { name: 'Kafka 0.8', isLegacy: true },
])('the in-memory log as $name', ({ isLegacy }) => {
  const cluster = new MemoryCluster(isLegacy, { 'retention.ms': '-1' });
  const context: Kafka4LogContext = {
    admin: memoryAdmin(cluster, direct),
    isLegacy,
    until: async (holds) => {
      for (const topic of cluster.topics.values()) cluster.clean(topic);
      expect(await holds()).toBe(true);
    },
    transact: (partition, outcomes) =>
      direct(() => {
        const { log } = cluster.find(partition);
        for (const outcome of outcomes) {
          const text = Buffer.from(outcome);
          log.append([{ time: cluster.now, content: encodeContent({ key: text, value: text }) }], 'transactional');
          if (outcome !== 'open') log.endTransaction(outcome, cluster.now);
        }
      }),
    deleteRecords: (partition, before) => direct(() => cluster.find(partition).log.deleteBefore(before)),
  };

  it.each([...RECORD_LOG_CONTRACT, ...(isLegacy ? [] : KAFKA_4_LOG_CONTRACT)])('$name', ({ ask }) => ask(context));
});
