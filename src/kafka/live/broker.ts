// Runtime behaviour of the brokers: readiness, stop safety and checks.
import type { Check } from '../../model/check.js';
import type { ComponentRuntime } from '../../model/component-runtime.js';
import { errorMessageOf } from '../../errors/app-error.js';
import type { KafkaAdminFactory, KafkaAdmin } from '../../model/kafka-admin.js';
import type { ReadinessGate } from '../../model/live.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import {
  placedInstancesOf,
  KAFKA_COMPONENT,
  desiredBrokerRegistration,
  findBrokerRegistration,
  runningBrokerId,
  type PlacedBroker,
} from '../../model/queries/instances.js';
import { afterReassignments } from '../../model/queries/topics.js';
import { kafkaAdvertised } from '../checks/advertised.js';
import { kafkaCleanStop } from '../checks/clean-stop.js';
import { kafkaCleaner } from '../checks/cleaner.js';
import { kafkaCorruption } from '../checks/corruption.js';
import { kafkaLag } from '../checks/lag.js';
import { kafkaPending } from '../checks/pending.js';
import { kafkaPreferred } from '../checks/preferred.js';
import { kafkaRacks } from '../checks/racks.js';
import { kafkaReplication } from '../checks/replication.js';
import { kafkaRoundTrip } from '../checks/round-trip.js';
import { kafkaSettings } from '../checks/settings.js';
import { kafkaSteady } from '../checks/steady.js';
import { kafkaTopicSettings } from '../checks/topic-settings.js';
import { kafkaConsole } from '../checks/console.js';
import { kafkaIsr } from '../checks/isr.js';
import { kafkaLeader } from '../checks/leader.js';
import { kafkaMetadata } from '../checks/metadata.js';
import { kafkaRegistered } from '../checks/registered.js';
import { kafkaRecreated } from '../checks/recreated.js';
import { kafkaTopics } from '../checks/topics.js';
import { kafkaTruncation } from '../checks/truncation.js';
import { kafkaVersion } from '../checks/version.js';
import { kafkaGenerationOf } from '../generations.js';
import { assessBrokerStopRisks } from './stop-risks.js';
import { assessBrokerReadiness, assessTruncation, leaderlessPartitions, type BrokerMetadataReply } from './readiness.js';
import { watchBrokerAccess } from './broker-access.js';

/** After a crash, a broker recovers its unflushed segments before it registers, which can take minutes. */
const READY_TIMEOUT_MS = 180_000;
/** Time to wait for available brokers to rejoin every ISR. After that, replication continues in the background. */
const ISR_GRACE_MS = 60_000;
const REQUEST_TIMEOUT_MS = 6000;

const CHECKS: readonly Check[] = [
  kafkaRegistered,
  kafkaMetadata,
  kafkaLeader,
  kafkaCorruption,
  kafkaIsr,
  kafkaRoundTrip,
  kafkaTopics,
  kafkaRecreated,
  kafkaReplication,
  kafkaTopicSettings,
  kafkaSettings,
  kafkaVersion,
  kafkaPending,
  kafkaPreferred,
  kafkaRacks,
  kafkaSteady,
  kafkaCleanStop,
  kafkaCleaner,
  kafkaTruncation,
  kafkaLag,
  kafkaAdvertised,
  kafkaConsole,
];

/** @param checksAfter generation-specific checks, keyed by the id of the shared check that they follow in a report */
export const createBrokerRuntime = (
  createAdmin: KafkaAdminFactory,
  checksAfter: Readonly<Record<string, readonly Check[]>> = {},
): ComponentRuntime => ({
  name: KAFKA_COMPONENT,
  ready: (resolved, hosts, truncating) =>
    truncating === undefined ? readinessGate(createAdmin, resolved, hosts) : truncationGate(createAdmin, resolved, hosts, truncating),
  watchRestart: (host, resolved, live) => watchBrokerAccess(host, createAdmin(resolved, live, REQUEST_TIMEOUT_MS), resolved, live),
  stopRisks: async (instance, resolved, live, leaving, reassigned = [], ignored = []) => {
    const metadata = await tryMetadata(createAdmin(resolved, live, REQUEST_TIMEOUT_MS));
    if (typeof metadata === 'string') {
      const detail = `could not read the cluster metadata: ${metadata}`;
      return { risks: [{ name: 'min-isr', detail, lasting: false }], detail };
    }
    const brokers = brokersOf(resolved);
    const broker = brokers.find((candidate) => candidate.instance.host.name === instance.host.name) ?? { instance, running: null };
    return assessBrokerStopRisks(
      broker,
      brokers,
      withoutPartitions(afterReassignments(metadata, reassigned), new Set(ignored)),
      (host) => live.isReachable(host),
      leaving,
    );
  },
  lastToStop: async (resolved, live) => {
    const metadata = await tryMetadata(createAdmin(resolved, live, REQUEST_TIMEOUT_MS));
    if (typeof metadata === 'string') return null;
    return brokersOf(resolved).find((broker) => runningBrokerId(broker) === metadata.controller)?.instance.host.name ?? null;
  },
  checks: CHECKS.flatMap((check) => [check, ...(checksAfter[check.id] ?? [])]),
});

