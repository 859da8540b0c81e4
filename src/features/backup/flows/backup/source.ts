// The cluster that a backup reads: the one in the inventory.
import { crc32 } from 'node:zlib';
import { KAFKA_COMPONENT } from '../../../../model/queries/instances.js';
import { currentSeriesOf } from '../../../../model/queries/offset-samples/rate.js';
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../../model/queries/internal-topics.js';
import { withTopicDefaults } from '../../../../model/queries/topic-settings.js';
import { medianHostTime } from '../../../../model/checks/cluster-clock.js';
import { kafkaGenerationOf } from '../../../../kafka/index.js';
import { createAdmin, readOffsetSamples } from '../../../../kafka/live.js';
import { systemClock, type Clock } from '../../../../util/clock.js';
import type { ReadOnlyCluster } from '../../../../model/kafka-admin.js';
import type { OffsetSamples } from '../../../../model/offset-samples.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import type { SubstituteTimes } from '../../../../model/record-log.js';
import { HOUR_MS } from '../../../../util/units.js';
import { readCommittedSnapshot } from '../../../streaming/live.js';
import { readBrokerConfigs, type KafkaAdminContext } from '../../../../run/kafka-context.js';
import { readRestoreRecords, type RestoreRecordsRead } from '../restore-record-store.js';
import { DATA_REQUEST_MS } from '../../../../run/transfer.js';
import type { BackupFeatures, BackupParticipant, CheckpointSource } from '../participants.js';
import { featureResourcesOf, type FeatureResources } from '../../../../model/feature-resources.js';
import { findHiddenRecords, type HiddenRecords } from './hidden-records.js';

export interface BackupSource extends ReadOnlyCluster {
  readonly name: string;
  readonly isLegacy: boolean;
  /** The topics that fams-ops keeps for itself. */
  readonly internalTopics: readonly string[];
  /** The clock for retries. */
  readonly clock: Clock;
  /** How far the hosts' clocks are ahead of the local one, in ms; null if unknown. */
  readonly clockOffsetMs: number | null;
  /** Changes whenever a broker restarts; empty if restarts cannot be observed. */
  readonly brokerStarts: string;
  /** The restores into this cluster; empty if fams-ops does not manage it. */
  readonly restoreRecords: () => Promise<RestoreRecordsRead>;
  /** Null if records have their own timestamps, or there are no samples. @param since time of the previous backup, or 0 */
  readonly samples: (since: number) => Promise<OffsetSamples | null>;
  /** Absent if the cluster is not part of a pair. */
  readonly mirror?: FeatureResources['mirror'];
  readonly participant?: BackupParticipant;
  /** The components that were launched. */
  readonly deployments?: readonly string[];
  /** Absent if fams-ops does not manage the cluster. */
  readonly checkpoints?: readonly CheckpointSource[];
  readonly findUnsavedCheckpoints?: () => Promise<readonly string[]>;
  readonly findHiddenRecords?: () => Promise<HiddenRecords>;
  readonly hotList: () => Promise<{ readonly topic: string; readonly snapshot: Buffer } | null>;
}

export function inventorySource(
  { cluster, connections, resolved, live, facts, metadata }: KafkaAdminContext,
  features: BackupFeatures,
): BackupSource {
  const admin = createAdmin(resolved, live, DATA_REQUEST_MS, metadata);
  const { users, compareReplicas } = admin;
  const isLegacy = !kafkaGenerationOf(cluster.software.kafka.version).supports.headersAndTimestamps;
  return {
    ...admin,
    name: cluster.name,
    isLegacy,
    internalTopics: [...cluster.topics.filter(({ internal }) => internal).map(({ name }) => name), ...features.internalTopics],
    mirror: featureResourcesOf(resolved).mirror,
    deployments: [...new Set(resolved.deploymentRecord.deployments.map(({ component }) => component))],
    participant: features.backupParticipantOf(resolved, live),
    checkpoints: features.checkpointSourcesOf({ resolved, facts, live }, admin),
    findUnsavedCheckpoints: () => features.findUnsavedCheckpoints(resolved, admin),
    ...(compareReplicas && { findHiddenRecords: () => findHiddenRecords(compareReplicas(metadata), metadata) }),
    readAccess:
      users &&
      (async () => ({
        acls: (await users.listAcls()).filter((acl) => !featureResourcesOf(resolved).ownsAcl(acl)),
        quotas: (await users.read()).quotas ?? [],
      })),
    topicConfigs: async (selected) => {
      const { topics } = withTopicDefaults({ ...metadata, topics: selected }, await readBrokerConfigs(admin, resolved, facts, metadata));
      return new Map(topics.map((topic) => [topic.name, { ok: true, value: topic }]));
    },
    clock: systemClock,
    clockOffsetMs: medianHostTime(facts) - Date.now(),
    brokerStarts: [...facts]
      .map(([host, { services }]) => [host, services[KAFKA_COMPONENT]?.pid, services[KAFKA_COMPONENT]?.startedAt].join())
      .toSorted()
      .join(),
    restoreRecords: () => readRestoreRecords(cluster, connections, live.signal),
    samples: async (since) =>
      isLegacy ? readOffsetSamples(resolved, live, Date.now() - since < 1.5 * HOUR_MS ? '2 hours' : '5 weeks') : null,
    hotList: async () => {
      const hasTopic = metadata.topics.some(({ name }) => name === HOT_LIST_SNAPSHOT_TOPIC);
      const snapshot = hasTopic ? await readCommittedSnapshot({ resolved, live, admin }) : null;
      return snapshot && { topic: cluster.streaming.calculator.topic, snapshot };
    },
  };
}

/** A partition's leadership changes with its leader epoch, and when any broker restarts. It is null if the epoch is unknown. */
export async function readLeaderships({ log, brokerStarts }: BackupSource): Promise<(partition: PartitionId) => string | null> {
  const epochs = await log.leaderEpochs();
  const starts = crc32(brokerStarts).toString(16);
  return (partition) => {
    const epoch = epochs.get(partitionName(partition));
    return epoch === undefined ? null : `${epoch}-${starts}`;
  };
}

/**
 * Gives a record the time of the first sample that contains it. That time is never too early, so retention cannot delete it too soon.
 * The samples are read when they are first needed.
 */
export function substituteTimesOf(source: BackupSource, since: number, now: number): (partition: PartitionId) => Promise<SubstituteTimes> {
  let reading: Promise<OffsetSamples | null> | undefined;
  return async (partition) => {
    const samples = await (reading ??= source.samples(since));
    const series = samples === null ? [] : currentSeriesOf(samples, partition, 0, now);
    return [...series, { end: Infinity, at: now }].map(({ end, at }) => ({ endOffset: end, timestamp: Math.round(at) }));
  };
}
