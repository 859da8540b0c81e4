// Cluster metadata snapshots and their diffs. Snapshots are needed because Kafka 0.8 stores only the time of the last change.
import { pluralize } from '../util/text.js';
import { KAFKA_INTERNAL_TOPICS } from '../model/queries/internal-topics.js';
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import { THROTTLED_REPLICAS_KEYS } from '../model/queries/throttle.js';
import { activeTopics } from '../model/queries/topics.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { ClusterChange } from '../model/history.js';
import type { ClusterMetadata, TopicState, TopicChangeTimes } from '../model/observed.js';
import { isObject, isString, tryParseJson, type JsonObject } from '../util/json.js';

/** Snapshots in any other format are ignored. */
const SNAPSHOT_FORMAT = 1;

/** The cluster metadata at one point in time. Numeric timestamps are in epoch ms, from ZooKeeper's clock. */
export interface MetadataSnapshot {
  readonly format: typeof SNAPSHOT_FORMAT;
  /** ISO 8601 UTC. */
  readonly at: string;
  /** Set if the cluster does not report when its metadata changed (KRaft). The topics' timestamps are then 0. */
  readonly untimed?: true;
  readonly controller: { readonly id: number; readonly since: number } | null;
  readonly brokers: readonly BrokerSnapshot[];
  readonly topics: readonly TopicSnapshot[];
}

interface BrokerSnapshot {
  readonly id: number;
  readonly host: HostName;
  readonly since: number;
}

interface TopicSnapshot extends TopicChangeTimes {
  readonly name: string;
  /** Releases before 0.11.0 record none, and Kafka 0.8 has none. */
  readonly id?: string;
  readonly config: Readonly<Record<string, string>>;
  /** Indexed by partition number. */
  readonly replicas: readonly (readonly number[])[];
}

export interface DetectedMetadataChange {
  /** ISO 8601 UTC. */
  readonly at: string;
  /** Set if the exact time is unknown: the change happened between `after` and `at`. */
  readonly after: string | null;
  readonly changes: readonly ClusterChange[];
  readonly evidence: string;
}

/** Topics that are marked for deletion count as deleted. Returns null if there is no cluster yet. */
export function toMetadataSnapshot(metadata: ClusterMetadata, { hosts }: Pick<Cluster, 'hosts'>, at: string): MetadataSnapshot | null {
  const { times, brokers, controller } = metadata;
  if (times === undefined) return brokers.length === 0 ? null : untimedSnapshot(metadata, at);
  const hostOf = (address: string): HostName => hosts.find((host) => host.address === address)?.name ?? address;
  return {
    format: SNAPSHOT_FORMAT,
    at,
    controller: controller === null || times.controller === null ? null : { id: controller, since: times.controller },
    brokers: brokers.flatMap(({ id, host }) => {
      const since = times.brokers.get(id);
      return since === undefined ? [] : [{ id, host: hostOf(host), since }];
    }),
    topics: activeTopics(metadata).flatMap((topic) => {
      const dates = times.topics.get(topic.name);
      return dates === undefined ? [] : [topicSnapshot(topic, dates)];
    }),
  };
}

/** KRaft does not report when a topic changed, so a change is dated between two snapshots. */
const NO_TIMES: TopicChangeTimes = { created: 0, assigned: 0, configured: null };

const untimedSnapshot = (metadata: ClusterMetadata, at: string): MetadataSnapshot => ({
  format: SNAPSHOT_FORMAT,
  at,
  untimed: true,
  controller: null,
  brokers: [],
  topics: activeTopics(metadata).map((topic) => topicSnapshot(topic, NO_TIMES)),
});

/** Leaves out the transient parts of a reassignment: its throttle, and the replicas that it removes. */
const topicSnapshot = ({ name, id, config, partitions }: TopicState, times: TopicChangeTimes): TopicSnapshot => ({
  name,
  ...(id !== undefined && { id }),
  ...times,
  config: Object.fromEntries(Object.entries(config).filter(([key]) => !THROTTLED_REPLICAS_KEYS.includes(key))),
  replicas: partitions.map(({ target, replicas }) => target ?? replicas),
});

