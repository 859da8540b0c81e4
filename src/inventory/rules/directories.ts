// Rules for directories on the hosts: they must not overlap each other, the software or the files of fams-ops.
import type { Host } from '../../model/cluster.js';
import { validateHostPath, quoteForMessage } from '../schema/fields.js';
import type { KeyPath } from '../text/path.js';
import { isSetInInventory, inventoryPathOf, type InventoryRuleContext } from './context.js';

interface Directory {
  readonly path: string;
  readonly origin: KeyPath;
  readonly label: string;
}

export function checkDirectoryOverlap(context: InventoryRuleContext): void {
  const homes = new Map<string, number>();
  const byMachine = new Map<string, Directory[]>();
  for (const i of context.uniqueHosts) {
    const host = context.cluster.hosts[i];
    if (host === undefined || !checkHome(context, host, i, homes)) continue;
    if (host.java.home !== null) checkPath(context, inventoryPathOf(context, i, ['java', 'home']), host, host.java.home);
    const others = byMachine.get(machineKey(host)) ?? [];
    byMachine.set(machineKey(host), others);
    for (const directory of dataDirs(context, host, i)) {
      if (!checkPath(context, directory.origin, host, directory.path)) continue;
      checkReservedDirs(context, directory, host);
      checkOverlap(context, directory, others);
      others.push(directory);
    }
  }
}

/** Identifies a machine by its SSH endpoint and jump hosts, which is all that the inventory reveals. */
const machineKey = ({ connection, ssh }: Host): string =>
  connection === 'local' ? 'local' : [ssh.jump ?? '', ssh.host.toLowerCase(), String(ssh.port)].join(' ');

/** Returns false if the home directory is invalid. The caller then skips its subdirectories, which would repeat the error. */
function checkHome(context: InventoryRuleContext, host: Host, i: number, homes: Map<string, number>): boolean {
  const origin = inventoryPathOf(context, i, ['paths', 'home']);
  const fault = validateHostPath(host.home);
  if (!isSetInInventory(origin) && fault !== undefined) {
    const message = `the home directory ${quoteForMessage(host.home)} ${fault.message}`;
    context.problems.error(origin, message, 'Set a different one with paths: { home: /DIRECTORY }.');
    return false;
  }
  if (!checkPath(context, origin, host, host.home)) return false;
  const place = `${machineKey(host)} ${host.home}`;
  const first = homes.get(place);
  homes.set(place, first ?? i);
  if (first === undefined) return true;
  const hint = 'Give each host on a shared machine its own directory with paths: { home: /DIRECTORY }.';
  context.problems.error(origin, `has the same machine and home directory as ${context.problems.label('hosts', first)}`, hint);
  return false;
}

function dataDirs(context: InventoryRuleContext, host: Host, i: number): readonly Directory[] {
  return context.specs.flatMap(({ name, section }) =>
    Object.entries(host.settings[name]?.dirs ?? {}).flatMap(([key, paths]) => {
      const origin = inventoryPathOf(context, i, [section.key, ...(section.configDirs.includes(key) ? ['config'] : []), key]);
      const label = `the ${section.key} ${key} directory of ${host.name}`;
      return paths.map((path) => ({ path, origin, label }));
    }),
  );
}

/** Validates a directory after `~` expansion and list splitting; the schema only validated the text as written. */
function checkPath({ problems }: InventoryRuleContext, origin: KeyPath, { connection }: Host, path: string): boolean {
  if (path.startsWith('~')) {
    const hint = connection === 'local' ? 'Use "~/DIRECTORY" or an absolute path.' : 'Use an absolute path such as /home/fams/DIRECTORY.';
    problems.error(origin, 'starts with "~", which can only be expanded for the local user', hint);
    return false;
  }
  const fault = path === '' ? { message: 'contains an empty path' } : validateHostPath(path);
  problems.fault(origin, fault);
  return fault === undefined;
}

function checkReservedDirs({ problems, specs, cluster }: InventoryRuleContext, { path, origin }: Directory, { home }: Host): void {
  const software = specs.flatMap((spec) => spec.softwareDirs(cluster.software)).find((name) => contains(`${home}/${name}`, path));
  if (contains(path, home)) problems.error(origin, 'contains the home directory', 'Use a dedicated directory for the data.');
  else if (contains(`${home}/.fams-ops`, path))
    problems.error(origin, 'is inside .fams-ops, which the destroy command removes', 'Use a directory outside .fams-ops.');
  else if (software !== undefined) {
    const message = `is inside the installation directory ${software}, which fams-ops replaces as a whole`;
    problems.error(origin, message, 'Use a directory outside the installation directory.');
  }
}

function checkOverlap({ problems }: InventoryRuleContext, { path, origin }: Directory, others: readonly Directory[]): void {
  const other = others.find((dir) => contains(dir.path, path) || contains(path, dir.path));
  if (other === undefined) return;
  const relation = other.path === path ? 'is the same as' : contains(other.path, path) ? 'is inside' : 'contains';
  problems.error(origin, `${relation} ${other.label}`, 'Use separate directories that do not overlap.');
}

const contains = (outer: string, inner: string): boolean => inner === outer || inner.startsWith(outer === '/' ? '/' : `${outer}/`);
