// A real cluster as a member of a pair.
import { readBrokerFiles, compareSuppliedPasswords } from '../../../../kafka/live.js';
import { waitUntil } from '../../../../apply/wait.js';
import { AppError, errorMessageOf } from '../../../../errors/app-error.js';
import { formatList } from '../../../../util/text.js';
import { medianHostTime } from '../../../../model/checks/cluster-clock.js';
import type { KafkaAdmin, UserAdmin, WriteBlockAdmin } from '../../../../model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import type { ReadResult } from '../../../../model/observed.js';
import type { TransactionAdmin } from '../../../../model/transactions.js';
import { digestOf, positionChecksumOf, takeoverDigestOf } from './digest.js';
import { recordStore, hostStateOf, type MemberContext } from './host-state.js';
import { declaredAclsOf, observe } from './observe.js';
import { respondingBrokers } from './reach.js';
import { aclsWithout } from '../../model/acls.js';
import { PartitionFaults, type PairMember, type PartitionFault, type Pause, type StoppedMember, type Wait } from '../../model/member.js';
import { createConnectAdmin } from '../../../connect/live/admin.js';
import { instancesOf, placedInstancesOf, KAFKA_COMPONENT } from '../../../../model/queries/instances.js';
import type { FactsByHost } from '../../../../model/facts.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import { applicationComponentOf } from '../../../../model/queries/applications.js';
import { isServiceActive } from '../../../../service-files/actions.js';

/** A fetch of several megabytes over a slow link takes longer than an admin request. */
const REQUEST_MS = 30_000;
/** Longer than the default transaction timeout, and than a rebalance of the workers. */
const WAIT_MS = 150_000;

/** A poll that fails is repeated, because a leader election or a rebalance passes. */
export const waitOf =
  ({
    options: { signal, sink },
    dependencies: { clock },
  }: {
    readonly options: Pick<MemberContext['options'], 'signal' | 'sink'>;
    readonly dependencies: Pick<MemberContext['dependencies'], 'clock'>;
  }): Wait =>
  async (waitsFor, poll) => {
    const todo = ['Run "fams-ops verify" on both clusters to find the cause, then run the same command again.'];
    const retried = () => poll().catch((error: unknown) => ({ done: false, detail: errorMessageOf(error) }));
    await waitUntil({ waitsFor, deadlineMs: WAIT_MS, signal, sink, clock, todo, poll: retried });
  };

export const pauseOf =
  (clock: MemberContext['dependencies']['clock'], signal: AbortSignal): Pause =>
  (seconds = 1) =>
    clock.sleep(1000 * seconds, signal);

type Admin = KafkaAdmin & { readonly users: UserAdmin; readonly transactions: TransactionAdmin; readonly writeBlock: WriteBlockAdmin };

function adminOf({ resolved, live, dependencies }: MemberContext, deadlineMs = REQUEST_MS): Admin {
  const admin = dependencies.createAdmin(resolved, live, deadlineMs);
  const { users, transactions, writeBlock } = admin;
  if (users === null || transactions === null || writeBlock === undefined) throw new Error('a mirror needs Kafka 4');
  return { ...admin, users, transactions, writeBlock };
}

type ChecksumReader = Pick<PairMember, 'fetch' | 'takeoverDigest' | 'positionChecksum'>;
type Reader = ChecksumReader & Pick<PairMember, 'offsets' | 'offsetForTime' | 'logBytes' | 'openTransactions' | 'groups'>;

async function leaderHostOf({ topic, partition }: PartitionId, admin: Admin, { resolved }: MemberContext): Promise<string | null> {
  const metadata = await admin.metadata().catch(() => null);
  const leader = metadata?.topics.find(({ name }) => name === topic)?.partitions.find((one) => one.partition === partition)?.leader;
  return instancesOf(resolved, KAFKA_COMPONENT).find(({ id }) => id === leader)?.host.name ?? null;
}

function checksumsOf(fetch: Admin['fetch']): ChecksumReader {
  return {
    async fetch(partition, from, maxBytes) {
      const { records, next } = await fetch(partition, from, maxBytes);
      return { next, records: records.map(digestOf) };
    },
    takeoverDigest: async (partition, offset) => takeoverDigestOf((await fetch(partition, offset, 1)).records[0]),
    async positionChecksum(partition, offset) {
      const [record] = (await fetch(partition, offset, 1)).records;
      return record?.offset === offset ? positionChecksumOf(record) : null;
    },
  };
}

