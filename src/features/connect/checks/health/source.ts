// Judges a source by its state and its heartbeats. Without heartbeats, one that is frozen cannot be told from one that has nothing to read.
import { stateTopicsOf } from '../../model/plugin-clients.js';
import { conditional, destroys, remedy } from '../../../../model/checks/remedy.js';
import { formatList } from '../../../../util/text.js';
import type { DeployedConnector, StateTopicOffsets } from '../../model/admin.js';
import { profileOf } from '../../model/plugins/registry.js';
import { checkAndRestart, secondsText, warning, type Limits, type Problem, type Unit } from './problem.js';

const MISSED_HEARTBEATS = 3;
/** A new connector has written its state by then. */
const FIRST_STATE_MS = 120_000;

/** A task reads its state only when it starts, so it works on after the loss. */
export function judgeState(
  connector: DeployedConnector,
  tasks: readonly Unit[],
  offsets: StateTopicOffsets | undefined,
): readonly Problem[] {
  if (!tasks.some(({ activity }) => (activity?.committed ?? 0) > 0 || (activity?.runningMs ?? 0) > FIRST_STATE_MS)) return [];
  const fix = remedy`Restore the topic from a backup. Without one, run ${conditional(destroys('fams-ops connectors reset', connector.name))}, which copies everything again.`;
  return stateTopicsOf(connector).flatMap(({ name, isRebuilt }): readonly Problem[] => {
    const range = isRebuilt === true ? undefined : offsets?.get(name);
    if (range === null)
      return [{ status: 'unknown', message: `the offsets of topic ${name} could not be read`, fix: remedy`See the kafka.leader check.` }];
    if (range === undefined || range.start < range.end) return [];
    return [warning(`will fail at its next start, because topic ${name} has lost its records`, fix)];
  });
}

export function judgePublication({ name }: DeployedConnector, tasks: readonly Unit[]): readonly Problem[] {
  const tables = tasks.flatMap(({ activity }) => activity?.unpublished ?? []);
  if (tables.length === 0) return [];
  const fix = remedy`If a migration has replaced or renamed it, add it with ALTER PUBLICATION or correct table.include.list. Then empty its copy, and run ${conditional(destroys('fams-ops connectors reset', name))}, which copies everything again.`;
  return [warning(`copies no change of ${formatList(tables)}, which its publication lacks`, fix)];
}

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
