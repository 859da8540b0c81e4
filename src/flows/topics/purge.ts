// topics purge: deletes the records of a topic, or those before a time, and keeps the topic.
// Invariant: it deletes only the offsets that it has shown before the confirmation.
import { AppError } from '../../errors/app-error.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import type { Cluster } from '../../model/cluster.js';
import { isDeployed } from '../../model/deployments.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { ReadResult, TopicState } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { HOT_LIST_JOB } from '../../model/queries/jobs.js';
import { retentionOf } from '../../model/queries/topic-settings.js';
import { isStaging } from '../../model/queries/topics.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { TransactionAdmin } from '../../model/transactions.js';
import type { DeletedOffsets } from '../../plan/disks/cuts.js';
import { confirmTopicName } from '../../run/confirm.js';
import { SKIP_UNREACHABLE } from '../../run/connections.js';
import { requireClusterMetadata, requireTopic } from '../../run/kafka-context.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { applyAndRecordChange } from '../../run/reconcile/recorded-change.js';
import { withCommandRun, type Run } from '../../run/run.js';
import { sumOf } from '../../util/collections.js';
import { formatLocalTime } from '../../util/local-time.js';
import { formatList, pluralize } from '../../util/text.js';
import { findTopicConsumerGroups } from './consumers.js';
import { consumersText, findTopicDeletionBlocker } from './delete.js';
import { requireNoStateOwner } from './state-owner.js';

export interface TopicPurgeOptions extends FlowOptions {
  readonly topic: string;
  /** Epoch ms; null for all records. */
  readonly before: number | null;
  /** Topic name given with `--confirm`; null to prompt for it. */
  readonly confirm: string | null;
  readonly allowDataLoss: boolean;
}

export interface TopicPurgeResult {
  readonly topic: string;
  readonly deleted: readonly DeletedOffsets[];
  /** The number of offsets that stay because a transaction is open. */
  readonly heldBack: number;
  /** Where the records still are. */
  readonly notes: readonly string[];
}

/** DeleteRecords waits for the followers, and one that has just failed stays in the metadata for several seconds. */
const REQUEST_MS = 40_000;

/** @throws AppError USAGE, DATA_REFUSED, QUESTION_UNANSWERED, NOT_READY for an offline partition, TOPIC_FAILED */
export function purgeTopic(options: TopicPurgeOptions): Promise<Outcome<TopicPurgeResult>> {
  if (options.before !== null && options.before > Date.now())
    throw new AppError('USAGE', `--before ${formatLocalTime(options.before)} is in the future.`, {
      todo: ['Use an earlier time. To delete all records, leave out --before.'],
    });
  return withCommandRun(
    { command: 'topics purge', subject: [options.topic], installs: null, hostPolicy: SKIP_UNREACHABLE },
    options,
    (run) => runPurge(run, options),
  );
}

async function runPurge(run: Run, options: TopicPurgeOptions): Promise<Outcome<TopicPurgeResult>> {
  const { topic, before, sink, signal } = options;
  const observed = await run.observe(options);
  const state = requireTopic(topic, requireClusterMetadata(observed));
  const admin = run.dependencies.createAdmin(observed.resolved, { ...run.connections.live, signal }, REQUEST_MS);
  const { deleteRecords } = admin;
  if (deleteRecords === undefined)
    throw new AppError('USAGE', 'topics purge needs Kafka 4: this release cannot delete records on request.', {
      todo: [`Lower the retention.ms of ${topic} in the inventory and run "fams-ops provision", or run "fams-ops topics delete ${topic}".`],
    });
  requirePurgeable(state, run.cluster);
  if (!options.allowDataLoss) await requireNoStateOwner(topic, observed.resolved, admin);
  const readTopicId = async (): Promise<string | undefined> => (await admin.log.ids()).topics.get(topic);
  const [topicId, clockOffsetMs] = [await readTopicId(), medianHostTime(observed.facts) - Date.now()];
  const until = new Date(before ?? Date.now()).toISOString();
  const ids = state.partitions.map(({ partition }) => ({ topic, partition }));
  const { deleted, heldBack } = await planPurge(ids, before, admin);
  const isMirrored = featureResourcesOf(observed.resolved).mirror?.topics.includes(topic) === true;
  const notes = [
    `A backup keeps its copies until you run "fams-ops backup DIR --forget ${topic}".`,
    ...(isMirrored
      ? [`The mirror does not copy a purge. Run "fams-ops topics purge ${topic} --before ${until}" on both clusters of the pair.`]
      : []),
  ];
  if (deleted.length > 0) {
    const readers = await findTopicConsumerGroups(topic, admin, sink, deleted);
    const records = `up to ${pluralize(
      sumOf(deleted, ({ first, last }) => last + 1 - first),
      'record',
    )}`;
    const scope = before === null ? '' : ` from before ${formatLocalTime(before)}`;
    const impact = [
      `${topic} has ${records}${scope} in ${pluralize(deleted.length, 'partition')}.`,
      ...(readers === null ? [] : [consumersText(readers)]),
      ...calculatorNotes(topic, observed.resolved),
      ...(readers ?? []).flatMap(({ group, unread = 0 }) => (unread > 0 ? `The group ${group} has not read up to ${unread} of them.` : [])),
    ];
    await confirmTopicName({ command: 'topics purge', name: topic, lost: `${records} of ${topic}`, impact }, options);
    const changes = [{ of: `topic ${topic}`, what: `records${before === null ? '' : ` before ${until}`} purged`, hosts: [] }];
    await applyAndRecordChange(run, { changes, clockOffsetMs }, async () => {
      if ((await readTopicId()) !== topicId) throw refusal(topic, 'it was deleted in the meantime', 'Run the same command again.');
      requireDeleted(topic, deleted, await deleteRecords(deleted.map(({ partition, last }) => ({ topic, partition, offset: last + 1 }))));
    });
  }
  return { cluster: run.cluster.name, ok: heldBack === 0, exitCode: heldBack === 0 ? 0 : 3, result: { topic, deleted, heldBack, notes } };
}

