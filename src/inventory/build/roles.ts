// Assigns components to hosts. `roles` affects only its own host; the default roles are spread over the hosts without `roles`.
import type { ComponentName } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import type { HostEntry } from '../schema/schema.js';
import { normalizeHostEntry } from '../text/accessors.js';
import { isExampleJob } from '../../model/queries/jobs.js';

/** Which roles a host without `roles` can get: `all`, `storage` (brokers and the metadata quorum), or those and `spark` without its jobs. */
type DefaultRoleScope = 'all' | 'storage' | 'spark';

/** Returns the components of each host, in start order. */
export function assignRoles(
  entries: readonly HostEntry[],
  specs: readonly ComponentSpec[],
  defaults: DefaultRoleScope,
): readonly (readonly ComponentName[])[] {
  const explicitRoles = entries.map((entry) => normalizeHostEntry(entry).roles);
  const defaultHosts = explicitRoles.flatMap((roles, i) => (roles === undefined ? [i] : []));
  const assigned = new Set(explicitRoles.flatMap((roles) => roles ?? []));
  const defaultSpecs = specs.filter((spec) => isAssignedByDefault(spec, specs, assigned, defaults));
  return explicitRoles.map((roles, i) => {
    if (roles !== undefined) return specs.filter(({ name }) => roles.includes(name)).map(({ name }) => name);
    const position = defaultHosts.indexOf(i);
    return defaultSpecs.filter((spec) => isPlacedOnHostByDefault(spec, position, defaultHosts.length)).map(({ name }) => name);
  });
}

/** Spark and job roles are defaults unless hosts list some with all their dependencies. A listed master or job gets no second copy. */
function isAssignedByDefault(
  spec: ComponentSpec,
  specs: readonly ComponentSpec[],
  assigned: ReadonlySet<string>,
  scope: DefaultRoleScope,
): boolean {
  if (spec.tier === 'storage') return true;
  if (scope === 'spark' && isExampleJob(spec.name)) return false;
  if (scope === 'storage' || (spec.placement !== 'all' && assigned.has(spec.name))) return false;
  const streaming = specs.filter(({ name, tier }) => tier === 'streaming' && assigned.has(name));
  const isStreaming = (name: string): boolean => specs.some((other) => other.name === name && other.tier === 'streaming');
  const isComplete = streaming.every(({ needs }) => needs.every((need) => assigned.has(need) || !isStreaming(need)));
  return streaming.length === 0 || !isComplete;
}

/** Whether the default placement puts the component on host `i` of `hosts` hosts. */
export function isPlacedOnHostByDefault({ placement }: ComponentSpec, i: number, hosts: number): boolean {
  switch (placement) {
    case 'all':
      return true;
    case 'odd':
      return i < defaultQuorumSize(hosts);
    case 'first':
      return i === 0;
    case 'last':
      return i === hosts - 1;
    case 'explicit':
      return false;
  }
}

/** A quorum of five tolerates two failures. */
const MAX_DEFAULT_QUORUM_SIZE = 5;

/** Always odd: each write waits for a majority, and an even quorum tolerates no more failures than the next smaller odd one. */
export const defaultQuorumSize = (hosts: number): number => Math.min(hosts % 2 === 0 ? hosts - 1 : hosts, MAX_DEFAULT_QUORUM_SIZE);
