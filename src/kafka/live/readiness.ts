// Broker readiness: registered at the inventory address, aware of the other brokers, and back in every ISR.
import type { GatePollResult } from '../../model/live.js';
import type { BrokerMetadata, RegisteredBroker, ClusterMetadata } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { pluralize, formatList } from '../../util/text.js';
import { brokerAddress, sameBrokerRegistration } from '../../model/queries/instances.js';
import { brokersWithReplicas, registeredBrokerIds, activePartitions } from '../../model/queries/topics.js';

/** The expected address and the Metadata response of a broker that is being waited for. */
export interface BrokerMetadataReply {
  readonly host: string;
  readonly place: RegisteredBroker;
  readonly answer: BrokerMetadata | null;
  /** The error, if `answer` is null. */
  readonly reason: string;
}

interface Readiness {
  /** Whether clients can use all of the brokers. */
  readonly available: boolean;
  /** Whether each broker is in the ISR of all its partitions. */
  readonly inSync: boolean;
  /** Progress measure: the number of brokers that are not ready, with unregistered brokers counted twice. */
  readonly left: number;
  readonly detail: string;
}

export function assessBrokerReadiness(replies: readonly BrokerMetadataReply[], metadata: ClusterMetadata): Readiness {
  const missing = replies.filter(({ place }) => !metadata.brokers.some((broker) => sameBrokerRegistration(broker, place)));
  if (missing.length > 0)
    return { available: false, inSync: false, left: replies.length + missing.length, detail: describeUnregistered(missing, metadata) };
  const holders = brokersWithReplicas(metadata);
  const unready = replies.flatMap((reply) => metadataProblem(reply, metadata, holders) ?? []);
  if (unready.length > 0)
    return { available: false, inSync: false, left: unready.length, detail: `all registered; ${formatList(unready)}` };
  const ids = replies.map(({ place }) => place.id);
  const outOfSync = outOfSyncReplicas(ids, metadata);
  const leaderless = leaderlessPartitions(ids, metadata).map(partitionName);
  const pending = [
    ...(leaderless.length === 0
      ? []
      : [
          `${pluralize(leaderless.length, 'partition')} without a leader (${formatList(leaderless, 3)}; if that lasts, "fams-ops verify" says why)`,
        ]),
    ...(outOfSync.length === 0 ? [] : [`${pluralize(outOfSync.length, 'replica')} still catching up (${formatList(outOfSync, 3)})`]),
  ];
  const detail = `brokers ${formatList(ids.map(String))} registered and responding, ${pending.join('; ') || 'all replicas in sync'}`;
  return { available: true, inSync: pending.length === 0, left: 0, detail };
}

/**
 * A Kafka 0.8 follower truncates to its high watermark, so one that has lost it must not start as an in-sync follower: it could be elected
 * without its records. Nor may another stopped broker hold back the leader's high watermark, which is all that it must reach to rejoin.
 * An ISR without a running member is safe: the broker either leads with its whole log, or has no leader to follow.
 */
export function assessTruncation(truncating: readonly number[], started: readonly number[], metadata: ClusterMetadata): GatePollResult {
  const registered = registeredBrokerIds(metadata);
  const absent = started.filter((id) => !registered.has(id));
  if (absent.length > 0) return { done: false, detail: `not registered yet: ${formatList(absent.map(String))}` };
  const isRunning = (id: number): boolean => registered.has(id) && !truncating.includes(id);
  const stale = activePartitions(metadata)
    .filter(({ replicas, isr }) => replicas.some((id) => truncating.includes(id)) && isr.some(isRunning) && !isr.every(isRunning))
    .map(partitionName);
  if (stale.length === 0) return { done: true, detail: 'no stopped broker is an in-sync follower' };
  return { done: false, left: stale.length, detail: `a stopped broker is still in the ISR of ${formatList(stale, 3)}` };
}

function describeUnregistered(missing: readonly BrokerMetadataReply[], { brokers }: ClusterMetadata): string {
  if (brokers.length === 0) return 'no broker is registered';
  const absent = missing.filter(({ place }) => !brokers.some(({ id }) => id === place.id)).map(({ place }) => String(place.id));
  const elsewhere = missing.flatMap(({ place }) =>
    brokers
      .filter(({ id }) => id === place.id)
      .map((other) => `broker ${place.id} is registered at ${brokerAddress(other)}, not at ${brokerAddress(place)}`),
  );
  return [...elsewhere, ...(absent.length === 0 ? [] : [`not registered yet: ${formatList(absent)}`])].join('; ');
}

/** Null if the broker's response lists exactly the registered brokers that host replicas, at their registered addresses. */
function metadataProblem(
  { place, answer, reason }: BrokerMetadataReply,
  metadata: ClusterMetadata,
  holders: ReadonlySet<number>,
): string | null {
  if (answer === null) return `broker ${place.id} is not responding (${reason})`;
  const expected = metadata.brokers.filter(({ id }) => holders.has(id));
  const known = expected.filter((broker) => answer.brokers.some((other) => sameBrokerRegistration(broker, other)));
  const gone = answer.brokers.filter(({ id }) => holders.has(id) && !expected.some((broker) => broker.id === id));
  if (known.length === expected.length && gone.length === 0) return null;
  return `broker ${place.id} has discovered ${known.length} of ${expected.length} brokers`;
}

/** The out-of-sync replicas on these brokers, as `topic/partition on id`. */
export function outOfSyncReplicas(ids: readonly number[], metadata: ClusterMetadata): readonly string[] {
  const brokerIds = new Set(ids);
  return activePartitions(metadata).flatMap(({ topic, partition, replicas, isr }) =>
    replicas.filter((id) => brokerIds.has(id) && !isr.includes(id)).map((id) => `${topic}/${partition} on ${id}`),
  );
}

/** The partitions that have a replica on one of these brokers but no registered leader. */
export function leaderlessPartitions(ids: readonly number[], metadata: ClusterMetadata): readonly PartitionId[] {
  const [brokerIds, registered] = [new Set(ids), registeredBrokerIds(metadata)];
  return activePartitions(metadata)
    .filter(({ leader, replicas }) => !registered.has(leader) && replicas.some((id) => brokerIds.has(id)))
    .map(({ topic, partition }) => ({ topic, partition }));
}
