// Restricts a command to the hosts in --limit and to the named components.
import { AppError } from '../errors/app-error.js';
import { nearestName } from '../errors/nearest.js';
import type { Action, ReadinessGateRef, Stage } from '../model/plan/action.js';
import type { Cluster, ComponentName } from '../model/cluster.js';
import type { Instance } from '../model/component.js';
import { applicationComponentOf, shortNameOf } from '../model/queries/applications.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { hostsNeededBy } from '../plan/selection-filter.js';
import type { UnreachableHostPolicy } from './connections.js';

export function requireHostsInInventory(cluster: Cluster, limit: readonly string[]): void {
  const names = cluster.hosts.map((host) => host.name);
  refuseUnknown('host', limit, names);
}

export function requireKnownComponents(resolved: ResolvedCluster, names: readonly string[]): void {
  refuseUnknown(
    'component',
    names.filter((name) => !resolved.components.some((component) => component === name)),
    resolved.components.map(shortNameOf),
  );
}

export function refuseUnknown(kind: string, names: readonly string[], known: readonly string[]): void {
  const unknownName = names.find((name) => !known.includes(name));
  if (unknownName === undefined) return;
  const guess = nearestName(unknownName, known);
  throw new AppError('USAGE', `There is no ${kind} "${unknownName}" in the inventory.`, {
    todo: [guess === undefined ? `Available ${kind}s: ${known.join(', ') || 'none'}.` : `Did you mean "${guess}"?`],
  });
}

export const hostAndComponentFilter =
  (limit: readonly string[], components: readonly string[]) =>
  ({ host, component }: Pick<Instance, 'host' | 'component'>): boolean =>
    (limit.length === 0 || limit.includes(host.name)) && (components.length === 0 || components.includes(component));

/** Separates out the actions on hosts outside --limit, and drops the readiness checks of the services that will not be started. */
export function applyHostLimit(
  stages: readonly Stage[],
  limit: readonly string[],
): { readonly stages: readonly Stage[]; readonly skipped: readonly Action[] } {
  if (limit.length === 0) return { stages, skipped: [] };
  const chosen = (action: Action, { ignoresLimit }: Stage): boolean => ignoresLimit === true || limit.includes(action.host);
  const skipped = stages.flatMap((stage) => stage.actions.filter((action) => !chosen(action, stage)));
  const notStarted = new Set(skipped.filter(({ kind }) => kind === 'service-start').map(({ host, component }) => `${host}/${component}`));
  const awaited = (gate: ReadinessGateRef): ReadinessGateRef => ({
    ...gate,
    hosts: gate.hosts.filter((host) => !notStarted.has(`${host}/${gate.component}`)),
  });
  return {
    stages: stages
      .map((stage) => ({
        ...stage,
        actions: stage.actions.filter((action) => chosen(action, stage)),
        ...(stage.before && { before: stage.before.map(awaited) }),
        after: stage.after.map(awaited),
      }))
      .filter((stage) => stage.actions.length > 0 || stage.late !== undefined),
    skipped,
  };
}

/** An application can be named without the prefix of its component. */
export const componentNamed = (name: string, { hosts }: Cluster): string =>
  hosts.some(({ roles }) => roles.includes(applicationComponentOf(name))) ? applicationComponentOf(name) : name;

/** A run that deploys `only` some components may also skip the hosts that those do not need. */
export function policyFor(
  only: readonly ComponentName[] | undefined,
  policy: UnreachableHostPolicy,
  cluster: Cluster,
): UnreachableHostPolicy {
  if (only === undefined || policy.skippable === 'any') return policy;
  const needed = hostsNeededBy(only, cluster);
  return { ...policy, skippable: [...policy.skippable, ...cluster.hosts.map(({ name }) => name).filter((name) => !needed.includes(name))] };
}
