// The cluster that a restore writes to, and the record of restores on its hosts.
import { writeFiles } from '../../apply/executors/script-results.js';
import { mergeRestoreRecords, renderRestoreRecords, type RestoreRecords } from '../../backup/restore-record.js';
import { majorityOf } from '../../cluster/quorum-members.js';
import { withTopicDefaults } from '../../cluster/topic-settings.js';
import { AppError } from '../../errors/app-error.js';
import { medianHostTime } from '../../evidence/cluster-clock.js';
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import { kafkaGenerationOf } from '../../kafka/index.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { ConfigValue } from '../../model/kafka-config.js';
import type { LiveCluster } from '../../model/live.js';
import type { ClusterMetadata } from '../../model/observed.js';
import type { ClusterIds } from '../../model/record-log.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { DATA_REQUEST_MS, Retrier } from '../backup/transfer.js';
import { lockHostsOf } from '../reconcile/locked-run.js';
import type { Run } from '../run/run.js';
import { readBrokerConfigs } from '../topics/broker-configs.js';
import { requireClusterMetadata } from '../topics/kafka-context.js';

export interface RestoreTarget {
  readonly run: Run;
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
  readonly retrier: Retrier;
  /** The topics include the configs that they inherit. */
  readonly metadata: ClusterMetadata;
  /** The configs that a new topic would inherit. */
  readonly defaults: Readonly<Record<string, string>>;
  readonly ids: ClusterIds;
  readonly records: RestoreRecords;
  /** False for Kafka 0.8. */
  readonly hasHeadersAndTimes: boolean;
  /** By the hosts' clocks. */
  readonly now: number;
}

const READ_MS = 30_000;
const MAX_RECORD_FILE_BYTES = 64 << 20;

const recordPath = (base: string): string => `${base}/conf/restores.json`;

export async function observeTarget(run: Run): Promise<RestoreTarget> {
  const observation = await run.observe(run.options);
  const { resolved, facts } = observation;
  const live = { ...run.connections.live, signal: run.options.signal };
  const metadata = requireClusterMetadata(observation);
  if (metadata.brokers.length === 0)
    throw new AppError('NOT_READY', 'No broker is running.', { todo: ['Run "fams-ops provision" first.'] });
  const admin = run.dependencies.createAdmin(resolved, live, DATA_REQUEST_MS, metadata);
  const configs = await readBrokerConfigs(admin, resolved, facts);
  const [{ topicDefaults = new Map<string, ConfigValue>() } = {}] = configs.values();
  const texts = lockHostsOf(run.cluster, run.connections).places.map(async ({ session, base }) => {
    const options = { deadlineMs: READ_MS, maxOutput: MAX_RECORD_FILE_BYTES, signal: live.signal };
    return (await session.run(loadRemoteScript('secret'), [recordPath(base)], options)).stdout;
  });
  return {
    run,
    resolved,
    live,
    admin,
    retrier: new Retrier(admin, live.signal),
    metadata: withTopicDefaults(metadata, configs),
    defaults: Object.fromEntries([...topicDefaults].map(([key, { value }]) => [key, value ?? ''])),
    ids: await admin.log.ids(),
    records: mergeRestoreRecords(await Promise.all(texts)),
    hasHeadersAndTimes: kafkaGenerationOf(run.cluster.software.kafka.version).supports.acls,
    now: medianHostTime(facts),
  };
}

/** Writes to the hosts of the cluster lock. A majority is enough, because each run reads a majority too. */
export async function saveRestoreRecords({ run }: RestoreTarget, records: RestoreRecords): Promise<void> {
  const { places, members } = lockHostsOf(run.cluster, run.connections);
  const text = renderRestoreRecords(records);
  const results = await Promise.all(
    places.map(({ session, base }) => writeFiles({ session, base, bundles: {} }, [{ path: recordPath(base), mode: '644', text }])),
  );
  const errors = results.flatMap((result) => (result.result === 'failed' ? [result.error] : []));
  if (errors[0] !== undefined && places.length - errors.length < majorityOf(members)) throw errors[0];
}
