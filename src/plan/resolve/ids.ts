// Assigns instance ids. A recorded id always wins, an id in the inventory must match it, and a new host gets an unused id.
import { placedInstancesOf } from '../../model/queries/instances.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import type { ComponentSpec, Instance } from '../../model/component.js';
import type { FactsByHost, DataDirIdentity } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { parseJsonObject } from '../../util/json.js';
import { damagedIdentityAdvice } from './damaged-identity.js';

export type AssignedNodeId = Pick<Instance, 'id' | 'idSource'>;

export type NodeIdentitiesByHost = ReadonlyMap<HostName, DataDirIdentity>;

export interface KnownNodeIds {
  readonly records: NodeIdentitiesByHost;
  /** Ids in the deployed config, for hosts without an identity file. */
  readonly deployed: ReadonlyMap<HostName, number>;
  /** Ids from the node id lists stored on other hosts, for hosts that cannot report their own. */
  readonly fromRosters: ReadonlyMap<HostName, number>;
  /** Ids in the hosts' node id lists or in replica assignments, even if no inventory host has them. */
  readonly inUse: readonly number[];
  /** Unreachable hosts. Their ids are unknown, but they are not assumed to be new. */
  readonly unreachable: ReadonlySet<HostName>;
}

/** A new host gets a higher id than any used before, because a server with a lower id may fail to join a running ZooKeeper ensemble. */
export function assignNodeIds(cluster: Cluster, spec: ComponentSpec, known: KnownNodeIds): ReadonlyMap<HostName, AssignedNodeId> {
  const { records, deployed, fromRosters, inUse, unreachable } = known;
  const range = spec.id;
  const hosts = cluster.hosts.filter((host) => host.roles.includes(spec.name));
  if (range === null) return new Map(hosts.map((host) => [host.name, { id: 0, idSource: 'assumed' }]));
  const fixed = new Map<HostName, AssignedNodeId>();
  for (const host of hosts) {
    const recorded = records.get(host.name)?.id;
    const explicit = host.ids[spec.name];
    if (recorded !== undefined) fixed.set(host.name, { id: recorded, idSource: 'recorded' });
    else if (explicit !== undefined) fixed.set(host.name, { id: explicit, idSource: 'inventory' });
  }
  for (const ids of [deployed, fromRosters])
    for (const { name } of hosts) {
      const id = ids.get(name);
      if (id !== undefined && !fixed.has(name) && ![...fixed.values()].some((other) => other.id === id))
        fixed.set(name, { id, idSource: 'recorded' });
    }
  const ids = new Map(fixed);
  const taken = new Set([...fixed.values()].map((identity) => identity.id));
  const unassigned = [...hosts.entries()].flatMap(([i, { name }]) => (ids.has(name) ? [] : [{ name, byPosition: range.first + i }]));
  const assign = (name: HostName, id: number): void => {
    taken.add(id);
    ids.set(name, { id, idSource: 'assumed' });
  };
  // If node id lists exist, a host that is in none of them is new.
  const guessed = unassigned.filter(({ name }) => unreachable.has(name) && fromRosters.size === 0);
  for (const { name, byPosition } of guessed) {
    // If the cluster uses an id that no reachable host has, that id most likely belongs to this unreachable host.
    const [lost = byPosition, ...others] = inUse.filter((id) => !taken.has(id)).toSorted((a, b) => a - b);
    assign(name, freeId(taken, others.includes(byPosition) ? byPosition : lost));
  }
  for (const id of inUse) taken.add(id);
  const last = Math.max(-1, ...inUse);
  for (const host of unassigned) if (!guessed.includes(host)) assign(host.name, freeId(taken, Math.max(host.byPosition, last + 1)));
  return ids;
}

const freeId = (taken: ReadonlySet<number>, preferred: number): number => (taken.has(preferred) ? Math.max(...taken) + 1 : preferred);

/** Reads a component's identity records by host, and refuses those that are unreadable or inconsistent. */
export function readNodeIdentities(
  resolved: ResolvedCluster,
  spec: ComponentSpec,
  facts: FactsByHost,
): { records: NodeIdentitiesByHost; refusals: readonly AppError[] } {
  const { name, title } = spec;
  const records = new Map<HostName, DataDirIdentity>();
  const refusals = placedInstancesOf(resolved, name).flatMap((node) =>
    node.layout.dataDirs.flatMap((dataDir) => {
      const { host } = node.instance;
      const { path } = dataDir;
      const dir = facts.get(host.name)?.dirs[path];
      if (dir?.kind !== 'dir' || dir.identity === null) return [];
      const record = parseIdentityRecord(dir.identity);
      const other = records.get(host.name) ?? record;
      const problem =
        record === null
          ? 'its fams-ops.json cannot be read'
          : record.cluster !== resolved.cluster.name || record.component !== name
            ? `it belongs to ${record.component} ${record.id} of cluster "${record.cluster}"`
            : other !== null && other.id !== record.id
              ? `it has id ${record.id}, but another data directory of the same ${title} has id ${other.id}`
              : null;
      if (record !== null && problem === null) records.set(host.name, record);
      if (problem === null) return [];
      return refusal('IDENTITY_REFUSED', `Cannot use data directory ${path} on ${host.name}: ${problem}.`, {
        where: { host: host.name, file: `${path}/fams-ops.json` },
        todo: [
          ...damagedIdentityAdvice(node, spec, dataDir, facts),
          'Set a different directory in the inventory, or reattach the correct disk to the host.',
        ],
      });
    }),
  );
  return { records, refusals };
}

/** Refuses inventory ids that differ from the recorded ones, and duplicate ids. */
export function checkNodeIdConflicts(
  { hosts }: Cluster,
  { name, title, id: range }: ComponentSpec,
  records: NodeIdentitiesByHost,
): readonly AppError[] {
  const holders = new Map<number, HostName>();
  return hosts.flatMap((host) => {
    const explicit = host.ids[name];
    const id = records.get(host.name)?.id ?? explicit;
    if (range === null || id === undefined || !host.roles.includes(name)) return [];
    const [instance, where] = [`${title} ${id}`, { host: host.name }];
    if (explicit !== undefined && id !== explicit)
      return refusal('IDENTITY_REFUSED', `${host.name} has the data of ${instance}, but the inventory has ${range.key}: ${explicit}.`, {
        where,
        todo: [`Set ${range.key}: ${id} for ${host.name}, or omit the key to keep the recorded id.`],
      });
    const other = holders.get(id);
    holders.set(id, host.name);
    if (other === undefined) return [];
    return refusal('IDENTITY_REFUSED', `${other} and ${host.name} both claim to be ${instance}.`, {
      where,
      todo: [
        'One of them has a copied data directory or a conflicting id in the inventory. Find out which, then move the copy away or fix the id.',
      ],
    });
  });
}

export function parseIdentityRecord(text: string): DataDirIdentity | null {
  const { schemaVersion, cluster, component, id } = parseJsonObject(text) ?? {};
  if (schemaVersion !== 1 || typeof cluster !== 'string' || typeof component !== 'string' || typeof id !== 'number') return null;
  return { schemaVersion, cluster, component, id };
}
