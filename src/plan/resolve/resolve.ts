// Combines the inventory with the facts: gives every instance its actual id, its Java and its layout.
import { baseDirOf, hostDirsOf, planJavaInstall } from '../../service-files/paths.js';
import { clusterSpecsOf } from '../../registry/specs.js';
import { placedInstancesOf } from '../../model/queries/instances.js';
import { AppError, firstNonEmptyRefusals, throwIfRefused } from '../../errors/app-error.js';
import type { Cluster, Host, HostName } from '../../model/cluster.js';
import type { SoftwareArchiveIdentity, ComponentSpec, Instance, Layout, ResolvedInstances } from '../../model/component.js';
import type { FactsByHost, HostFactsRequest, HostFacts } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import type { ClusterPki } from '../../model/pki.js';
import { javaOf, supportedJavaRange } from './java-fit.js';
import { assignNodeIds, checkNodeIdConflicts, readNodeIdentities, type KnownNodeIds } from './ids.js';
import { checkClusterName } from './cluster-name.js';
import { featureFloorPath, quorumStatePath } from '../../kafka/index.js';
import { sortByStartOrder } from '../order.js';
import { famsOpsVersionPath } from '../release.js';
import { configCopyPaths, deployedDataDirs, deployedConfigsOf } from '../../service-files/deployed-config.js';
import { fingerprintRecordPath } from '../../service-files/fingerprint.js';
import { FEATURES } from '../../registry/plan.js';
import { mostFrequent } from '../../util/collections.js';
import { caKeyFilesOf } from '../../model/membership.js';
import { appliedInventoriesPath } from '../applied-inventories.js';
import { deploymentRecordOf, deploymentRecordPath } from '../deployment-record.js';
import { NO_DEPLOYMENTS } from '../../model/deployments.js';
import { isApplication } from '../../model/queries/applications.js';
import { damageRecordPath } from '../../model/corruption.js';

type Bundles = Readonly<Record<string, SoftwareArchiveIdentity>>;

/** Resolves without contacting hosts, so Java and any ids not in the inventory are assumed. @throws AppError IDENTITY_REFUSED */
export function resolveClusterOffline(cluster: Cluster, bundles: Bundles): ResolvedCluster {
  const specs = clusterSpecsOf(cluster);
  throwIfRefused(specs.flatMap((spec) => checkNodeIdConflicts(cluster, spec, NO_KNOWN_IDS.records)));
  const ids = new Map(specs.map((spec) => [spec.name, assignNodeIds(cluster, spec, NO_KNOWN_IDS)]));
  return placeInstances(cluster, specs, { bundles, secret: '', trust: null }, (spec, host) => ({
    ...(ids.get(spec.name)?.get(host.name) ?? NO_ID),
    ...javaOf(cluster, host, bundles, undefined),
  }));
}

const NO_KNOWN_IDS: KnownNodeIds = { records: new Map(), deployed: new Map(), fromRosters: new Map(), inUse: [], unreachable: new Set() };
const NO_ID = { id: 0, idSource: 'assumed' } as const;

/**
 * Resolves the cluster using the hosts' facts. A host without facts (one that is down, for example) keeps its assumed id and Java.
 * @param inUse ids that the running cluster still refers to, by component
 * @param secret SHA-256 of the desired cluster secret file
 * @param trust the PKI with which the nodes authenticate each other
 * @throws AppError IDENTITY_REFUSED
 */
export function resolveCluster(
  declared: Cluster,
  bundles: Bundles,
  facts: FactsByHost,
  inUse: Readonly<Record<string, readonly number[]>> = {},
  secret = '',
  trust: ClusterPki | null = null,
): ResolvedCluster {
  const cluster = FEATURES.reduce((rest, feature) => feature.withoutSuspendedRoles?.(rest, facts) ?? rest, declared);
  const assumed = resolveClusterOffline(cluster, bundles);
  const record = deploymentRecordOf(cluster, facts);
  const specs = clusterSpecsOf(cluster, [
    ...[...facts.values()].flatMap(({ applications = [] }) => applications),
    ...record.deployments.map(({ component }) => component).filter(isApplication),
  ]);
  const unreachable = new Set(cluster.hosts.map(({ name }) => name).filter((name) => !facts.has(name)));
  throwIfRefused(checkClusterName(assumed, facts));
  const recorded = new Map(specs.map((spec) => [spec, readNodeIdentities(assumed, spec, facts)]));
  throwIfRefused(
    [...recorded].flatMap(([spec, { records, refusals }]) => firstNonEmptyRefusals(refusals, checkNodeIdConflicts(cluster, spec, records))),
  );
  const ids = new Map(
    [...recorded].map(([spec, { records }]) => {
      const { ids: fromRosters, everUsed } = readNodeIdLists(cluster, spec, facts);
      const known: Omit<KnownNodeIds, 'inUse'> = { records, deployed: deployedIds(assumed, spec, facts), fromRosters, unreachable };
      return [spec.name, assignNodeIds(cluster, spec, { ...known, inUse: [...everUsed, ...(inUse[spec.name] ?? [])] })];
    }),
  );
  const detailsOf = (spec: ComponentSpec, host: Host): InstanceDetails => ({
    ...(ids.get(spec.name)?.get(host.name) ?? NO_ID),
    ...javaOf(cluster, host, bundles, facts.get(host.name)),
  });
  return placeInstances(cluster, specs, { bundles, secret, trust }, detailsOf, facts, record);
}

