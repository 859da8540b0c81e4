// One cluster of a pair. The planner and the failover use nothing else, so a simulation can run them unchanged.
import type { Acl } from '../../../model/acls.js';
import type { Cluster, Topic } from '../../../model/cluster.js';
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import type { GatePollResult } from '../../../model/live.js';
import type { MirrorRecord, SavedComparison } from './state.js';
import type { GroupWithOffsets, OffsetToCommit } from '../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { OpenTransaction } from '../../../model/transactions.js';
import type { ConnectAdmin, DeployedConnector } from '../../connect/model/admin.js';
import { readRange } from '../../../model/read-range.js';

/** Every method throws unless it gets a complete answer, and returns only once its change has taken effect. */
export interface PairMember {
  /** The cluster's name, or its inventory file if both clusters have the same name. */
  readonly name: string;
  readonly cluster: Pick<Cluster, 'name' | 'file' | 'mirror' | 'topics' | 'applications'>;
  readonly clusterId: string;
  /** The hosts on which a broker runs or is being restarted, whether or not it responds. */
  readonly brokerHosts: readonly string[];
  /** The record that was last read or saved; null if there has never been one. */
  record(): MirrorRecord | null;
  /** False if a reachable host of Kafka or Connect lacks that record. */
  isRecordComplete(): boolean;
  save(record: MirrorRecord): Promise<void>;
  comparisons(): Promise<readonly SavedComparison[]>;
  /** Needs no lock: a result that is overwritten only causes another comparison. */
  saveComparisons(all: readonly SavedComparison[]): Promise<void>;
  /** Epoch ms, by the hosts' clocks. */
  now(): number;
  /** @param isSelected the topics to describe */
  observe(isSelected: (topic: string) => boolean): Promise<MemberState>;
  acls(): Promise<readonly Acl[]>;
  /** The users whose supplied password is on this machine, and is rejected by the brokers. */
  rejectedPasswords(): Promise<readonly string[]>;
  /** Confirms the change on every broker. */
  changeAcls(create: readonly Acl[], remove: readonly Acl[]): Promise<void>;
  /** Deletes first. Topics that are already gone, or already exist, are no error. */
  changeTopics(remove: readonly string[], create: readonly Topic[], alter: readonly TopicAlteration[]): Promise<void>;
  /** By partition name. `end` is the leader's log end offset, which includes records that are not replicated yet. */
  offsets(partitions: readonly PartitionId[], at: 'first' | 'stable' | 'end'): Promise<Offsets>;
  /** The first offset with this timestamp or a later one, or the end offset. */
  offsetForTime(partition: PartitionId, time: number): Promise<number>;
  /** Some committed records from this offset on. `next` exceeds `from` unless that is the last stable offset. */
  fetch(
    partition: PartitionId,
    from: number,
    maxBytes: number,
  ): Promise<{ readonly records: readonly RecordDigest[]; readonly next: number }>;
  /** The checksum of a record's key and value that `TopicTakeover` stores. */
  takeoverDigest(partition: PartitionId, offset: number): Promise<number>;
  /** The checksum of the record at this offset that the mirror's position has; null if the record is gone or has none. */
  positionChecksum(partition: PartitionId, offset: number): Promise<number | null>;
  logBytes(partitions: readonly PartitionId[]): Promise<Offsets>;
  openTransactions(partitions: readonly PartitionId[]): Promise<readonly OpenTransaction[]>;
  /** The brokers of another cluster's listener that respond to this cluster's hosts, or accept their connections and hang. Never throws. */
  respondingBrokers(listener: Listener): Promise<readonly string[]>;
  groups(): Promise<readonly GroupWithOffsets[]>;
  commit(group: Pick<GroupWithOffsets, 'name' | 'type'>, offsets: readonly OffsetToCommit[]): Promise<void>;
  readonly connect: Pick<
    ConnectAdmin,
    | 'connectors'
    | 'config'
    | 'create'
    | 'update'
    | 'setState'
    | 'restart'
    | 'delete'
    | 'offsets'
    | 'alterOffsets'
    | 'saturatedBytesPerSecond'
  >;
  /** The peer's password on this cluster's workers. `isComplete`: each has it, and a valid certificate. */
  credentials(): Promise<{ readonly password: string | null; readonly isComplete: boolean }>;
  installCredentials(password: string): Promise<void>;
  /** Whether each broker's host has this client config for the peer. */
  hasPeerConfig(text: string): Promise<boolean>;
  installPeerConfig(text: string): Promise<void>;
  acceptsPassword(password: string): Promise<boolean>;
  setPassword(password: string): Promise<void>;
  /** Removes the credentials from the workers and brokers, and the peer's user with its password. */
  removeCredentials(): Promise<void>;
}

