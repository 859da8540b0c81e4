// Reads the operator's checkout of the inventory: its identity, and the inventories in its git history.
import { realpath } from 'node:fs/promises';
import { homedir, hostname } from 'node:os';
import { canonicalCas } from '../certificates/client-ca.js';
import type { FileCommit } from '../hosts/git-history.js';
import { parseInventory } from '../inventory/parse.js';
import type { Cluster } from '../model/cluster.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { inventoryVersionOf } from '../plan/inventory-digest.js';
import type { Checkout, InventoryCommit } from '../plan/inventory-standing.js';
import { componentSpecs, componentSpecsFor } from '../registry/specs.js';
import { sha256 } from '../util/sha256.js';
import { hasCertificateUsers } from '../model/queries/users.js';

const CI_VARIABLES = ['CI', 'GITHUB_ACTIONS', 'JENKINS_URL', 'TF_BUILD'];

/** See `GitCheckout.branch`. */
export const chosenBranch = (branch: string | null, env: NodeJS.ProcessEnv): string | null =>
  CI_VARIABLES.some((name) => env[name] !== undefined) ? null : branch;

export async function checkoutIdOf(inventory: string): Promise<Checkout['id']> {
  const path = await realpath(inventory).catch(() => inventory);
  return sha256([hostname(), process.getuid?.(), path].join('\n')).slice(0, 16);
}

const cache = new WeakMap<Cluster, Promise<Checkout>>();

/** Read once per run, because a run plans several times. */
export function readCheckout(resolved: ResolvedCluster, env: NodeJS.ProcessEnv): Promise<Checkout> {
  const checkout = cache.get(resolved.cluster) ?? checkoutOf(resolved, env);
  cache.set(resolved.cluster, checkout);
  return checkout;
}

async function checkoutOf(resolved: ResolvedCluster, env: NodeJS.ProcessEnv): Promise<Checkout> {
  const { file, clientCa } = resolved.cluster;
  const id = await checkoutIdOf(file);
  // Loaded on demand, because it needs execa.
  const { readFileHistory } = await import('../hosts/git-history.js');
  const history = await readFileHistory(file, clientCa);
  if (history !== null && 'failure' in history) return { id, git: null, gitFailure: history.failure };
  const [newest, ...older] = (history?.commits ?? []).filter(({ text }) => text !== null).map((one) => inventoryCommitOf(one, resolved));
  if (history === null || newest === undefined) return { id, git: null };
  const branch = chosenBranch(history.branch, env);
  return { id, git: { clone: history.clone, branch, isShallow: history.isShallow, behind: history.behind, commits: [newest, ...older] } };
}

function inventoryCommitOf(
  { id, committedAt, text, companionText }: FileCommit,
  { cluster: current, trust }: ResolvedCluster,
): InventoryCommit {
  let parsed: Cluster | null | undefined;
  return {
    id,
    committedAt,
    version(tier) {
      if (parsed === undefined) parsed = tryParse(text ?? '', current.file);
      if (parsed === null) return null;
      // A file of CAs that git does not track is taken as it is now.
      const committedCas = companionText === null ? null : canonicalCas(companionText);
      const cas = parsed.clientCa === undefined ? '' : (committedCas ?? trust?.clients?.otherCas ?? '');
      const specs = componentSpecsFor(parsed.software);
      return inventoryVersionOf(tier, { cluster: parsed, specs }, hasCertificateUsers(parsed) ? cas : undefined);
    },
  };
}

function tryParse(text: string, file: string): Cluster | null {
  try {
    return parseInventory(text, file, { home: homedir(), specs: componentSpecs }).cluster;
  } catch {
    return null;
  }
}
