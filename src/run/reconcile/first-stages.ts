// The stages that precede those of any command.
import { usersAndAclsSource } from '../../kafka/live.js';
import type { Stage } from '../../model/plan/action.js';
import { placeholderStages, startsOrStopsNodes } from '../../plan/migrations/scram-placeholders.js';
import { unthrottleStages } from '../../plan/throttle.js';
import type { ObservationWithReadCache } from '../observe.js';

/** @param isProvision whether the command brings the Kafka tier in line with the inventory */
export async function firstStagesOf(
  stages: readonly Stage[],
  isProvision: boolean,
  observation: ObservationWithReadCache,
): Promise<readonly Stage[]> {
  const { metadata, reads, resolved } = observation;
  const isRestart = startsOrStopsNodes(stages, observation);
  const hasPasswords = metadata.ok && metadata.value.brokers.length > 0 && resolved.cluster.access !== 'open';
  if (!hasPasswords || !(isRestart || isProvision)) return unthrottleStages(observation);
  // If this cannot be read, the gate after each restart still stops the run at the first broker that has lost a password.
  const security = await reads.read(usersAndAclsSource);
  const placeholders = security.ok && security.value !== null ? placeholderStages(security.value, isRestart, observation) : [];
  return [...unthrottleStages(observation), ...placeholders];
}
