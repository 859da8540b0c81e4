// Tells a stale checkout from a deliberate change, by comparing its history with the inventories that were applied to the cluster.
import type { Cluster } from '../model/cluster.js';
import type { DeploymentTier } from '../model/component.js';
import type { AppliedInventory, InventoryOrigin } from './applied-inventories.js';
import { declarationsOf } from './declarations.js';
import type { InventoryVersion } from './inventory-digest.js';

export interface InventoryCommit {
  /** Abbreviated. */
  readonly id: string;
  /** Epoch milliseconds. */
  readonly committedAt: number;
  /** Parses the inventory of this commit; null if it is invalid. */
  version(tier: DeploymentTier): InventoryVersion | null;
}

export interface GitCheckout {
  /** Differs after a new clone into the same directory. */
  readonly clone: string;
  /** Null unless a person has chosen the branch. A CI job points its branch at any commit, such as that of a repeated old run. */
  readonly branch: string | null;
  readonly isShallow: boolean;
  /** The ids of the inventory's commits that a remote branch has and this checkout lacks. */
  readonly behind: readonly string[];
  /** Those that have changed the inventory, newest first. */
  readonly commits: readonly [InventoryCommit, ...InventoryCommit[]];
}

export interface Checkout {
  /** A hash of the machine, the user and the inventory's path. */
  readonly id: string;
  /** Null if git does not track the inventory. */
  readonly git: GitCheckout | null;
  /** Why git cannot read the repository. */
  readonly gitFailure?: string;
}

export interface StaleInventory extends Pick<Checkout, 'gitFailure'> {
  readonly kind: 'stale';
  readonly by: AppliedInventory;
  /** Whether the git history has shown it. Otherwise the inventory equals a superseded one. */
  readonly byHistory: boolean;
  /** The inventory before this checkout's own edits. What it grants and the cluster lacks has been taken away since. */
  readonly base: Cluster;
}

/** `applied`: it is the cluster's last inventory. `new`: it is a deliberate change, as far as can be told. */
export type InventoryStanding =
  | { readonly kind: 'applied' }
  | {
      readonly kind: 'new';
      /** The last inventory, if only the date of a commit says that the checkout has it. A rebase changes those dates. */
      readonly containedByDate?: AppliedInventory;
      /** The last inventory, if another checkout has applied it and this one has no history to look for it in. */
      readonly mayLack?: AppliedInventory;
    }
  | StaleInventory;

/** @param applied those of one tier, oldest first */
export function standingOf(own: InventoryVersion, applied: readonly AppliedInventory[], checkout: Checkout): InventoryStanding {
  const latest = applied.at(-1);
  if (latest === undefined) return { kind: 'new' };
  if (latest.digest === own.digest) return { kind: 'applied' };
  const { git, gitFailure } = checkout;
  if (gitFailure !== undefined) return { kind: 'stale', by: latest, byHistory: false, base: own.cluster, gitFailure };
  if (hasApplied(checkout, latest.origin)) return { kind: 'new' };
  const superseded = new Set(applied.slice(0, -1).map(({ digest }) => digest));
  if (git !== null && hasLatest(git, latest, superseded)) {
    const atEndOfTime = { ...latest, at: '9999-12-31T00:00:00Z' };
    return hasLatest(git, atEndOfTime, superseded) ? { kind: 'new' } : { kind: 'new', containedByDate: latest };
  }
  // Every commit is invalid if git stores the file encrypted.
  const hasHistory = git !== null && !git.isShallow && git.commits.some((commit) => commit.version(latest.tier) !== null);
  if (hasHistory) return { kind: 'stale', by: latest, byHistory: true, base: (baseOf(own, git, latest, superseded) ?? own).cluster };
  return superseded.has(own.digest) ? { kind: 'stale', by: latest, byHistory: false, base: own.cluster } : { kind: 'new', mayLack: latest };
}

const hasLatest = (git: GitCheckout, latest: AppliedInventory, superseded: ReadonlySet<string>): boolean =>
  containsLatest(git, latest, superseded) || hasMergedLatest(git, latest, superseded);

/** A switch to another branch makes it another checkout, whereas an amended branch stays the same. So does one that was reset, unless the commit had been pushed. */
function hasApplied({ id, git }: Checkout, origin: InventoryOrigin | undefined): boolean {
  if (origin?.id !== id) return false;
  const then = origin.git;
  if (then === undefined || git === null) return true;
  const hasFallenBehind = git.behind.includes(then.commit) && then.earlier?.includes(git.commits[0].id) !== false;
  const isSameBranch = git.branch !== null && git.branch === then.branch && !hasFallenBehind;
  return git.clone === then.clone && (isSameBranch || git.commits.some((commit) => commit.id === then.commit));
}

/**
 * Compares by content, because a squash merge or a rebase makes new commits. After a revert, the history of a stale branch also has the
 * last inventory, but as the commit from before the reverted change, which then follows it.
 */
function containsLatest({ commits }: GitCheckout, latest: AppliedInventory, superseded: ReadonlySet<string>): boolean {
  const { tier, digest, origin } = latest;
  const then = origin?.git;
  if (then?.isCommitted === true && commits.some(({ id }) => id === then.commit)) return true;
  const at = commits.findIndex((commit) => commit.version(tier)?.digest === digest);
  const match = commits[at];
  if (match === undefined) return false;
  const earlier = then?.earlier ?? [];
  if (!earlier.includes(match.id)) return !leadsToSuperseded(commits, at, latest, superseded);
  return !commits.slice(0, at).some((commit) => earlier.includes(commit.id) || superseded.has(digestOf(commit, tier)));
}

