// Rules across hosts: addresses, names, ids and ports must be unique, and roles must exist and have their dependencies.
import { componentSpecs } from '../../registry/specs.js';
import { nearestName } from '../../errors/nearest.js';
import { declaredNodeIdOf, normalizeHostEntry, inventorySectionOf } from '../text/accessors.js';
import type { ComponentName } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import { inventorySectionSpecs } from '../sections.js';
import { isSetInInventory, inventoryPathOf, type InventoryRuleContext } from './context.js';
import { checkMetricsPorts } from './metrics.js';
import { checkSshSettings } from './ssh.js';

export function checkInventoryHosts(context: InventoryRuleContext): void {
  checkIds(context);
  checkPorts(context);
  checkMetricsPorts(context);
  checkRoleDependencies(context);
  checkUnusedSettings(context);
  checkRacks(context);
  checkSshSettings(context);
}

const isComponent = (role: string): boolean => componentSpecs.some(({ name }) => name === role);

/** Reports unknown roles; true if there are none. Takes a partial context, because `hostsValid` is computed from the result. */
export function checkHostRolesExist({
  inventory,
  specs: releaseSpecs,
  problems,
}: Pick<InventoryRuleContext, 'inventory' | 'specs' | 'problems'>): boolean {
  const validRoles: readonly string[] = releaseSpecs.map((spec) => spec.name);
  let allKnown = true;
  for (const [i, entry] of inventory.hosts.entries()) {
    const roles = normalizeHostEntry(entry).roles ?? [];
    for (const [j, role] of roles.entries()) {
      const path = ['hosts', i, 'roles', j];
      if (!validRoles.includes(role)) {
        allKnown = false;
        // One error at its section is enough.
        if (
          componentSpecs.some(({ name, unsupportedHint }) => name === role && unsupportedHint !== undefined) &&
          inventorySectionOf(inventory, role) !== undefined
        )
          continue;
        problems.error(path, 'unknown role', () => {
          if (isComponent(role)) return `This role is not available with this Kafka release. Valid roles: ${validRoles.join(', ')}.`;
          const guess = nearestName(role, validRoles);
          return guess === undefined ? `Valid roles: ${validRoles.join(', ')}.` : `Did you mean "${guess}"?`;
        });
      } else if (roles.indexOf(role) < j) problems.error(path, 'duplicate role', 'Remove the duplicate.');
    }
  }
  return allKnown;
}

/** @returns indexes of the hosts that are not duplicates; later rules skip duplicates to avoid follow-up errors */
export function checkDuplicateHosts(context: Pick<InventoryRuleContext, 'cluster' | 'inventory' | 'problems'>): ReadonlySet<number> {
  const { cluster, inventory, problems } = context;
  const seen = new Map<string, number>();
  const uniqueHosts = new Set<number>();
  for (const [i, host] of cluster.hosts.entries()) {
    const first = seen.get(host.name.toLowerCase());
    if (first === undefined) {
      seen.set(host.name.toLowerCase(), i);
      uniqueHosts.add(i);
      continue;
    }
    const entry = inventory.hosts[i];
    const path = typeof entry === 'string' ? ['hosts', i] : ['hosts', i, entry?.name === undefined ? 'address' : 'name'];
    const sameAddress = cluster.hosts[first]?.address.toLowerCase() === host.address.toLowerCase();
    if (sameAddress) problems.error(path, `duplicates ${problems.label('hosts', first)}`, 'List each host only once.');
    else problems.error(path, `duplicates the name of ${problems.label('hosts', first)}`, 'Give each host a unique name.');
  }
  return uniqueHosts;
}

function checkIds({ inventory, specs, problems, uniqueHosts }: InventoryRuleContext): void {
  for (const spec of specs) {
    const seen = new Map<number, number>();
    for (const i of uniqueHosts) {
      const id = declaredNodeIdOf(normalizeHostEntry(inventory.hosts[i] ?? ''), spec);
      const first = id === undefined ? undefined : seen.get(id);
      if (first !== undefined && spec.id !== null) {
        const message = `${String(id)} is already the ${spec.id.key} of ${problems.label('hosts', first)}`;
        problems.error(['hosts', i, spec.id.key], message, 'Give each host a unique id.');
      } else if (id !== undefined) seen.set(id, i);
    }
  }
}

interface PortBinding {
  readonly i: number;
  readonly component: string;
  readonly name: string;
}

