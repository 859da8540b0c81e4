// A healthy cluster as in-memory values: its inventory, resolved form and evidence. Tests break parts of it.
import { buildStreamingSettings } from '../../src/inventory/build/streaming.js';
import { createHash } from 'node:crypto';
import { instancesOf } from '../../src/model/queries/instances.js';
import { specs } from './specs.js';
import type { Check, CheckReport } from '../../src/model/check.js';
import type { ReadResult } from '../../src/model/read-result.js';
import type { Cluster, ComponentSettings, Host, Topic } from '../../src/model/cluster.js';
import type { ComponentSpec } from '../../src/model/component.js';
import type { DirFacts, HostFacts } from '../../src/model/facts.js';
import type { BrokerMetadata, ZooKeeperStatus, PartitionState, ClusterMetadata } from '../../src/model/observed.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import { resolveClusterOffline } from '../../src/plan/resolve/resolve.js';
import { judge, read, type Answers } from './evidence-answers.js';
import { dials, group, probe, roundTrip } from './evidence-parts.js';
import { service } from './service-facts.js';

export {
  asEvidence,
  CLUSTER_SOURCES,
  HOST_SOURCES,
  judge,
  read,
  SOURCES,
  failedRead,
  withCluster,
  withHost,
  withoutHost,
  type Answers,
  type HostSourceName,
} from './evidence-answers.js';

export interface ClusterShape {
  readonly hosts?: number;
  readonly topics?: readonly Topic[];
  readonly thresholds?: Cluster['thresholds'];
  /** Entries of server.properties. */
  readonly brokerConfig?: Readonly<Record<string, string>>;
  readonly chroot?: string;
  /** Port overrides for a component on a host. */
  readonly ports?: (component: string, index: number) => Readonly<Record<string, number>>;
  readonly home?: (index: number) => string;
  readonly address?: (index: number) => string;
  readonly javaHome?: string;
  readonly connection?: Host['connection'];
}

/** Topics with three or more replicas get min.insync.replicas=2 by default, as in the product. */
export const topic = (
  name: string,
  partitions = 3,
  replicationFactor = 3,
  config: Record<string, string> = replicationFactor >= 3 ? { 'min.insync.replicas': '2' } : {},
): Topic => ({ name, partitions, replicationFactor, config, internal: false });

const storage = specs.filter(({ tier }) => tier === 'storage');

/** Hosts n1, n2, ..., each with ZooKeeper and Kafka. */
export function resolvedCluster(shape: ClusterShape = {}): ResolvedCluster {
  const { hosts = 3, topics = [topic('t')], thresholds = {}, chroot = '' } = shape;
  const cluster: Cluster = {
    name: 'fams',
    file: 'inventory/fams.yaml',
    hosts: Array.from({ length: hosts }, (_, index) => host(index, shape)),
    software: {
      kafka: { version: '0.8.2.1', scala: '2.10', bundle: 'auto', sha256: null },
      spark: { version: '1.3.1', bundle: 'auto', sha256: null },
    },
    spark: { workerCores: null, workerMemory: '1g', visitors: ['10.0.0.0/8'], programPorts: 7100 },
    clients: null,
    access: 'open',
    users: [],
    streaming: buildStreamingSettings(undefined),
    chroot,
    topics,
    thresholds,
    hooks: { beforeHost: [], afterHost: [] },
  };
  const bundle = { name: 'kafka', version: '0.8.2.1', directory: 'kafka_2.10-0.8.2.1', digest: 'd1' };
  return resolveClusterOffline(cluster, { kafka: bundle });
}

