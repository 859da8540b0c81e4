// Applies the inventory's retention to full disks. It deletes no record that Kafka would keep under that retention.
import type { Topic } from '../../model/cluster.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import { actionHead, type Action, type Stage } from '../../model/plan/action.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { fullBelowKb, isFull } from '../../model/queries/disks.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { isDynamicConfig, type BrokerConfigs } from '../../model/queries/topic-settings.js';
import { replicaName } from '../../model/corruption.js';
import type { LogEnd, ReplicaFiles } from '../../model/segments.js';
import { groupBy } from '../../util/collections.js';
import { formatList } from '../../util/text.js';
import { brokerDefaultsOf } from '../consequences/broker-defaults.js';
import { dropRulesOf, dropsMore, type DropRules, type TopicSettings } from '../consequences/drop-rules.js';
import { bytesFreedBy, closedSegmentsCut, countExpired, deletedOffsetsOf, describeOffsets, type Cut } from './cuts.js';
import type { AffectedBroker, DiskIncident } from './incident.js';
import { protectionsOf, type KnownTopics } from './protected-topics.js';
import { cutsOn, parallelStage, planDiskRepair, type DiskRepair } from './repair.js';

type LogEnds = ReadonlyMap<ReplicaFiles, LogEnd>;

export interface RetentionRepair extends DiskRepair {
  /** Prepares topics for the deletions that are left to Kafka. Runs once the quorum is up, before the brokers start. */
  readonly beforeBrokers: readonly Stage[];
  /** Waits for those deletions, and undoes `beforeBrokers`. */
  readonly afterBrokers: readonly Stage[];
  readonly consequences: readonly Consequence[];
  /** The replicas whose active segment the repair can delete itself once it knows their log end. */
  readonly needEnds: readonly ReplicaFiles[];
}

/** @param running the configs of the brokers that answer */
export function planRetentionRepair(
  incident: DiskIncident,
  known: KnownTopics,
  running: BrokerConfigs = new Map(),
  ends: LogEnds = new Map(),
): RetentionRepair {
  const { resolved } = incident.observed;
  const protectionOf = protectionsOf(incident, known);
  // Only for a declared topic is it certain which configs it has after the run.
  const topics = resolved.cluster.topics
    .filter(({ name, derived }) => derived !== true && protectionOf(name) === null)
    .map((topic) => featureResourcesOf(resolved).withOwnConfigs(topic, known.get(topic.name) ?? {}));
  const shares = incident.brokers.flatMap((broker) => {
    const expired = expiredOn(broker, topics, newDefaultsOf(broker, incident, running), incident, ends);
    return broker.disks.map((disk) => {
      const all = cutsOn([disk], expired);
      const own = broker.condition === 'serving' ? [] : all.flatMap(({ replica, count }) => closedSegmentsCut(replica, count));
      const rest = broker.condition === 'serving' ? all : all.filter(({ replica, count }) => count === replica.segments.length);
      // Waiting for Kafka takes minutes, and is worth it only if that frees more than there is already.
      const room = bytesFreedBy(own) + Math.max(disk.freeKb, fullBelowKb(disk)) * 1024;
      const isWorthIt = (broker.condition !== 'serving' || isFull(disk)) && bytesFreedBy(all) - bytesFreedBy(own) > room;
      if (!isWorthIt) return { own, kafka: [] };
      const replaced = rest.filter(({ newBase }) => newBase !== undefined);
      const isLeft = ({ replica }: Cut): boolean => !replaced.some((cut) => cut.replica === replica);
      return { own: [...own.filter(isLeft), ...replaced], kafka: rest.filter(isLeft) };
    });
  });
  const cuts = shares.flatMap(({ own }) => own);
  const repair = planDiskRepair(incident, cuts);
  const leftToKafka = shares
    .flatMap(({ kafka }) => kafka)
    .filter(({ replica }) => !repair.stuck.some(({ host }) => host.name === replica.host));
  const ofActiveSegments = [...leftToKafka, ...cuts.filter(({ newBase }) => newBase !== undefined)];
  const hurried = topics.flatMap((topic) => hurry(topic, ofActiveSegments, incident, running));
  return {
    ...repair,
    // Kafka's retention check takes minutes. After an outage the producers would fill the disk first, and rejected writes would be lost.
    needEnds: incident.isOutage ? leftToKafka.map(({ replica }) => replica) : [],
    beforeBrokers: parallelStage(
      'disks:retention',
      'Set the retention first',
      hurried.map(({ begin }) => begin),
    ),
    afterBrokers: [
      ...parallelStage('disks:expiry', 'Wait for Kafka to delete the expired segments', expiryWaits(leftToKafka)),
      ...parallelStage(
        'disks:configs',
        'Remove the temporary topic configs',
        hurried.map(({ end }) => end),
      ),
    ],
    consequences: consequencesOf(cuts),
  };
}

const consequencesOf = (cuts: readonly Cut[]): readonly Consequence[] =>
  [...groupBy(cuts, ({ replica }) => replica.topic)].map(([topic, own]) => ({
    kind: 'deletes-data',
    key: `expired segments of ${topic}`,
    text: `${topic}: to free a full disk, segments that are past the inventory's retention are deleted now: ${formatList(
      deletedOffsetsOf(own).map((offsets) => describeOffsets(topic, offsets)),
      10,
    )}`,
  }));

