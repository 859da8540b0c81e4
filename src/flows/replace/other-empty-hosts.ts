import type { HostName } from '../../model/cluster.js';
import { instanceHasNoData } from '../../plan/refusals/empty-brokers.js';
import type { ClusterObservation } from '../../run/observe.js';

/** Drops the facts of the other hosts with empty disks, so that the plan ignores them: lost hosts are replaced one at a time. */
export function omitOtherEmptyHosts<O extends ClusterObservation>(host: HostName, observation: O): O {
  const { resolved, facts } = observation;
  const isOtherEmptyHost = (name: HostName): boolean => {
    const placed = resolved.placed.filter(({ instance, layout }) => instance.host.name === name && layout.dataDirs.length > 0);
    return name !== host && placed.length > 0 && placed.every((candidate) => instanceHasNoData(candidate, facts));
  };
  return { ...observation, facts: new Map([...facts].filter(([name]) => !isOtherEmptyHost(name))) };
}
