// One simulated cluster: logs with transactions, ACLs, groups, and MirrorMaker 2 on its workers. Every call lets the world move on.
import { MIRROR_READER, MIRROR_WRITER } from '../../src/cluster/mirror.js';
import { CHECKPOINTS_CONNECTOR, MIRROR_TOPICS, RECORDS_CONNECTOR, SOURCE_ALIAS } from '../../src/connect/mirror/names.js';
import type { MirrorSide, SideState } from '../../src/connect/mirror/side.js';
import { AppError } from '../../src/errors/app-error.js';
import type { Acl } from '../../src/model/acls.js';
import type { ConnectorConfig } from '../../src/model/connect.js';
import type { MirrorRecord } from '../../src/model/mirror.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';

export interface Entry {
  /** Unique among all records, and the same in a copy. */
  readonly id: number;
  /** Few values, so that different records look alike. */
  readonly digest: number;
  readonly time: number;
  /** `gone`: a marker, or a record that was aborted or compacted. */
  state: 'committed' | 'open' | 'gone';
}

export const APPLICATION = 'User:shop';

export const grant = (principal: string, operation: string, resourceName = 'orders'): Acl => ({
  principal,
  host: '*',
  permission: 'Allow',
  operation,
  resourceType: 'Topic',
  resourceName,
  patternType: 'Prefixed',
});

export const marker = (): Entry => ({ id: -1, digest: -1, time: 0, state: 'gone' });

const stableEnd = (log: readonly Entry[]): number =>
  log.some(({ state }) => state === 'open') ? log.findIndex(({ state }) => state === 'open') : log.length;

const partitionOf = (name: string): PartitionId => ({ topic: name.replace(/\/\d+$/, ''), partition: Number(/\d+$/.exec(name)?.[0]) });

let nextTopicId = 0;

export class SimulatedCluster {
  readonly name: string;
  mirror: MirrorSide['cluster']['mirror'];
  isUp = true;
  /** Whether its workers cannot reach the peer, although fams-ops reaches both. */
  isCutOff = false;
  stored: MirrorRecord | null = null;
  acls: Acl[] = [grant(APPLICATION, 'Write'), grant(APPLICATION, 'Read')];
  readonly topics = new Map<string, { readonly id: string; config: Readonly<Record<string, string>>; readonly logs: Entry[][] }>();
  /** Offsets by group and partition name. */
  readonly groups = new Map<string, Map<string, number>>();
  readonly activeGroups = new Set<string>();
  readonly connectors = new Map<string, { config: ConnectorConfig; state: string }>();
  /** The last offset copied, by partition name. */
  readonly mirrorOffsets = new Map<string, number>();
  /** The tasks of deleted connectors, which go on until some time after they are fenced. */
  readonly zombies = new Map<string, ConnectorConfig>();
  private password: string | null = null;
  private peerPassword: string | null = null;

  constructor(name: string) {
    this.name = name;
  }

  createTopic(name: string, partitions: number, config: Readonly<Record<string, string>> = {}): void {
    this.topics.set(name, { id: `id${(nextTopicId += 1)}`, config, logs: Array.from({ length: partitions }, () => []) });
  }

  deleteTopic(name: string): void {
    this.topics.delete(name);
    for (const offsets of this.groups.values()) for (const key of offsets.keys()) if (partitionOf(key).topic === name) offsets.delete(key);
  }

  log({ topic, partition }: PartitionId): Entry[] {
    const log = this.topics.get(topic)?.logs[partition];
    if (log === undefined) throw new AppError('WIRE_FAILED', `${this.name} has no ${topic}/${partition}`, { todo: [] });
    return log;
  }

  partitions(): readonly PartitionId[] {
    return [...this.topics]
      .filter(([topic]) => topic.startsWith('orders'))
      .flatMap(([topic, { logs }]) => logs.map((_, partition) => ({ topic, partition })));
  }

  /** What a read_committed consumer gets, with the offsets. */
  readable(partition: PartitionId, from = 0): readonly (Entry & { readonly offset: number })[] {
    const log = this.log(partition);
    return log
      .slice(from, stableEnd(log))
      .flatMap(({ id, digest, time, state }, i) => (state === 'committed' ? [{ id, digest, time, state, offset: from + i }] : []));
  }

