// MirrorMaker 2 on the simulated workers, with or without the task of jobs/connect. test/support/contracts/mirror-contract.ts keeps it true.
import assert from 'node:assert/strict';
import { z } from 'zod';
import { MIRROR_READER, MIRROR_WRITER } from '../../src/features/mirror/model/claims.js';
import { CHECKPOINTS_CONNECTOR, RECORDS_CONNECTOR, SOURCE_ALIAS } from '../../src/features/mirror/model/names.js';
import type { PairMember, MemberState } from '../../src/features/mirror/model/member.js';
import { AppError } from '../../src/errors/app-error.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import { partitionOf, type SimulatedCluster } from './cluster.js';
import { digestOf, marker, type Entry, type Log, type Readable } from './log.js';
import type { ConnectorConfig } from '../../src/features/connect/model/settings.js';

type StoredOffset = Readonly<Record<string, number>> & { readonly offset: number };

const storedOffsetSchema = z.object({ offset: z.number() }).catchall(z.number());

/** MirroredTopic.java. */
function entryOf(config: ConnectorConfig, topic: string): { tombstoneMs: number; primaryId: string; standbyId: string } {
  const entry = config['fams-ops.topics']?.split(',').find((one) => one.startsWith(`${topic}:`));
  const [, , tombstoneMs, primaryId = '', standbyId = ''] = entry?.split(':') ?? [];
  return { tombstoneMs: Number(tombstoneMs), primaryId, standbyId };
}

export class MirrorMaker {
  readonly connectors = new Map<string, { config: ConnectorConfig; state: string }>();
  /** By partition name. */
  readonly offsets = new Map<string, StoredOffset>();
  /** The tasks of deleted connectors, which go on until some time after they are fenced. */
  private readonly zombies = new Map<string, ConnectorConfig>();
  /** The translated offsets, by group and partition name. They are committed again and again, until their topic is deleted. */
  readonly checkpoints = new Map<string, Map<string, number>>();
  private readonly checkpointed = new Set<string>();
  /** Only the offsets of these records can be translated, and so none from before a failover. */
  private readonly copiedIds = new Set<number>();
  /** MirrorMaker 2's own connector lists the partitions only when it starts. */
  private hasTasks = true;
  private isStarting = false;
  /** See `lacksTaskGeneration`. */
  lacksTaskGeneration = false;
  /** While it is set, a fetch is arriving at so many bytes per second, and nothing is copied. */
  saturatedRate: number | null = null;
  private readonly cluster: SimulatedCluster;

  constructor(cluster: SimulatedCluster) {
    this.cluster = cluster;
  }

  /** A killed task leaves an aborted transaction. */
  restart(): void {
    this.isStarting = true;
    const config = this.configOf(RECORDS_CONNECTOR);
    for (const one of this.cluster.partitions())
      if (config?.['topics']?.split(',').includes(one.topic) === true)
        this.cluster.log(one).push(marker(this.cluster.now()), marker(this.cluster.now()));
  }

  private configOf(name: string): ConnectorConfig | undefined {
    const connector = this.connectors.get(name);
    return connector?.state === 'RUNNING' ? connector.config : this.zombies.get(name);
  }

  private partitionsOf(name: string, source: SimulatedCluster): readonly PartitionId[] {
    const config = this.configOf(name);
    const topics = config?.['topics']?.split(',') ?? [];
    const counts = new Map(config?.['fams-ops.topics']?.split(',').map((entry) => [entry.split(':')[0], Number(entry.split(':')[1])]));
    return source
      .partitions()
      .filter(({ topic }) => topics.includes(topic) && source.may(MIRROR_READER, 'Read', topic))
      .filter(
        ({ topic, partition }) =>
          partition < (counts.get(topic) ?? Infinity) && this.cluster.topics.get(topic)?.logs[partition] !== undefined,
      );
  }

