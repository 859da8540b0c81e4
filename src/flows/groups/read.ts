// Reads the groups with their stalls, the cluster time (by the hosts' clocks) and the offset samples of the last two hours.
import { stateDirOf } from '../../apply/journal.js';
import { readGroupsWithStalls, readOffsetSamples, type GroupsWithOffsets } from '../../kafka/live.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { KafkaAdminContext } from '../../run/kafka-context.js';
import type { TimeLagInputs } from './judge.js';

export async function readGroupsWithTiming(
  { admin, resolved, metadata, facts, live }: Pick<KafkaAdminContext, 'admin' | 'resolved' | 'metadata' | 'facts' | 'live'>,
  env: NodeJS.ProcessEnv,
  sampling: Promise<OffsetSamples> = readOffsetSamples(resolved, live, '2 hours'),
): Promise<GroupsWithOffsets & { readonly timing: Omit<TimeLagInputs, 'earlier'> }> {
  const now = medianHostTime(facts);
  const inputs = { admin, resolved, facts, metadata, now, readSamples: () => sampling, stateDir: stateDirOf(resolved.cluster.name, env) };
  const [read, samples] = await Promise.all([readGroupsWithStalls(inputs, 'all'), sampling]);
  return { ...read, timing: { now, samples: samples.since === null ? null : samples } };
}