/** A member whose brokers are not running. Its ACLs are those of the active controller. */
export interface StoppedMember
  extends Pick<PairMember, 'name' | 'cluster' | 'clusterId' | 'record' | 'save' | 'acls'>, Pick<MemberState, 'declaredAcls'> {
  /** Returns once they are committed. `acls` may show them later. */
  createAcls(acls: readonly Acl[]): Promise<void>;
  /** The topics in the log directories that can be read. A controller does not list topics. */
  topicsOnDisk(): Promise<readonly string[]>;
}

export interface PartitionFault extends PartitionId {
  /** Names the cluster and the partition. */
  readonly reason: string;
  /** The inventory of that cluster. */
  readonly file: string;
  /** Set if the leader has returned a corrupt batch. `host` is null if it could not be looked up. */
  readonly corrupt?: { readonly host: string | null };
}

/** The `cause` of an error that affects only these partitions. */
export class PartitionFaults extends Error {
  readonly faults: readonly PartitionFault[];

  constructor(faults: readonly PartitionFault[]) {
    super(`unreadable: ${faults.map(partitionName).join(', ')}`);
    this.faults = faults;
  }
}

export type Offsets = ReadonlyMap<string, number>;

export interface RecordDigest {
  readonly offset: number;
  /** A positive checksum of the key, the value, the headers and the timestamp. */
  readonly digest: number;
  /** A checksum of the key; null if the record has none. */
  readonly key: number | null;
  readonly isTombstone: boolean;
  readonly time: number;
  readonly bytes: number;
}

export interface MemberState {
  readonly topics: ReadonlyMap<string, MirrorTopic>;
  /** Of all topics, also those that were not selected. */
  readonly topicNames: readonly string[];
  readonly hasMirrorTopics: boolean;
  /** The brokers' defaults for topic configs. */
  readonly topicDefaults: Topic['config'];
  readonly acls: readonly Acl[];
  /** The ACLs that the inventory asks for, whether or not they exist yet. */
  readonly declaredAcls: readonly Acl[];
  /** The principals that have a SCRAM credential. */
  readonly passwords: readonly string[];
  /** The lowest fetch quota that applies to the mirror's user, in bytes per second; null if there is none. */
  readonly fetchQuota: number | null;
  /** By user name: the hash of each password that the inventory supplies; null if it is not on this machine. */
  readonly suppliedPasswords?: ReadonlyMap<string, string | null>;
  /** The principals for which this cluster has issued a client certificate that is still valid. */
  readonly certificates: readonly string[];
  /** The principals that --remove-user has shut out at some time, and those of the users that have left the inventory. */
  readonly revoked?: readonly string[];
  /** The certificates from `tls.clientCa` that the brokers trust. */
  readonly clientCas: readonly string[];
  /** Ways to write that no ACL can block, each as a clause. */
  readonly bypasses: readonly string[];
  /** Why the cluster is unfit to become the primary, each as a clause. */
  readonly problems: readonly string[];
  /** Null if no worker responds. */
  readonly connectors: readonly DeployedConnector[] | null;
  /** Whether the inventory leaves exactly.once.source.support enabled. */
  readonly isExactlyOnce: boolean;
  /** The consumer groups of the inventory's sink connectors. */
  readonly sinkGroups: readonly string[];
  readonly brokers: number;
  readonly workers: number;
  readonly clientListener: Listener;
  readonly internalListener: Listener;
}

