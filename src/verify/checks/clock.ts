import { CLUSTER_FINDING_TARGET, ok, unknown, warn, remedy, forHost, reads, check, facts } from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';

export const hostClock = check({
  id: 'host.clock',
  title: 'Clocks are in sync',
  phase: 'any',
  needs: { facts },
  limits: { warnMs: 500, unknownMs: 5000 },
  explain:
    'Compares the clocks of all hosts and of this machine in one pass. Half of each round-trip time is subtracted as measurement ' +
    'error. The majority of the clocks is the reference, and the check warns if a host or this machine is off by more than warnMs. ' +
    'Clock skew does not affect availability, but it makes logs hard to correlate, distorts retention and shifts the start of the day ' +
    'for the hot list. If the measurement error exceeds unknownMs, the connection is too slow and the result is unknown.',
  judge: ({ facts }, { cluster }, _placed, limits) => {
    const hosts = [...facts.values()].map(clockOf);
    if (hosts.length < 2) return cluster.hosts.length < 2 ? [ok(CLUSTER_FINDING_TARGET, 0, 'single host, no clocks to compare')] : [];
    const clocks = [...hosts, LOCAL_CLOCK];
    const majority = largestAgreement(clocks, limits.warnMs);
    const outliers = clocks.filter((clock) => !majority.includes(clock));
    if (outliers.length > 0)
      return majority.length > outliers.length ? outliers.map((clock) => judgeOutlier(clock, majority)) : [noMajorityFinding(clocks)];
    const leastPrecise = hosts.reduce((worst, clock) => (clock.errorMs > worst.errorMs ? clock : worst));
    if (leastPrecise.errorMs > limits.unknownMs) {
      const message = `the connection is too slow to measure the clock of ${leastPrecise.name} (± ${formatMs(leastPrecise.errorMs)})`;
      return [unknown(CLUSTER_FINDING_TARGET, message, 'Try again when the network is less busy.')];
    }
    const skewMs = spread(hosts);
    return [
      ok(
        CLUSTER_FINDING_TARGET,
        Math.round(skewMs),
        `clocks are within ${formatMs(skewMs)} of each other (± ${formatMs(leastPrecise.errorMs)})`,
      ),
    ];
  },
});

interface Clock {
  readonly name: string;
  /** How far the host's clock is ahead of the clock on the machine that runs fams-ops. */
  readonly aheadMs: number;
  readonly errorMs: number;
}

const LOCAL_CLOCK: Clock = { name: 'this machine', aheadMs: 0, errorMs: 0 };

const clockOf = ({ host, clockMs, operatorClockMs, clockErrorMs }: HostFacts): Clock => ({
  name: host,
  aheadMs: clockMs - operatorClockMs,
  errorMs: clockErrorMs,
});

/** Returns the largest set of clocks that are all within `withinMs` of one of them. On a tie, the set with the smallest spread wins. */
function largestAgreement(clocks: readonly Clock[], withinMs: number): readonly Clock[] {
  const agree = (a: Clock, b: Clock): boolean => Math.abs(a.aheadMs - b.aheadMs) - a.errorMs - b.errorMs <= withinMs;
  const groups = clocks.map((clock) => clocks.filter((other) => agree(clock, other)));
  return groups.reduce((best, group) => {
    const closer = group.length === best.length && spread(group) < spread(best);
    return group.length > best.length || closer ? group : best;
  });
}

function spread(clocks: readonly Clock[]): number {
  const all = clocks.map(({ aheadMs }) => aheadMs);
  return Math.max(...all) - Math.min(...all);
}

function judgeOutlier(clock: Clock, majority: readonly Clock[]): Finding {
  const referenceMs = median(majority.map(({ aheadMs }) => aheadMs));
  const offsetMs = clock.aheadMs - referenceMs;
  const error = clock.errorMs + Math.max(...majority.map(({ errorMs }) => errorMs));
  const skew = `${formatMs(Math.abs(offsetMs))} ${offsetMs < 0 ? 'behind' : 'ahead of'} ${formatList(majority.map(({ name }) => name))} (± ${formatMs(error)})`;
  const value = Math.round(Math.abs(offsetMs));
  if (clock === LOCAL_CLOCK) {
    const fix = remedy`Enable time synchronization on this machine; check it with ${reads('timedatectl')}. The cluster is not affected.`;
    return warn(CLUSTER_FINDING_TARGET, value, `the clock of this machine is ${skew}; the host clocks are in sync`, fix);
  }
  const fix = remedy`Enable time synchronization (chrony or systemd-timesyncd) on ${clock.name}; check it with ${forHost(clock.name, reads('timedatectl'))}.`;
  return warn(clock.name, value, `the clock of ${clock.name} is ${skew}`, fix);
}

/** Reports that no majority of the clocks agree on the time, so no single clock can be identified as wrong. */
function noMajorityFinding(clocks: readonly Clock[]): Finding {
  const each = clocks
    .filter((clock) => clock !== LOCAL_CLOCK)
    .map(({ name, aheadMs }) => `${name} ${aheadMs < 0 ? '-' : '+'}${formatMs(Math.abs(aheadMs))}`);
  const message = `clocks are out of sync with no majority; offsets from this machine: ${formatList(each, 10)}`;
  const fix = remedy`Enable time synchronization (chrony or systemd-timesyncd) on all hosts and on this machine; check it with ${reads('timedatectl')}.`;
  return warn(CLUSTER_FINDING_TARGET, Math.round(spread(clocks)), message, fix);
}

function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
}

const formatMs = (ms: number): string => `${Math.round(ms)} ms`;