function readerOf(name: string, admin: Admin, context: MemberContext): Reader {
  const { file } = context.resolved.cluster;
  const todo = [`Run "fams-ops verify -i ${file}" to find the cause, then run the same command again.`];
  const faultOf = (partition: PartitionId, problem: string): PartitionFault => ({ ...partition, file, reason: `${name}: ${problem}` });
  const failure = (faults: readonly PartitionFault[]): AppError =>
    new AppError('WIRE_FAILED', faults[0]?.reason ?? name, { todo, cause: new PartitionFaults(faults) });
  const valueOf = <T>(
    partition: PartitionId,
    results: ReadonlyMap<string, ReadResult<T>>,
    all: readonly PartitionId[] = [partition],
  ): T => {
    const own = results.get(partitionName(partition));
    if (own?.ok === true) return own.value;
    const faults = all.flatMap((one) => {
      const read = results.get(partitionName(one));
      return read?.ok === true ? [] : [faultOf(one, `could not read the offsets of ${partitionName(one)}: ${read?.reason ?? 'no result'}`)];
    });
    throw failure(faults);
  };
  const valuesOf = <T>(partitions: readonly PartitionId[], results: ReadonlyMap<string, ReadResult<T>>): ReadonlyMap<string, T> =>
    new Map(partitions.map((one) => [partitionName(one), valueOf(one, results, partitions)]));
  const fetch: Admin['fetch'] = async (partition, from, maxBytes) => {
    const fetched = await admin.fetch(partition, from, maxBytes);
    const [damaged] = fetched.unreadable;
    if (damaged === undefined) return fetched;
    const fault = faultOf(partition, `offset ${damaged.offset} of ${partitionName(partition)} is unreadable: ${damaged.reason}`);
    // A batch that has a valid checksum and cannot be decoded is the same on every replica.
    if (damaged.hasInvalidCrc !== true) throw failure([fault]);
    throw failure([{ ...fault, corrupt: { host: await leaderHostOf(partition, admin, context) } }]);
  };
  return {
    async offsets(partitions, at) {
      if (partitions.length === 0) return new Map();
      const read = {
        first: () => admin.listOffsets(partitions, 'first'),
        stable: () => admin.transactions.stableOffsets(partitions),
        end: () => admin.writeBlock.logEndOffsets(partitions),
      };
      return valuesOf(partitions, await read[at]());
    },
    offsetForTime: async (partition, time) => valueOf(partition, await admin.offsetsForTime([partition], time)).earliest,
    ...checksumsOf(fetch),
    logBytes: async (partitions) => valuesOf(partitions, await admin.writeBlock.logBytes(partitions)),
    openTransactions: async (partitions) => (await admin.transactions.open(partitions)).open,
    async groups() {
      const { groups, missing } = await admin.groups();
      const failed = groups.flatMap((group) => group.partitions.flatMap(({ reason }) => (reason === '' ? [] : `${group.name}: ${reason}`)));
      const [problem] = [...missing, ...failed];
      if (problem !== undefined) throw new AppError('WIRE_FAILED', `${name}: could not read all groups: ${problem}`, { todo });
      return groups.map((group) => withApplicationsAsMembers(group, context.facts));
    },
  };
}

/** A structured query commits to the group of its application without joining it. */
export function withApplicationsAsMembers(group: GroupWithOffsets, facts: FactsByHost): GroupWithOffsets {
  const id = applicationComponentOf(group.name);
  const running = [...facts].flatMap(([host, { services }]) => (isServiceActive(services[id]) ? [{ id, host, topics: null }] : []));
  return running.length === 0 ? group : { ...group, members: [...(group.members ?? []), ...running] };
}

export function createPairMember(name: string, context: MemberContext): PairMember {
  const { resolved, live } = context;
  const admin = adminOf(context);
  const connect = createConnectAdmin(resolved, live);
  const clockOffsetMs = medianHostTime(context.facts) - Date.now();
  return {
    ...hostStateOf(name, context, admin.users, connect),
    ...readerOf(name, admin, context),
    name,
    cluster: resolved.cluster,
    clusterId: resolved.trust?.clusterId ?? '',
    brokerHosts: [...context.facts].flatMap(([host, { services }]) =>
      services[KAFKA_COMPONENT] !== undefined && isServiceActive(services[KAFKA_COMPONENT]) ? [host] : [],
    ),
    connect,
    now: () => Date.now() + clockOffsetMs,
    observe: (isSelected) => observe(isSelected, admin, connect, context),
    acls: () => admin.users.listAcls(),
    async rejectedPasswords() {
      const states = await compareSuppliedPasswords(resolved, (deadlineMs) => adminOf(context, deadlineMs).users, context.options.env);
      return [...states].flatMap(([user, { kind }]) => (kind === 'differs' ? [user] : []));
    },
    changeAcls: (create, remove) => changeAcls(name, create, remove, admin, context),
    changeTopics: (...changes) => changeTopics(name, changes, admin, context),
    respondingBrokers: (listener) => respondingBrokers(listener, context),
    async commit(group, offsets) {
      const error = (await admin.commitOffsets({ members: [], partitions: [], ...group }, offsets)).find((one) => one !== null);
      if (error !== undefined) throw error;
    },
  };
}

