// Switches each node to new software just before its own restart, so that a node that crashes or reboots earlier keeps its old release.
import type { FactsByHost } from '../model/facts.js';
import type { Action, Stage } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { startedRecently } from './readiness-gates.js';

/** Moves the writes of start scripts that switch software to just before the restart of their service. */
export const deferSoftwareSwitch = (stages: readonly Stage[], resolved: ResolvedCluster, facts: FactsByHost): readonly Stage[] =>
  deferUntilRestart(stages, (action) => isDeferrableSwitch(action, resolved, facts));

/** Moves the selected file actions to just before the restart of their service, if the plan has one. */
export function deferUntilRestart(stages: readonly Stage[], isSelected: (action: Action) => boolean): readonly Stage[] {
  const all = stages.flatMap(({ actions }) => actions);
  const switches = all.filter(isSelected);
  const switchesBefore = (restart: Action): readonly Action[] =>
    restart.kind === 'service-restart'
      ? switches.filter(({ host, component }) => host === restart.host && component === restart.component)
      : [];
  const deferred = new Set(all.flatMap(switchesBefore));
  return stages
    .map((stage) => ({ ...stage, actions: stage.actions.flatMap((one) => (deferred.has(one) ? [] : [...switchesBefore(one), one])) }))
    .filter(({ actions }) => actions.length > 0);
}

function isDeferrableSwitch(action: Action, { placed }: ResolvedCluster, facts: FactsByHost): boolean {
  if (action.kind !== 'file') return false;
  const node = placed.find(({ instance, layout }) => instance.host.name === action.host && layout.service.watched.includes(action.path));
  const host = facts.get(action.host);
  const [deployed, service] = [host?.files[action.path], host?.services[action.component]];
  if (node === undefined || host === undefined || service === undefined || deployed?.kind !== 'file') return false;
  // A crash-looping node, as after a failed upgrade, would block the rolling restart. Update it first, so that its next start recovers it.
  if (service.restarts > 0 && startedRecently(service, host.clockMs)) return false;
  return node.layout.bundles.some(({ dir }) => action.text.includes(`${dir}/`) && deployed.text?.includes(`${dir}/`) === false);
}
