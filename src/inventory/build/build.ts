// Applies defaults to an inventory (host, then section, then built-in default). Never fails: the rules reject invalid values later.
import { kafkaGenerationOf, kafkaReleaseOf } from '../../kafka/index.js';
import type {
  ArchiveSource,
  JavaSetting,
  Cluster,
  ComponentName,
  ComponentSettings,
  Host,
  RollingRestartHooks,
  SoftwareVersions,
  SshAccess,
  TlsFiles,
} from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import { parseBytes } from '../../util/units.js';
import { parseSha256, parseSha512 } from '../schema/fields.js';
import { INVENTORY_DEFAULTS } from './defaults.js';
import { expandTilde, isArchivePath, resolveLocalPath } from './local-path.js';
import { assignRoles } from './roles.js';
import { buildStreamingSettings } from './streaming.js';
import { buildTopicList } from './topics.js';
import {
  sectionDirSetting,
  declaredNodeIdOf,
  kafkaSectionOf,
  normalizeHostEntry,
  inventorySectionOf,
  sparkSectionOf,
} from '../text/accessors.js';
import type { HostEntryObject, Inventory, InventorySection } from '../schema/schema.js';
import type { InventorySource } from '../include/source.js';
import { buildServices } from './services.js';
import { buildUsers } from './users.js';
import { FEATURES, needsSparkCluster } from '../../registry/inventory.js';
import { formatConfigValues, withPlainNumbers } from '../text/config-values.js';
import { parseAdvertise } from '../schema/client-listener.js';

export interface ClusterModelOptions {
  /** Home directory of the local user, used to expand `~`. */
  readonly home: string;
  readonly specs: readonly ComponentSpec[];
}

interface BuildContext extends ClusterModelOptions {
  readonly inventory: Inventory;
  readonly source: InventorySource;
  readonly file: string;
}

export function clusterFromInventory(inventory: Inventory, source: InventorySource, file: string, options: ClusterModelOptions): Cluster {
  const context = { ...options, inventory, source, file };
  const withoutJobs = needsSparkCluster(inventory) ? 'spark' : 'storage';
  const roles = assignRoles(inventory.hosts, options.specs, inventory.streaming === false ? withoutJobs : 'all');
  const hosts = inventory.hosts.map((entry, i) => buildHost(normalizeHostEntry(entry), i, roles[i] ?? [], context));
  const streaming = buildStreamingSettings(typeof inventory.streaming === 'boolean' ? undefined : inventory.streaming);
  const software = buildSoftware(inventory, file, options.home);
  const generation = kafkaGenerationOf(software.kafka.version);
  const spark = sparkSectionOf(inventory);
  const { metrics = false } = inventory;
  const { diskReserve = 'auto', durability } = kafkaSectionOf(inventory);
  const resolvePath = (path: string): string => resolveLocalPath(path, file, options.home);
  const cluster = {
    name: inventory.cluster,
    file,
    ...(source.files.included.length > 0 && { includes: source.files.selection }),
    ...(inventory.envFile !== undefined && { envFile: { path: resolvePath(inventory.envFile), variables: null } }),
    hosts,
    clients: inventory.clients ?? null,
    software,
    access: inventory.access ?? (generation.supports.acls ? 'closed' : 'open'),
    users: buildUsers(inventory, resolvePath),
    ...(inventory.tls?.clientCa !== undefined && { clientCa: resolvePath(inventory.tls.clientCa) }),
    ...buildServices(inventory, resolvePath),
    ...(metrics !== false && { metrics: metrics === true ? {} : metrics }),
    chroot: kafkaSectionOf(inventory).chroot ?? INVENTORY_DEFAULTS.kafka.chroot,
    ...(diskReserve !== 'auto' && { diskReserveBytes: diskReserve === 'off' ? 0 : parseBytes(diskReserve) }),
    ...(durability === 'replicate' && { durability }),
    spark: {
      workerCores: spark.workerCores ?? null,
      workerMemory: spark.workerMemory ?? INVENTORY_DEFAULTS.spark.workerMemory,
      programPorts: spark.programPorts ?? INVENTORY_DEFAULTS.spark.programPorts,
      visitors: spark.ui?.allow ?? INVENTORY_DEFAULTS.spark.allow,
      ...(spark.ui?.allow !== undefined && { visitorsSeeAll: true }),
    },
    ...FEATURES.reduce<Partial<Cluster>>(
      (all, { settingsOf }) => ({ ...all, ...settingsOf?.(inventory, { source, hosts, resolvePath }) }),
      {},
    ),
    streaming,
    thresholds: inventory.verify ?? {},
    hooks: buildHooks(context),
  };
  return { ...cluster, topics: buildTopicList(context, cluster, generation) };
}