/** Node ids from the deployed configs. They apply to hosts whose data directories have no identity file. */
const deployedIds = ({ placed }: ResolvedCluster, spec: ComponentSpec, facts: FactsByHost): ReadonlyMap<HostName, number> =>
  new Map(
    placedInstancesOf({ placed }, spec.name).flatMap(({ instance: { host }, layout }) => {
      const { onDisk, running } = deployedConfigsOf(facts.get(host.name), spec, layout);
      const id = running?.id ?? onDisk?.id ?? null;
      return id === null ? [] : [[host.name, id] as const];
    }),
  );

type InstanceDetails = Pick<Instance, 'id' | 'idSource' | 'java' | 'javaBundle'>;

function placeInstances(
  cluster: Cluster,
  specs: readonly ComponentSpec[],
  given: Pick<ResolvedInstances, 'bundles' | 'secret' | 'trust'>,
  detailsOf: (spec: ComponentSpec, host: Host) => InstanceDetails,
  facts: FactsByHost = new Map(),
  deploymentRecord = NO_DEPLOYMENTS,
): ResolvedCluster {
  const ordered = sortByStartOrder(specs);
  const drafts = ordered.flatMap((spec) =>
    cluster.hosts
      .filter((host) => host.roles.includes(spec.name))
      .map((host) => {
        const settings = host.settings[spec.name];
        if (settings === undefined) throw new AppError('BUG', `no settings for ${spec.name} on ${host.name}`, { todo: [] });
        const instance: Instance = { component: spec.name, host, settings, ...detailsOf(spec, host) };
        return { spec, instance };
      }),
  );
  const instances: ResolvedInstances = { cluster, ...given, instances: drafts.map((draft) => draft.instance) };
  const layouts = cachedLayouts(instances, () => drafts.map(({ spec, instance }) => layoutOf(spec, instance, instances)));
  const placed = drafts.map(({ spec, instance }, i): PlacedInstance => {
    const layout = layouts[i] ?? layoutOf(spec, instance, instances);
    return { instance, layout, ...deployedConfigsOf(facts.get(instance.host.name), spec, layout) };
  });
  return Object.freeze({
    ...instances,
    specs,
    components: ordered.map((spec) => spec.name),
    placed,
    deploymentRecord,
    ...FEATURES.reduce<Partial<ResolvedCluster>>((all, feature) => ({ ...all, ...feature.readState?.(cluster, facts) }), {}),
  });
}

/** The component's own software comes first, and Java last. */
function layoutOf(spec: ComponentSpec, instance: Instance, resolved: ResolvedInstances): Layout {
  const layout = spec.layout(instance, resolved);
  return instance.javaBundle === undefined ? layout : { ...layout, bundles: [...layout.bundles, instance.javaBundle] };
}

const layoutCache = new WeakMap<Cluster, Map<string, readonly Layout[]>>();

/** Caches the layouts: a run resolves the same cluster several times, and layouts depend only on the cluster and the key below. */
function cachedLayouts(resolved: ResolvedInstances, make: () => readonly Layout[]): readonly Layout[] {
  const { cluster, bundles, secret, trust, instances } = resolved;
  const layouts = layoutCache.get(cluster) ?? new Map<string, readonly Layout[]>();
  layoutCache.set(cluster, layouts);
  const key = JSON.stringify([
    bundles,
    secret,
    trust === null ? null : { ...trust, certificates: [...trust.certificates] },
    instances.map(({ component, host, id, idSource, java }) => [component, host.name, id, idSource, java]),
  ]);
  const result = layouts.get(key) ?? make();
  layouts.set(key, result);
  return result;
}

/** Data directories that are in the host's deployed config but not in the inventory. */
export function dataDirsNotInInventory({ placed, specs }: ResolvedCluster, host: Host, facts: HostFacts): readonly string[] {
  const onHost = placed.filter(({ instance }) => instance.host.name === host.name);
  const listed = onHost.flatMap(({ layout }) => layout.dataDirs.map(({ path }) => path));
  const deployed = onHost.flatMap(({ instance, layout }) =>
    specs.filter(({ name }) => name === instance.component).flatMap((spec) => deployedDataDirs(deployedConfigsOf(facts, spec, layout))),
  );
  return [...new Set(deployed)].filter((path) => path.startsWith('/') && !listed.includes(path));
}

/** Files that exist only after an upgrade or an incident, or with `tls` in the inventory. */
export const optionalFiles = ({ membership, service, listenerCertificate }: Layout): readonly string[] => [
  ...(listenerCertificate === undefined ? [] : [listenerCertificate.publicPath, listenerCertificate.caPath]),
  ...(membership === undefined ? [] : [featureFloorPath(service.base), damageRecordPath(service.base)]),
  fingerprintRecordPath(service),
];