/** A dynamic default overrides the file, and cannot be read in an outage. So a default retention counts only if this run lowers it. */
function newDefaultsOf(
  { placed: { instance, layout }, condition }: AffectedBroker,
  { observed }: DiskIncident,
  running: BrokerConfigs,
): TopicSettings {
  // It loads its new config only after the repair.
  if (condition === 'serving') return {};
  const host = instance.host.name;
  const planned = new Map(layout.files.filter(({ path }) => path === layout.config?.path).map(({ text }) => [host, text]));
  const { before = {}, after = {} } = brokerDefaultsOf(observed, planned).find(({ broker }) => broker === instance.id) ?? {};
  const dynamic = new Map(
    [...running.values()].flatMap(({ topicDefaults }) => [...topicDefaults].filter(([, value]) => isDynamicConfig(value))),
  );
  const counts = (key: string, value: string): boolean =>
    RETENTION_KEYS.includes(key) ? !dynamic.has(key) && dropsMore(before, { ...before, [key]: value }) : before[key] !== value;
  return Object.fromEntries(Object.entries(after).filter(([key, value]) => counts(key, value)));
}

function expiredOn(
  { placed, disks }: AffectedBroker,
  topics: readonly Topic[],
  defaults: TopicSettings,
  { observed }: DiskIncident,
  ends: LogEnds,
): readonly Cut[] {
  const host = placed.instance.host.name;
  const rules = new Map<string, DropRules>(topics.map(({ name, config }) => [name, dropRulesOf({ ...defaults, ...config })]));
  return disks
    .flatMap(({ replicas }) => replicas)
    .flatMap((replica) => {
      const limits = rules.get(replica.topic);
      const end = ends.get(replica);
      // The listing lacks the timestamps of an active segment, whose time index is preallocated.
      const segments = replica.segments.map((segment, i, { length }) =>
        i === length - 1 ? { ...segment, newestMs: Math.max(segment.newestMs, end?.newestMs ?? 0) } : segment,
      );
      const count = limits === undefined ? 0 : countExpired({ ...replica, segments }, limits, observed.facts.get(host)?.clockMs ?? 0);
      return count === 0 ? [] : [{ replica, count, ...(end !== undefined && count === segments.length && { newBase: end.base }) }];
    });
}

const RETENTION_KEYS = ['retention.ms', 'retention.bytes'];

/** The temporary configs differ from the inventory, so the next `provision` removes them if this one is killed. */
function hurry(
  { name, config }: Topic,
  cuts: readonly Cut[],
  incident: DiskIncident,
  running: BrokerConfigs,
): readonly { readonly begin: Action; readonly end: Action }[] {
  const { brokers } = incident;
  const host = cuts.find(({ replica }) => replica.topic === name)?.replica.host;
  if (host === undefined) return [];
  // An active segment does not expire while it is written to, so new writes get another one.
  const temporary = { 'file.delete.delay.ms': '0', 'segment.ms': '10000' };
  const asDeclared = (keys: readonly string[]) => ({
    partitions: null,
    set: Object.fromEntries(Object.entries(config).filter(([key]) => keys.includes(key))),
    unset: keys.filter((key) => !Object.hasOwn(config, key)),
  });
  // Any other override stays for now: without it, a running broker would apply a default that this run may be about to raise.
  const isNeeded = (key: string): boolean => key in config || brokers.some((broker) => key in newDefaultsOf(broker, incident, running));
  const retention = asDeclared(RETENTION_KEYS.filter(isNeeded));
  const begin: Action = {
    ...actionHead(host, KAFKA_COMPONENT, 'topic-metadata', `${name}/temporary`),
    summary: `set the retention of ${name}, and for now ${Object.entries(temporary)
      .map((entry) => entry.join('='))
      .join(', ')}`,
    topic: name,
    change: { ...retention, set: { ...retention.set, ...temporary } },
    consequences: [
      {
        kind: 'deletes-data',
        key: `retention of ${name}`,
        text: `${name}: Kafka deletes all records that are past the inventory's retention`,
      },
    ],
  };
  const end: Action = {
    ...actionHead(host, KAFKA_COMPONENT, 'topic-metadata', `${name}/declared`),
    summary: `remove the temporary configs of ${name}`,
    topic: name,
    change: asDeclared(Object.keys(temporary)),
  };
  return [{ begin, end }];
}

const expiryWaits = (cuts: readonly Cut[]): readonly Action[] =>
  [...groupBy(cuts, ({ replica }) => replica.host)].map(([host, own]) => ({
    ...actionHead(host, KAFKA_COMPONENT, 'segments-expire'),
    summary: `wait for the retention check to delete segments of ${formatList([...new Set(own.map(({ replica }) => replica.topic))], 3)}`,
    paths: own.map(({ replica, count }) => `${replica.logDir}/${replicaName(replica)}/${replica.segments[count - 1]?.base ?? ''}.log`),
  }));
