// A real cluster as one side of a mirror.
import { hash } from 'node:crypto';
import { waitUntil } from '../../apply/wait.js';
import { requiredAclsOf } from '../../cluster/acls.js';
import { KAFKA_COMPONENT } from '../../cluster/brokers.js';
import { componentUsers } from '../../cluster/component-users.js';
import { hasPassword } from '../../cluster/credentials.js';
import { instanceEndpoint, instancesOf } from '../../cluster/instances.js';
import { withTopicDefaults } from '../../cluster/topic-settings.js';
import { isPartitionOffline, isUnderReplicated } from '../../cluster/topics.js';
import { namedAclOf, superUsersOf } from '../../cluster/unmanaged-access.js';
import {
  aclsWithout,
  CONNECT,
  MIRROR_TOPICS,
  OFFSET_SYNCS_TOPIC,
  parseOffsetSync,
  type MirrorSide,
  type OffsetSync,
  type SideState,
  type Wait,
} from '../../connect/index.js';
import { AppError } from '../../errors/app-error.js';
import { formatList } from '../../errors/format.js';
import { errorMessageOf } from '../../errors/reason.js';
import { bootstrapInfoOf, clientCaCertificates } from '../../kafka/index.js';
import type { KafkaAdmin, UserAdmin, WriteBlockAdmin } from '../../model/kafka-admin.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { ReadResult } from '../../model/read-result.js';
import type { TransactionAdmin } from '../../model/transactions.js';
import { readBrokerConfigs } from '../topics/broker-configs.js';
import { hostStateOf, type SideContext } from './host-state.js';

/** A fetch of several megabytes over a slow link takes longer than an admin request. */
const REQUEST_MS = 30_000;
/** Longer than the default transaction timeout, and than a rebalance of the workers. */
const WAIT_MS = 150_000;
const FETCH_BYTES = { small: 16 << 10, large: 4 << 20 } as const;

/** A poll that fails is repeated, because a leader election or a rebalance passes. */
export const waitOf =
  ({
    options: { signal, sink },
    dependencies: { clock },
  }: Pick<SideContext, 'options'> & { readonly dependencies: Pick<SideContext['dependencies'], 'clock'> }): Wait =>
  async (waitsFor, poll) => {
    const todo = ['Run "fams-ops verify" on both clusters to find the cause, then run the same command again.'];
    const retried = () => poll().catch((error: unknown) => ({ done: false, detail: errorMessageOf(error) }));
    await waitUntil({ waitsFor, deadlineMs: WAIT_MS, signal, sink, clock, todo, poll: retried });
  };

type Admin = KafkaAdmin & { readonly users: UserAdmin; readonly transactions: TransactionAdmin; readonly writeBlock: WriteBlockAdmin };

function adminOf({ resolved, live, dependencies }: SideContext): Admin {
  const admin = dependencies.createAdmin(resolved, live, REQUEST_MS);
  const { users, transactions, writeBlock } = admin;
  if (users === null || transactions === null || writeBlock === undefined) throw new Error('a mirror needs Kafka 4');
  return { ...admin, users, transactions, writeBlock };
}

export function createMirrorSide(name: string, context: SideContext): MirrorSide {
  const { resolved, live, dependencies } = context;
  const admin = adminOf(context);
  const connect = dependencies.createConnectAdmin(resolved, live);
  const failure = (problem: string): AppError =>
    new AppError('WIRE_FAILED', `${name}: ${problem}`, {
      todo: [`Run "fams-ops verify -i ${resolved.cluster.file}" to find the cause, then run the same command again.`],
    });
  const valueOf = <T>(partition: string, read: ReadResult<T> | undefined): T => {
    if (read?.ok === true) return read.value;
    throw failure(`could not read the offsets of ${partition}: ${read?.reason ?? 'no result'}`);
  };
  return {
    ...hostStateOf(name, context, admin.users, connect),
    name,
    cluster: resolved.cluster,
    clusterId: resolved.trust?.clusterId ?? '',
    connect,
    observe: (isSelected) => observe(isSelected, admin, connect, context),
    acls: () => admin.users.listAcls(),
    changeAcls: (create, remove) => changeAcls(name, create, remove, admin, context),
    changeTopics: (...changes) => changeTopics(name, changes, admin, context),
    async offsets(partitions, at) {
      if (partitions.length === 0) return new Map();
      const read = {
        first: () => admin.listOffsets(partitions, 'first'),
        stable: () => admin.transactions.stableOffsets(partitions),
        end: () => admin.writeBlock.logEndOffsets(partitions),
      };
      const results = await read[at]();
      return new Map(partitions.map(partitionName).map((one) => [one, valueOf(one, results.get(one))]));
    },
    offsetForTime: async (partition, time) =>
      valueOf(partitionName(partition), (await admin.offsetsForTime([partition], time)).get(partitionName(partition))).earliest,
    async fetch(partition, from, size) {
      const { records, unreadable, next } = await admin.fetch(partition, from, FETCH_BYTES[size]);
      const [damaged] = unreadable;
      if (damaged !== undefined) throw failure(`offset ${damaged.offset} of ${partitionName(partition)} is unreadable: ${damaged.reason}`);
      return { next, records: records.map(({ offset, time, key, value }) => ({ offset, time, digest: digestOf(key, value) })) };
    },
    offsetSyncs: () => readOffsetSyncs(admin),
    async groups() {
      const { groups, missing } = await admin.groups();
      const [problem] = [
        ...missing,
        ...groups.flatMap(({ name: group, partitions }) =>
          partitions.flatMap(({ reason }) => (reason === '' ? [] : [`${group}: ${reason}`])),
        ),
      ];
      if (problem !== undefined) throw failure(`could not read all groups: ${problem}`);
      return groups;
    },
    async commit(group, offsets) {
      const error = (await admin.commitOffsets({ members: [], partitions: [], ...group }, offsets)).find((one) => one !== null);
      if (error !== undefined) throw error;
    },
  };
}

