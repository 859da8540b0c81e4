// Fetches the cluster's software for commands that install it, and only identifies it for read-only commands.
import { dirname } from 'node:path';
import { cacheDirectory } from '../bundle/cache.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../bundle/obtain.js';
import { bundleRefusedError } from '../bundle/errors.js';
import { HOT_LIST_JOB } from '../model/queries/jobs.js';
import { javaSoftware, softwareSourcesOf } from '../registry/software.js';
import { componentSpecs } from '../registry/specs.js';
import { AppError } from '../errors/app-error.js';
import type { Cluster, ComponentName } from '../model/cluster.js';
import { mostFrequent } from '../util/collections.js';
import type { SoftwareArchiveIdentity, DeploymentTier } from '../model/component.js';
import type { FactsByHost } from '../model/facts.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { filterComponents, componentTierFilter } from '../plan/component-filter.js';
import { isInstalled } from '../plan/prepare.js';
import { resolveClusterFromInventory, declaredSoftwareVersions, type SoftwareBundleIds } from './assumed.js';
import { withConnections } from './connections.js';
import type { FlowOptions } from './options.js';
import { secretEnvVarNames } from './secrets.js';
import { selectionFilter } from '../plan/selection-filter.js';

export type SoftwareBundles = Readonly<Record<string, Bundle>>;

type Loader<T> = (source: SoftwareSource, options: ObtainBundleOptions) => Promise<T>;

const OBTAIN: Loader<Bundle> = (source, options) => source.obtain(options);
const IDENTIFY: Loader<SoftwareArchiveIdentity> = (source, options) => (source.identify ?? source.obtain)(options);
const REQUIRE_AVAILABLE: Loader<unknown> = (source, options) => (source.requireAvailable ?? source.obtain)(options);
const IDENTIFY_PINNED: Loader<SoftwareArchiveIdentity | undefined> = async (source, options) =>
  (source.identify ?? source.pinnedIdentity)?.(options);

const isCode = (name: string, cluster: Cluster): boolean => findSource(name, cluster)?.codeOf !== undefined;

const fromCacheOnly = (options: FlowOptions): FlowOptions => ({ ...options, offline: true, sink: () => undefined });

/** The software of a command that installs it. An archive that is not cached is fetched only once a host turns out to lack it. */
export class SoftwareSupply {
  /** The archives on this machine. Grows with `fetchLacking`. */
  readonly bundles: Record<string, Bundle> = {};
  private readonly cluster: Cluster;
  private readonly code: Record<string, SoftwareArchiveIdentity> = {};
  private readonly deferred = new Map<string, SoftwareArchiveIdentity>();

  private readonly isDeployed: (component: ComponentName) => boolean;

  private constructor(cluster: Cluster, only?: readonly ComponentName[]) {
    this.isDeployed = only === undefined ? () => true : selectionFilter(only, cluster);
    this.cluster = cluster;
  }

  /** Fetches at once what cannot be identified without its archive. @throws AppError BUNDLE_MISSING or BUNDLE_REFUSED */
  static async prepare(
    cluster: Cluster,
    tier: DeploymentTier,
    options: FlowOptions,
    only?: readonly ComponentName[],
  ): Promise<SoftwareSupply> {
    const supply = new SoftwareSupply(cluster, only);
    const deployed = filterComponents(resolveClusterFromInventory(cluster), supply.isDeployed);
    for (const name of softwareNames(deployed, tier)) await supply.fetchOrDefer(name, options);
    return supply;
  }

  get identities(): SoftwareBundleIds {
    return { ...Object.fromEntries(this.deferred), ...this.code, ...this.bundles };
  }

