// Records on a host which fams-ops version wrote its files. The write is not in the plan; it accompanies changes of files and ACLs.
import type { Cluster, Host } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { Action, Stage } from '../model/plan/action.js';
import { famsOpsVersionPath, famsOpsVersionOnHost } from '../plan/release.js';
import type { ApplyContext } from './context.js';
import { ActionResultCollector } from './ledger.js';
import { runActions } from './run-actions.js';

/** An older release would delete the ACLs that it does not know, as it would revert a file. */
const WRITING_KINDS: readonly string[] = ['file', 'bundle', 'secret', 'user-rights'];

/** Writes the fams-ops version to hosts before `work`, which may be interrupted; after it if their directory does not exist yet. */
export async function withToolVersionRecorded<T>(
  stages: readonly Stage[],
  facts: FactsByHost,
  context: ApplyContext,
  work: () => Promise<T>,
): Promise<T> {
  const { cluster } = context.resolved;
  const changedHosts = new Set(
    stages.flatMap(({ actions }) => actions.filter(({ kind }) => WRITING_KINDS.includes(kind)).map(({ host }) => host)),
  );
  const outdated = cluster.hosts.filter(
    (host) => changedHosts.has(host.name) && famsOpsVersionOnHost(host, cluster, facts) !== context.release,
  );
  const hasDirectory = (host: Host): boolean => facts.get(host.name)?.dirs[directoryOf(host, cluster)]?.kind === 'dir';
  const withoutDirectory = outdated.filter((host) => !hasDirectory(host));
  const releaseFile = (host: Host): UnplannedFile => ({ path: famsOpsVersionPath(cluster, host), text: `${context.release}\n` });
  await writeUnplannedFiles(outdated.filter(hasDirectory), releaseFile, context);
  return work().finally(() => writeUnplannedFiles(withoutDirectory, releaseFile, context));
}

const directoryOf = (host: Host, cluster: Cluster): string => famsOpsVersionPath(cluster, host).replace(/\/[^/]*$/, '');

interface UnplannedFile {
  readonly path: string;
  readonly text: string;
}

/** Writes a record of fams-ops to each host. A failure is no error, because no service depends on such a file. @returns where it was written */
export async function writeUnplannedFiles(
  hosts: readonly Host[],
  fileOf: (host: Host) => UnplannedFile,
  context: ApplyContext,
): Promise<readonly Host[]> {
  if (context.signal.aborted) return [];
  const silent = new ActionResultCollector(() => undefined);
  const withRoles = hosts.filter(({ roles }) => roles.length > 0);
  const results = await Promise.allSettled(withRoles.map((host) => runActions(fileAction(host, fileOf(host)), context, silent)));
  return withRoles.filter((_, i) => results[i]?.status === 'fulfilled');
}

/** An action needs a component, so a host without roles gets none. */
export function fileAction(host: Host, { path, text }: UnplannedFile): readonly Action[] {
  const [component] = host.roles;
  if (component === undefined) return [];
  const name = path.slice(path.lastIndexOf('/') + 1);
  const head = { id: `${host.name}/${name}`, host: host.name, component, summary: `write ${path}`, risks: [] };
  return [{ ...head, kind: 'file', path, text, mode: 0o644 }];
}