  may(principal: string, operation: string, name: string, type = 'Topic'): boolean {
    const matching = this.acls.filter(
      (acl) =>
        acl.principal === principal &&
        acl.operation === operation &&
        acl.resourceType === type &&
        (acl.patternType === 'Prefixed' ? name.startsWith(acl.resourceName) : [name, '*'].includes(acl.resourceName)),
    );
    return matching.length > 0 && matching.every(({ permission }) => permission === 'Allow');
  }

  commit(group: string, partition: PartitionId, offset: number): void {
    this.groups.set(group, (this.groups.get(group) ?? new Map<string, number>()).set(partitionName(partition), offset));
  }

  /** One poll of both connectors. */
  runMirror(source: SimulatedCluster, pick: (below: number) => number): void {
    if (!this.may(MIRROR_WRITER, 'Read', 'any', 'Group') && pick(3) === 0) this.zombies.clear();
    if (this.connectors.size + this.zombies.size === 0) return;
    if (!this.isUp || !source.isUp || this.isCutOff || this.peerPassword === null || this.peerPassword !== source.password) return;
    const partitionsOf = (name: string): readonly PartitionId[] => {
      const connector = this.connectors.get(name);
      const config = connector?.state === 'RUNNING' ? connector.config : this.zombies.get(name);
      const topics = config?.['topics']?.split(',') ?? [];
      return source
        .partitions()
        .filter(
          ({ topic, partition }) =>
            topics.includes(topic) && source.may(MIRROR_READER, 'Read', topic) && this.topics.get(topic)?.logs[partition] !== undefined,
        );
    };
    for (const one of partitionsOf(RECORDS_CONNECTOR).filter(({ topic }) => this.may(MIRROR_WRITER, 'Write', topic))) {
      const batch = source.readable(one, (this.mirrorOffsets.get(partitionName(one)) ?? -1) + 1).slice(0, pick(4));
      const last = batch.at(-1);
      if (last === undefined) continue;
      this.log(one).push(...batch.map(({ id, digest, time, state }) => ({ id, digest, time, state })), marker());
      this.mirrorOffsets.set(partitionName(one), last.offset);
    }
    if (!this.may(MIRROR_WRITER, 'Read', 'any', 'Group') || pick(4) > 0) return;
    for (const one of partitionsOf(CHECKPOINTS_CONNECTOR))
      for (const [group, offsets] of source.groups) {
        const read = source.readable(one).filter(({ offset }) => offset < (offsets.get(partitionName(one)) ?? 0));
        // The translation is early, and a zombie compares it with an outdated offset.
        const anchor = this.log(one).findIndex(({ id }) => id === read.at(-1 - pick(3))?.id);
        const current = this.zombies.has(CHECKPOINTS_CONNECTOR) ? 0 : (this.groups.get(group)?.get(partitionName(one)) ?? 0);
        if (anchor >= current && anchor >= 0) this.commit(group, one, anchor + 1);
      }
  }

  /** @param tick runs before and after each effect, and throws to interrupt the command */
  side(tick: () => void): MirrorSide {
    const call = <T>(effect: () => T): Promise<T> =>
      Promise.resolve().then(() => {
        const step = (): void => {
          tick();
          if (!this.isUp) throw new AppError('HOST_LOST', `${this.name} is down`, { todo: [] });
        };
        step();
        const result = effect();
        step();
        return result;
      });
    const endOf = (at: 'first' | 'stable' | 'end', log: readonly Entry[]): number =>
      ({ first: 0, stable: stableEnd(log), end: log.length })[at];
    let known = this.stored;
    return {
      name: this.name,
      cluster: { name: this.name, file: `${this.name}.yaml`, topics: [], ...(this.mirror && { mirror: this.mirror }) },
      clusterId: this.name,
      record: () => known,
      isRecordComplete: () => true,
      save: (record) => call(() => void (this.stored = record)).then(() => void (known = record)),
      observe: (isSelected) => call(() => this.state(isSelected)),
      acls: () => call(() => [...this.acls]),
      changeAcls: async (create, remove) => {
        const without = (acl: Acl): Acl[] => this.acls.filter((other) => JSON.stringify(other) !== JSON.stringify(acl));
        for (const acl of create) await call(() => (this.acls = [...without(acl), acl]));
        for (const acl of remove) await call(() => (this.acls = without(acl)));
      },
      changeTopics: async (remove, create, alter) => {
        for (const name of remove) await call(() => this.deleteTopic(name));
        for (const { name, partitions, config } of create)
          if (!this.topics.has(name)) await call(() => this.createTopic(name, partitions, config));
        for (const { name, change } of alter)
          await call(() => {
            const topic = this.topics.get(name);
            if (topic === undefined) return;
            while (topic.logs.length < (change.partitions ?? 0)) topic.logs.push([]);
            topic.config = { ...topic.config, ...change.set };
          });
      },
      offsets: (partitions, at) => call(() => new Map(partitions.map((one) => [partitionName(one), endOf(at, this.log(one))]))),
      offsetForTime: (one, time) => call(() => this.readable(one).find((entry) => entry.time >= time)?.offset ?? this.log(one).length),
      fetch: (one, from) =>
        call(() => {
          const next = Math.max(from, Math.min(from + 16, stableEnd(this.log(one))));
          return { next, records: this.readable(one, from).filter(({ offset }) => offset < next) };
        }),
      offsetSyncs: () => call(() => []),
      groups: () => call(() => this.listGroups()),
      commit: ({ name }, offsets) => call(() => offsets.forEach((one) => this.commit(name, one, one.offset))),
      connect: this.connect(call),
      credentials: () => call(() => ({ password: this.peerPassword, isComplete: true })),
      installCredentials: (password) => call(() => void (this.peerPassword = password)),
      acceptsPassword: (password) => call(() => password === this.password),
      setPassword: (password) => call(() => void (this.password = password)),
      removeCredentials: () => call(() => void (this.password = this.peerPassword = null)),
    };
  }