const withoutPartitions = (metadata: ClusterMetadata, names: ReadonlySet<string>): ClusterMetadata => ({
  ...metadata,
  topics: metadata.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.filter(({ partition }) => !names.has(partitionName({ topic: topic.name, partition }))),
  })),
});

const brokersOf = ({ placed }: ResolvedCluster): readonly PlacedBroker[] =>
  placedInstancesOf({ placed }, KAFKA_COMPONENT).toSorted((a, b) => a.instance.id - b.instance.id);

function readinessGate(createAdmin: KafkaAdminFactory, resolved: ResolvedCluster, hosts: readonly string[]): ReadinessGate {
  const awaited = brokersOf(resolved).filter(({ instance }) => hosts.includes(instance.host.name));
  const { directoryIds } = kafkaGenerationOf(resolved.cluster.software.kafka.version).supports;
  let availableSince: number | null = null;
  return {
    waitsFor: 'the brokers to register, discover each other and catch up',
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live, elapsedMs) => {
      const admin = createAdmin(resolved, live, REQUEST_TIMEOUT_MS);
      const metadata = await tryMetadata(admin);
      if (typeof metadata === 'string') return { done: false, detail: `could not read the cluster metadata (${metadata})` };
      const replies = await Promise.all(awaited.map((broker) => queryBroker(admin, broker, metadata)));
      const { available, inSync, left, detail } = assessBrokerReadiness(replies, metadata);
      if (available && directoryIds) await electMissingLeaders(admin, replies, metadata);
      availableSince = available ? (availableSince ?? elapsedMs) : null;
      const graceExpired = availableSince !== null && elapsedMs - availableSince > ISR_GRACE_MS;
      return { done: available && inSync, giveUp: graceExpired, left, detail };
    },
  };
}

function truncationGate(
  createAdmin: KafkaAdminFactory,
  resolved: ResolvedCluster,
  hosts: readonly string[],
  truncating: string,
): ReadinessGate {
  const idsOn = (names: readonly string[]): readonly number[] =>
    brokersOf(resolved).flatMap(({ instance }) => (names.includes(instance.host.name) ? [instance.id] : []));
  return {
    waitsFor: `the stopped brokers to leave the ISRs before ${truncating} starts without its high watermarks`,
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live) => {
      const metadata = await tryMetadata(createAdmin(resolved, live, REQUEST_TIMEOUT_MS));
      if (typeof metadata === 'string') return { done: false, detail: `could not read the cluster metadata (${metadata})` };
      return assessTruncation(idsOn([truncating]), idsOn(hosts), metadata);
    },
  };
}

/**
 * A broker whose log directory has a new id may report its replicas there only after it is unfenced. The controller has passed them over
 * by then, and would not try again for 300 s. A preferred election chooses from the same replicas as the one that was missed.
 */
async function electMissingLeaders(admin: KafkaAdmin, replies: readonly BrokerMetadataReply[], metadata: ClusterMetadata): Promise<void> {
  const ids = replies.map(({ place }) => place.id);
  const leaderless = leaderlessPartitions(ids, metadata);
  // After a failure, the gate keeps reporting these partitions, and its next poll tries again.
  if (leaderless.length > 0) await admin.electPreferred(leaderless).catch(() => false);
}

/** A broker with a pending restart is queried at its current address. */
async function queryBroker(admin: KafkaAdmin, broker: PlacedBroker, metadata: ClusterMetadata): Promise<BrokerMetadataReply> {
  const host = broker.instance.host.name;
  const place = findBrokerRegistration(broker, metadata) ?? desiredBrokerRegistration(broker.instance);
  try {
    return { host, place, answer: await admin.brokerMetadata(host, place.port), reason: '' };
  } catch (error) {
    return { host, place, answer: null, reason: errorMessageOf(error) };
  }
}

async function tryMetadata(admin: KafkaAdmin): Promise<ClusterMetadata | string> {
  try {
    return await admin.metadata();
  } catch (error) {
    return errorMessageOf(error);
  }
}
