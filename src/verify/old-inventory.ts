// An old copy of the inventory differs from a healthy cluster, and applying it would undo the work of others.
import type { CheckReport, Finding, RemedyCommand } from '../model/check.js';
import { conditional, remedy } from '../model/checks/check.js';
import type { Cluster, ComponentName, Host } from '../model/cluster.js';
import type { DeploymentTier } from '../model/component.js';
import { isDeployed } from '../model/deployments.js';
import type { FactsByHost } from '../model/facts.js';
import { isApplication } from '../model/queries/applications.js';
import type { OldInventory, ResolvedCluster } from '../model/resolved.js';
import { appliedInventoriesOf, type AppliedInventory } from '../plan/applied-inventories.js';
import { inventoryVersionOf, partsOf } from '../plan/inventory-digest.js';
import { isServiceActive } from '../service-files/actions.js';
import { hostDirsOf } from '../service-files/paths.js';
import { componentSpecsFor } from '../registry/specs.js';
import type { LiveCluster } from '../model/live.js';
import { desiredBrokerRegistration, instancesOf, KAFKA_COMPONENT } from '../model/queries/instances.js';

export interface InventoryCopy {
  /** See `Checkout.id`. */
  readonly id: string;
  /** Epoch milliseconds, by this machine's clock. */
  readonly modifiedAt: number;
}

/** The last inventory of each tier in which this copy is old. One that the record lacks is old if its file predates that run. */
export function newerInventoriesOf(resolved: ResolvedCluster, facts: FactsByHost, copy: InventoryCopy): readonly AppliedInventory[] {
  const applied = appliedInventoriesOf(resolved.cluster, facts);
  const [skewMs = 0] = [...facts.values()].map(({ clockMs, operatorClockMs }) => clockMs - operatorClockMs);
  return (['storage', 'streaming'] as const).flatMap((tier) => {
    const latest = applied.findLast((entry) => entry.tier === tier);
    if (latest === undefined || latest.origin?.id === copy.id) return [];
    const { digest } = inventoryVersionOf(tier, resolved, resolved.trust?.clients?.otherCas);
    const isEarlier = applied.some((entry) => entry.digest === digest) || copy.modifiedAt + skewMs < Date.parse(latest.at);
    return digest !== latest.digest && isEarlier ? [latest] : [];
  });
}

/** Drops the roles and hosts that have been removed from these tiers, and takes the ports from the deployed configs. */
export function withDeployedHosts(resolved: ResolvedCluster, facts: FactsByHost, tiers: readonly DeploymentTier[]): Cluster {
  const { cluster, specs, placed, deploymentRecord } = resolved;
  const hosts = cluster.hosts.flatMap((host) => {
    const services = facts.get(host.name)?.services;
    const removed = specs.filter(({ name, tier, roster }) => {
      if (isApplication(name) || !host.roles.includes(name) || !tiers.includes(tier) || isServiceActive(services?.[name])) return false;
      if (roster !== null) return isUnlisted(host, nodeIdListsOf(name, cluster, facts));
      return tier === 'streaming'
        ? !isDeployed(deploymentRecord, name, host.name)
        : services?.[name]?.state === 'absent' || services?.[name]?.stoppedOnPurpose === true;
    });
    const roles = host.roles.filter((role) => !removed.some(({ name }) => name === role));
    const isNode = specs.some(({ name, roster }) => roster !== null && roles.includes(name));
    if (removed.length > 0 && (services === undefined ? !isNode : roles.length === 0 && facts.get(host.name)?.applications === undefined))
      return [];
    const deployed = placed
      .filter(({ instance }) => instance.host.name === host.name && tiers.includes('storage'))
      .map(
        ({ instance: { component, settings }, running }) =>
          [component, { ...settings, ports: { ...settings.ports, ...running?.ports } }] as const,
      );
    return [{ ...host, roles, settings: { ...host.settings, ...Object.fromEntries(deployed) } }];
  });
  return { ...cluster, hosts };
}

/** Only running nodes are asked, because a removed host keeps its last node id list. */
export function nodeIdListsOf(component: ComponentName, cluster: Cluster, facts: FactsByHost): readonly ReadonlyMap<string, number>[] {
  const roster = componentSpecsFor(cluster.software).find(({ name }) => name === component)?.roster;
  return cluster.hosts.flatMap((host) => {
    const own = facts.get(host.name);
    if (!roster || !isServiceActive(own?.services[component])) return [];
    const file = own?.files[`${hostDirsOf(cluster, host).conf}/${roster.file}`];
    return file?.kind === 'file' ? [roster.read(file.text ?? '')] : [];
  });
}

const isUnlisted = ({ address }: Host, lists: ReturnType<typeof nodeIdListsOf>): boolean =>
  lists.length > 0 && lists.every((list) => list.size > 0 && !list.has(address));

/** They are taken to use the port of the known brokers. */
export function addedBrokersOf(resolved: ResolvedCluster, facts: FactsByHost): OldInventory['addedBrokers'] {
  const known = instancesOf(resolved, KAFKA_COMPONENT).map(desiredBrokerRegistration);
  const port = known[0]?.port;
  const listed = new Map(nodeIdListsOf(KAFKA_COMPONENT, resolved.cluster, facts).flatMap((list) => [...list]));
  return [...listed].flatMap(([host, id]) => (port === undefined || known.some((one) => one.id === id) ? [] : [{ id, host, port }]));
}

/** There is no SSH session to the host of an added broker, so another host opens the connection. */
export function reachingThrough(via: string | undefined, brokers: OldInventory['addedBrokers'], live: LiveCluster): LiveCluster {
  if (via === undefined || brokers.length === 0) return live;
  const isAdded = (address: string): boolean => brokers.some(({ host }) => host === address);
  return {
    ...live,
    isReachable: (host) => isAdded(host) || live.isReachable(host),
    dial: (host, port, deadlineMs) =>
      isAdded(host) ? live.session(via).dial(host, port, { deadlineMs, signal: live.signal }) : live.dial(host, port, deadlineMs),
  };
}

/** The streaming tier's files list the brokers, so they also change with the storage tier. */
export function mayBeNewerWork(drift: Finding['drift'], tier: DeploymentTier, { oldInventory }: ResolvedCluster): boolean {
  if (drift === undefined || oldInventory?.tiers.some((old) => old === tier || old === 'storage') !== true) return false;
  const parts = partsOf(drift);
  return parts.length === 0 || !parts.every((part) => oldInventory.parts.has(part));
}

/** An old copy may lack an application, or have it on another host. */
const needsCurrentInventory = ({ argv, effect }: RemedyCommand): boolean =>
  effect === 'destroys' || (argv[0] === 'fams-ops' && (argv.some(isApplication) || (effect !== 'reads' && argv[1] !== 'start')));

export const deferToNewerInventory = (report: CheckReport, { oldInventory }: ResolvedCluster): CheckReport =>
  oldInventory !== undefined && report.commands.some(needsCurrentInventory)
    ? { ...report, ...remedy`Use an up-to-date checkout, not this old copy. ${conditional(report)}` }
    : report;
