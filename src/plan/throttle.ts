import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { actionHead, type Action, type Stage } from '../model/plan/action.js';
import type { ObservedCluster } from '../model/resolved.js';

/** Returns no stage while a reassignment or a log directory move is in progress, because it still needs the throttle. */
export function unthrottleStages({ resolved, facts, metadata }: ObservedCluster): readonly Stage[] {
  if (!metadata.ok || metadata.value.throttle === undefined || metadata.value.reassigning.length > 0) return [];
  if (metadata.value.isMovingLogDirs === true) return [];
  const host = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => facts.has(instance.host.name))?.instance.host.name;
  if (host === undefined) return [];
  const summary = 'remove the replication throttle of an interrupted reassignment';
  const action: Action = { ...actionHead(host, KAFKA_COMPONENT, 'unthrottle'), summary };
  return [{ id: 'unthrottle', title: 'Remove the replication throttle', actions: [action], width: 'all', ignoresLimit: true, after: [] }];
}