function buildHooks({ inventory: { hooks }, source, file }: BuildContext): RollingRestartHooks {
  const included = (['beforeHost', 'afterHost'] as const)
    .map((name) => [name, source.locate(['hooks', name]).file] as const)
    .filter(([name, own]) => hooks?.[name] !== undefined && own !== file);
  return {
    beforeHost: hooks?.beforeHost ?? [],
    afterHost: hooks?.afterHost ?? [],
    ...(included.length > 0 && { declaredIn: Object.fromEntries(included) }),
  };
}

function buildHost(host: HostEntryObject, i: number, roles: readonly ComponentName[], context: BuildContext): Host {
  const { inventory, specs } = context;
  const connection = host.connection ?? inventory.connection ?? INVENTORY_DEFAULTS.connection;
  const ssh = buildSsh(host, context);
  const operatorHome = connection === 'local' ? context.home : null;
  const fallback = operatorHome ?? `/home/${ssh.runAs ?? ssh.user}`;
  const home = resolveHostPath(host.paths?.home ?? inventory.paths?.home ?? fallback, operatorHome);
  const hostSpecs = specs.filter((spec) => roles.includes(spec.name));
  const settings = Object.fromEntries(hostSpecs.map((spec) => [spec.name, buildSettings(spec, host, i, { home, operatorHome }, context)]));
  return {
    name: host.name ?? host.address,
    address: host.address,
    connection,
    ssh,
    home,
    java: buildJava(host, operatorHome, context),
    roles,
    ...(host.roles === undefined && { byDefault: true }),
    ids: Object.fromEntries(
      hostSpecs.flatMap((spec) => {
        const id = declaredNodeIdOf(host, spec);
        return id === undefined ? [] : [[spec.name, id]];
      }),
    ),
    settings,
    ...buildHostNetwork(host, settings['kafka'], inventory, (path) => resolveLocalPath(path, context.file, context.home)),
  };
}

/** A checksum belongs to its archive, so a host that selects its own Java inherits nothing. */
function buildJava(host: HostEntryObject, operatorHome: string | null, { inventory, file, home }: BuildContext): JavaSetting {
  const java = (host.java?.home !== undefined || host.java?.bundle !== undefined ? host.java : inventory.java) ?? {};
  if (typeof java.bundle === 'string') return { home: null, bundle: buildArchiveSource(java, file, home) };
  return { home: typeof java.home === 'string' ? resolveHostPath(java.home, operatorHome) : null };
}

const OVERRIDING_SSH_KEYS = ['host', 'port', 'user', 'identityFile', 'jump', 'knownHosts', 'knownHostsFile'] as const;

function buildSsh(host: HostEntryObject, { inventory, home }: BuildContext): SshAccess {
  const explicit = { ...omitUndefined(inventory.ssh), ...omitUndefined(host.ssh) };
  const { runAs, ...all } = { ...INVENTORY_DEFAULTS.ssh, host: host.address, ...explicit };
  return {
    ...all,
    ...(typeof runAs === 'string' && { runAs }),
    host: all.host.replace(/^\[(.*)\]$/, '$1'),
    identityFile: all.identityFile === null ? null : expandTilde(all.identityFile, home),
    knownHostsFile: expandTilde(all.knownHostsFile, home),
    given: OVERRIDING_SSH_KEYS.filter((key) => (explicit[key] ?? null) !== null),
  };
}

interface HomeDirs {
  readonly home: string;
  /** Home directory of the local user; null unless the host has `connection: local`. */
  readonly operatorHome: string | null;
}

