// One simulated cluster: logs, configs, ACLs, groups, and MirrorMaker 2 on its workers. Every call lets the world move on.
import { CHECKPOINTS_TOPIC, MIRROR_TOPICS } from '../../src/features/mirror/model/names.js';
import type { PairMember, RecordDigest, MemberState } from '../../src/features/mirror/model/member.js';
import { AppError } from '../../src/errors/app-error.js';
import type { Acl } from '../../src/model/acls.js';
import type { Cluster, Topic } from '../../src/model/cluster.js';
import type { ConsumerGroupType } from '../../src/model/groups.js';
import type { MirrorRecord, SavedComparison } from '../../src/features/mirror/model/state.js';
import type { GroupWithOffsets } from '../../src/model/observed.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import type { TopicAlteration } from '../../src/model/kafka-admin.js';
import type { OpenTransaction } from '../../src/model/transactions.js';
import { digestOf, Log, type Readable } from './log.js';
import { PROCESSORS } from './processors.js';
import { MirrorMaker } from './mirror-maker.js';

type Config = Topic['config'];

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

export const partitionOf = (name: string): PartitionId => ({
  topic: name.replace(/\/\d+$/, ''),
  partition: Number(/\d+$/.exec(name)?.[0]),
});

const digestFor = (record: Readable): RecordDigest => {
  const { offset, key = null, isTombstone = false, time, bytes = 10 } = record;
  return { offset, digest: digestOf(record), key, isTombstone, time, bytes };
};

let nextTopicId = 0;

export class SimulatedCluster {
  readonly name: string;
  readonly now: () => number;
  /** The inventory. */
  mirror: PairMember['cluster']['mirror'];
  declared: readonly Topic[] = [];
  applications: NonNullable<Cluster['applications']> = [];
  thresholds: Cluster['thresholds'] = {};
  sinkGroups: readonly string[] = [];
  defaults: Config = {
    'cleanup.policy': 'delete',
    'retention.ms': '-1',
    'retention.bytes': '-1',
    'delete.retention.ms': '86400000',
    'max.message.bytes': '1048588',
    'min.insync.replicas': '1',
  };
  isUp = true;
  /** Whether fams-ops reaches its hosts. */
  hasSsh = true;
  hasWorkers = true;
  /** Whether its workers cannot reach the peer. */
  isCutOff = false;
  /** While it is not up: its brokers hang, and its hosts respond. */
  isFrozen = false;
  fetchQuota: number | null = null;
  peer: SimulatedCluster | null = null;
  stored: MirrorRecord | null = null;
  acls: Acl[] = [grant(APPLICATION, 'Write'), grant(APPLICATION, 'Read')];
  readonly topics = new Map<string, { readonly id: string; config: Config; readonly logs: Log[] }>();
  /** Offsets by group and partition name. */
  readonly groups = new Map<string, Map<string, number>>();
  /** Only share and streams groups. */
  readonly groupTypes = new Map<string, ConsumerGroupType>();
  /** In each partition of a share group, after its start offset. */
  acknowledged = 0;
  readonly activeGroups = new Set<string>();
  readonly workers = new MirrorMaker(this);
  password: string | null = null;
  peerPassword: string | null = null;
  /** On the brokers' hosts. */
  peerConfig: string | null = null;
  private compared: readonly SavedComparison[] = [];

  constructor(name: string, now = (): number => 0) {
    [this.name, this.now] = [name, now];
  }

  createTopic(name: string, partitions: number, config: Config = {}): void {
    this.topics.set(name, { id: `id${(nextTopicId += 1)}`, config, logs: Array.from({ length: partitions }, () => new Log()) });
  }

  deleteTopic(name: string): void {
    this.topics.delete(name);
    if (name === CHECKPOINTS_TOPIC) this.workers.checkpoints.clear();
    for (const offsets of this.groups.values()) for (const key of offsets.keys()) if (partitionOf(key).topic === name) offsets.delete(key);
  }

  alterTopic({ name, change }: TopicAlteration): void {
    const topic = this.topics.get(name);
    if (topic === undefined) return;
    while (topic.logs.length < (change.partitions ?? 0)) topic.logs.push(new Log());
    topic.config = Object.fromEntries(Object.entries({ ...topic.config, ...change.set }).filter(([key]) => !change.unset.includes(key)));
  }

