// Reads the cluster time (by the hosts' clocks) and the offset samples of the last two hours.
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import { readOffsetSamples } from '../../kafka/live.js';
import type { KafkaAdminContext } from '../../run/kafka-context.js';
import type { TimeLagInputs } from './judge.js';

export async function readTimeLagInputs(
  kafka: Pick<KafkaAdminContext, 'resolved' | 'facts' | 'live'>,
): Promise<Omit<TimeLagInputs, 'earlier'>> {
  const samples = await readOffsetSamples(kafka.resolved, kafka.live, '2 hours');
  return { now: medianHostTime(kafka.facts), samples: samples.since === null ? null : samples };
}