function buildSettings(spec: ComponentSpec, host: HostEntryObject, i: number, homes: HomeDirs, context: BuildContext): ComponentSettings {
  const { inventory, source } = context;
  const defaults = spec.section;
  const shared = inventorySectionOf(inventory, defaults.key);
  const hostSection = inventorySectionOf(host, defaults.key);
  const texts = {
    ...defaults.config,
    ...formatConfigValues(shared?.config, [defaults.key, 'config'], source),
    ...formatConfigValues(hostSection?.config, ['hosts', i, defaults.key, 'config'], source),
  };
  const dir = (key: string, fallback: string): readonly string[] => {
    const inConfig = defaults.configDirs.includes(key);
    const text = (inConfig ? texts[key] : (sectionDirSetting(hostSection, key) ?? sectionDirSetting(shared, key))) ?? fallback;
    return (inConfig ? splitDirs(text) : [text]).map((path) =>
      resolveHostPath(path.replace(/^<home>/, homes.home === '/' ? '' : homes.home), homes.operatorHome),
    );
  };
  const jvmOptions = [...(shared?.jvmOptions ?? []), ...(hostSection?.jvmOptions ?? [])];
  return {
    ...(jvmOptions.length > 0 && { jvmOptions }),
    heap: hostSection?.heap ?? shared?.heap ?? defaults.heap,
    ports: mergePorts(defaults.ports, shared, hostSection),
    dirs: Object.fromEntries(Object.entries(defaults.dirs).map(([key, fallback]) => [key, dir(key, fallback)])),
    config: withPlainNumbers(Object.fromEntries(Object.entries(texts).filter(([key]) => !defaults.configDirs.includes(key))), spec.keys),
  };
}

const splitDirs = (text: string): readonly string[] => text.split(',').map((path) => path.trim());

type Ports = Readonly<Record<string, number>>;

function mergePorts(defaults: Ports, ...sections: readonly (InventorySection | undefined)[]): Ports {
  // Components can share an inventory section, so it may contain ports that belong to another component.
  const explicit = Object.assign({}, ...sections.map((section) => omitUndefined(section?.ports))) as Record<string, number>;
  return Object.fromEntries(Object.entries(defaults).map(([name, port]) => [name, explicit[name] ?? port]));
}

function buildSoftware(inventory: Inventory, file: string, home: string): SoftwareVersions {
  const kafka = kafkaSectionOf(inventory);
  const spark = sparkSectionOf(inventory);
  const archive = (section: ArchiveKeys): ArchiveSource => buildArchiveSource(section, file, home);
  const version = kafka.version ?? INVENTORY_DEFAULTS.kafka.version;
  return {
    kafka: { version, scala: kafka.scala ?? kafkaReleaseOf(version).scalaVersions[0] ?? '', ...archive(kafka) },
    spark: { version: spark.version ?? kafkaReleaseOf(version).sparkVersion, ...archive(spark) },
  };
}

type ArchiveKeys = Partial<Record<keyof ArchiveSource, string | null | undefined>>;

const buildArchiveSource = ({ bundle, sha256, sha512 }: ArchiveKeys, file: string, home: string): ArchiveSource => ({
  bundle: resolveBundlePath(bundle ?? 'auto', file, home),
  sha256: typeof sha256 === 'string' ? parseSha256(sha256) : null,
  ...(typeof sha512 === 'string' && { sha512: parseSha512(sha512) ?? '' }),
});

const resolveBundlePath = (bundle: string, file: string, home: string): string =>
  isArchivePath(bundle) ? resolveLocalPath(bundle, file, home) : bundle;

/** `~` cannot be expanded for a remote host, so it is left in place and the rules reject it. */
const resolveHostPath = (path: string, operatorHome: string | null): string =>
  (operatorHome === null ? path : expandTilde(path, operatorHome)).replace(/(?<=.)\/+$/, '');

type Defined<T> = { [K in keyof T]?: Exclude<T[K], undefined> };

/** Drops undefined values, so that spreading the result does not override a default. */
function omitUndefined<T extends object>(value: T | undefined): Defined<T> {
  return Object.fromEntries(Object.entries(value ?? {}).filter(([, entry]) => entry !== undefined)) as Defined<T>;
}

/** Turns the inventory keys `advertise`, `rack` and `tls` into the settings of a host. */
function buildHostNetwork(
  host: HostEntryObject,
  broker: ComponentSettings | undefined,
  inventory: Inventory,
  localPath: (path: string) => string,
): Pick<Host, 'advertise' | 'rack' | 'tls'> {
  const rack = host.rack ?? broker?.config['broker.rack'] ?? '';
  const tlsSetting = (key: keyof TlsFiles): string | undefined => host.tls?.[key] ?? inventory.tls?.[key];
  const [certificate, key, ca] = [tlsSetting('certificate'), tlsSetting('key'), tlsSetting('ca')];
  const hasTls = broker !== undefined && certificate !== undefined && key !== undefined && ca !== undefined;
  return {
    ...(broker !== undefined && host.advertise !== undefined && { advertise: parseAdvertise(host.advertise) }),
    ...(rack !== '' && { rack: String(rack) }),
    ...(hasTls && {
      tls: {
        certificate: localPath(certificate),
        key: localPath(key),
        ca: localPath(ca),
        passphraseEnv: tlsSetting('passphraseEnv') ?? null,
      },
    }),
  };
}
