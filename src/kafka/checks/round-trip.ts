import {
  attributeToHostOutage,
  CLUSTER_FINDING_TARGET,
  crit,
  ok,
  unknown,
  warn,
  check,
  sshLoginTimeSource,
} from '../../model/checks/check.js';
import { conditional, forHost, ops, reads, remedy } from '../../model/checks/remedy.js';
import { pluralize } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { ProbedPartition } from '../../model/observed.js';
import { roundTripProbeSource } from '../live/sources.js';

export const kafkaRoundTrip = check({
  id: 'kafka.round-trip',
  title: 'Produce and fetch work on every broker',
  needs: { reach: sshLoginTimeSource, probe: roundTripProbeSource },
  of: 'kafka',
  transient: true,
  limits: { warnMs: 2000 },
  failsInOutage: true,
  disturbedBy: ['restart'],
  impact: { crit: 'test-writes-fail', unknown: 'clients-unknown' },
  explain:
    'Produces one record with acks=-1 to each partition of the probe topic and fetches it back, using the Kafka protocol. The topic ' +
    'has one partition per broker, so each broker leads one. A failure is critical, because clients of that leader are affected too. ' +
    'The result is unknown if the topic does not exist, or if the host of the leader is unreachable from this machine (other clients ' +
    'may still reach it). A round trip longer than warnMs is a warning. No other topic is written or read, no offsets are committed, ' +
    'and the records expire after ten minutes.',
  judge: ({ reach, probe: { topic, partitions } }, _resolved, placed, limits) => {
    if (partitions === null)
      return [
        unknown(
          topic,
          'does not exist, so no test records were sent',
          remedy`If fams-ops manages this cluster, run ${conditional(ops.provision)} to create the topic. fams-ops adds no topics to other clusters; run the console round trip on one of your own topics with ${conditional(reads('fams-ops verify --topic NAME'))}.`,
        ),
      ];
    const hostOf = (leader: number): string | undefined => placed.find(({ instance }) => instance.id === leader)?.instance.host.name;
    const unreachable = placed.map(({ instance }) => instance.host.name).filter((host) => !reach.has(host));
    const failures = partitions.flatMap((partition) => {
      if (partition.ok) return [];
      const host = hostOf(partition.leader);
      if (partition.inconclusive === true) return [notAttempted(topic, partition)];
      if (host === undefined || reach.has(host)) return [judgeFailure(topic, partition, unreachable)];
      return [leaderUnreachable(topic, partition, host)];
    });
    const times = partitions.flatMap((partition) => (partition.ok ? [partition.ms] : [])).toSorted((a, b) => a - b);
    const slowest = times.at(-1);
    if (slowest === undefined) return failures;
    const value = Math.round(slowest);
    const slowestLeader = hostOf(partitions.find((partition) => partition.ok && partition.ms === slowest)?.leader ?? -1) ?? 'HOST';
    const message = `${pluralize(times.length, 'record')} produced to and fetched from ${topic}: ${formatPercentiles(times)}`;
    const fix = remedy`With acks=-1, a write waits for the slowest in-sync replica. See the kafka.isr and host.memory checks, and check the disks with ${conditional(forHost(slowestLeader, reads('iostat -x 1 5')))}.`;
    return [
      ...failures,
      slowest > limits.warnMs ? warn(CLUSTER_FINDING_TARGET, value, message, fix) : ok(CLUSTER_FINDING_TARGET, value, message),
    ];
  },
});

type FailedProbe = Extract<ProbedPartition, { ok: false }>;

const leaderUnreachable = (topic: string, { partition, leader }: FailedProbe, host: string): Finding =>
  attributeToHostOutage(
    [host],
    unknown(
      `${topic}/${partition}`,
      `could not test its leader, broker ${leader} on ${host}`,
      'See the host.ssh check. The kafka.leader and kafka.isr checks show the state of the partition in the cluster metadata.',
    ),
  );

/** No connection could be attempted, so the broker's state is unknown. */
const notAttempted = (topic: string, { partition, leader, reason }: FailedProbe): Finding =>
  unknown(
    `${topic}/${partition}`,
    `could not attempt a connection to its leader, broker ${leader}: ${reason}`,
    'Check that the SSH server on the broker host allows port forwarding (AllowTcpForwarding), then try again.',
  );

/** @param unreachable hosts of unreachable brokers; until their replicas leave the ISR, even a healthy leader cannot acknowledge */
function judgeFailure(topic: string, { partition, leader, reason }: FailedProbe, unreachable: readonly HostName[]): Finding {
  const why = leader < 0 ? 'the partition has no leader' : `its leader is broker ${leader}: ${reason}`;
  const fix =
    leader < 0
      ? remedy`See the kafka.leader check, and start any stopped brokers with ${ops.start('kafka')}.`
      : remedy`See the kafka.metadata check for broker ${leader} and check ${ops.logs('kafka')}. To restart the broker, run ${conditional(ops.restart('kafka', 'HOST'))}.`;
  return attributeToHostOutage(unreachable, crit(`${topic}/${partition}`, leader, `round trip failed; ${why}`, fix));
}

/** Formats ascending times as `p50 8 ms, p99 12 ms, max 12 ms`. */
function formatPercentiles(times: readonly number[]): string {
  const percentile = (fraction: number): string =>
    `${Math.round(times[Math.min(times.length - 1, Math.ceil(fraction * times.length) - 1)] ?? 0)} ms`;
  return `p50 ${percentile(0.5)}, p99 ${percentile(0.99)}, max ${percentile(1)}`;
}