/**
 * A squash merge or a rebase onto other changes makes an inventory that was never applied. It has the last one if it introduces all that
 * the last one had changed since the newest commit that the two checkouts share.
 */
function hasMergedLatest({ commits }: GitCheckout, latest: AppliedInventory, superseded: ReadonlySet<string>): boolean {
  const { tier, origin } = latest;
  const shared = commits.findIndex(({ id }) => origin?.git?.earlier?.includes(id) === true);
  const base = commits[shared];
  if (base === undefined) return false;
  const at = commits.slice(0, shared).findLastIndex(hasChangesSince(base, latest));
  const merge = commits[at];
  if (merge === undefined || superseded.has(digestOf(merge, tier)) || leadsToSuperseded(commits, at, latest, superseded)) return false;
  // A cherry-pick onto an old branch lacks the reverts since that branch was applied.
  const onto = commits.slice(at, shared).find((commit) => superseded.has(digestOf(commit, tier)));
  if (onto === undefined || hasChangesSince(onto, latest)(merge)) return true;
  // Of two branches that were applied in a row, the second has undone the first only because it was stale.
  return origin?.wasStale === true && digestOf(onto, tier) === [...superseded].at(-1);
}

/** Matches no commit if the last inventory equals `base`, as after a revert: every branch from `base` would match. */
function hasChangesSince(base: InventoryCommit, { tier, origin }: AppliedInventory): (commit: InventoryCommit) => boolean {
  const before = new Set(base.version(tier)?.parts());
  const after = new Set(origin?.git?.parts?.split(' '));
  const changed = [...before, ...after].filter((part) => before.has(part) !== after.has(part));
  if (before.size === 0 || after.size === 0 || changed.length === 0) return () => false;
  return (commit) => {
    const merged = new Set(commit.version(tier)?.parts());
    return merged.size > 0 && changed.every((part) => merged.has(part) === after.has(part));
  };
}

/**
 * Whether a superseded inventory follows the commit at this index, which then predates the last inventory instead of containing it. A return
 * to an inventory that both checkouts have in their history does not count, because that is a deliberate revert.
 */
function leadsToSuperseded(
  commits: readonly InventoryCommit[],
  at: number,
  { tier, origin, at: appliedAt }: AppliedInventory,
  superseded: ReadonlySet<string>,
): boolean {
  // A squash merge with a partial revert after it has the same contents as a kept branch, but is younger than the run.
  if ((commits[at]?.committedAt ?? 0) > Date.parse(appliedAt)) return false;
  // Without the other checkout's commits, all older ones count as shared.
  const shared = commits.slice(at).filter(({ id }) => origin?.git?.earlier?.includes(id) !== false);
  const later = commits.slice(0, at).map((commit) => digestOf(commit, tier));
  return later.some((digest) => superseded.has(digest) && !shared.some((commit) => digestOf(commit, tier) === digest));
}

const digestOf = (commit: InventoryCommit, tier: DeploymentTier): string => commit.version(tier)?.digest ?? '';

/** The newest inventory that this checkout shares with the cluster, or with the checkout that has applied the last one. */
function baseOf(
  own: InventoryVersion,
  { commits }: GitCheckout,
  latest: AppliedInventory,
  superseded: ReadonlySet<string>,
): InventoryVersion | null {
  if (superseded.has(own.digest)) return own;
  const shared = commits.find(
    (commit) => latest.origin?.git?.earlier?.includes(commit.id) === true || superseded.has(digestOf(commit, latest.tier)),
  );
  return shared?.version(latest.tier) ?? null;
}

/** Every command reads the record, and a host reports only small files. */
const MAX_PARTS = 1500;

export function originOf(
  { id, git }: Checkout,
  tier: DeploymentTier,
  own: InventoryVersion,
  standing: InventoryStanding['kind'],
): InventoryOrigin {
  const declared = declarationsOf(tier, own.cluster);
  if (git === null) return { id, declared };
  const { clone, branch, commits, isShallow } = git;
  const other = commits.findIndex((commit) => commit.version(tier)?.digest !== own.digest);
  const earlier = (other === -1 ? [] : commits.slice(other)).map((commit) => commit.id);
  const parts = own.parts();
  const history = !isShallow && { earlier, ...(parts.length <= MAX_PARTS && { parts: parts.join(' ') }) };
  return {
    id,
    declared,
    ...(standing === 'stale' && { wasStale: true }),
    git: { clone, branch, commit: commits[0].id, isCommitted: other !== 0, ...history },
  };
}

const describeTime = (at: string): string => `on ${at.slice(0, 10)} at ${at.slice(11, 19)} UTC`;

export const describeReturn = ({ by, at }: AppliedInventory): string =>
  `Your git history returns to an inventory from before the one that ${by} applied ${describeTime(at)}. By the dates of its commits, that is a deliberate revert. If you have reworded or rebased an old branch instead, this run undoes newer changes.`;

export const describeUnknownAge = ({ by, at }: AppliedInventory): string =>
  `This inventory may be an old one: ${by} applied another one ${describeTime(at)}, and without a full git history fams-ops cannot tell whether yours includes it. Check that it has the right users.`;

export function describeStale({ by: { by, at }, byHistory, gitFailure }: StaleInventory): string {
  const when = describeTime(at);
  if (gitFailure !== undefined)
    return `This inventory counts as an old one, because git cannot read its history (${gitFailure}). ${by} applied another one ${when}. Run "git log --patch" for the inventory, and follow its advice.`;
  return `This inventory is an old one: ${by} applied a newer one ${when}${byHistory ? ', which is not in your git history' : ''}. Update your checkout, unless you mean to go back.`;
}