/** @returns null if the text is not a snapshot in the supported format */
export function parseMetadataSnapshot(text: string): MetadataSnapshot | null {
  const value = tryParseJson(text);
  return isSnapshot(value) ? value : null;
}

/** Oldest change first. */
export function diffMetadataSnapshots(before: MetadataSnapshot, now: MetadataSnapshot): readonly DetectedMetadataChange[] {
  const previous = new Map(before.topics.map((topic) => [topic.name, topic]));
  const current = new Set(now.topics.map(({ name }) => name));
  const deleted = before.topics.filter(({ name }) => !current.has(name));
  if (now.untimed === true) {
    const changes = [
      ...now.topics.map((topic) => topicChanges(previous.get(topic.name), topic)),
      ...deleted.map(({ name }) => singleChange(`topic ${name}`, 'deleted').changes),
    ];
    const evidence = 'the cluster metadata, compared with that of the previous run';
    return changes.flatMap((topicDiff) => (topicDiff.length === 0 ? [] : [{ at: now.at, after: before.at, changes: topicDiff, evidence }]));
  }
  return [
    ...now.topics.flatMap((topic) => topicFindings(previous.get(topic.name), topic)),
    ...deleted.map(({ name }): DetectedMetadataChange => ({
      at: now.at,
      after: before.at,
      ...singleChange(`topic ${name}`, 'deleted'),
      evidence: `${topicZnode(name)} is no longer in ZooKeeper, or the topic is marked for deletion`,
    })),
    ...reregistrations(before, now),
    ...controllerChanges(before, now),
  ].toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
}

const OPERATIONS = {
  created: 'created',
  deleted: 'deleted',
  recreated: 'deleted and created anew',
  // A broker registers at every start, so a new registration without a restart means that its ZooKeeper session was lost.
  reregistered: 'lost its ZooKeeper session and registered again',
} as const;

const singleChange = (of: string, operation: keyof typeof OPERATIONS, hosts: readonly HostName[] = []) => ({
  changes: [{ of, what: OPERATIONS[operation], operation, hosts }],
});
const iso = (ms: number): string => new Date(ms).toISOString();
const topicZnode = (topic: string): string => `/brokers/topics/${topic}`;
const znodeEvidence = (path: string): string => `timestamp of ${path} in ZooKeeper`;

const isRecreated = (previous: TopicSnapshot, topic: TopicSnapshot): boolean =>
  previous.created !== topic.created || (previous.id !== undefined && previous.id !== topic.id);

/** The names of the topics that were deleted and created again between the two snapshots. */
export function recreatedTopics(before: MetadataSnapshot, now: MetadataSnapshot): readonly string[] {
  const previous = new Map(before.topics.map((topic) => [topic.name, topic]));
  return now.topics.filter((topic) => isRecreated(previous.get(topic.name) ?? topic, topic)).map(({ name }) => name);
}

function topicChanges(previous: TopicSnapshot | undefined, topic: TopicSnapshot): readonly ClusterChange[] {
  if (previous !== undefined && isRecreated(previous, topic)) return singleChange(`topic ${topic.name}`, 'recreated').changes;
  if (previous !== undefined) return [...configChanges(previous, topic), ...assignmentChanges(previous, topic)];
  return KAFKA_INTERNAL_TOPICS.has(topic.name) ? [] : singleChange(`topic ${topic.name}`, 'created').changes;
}

function topicFindings(previous: TopicSnapshot | undefined, topic: TopicSnapshot): readonly DetectedMetadataChange[] {
  const { name, created, assigned, configured } = topic;
  const of = `topic ${name}`;
  const evidence = znodeEvidence(topicZnode(name));
  if (previous?.created !== created) {
    if (KAFKA_INTERNAL_TOPICS.has(name)) return [];
    return [{ at: iso(created), after: null, ...singleChange(of, previous === undefined ? 'created' : 'recreated'), evidence }];
  }
  const found: DetectedMetadataChange[] = [];
  const settings = configChanges(previous, topic);
  if (configured !== previous.configured && settings.length > 0)
    found.push({ at: iso(configured ?? assigned), after: null, changes: settings, evidence: znodeEvidence(`/config/topics/${name}`) });
  const assignment = assignmentChanges(previous, topic);
  if (assigned !== previous.assigned && assignment.length > 0)
    found.push({ at: iso(assigned), after: null, changes: assignment, evidence });
  return found;
}

