// What happens around the commands: time, clients, other operators and outages.
import type { ConsumerGroupType } from '../../src/model/groups.js';
import { partitionName } from '../../src/model/plan/replicas.js';
import { aclsWithout } from '../../src/features/mirror/model/acls.js';
import { APPLICATION, grant, type SimulatedCluster } from './cluster.js';
import type { PROCESSORS } from './processors.js';
import { liveKeysOf, Log, marker, type Entry } from './log.js';
import type { World } from './world.js';

const RETENTION_MS = 600_000;
const KEYED_CONFIG = { 'cleanup.policy': 'compact', 'delete.retention.ms': '200000' };

export const TOPICS = ['orders', 'orders-keys', 'orders-sized'] as const;
export const GROUPS = ['billing', 'workers', 'joins'] as const;
export const GROUP_TYPES: Readonly<Record<string, ConsumerGroupType>> = { workers: 'share', joins: 'streams' };
export const OUTAGES = ['primary', 'standby', 'workers', 'link', 'ssh'] as const;

/** The group of a Kafka Streams application, and its repartition topic. */
export const STREAMS = { group: 'orders', topic: 'orders-by-user-repartition', partition: 0 };

type TopicName = (typeof TOPICS)[number];

export type WorldEvent =
  /** Producers go on, while retention and compaction run on one cluster or both. */
  | { readonly kind: 'time'; readonly minutes: number; readonly cleans: 'primary' | 'standby' | 'both' }
  | { readonly kind: 'outage'; readonly of: (typeof OUTAGES)[number] }
  | { readonly kind: 'heal' | 'restart-mirror' | 'open-transaction' | 'end-transactions' | 'large-record' | 'delete-key' }
  | { readonly kind: 'delete-records'; readonly topic: TopicName; readonly onStandby: boolean; readonly count: number }
  /** As after an unclean election. Producers write `regrows` records before the mirror can notice. */
  | { readonly kind: 'truncate'; readonly topic: TopicName; readonly count: number; readonly regrows: number }
  | { readonly kind: 'recreate' | 'grow' | 'change-config'; readonly topic: TopicName }
  /** The standby's inventory gets the topic, without configs or with a shorter retention. */
  | { readonly kind: 'declare'; readonly topic: TopicName; readonly keepsLess: boolean }
  /** Kafka Streams creates its repartition topic, or processes and purges the records that were copied. */
  | { readonly kind: 'streams' }
  /** It creates its changelog if that is missing, and commits offsets in `orders`. */
  | { readonly kind: 'process'; readonly processor: (typeof PROCESSORS)[number] }
  /** A negative count resets the group to an earlier offset. */
  | { readonly kind: 'consume'; readonly group: (typeof GROUPS)[number]; readonly count: number }
  | { readonly kind: 'delete-group'; readonly group: (typeof GROUPS)[number] };

export function setUpTopics({ east, west, recordBytes }: World): void {
  east.createTopic('orders', 2, { 'retention.ms': String(RETENTION_MS) });
  east.createTopic('orders-keys', 1, KEYED_CONFIG);
  east.createTopic('orders-sized', 1, { 'retention.bytes': String(25 * recordBytes) });
  // A default that the copies must not get.
  west.defaults = { ...west.defaults, 'retention.ms': '60000' };
}

function passTime(world: World, minutes: number, clusters: readonly SimulatedCluster[]): void {
  for (let minute = 0; minute < minutes; minute++) {
    world.advance(25);
    world.time += 60_000;
    for (const cluster of clusters) if (cluster.isUp) cluster.clean(1 + world.pick(8));
  }
}

function changeTopic(event: Extract<WorldEvent, { readonly topic: TopicName }>, world: World, live: SimulatedCluster): void {
  const [standby, name] = [world.peerOf(live), event.topic];
  const topic = (event.kind === 'delete-records' && event.onStandby ? standby : live).topics.get(name);
  const log = topic?.logs[0];
  if (topic === undefined || log === undefined) return;
  if (['delete-records', 'truncate', 'recreate'].includes(event.kind)) world.damagedTopics.add(name);
  if (event.kind === 'delete-records') log.deleteRecords(log.start + event.count);
  else if (event.kind === 'truncate') {
    log.truncate(log.end - event.count);
    for (let i = 0; i < event.regrows; i++) log.push(world.newRecord(live, { topic: name, partition: 0 }));
  } else if (event.kind === 'recreate') {
    live.deleteTopic(name);
    live.createTopic(name, topic.logs.length, topic.config);
  } else if (event.kind === 'grow') topic.logs.push(new Log());
  else if (event.kind === 'declare') {
    const config = event.keepsLess && name === 'orders' ? { 'retention.ms': String(RETENTION_MS / 4) } : {};
    if (event.keepsLess) world.damagedTopics.add(name);
    standby.declared = [
      ...standby.declared.filter((one) => one.name !== name),
      { name, partitions: topic.logs.length, replicationFactor: 1, config, internal: false },
    ];
  } else if (!live.declared.some((one) => one.name === name))
    topic.config = { ...topic.config, 'max.message.bytes': String(2_000_000 + world.pick(3)) };
}