function host(index: number, { brokerConfig = {}, ports, home, address, javaHome, connection = 'ssh' }: ClusterShape): Host {
  const name = `n${index + 1}`;
  const path = home?.(index) ?? '/home/fams';
  const settingsOf = ({ name: component, section }: ComponentSpec): ComponentSettings => ({
    heap: section.heap,
    ports: { ...section.ports, ...ports?.(component, index) },
    dirs: Object.fromEntries(Object.entries(section.dirs).map(([key, dir]) => [key, [dir.replace('<home>', path)]])),
    config: { ...section.config, ...(component === 'kafka' ? brokerConfig : {}) },
  });
  return {
    name,
    address: address?.(index) ?? `10.0.0.${index + 1}`,
    connection,
    ssh: {
      host: name,
      port: 22,
      user: 'fams',
      identityFile: null,
      passwordEnv: null,
      passphraseEnv: null,
      knownHosts: 'strict',
      knownHostsFile: '~/.ssh/known_hosts',
      jump: null,
      given: [],
    },
    home: path,
    java: { home: javaHome ?? null },
    roles: storage.map((spec) => spec.name),
    ids: {},
    settings: Object.fromEntries(storage.map((spec) => [spec.name, settingsOf(spec)])),
  };
}

const PIDS: Readonly<Record<string, number>> = { zookeeper: 100, kafka: 200 };

/** Facts of a host that matches the inventory. */
export function hostFacts(resolved: ResolvedCluster, name: string): HostFacts {
  const placed = resolved.placed.filter(({ instance }) => instance.host.name === name);
  const layouts = placed.map(({ layout }) => layout);
  const disk = { mount: '/', sizeKb: 100_000_000, freeKb: 50_000_000, inodes: 1000, freeInodes: 900 };
  const dir = (identity: string | null): DirFacts => ({
    kind: 'dir',
    mode: 0o755,
    owner: 'fams',
    writable: true,
    entries: [],
    identity,
    disk,
  });
  const now = Date.parse('2026-01-02T00:00:00Z');
  return {
    host: name,
    user: 'fams',
    uid: 1000,
    hostname: name,
    system: 'Linux 6.1.0 x86_64',
    bootId: 'b',
    clockMs: now,
    clockErrorMs: 20,
    operatorClockMs: now,
    cpus: 2,
    memory: { totalKb: 8_000_000, availableKb: 4_000_000, swapTotalKb: 0, swapFreeKb: 0 },
    java: { home: '/usr', version: '17.0.1', major: 17 },
    missingTools: [],
    homeWritable: true,
    boot: { way: 'cron', lingers: false, mayLinger: false },
    listeners: placed.flatMap(({ instance, layout }) =>
      layout.ports.map(({ address, port }) => ({
        address,
        port,
        uid: 1000,
        user: 'fams',
        pid: PIDS[instance.component] ?? 100,
        command: 'java',
      })),
    ),
    secrets: Object.fromEntries(
      layouts.flatMap(({ secret }) =>
        secret === undefined ? [] : [[secret.path, { kind: 'there', mode: 0o600, owner: 'fams', sha256: secret.sha256 }]],
      ),
    ),
    files: Object.fromEntries(
      layouts
        .flatMap((layout) => layout.files)
        .map(({ path, text, mode }) => [
          path,
          { kind: 'file', sha256: createHash('sha256').update(text).digest('hex'), mode, size: text.length, text },
        ]),
    ),
    dirs: Object.fromEntries(layouts.flatMap((layout) => layout.dataDirs).map(({ path, record }) => [path, dir(JSON.stringify(record))])),
    bundles: Object.fromEntries(
      layouts.flatMap((layout) => layout.bundles).map((use) => [use.dir, { kind: 'ours', digest: use.bundle.digest, intact: true }]),
    ),
    services: Object.fromEntries(
      placed.map(({ instance, layout }) => [
        instance.component,
        service({ pid: PIDS[instance.component] ?? 100, fingerprint: layout.service.fingerprint }),
      ]),
    ),
    names: {},
    occupancy: {},
    links: {},
    installations: [],
    resolver: true,
  };
}

export function member(resolved: ResolvedCluster, name: string, change: Partial<ZooKeeperStatus> = {}): ZooKeeperStatus {
  const members = instancesOf(resolved, 'zookeeper');
  const id = members.find(({ host: { name: own } }) => own === name)?.id ?? 0;
  const mode = members.length === 1 ? 'standalone' : name === 'n1' ? 'leader' : 'follower';
  return {
    ruok: true,
    mode,
    version: '3.4.6-1569965, built on 02/20/2014 09:09 GMT',
    zxid: '0x100000037',
    mntr: {
      zk_server_state: mode,
      zk_outstanding_requests: '0',
      zk_avg_latency: '0',
      zk_max_latency: '12',
      ...(mode === 'leader' ? { zk_synced_followers: String(members.length - 1) } : {}),
    },
    conf: { serverId: String(members.length === 1 ? 0 : id) },
    writable: true,
    sentence: null,
    refused: [],
    ...change,
  };
}

