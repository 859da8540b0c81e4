// Recognises a stale checkout, and records the one that this run applies.
import type { ApplyContext } from '../../apply/context.js';
import { writeUnplannedFiles } from '../../apply/release-file.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import type { Cluster, Host } from '../../model/cluster.js';
import type { DeploymentTier } from '../../model/component.js';
import {
  appliedInventoriesOf,
  appliedInventoriesPath,
  formatAppliedInventories,
  type AppliedInventory,
} from '../../plan/applied-inventories.js';
import { inventoryVersionOf, type InventoryVersion } from '../../plan/inventory-digest.js';
import { baseDirOf } from '../../service-files/paths.js';
import type { ClusterObservation } from '../observe.js';
import type { Run } from '../run.js';
import type { Stage } from '../../model/plan/action.js';
import type { FactsByHost } from '../../model/facts.js';
import type { Consequence } from '../../model/plan/consequence.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import {
  describeReturn,
  describeStale,
  describeUnknownAge,
  originOf,
  standingOf,
  type InventoryStanding,
} from '../../plan/inventory-standing.js';
import { returningAccess, returningUsers } from '../../plan/returning-access.js';
import { resolveClusterFromInventory } from '../assumed.js';

/** A feature's record of the checkout, which every host gets beside that of the inventory. It is no action, so it makes no change of its own. */
export interface OriginRecord {
  readonly pathOf: (cluster: Cluster, host: Host) => string;
  readonly text: string;
}

interface InventoryPlan {
  readonly originRecord?: OriginRecord;
  readonly appliesTier?: DeploymentTier;
  readonly observation: ClusterObservation;
  readonly stages: readonly Stage[];
}

const versionOf = (tier: DeploymentTier, resolved: ResolvedCluster): InventoryVersion =>
  inventoryVersionOf(tier, resolved, resolved.trust?.clients?.otherCas);

async function readStanding(tier: DeploymentTier, { resolved, facts }: ClusterObservation, run: Run): Promise<InventoryStanding> {
  const own = versionOf(tier, resolved);
  const applied = appliedInventoriesOf(resolved.cluster, facts).filter((entry) => entry.tier === tier);
  // Spares a run without changes the calls to git.
  if (applied.at(-1)?.digest === own.digest) return { kind: 'applied' };
  return standingOf(own, applied, await run.dependencies.readCheckout(resolved, run.options.env));
}

export interface Staleness {
  /** Says who has applied a newer inventory. */
  readonly warning: string;
  /** The access that the plan gives back. */
  readonly returning: readonly Consequence[];
}

export interface CheckoutReview {
  /** Undefined unless the checkout is stale, or may be and its plan changes who is a user. */
  readonly stale?: Staleness;
  readonly warnings: readonly string[];
}

export async function reviewCheckout({ appliesTier: tier, observation, stages }: InventoryPlan, run: Run): Promise<CheckoutReview> {
  const standing = tier === undefined ? undefined : await readStanding(tier, observation, run);
  if (standing?.kind === 'new' && standing.containedByDate !== undefined) return { warnings: [describeReturn(standing.containedByDate)] };
  if (standing?.kind === 'new' && standing.mayLack !== undefined) {
    const returning = returningUsers(stages);
    return { ...(returning && { stale: { warning: describeUnknownAge(standing.mayLack), returning } }), warnings: [] };
  }
  if (standing?.kind !== 'stale') return { warnings: [] };
  const returning = returningAccess(stages, observation.resolved, resolveClusterFromInventory(standing.base));
  return { stale: { warning: describeStale(standing), returning }, warnings: [] };
}

/** A run that has waited at a prompt may find that its inventory, although new, lacks what a colleague has applied meanwhile. */
export function overtakenBy(first: InventoryPlan, { observation: { resolved, facts }, stages }: InventoryPlan): Staleness | undefined {
  const { appliesTier: tier, observation } = first;
  if (tier === undefined) return undefined;
  const latestIn = (some: FactsByHost): AppliedInventory | undefined =>
    appliedInventoriesOf(resolved.cluster, some).findLast((entry) => entry.tier === tier);
  const latest = latestIn(facts);
  if (latest === undefined || [latestIn(observation.facts)?.digest, versionOf(tier, resolved).digest].includes(latest.digest))
    return undefined;
  const warning = `${latest.by} has applied another inventory since this run made its first plan, and this run would undo that.`;
  return { warning, returning: returningAccess(stages, resolved, resolved) };
}

