// The cluster that a restore writes to.
import type { RestoreRecords } from '../../model/restore-record.js';
import { withTopicDefaults } from '../../../../model/queries/topic-settings.js';
import { AppError } from '../../../../errors/app-error.js';
import { medianHostTime } from '../../../../model/checks/cluster-clock.js';
import { kafkaGenerationOf } from '../../../../kafka/index.js';
import type { Clock } from '../../../../util/clock.js';
import type { EventSink } from '../../../../model/event.js';
import type { KafkaAdmin } from '../../../../model/kafka-admin.js';
import type { ConfigValue } from '../../../../model/kafka-config.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ClusterMetadata } from '../../../../model/observed.js';
import type { ClusterIds } from '../../../../model/record-log.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { readRestoreRecords, requireMajority, saveRestoreRecords } from '../restore-record-store.js';
import { DATA_REQUEST_MS, Retrier } from '../../../../run/transfer.js';
import type { Run } from '../../../../run/run.js';
import { readBrokerConfigs, requireClusterMetadata } from '../../../../run/kafka-context.js';
import type { BackupFeatures, CheckpointRestorer, RestoreParticipant } from '../participants.js';
import type { FactsByHost } from '../../../../model/facts.js';

export interface RestoreTarget {
  readonly sink: EventSink;
  /** The clock for retries and waits. */
  readonly clock: Clock;
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
  readonly participant: RestoreParticipant;
  readonly planCheckpoints: CheckpointRestorer;
  readonly retrier: Retrier;
  /** The topics include the configs that they inherit. */
  readonly metadata: ClusterMetadata;
  /** The configs that a new topic would inherit. */
  readonly defaults: Readonly<Record<string, string>>;
  readonly ids: ClusterIds;
  readonly records: RestoreRecords;
  readonly saveRecords: (records: RestoreRecords) => Promise<void>;
  /** False for Kafka 0.8. */
  readonly hasHeadersAndTimes: boolean;
  /** The current time by the hosts' clocks. */
  readonly now: number;
}

export async function observeTarget(run: Run, features: BackupFeatures): Promise<RestoreTarget> {
  const observation = await run.observe(run.options);
  const { resolved, facts } = observation;
  const live = { ...run.connections.live, signal: run.options.signal };
  const metadata = requireClusterMetadata(observation);
  if (metadata.brokers.length === 0)
    throw new AppError('NOT_READY', 'No broker is running.', { todo: ['Run "fams-ops provision" first.'] });
  const admin = run.dependencies.createAdmin(resolved, live, DATA_REQUEST_MS, metadata);
  const configs = await readBrokerConfigs(admin, resolved, facts, metadata);
  const [{ topicDefaults = new Map<string, ConfigValue>() } = {}] = configs.values();
  const { clock } = run.dependencies;
  const ids = await admin.log.ids();
  return {
    sink: run.options.sink,
    clock,
    resolved,
    live,
    admin,
    facts,
    participant: features.restoreParticipantOf(resolved, live, ids, run.options),
    planCheckpoints: features.checkpointRestorerOf({ resolved, facts, live }),
    retrier: new Retrier(admin, live.signal, clock),
    metadata: withTopicDefaults(metadata, configs),
    defaults: Object.fromEntries([...topicDefaults].map(([key, { value }]) => [key, value ?? ''])),
    ids,
    records: requireMajority(await readRestoreRecords(run.cluster, run.connections, live.signal)),
    saveRecords: (records) => saveRestoreRecords(run.cluster, run.connections, records),
    hasHeadersAndTimes: kafkaGenerationOf(run.cluster.software.kafka.version).supports.headersAndTimestamps,
    now: medianHostTime(facts),
  };
}
