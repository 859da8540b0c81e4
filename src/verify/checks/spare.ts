import {
  check,
  facts,
  sshLoginTimeSource,
  attributeToHostOutage,
  CLUSTER_FINDING_TARGET,
  ok,
  unknown,
  warn,
} from '../../model/checks/check.js';
import { remedy, ops, reads } from '../../model/checks/remedy.js';
import type { HostName } from '../../model/cluster.js';
import type { TopicState } from '../../model/observed.js';
import { KAFKA_COMPONENT, quorumComponent } from '../../model/queries/instances.js';
import { minIsr } from '../../model/queries/topics.js';
import { availableMemberHosts, metadata, quorumMembers } from '../../kafka/live.js';
import { componentSpecs } from '../../registry/specs.js';
import { pluralize, formatList } from '../../util/text.js';
import { countVoters } from '../../model/queries/quorum.js';
import { impactOfLosingHosts, tolerableHostFailures, type ClusterAvailability } from '../fault-tolerance.js';

export const hostSpare = check({
  id: 'host.spare',
  title: 'The cluster can tolerate a host failure',
  needs: { reach: sshLoginTimeSource, facts, metadata, voters: quorumMembers },
  of: [...componentSpecs.filter(({ formsQuorum }) => formsQuorum).map(({ name }) => name), KAFKA_COMPONENT],
  transient: true,
  failsInOutage: true,
  impact: { warn: 'no-spare' },
  explain:
    'Computes how many hosts can fail at the same time, in the worst case, while all clients are still served. This depends on the ' +
    'current in-sync replicas, on min.insync.replicas and on the majority of the metadata quorum. Topics that are configured without ' +
    'redundancy are ignored. Warns if a cluster of three or more hosts cannot tolerate any failure. "fams-ops whatif" shows the ' +
    'impact of losing each host.',
  judge: ({ reach, facts, metadata, voters }, resolved) => {
    const { hosts } = resolved.cluster;
    // A stopped quorum member is known to be unavailable, so its missing response does not make the result unknown.
    const quorumRole = quorumComponent(resolved.specs);
    const isRunning = (host: HostName): boolean => (facts.get(host)?.services[quorumRole]?.state ?? 'running') === 'running';
    const unresponsive = voters.filter(({ host, answers }) => reach.has(host) && !answers && isRunning(host));
    if (unresponsive.length > 0 || voters.every(({ answers }) => !answers)) {
      const silent = (unresponsive.length > 0 ? unresponsive : voters).map(({ host }) => host);
      return [
        unknown(
          CLUSTER_FINDING_TARGET,
          `cannot determine fault tolerance: no response from ${formatList(silent)}`,
          remedy`Check ${ops.status}.`,
        ),
      ];
    }
    const serving = availableMemberHosts(voters);
    const state: ClusterAvailability = {
      resolved,
      serving,
      quorumSize: countVoters(voters),
      metadata: { ...metadata, topics: metadata.topics.filter(hasRedundancy) },
    };
    const tolerated = tolerableHostFailures(state);
    if (tolerated > 0)
      return [
        ok(CLUSTER_FINDING_TARGET, tolerated, `can tolerate the failure of any ${pluralize(tolerated, 'host')} without affecting clients`),
      ];
    const criticalHosts = hosts.map(({ name }) => name).filter((name) => !impactOfLosingHosts([name], state).serves);
    const message = `cannot tolerate a host failure: losing any of ${formatList(criticalHosts)} would affect clients`;
    // A host that runs only an optional component, such as a Connect worker, cannot make Kafka redundant.
    const optional = resolved.specs.flatMap(({ name, placement }) => (placement === 'explicit' ? [name] : []));
    const counted = hosts.filter(({ roles }) => roles.some((role) => !optional.includes(role)));
    if (counted.length < 3) return [ok(CLUSTER_FINDING_TARGET, 0, `${message}; fault tolerance requires three hosts`)];
    const unreachable = hosts.map(({ name }) => name).filter((name) => !reach.has(name));
    const fix = remedy`Run ${reads('fams-ops whatif')} to see the impact of losing each host, and fix the other problems that verify reports.`;
    return [attributeToHostOutage(unreachable, warn(CLUSTER_FINDING_TARGET, 0, message, fix))];
  },
});

/** Whether every partition has more replicas than min ISR. If not, the topic was never configured to survive a host failure. */
const hasRedundancy = (topic: TopicState): boolean =>
  topic.partitions.every((partition) => partition.replicas.length > minIsr(topic, partition));
