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
  /** See `inventoryVersionOf`. */
  readonly digest: string;
  /** Orders the entries, whatever the clocks say. It is raised under the cluster lock. */
  readonly sequence: number;
  /** ISO 8601 UTC, by the hosts' clocks. */
  readonly at: string;
  /** `user@machine` */
  readonly by: string;
  /** Kept only for the last inventory of each tier. Releases before 0.9.0 record none. */
  readonly origin?: InventoryOrigin;
}

/** The checkout that has applied an inventory. */
export interface InventoryOrigin {
  /** See `Checkout.id`. */
  readonly id: string;
  /** Set if that checkout was stale, so its inventory may have undone the previous one by accident. */
  readonly wasStale?: true;
  /** Short hashes, separated by spaces; see declarations.ts. Releases before 0.11.0 record none. */
  readonly declared?: { readonly hosts: string; readonly roles?: string; readonly topics?: string };
  readonly git?: {
    readonly clone: string;
    readonly branch: string | null;
    /** The last commit that had changed the inventory, abbreviated. */
    readonly commit: string;
    /** False if the applied inventory had uncommitted changes. */
    readonly isCommitted: boolean;
    /** The commits that had been followed by another inventory; absent for a shallow clone. */
    readonly earlier?: readonly string[];
    /** See `InventoryVersion.parts`; separated by spaces. */
    readonly parts?: string;
  };
}

/** In conf/, so that the `destroy` of any release deletes it. */
export const appliedInventoriesPath = (cluster: Cluster, host: Host): string => `${baseDirOf(cluster, host)}/conf/inventories.json`;

function isEntry(value: unknown): value is AppliedInventory {
  if (!isObject(value)) return false;
  const { tier, digest, sequence, at, by } = value;
  return (tier === 'storage' || tier === 'streaming') && Number.isSafeInteger(sequence) && [digest, at, by].every(isString);
}

function hasValidOrigin({ origin }: { readonly origin?: unknown }): boolean {
  if (!isObject(origin) || !isString(origin['id'])) return false;
  const { git, declared = { hosts: '' } } = origin;
  if (!isObject(declared) || !isString(declared['hosts']) || !Object.values(declared).every(isString)) return false;
  if (!isObject(git)) return git === undefined;
  const { clone, branch, commit, isCommitted, earlier = [], parts = '' } = git;
  return (
    [clone, branch ?? '', commit, parts].every(isString) &&
    typeof isCommitted === 'boolean' &&
    Array.isArray(earlier) &&
    earlier.every(isString)
  );
}

const withoutOrigin = ({ tier, digest, sequence, at, by }: AppliedInventory): AppliedInventory => ({ tier, digest, sequence, at, by });

/** A damaged copy, or one in a later format, counts as empty. */
export function parseAppliedInventories(text: string): readonly AppliedInventory[] {
  const document = parseJsonObject(text);
  const applied = document?.['format'] === FORMAT ? document['applied'] : null;
  return Array.isArray(applied) ? applied.filter(isEntry).map((entry) => (hasValidOrigin(entry) ? entry : withoutOrigin(entry))) : [];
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
  const kept = earlier.map((one) => (one.tier === entry.tier ? withoutOrigin(one) : one));
  const applied = merged([...kept, { ...entry, sequence: (earlier.at(-1)?.sequence ?? 0) + 1 }]).slice(-MAX_ENTRIES);
  return `${JSON.stringify({ format: FORMAT, applied })}\n`;
}