function configChanges(previous: TopicSnapshot, { name, config }: TopicSnapshot): readonly ClusterChange[] {
  const before = new Map(Object.entries(previous.config));
  const now = new Map(Object.entries(config));
  return [...new Set([...before.keys(), ...now.keys()])]
    .filter((key) => before.get(key) !== now.get(key))
    .map((key) => ({ of: `topic ${name}`, what: key, from: before.get(key) ?? null, to: now.get(key) ?? null, hosts: [] }));
}

function assignmentChanges(previous: TopicSnapshot, { name, replicas }: TopicSnapshot): readonly ClusterChange[] {
  const of = `topic ${name}`;
  const moved = previous.replicas.filter((assignment, i) => assignment.join() !== (replicas[i] ?? assignment).join()).length;
  return [
    ...(previous.replicas.length === replicas.length
      ? []
      : [{ of, what: 'partitions', from: String(previous.replicas.length), to: String(replicas.length), hosts: [] }]),
    ...(moved === 0 ? [] : [{ of, what: `replicas of ${pluralize(moved, 'partition')} moved`, operation: 'moved' as const, hosts: [] }]),
  ];
}

const reregistrations = (before: MetadataSnapshot, now: MetadataSnapshot): readonly DetectedMetadataChange[] =>
  now.brokers.flatMap(({ id, host, since }): readonly DetectedMetadataChange[] => {
    const previous = before.brokers.find((broker) => broker.id === id);
    if (previous === undefined || previous.since === since) return [];
    const evidence = znodeEvidence(`/brokers/ids/${id}`);
    return [{ at: iso(since), after: null, ...singleChange(KAFKA_COMPONENT, 'reregistered', [host]), evidence }];
  });

export const CONTROLLER_CHANGE_SUBJECT = 'controller';

function controllerChanges(before: MetadataSnapshot, now: MetadataSnapshot): readonly DetectedMetadataChange[] {
  const [previous, current] = [before.controller, now.controller];
  if (previous === null || current === null || previous.since === current.since || previous.id === current.id) return [];
  const change = { of: CONTROLLER_CHANGE_SUBJECT, what: 'broker', from: String(previous.id), to: String(current.id), hosts: [] };
  return [{ at: iso(current.since), after: null, changes: [change], evidence: znodeEvidence('/controller') }];
}

const isTime = (value: unknown): boolean => typeof value === 'number' && Math.abs(value) < 8e15;

function isSnapshot(value: unknown): value is MetadataSnapshot {
  if (!isObject(value) || value['format'] !== SNAPSHOT_FORMAT) return false;
  const { at, controller, brokers, topics } = value;
  const isListOf = (list: unknown, isValid: (item: JsonObject) => boolean): boolean =>
    Array.isArray(list) && list.every((item: unknown) => isObject(item) && isValid(item));
  return (
    isString(at) &&
    !Number.isNaN(Date.parse(at)) &&
    (controller === null || (isObject(controller) && typeof controller['id'] === 'number' && isTime(controller['since']))) &&
    isListOf(brokers, ({ id, host, since }) => typeof id === 'number' && isString(host) && isTime(since)) &&
    isListOf(topics, isTopicSnapshot)
  );
}

const isTopicSnapshot = ({ name, id = '', created, assigned, configured, config, replicas }: JsonObject): boolean =>
  isString(name) &&
  isString(id) &&
  isTime(created) &&
  isTime(assigned) &&
  (configured === null || isTime(configured)) &&
  isObject(config) &&
  Object.values(config).every(isString) &&
  Array.isArray(replicas) &&
  replicas.every(Array.isArray);

export const newestSnapshot = (all: readonly MetadataSnapshot[]): MetadataSnapshot | null =>
  all.toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at))[0] ?? null;