  private listGroups(): Awaited<ReturnType<MirrorSide['groups']>> {
    return [...this.groups]
      .toSorted(([a], [b]) => a.localeCompare(b))
      .map(([name, offsets]) => ({
        name,
        members: this.activeGroups.has(name) ? [{ id: name, host: null, topics: null }] : [],
        partitions: [...offsets].map(([key, committed]) => ({
          ...partitionOf(key),
          committed,
          owner: null,
          committedAt: null,
          storage: 'kafka',
          reason: '',
        })),
      }));
  }

  private deployed(): NonNullable<SideState['connectors']> {
    return [...this.connectors].map(([name, { config, state }]) => {
      const reported = { state, worker: null, trace: null };
      return { name, config, type: 'source', ...reported, tasks: state === 'RUNNING' ? [{ id: 0, ...reported }] : [] };
    });
  }

  private state(isSelected: (topic: string) => boolean): SideState {
    const topics = [...this.topics].filter(([name]) => isSelected(name));
    const listener = { bootstrapServers: this.name, ca: '' };
    return {
      topics: new Map(
        topics.map(([name, { id, config, logs }]) => [name, { name, id, partitions: logs.length, config, effective: config }]),
      ),
      hasMirrorTopics: MIRROR_TOPICS.every((name) => this.topics.has(name)),
      acls: [...this.acls],
      declaredAcls: [],
      passwords: [],
      bypasses: [],
      problems: [],
      connectors: this.deployed(),
      brokers: 1,
      workers: 1,
      clientListener: listener,
      internalListener: listener,
    };
  }

  private connect(call: <T>(effect: () => T) => Promise<T>): MirrorSide['connect'] {
    const existing = (name: string): { config: ConnectorConfig; state: string } => {
      const connector = this.connectors.get(name);
      if (connector === undefined) throw new AppError('WIRE_FAILED', `connector ${name} does not exist on ${this.name}`, { todo: [] });
      return connector;
    };
    return {
      connectors: () => call(() => this.deployed()),
      config: (name) => call(() => this.connectors.get(name)?.config ?? null),
      create: (name, config) => call(() => void this.connectors.set(name, { config, state: 'STOPPED' })),
      update: (name, config) => call(() => void (existing(name).config = config)),
      restart: (name) => call(() => void existing(name)),
      setState: (name, state) =>
        call(() => {
          existing(name).state = state.toUpperCase();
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
          return [...this.mirrorOffsets].map(([key, offset]) => ({
            partition: { cluster: SOURCE_ALIAS, ...partitionOf(key) },
            offset: { offset },
          }));
        }),
      alterOffsets: (name, offsets) =>
        call(() => {
          if (existing(name).state !== 'STOPPED') throw new Error('the offsets of a running connector were altered');
          this.zombies.delete(name);
          for (const { partition, offset } of offsets) {
            const key = `${String(partition?.['topic'])}/${String(partition?.['partition'])}`;
            if (offset === null) this.mirrorOffsets.delete(key);
            else this.mirrorOffsets.set(key, Number(offset['offset']));
          }
        }),
    };
  }
}