/** A ZooKeeper server that listens but has no quorum. */
export const notServing: Partial<ZooKeeperStatus> = {
  mode: null,
  mntr: {},
  conf: {},
  version: null,
  zxid: null,
  writable: null,
  sentence: 'This ZooKeeper instance is not currently serving requests',
};

/** Every topic of the inventory with all replicas in sync and leaders assigned round-robin. */
export function metadata(resolved: ResolvedCluster, change: Partial<ClusterMetadata> = {}): ClusterMetadata {
  const brokers = instancesOf(resolved, 'kafka').map(({ id, host: { address }, settings }) => ({
    id,
    host: address,
    port: settings.ports['broker'] ?? 0,
  }));
  const ids = brokers.map(({ id }) => id);
  const partition = (number: number, factor: number): PartitionState => {
    const replicas = ids.slice(0, factor).map((_, i) => ids[(number + i) % ids.length] ?? 0);
    return { partition: number, leader: replicas[0] ?? -1, replicas, isr: replicas };
  };
  return {
    brokers,
    controller: ids[0] ?? null,
    controllerEpoch: 1,
    topics: resolved.cluster.topics.map(({ name, partitions, replicationFactor, config }) => ({
      name,
      partitions: Array.from({ length: partitions }, (_, number) => partition(number, replicationFactor)),
      config,
    })),
    deleting: [],
    reassigning: [],
    electing: [],
    ...change,
  };
}

/** Changes one partition of the first topic. */
export function withPartition(from: ClusterMetadata, number: number, change: Partial<PartitionState>): ClusterMetadata {
  const [first, ...rest] = from.topics;
  if (first === undefined) throw new Error('no topic');
  const partitions = first.partitions.map((one) => (one.partition === number ? { ...one, ...change } : one));
  return { ...from, topics: [{ ...first, partitions }, ...rest] };
}

export const metadataOf = ({ brokers, topics }: ClusterMetadata): BrokerMetadata => ({
  brokers,
  topics: topics.map(({ name, partitions }) => ({ name, error: 0, partitions: partitions.map((one) => ({ ...one, error: 0 })) })),
});

/** Evidence in which every source was read and nothing is wrong. */
export function healthy(resolved: ResolvedCluster): Answers {
  const names = resolved.cluster.hosts.map(({ name }) => name);
  const each = <T>(of: (name: string) => T): ReadonlyMap<string, ReadResult<T>> => new Map(names.map((name) => [name, read(of(name))]));
  const clusterMetadata = metadata(resolved);
  return {
    reach: each(() => ({ ms: 20 })),
    facts: each((name) => hostFacts(resolved, name)),
    member: each((name) => member(resolved, name)),
    brokerAnswers: each(() => metadataOf(clusterMetadata)),
    reachability: each((name) => dials(resolved, name)),
    writes: each(() => ({ ms: 8 })),
    logCleaner: each(() => ({ state: 'alive' as const, partition: null, reason: '' })),
    master: new Map(),
    metadata: read(clusterMetadata),
    later: read(clusterMetadata),
    probe: read(probe(resolved)),
    operatorReach: read(clusterMetadata.brokers.map((broker) => ({ ...broker, failure: null }))),
    groups: read({ groups: [group(clusterMetadata)], missing: [], now: 0 }),
    transactions: read({ open: [], unread: [] }),
    console: read(roundTrip),
  };
}

/** Runs one check through the check engine. */
export const reportsOf = (check: Check, evidence: Answers, resolved: ResolvedCluster): readonly CheckReport[] =>
  judge([check], { evidence, ms: {} }, resolved);

/** Formats reports as `crit n2/kafka`, for short assertions. */
export const brief = (reports: readonly CheckReport[]): readonly string[] => reports.map(({ status, target }) => `${status} ${target}`);
