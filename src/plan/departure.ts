import type { FactsByHost } from '../model/facts.js';
import type { Layout, ResolvedInstances } from '../model/component.js';
import type { HostName } from '../model/cluster.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { Stage } from '../model/plan/action.js';
import { planHostSetup } from './prepare.js';

/**
 * Removes the departing hosts from the client bootstrap files. Files that a service reads at startup are left to `provision`, which does a
 * rolling restart.
 */
export function planBootstrapServersUpdate(resolved: ResolvedCluster, facts: FactsByHost, leaves: (host: HostName) => boolean): Stage {
  const stays = ({ name }: { readonly name: HostName }): boolean => !leaves(name);
  const remaining: ResolvedInstances = {
    ...resolved,
    cluster: { ...resolved.cluster, hosts: resolved.cluster.hosts.filter(stays) },
    instances: resolved.instances.filter(({ host }) => stays(host)),
  };
  const actions = remaining.cluster.hosts.flatMap(({ name }) => {
    const hostFacts = facts.get(name);
    if (hostFacts === undefined) return [];
    const placed = resolved.placed
      .filter(({ instance }) => instance.host.name === name)
      .flatMap((placement) =>
        resolved.specs
          .filter((spec) => spec.name === placement.instance.component)
          .map((spec) => ({ ...placement, layout: withChangedFiles(placement.layout, spec.layout(placement.instance, remaining)) })),
      );
    // A host that does not have the file yet gets it from `provision`.
    return planHostSetup(placed, hostFacts).filter((action) => action.kind === 'file' && hostFacts.files[action.path]?.kind === 'file');
  });
  const title = 'Remove the departing hosts from the client configs';
  return { id: 'departure', title, actions, width: 'all', ignoresLimit: true, after: [] };
}

/** Returns `after` with only the files that differ from `before`, or with no files if the change would require a restart. */
function withChangedFiles(before: Layout, after: Layout): Layout {
  const texts = new Map(before.files.map(({ path, text }) => [path, text]));
  const same = after.service.fingerprint === before.service.fingerprint;
  return { ...after, files: same ? after.files.filter(({ path, text }) => texts.get(path) !== text) : [] };
}