  /** One poll of both connectors. */
  run(source: SimulatedCluster, pick: (below: number) => number): void {
    const { cluster } = this;
    const isFenced = !cluster.may(MIRROR_WRITER, 'Read', 'any', 'Group');
    if (isFenced && pick(3) === 0) this.zombies.clear();
    if (this.connectors.size + this.zombies.size === 0 || !cluster.isUp || !cluster.hasWorkers) return;
    const config = this.configOf(RECORDS_CONNECTOR) ?? {};
    const isConnected = source.isUp && !cluster.isCutOff && cluster.peerPassword !== null && cluster.peerPassword === source.password;
    if (this.isStarting) [this.hasTasks, this.isStarting] = [isConnected || 'connector.class' in config, false];
    if (!isConnected || this.saturatedRate !== null) return;
    const partitions = this.hasTasks ? this.partitionsOf(RECORDS_CONNECTOR, source) : [];
    const batches = partitions
      .filter(({ topic }) => cluster.may(MIRROR_WRITER, 'Write', topic) && this.hasLinkedIds(topic, source, config))
      .map((one) => {
        const records = source.readable(one, nextOffsetOf(this.offsets.get(partitionName(one)), source.log(one))).slice(0, 3);
        const rejected = records.findIndex((record) => !this.accepts(one, record));
        return { one, records: records.slice(0, Math.min(pick(4), rejected < 0 ? Infinity : rejected)) };
      });
    for (const { one, records } of batches) this.copy(one, records, source.log(one), config);
    if (!isFenced && pick(4) === 0) this.checkpoint(source, pick);
  }

  /** Asserts the invariant too: the config lets a task copy only between the two topics that the standby's record links. */
  private hasLinkedIds(topic: string, source: SimulatedCluster, config: ConnectorConfig): boolean {
    const { primaryId, standbyId } = entryOf(config, topic);
    const peerId = source.topics.get(topic)?.id ?? '';
    const id = this.cluster.topics.get(topic)?.id ?? '';
    // Simulated ids differ in length, so one can be the prefix of another.
    if (!['', peerId.slice(0, 8)].includes(primaryId) || !['', id.slice(0, 8)].includes(standbyId)) return false;
    const link = this.cluster.stored?.topics.find(({ name }) => name === topic)?.link ?? { id, peerId };
    assert(link.id === id && link.peerId === peerId, `the mirror copies ${topic}, which was created again`);
    return true;
  }

  private accepts({ topic }: PartitionId, { bytes = 0, key }: Entry): boolean {
    const config = this.cluster.effectiveConfigOf(topic);
    return bytes <= Number(config['max.message.bytes']) && (key !== undefined || config['cleanup.policy'] !== 'compact');
  }

  private copy(one: PartitionId, records: readonly Readable[], source: Log, config: ConnectorConfig): void {
    if (records.length === 0) return;
    const [name, now] = [partitionName(one), this.cluster.now()];
    const { tombstoneMs } = entryOf(config, one.topic);
    for (const { offset, ...record } of records) {
      const stored = this.offsets.get(name);
      this.offsets.set(name, advance(stored, { ...record, offset }, source, tombstoneMs, now));
      this.cluster.log(one).push({ ...record, cleanedAt: undefined });
      this.copiedIds.add(record.id);
    }
    this.cluster.log(one).push(marker(now));
  }

  private checkpoint(source: SimulatedCluster, pick: (below: number) => number): void {
    const { cluster } = this;
    const excluded = this.configOf(CHECKPOINTS_CONNECTOR)?.['groups.exclude']?.split(',') ?? [];
    for (const one of this.partitionsOf(CHECKPOINTS_CONNECTOR, source))
      for (const [group, offsets] of source.groups) {
        if (source.groupTypes.has(group) || excluded.includes(group)) continue;
        const name = partitionName(one);
        // The translation is early.
        const last = source
          .readable(one)
          .filter(({ offset }) => offset < (offsets.get(name) ?? 0))
          .at(-1 - pick(3));
        const anchor =
          last === undefined || !this.copiedIds.has(last.id) ? -1 : cluster.log(one).entries.findIndex(({ id }) => id === last.id);
        const known = this.checkpoints.get(group) ?? new Map<string, number>();
        if (anchor >= 0) this.checkpoints.set(group, known.set(name, anchor + 1));
        const translated = known.get(name);
        if (translated === undefined) continue;
        this.checkpointed.add(group);
        // A zombie compares it with an outdated offset.
        const current = this.zombies.has(CHECKPOINTS_CONNECTOR) ? 0 : (cluster.groups.get(group)?.get(name) ?? 0);
        if (translated > current && !cluster.activeGroups.has(group)) cluster.commit(group, one, translated);
      }
  }

  deployed(): NonNullable<MemberState['connectors']> {
    return [...this.connectors].map(([name, { config, state }]) => {
      const reported = { state, worker: null, trace: null };
      return { name, config, type: 'source', ...reported, tasks: state === 'RUNNING' && this.hasTasks ? [{ id: 0, ...reported }] : [] };
    });
  }

