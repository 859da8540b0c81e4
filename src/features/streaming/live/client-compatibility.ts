// Checks that the brokers still accept Kafka 0.8 clients, which Spark 1.3.1 uses.
import type { LiveCluster } from '../../../model/live.js';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { fetchPartitionOffsets } from '../../../wire/kafka-0.8/queries.js';
import { instancesOf, KAFKA_COMPONENT, desiredBrokerRegistration } from '../../../model/queries/instances.js';
import { sparkGenerationOf } from '../spark/generations.js';

interface ProbeContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly metadata: ClusterMetadata;
  readonly deadlineMs: number;
}

/** @throws AppError NOT_READY if the brokers reject the Kafka client of the applications that `launch` starts */
export async function requireClientCompatibility(context: ProbeContext): Promise<void> {
  const { cluster } = context.resolved;
  if (!sparkGenerationOf(cluster).hasLegacyClient) return;
  const { topic } = cluster.streaming.calculator;
  const failure = await probeLegacyClientSupport(topic, context);
  if (failure === null) return;
  const message = `No partition leader of ${topic} responds to Kafka 0.8 client requests: ${failure}. Nothing was changed.`;
  throw new AppError('NOT_READY', message, {
    todo: [
      'Run "fams-ops provision" first, or "fams-ops verify" to diagnose the cluster.',
      'Spark 1.3.1 uses a Kafka 0.8 client, which brokers support up to 3.x, but not in 4.0 or later.',
    ],
  });
}

/** Sends ListOffsets v0 (removed in Kafka 4.0) to the topic's leaders. Returns why all failed; null if one succeeds or none exists. */
export async function probeLegacyClientSupport(topic: string, context: ProbeContext): Promise<string | null> {
  const { resolved, live, metadata, deadlineMs } = context;
  const partitions = metadata.topics.find(({ name }) => name === topic)?.partitions ?? [];
  const leaders = partitions.flatMap(({ partition, leader }) => {
    const broker = instancesOf(resolved, KAFKA_COMPONENT).find(({ id }) => id === leader);
    return broker === undefined ? [] : [{ partition, broker }];
  });
  if (leaders.length === 0) return null;
  const requests = leaders.map(({ partition, broker }) => {
    const host = broker.host.name;
    const dial = () => live.dial(host, desiredBrokerRegistration(broker).port, deadlineMs);
    return fetchPartitionOffsets(dial, topic, [partition], 'latest', { host, deadlineMs, signal: live.signal });
  });
  try {
    await Promise.any(requests);
    return null;
  } catch (error) {
    const [first] = error instanceof AggregateError ? (error.errors as readonly unknown[]) : [error];
    return errorMessageOf(first);
  }
}