/** Needs a majority of the hosts only to save a record, so that a cluster that needs no block can start without one. */
export function createStoppedMember(name: string, context: MemberContext): StoppedMember {
  const { resolved, facts, live } = context;
  return {
    name,
    cluster: resolved.cluster,
    clusterId: resolved.trust?.clusterId ?? '',
    declaredAcls: declaredAclsOf(context),
    record: () => resolved.mirror?.record ?? null,
    save: (record) => recordStore(name, context).save(record),
    acls: () => adminOf(context).writeBlock.viaControllers.listAcls(),
    createAcls: (acls) => adminOf(context).writeBlock.viaControllers.createAcls(acls),
    async topicsOnDisk() {
      const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => facts.has(instance.host.name));
      // A failed disk must not keep the other brokers from starting.
      const reads = await Promise.allSettled(brokers.map((broker) => readBrokerFiles(broker, live)));
      live.signal.throwIfAborted();
      return reads.flatMap((read) => (read.status === 'fulfilled' ? read.value.replicas.map(({ topic }) => topic) : []));
    },
  };
}

type AclChange = Parameters<PairMember['changeAcls']>;

async function changeAcls(
  name: string,
  create: AclChange[0],
  remove: AclChange[1],
  { users, writeBlock }: Admin,
  context: MemberContext,
): Promise<void> {
  if (create.length + remove.length === 0) return;
  if (create.length > 0) await users.createAcls(create);
  if (remove.length > 0) await writeBlock.deleteAcls(remove);
  await waitOf(context)(`every broker of ${name} to apply the ACLs`, async () => {
    const all = [...(await writeBlock.aclsByBroker())];
    const late = all.filter(([, acls]) => aclsWithout(create, acls).length > 0 || aclsWithout(remove, acls).length < remove.length);
    return {
      done: late.length === 0,
      detail: late.length === 0 ? 'confirmed' : `pending on broker ${formatList(late.map(([id]) => String(id)))}`,
    };
  });
}

async function changeTopics(
  name: string,
  [remove, create, alter]: Parameters<PairMember['changeTopics']>,
  admin: Admin,
  context: MemberContext,
): Promise<void> {
  const wait = waitOf(context);
  const throwFirst = (verb: string, names: readonly string[], errors: readonly (Error | null)[]): void => {
    const i = errors.findIndex((error) => error !== null);
    if (i >= 0)
      throw new AppError('TOPIC_FAILED', `Could not ${verb} topic ${names[i] ?? ''} on ${name}: ${errorMessageOf(errors[i])}`, {
        todo: ['Run "fams-ops verify", fix what it reports, then run the same command again.'],
      });
  };
  const before = await admin.metadata();
  const exists = (topic: string, { topics } = before): boolean => topics.some((one) => one.name === topic);
  const [deleted, created] = [
    remove.filter((topic) => exists(topic)),
    create.filter((topic) => remove.includes(topic.name) || !exists(topic.name)),
  ];
  if (deleted.length > 0) {
    throwFirst('delete', deleted, await admin.deleteTopics(deleted));
    await wait(`${name} to delete ${formatList(deleted)}`, async () => {
      const now = await admin.metadata();
      return { done: !deleted.some((topic) => exists(topic, now)), detail: 'requested' };
    });
  }
  const wanted = [...created, ...alter.map((one) => ({ name: one.name, partitions: one.change.partitions ?? 1 }))];
  if (created.length > 0)
    throwFirst(
      'create',
      created.map((one) => one.name),
      await admin.createTopics(created, before),
    );
  if (alter.length > 0)
    throwFirst(
      'alter',
      alter.map((one) => one.name),
      await admin.alterTopics(alter, before),
    );
  if (wanted.length === 0) return;
  await wait(`the topics on ${name} to have leaders`, async () => {
    await admin.metadata();
    const ends = await admin.listOffsets(
      wanted.flatMap(({ name: topic, partitions }) => Array.from({ length: partitions }, (_, partition) => ({ topic, partition }))),
      'end',
    );
    const pending = [...ends].filter(([, read]) => !read.ok).map(([partition]) => partition);
    return { done: pending.length === 0, left: pending.length, detail: formatList(pending) || 'ready' };
  });
}