export interface Listener {
  readonly bootstrapServers: string;
  /** PEM. */
  readonly ca: string;
}

export interface MirrorTopic {
  readonly name: string;
  readonly id: string;
  readonly partitions: number;
  /** The topic's own configs. */
  readonly config: Topic['config'];
  /** Its own configs, and the brokers' defaults for the rest. */
  readonly effective: Topic['config'];
}

/** `topics` have the configs that apply once the cluster is the primary. */
export interface ObservedMember extends MemberState {
  readonly member: PairMember;
  /** The topics' own configs as they are now, with the headroom. */
  readonly actualConfigs: ReadonlyMap<string, Topic['config']>;
}

/** Polls until `poll` is done. @throws AppError GATE_TIMEOUT if `left` stops falling */
export type Wait = (waitsFor: string, poll: () => Promise<GatePollResult>) => Promise<void>;

/** Lets the mirror work, by default for a second. */
export type Pause = (seconds?: number) => Promise<void>;

export interface Pair {
  readonly primary: ObservedMember;
  readonly standby: ObservedMember;
}

export const partitionsOf = (topics: readonly Pick<MirrorTopic, 'name' | 'partitions'>[]): readonly PartitionId[] =>
  topics.flatMap(({ name, partitions }) => Array.from({ length: partitions }, (_, partition) => ({ topic: name, partition })));

export function offsetOf(offsets: Offsets, partition: PartitionId): number {
  const offset = offsets.get(partitionName(partition));
  if (offset === undefined) throw new Error(`no offset was read for ${partitionName(partition)}`);
  return offset;
}

/** Null unless the cluster is a primary or a standby. */
export function activeRecordOf(member: Pick<PairMember, 'record'>): MirrorRecord | null {
  const record = member.record();
  return record?.role === 'none' ? null : record;
}

export function recordOf(member: PairMember): MirrorRecord {
  const record = member.record();
  if (record === null) throw new Error(`${member.name} has no mirror record`);
  return record;
}

/** Changes some fields of an existing record. */
export const amendRecord = (member: PairMember, change: Partial<MirrorRecord>): Promise<void> =>
  member.save({ ...recordOf(member), ...change });

export const SMALL_FETCH = 16 << 10;
export const LARGE_FETCH = 4 << 20;

/** Requests for different partitions that run at once. */
export const PARALLEL_PARTITIONS = 8;

/** The committed records in `[from, until)`, a fetch at a time. `until` must not exceed the last stable offset. */
export async function* recordsIn(
  member: PairMember,
  partition: PartitionId,
  [from, until]: readonly [number, number],
  maxBytes = LARGE_FETCH,
): AsyncGenerator<readonly RecordDigest[]> {
  const name = `${partitionName(partition)} on ${member.name}`;
  for await (const { records } of readRange({ name, from, to: until, fetch: (at) => member.fetch(partition, at, maxBytes) }))
    yield records.filter(({ offset }) => offset < until);
}

export async function firstRecordIn(
  member: PairMember,
  partition: PartitionId,
  range: readonly [number, number],
): Promise<RecordDigest | null> {
  for await (const [first] of recordsIn(member, partition, range, SMALL_FETCH)) if (first !== undefined) return first;
  return null;
}

/** Markers and aborted records also take offsets, so the search goes back in growing steps. */
export async function lastRecordIn(
  member: PairMember,
  partition: PartitionId,
  [first, end]: readonly [number, number],
): Promise<RecordDigest | null> {
  for (let [until, step] = [end, 4]; until > first; until -= step, step *= 4) {
    let last: RecordDigest | undefined;
    for await (const records of recordsIn(member, partition, [Math.max(first, until - step), until], SMALL_FETCH))
      last = records.at(-1) ?? last;
    if (last !== undefined) return last;
  }
  return null;
}

export async function hasCredentials(member: PairMember, peer: PairMember): Promise<boolean> {
  const { password, isComplete } = await member.credentials();
  return isComplete && password !== null && peer.acceptsPassword(password);
}
