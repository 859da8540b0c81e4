// The list of the inventories that were applied to a cluster. Every host has a copy, which is read with its facts.
import type { Cluster, Host } from '../model/cluster.js';
import type { DeploymentTier } from '../model/component.js';
import type { FactsByHost } from '../model/facts.js';
import { baseDirOf } from '../service-files/paths.js';
import { isObject, isString, parseJsonObject } from '../util/json.js';

const FORMAT = 1;
/** Older inventories are forgotten, because every command reads the file. */
const MAX_ENTRIES = 200;

export interface AppliedInventory {
  readonly tier: DeploymentTier;
  /** See `inventoryDigestOf`. */
  readonly digest: string;
  /** Orders the entries, whatever the clocks say. It is raised under the cluster lock. */
  readonly sequence: number;
  /** ISO 8601 UTC, by the hosts' clocks. */
  readonly at: string;
  /** `user@machine` */
  readonly by: string;
}

/** In conf/, so that the `destroy` of any release deletes it. */
export const appliedInventoriesPath = (cluster: Cluster, host: Host): string => `${baseDirOf(cluster, host)}/conf/inventories.json`;

function isEntry(value: unknown): value is AppliedInventory {
  if (!isObject(value)) return false;
  const { tier, digest, sequence, at, by } = value;
  return (tier === 'storage' || tier === 'streaming') && Number.isSafeInteger(sequence) && [digest, at, by].every(isString);
}

/** A damaged copy, or one in a later format, counts as empty. */
export function parseAppliedInventories(text: string): readonly AppliedInventory[] {
  const document = parseJsonObject(text);
  const applied = document?.['format'] === FORMAT ? document['applied'] : null;
  return Array.isArray(applied) ? applied.filter(isEntry) : [];
}

/** Oldest first, with the last entry of each inventory. */
function merged(entries: readonly AppliedInventory[]): readonly AppliedInventory[] {
  const inOrder = (some: Iterable<AppliedInventory>): readonly AppliedInventory[] =>
    [...some].toSorted((a, b) => a.sequence - b.sequence || a.at.localeCompare(b.at));
  return inOrder(new Map(inOrder(entries).map((entry) => [`${entry.tier} ${entry.digest}`, entry])).values());
}

/** Merges the copies, because a host may have been down or replaced. */
export const appliedInventoriesOf = (cluster: Cluster, facts: FactsByHost): readonly AppliedInventory[] =>
  merged(
    cluster.hosts.flatMap((host) => {
      const file = facts.get(host.name)?.files[appliedInventoriesPath(cluster, host)];
      return file?.kind === 'file' ? parseAppliedInventories(file.text ?? '') : [];
    }),
  );

export function formatAppliedInventories(earlier: readonly AppliedInventory[], entry: Omit<AppliedInventory, 'sequence'>): string {
  const applied = merged([...earlier, { ...entry, sequence: (earlier.at(-1)?.sequence ?? 0) + 1 }]).slice(-MAX_ENTRIES);
  return `${JSON.stringify({ format: FORMAT, applied })}\n`;
}

export type InventoryStanding = { readonly kind: 'new' | 'current' } | { readonly kind: 'superseded'; readonly by: AppliedInventory };

export function standingOf(
  { tier, digest }: Pick<AppliedInventory, 'tier' | 'digest'>,
  applied: readonly AppliedInventory[],
): InventoryStanding {
  const ofTier = applied.filter((entry) => entry.tier === tier);
  const latest = ofTier.at(-1);
  if (latest === undefined || !ofTier.some((entry) => entry.digest === digest)) return { kind: 'new' };
  return latest.digest === digest ? { kind: 'current' } : { kind: 'superseded', by: latest };
}

export const describeSuperseded = ({ by, at }: AppliedInventory): string =>
  `This inventory is an old one: ${by} applied a newer one on ${at.slice(0, 10)} at ${at.slice(11, 19)} UTC. Update your checkout, unless you mean to go back.`;
