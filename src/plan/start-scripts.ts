// Switches each node to new software just before its own restart, so that a node that crashes or reboots earlier keeps its old release.
import type { FactsByHost } from '../model/facts.js';
import type { Action } from '../model/plan/action.js';
import type { Stage } from '../model/plan/stage.js';
import type { ResolvedCluster } from '../model/resolved.js';

/** Moves the writes of start scripts that switch software into the rolling restart of their service. */
export function deferSoftwareSwitch(stages: readonly Stage[], resolved: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  const switches = stages.flatMap(({ actions }) => actions).filter((action) => switchesSoftware(action, resolved, facts));
  const switchBefore = (restart: Action): readonly Action[] =>
    restart.kind === 'service-restart'
      ? switches.filter(({ host, component }) => host === restart.host && component === restart.component)
      : [];
  const deferred = new Set(stages.flatMap(({ width, actions }) => (width === 'one' ? actions.flatMap(switchBefore) : [])));
  return stages
    .map((stage) => ({
      ...stage,
      actions:
        stage.width === 'one'
          ? stage.actions.flatMap((action) => [...switchBefore(action), action])
          : stage.actions.filter((action) => !deferred.has(action)),
    }))
    .filter(({ actions }) => actions.length > 0);
}

function switchesSoftware(action: Action, { placed }: ResolvedCluster, facts: FactsByHost): boolean {
  if (action.kind !== 'file') return false;
  const node = placed.find(({ instance, layout }) => instance.host.name === action.host && layout.service.run === action.path);
  const deployed = facts.get(action.host)?.files[action.path];
  if (node === undefined || deployed?.kind !== 'file') return false;
  return node.layout.bundles.some(({ dir }) => action.text.includes(`${dir}/`) && deployed.text?.includes(`${dir}/`) === false);
}