  effectiveConfigOf(topic: string): Config {
    return { ...this.defaults, ...this.topics.get(topic)?.config };
  }

  /** Runs retention and compaction. */
  clean(segment: number): void {
    for (const one of this.partitions()) {
      const config = this.effectiveConfigOf(one.topic);
      if (config['cleanup.policy'] === 'compact') this.log(one).compact(config, this.now());
      else this.log(one).applyRetention(config, this.now(), segment);
    }
  }

  log({ topic, partition }: PartitionId): Log {
    const log = this.topics.get(topic)?.logs[partition];
    if (log === undefined) throw new AppError('WIRE_FAILED', `${this.name} has no ${topic}/${partition}`, { todo: [] });
    return log;
  }

  partitions(): readonly PartitionId[] {
    return [...this.topics]
      .filter(([topic]) => topic.startsWith('orders') || PROCESSORS.some(({ changelog }) => changelog === topic))
      .flatMap(([topic, { logs }]) => logs.map((_, partition) => ({ topic, partition })));
  }

  readable(partition: PartitionId, from = 0): readonly Readable[] {
    return this.log(partition).readable(from);
  }

  may(principal: string, operation: string, name: string, type = 'Topic'): boolean {
    const matching = this.acls.filter(
      (acl) =>
        [principal, 'User:*'].includes(acl.principal) &&
        acl.operation === operation &&
        acl.resourceType === type &&
        (acl.patternType === 'Prefixed' ? name.startsWith(acl.resourceName) : [name, '*'].includes(acl.resourceName)),
    );
    return matching.length > 0 && matching.every(({ permission }) => permission === 'Allow');
  }

  commit(group: string, partition: PartitionId, offset: number): void {
    this.groups.set(group, (this.groups.get(group) ?? new Map<string, number>()).set(partitionName(partition), offset));
  }

  /** @param tick runs before and after each effect, and throws to interrupt the command */
  request<T>(tick: () => void, effect: () => T): Promise<T> {
    return Promise.resolve().then(() => {
      const step = (): void => {
        tick();
        if (!this.isUp || !this.hasSsh) throw new AppError('HOST_LOST', `${this.name} is down`, { todo: [] });
      };
      step();
      const result = effect();
      step();
      return result;
    });
  }

  member(tick: () => void): PairMember {
    const call = <T>(effect: () => T): Promise<T> => this.request(tick, effect);
    const each = (partitions: readonly PartitionId[], value: (log: Log) => number) =>
      partitions.length === 0
        ? Promise.resolve(new Map<string, number>())
        : call(() => new Map(partitions.map((one) => [partitionName(one), value(this.log(one))])));
    let known = this.stored;
    const { name, declared, applications, mirror } = this;
    return {
      name,
      cluster: { name, file: `${name}.yaml`, topics: declared, applications, ...(mirror && { mirror }) },
      clusterId: this.name,
      brokerHosts: this.isUp || this.isFrozen ? [this.name] : [],
      now: this.now,
      record: () => known,
      isRecordComplete: () => true,
      save: (record) => call(() => void (this.stored = record)).then(() => void (known = record)),
      comparisons: () => call(() => this.compared),
      saveComparisons: (all) => call(() => void (this.compared = all)),
      observe: (isSelected) => call(() => this.state(isSelected)),
      acls: () => call(() => [...this.acls]),
      rejectedPasswords: () => Promise.resolve([]),
      changeAcls: async (create, remove) => {
        const without = (acl: Acl): Acl[] => this.acls.filter((other) => JSON.stringify(other) !== JSON.stringify(acl));
        for (const acl of create) await call(() => (this.acls = [...without(acl), acl]));
        for (const acl of remove) await call(() => (this.acls = without(acl)));
      },
      changeTopics: async (remove, create, alter) => {
        for (const name of remove) await call(() => this.deleteTopic(name));
        for (const { name, partitions, config } of create)
          if (!this.topics.has(name)) await call(() => this.createTopic(name, partitions, config));
        for (const one of alter) await call(() => this.alterTopic(one));
      },
      offsets: (partitions, at) => each(partitions, (log) => ({ first: log.start, stable: log.stable, end: log.end })[at]),
      logBytes: (partitions) => each(partitions, (log) => log.bytes),
      offsetForTime: (one, time) => call(() => this.readable(one).find((entry) => entry.time >= time)?.offset ?? this.log(one).end),
      fetch: (one, from) => call(() => this.fetch(one, from)),
      takeoverDigest: (one, offset) => call(() => this.readable(one, offset)[0]?.value ?? 0),
      positionChecksum: (one, offset) => call(() => this.fetch(one, offset).records.find((at) => at.offset === offset)?.digest ?? null),
      openTransactions: (partitions) => call(() => partitions.flatMap((one) => this.openTransactionIn(one))),
      respondingBrokers: () => call(() => (this.peer?.isUp === true && !this.isCutOff ? [this.peer.name] : [])),
      groups: () => call(() => this.listGroups()),
      commit: ({ name, type }, offsets) =>
        call(() => {
          if (type === 'share') this.groupTypes.set(name, type);
          for (const one of offsets) this.commit(name, one, one.offset);
        }),
      connect: this.workers.admin(call),
      credentials: () => call(() => ({ password: this.peerPassword, isComplete: true })),
      installCredentials: (password) => call(() => void (this.peerPassword = password)),
      hasPeerConfig: (text) => call(() => text === this.peerConfig),
      installPeerConfig: (text) => call(() => void (this.peerConfig = text)),
      acceptsPassword: (password) => call(() => password === this.password),
      setPassword: (password) => call(() => void (this.password = password)),
      removeCredentials: () => call(() => void (this.password = this.peerPassword = this.peerConfig = null)),
    };
  }

