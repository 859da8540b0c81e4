// Reads and writes the znodes that assign applications to hosts on Kafka 0.8.
import { ensembleEndpoints } from '../../../kafka/live.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import { withZooKeeper } from '../../../wire/zookeeper/with-zookeeper.js';
import { assignmentsZnodeOf } from '../model/paths.js';

const DEADLINE_MS = 15_000;

const connected = <T>(resolved: ResolvedCluster, live: LiveCluster, work: (client: ZooKeeperClient) => Promise<T>): Promise<T> =>
  withZooKeeper(ensembleEndpoints(resolved, live, DEADLINE_MS), { deadlineMs: DEADLINE_MS, signal: live.signal }, work);

export const readAssignedAddresses = (resolved: ResolvedCluster, live: LiveCluster): Promise<ReadonlyMap<string, string>> =>
  connected(resolved, live, async (client) => {
    const parent = assignmentsZnodeOf(resolved.cluster);
    const entryOf = async (name: string) => [name, (await client.getData(`${parent}/${name}`))?.value.toString('utf8') ?? ''] as const;
    return new Map(await Promise.all(((await client.getChildren(parent)) ?? []).map(entryOf)));
  });

const write = (name: string, address: string | null, resolved: ResolvedCluster, live: LiveCluster): Promise<void> =>
  connected(resolved, live, async (client) => {
    const path = `${assignmentsZnodeOf(resolved.cluster)}/${name}`;
    const existing = await client.exists(path);
    if (address === null) return existing === null ? undefined : client.delete(path, existing.version);
    if (existing !== null) return client.setData(path, Buffer.from(address), existing.version).then(() => undefined);
    for (const { index } of [...path.matchAll(/\//g)].slice(1))
      if ((await client.exists(path.slice(0, index))) === null) await client.create(path.slice(0, index), Buffer.alloc(0), 'persistent');
    return client.create(path, Buffer.from(address), 'persistent');
  });

let lastChange: Promise<unknown> = Promise.resolve();

/** The hosts of a stage proceed in parallel, and share a znode or its parents. The cluster lock keeps other writers away. */
function inTurn(work: () => Promise<void>): Promise<void> {
  const change = lastChange.then(work);
  lastChange = change.catch(() => undefined);
  return change;
}

/** A null address deletes the znode. */
export const writeAssignedAddress = (...request: Parameters<typeof write>): Promise<void> => inTurn(() => write(...request));

export const changeAssignedAddresses = (...request: Parameters<typeof applyChange>): Promise<void> => inTurn(() => applyChange(...request));

async function applyChange(
  name: string,
  { added, removed }: { readonly added: string | null; readonly removed: readonly string[] },
  resolved: ResolvedCluster,
  live: LiveCluster,
): Promise<void> {
  const current = (await readAssignedAddresses(resolved, live)).get(name)?.split(',') ?? [];
  const addresses = new Set([...current, added ?? ''].filter((address) => address !== '' && !removed.includes(address)));
  await write(name, [...addresses].join(), resolved, live);
}