/** The calculator keeps its offsets in its snapshot, so it is no consumer group. */
const calculatorNotes = (topic: string, { cluster, deploymentRecord }: ResolvedCluster): readonly string[] =>
  topic === cluster.streaming.calculator.topic && isDeployed(deploymentRecord, HOT_LIST_JOB)
    ? ['The calculator consumes it. If it has not read them all, it stops until you run "fams-ops hot reset --recount".']
    : [];

const refusal = (topic: string, why: string, todo: string): AppError =>
  new AppError('DATA_REFUSED', `Cannot purge topic ${topic}: ${why}. Nothing was changed.`, { todo: [todo] });

function requirePurgeable(state: TopicState, cluster: Cluster): void {
  const { name } = state;
  const { calculator, producer } = cluster.streaming;
  // The ranking job needs its input topic, but not the records in it.
  const blocker = [calculator.topic, producer.topic].includes(name) ? null : findTopicDeletionBlocker(name, cluster);
  if (blocker !== null) throw refusal(name, blocker.why, blocker.todo);
  if (isStaging(state)) throw refusal(name, 'it is being restored', 'Finish the restore first.');
  if (retentionOf(state).cleanup === 'compact')
    throw refusal(
      name,
      'Kafka does not allow that with cleanup.policy=compact',
      `To delete a key, write a tombstone with "fams-ops topics produce ${name} --input json". To delete all keys, run "fams-ops topics delete ${name}".`,
    );
}

/** Stops at an open transaction, because its consumers would otherwise get only a part of it. */
export async function planPurge(
  ids: readonly PartitionId[],
  before: number | null,
  admin: Pick<KafkaAdmin, 'listOffsets' | 'offsetsForTime'> & { readonly transactions: Pick<TransactionAdmin, 'stableOffsets'> | null },
): Promise<Pick<TopicPurgeResult, 'deleted' | 'heldBack'>> {
  // The end is read first: for a time after the last record, the lookup gives a later end, which may follow newer records.
  const [firsts, ends] = [await admin.listOffsets(ids, 'first'), await admin.listOffsets(ids, 'end')];
  const times = before === null ? null : await admin.offsetsForTime(ids, before);
  const stables = (await admin.transactions?.stableOffsets(ids)) ?? ends;
  const ranges = ids.map((id) => {
    const first = valueOf(firsts, id);
    const wanted = Math.min(valueOf(ends, id), times === null ? Infinity : valueOf(times, id).earliest);
    const next = Math.max(first, Math.min(wanted, valueOf(stables, id)));
    return { partition: id.partition, first, last: next - 1, heldBack: Math.max(0, wanted - next) };
  });
  return {
    deleted: ranges.filter(({ first, last }) => first <= last).map(({ partition, first, last }) => ({ partition, first, last })),
    heldBack: sumOf(ranges, ({ heldBack }) => heldBack),
  };
}

function valueOf<T>(results: ReadonlyMap<string, ReadResult<T>>, id: PartitionId): T {
  const result = results.get(partitionName(id));
  if (result?.ok === true) return result.value;
  throw new AppError(
    'NOT_READY',
    `Could not read the offsets of ${partitionName(id)}: ${result?.reason ?? 'no result'}. Nothing was changed.`,
    {
      todo: ['Run "fams-ops verify" to find the cause.'],
    },
  );
}

export function requireDeleted(topic: string, deleted: readonly DeletedOffsets[], starts: ReadonlyMap<string, ReadResult<number>>): void {
  const failures = deleted.flatMap(({ partition, last }) => {
    const name = partitionName({ topic, partition });
    const start = starts.get(name) ?? { ok: false, reason: 'no result' };
    return start.ok && start.value > last ? [] : [`${name} (${start.ok ? `it starts at offset ${start.value}` : start.reason})`];
  });
  if (failures.length > 0)
    throw new AppError('TOPIC_FAILED', `Kafka has not confirmed the purge of ${formatList(failures, 3)}.`, {
      todo: ['Run "fams-ops verify" to find the cause, then run the same command again.'],
    });
}
