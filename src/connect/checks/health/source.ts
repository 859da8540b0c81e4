// Judges a source by its heartbeats. Without them, one that is frozen cannot be told from one that has nothing to read.
import { remedy } from '../../../model/checks/remedy.js';
import type { DeployedConnector } from '../../model/admin.js';
import { profileOf } from '../../model/plugins/registry.js';
import { checkAndRestart, secondsText, warning, type Limits, type Problem, type Unit } from './problem.js';

const MISSED_HEARTBEATS = 3;

export function judgeSource({ name, config }: DeployedConnector, tasks: readonly Unit[], limits: Limits): readonly Problem[] {
  const heartbeats = profileOf(config)?.heartbeats?.(config) ?? null;
  if (heartbeats === null) return [];
  const limitMs = Math.max(limits.stalledSeconds * 1000, MISSED_HEARTBEATS * heartbeats.intervalMs);
  return tasks.flatMap(({ id, activity }): readonly Problem[] => {
    if (activity === undefined) return [];
    const { idleMs, offsetAgeMs } = activity;
    if (idleMs > limitMs)
      return [warning(`task ${id} has written no record or heartbeat for ${secondsText(idleMs)}`, checkAndRestart(name))];
    if (heartbeats.advance === null || offsetAgeMs === null || offsetAgeMs <= limitMs) return [];
    const message = `the offsets of task ${id} have not advanced for ${secondsText(offsetAgeMs)}, although each heartbeat should move them`;
    return [warning(message, remedy`${heartbeats.advance} ${checkAndRestart(name)}`)];
  });
}