  /** @returns whether anything was fetched @throws AppError BUNDLE_MISSING or BUNDLE_REFUSED */
  async fetchLacking({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost, options: FlowOptions): Promise<boolean> {
    const lacking = placed.flatMap(({ instance, layout }) => {
      const host = facts.get(instance.host.name);
      return host === undefined || !this.isDeployed(instance.component)
        ? []
        : layout.bundles.filter((use) => !isInstalled(use, host)).map(({ bundle }) => bundle.name);
    });
    const names = [...this.deferred.keys()].filter((name) => lacking.includes(name));
    for (const name of names) await this.fetch(name, options);
    return names.length > 0;
  }

  private async fetchOrDefer(name: string, options: FlowOptions): Promise<void> {
    if (isCode(name, this.cluster)) {
      this.code[name] = await obtain(IDENTIFY, name, this.cluster, options);
      return;
    }
    const identity = await obtain(IDENTIFY_PINNED, name, this.cluster, fromCacheOnly(options));
    if (identity === undefined) return this.fetch(name, options);
    try {
      await this.fetch(name, fromCacheOnly(options));
    } catch (error) {
      if (!(error instanceof AppError) || error.code !== 'BUNDLE_MISSING') throw error;
      this.deferred.set(name, identity);
    }
  }

  private async fetch(name: string, options: FlowOptions): Promise<void> {
    const bundle = await obtain(OBTAIN, name, this.cluster, options);
    requireConnector(bundle, this.cluster);
    this.bundles[name] = bundle;
    this.deferred.delete(name);
  }
}

/** Downloads or assembles missing software unless `offline`. A null tier means both. @throws AppError BUNDLE_MISSING or BUNDLE_REFUSED */
export async function obtainSoftware(cluster: Cluster, tier: DeploymentTier | null, options: FlowOptions): Promise<SoftwareBundles> {
  const bundles: Record<string, Bundle> = {};
  // Sequential, because two Maven processes would block on each other's locks.
  for (const name of softwareNames(resolveClusterFromInventory(cluster), tier)) {
    if (isCode(name, cluster)) {
      await obtain(IDENTIFY, name, cluster, options);
      continue;
    }
    const bundle = await obtain(OBTAIN, name, cluster, options);
    requireConnector(bundle, cluster);
    bundles[name] = bundle;
  }
  return bundles;
}

/** Fetches only the archives of `java.bundle`, as far as they can be had. @throws AppError BUNDLE_REFUSED */
export async function prefetchJava(cluster: Cluster, options: FlowOptions): Promise<void> {
  for (const { release } of javaSoftware(cluster)) {
    await obtain(OBTAIN, release.name, cluster, options).catch((error: unknown) => {
      if (!(error instanceof AppError) || error.code !== 'BUNDLE_MISSING') throw error;
    });
  }
}

/** Bundles that are not available locally, each with its error. Downloads nothing. */
export async function findMissingSoftware(
  cluster: Cluster,
  options: FlowOptions,
  tier: DeploymentTier | null = null,
): Promise<ReadonlyMap<string, AppError>> {
  const missing = new Map<string, AppError>();
  for (const name of softwareNames(resolveClusterFromInventory(cluster), tier)) {
    try {
      await obtain(isCode(name, cluster) ? IDENTIFY : REQUIRE_AVAILABLE, name, cluster, fromCacheOnly(options));
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      missing.set(name, error);
    }
  }
  return missing;
}

/** Undefined if the bundle has no lock file. */
export const pinnedBytesOfSoftware = async (name: string, cluster: Cluster): Promise<number | undefined> =>
  findSource(name, cluster)?.pinnedBytes?.(dirname(cluster.file));

const sourcesByCluster = new WeakMap<Cluster, readonly SoftwareSource[]>();

function findSource(name: string, cluster: Cluster): SoftwareSource | undefined {
  const sources = sourcesByCluster.get(cluster) ?? softwareSourcesOf(cluster);
  sourcesByCluster.set(cluster, sources);
  return sources.find(({ release }) => release.name === name);
}

/** The official Spark archive lacks the Kafka connector; the assembled one includes it. */
function requireConnector({ archive, connector, scala }: Bundle, { hosts }: Cluster): void {
  const calculatorHost = hosts.find(({ roles }) => roles.includes(HOT_LIST_JOB));
  if (connector !== false || calculatorHost === undefined) return;
  const reason = `it lacks the Kafka connector (spark-streaming-kafka) that the calculator on ${calculatorHost.name} needs`;
  throw bundleRefusedError(archive, reason, [
    'Set spark.bundle: auto to assemble the same Spark version with the connector.',
    `Or remove the calculator role from all hosts. Spark itself runs from this archive on Java 8 (Scala version: ${scala ?? 'unknown'}).`,
  ]);
}

async function obtain<T>(load: Loader<T>, name: string, cluster: Cluster, flowOptions: FlowOptions): Promise<T> {
  const source = findSource(name, cluster);
  if (source === undefined)
    throw new AppError('BUG', `no fetcher is registered for the bundle "${name}"`, { todo: ['Please report this bug.'] });
  return loadSource(load, source, cluster, flowOptions);
}

/** For software that no layout names, such as that of a submitted job. @throws AppError BUNDLE_MISSING or BUNDLE_REFUSED */
export const obtainFromSource = (source: SoftwareSource, cluster: Cluster, options: FlowOptions): Promise<Bundle> =>
  loadSource(OBTAIN, source, cluster, options);

async function loadSource<T>(load: Loader<T>, source: SoftwareSource, cluster: Cluster, flowOptions: FlowOptions): Promise<T> {
  const { offline, signal, sink, env } = flowOptions;
  const phase = { doing: `Fetching software: ${source.release.name}`, hasBegun: false };
  const begin = (): void => {
    if (!phase.hasBegun) sink({ kind: 'phase-begins', doing: phase.doing });
    phase.hasBegun = true;
  };
  const progress = (text: string): void => {
    begin();
    sink({ kind: 'note', text });
  };
  const detail = (text: string): void => {
    begin();
    sink({ kind: 'phase-detail', detail: text });
  };
  const options: ObtainBundleOptions = {
    offline,
    lockDir: dirname(cluster.file),
    cacheDir: cacheDirectory(env),
    signal,
    progress,
    detail,
    secretVariables: secretEnvVarNames(cluster),
    withHosts: (names, work) => {
      const hosts = cluster.hosts.filter(({ name }) => names.includes(name));
      return withConnections({ ...cluster, hosts }, flowOptions, ({ live }) => work(live));
    },
  };
  // A cluster can have many user-defined bundles, which are usually cached.
  if (source.isUserDefined !== true) begin();
  try {
    return await load(source, options);
  } finally {
    if (phase.hasBegun) sink({ kind: 'phase-ends', doing: phase.doing });
  }
}

function softwareNames(resolved: ResolvedCluster, tier: DeploymentTier | null): readonly string[] {
  const { placed } = tier === null ? resolved : filterComponents(resolved, componentTierFilter(componentSpecs, tier));
  return [...new Set(placed.flatMap(({ layout }) => layout.bundles.map(({ bundle }) => bundle.name)))];
}

/** Identifies each bundle from the local cache, or else the hosts. No downloads, so read-only commands work on a fresh machine. */
export async function identifySoftwareBundles(
  cluster: Cluster,
  facts: FactsByHost,
  options: FlowOptions,
  identified: SoftwareBundleIds = {},
): Promise<SoftwareBundleIds> {
  const declared = declaredSoftwareVersions(cluster);
  const names = softwareNames(resolveClusterFromInventory(cluster), null).filter((name) => identified[name] === undefined);
  const { comparesCodeOf = [] } = options;
  const asInstalled = async (name: string): Promise<SoftwareArchiveIdentity | undefined> => {
    const identity = declared[name];
    const unpackedBytes = await pinnedBytesOfSoftware(name, cluster);
    const digest = mostFrequent(digestsOf(name, resolveClusterFromInventory(cluster), facts)) ?? '';
    return identity && { ...identity, ...(unpackedBytes !== undefined && { unpackedBytes }), digest };
  };
  const identify = async (name: string): Promise<SoftwareArchiveIdentity | undefined> => {
    const { codeOf, isUserDefined = false } = findSource(name, cluster) ?? {};
    if (codeOf !== undefined && comparesCodeOf !== 'all' && !comparesCodeOf.includes(codeOf)) return asInstalled(name);
    return obtain(IDENTIFY, name, cluster, fromCacheOnly(options)).catch((error: unknown) => {
      const tolerated = isUserDefined ? ['BUNDLE_MISSING', 'BUNDLE_REFUSED'] : ['BUNDLE_MISSING'];
      if (!(error instanceof AppError) || !tolerated.includes(error.code)) throw error;
      return asInstalled(name);
    });
  };
  const identities = await Promise.all(names.map(async (name) => ({ name, identity: await identify(name) })));
  const found = identities.flatMap(({ name, identity }) => (identity === undefined ? [] : [[name, identity] as const]));
  return { ...declared, ...Object.fromEntries(found), ...identified };
}

function digestsOf(name: string, { placed }: ResolvedCluster, facts: FactsByHost): readonly string[] {
  return placed.flatMap(({ instance, layout }) =>
    layout.bundles
      .filter(({ bundle }) => bundle.name === name)
      .flatMap(({ dir }) => {
        const installed = facts.get(instance.host.name)?.bundles[dir];
        return installed?.kind === 'ours' ? [installed.digest] : [];
      }),
  );
}
