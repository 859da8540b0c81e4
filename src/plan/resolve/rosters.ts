// Looks up the ids of hosts that cannot report their own in the node id lists ("rosters") stored on the other hosts.
import { mostFrequent } from '../../util/collections.js';
import { hostDirsOf } from '../../service-files/paths.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import type { FactsByHost } from '../../model/facts.js';

export interface NodeIdsFromLists {
  /** For each inventory host, the id that most of the stored node id lists agree on. */
  readonly ids: ReadonlyMap<HostName, number>;
  /** All ids in any stored node id list, including those of departed hosts. */
  readonly everUsed: readonly number[];
}

export function readNodeIdLists(cluster: Cluster, { roster }: ComponentSpec, facts: FactsByHost): NodeIdsFromLists {
  if (roster === null) return { ids: new Map(), everUsed: [] };
  const rosters = cluster.hosts.flatMap((host) => {
    const file = facts.get(host.name)?.files[`${hostDirsOf(cluster, host).conf}/${roster.file}`];
    return file?.kind === 'file' && file.text !== null ? [roster.read(file.text)] : [];
  });
  const ids = cluster.hosts.flatMap(({ name, address }) => {
    // Sorted, so that the lowest id wins a tie.
    const id = mostFrequent(rosters.flatMap((entries) => entries.get(address) ?? []).toSorted((a, b) => a - b));
    return id === null ? [] : [[name, id] as const];
  });
  return { ids: new Map(ids), everUsed: [...new Set(rosters.flatMap((entries) => [...entries.values()]))] };
}
