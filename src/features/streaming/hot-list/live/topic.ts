// Reads the newest records from the hot list topic, without writing anything or joining a consumer group.
import { AppError, errorMessageOf, errorReasonOf } from '../../../../errors/app-error.js';
import type { FetchedRecord, KafkaAdmin } from '../../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { BrokerMetadata, ClusterMetadata } from '../../../../model/observed.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { KAFKA_COMPONENT, desiredBrokerRegistration, instancesOf } from '../../../../model/queries/instances.js';
import { createAdmin, readFetchableEndOffsets } from '../../../../kafka/live.js';
import { metadataOf } from '../../../../model/queries/topics.js';

/** Enough for 100 hot lists of 1,000 pages each. */
const MAX_FETCH_BYTES = 16 << 20;

export interface HotListFetchResult {
  readonly records: readonly FetchedRecord[];
  readonly next: number;
  /** Whether older unread records were skipped. */
  readonly hasOlder: boolean;
}

/** Fetches the topic's last `maxRecords` offsets, starting no earlier than `firstUnread`. @throws AppError WIRE_FAILED on timeout */
export async function fetchHotListRecords(
  resolved: ResolvedCluster,
  live: LiveCluster,
  firstUnread: number,
  maxRecords: number,
  deadlineMs: number,
): Promise<HotListFetchResult> {
  const partition = { topic: resolved.cluster.streaming.calculator.output, partition: 0 };
  const name = partitionName(partition);
  try {
    const admin = createAdmin(resolved, live, deadlineMs, await metadataFromBrokers(resolved, live, deadlineMs));
    const boundOf = async (at: 'first' | 'end'): Promise<number> => {
      const bounds = await (at === 'end' ? readFetchableEndOffsets(admin, [partition]) : admin.listOffsets([partition], at));
      const bound = bounds.get(name);
      if (bound?.ok !== true) throw new Error(`${name}: ${bound?.reason ?? 'the leader returned no offset'}`);
      return bound.value;
    };
    const [first, end] = await Promise.all([boundOf('first'), boundOf('end')]);
    // An offset past the log end means that the topic was recreated, so start over.
    const begin = Math.max(first, firstUnread <= end ? firstUnread : 0);
    if (end <= begin) return { records: [], next: end, hasOlder: false };
    const from = Math.max(begin, end - maxRecords);
    const { records, unreadable, next } = await admin.fetch(partition, from, MAX_FETCH_BYTES);
    const corrupt = unreadable.at(-1);
    if (records.length === 0 && corrupt !== undefined) throw new Error(`${name} offset ${corrupt.offset}: ${corrupt.reason}`);
    return { records, next, hasOlder: from > begin };
  } catch (error) {
    throw new AppError('WIRE_FAILED', `Could not read the hot list: ${errorReasonOf(error)}.`, {
      todo: ['Run "fams-ops verify". To start the jobs, run "fams-ops launch".'],
    });
  }
}

/** Takes the partition leaders from the first broker to respond, so the hot list stays readable while the metadata quorum is down. */
async function metadataFromBrokers(resolved: ResolvedCluster, live: LiveCluster, deadlineMs: number): Promise<ClusterMetadata> {
  const admin: Pick<KafkaAdmin, 'brokerMetadata'> = createAdmin(resolved, live, deadlineMs);
  const requests = instancesOf(resolved, KAFKA_COMPONENT).map((broker) =>
    admin.brokerMetadata(broker.host.name, desiredBrokerRegistration(broker).port),
  );
  const { brokers, topics }: BrokerMetadata = await Promise.any(requests).catch((error: unknown) => {
    const reasons = error instanceof AggregateError ? error.errors.map(errorMessageOf) : [];
    throw new Error(reasons[0] ?? 'the cluster has no brokers');
  });
  const states = topics.map((topic) => ({ ...topic, config: {} }));
  return metadataOf(brokers, states);
}