function checkPorts(context: InventoryRuleContext): void {
  const seen = new Map<string, PortBinding>();
  const reported = new Set<string>();
  for (const i of context.uniqueHosts) {
    const host = context.cluster.hosts[i];
    for (const spec of context.specs) {
      for (const [name, port] of Object.entries(host?.settings[spec.name]?.ports ?? {})) {
        const place = `${host?.address.toLowerCase() ?? ''}:${port}`;
        const first = seen.get(place);
        const current = { i, component: spec.name, name };
        if (first === undefined) seen.set(place, current);
        else if (!reported.has(`${first.i} ${i}`)) {
          reported.add(`${first.i} ${i}`);
          reportPortConflict(context, port, first, current);
        }
      }
    }
  }
}

function reportPortConflict(context: InventoryRuleContext, port: number, first: PortBinding, current: PortBinding): void {
  const sectionKey = (binding: PortBinding): string =>
    context.specs.find((spec) => spec.name === binding.component)?.section.key ?? binding.component;
  const origin = (binding: PortBinding) => inventoryPathOf(context, current.i, [sectionKey(binding), 'ports', binding.name]);
  if (first.i !== current.i) {
    const message = `has the same address as ${context.problems.label('hosts', first.i)}, and both listen on port ${port}`;
    context.problems.error(origin(current), message, 'Give this host a different address or different ports.');
    return;
  }
  // When a default port conflicts with an explicitly set one, report the error at the explicit one.
  const [reported, other] = isSetInInventory(origin(current)) ? [current, first] : [first, current];
  const message = `${port} is already used as the ${other.name} port of ${other.component}`;
  context.problems.error(origin(reported), message, 'Each port on a host must be unique.');
}

function checkRoleDependencies({ cluster, specs, problems, hostsValid }: InventoryRuleContext): void {
  if (!hostsValid) return;
  for (const [i, { roles, byDefault }] of cluster.hosts.entries())
    if (roles.length === 0 && byDefault !== true)
      problems.error(
        ['hosts', i, 'roles'],
        'is an empty list',
        'Add at least one entry, or run an application here. To retire the host, run "fams-ops destroy --limit HOST" with the previous inventory, then remove the host.',
      );
  const has = (name: ComponentName): boolean => cluster.hosts.some((host) => host.roles.includes(name));
  for (const { name, needs } of specs.filter((spec) => has(spec.name)))
    for (const need of needs.filter((role) => !has(role)))
      problems.error(['hosts'], `no host has the ${need} role, which ${name} requires`, `Add ${need} to the roles of at least one host.`);
}

/** Warns about settings for a role that the host does not have, which would otherwise be silently ignored. */
function checkUnusedSettings({ cluster, inventory, specs, problems, hostsValid }: InventoryRuleContext): void {
  if (!hostsValid) return;
  for (const [i, entry] of inventory.hosts.entries()) {
    const host = normalizeHostEntry(entry);
    const lacks = ({ name }: ComponentSpec): boolean => cluster.hosts[i]?.roles.includes(name) === false;
    const warn = (key: string, roles: readonly ComponentSpec[]): void => {
      const named = roles.map(({ name }) => name).join(' or ');
      problems.warning(['hosts', i, key], `has no effect: this host does not have the ${named} role`, 'Remove this key, or add the role.');
    };
    for (const { key, specs: sharing } of inventorySectionSpecs(specs))
      if (inventorySectionOf(host, key) && sharing.every(lacks)) warn(key, sharing);
    for (const spec of specs.filter(lacks)) if (spec.id && declaredNodeIdOf(host, spec) !== undefined) warn(spec.id.key, [spec]);
  }
}

function checkRacks({ cluster, problems, hostsValid }: InventoryRuleContext): void {
  const brokers = [...cluster.hosts.entries()].filter(([, { roles }]) => roles.includes('kafka'));
  const someHaveRack = brokers.some(([, { rack }]) => rack !== undefined);
  for (const [i, { rack, settings }] of brokers) {
    const configured = settings.kafka?.config['broker.rack'];
    if (configured !== undefined && rack !== undefined && configured !== rack)
      problems.error(['hosts', i, 'rack'], 'differs from broker.rack in the Kafka config', 'Both mean the same. Remove broker.rack.');
    if (rack === undefined && someHaveRack && hostsValid)
      problems.warning(
        ['hosts', i],
        `${cluster.hosts[i]?.name ?? ''} has no rack, but other brokers have one`,
        'Set rack on every broker host.',
      );
  }
}
