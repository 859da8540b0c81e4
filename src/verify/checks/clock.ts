import {
  asRootCause,
  CLUSTER_FINDING_TARGET,
  crit,
  ok,
  unknown,
  warn,
  remedy,
  forHost,
  reads,
  check,
  facts,
} from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import { kafkaGenerationOf } from '../../kafka/index.js';
import { clockOf, harmfulClocks, largestAgreement, LOCAL_CLOCK, medianAheadMs, spreadOf, type Clock } from '../../model/queries/clocks.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';

export const hostClock = check({
  id: 'host.clock',
  title: 'Clocks are in sync',
  phase: 'any',
  needs: { facts },
  limits: { warnMs: 500, unknownMs: 5000 },
  explain:
    'Compares the clocks of all hosts and of this machine in one pass. Half of each round-trip time is subtracted as measurement ' +
    'error. The majority of the clocks is the reference, and the check warns if a host or this machine is off by more than warnMs. ' +
    "It is critical for a broker's host that is an hour ahead, or half the shortest retention.ms of the inventory's topics, because " +
    'that broker expires records early. On Kafka 4, so is an hour behind, because the broker rejects current timestamps. If the measurement error exceeds unknownMs, the connection is too slow and the result is unknown.',
  judge: ({ facts }, { cluster }, _placed, limits) => {
    const hosts = [...facts.values()].map(clockOf);
    if (hosts.length < 2) return cluster.hosts.length < 2 ? [ok(CLUSTER_FINDING_TARGET, 0, 'single host, no clocks to compare')] : [];
    const { headersAndTimestamps } = kafkaGenerationOf(cluster.software.kafka.version).supports;
    const harmful = [...harmfulClocks(cluster, facts, headersAndTimestamps)].filter(([name]) =>
      cluster.hosts.some((host) => host.name === name && host.roles.includes(KAFKA_COMPONENT)),
    );
    if (harmful.length > 0)
      return harmful.map(([name, { effect }]) =>
        asRootCause([`${name}/${KAFKA_COMPONENT}`], crit(name, offsetOf(name, hosts), effect, syncRemedy(name))),
      );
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
    const skewMs = spreadOf(hosts);
    return [
      ok(
        CLUSTER_FINDING_TARGET,
        Math.round(skewMs),
        `clocks are within ${formatMs(skewMs)} of each other (± ${formatMs(leastPrecise.errorMs)})`,
      ),
    ];
  },
});

function judgeOutlier(clock: Clock, majority: readonly Clock[]): Finding {
  const referenceMs = medianAheadMs(majority);
  const offsetMs = clock.aheadMs - referenceMs;
  const error = clock.errorMs + Math.max(...majority.map(({ errorMs }) => errorMs));
  const skew = `${formatMs(Math.abs(offsetMs))} ${offsetMs < 0 ? 'behind' : 'ahead of'} ${formatList(majority.map(({ name }) => name))} (± ${formatMs(error)})`;
  const value = Math.round(Math.abs(offsetMs));
  if (clock === LOCAL_CLOCK) {
    const fix = remedy`Enable time synchronization on this machine; check it with ${reads('timedatectl')}. If this machine has the right time, correct all hosts instead.`;
    return warn(CLUSTER_FINDING_TARGET, value, `the clock of this machine is ${skew}; the host clocks are in sync`, fix);
  }
  return warn(clock.name, value, `the clock of ${clock.name} is ${skew}`, syncRemedy(clock.name));
}

const syncRemedy = (host: string): Remedy =>
  remedy`Enable time synchronization (chrony or systemd-timesyncd) on ${host}; check it with ${forHost(host, reads('timedatectl'))}.`;

const offsetOf = (host: string, clocks: readonly Clock[]): number =>
  Math.round(Math.abs((clocks.find(({ name }) => name === host)?.aheadMs ?? 0) - medianAheadMs([...clocks, LOCAL_CLOCK])));

/** Reports that no majority of the clocks agree on the time, so no single clock can be identified as wrong. */
function noMajorityFinding(clocks: readonly Clock[]): Finding {
  const each = clocks
    .filter((clock) => clock !== LOCAL_CLOCK)
    .map(({ name, aheadMs }) => `${name} ${aheadMs < 0 ? '-' : '+'}${formatMs(Math.abs(aheadMs))}`);
  const message = `clocks are out of sync with no majority; offsets from this machine: ${formatList(each, 10)}`;
  const fix = remedy`Enable time synchronization (chrony or systemd-timesyncd) on all hosts and on this machine; check it with ${reads('timedatectl')}.`;
  return warn(CLUSTER_FINDING_TARGET, Math.round(spreadOf(clocks)), message, fix);
}

const formatMs = (ms: number): string => `${Math.round(ms)} ms`;