  private fetch(one: PartitionId, from: number): Awaited<ReturnType<PairMember['fetch']>> {
    const log = this.log(one);
    if (from < log.start || from > log.end)
      throw new AppError('WIRE_FAILED', `offset ${from} of ${partitionName(one)} is out of range`, { todo: [] });
    const next = Math.max(from, Math.min(from + 16, log.stable));
    return { next, records: log.readable(from, next).map(digestFor) };
  }

  private openTransactionIn(one: PartitionId): readonly OpenTransaction[] {
    const log = this.log(one);
    const first = log.entries[log.stable];
    if (first === undefined) return [];
    return [
      {
        producerId: 1,
        transactionalId: 'batch',
        state: 'ongoing',
        startedAt: first.time,
        timeoutMs: 900_000,
        partitions: [{ ...one, offset: log.stable }],
      },
    ];
  }

  private listGroups(): readonly GroupWithOffsets[] {
    return [...this.groups]
      .toSorted(([a], [b]) => a.localeCompare(b))
      .map(([name, offsets]) => ({
        name,
        type: this.groupTypes.get(name) ?? 'classic',
        members: this.activeGroups.has(name) ? [{ id: name, host: null, topics: null }] : [],
        partitions: [...offsets].map(([key, committed]) => ({
          ...partitionOf(key),
          ...(this.groupTypes.get(name) === 'share' && {
            lag: Math.max(0, this.log(partitionOf(key)).end - committed - this.acknowledged),
          }),
          committed,
          owner: null,
          committedAt: null,
          storage: 'kafka',
          reason: '',
        })),
      }));
  }

  private state(isSelected: (topic: string) => boolean): MemberState {
    const topics = [...this.topics].filter(([name]) => isSelected(name)).toSorted(([a], [b]) => (a < b ? -1 : 1));
    const listener = { bootstrapServers: this.name, ca: '' };
    return {
      topics: new Map(
        topics.map(([name, { id, config, logs }]) => [
          name,
          { name, id, partitions: logs.length, config, effective: this.effectiveConfigOf(name) },
        ]),
      ),
      topicNames: [...this.topics.keys()],
      hasMirrorTopics: MIRROR_TOPICS.every((name) => this.topics.has(name)),
      topicDefaults: this.defaults,
      acls: [...this.acls],
      declaredAcls: [],
      passwords: [],
      fetchQuota: this.fetchQuota,
      certificates: [],
      clientCas: [],
      bypasses: [],
      problems: [],
      connectors: this.hasWorkers ? this.workers.deployed() : null,
      isExactlyOnce: true,
      sinkGroups: this.sinkGroups,
      brokers: 1,
      workers: 1,
      clientListener: listener,
      internalListener: listener,
    };
  }
}
