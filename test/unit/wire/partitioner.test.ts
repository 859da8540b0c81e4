// Compares the partitioner with the Java-compatible one of kafkajs.
import * as fc from 'fast-check';
import kafkajs from 'kafkajs';
import { expect, it } from 'vitest';
import { partitionOfKey } from '../../../src/wire/kafka-4/partitioner.js';

it('chooses the same partition for a key as kafkajs', async () => {
  const partitioner = kafkajs.Partitioners.DefaultPartitioner();
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), fc.integer({ min: 1, max: 1000 }), (bytes, count) => {
      const key = Buffer.from(bytes);
      const partitionMetadata = Array.from({ length: count }, (_, partitionId) => ({
        partitionId,
        partitionErrorCode: 0,
        leader: 0,
        replicas: [],
        isr: [],
      }));
      expect(partitionOfKey(key, count)).toBe(partitioner({ topic: '', partitionMetadata, message: { key, value: null } }));
    }),
    { seed: 47, numRuns: 500 },
  );
});
