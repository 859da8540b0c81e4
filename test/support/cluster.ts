// Builds test clusters without an inventory file: the inventory defaults plus a test's overrides.
import { buildStreamingSettings } from '../../src/inventory/build/streaming.js';
import { instancesOf } from '../../src/model/queries/instances.js';
import { kafkaReleaseOf } from '../../src/kafka/generations.js';
import { componentSpecsFor } from '../../src/registry/specs.js';
import { specs } from './specs.js';
import type { ClientAccessMode, Cluster, ComponentName, ComponentSettings, Host } from '../../src/model/cluster.js';
import type { SoftwareArchiveIdentity, ComponentSpec, Instance, Layout, ResolvedInstances } from '../../src/model/component.js';
import type { JavaFacts } from '../../src/model/facts.js';
import type { ClusterPki, CertificateValidity } from '../../src/model/pki.js';

export const JAVA_8: JavaFacts = { home: '/usr/lib/jvm/java-8', version: '1.8.0_412', major: 8 };
export const JAVA_17: JavaFacts = { home: '/usr/lib/jvm/java-17', version: '17.0.15', major: 17 };
export const JAVA_25: JavaFacts = { home: '/usr/lib/jvm/java-25', version: '25.0.3', major: 25 };

export interface HostOptions {
  readonly address: string;
  readonly home?: string;
  readonly roles?: readonly ComponentName[];
  readonly ids?: Readonly<Partial<Record<ComponentName, number>>>;
  readonly settings?: Readonly<Partial<Record<ComponentName, Partial<ComponentSettings>>>>;
  readonly java?: JavaFacts;
}

export interface ClusterOptions {
  readonly name?: string;
  readonly hosts: readonly (string | HostOptions)[];
  readonly chroot?: string;
  /** Kafka version, such as `4.4.0`; selects the defaults of that release. */
  readonly kafka?: string;
  readonly access?: ClientAccessMode;
  readonly java?: JavaFacts;
  readonly settings?: Readonly<Partial<Record<ComponentName, Partial<ComponentSettings>>>>;
}

export const KAFKA_BUNDLE: SoftwareArchiveIdentity = {
  name: 'kafka',
  version: '0.8.2.1',
  directory: 'kafka_2.10-0.8.2.1',
  digest: '5f'.repeat(32),
};

const SPARK_BUNDLE: SoftwareArchiveIdentity = { name: 'spark', version: '1.3.1', directory: 'spark-1.3.1', digest: '6f'.repeat(32) };
const JOBS_BUNDLE: SoftwareArchiveIdentity = { name: 'jobs', version: '1', directory: 'fams-jobs', digest: '7f'.repeat(32) };

const specsOf = ({ kafka }: Pick<ClusterOptions, 'kafka'>): readonly ComponentSpec[] =>
  kafka === undefined ? specs : componentSpecsFor({ kafka: { version: kafka } });

const CA_CERTIFICATE = '-----BEGIN CERTIFICATE-----\nof tests\n-----END CERTIFICATE-----\n';
const VALIDITY: CertificateValidity = { since: '2026-12-24', until: '2036-12-24' };

/** The PKI of a provisioned Kafka 4 cluster. */
const PKI: ClusterPki = {
  clusterId: 'Zm91bmRlZGJ5dGVzdHM0NA',
  authorities: CA_CERTIFICATE,
  authority: { name: 'fams-ops authority 8f8f8f8f8f8f8f8f', certificates: CA_CERTIFICATE, key: '8f'.repeat(32) },
  certificates: new Map(),
  open: false,
};

