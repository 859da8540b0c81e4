// Reads the operator's checkout of the inventory: its identity, and the inventories in its git history.
import { realpath } from 'node:fs/promises';
import { homedir, hostname } from 'node:os';
import { canonicalCas } from '../certificates/client-ca.js';
import type { InventoryFiles } from '../inventory/include/files.js';
import { mergeFiles } from '../inventory/include/merge.js';
import { parseInventorySource } from '../inventory/parse.js';
import type { Cluster } from '../model/cluster.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { inventoryVersionOf } from '../plan/inventory-digest.js';
import type { Checkout, InventoryCommit } from '../plan/inventory-standing.js';
import { componentSpecs, componentSpecsFor } from '../registry/specs.js';
import { sha256 } from '../util/sha256.js';
import { hasCertificateUsers } from '../model/queries/users.js';
import { readInventoryHistory, type CommittedInventory } from './inventory-history.js';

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
  const id = await checkoutIdOf(resolved.cluster.file);
  const history = await readInventoryHistory(resolved.cluster);
  if (history !== null && 'failure' in history) return { id, git: null, gitFailure: history.failure };
  const [newest, ...older] = (history?.commits ?? []).map((one) => inventoryCommitOf(one, resolved));
  if (history === null || newest === undefined) return { id, git: null };
  const branch = chosenBranch(history.branch, env);
  return { id, git: { clone: history.clone, branch, isShallow: history.isShallow, behind: history.behind, commits: [newest, ...older] } };
}

function inventoryCommitOf({ id, committedAt, files, clientCas }: CommittedInventory, { trust }: ResolvedCluster): InventoryCommit {
  let parsed: Cluster | null | undefined;
  return {
    id,
    committedAt,
    version(tier) {
      if (parsed === undefined) parsed = tryParse(files());
      if (parsed === null) return null;
      // A file of CAs that git does not track is taken as it is now.
      const committedCas = clientCas === null ? null : canonicalCas(clientCas);
      const cas = parsed.clientCa === undefined ? '' : (committedCas ?? trust?.clients?.otherCas ?? '');
      const specs = componentSpecsFor(parsed.software);
      return inventoryVersionOf(tier, { cluster: parsed, specs }, hasCertificateUsers(parsed) ? cas : undefined);
    },
  };
}

function tryParse(files: InventoryFiles): Cluster | null {
  try {
    return parseInventorySource(mergeFiles(files), { home: homedir(), specs: componentSpecs }).cluster;
  } catch {
    return null;
  }
}