function consume(live: SimulatedCluster, group: string, count: number): void {
  const type = GROUP_TYPES[group];
  if (type !== undefined) live.groupTypes.set(group, type);
  for (const one of live.partitions()) {
    const [log, at] = [live.log(one), live.groups.get(group)?.get(partitionName(one)) ?? 0];
    live.commit(group, one, Math.max(log.start, Math.min(log.stable, at + count)));
  }
}

function runStreams(live: SimulatedCluster, standby: SimulatedCluster): void {
  if (!live.topics.has(STREAMS.topic)) live.createTopic(STREAMS.topic, 1, { 'cleanup.policy': 'delete', 'retention.ms': '-1' });
  const log = live.log(STREAMS);
  const committed = live.groups.get(STREAMS.group)?.get(partitionName(STREAMS)) ?? 0;
  log.deleteRecords(Math.max(committed, standby.workers.offsets.get(partitionName(STREAMS))?.offset ?? 0));
  live.commit(STREAMS.group, STREAMS, log.start);
}

function runProcessor({ group, changelog }: (typeof PROCESSORS)[number], world: World, live: SimulatedCluster): void {
  const access = ['Read', 'Write'].map((operation) => grant(APPLICATION, operation, changelog));
  for (const cluster of [world.east, world.west]) cluster.acls.push(...aclsWithout(access, cluster.acls));
  if (!live.topics.has(changelog)) live.createTopic(changelog, 1, KEYED_CONFIG);
  for (const one of live.partitions().filter(({ topic }) => topic === 'orders')) live.commit(group, one, live.log(one).stable);
  const state = { topic: changelog, partition: 0 };
  if (world.isWritable(live, changelog)) live.log(state).push(world.newRecord(live, state));
}

function startOutage(of: (typeof OUTAGES)[number], live: SimulatedCluster, standby: SimulatedCluster): void {
  if (of === 'primary' || of === 'standby') (of === 'primary' ? live : standby).isUp = false;
  else if (of === 'workers') standby.hasWorkers = false;
  else if (of === 'link') standby.isCutOff = true;
  else live.hasSsh = false;
}

function endTransactions(world: World): void {
  for (const log of [world.east, world.west].flatMap((cluster) => cluster.partitions().map((one) => cluster.log(one))))
    for (const entry of log.entries.filter(({ state }) => state === 'open')) {
      entry.state = 'committed';
      log.push(marker(world.time));
    }
}

export function applyEvent(event: WorldEvent, world: World, live: SimulatedCluster): void {
  const standby = world.peerOf(live);
  const write = (topic: TopicName, record: Partial<Entry>): void =>
    live.topics.get(topic)?.logs[0]?.push({ ...world.newRecord(live, { topic, partition: 0 }), ...record });
  if ('topic' in event) changeTopic(event, world, live);
  else if (event.kind === 'time')
    passTime(world, event.minutes, { primary: [live], standby: [standby], both: [live, standby] }[event.cleans]);
  else if (event.kind === 'outage') startOutage(event.of, live, standby);
  else if (event.kind === 'heal')
    for (const one of [live, standby]) [one.isUp, one.hasSsh, one.hasWorkers, one.isCutOff] = [true, true, true, false];
  else if (event.kind === 'restart-mirror') standby.workers.restart();
  else if (event.kind === 'open-transaction') write('orders', { state: 'open' });
  // The primary accepts it because it compresses well.
  else if (event.kind === 'large-record') write('orders', { bytes: 2_500_000 });
  else if (event.kind === 'delete-key') {
    const [key = 0] = liveKeysOf(live.topics.get('orders-keys')?.logs[0]?.readable() ?? []).keys();
    write('orders-keys', { key, isTombstone: true });
  } else if (event.kind === 'consume') consume(live, event.group, event.count);
  else if (event.kind === 'process') runProcessor(event.processor, world, live);
  else if (event.kind === 'streams') runStreams(live, standby);
  else if (event.kind === 'delete-group') live.groups.delete(event.group);
  else endTransactions(world);
}