  admin(send: <T>(effect: () => T) => Promise<T>): PairMember['connect'] {
    const failure = (problem: string): AppError => new AppError('WIRE_FAILED', `${problem} on ${this.cluster.name}`, { todo: [] });
    const call = <T>(effect: () => T): Promise<T> =>
      send(() => {
        if (!this.cluster.hasWorkers) throw failure('no worker responds');
        return effect();
      });
    const existing = (name: string): { config: ConnectorConfig; state: string } => {
      const connector = this.connectors.get(name);
      if (connector === undefined) throw failure(`connector ${name} does not exist`);
      return connector;
    };
    const checked = (config: ConnectorConfig): ConnectorConfig => {
      this.hasTasks = true;
      return config;
    };
    return {
      connectors: () => call(() => this.deployed()),
      saturatedBytesPerSecond: () => send(() => this.saturatedRate),
      config: (name) => call(() => this.connectors.get(name)?.config ?? null),
      create: (name, config) => call(() => void this.connectors.set(name, { config: checked(config), state: 'STOPPED' })),
      update: (name, config) => call(() => void (existing(name).config = checked(config))),
      restart: (name) => call(() => void checked(existing(name).config)),
      setState: (name, state) =>
        call(() => {
          existing(name).state = state.toUpperCase();
          this.lacksTaskGeneration &&= state !== 'running';
          this.zombies.delete(name);
        }),
      delete: (name) =>
        call(() => {
          const connector = this.connectors.get(name);
          if (connector?.state === 'RUNNING') this.zombies.set(name, connector.config);
          this.connectors.delete(name);
        }),
      offsets: (name) =>
        call(() => {
          existing(name);
          if (name === CHECKPOINTS_CONNECTOR)
            return [...this.checkpointed].map((group) => ({ partition: { group }, offset: { offset: 0 } }));
          return [...this.offsets].map(([key, offset]) => ({ partition: { cluster: SOURCE_ALIAS, ...partitionOf(key) }, offset }));
        }),
      alterOffsets: (name, offsets) =>
        call(() => {
          if (existing(name).state !== 'STOPPED') throw new Error('the offsets of a running connector were altered');
          if (this.lacksTaskGeneration) throw failure('the return value of "ClusterConfigState.taskConfigGeneration(String)" is null');
          this.zombies.delete(name);
          for (const { partition, offset } of offsets) {
            const key = `${String(partition?.['topic'])}/${String(partition?.['partition'])}`;
            if (offset === null) this.offsets.delete(key);
            else this.offsets.set(key, storedOffsetSchema.parse(offset));
          }
        }),
    };
  }
}

/** An offset that is out of range is reset to the log start. A record that has replaced the last copied one is copied too. */
function nextOffsetOf(stored: StoredOffset | undefined, source: Log): number {
  const { offset = -1, checksum }: Partial<StoredOffset> = stored ?? {};
  const last = source.entries[offset];
  if (last?.state === 'committed' && checksum !== undefined && digestOf(last) !== checksum) return offset;
  return offset + 1 > source.end ? 0 : offset + 1;
}

/** Position.java. The real task reads the last copied record again when it starts; a running one notices a truncation by leader epoch. */
function advance(stored: StoredOffset | undefined, record: Readable, source: Log, tombstoneMs: number, now: number): StoredOffset {
  const { offset = -1, since = now, time = since, checksum, ...incidents }: Partial<StoredOffset> = stored ?? {};
  const last = offset < source.start ? undefined : source.entries[offset];
  const isReplaced =
    checksum !== undefined && last !== undefined && (last.state === 'committed' ? digestOf(last) !== checksum : tombstoneMs < 0);
  const hole = record.offset - offset - 1;
  const isLate = tombstoneMs >= 0 && offset >= 0 && now - Math.max(since, time) > tombstoneMs;
  return {
    ...incidents,
    ...((hole < 0 || isReplaced) && { truncatedAt: now }),
    ...(source.start > offset + 2 && { gapAt: now, gapFrom: offset + 1, gapTo: source.start }),
    ...(isLate && (hole > 1 || (hole === 1 && now - record.time > tombstoneMs)) && { tombstonesAt: now }),
    offset: record.offset,
    since,
    time: record.time,
    checksum: digestOf(record),
  };
}
