// Compares the clocks of the hosts and of the machine that runs fams-ops.
import type { Cluster, HostName } from '../cluster.js';
import type { FactsByHost, HostFacts } from '../facts.js';

export interface Clock {
  readonly name: string;
  /** How far the host's clock is ahead of the clock on the machine that runs fams-ops. */
  readonly aheadMs: number;
  readonly errorMs: number;
}

export const LOCAL_CLOCK: Clock = { name: 'this machine', aheadMs: 0, errorMs: 0 };

export const clockOf = ({ host, clockMs, operatorClockMs, clockErrorMs }: HostFacts): Clock => ({
  name: host,
  aheadMs: clockMs - operatorClockMs,
  errorMs: clockErrorMs,
});

/** Returns the largest set of clocks that are all within `withinMs` of one of them. On a tie, the set with the smallest spread wins. */
export function largestAgreement(clocks: readonly Clock[], withinMs: number): readonly Clock[] {
  const agree = (a: Clock, b: Clock): boolean => Math.abs(a.aheadMs - b.aheadMs) - a.errorMs - b.errorMs <= withinMs;
  const groups = clocks.map((clock) => clocks.filter((other) => agree(clock, other)));
  return groups.reduce((best, group) => {
    const closer = group.length === best.length && spreadOf(group) < spreadOf(best);
    return group.length > best.length || closer ? group : best;
  });
}

export function spreadOf(clocks: readonly Clock[]): number {
  const all = clocks.map(({ aheadMs }) => aheadMs);
  return Math.max(...all) - Math.min(...all);
}

export function medianAheadMs(clocks: readonly Clock[]): number {
  const sorted = clocks.map(({ aheadMs }) => aheadMs).toSorted((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
}

/** Kafka 4's default for message.timestamp.after.max.ms. */
const HOUR_MS = 3_600_000;
/** No smaller error is harmful, however short a retention is. */
const MIN_HARMFUL_MS = 120_000;

export interface HarmfulClock {
  readonly isAhead: boolean;
  readonly effect: string;
}

/**
 * The hosts whose clock is so far from that of the majority that a broker there would lose or reject records.
 * @param checksTimestamps whether the brokers reject records from the future
 */
export function harmfulClocks(
  { topics }: Pick<Cluster, 'topics'>,
  facts: FactsByHost,
  checksTimestamps: boolean,
): ReadonlyMap<HostName, HarmfulClock> {
  const hosts = [...facts.values()].map(clockOf);
  const largest = largestAgreement([...hosts, LOCAL_CLOCK], MIN_HARMFUL_MS / 2);
  const likeLocal = [...hosts, LOCAL_CLOCK].filter(({ aheadMs, errorMs }) => Math.abs(aheadMs) - errorMs <= MIN_HARMFUL_MS / 2);
  // Hosts often share a wrong time source, so without a majority, those that agree with this machine are right.
  const majority = 2 * largest.length > hosts.length + 1 ? largest : likeLocal;
  if (majority.length < 2) return new Map();
  const retentions = topics
    .filter(({ internal }) => !internal)
    .map(({ config }) => Number(config['retention.ms'] ?? -1))
    .filter((ms) => ms > 0);
  const maxAheadMs = Math.max(MIN_HARMFUL_MS, Math.min(HOUR_MS, ...retentions.map((ms) => ms / 2)));
  const referenceMs = medianAheadMs(majority);
  return new Map(
    hosts.flatMap(({ name, aheadMs, errorMs }): readonly (readonly [HostName, HarmfulClock])[] => {
      const offsetMs = aheadMs - referenceMs;
      const minutes = `${Math.round(Math.abs(offsetMs) / 60_000)} min`;
      if (offsetMs - errorMs >= maxAheadMs)
        return [[name, { isAhead: true, effect: `its clock is ${minutes} ahead, so its broker expires records that much too early` }]];
      const rejects = checksTimestamps && -offsetMs - errorMs >= HOUR_MS;
      return rejects
        ? [[name, { isAhead: false, effect: `its clock is ${minutes} behind, so its broker rejects current timestamps` }]]
        : [];
    }),
  );
}
