// topics delete: deletes a topic after the user confirms its name, and waits until every broker has deleted it.
import { setTimeout as sleep } from 'node:timers/promises';
import { formatBrokerIds, KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { registeredBrokerIds } from '../../model/queries/topics.js';
import { AppError } from '../../errors/app-error.js';
import { pluralize } from '../../util/text.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import type { KafkaAdmin, TopicDeletionBlocker } from '../../model/kafka-admin.js';
import type { TopicDeletionPolicy } from '../../model/kafka-config.js';
import type { ClusterMetadata, TopicState, ReadResult } from '../../model/observed.js';
import type { Action, ActionReport, RiskName, Stage } from '../../model/plan/action.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../../run/reconcile/reconcile.js';
import type { ClusterObservation } from '../../run/observe.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../run/options.js';
import { confirmTopicName } from '../../run/confirm.js';
import { SKIP_UNREACHABLE } from '../../run/connections.js';
import { withCommandRun, type Run } from '../../run/run.js';
import { requireClusterMetadata, requireTopic } from '../../run/kafka-context.js';
import { findTopicConsumerGroups, type TopicConsumerGroup } from './consumers.js';
import { decideDeletionOnFullDisks, describeImpactOnDisks, readIncidentOfTopic } from './delete-on-full-disk.js';
import { requireNoStateOwner } from './state-owner.js';
import { KAFKA_INTERNAL_TOPICS, OFFSETS_TOPIC, PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { HOT_LIST_JOB, PRODUCER_JOB } from '../../model/queries/jobs.js';
import { FEATURES } from '../../registry/plan.js';

export interface TopicDeleteOptions extends FlowOptions {
  readonly topic: string;
  /** Topic name given with `--confirm`; null to prompt for it. */
  readonly confirm: string | null;
  /** For the restart of a broker with a full disk, and for a stream processor's state. */
  readonly allow: readonly RiskName[];
}

export interface TopicDeleteResult {
  readonly topic: string;
  /** Groups that have consumed the topic, with their assigned consumer counts; null if groups could not be read. */
  readonly readers: readonly TopicConsumerGroup[] | null;
  readonly changes: number;
  readonly actions: readonly ActionReport[];
}

/** Time between the two end-offset reads that detect active producers. */
const WRITE_CHECK_MS = 1000;

/** @throws AppError USAGE (unknown topic, wrong confirmation), DATA_REFUSED (cluster needs the topic), QUESTION_UNANSWERED (no TTY) */
export const deleteTopic = (options: TopicDeleteOptions): Promise<Outcome<TopicDeleteResult>> =>
  withCommandRun(
    { command: 'topics delete', subject: [options.topic], installs: null, hostPolicy: SKIP_UNREACHABLE },
    options,
    async (run) => {
      const readers = await confirmDeletion(options, run);
      const decide = async (observed: ClusterObservation): Promise<ReconcileDecision> => {
        const { topic } = options;
        const incident = await readIncidentOfTopic(topic, observed, run);
        if (incident === null) return decideTopicDelete(topic, observed);
        return decideDeletionOnFullDisks(topic, incident, deletionStage(topic, brokerHostOf(observed.resolved, observed.facts)));
      };
      const finish = ({ actions }: ApplyResult): Outcome<TopicDeleteResult> => {
        const changes = actions.filter(({ outcome }) => outcome === 'changed').length;
        return successOutcome(run.cluster.name, { topic: options.topic, readers, changes, actions });
      };
      return reconcile(run, { decide, finish }, { allow: options.allow, planOnly: false });
    },
  );

/** Shows what the deletion affects, and asks for the topic's name. @returns the topic's consumer groups */
async function confirmDeletion(options: TopicDeleteOptions, run: Run): Promise<TopicDeleteResult['readers']> {
  const { cluster } = run;
  const { topic: name, sink, signal } = options;
  const observed = await run.observe(options);
  const admin = run.dependencies.createAdmin(observed.resolved, { ...run.connections.live, signal });
  const checkOwner = async (): Promise<void> => {
    if (!options.allow.includes('data-loss')) await requireNoStateOwner(name, observed.resolved, admin);
  };
  const incident = await readIncidentOfTopic(name, observed, run);
  if (incident !== null) {
    requireDeletable(name, cluster, admin.topicDeletion(observed.facts));
    if (!incident.isOutage) await checkOwner();
    const readers = incident.isOutage ? null : await findTopicConsumerGroups(name, admin, sink);
    const consumers = readers === null ? 'Its consumers could not be read.' : consumersText(readers);
    await confirm(name, [...describeImpactOnDisks(name, incident), consumers, ...inventoryNotes(name, cluster)], options);
    return readers;
  }
  const metadata = requireClusterMetadata(observed);
  const topic = metadata.deleting.includes(name) ? null : requireTopic(name, metadata);
  const deletion = admin.topicDeletion(observed.facts);
  requireDeletable(name, cluster, deletion);
  if (topic === null) return [];
  await checkOwner();
  const readers = await findTopicConsumerGroups(name, admin, sink);
  await confirm(name, await describeImpact(topic, readers, { cluster, metadata, admin, deletion }), options);
  return readers;
}

/** Picks the broker host that the output lists the deletion under; the deletion itself is cluster-wide. */
const brokerHostOf = ({ placed }: ClusterObservation['resolved'], facts: ClusterObservation['facts']): HostName => {
  const brokers = placedInstancesOf({ placed }, KAFKA_COMPONENT).map(({ instance }) => instance.host.name);
  return brokers.find((host) => facts.has(host)) ?? brokers[0] ?? '';
};

export const decideTopicDelete = (topic: string, observation: ClusterObservation): ReconcileDecision =>
  planTopicDeletion(topic, requireClusterMetadata(observation), brokerHostOf(observation.resolved, observation.facts));

function deletionStage(topic: string, host: HostName): Stage {
  const id = `${host}/kafka/topic-delete/${topic}`;
  const summary = `delete topic ${topic} and all its records`;
  const action: Action = { id, host, component: KAFKA_COMPONENT, kind: 'topic-delete', topic, risks: [], summary };
  return { id: 'topics', title: 'Topics', actions: [action], width: 'all', ignoresLimit: true, after: [] };
}

export function planTopicDeletion(topic: string, { topics, deleting }: ClusterMetadata, host: HostName): ReconcileDecision {
  const exists = topics.some(({ name }) => name === topic) || deleting.includes(topic);
  return { stages: exists ? [deletionStage(topic, host)] : [], notes: [], refusals: [] };
}

function requireDeletable(topic: string, cluster: Cluster, { enabled }: TopicDeletionPolicy): void {
  const dependency = findTopicDeletionBlocker(topic, cluster);
  if (dependency !== null)
    throw new AppError('DATA_REFUSED', `Cannot delete topic ${topic}: ${dependency.why}. Nothing was changed.`, {
      todo: [dependency.todo],
    });
  if (!enabled)
    throw new AppError('DATA_REFUSED', 'Topic deletion is disabled: delete.topic.enable is false. Nothing was changed.', {
      todo: ['Set delete.topic.enable: true under kafka.config in the inventory, run "fams-ops provision", then try again.'],
    });
}

interface DeletionContext {
  readonly cluster: Cluster;
  readonly metadata: ClusterMetadata;
  readonly admin: KafkaAdmin;
  readonly deletion: TopicDeletionPolicy;
}

/** Describes the data that would be lost and the clients that would be affected. */
async function describeImpact(
  topic: TopicState,
  readers: readonly TopicConsumerGroup[] | null,
  { cluster, metadata, admin, deletion }: DeletionContext,
): Promise<readonly string[]> {
  const partitions = topic.partitions.map(({ partition }) => ({ topic: topic.name, partition }));
  const [first, end] = await Promise.all([admin.listOffsets(partitions, 'first'), admin.listOffsets(partitions, 'end')]);
  await sleep(WRITE_CHECK_MS);
  const later = await admin.listOffsets(partitions, 'end');
  const registered = registeredBrokerIds(metadata);
  const offline = [...new Set(topic.partitions.flatMap(({ replicas }) => replicas))].filter((id) => !registered.has(id));
  return [
    ...(offline.length === 0
      ? []
      : deletion.needsAllReplicas
        ? [`The deletion cannot finish without ${formatBrokerIds(offline)}: Kafka needs every replica online to delete a topic.`]
        : [
            `The replicas on ${formatBrokerIds(offline)} stay on disk: Kafka renames them to *-stray, and "fams-ops verify" then says how to delete them.`,
          ]),
    recordCountText(topic.name, first, end),
    ...(readers === null ? [] : [consumersText(readers)]),
    producerActivityText(end, later),
    ...inventoryNotes(topic.name, cluster),
  ];
}

const IN_INVENTORY =
  'The topic is in the inventory, so the next "fams-ops provision" recreates it empty, or on a standby copies it again. To prevent that, remove it from the inventory first.';
const NEEDED_BY_CONNECTOR = 'A connector in the inventory needs the topic, so the next "fams-ops provision" recreates it empty.';

const inventoryNotes = (topic: string, { topics }: Cluster): readonly string[] =>
  topics.filter(({ name }) => name === topic).map(({ derived }) => (derived ? NEEDED_BY_CONNECTOR : IN_INVENTORY));

type Offsets = ReadonlyMap<string, ReadResult<number>>;

/** Null if any offset could not be read. */
const total = (offsets: Offsets): number | null =>
  [...offsets.values()].reduce<number | null>((sum, read) => (sum === null || !read.ok ? null : sum + read.value), 0);

/** The offsets give an upper bound, because transaction markers and compacted records have offsets too. */
export function recordCountText(topic: string, first: Offsets, end: Offsets): string {
  const [from, to] = [total(first), total(end)];
  const partitions = pluralize(end.size, 'partition');
  return from === null || to === null
    ? `${topic} has ${partitions}; the record count could not be read.`
    : `${topic} has ${to > from ? 'up to ' : ''}${pluralize(to - from, 'record')} in ${partitions}.`;
}

export function producerActivityText(end: Offsets, later: Offsets): string {
  const [before, after] = [total(end), total(later)];
  if (before === null || after === null) return 'Could not check whether producers are writing to the topic.';
  return after > before
    ? `Producers are writing to the topic: ${pluralize(after - before, 'record')} in the last second.`
    : 'No records were produced in the last second.';
}

export function consumersText(readers: readonly TopicConsumerGroup[]): string {
  if (readers.length === 0) return 'No consumer group has offsets for the topic. Consumers that do not commit offsets cannot be detected.';
  const names = readers.map(({ group, consumers }) => (consumers === 0 ? group : `${group} (${consumers} active)`));
  return `The topic is consumed by ${names.join(', ')}.`;
}

const confirm = (name: string, impact: readonly string[], options: TopicDeleteOptions): Promise<void> =>
  confirmTopicName({ command: 'topics delete', name, lost: `${name} and all its records`, impact }, options);

/** Null if the topic can be deleted. */
export function findTopicDeletionBlocker(topic: string, cluster: Cluster): TopicDeletionBlocker | null {
  const { topics, hosts, streaming } = cluster;
  if (topic === OFFSETS_TOPIC)
    return { why: 'Kafka stores consumer group offsets in it', todo: 'To delete the offsets of a group, run "fams-ops groups delete".' };
  const contents = KAFKA_INTERNAL_TOPICS.get(topic)?.contents;
  if (contents !== undefined)
    return { why: `Kafka stores ${contents} in it`, todo: 'No action is needed: Kafka removes obsolete records from it automatically.' };
  if (topic === PROBE_TOPIC)
    return {
      why: '"fams-ops verify" uses it for its produce and consume test',
      todo: 'No action is needed: its records expire after ten minutes.',
    };
  const [ofFeature] = FEATURES.flatMap((feature) => feature.deletionBlockerOf?.(topic, cluster) ?? []);
  if (ofFeature !== undefined) return ofFeature;
  const hasRole = (role: string): boolean => hosts.some(({ roles }) => roles.some((name) => name === role));
  const { calculator, producer } = streaming;
  if (hasRole(HOT_LIST_JOB) && (topic === calculator.topic || topics.some(({ name, internal }) => internal && name === topic)))
    return {
      why: topic === calculator.topic ? 'the calculator consumes it' : 'the calculator writes its hot lists and totals to it',
      todo: 'First remove the calculator role from the hosts in the inventory and run "fams-ops launch".',
    };
  if (!hasRole(PRODUCER_JOB) || topic !== producer.topic) return null;
  const todo = 'First remove the producer role from the hosts in the inventory and run "fams-ops launch".';
  return { why: 'the producer writes to it', todo };
}
