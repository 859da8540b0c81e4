import { KAFKA_COMPONENT, majorityOf, quorumMembersOf } from '../../model/queries/instances.js';
import { minIsr, activeTopics } from '../../model/queries/topics.js';
import { bestRackSpread, brokerRacksOf, maxReplicasPerRack, replicasInRackOf, type BrokerRacks } from '../../model/queries/racks.js';
import { formatList, pluralize } from '../../util/text.js';
import { asDrift, check, CLUSTER_FINDING_TARGET, ok, unknown, warn, remedy, ops, conditional } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { Host } from '../../model/cluster.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { metadata } from '../live/sources.js';

export const kafkaRacks = check({
  id: 'kafka.racks',
  title: 'The cluster can tolerate the loss of a rack',
  needs: { metadata },
  of: KAFKA_COMPONENT,
  disturbedBy: ['reassignment'],
  explain:
    'Compares the replica assignments and the members of the metadata quorum with the racks in the inventory. Warns if losing one rack ' +
    'would leave a partition with fewer replicas than min.insync.replicas, or the quorum without a majority, and says whether ' +
    '"fams-ops rebalance" can fix it. Partitions that are configured without redundancy are ignored. Passes if no host has a rack, or ' +
    'if all hosts are in the same rack. "fams-ops whatif --lose RACK" also takes the current in-sync replicas into account.',
  judge: ({ metadata }, resolved, brokers) => {
    const members = quorumMembersOf(resolved).map(({ instance }) => instance.host);
    const hosts = [...brokers.map(({ instance }) => instance.host), ...members];
    const racks = [...new Set(hosts.flatMap(({ rack }) => rack ?? []))];
    if (racks.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no racks are configured')];
    const withoutRack = [...new Set(hosts.filter(({ rack }) => rack === undefined).map(({ name }) => name))];
    const incomplete = unknown(
      CLUSTER_FINDING_TARGET,
      `cannot determine the impact of losing a rack: no rack is set for ${formatList(withoutRack)}`,
      remedy`Set rack for these hosts in the inventory, then run ${conditional(ops.provision)}.`,
    );
    if (racks.length === 1 && withoutRack.length === 0)
      return [ok(CLUSTER_FINDING_TARGET, 1, `all hosts are in rack ${formatList(racks)}; tolerating its loss requires three racks`)];
    const problems = [
      ...partitionFindings(metadata, brokerRacksOf(resolved)),
      ...quorumFindings(members, racks),
      ...(withoutRack.length === 0 ? [] : [incomplete]),
    ];
    if (problems.length > 0) return problems.map((problem) => asDrift(problem));
    const fragile = spreadsOf(metadata).filter(({ spare }) => spare <= 0);
    const exception = fragile.length === 0 ? '' : `, except for ${describePartitions(fragile)} that cannot lose any replica`;
    const message = `replicas and metadata quorum tolerate the loss of any one of ${racks.length} racks${exception}`;
    return [ok(CLUSTER_FINDING_TARGET, racks.length, message)];
  },
});

interface PartitionSpread {
  readonly name: string;
  readonly replicas: readonly number[];
  /** Number of replicas that the partition can lose and still accept writes with acks=all. */
  readonly spare: number;
}

const spreadsOf = (metadata: ClusterMetadata): readonly PartitionSpread[] =>
  activeTopics(metadata).flatMap((topic) =>
    topic.partitions.map((state): PartitionSpread => {
      const replicas = state.target ?? state.replicas;
      const name = partitionName({ topic: topic.name, partition: state.partition });
      return { name, replicas, spare: replicas.length - minIsr(topic, state) };
    }),
  );

/** Judges assigned rather than in-sync replicas: kafka.isr reports those, and a reassignment does not help a replica that lags. */
function partitionFindings(metadata: ClusterMetadata, racks: BrokerRacks): readonly Finding[] {
  if (racks.size === 0) return [];
  const partitions = spreadsOf(metadata);
  const exposed = partitions.filter(({ replicas, spare }) => spare > 0 && maxReplicasPerRack(replicas, racks) > spare);
  const factors = [...new Set(exposed.map(({ replicas }) => replicas.length))];
  const best = new Map(factors.map((factor) => [factor, maxReplicasPerRack(bestRackSpread(factor, [...racks.keys()], racks), racks)]));
  const isFixable = ({ replicas, spare }: PartitionSpread): boolean => (best.get(replicas.length) ?? 0) <= spare;
  const [fixable, unfixable] = [exposed.filter(isFixable), exposed.filter((partition) => !isFixable(partition))];
  const unplaced = partitions.filter(({ replicas }) => replicas.some((id) => !racks.has(id)));
  const findings: Finding[] = [];
  if (fixable.length > 0) {
    const fix = remedy`Run ${ops.rebalance} to spread the replicas over the racks.`;
    findings.push(warn(CLUSTER_FINDING_TARGET, fixable.length, describeExposure(fixable, racks), fix));
  }
  if (unfixable.length > 0) {
    const layout = pluralize(new Set(racks.values()).size, 'rack');
    const message = `${describeExposure(unfixable, racks)}; no reassignment can fix this with the current brokers in ${layout}`;
    const fix = remedy`Add a broker in a new rack to the inventory, then run ${conditional(ops.provision)} and ${conditional(ops.rebalance)}.`;
    findings.push(warn(CLUSTER_FINDING_TARGET, unfixable.length, message, fix));
  }
  if (unplaced.length > 0) {
    const message = `cannot determine the racks of ${describePartitions(unplaced)}: replicas are on brokers that are not in the inventory`;
    const fix = remedy`Add these brokers to the inventory, or run ${conditional(ops.rebalance)} to move the replicas off them.`;
    findings.push(unknown(CLUSTER_FINDING_TARGET, message, fix));
  }
  return findings;
}

function describePartitions(partitions: readonly PartitionSpread[]): string {
  const names = partitions.map(({ name }) => name);
  return `${pluralize(names.length, 'partition')} (${formatList(names, 3)})`;
}

function describeExposure(partitions: readonly PartitionSpread[], racks: BrokerRacks): string {
  const critical = partitions.flatMap(({ replicas, spare }) =>
    replicas.filter((id) => replicasInRackOf(id, replicas, racks) > spare).flatMap((id) => racks.get(id) ?? []),
  );
  const names = [...new Set(critical)].toSorted().join(' or ');
  return `losing rack ${names} would stop writes with acks=all to ${describePartitions(partitions)}`;
}

function quorumFindings(members: readonly Host[], racks: readonly string[]): readonly Finding[] {
  const survivorsWithout = (lost: string): number => members.filter(({ rack }) => rack !== lost).length;
  const critical = racks.filter((rack) => survivorsWithout(rack) < majorityOf(members.length)).toSorted();
  if (members.length === 0 || critical.length === 0) return [];
  const message = `losing rack ${critical.join(' or ')} would leave the metadata quorum without a majority; no reassignment can fix this`;
  const fix = remedy`Spread the quorum members over at least three racks, with fewer than half of them in any one. Add or remove one member at a time in the inventory, and run ${conditional(ops.provision)} after each.`;
  return [warn(CLUSTER_FINDING_TARGET, critical.length, message, fix)];
}
