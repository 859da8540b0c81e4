import { check, facts, ok, warn, remedy, ops, conditional } from '../../../../model/checks/check.js';
import type { Finding } from '../../../../model/check.js';
import type { ProducerSettings } from '../../../../model/cluster.js';
import type { HostFacts } from '../../../../model/facts.js';
import type { StreamingJobState } from '../../../../model/streaming.js';
import { isFinding, recentJobStateOrFinding } from '../../checks/job-state.js';
import { ageByHostClockMs } from '../../job-state.js';
import { PRODUCER_JOB } from '../../../../model/queries/jobs.js';
import { flatMapWithFacts } from '../../../../model/queries/instances.js';

const LIMITS = { silentSeconds: 60, leastPercent: 50, settleSeconds: 90 };

export const producerSends = check({
  id: 'producer.sends',
  title: 'The producer is sending page-view events',
  needs: { facts },
  of: PRODUCER_JOB,
  dependsOn: [PRODUCER_JOB],
  transient: true,
  // Only the findings about a producer that delivers nothing have a word as their value.
  impact: ({ status, value }) => (status === 'warn' && typeof value === 'string' ? 'hot-list-input' : null),
  limits: LIMITS,
  explain:
    'Checks that the producer is running, has reported its state within silentSeconds, and has had every record acknowledged by all ' +
    'replicas. After settleSeconds of uptime, its rate over the last 30 seconds must be at least leastPercent of the minimum ' +
    'configured in streaming.producer. Problems are only warnings, because no Kafka client depends on the producer. A failed record ' +
    'is not in the topic, and stays in the failure count until the producer restarts.',
  judge: ({ facts }, resolved, placed, limits) =>
    flatMapWithFacts(placed, facts, (placement, host): readonly Finding[] => {
      const state = recentJobStateOrFinding(placement, host, limits.silentSeconds * 1000);
      return [isFinding(state) ? { ...state, status: 'warn' } : judgeState(host, state, resolved.cluster.streaming.producer, limits)];
    }),
});

function judgeState(host: HostFacts, job: StreamingJobState, settings: ProducerSettings, limits: typeof LIMITS): Finding {
  const { state, sent = 0, acknowledged = 0, failed = 0, perSecond, reason } = job;
  const target = `${host.host}/${PRODUCER_JOB}`;
  const rate = perSecond === undefined ? 'rate unknown' : `${perSecond.toFixed(1)} per second`;
  const stats = `${acknowledged} of ${sent} records acknowledged, ${failed} failed, ${rate}`;
  const why = reason === undefined ? '' : `: ${reason}`;
  const logs = remedy`See ${ops.logs('producer', host.host)} and the kafka.* checks.`;
  if (state !== 'producing') return warn(target, state, `is in state ${state}${why}`, logs);
  if (failed > 0) {
    const fix = remedy`${logs} To reset the failure count, run ${conditional(ops.restart('producer'))}.`;
    return warn(target, perSecond === 0 ? 'failing' : failed, `${stats}${why}`, fix);
  }
  const startedAt = host.services[PRODUCER_JOB]?.startedAt ?? null;
  const warmedUp = startedAt !== null && ageByHostClockMs(startedAt, host) > limits.settleSeconds * 1000;
  const minRate = (configuredMinRate(settings) * limits.leastPercent) / 100;
  if (warmedUp && perSecond !== undefined && perSecond < minRate)
    return warn(target, perSecond, `${stats}; the configured minimum is ${configuredMinRate(settings).toFixed(1)}${why}`, logs);
  return ok(target, acknowledged, stats);
}

/** The window over which the producer measures its rate. */
const RATE_WINDOW_S = 30;
/** Minimum number of sends per rate window for the measured rate to be meaningful. */
const MIN_SENDS_PER_WINDOW = 5;
/** If a send may contain 0 records, a rate window without records is a problem only if at least this many were expected on average. */
const MIN_EXPECTED_RECORDS = 20;

function configuredMinRate({ everyMs, messages: [min, max] }: ProducerSettings): number {
  const sends = (RATE_WINDOW_S * 1000) / everyMs;
  if (sends < MIN_SENDS_PER_WINDOW) return 0;
  if (min === 0) return (sends * max) / 2 < MIN_EXPECTED_RECORDS ? 0 : 1 / RATE_WINDOW_S;
  return (min * 1000) / everyMs;
}
