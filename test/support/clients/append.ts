// Produces records to a Kafka 0.8 loopback cluster.
import { produceMessages, fetchBrokerMetadata } from '../../../src/wire/kafka-0.8/queries.js';
import { dialTcp } from '../fakes/fake-server.js';
import type { LoopbackCluster } from '../bed/loopback-cluster.js';
import { waitUntil } from '../runner/wait-until.js';

interface PartitionRef {
  readonly topic: string;
  readonly partition: number;
}

interface Text {
  readonly key?: string | null;
  readonly value: string;
}

const REQUEST_TIMEOUT_MS = 30_000;

/** Retries like a producer until the current leader of the partition acknowledges the records. */
export const append = ({ nodes }: LoopbackCluster, place: PartitionRef, texts: readonly Text[]): Promise<void> =>
  waitUntil(`an acknowledgement for ${place.topic}/${place.partition}`, 120_000, async () => {
    const bootstrap = nodes.find(({ broker }) => broker.running);
    if (bootstrap === undefined) return 'no broker is running';
    const { address, ports } = bootstrap;
    const metadata = await fetchBrokerMetadata(() => dialTcp(address, ports.broker), { host: address, deadlineMs: REQUEST_TIMEOUT_MS });
    const partitions = metadata.topics.find(({ name }) => name === place.topic)?.partitions ?? [];
    const leader = metadata.brokers.find(({ id }) => id === partitions.find(({ partition }) => partition === place.partition)?.leader);
    if (leader === undefined) return 'the partition has no leader';
    const messages = texts.map(({ key = null, value }) => ({ key: key === null ? null : Buffer.from(key), value: Buffer.from(value) }));
    await produceMessages(() => dialTcp(leader.host, leader.port), place, messages, { host: leader.host, deadlineMs: REQUEST_TIMEOUT_MS });
    return true;
  });
