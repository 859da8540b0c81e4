// Plans the hosts' part of `launch NAME...`.
// Invariant: it changes no service but the named ones, except to start what they need, and replaces no file that another one uses.
import { basename } from 'node:path/posix';
import { refusal, type AppError } from '../errors/app-error.js';
import type { ComponentName } from '../model/cluster.js';
import type { Layout } from '../model/component.js';
import type { FactsByHost, HostFacts } from '../model/facts.js';
import type { Action, Plan } from '../model/plan/action.js';
import { shortNameOf } from '../model/queries/applications.js';
import { placedInstancesOf } from '../model/queries/instances.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { isServiceActive } from '../service-files/actions.js';
import { formatList } from '../util/text.js';
import { filterComponents } from './component-filter.js';
import { selectionFilter } from './selection-filter.js';
import { orphanedServices } from './orphans.js';
import { planLaunch, requiredStep } from './plan.js';

/** @param tier the whole streaming tier */
export function planSelectedLaunch(
  tier: ResolvedCluster,
  facts: FactsByHost,
  only: readonly ComponentName[],
): Plan & { readonly refusals: readonly AppError[] } {
  const selected = filterComponents(tier, selectionFilter(only, tier.cluster));
  const isLeftRunning = (component: ComponentName): boolean =>
    !only.includes(component) && [...facts.values()].some(({ services }) => isServiceActive(services[component]));
  const deployed = filterComponents(selected, (component) => !isLeftRunning(component));
  const others = filterComponents(tier, (component) => !deployed.components.includes(component));
  const plan = planLaunch(deployed, facts);
  const actions = plan.stages.flatMap((stage) => stage.actions);
  const obstacles = [
    ...outdatedServices(filterComponents(selected, isLeftRunning), facts),
    ...[...facts.values()].flatMap((host) => sharedChanges(actions, others, host)),
  ];
  if (obstacles.length === 0) return { ...plan, refusals: [] };
  const problem = `Cannot launch only ${formatList(only.map(shortNameOf))}: ${obstacles.join('; ')}.`;
  const todo = ['Run "fams-ops launch" without names, which updates them together. "fams-ops launch --plan" shows what it restarts.'];
  return { ...plan, refusals: refusal('RISK_REFUSED', problem, { todo }) };
}

/** A driver cannot use a master or a worker that has another version, address or secret. */
function outdatedServices(needed: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const outdated = needed.placed.filter((placed) => requiredStep(placed, facts) === 'restart').map(({ instance }) => instance);
  const components = new Set([...outdated, ...orphanedServices(needed, facts)].map(({ component }) => component));
  return components.size === 0 ? [] : [`${formatList([...components])} must be updated first`];
}

/** A stopped service counts too, because its next start would combine its old files with the new ones. */
function sharedChanges(actions: readonly Action[], others: ResolvedCluster, host: HostFacts): readonly string[] {
  // A rotation of the CA is designed to replace the truststore under running services.
  const changes = actions.filter((one) => one.host === host.host && !(one.kind === 'file' && one.text === others.trust?.authorities));
  const affected = others.components
    .filter((component) => (host.services[component]?.state ?? 'absent') !== 'absent')
    .flatMap((component) => {
      const layout = placedInstancesOf(others, component).find(({ instance }) => instance.host.name === host.host)?.layout;
      return changes.flatMap((action) => sharedPathOf(action, layout, host) ?? []).map((path) => ({ component, path }));
    });
  if (affected.length === 0) return [];
  const files = formatList([...new Set(affected.map(({ path }) => basename(path)))], 3);
  const users = formatList([...new Set(affected.map(({ component }) => shortNameOf(component)))]);
  return [`on ${host.host}, that would change files that are shared with ${users} (${files})`];
}

/** @param other the layout of another service. One that has left the host in the inventory has none, and may use any shared file. */
function sharedPathOf(action: Action, other: Layout | undefined, host: HostFacts): string | undefined {
  if (action.kind !== 'bundle' && action.kind !== 'file' && action.kind !== 'secret') return undefined;
  const path = action.kind === 'bundle' ? action.use.dir : action.path;
  if (basename(path).includes(`${action.component}.`)) return undefined;
  // The deployed list, because the inventory may have changes for that service too.
  const list = other && host.files[`${other.service.base}/bin/${other.service.component}.watched`];
  const mayWatch = (file: string): boolean => list?.kind !== 'file' || list.text?.split('\n').includes(file) !== false;
  if (action.kind === 'bundle')
    return (host.bundles[path]?.kind ?? 'absent') !== 'absent' && mayWatch(action.use.digestFile) ? path : undefined;
  if (action.kind === 'secret') return host.secrets[path]?.kind === 'there' ? path : undefined;
  const isUsed = mayWatch(path) || other?.files.some((file) => file.path === path) === true;
  return isUsed && host.files[path]?.kind === 'file' ? path : undefined;
}