/**
 * A new inventory is recorded before `work`, because a killed run has applied a part of it. An old one becomes the current one only once
 * it is applied whole: until then, the rest of it must still be recognised.
 */
export async function withInventoryRecorded<T>(
  { appliesTier: tier, observation, stages, stale, originRecord }: InventoryPlan & { readonly stale?: Staleness | undefined },
  run: Run,
  context: ApplyContext,
  work: () => Promise<T>,
): Promise<T> {
  // `replace` leaves out parts of an inventory.
  if (tier === undefined || run.command === 'replace') return work();
  const { resolved, facts } = observation;
  const { cluster } = resolved;
  const applied = appliedInventoriesOf(cluster, facts);
  const own = versionOf(tier, resolved);
  const { kind } = stale === undefined ? await readStanding(tier, observation, run) : ({ kind: 'stale' } as const);
  const origin = originOf(await run.dependencies.readCheckout(resolved, run.options.env), tier, own, kind);
  const { user, machine } = await run.dependencies.holder(run.command);
  const entry = { tier, digest: own.digest, at: new Date(medianHostTime(facts)).toISOString(), by: `${user}@${machine}`, origin };
  const earlier = applied.findLast((one) => one.tier === tier);
  const [topics, earlierTopics] = [origin.declared?.topics, earlier?.origin?.declared?.topics];
  const addsTopics = topics !== undefined && earlierTopics !== undefined && topics !== earlierTopics;
  const write = (hosts: readonly Host[], declaredTopics = topics): Promise<unknown> => {
    const text = formatAppliedInventories(applied, withDeclaredTopics(kind === 'applied' ? (earlier ?? entry) : entry, declaredTopics));
    return writeUnplannedFiles(hosts, (host) => ({ path: appliedInventoriesPath(cluster, host), text }), context);
  };
  const isInstalled = (host: Host): boolean => facts.get(host.name)?.dirs[`${baseDirOf(cluster, host)}/conf`]?.kind === 'dir';
  const { limit } = run.options;
  const changed = new Set(stages.flatMap(({ actions }) => actions.map(({ host }) => host)));
  const hosts = cluster.hosts.filter(
    (host) => (limit.length === 0 || limit.includes(host.name)) && (isInstalled(host) || changed.has(host.name)),
  );
  const lacksRecord = (host: Host): boolean => facts.get(host.name)?.files[appliedInventoriesPath(cluster, host)]?.kind !== 'file';
  // A new topic counts only once the run has ended, or an interruption would make it look lost.
  const begin = (some: readonly Host[]): Promise<unknown> => write(some, addsTopics ? earlierTopics : topics);
  if (kind === 'new') await begin(hosts.filter(isInstalled));
  await writeOriginRecord(originRecord, hosts.filter(isInstalled), facts, context);
  const fresh = hosts.filter((host) => !isInstalled(host));
  const result = await work().finally(async () => {
    await writeOriginRecord(originRecord, fresh, facts, context);
    if (kind === 'new') await begin(fresh);
  });
  if (kind === 'stale' && limit.length === 0 && run.only === undefined) await write(hosts);
  if (kind !== 'stale' && addsTopics) await write(hosts);
  else if (kind === 'applied') await write(hosts.filter(lacksRecord));
  return result;
}

function withDeclaredTopics(entry: Omit<AppliedInventory, 'sequence'>, topics: string | undefined): Omit<AppliedInventory, 'sequence'> {
  const { origin } = entry;
  return origin?.declared === undefined || topics === undefined
    ? entry
    : { ...entry, origin: { ...origin, declared: { ...origin.declared, topics } } };
}

async function writeOriginRecord(
  record: OriginRecord | undefined,
  hosts: readonly Host[],
  facts: FactsByHost,
  context: ApplyContext,
): Promise<void> {
  if (record === undefined) return;
  const pathOn = (host: Host): string => record.pathOf(context.resolved.cluster, host);
  const outdated = hosts.filter((host) => {
    const file = facts.get(host.name)?.files[pathOn(host)];
    // A record that was not read would lose its entries.
    return file !== undefined && (file.kind !== 'file' || file.text !== record.text);
  });
  await writeUnplannedFiles(outdated, (host) => ({ path: pathOn(host), text: record.text }), context);
}
