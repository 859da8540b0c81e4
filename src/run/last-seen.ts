// Stores what this machine last saw of the clusters with one name. Errors are ignored: a command must work without a writable home.
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { isOfCluster, lastSeenOf, parseLastSeen, recordAfterLoss, type LastSeen } from '../plan/last-seen.js';
import { writeFileAtomically } from '../util/atomic-write.js';

const FILE = 'last-seen.json';

const read = async (stateDir: string): Promise<readonly LastSeen[]> =>
  parseLastSeen(await readFile(join(stateDir, FILE), 'utf8').catch(() => ''));

async function replace(stateDir: string, cluster: Cluster, all: readonly LastSeen[], seen: LastSeen | undefined): Promise<void> {
  const own = all.find((one) => isOfCluster(one, cluster));
  if (isDeepStrictEqual(seen, own)) return;
  const text = JSON.stringify([...all.filter((one) => !isOfCluster(one, cluster)), ...(seen === undefined ? [] : [seen])]);
  await mkdir(stateDir, { recursive: true, mode: 0o700 })
    .then(() => writeFileAtomically(join(stateDir, FILE), text, 0o600))
    .catch(() => undefined);
}

/** Notes what the hosts have, or gives them back what they have lost. */
export async function withLastSeen(resolved: ResolvedCluster, facts: FactsByHost, stateDir: string | undefined): Promise<ResolvedCluster> {
  if (stateDir === undefined) return resolved;
  const all = await read(stateDir);
  const earlier = all.find((one) => isOfCluster(one, resolved.cluster));
  await replace(stateDir, resolved.cluster, all, lastSeenOf(resolved, facts, earlier));
  return { ...resolved, deploymentRecord: recordAfterLoss(resolved, earlier) };
}

export const forgetLastSeen = async (cluster: Cluster, stateDir: string): Promise<void> =>
  replace(stateDir, cluster, await read(stateDir), undefined);
