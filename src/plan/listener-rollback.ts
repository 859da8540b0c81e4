// Makes the first installation of `tls` reversible. It takes a restart, so a reload cannot undo it as it undoes a failed renewal.
import type { PlannedFile } from '../model/component.js';
import type { FactsByHost } from '../model/facts.js';
import type { Action, Stage } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { deferUntilRestart } from './software-switch.js';

/** Each broker gets its new config just before its restart, so that after a failure the others still have the one that works. */
export function withListenerRollback(stages: readonly Stage[], { placed }: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  const previousConfigOf = ({ host, component }: Action): PlannedFile | null => {
    const broker = placed.find(({ instance }) => instance.host.name === host && instance.component === component);
    if (broker?.layout.listenerCertificate === undefined || broker.instance.host.tls === undefined) return null;
    const { running, layout } = broker;
    if (running === null || running.hasListenerKeystore === true || layout.config === null) return null;
    const started = facts.get(host)?.files[layout.config.started];
    return started?.kind === 'file' && started.text !== null ? { path: layout.config.path, text: started.text, mode: 0o644 } : null;
  };
  const withRollback = (action: Action): Action => {
    const rollback = action.kind === 'service-restart' ? previousConfigOf(action) : null;
    return action.kind === 'service-restart' && rollback !== null ? { ...action, rollback } : action;
  };
  return deferUntilRestart(stages, (action) => action.kind === 'file' && action.path === previousConfigOf(action)?.path).map((stage) => ({
    ...stage,
    actions: stage.actions.map(withRollback),
  }));
}