/** Ids are assigned by position unless a host specifies one. */
export function resolvedFor(options: ClusterOptions): ResolvedInstances {
  const given = options.hosts.map((host): HostOptions => (typeof host === 'string' ? { address: host } : host));
  const hosts = given.map((one) => hostFor(one, options));
  const cluster: Cluster = {
    name: options.name ?? 'fams',
    file: 'inventory/fams.yaml',
    hosts,
    software: {
      kafka: { version: options.kafka ?? '0.8.2.1', scala: options.kafka === undefined ? '2.10' : '2.13', bundle: 'auto', sha256: null },
      spark: { version: options.kafka === undefined ? '1.3.1' : kafkaReleaseOf(options.kafka).sparkVersion, bundle: 'auto', sha256: null },
    },
    spark: { workerCores: null, workerMemory: '1g', visitors: ['10.0.0.0/8'], programPorts: 7100 },
    clients: null,
    access: options.access ?? 'open',
    users: [],
    streaming: buildStreamingSettings(undefined),
    chroot: options.chroot ?? '',
    topics: [],
    thresholds: {},
    hooks: { beforeHost: [], afterHost: [] },
  };
  const instances = specsOf(options).flatMap((spec) =>
    hosts.flatMap((host, i): readonly Instance[] => {
      const settings = host.settings[spec.name];
      if (settings === undefined) return [];
      const id = host.ids[spec.name] ?? (spec.id?.first ?? 0) + i;
      return [{ component: spec.name, host, settings, id, idSource: 'assumed', java: given[i]?.java ?? options.java ?? JAVA_17 }];
    }),
  );
  const bundle =
    options.kafka === undefined ? KAFKA_BUNDLE : { ...KAFKA_BUNDLE, version: options.kafka, directory: `kafka_2.13-${options.kafka}` };
  const certificates = new Map(
    hosts.map(({ name }) => [name, { node: VALIDITY, 'fams-ops': VALIDITY, producer: VALIDITY, calculator: VALIDITY }]),
  );
  const trust = options.kafka === undefined ? null : { ...PKI, certificates };
  const { version } = cluster.software.spark;
  const spark = { ...SPARK_BUNDLE, version, directory: `spark-${version}` };
  return { cluster, instances, bundles: { kafka: bundle, spark, jobs: JOBS_BUNDLE }, secret: '5ec2e7', trust };
}

export function layoutOf(resolved: ResolvedInstances, component: ComponentName, address: string): Layout {
  const instance = instancesOf(resolved, component).find((one) => one.host.address === address);
  if (instance === undefined) throw new Error(`no ${component} on ${address}`);
  const spec = componentSpecsFor(resolved.cluster.software).find(({ name }) => name === component);
  if (spec === undefined) throw new Error(`unknown component ${component}`);
  return spec.layout(instance, resolved);
}

function hostFor(one: HostOptions, options: ClusterOptions): Host {
  const own = specsOf(options);
  const storage = own.filter(({ tier, placement }) => tier === 'storage' && placement !== 'explicit').map(({ name }) => name);
  const { address, home = '/home/fams', roles = storage, ids = {} } = one;
  const settings = (spec: ComponentSpec): ComponentSettings => {
    const { heap, ports, dirs, config } = spec.section;
    const absolute = Object.fromEntries(Object.entries(dirs).map(([key, dir]) => [key, [dir.replace('<home>', home)]]));
    const layers = [options.settings?.[spec.name] ?? {}, one.settings?.[spec.name] ?? {}];
    return layers.reduce<ComponentSettings>(
      (below, above) => ({
        heap: above.heap ?? below.heap,
        ports: { ...below.ports, ...above.ports },
        dirs: { ...below.dirs, ...above.dirs },
        config: { ...below.config, ...above.config },
      }),
      { heap, ports, dirs: absolute, config },
    );
  };
  return {
    name: one.address,
    address,
    connection: 'ssh',
    ssh: {
      host: address,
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
    home,
    java: { home: null },
    roles,
    ...(one.roles === undefined && { byDefault: true }),
    ids,
    settings: Object.fromEntries(own.filter((spec) => roles.includes(spec.name)).map((spec) => [spec.name, settings(spec)])),
  };
}