/** Files that identify a KRaft node but are not rendered from the inventory. */
const membershipFiles = ({ membership, certificates = [], dataDirs }: Layout): readonly string[] => [
  ...[caKeyFilesOf(membership), certificates].flat().map(({ publicPath }) => publicPath),
  ...(membership === undefined ? [] : dataDirs.map(({ path }) => `${path}/${membership.format.markerFile}`)),
  ...(membership === undefined ? [] : dataDirs.slice(0, 1).map(({ path }) => quorumStatePath(path))),
];

/** Files whose contents must not appear in the facts. */
const secretPathsOf = ({ secret, membership, certificates = [], listenerCertificate }: Layout): readonly string[] => [
  ...[secret ?? [], caKeyFilesOf(membership), certificates, certificates.flatMap(({ derived }) => derived ?? [])]
    .flat()
    .map(({ path }) => path),
  ...(listenerCertificate === undefined ? [] : [listenerCertificate.path, listenerCertificate.previousPath]),
  ...(membership?.passwordHistory === undefined ? [] : [membership.passwordHistory]),
];

/**
 * Builds the request for a host's facts script. Paths do not depend on ids or Java, so a cluster resolved without facts is enough.
 * @param deployed additional data directories to inspect
 * @param names additional DNS names to resolve
 */
export function buildHostFactsRequest(
  assumed: ResolvedCluster,
  host: Host,
  deployed: readonly string[] = [],
  names: readonly string[] = [],
): HostFactsRequest {
  const layouts = assumed.placed.filter(({ instance }) => instance.host.name === host.name).map(({ layout }) => layout);
  const all = <T>(of: (layout: Layout) => readonly T[]): readonly T[] => [...new Set(layouts.flatMap((layout) => of(layout)))];
  const uses = new Map(layouts.flatMap((layout) => layout.bundles).map((use) => [use.dir, { dir: use.dir, record: use.record }]));
  return {
    home: host.home,
    base: baseDirOf(assumed.cluster, host),
    javaHome: planJavaInstall(assumed.cluster, host, assumed.bundles)?.dir ?? host.java.home,
    javaRange: supportedJavaRange(host.roles, assumed.specs, assumed.cluster.software),
    files: [
      ...all((layout) => [
        ...layout.files.map((file) => file.path),
        ...optionalFiles(layout),
        ...membershipFiles(layout),
        ...(layout.stateFile === null ? [] : [layout.stateFile]),
        ...(layout.config === null ? [] : [layout.config.started, ...configCopyPaths(layout)]),
      ]),
      famsOpsVersionPath(assumed.cluster, host),
      appliedInventoriesPath(assumed.cluster, host),
      deploymentRecordPath(assumed.cluster, host),
      ...FEATURES.flatMap((feature) => feature.statePathsOf?.(assumed.cluster, host) ?? []),
    ],
    dirs: all((layout) => layout.dirs.map((dir) => dir.path)),
    dataDirs: [...all((layout) => layout.dataDirs.map((dir) => dir.path)), ...deployed],
    counted: Object.fromEntries(
      layouts.flatMap(({ dataDirs }) => dataDirs.flatMap(({ path, counted }) => (counted === undefined ? [] : [[path, counted]]))),
    ),
    scanned: all(({ dataDirs, service }) => dataDirs.map(({ path }) => ({ dir: path, component: service.component }))),
    bundles: [...uses.values()],
    logs: Object.fromEntries(layouts.flatMap(({ service }) => service.logs.slice(0, 1).map((log) => [service.component, log]))),
    secrets: [...all(secretPathsOf), ...FEATURES.flatMap((feature) => feature.secretPathsOf?.(assumed.cluster, host) ?? [])],
    services: assumed.components,
    names: [...new Set([...assumed.cluster.hosts.map((host) => host.address), ...names])],
  };
}

interface NodeIdsFromLists {
  /** For each inventory host, the id that most of the stored node id lists agree on. */
  readonly ids: ReadonlyMap<HostName, number>;
  /** All ids in any stored node id list, including those of departed hosts. */
  readonly everUsed: readonly number[];
}

/** Looks up the ids of hosts that cannot report their own in the node id lists ("rosters") stored on the other hosts. */
function readNodeIdLists(cluster: Cluster, { roster }: ComponentSpec, facts: FactsByHost): NodeIdsFromLists {
  if (roster === null) return { ids: new Map(), everUsed: [] };
  const rosters = cluster.hosts.flatMap((host) => {
    const file = facts.get(host.name)?.files[`${hostDirsOf(cluster, host).conf}/${roster.file}`];
    return file?.kind === 'file' && file.text !== null ? [roster.read(file.text)] : [];
  });
  const ids = cluster.hosts.flatMap(({ name, address }) => {
    // Sorted, so that the lowest id wins a tie.
    const id = mostFrequent(rosters.flatMap((entries) => entries.get(address) ?? []).toSorted((a, b) => a - b));
    return id === null ? [] : [[name, id] as const];
  });
  return { ids: new Map(ids), everUsed: [...new Set(rosters.flatMap((entries) => [...entries.values()]))] };
}