async function readOffsetSyncs(admin: Admin): Promise<readonly OffsetSync[]> {
  const partition = { topic: OFFSET_SYNCS_TOPIC, partition: 0 };
  const syncs: OffsetSync[] = [];
  for (let [at, end] = [0, 1]; at < end;) {
    const fetched = await admin.fetch(partition, at, FETCH_BYTES.large);
    for (const { key, value } of fetched.records) syncs.push(...parseOffsetSync(key, value));
    [at, end] = [fetched.next, fetched.next === at ? at : at === 0 ? fetched.end : end];
  }
  return syncs;
}

/** 48 bits, which a number holds exactly. */
function digestOf(key: Buffer | null, value: Buffer | null): number {
  const parts = [Buffer.from(`${key?.length ?? -1} ${value?.length ?? -1} `), key ?? [], value ?? []].flat();
  return hash('sha256', Buffer.concat(parts), 'buffer').readUIntBE(0, 6);
}

async function observe(
  isSelected: (topic: string) => boolean,
  admin: Admin,
  connect: MirrorSide['connect'],
  context: SideContext,
): Promise<SideState> {
  const { resolved, facts } = context;
  const { cluster, trust } = resolved;
  const [brokers, workers] = [instancesOf(resolved, KAFKA_COMPONENT), instancesOf(resolved, CONNECT)];
  const isRunning = (component: string): boolean =>
    [...facts.values()].some(({ services }) =>
      Object.entries(services).some(([name, { state }]) => name === component && state === 'running'),
    );
  if (!isRunning(KAFKA_COMPONENT))
    throw new AppError('NOT_READY', `No broker of ${cluster.name} is running.`, { todo: [`Run "fams-ops start -i ${cluster.file}".`] });
  const [metadata, ids, configs, acls, security, connectors] = await Promise.all([
    admin.metadata(),
    admin.log.ids(),
    readBrokerConfigs(admin, resolved, facts),
    admin.users.listAcls(),
    admin.users.read(),
    isRunning(CONNECT) ? connect.connectors().catch(() => null) : null,
  ]);
  const selected = { ...metadata, topics: metadata.topics.filter(({ name }) => isSelected(name)) };
  const users = [...new Set(security.credentials.map(({ user }) => user))].filter((user) => hasPassword(user, security));
  const isOpen = cluster.access !== 'closed' || trust?.open === true;
  return {
    topics: new Map(
      withTopicDefaults(selected, configs).topics.map(({ name, partitions, config, inherited }) => [
        name,
        { name, id: ids.topics.get(name) ?? '', partitions: partitions.length, config, effective: { ...inherited, ...config } },
      ]),
    ),
    hasMirrorTopics: MIRROR_TOPICS.every((name) => ids.topics.has(name)),
    acls,
    declaredAcls: [...cluster.users, ...componentUsers(resolved)].flatMap(requiredAclsOf).map(namedAclOf),
    passwords: users.map((user) => `User:${user}`),
    bypasses: [
      ...(isOpen ? ['it has a listener without authentication'] : []),
      ...users.filter((user) => superUsersOf(resolved).includes(user)).map((user) => `the super user ${user} has a password`),
    ],
    problems: healthProblems(metadata, selected, context),
    connectors,
    brokers: brokers.length,
    workers: workers.length,
    clientListener: { bootstrapServers: bootstrapInfoOf(cluster).brokers, ca: clientCaCertificates(trust?.authorities ?? '', trust) },
    internalListener: {
      bootstrapServers: brokers.map((broker) => instanceEndpoint(broker, 'internal')).join(','),
      ca: trust?.authorities ?? '',
    },
  };
}

function healthProblems(metadata: ClusterMetadata, selected: ClusterMetadata, { resolved, facts }: SideContext): readonly string[] {
  const down = resolved.cluster.hosts.map(({ name }) => name).filter((name) => !facts.has(name));
  const missing = instancesOf(resolved, KAFKA_COMPONENT).filter(({ id }) => !metadata.brokers.some((broker) => broker.id === id));
  const weak = selected.topics.flatMap(({ name, partitions }) =>
    partitions
      .filter((one) => isPartitionOffline(metadata, one) || (one.target === undefined && isUnderReplicated(one)))
      .map(({ partition }) => partitionName({ topic: name, partition })),
  );
  return [
    ...(down.length === 0 ? [] : [`${formatList(down)} cannot be reached`]),
    ...(missing.length === 0 ? [] : [`no broker is running on ${formatList(missing.map(({ host }) => host.name))}`]),
    ...(weak.length === 0 ? [] : [`replicas of ${formatList(weak)} are offline or out of sync`]),
  ];
}

type AclChange = Parameters<MirrorSide['changeAcls']>;

async function changeAcls(
  name: string,
  create: AclChange[0],
  remove: AclChange[1],
  { users, writeBlock }: Admin,
  context: SideContext,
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
  [remove, create, alter]: Parameters<MirrorSide['changeTopics']>,
  admin: Admin,
  context: SideContext,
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
