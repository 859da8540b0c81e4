// The default partitioner of Kafka's Java producer, for records with a key.
const SEED = 0x9747b28c;
const MULTIPLIER = 0x5bd1e995;

/** The 32-bit MurmurHash2 of org.apache.kafka.common.utils.Utils, as a signed integer. */
export function murmur2(data: Buffer): number {
  const tailLength = data.length % 4;
  const tailAt = data.length - tailLength;
  let hash = SEED ^ data.length;
  for (let at = 0; at < tailAt; at += 4) {
    const word = Math.imul(data.readInt32LE(at), MULTIPLIER);
    hash = Math.imul(hash, MULTIPLIER) ^ Math.imul(word ^ (word >>> 24), MULTIPLIER);
  }
  if (tailLength > 0) hash = Math.imul(hash ^ data.readUIntLE(tailAt, tailLength), MULTIPLIER);
  hash = Math.imul(hash ^ (hash >>> 13), MULTIPLIER);
  return hash ^ (hash >>> 15);
}

export const partitionOfKey = (key: Buffer, partitions: number): number => (murmur2(key) & 0x7fffffff) % partitions;
