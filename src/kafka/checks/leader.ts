// kafka.leader: no partition is offline.
import {
  attributeToHostOutage,
  CLUSTER_FINDING_TARGET,
  conditional,
  crit,
  destroys,
  ok,
  reads,
  remedy,
  ops,
  check,
} from '../../model/checks/check.js';
import type { Remedy } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import { pluralize } from '../../util/text.js';
import { brokerHosts, formatBrokerIds } from '../../model/queries/instances.js';
import { replicasWithAllRecords } from '../../model/queries/partition-losses.js';
import { activeTopics, partitionStatesOf, registeredBrokerIds } from '../../model/queries/topics.js';
import { metadata } from '../live/sources.js';
import { partitionName } from '../../model/plan/replicas.js';

export const OFFLINE_LOG_DIR_HINT = 'A replica is in an offline log directory: see the kafka.log-dirs check.';

export const kafkaLeader = check({
  id: 'kafka.leader',
  title: 'Partitions have leaders',
  needs: { metadata },
  of: 'kafka',
  transient: true,
  disturbedBy: ['restart'],
  impact: { crit: 'writes-fail', unknown: 'clients-unknown' },
  // If all brokers hang, none is left to report the others as gone.
  showsDown: ({ target, status }) => target === CLUSTER_FINDING_TARGET && status === 'unknown',
  explain:
    'Every partition must have a leader, and that leader must be a registered broker. A partition without one cannot be written or ' +
    'read, which is critical. It gets a new leader when a broker from its ISR comes back. After a crash of all its replicas, ' +
    'Kafka waits for one particular broker; "fams-ops start --elect-leaders" goes on without it.',
  judge: ({ metadata }, _resolved, placed) => {
    const topics = activeTopics(metadata);
    const partitions = partitionStatesOf(topics);
    const offline = partitions.filter(({ leader }) => !metadata.brokers.some((broker) => broker.id === leader));
    if (offline.length === 0)
      return [
        ok(
          CLUSTER_FINDING_TARGET,
          0,
          `${pluralize(partitions.length, 'partition')} of ${pluralize(topics.length, 'topic')}, each with a leader`,
        ),
      ];
    const registered = registeredBrokerIds(metadata);
    return offline.map((partition) => {
      const { leader, replicas } = partition;
      const eligible = replicasWithAllRecords(partition);
      const candidates = eligible.length > 0 ? eligible : replicas;
      const awaited = candidates.filter((id) => !registered.has(id));
      const running = replicas.filter((id) => registered.has(id));
      const hosts = brokerHosts(awaited, placed);
      const message =
        leader < 0 ? `has no leader${reasonOf(eligible, awaited, running, hosts)}` : `its leader, broker ${leader}, is not registered`;
      const fix = partition.offline === undefined ? remedyOf(eligible, awaited, running) : OFFLINE_LOG_DIR_HINT;
      const finding = { ...crit(partitionName(partition), leader, message, fix), outlastsHostLoss: running.length > 0 };
      return attributeToHostOutage(hosts, finding);
    });
  },
});

/** Explains why a running replica does not lead. */
function reasonOf(eligible: readonly number[], awaited: readonly number[], running: readonly number[], hosts: readonly HostName[]): string {
  if (running.length === 0) return '';
  if (eligible.length === 0) return ': Kafka no longer knows which replica has every record, and elects none by itself';
  const place = hosts.length === 0 ? '' : ` on ${hosts.join(', ')}`;
  return awaited.length === 0
    ? ''
    : `: Kafka waits for ${formatBrokerIds(awaited)}${place}, because it cannot tell that a running replica has every record`;
}

function remedyOf(eligible: readonly number[], awaited: readonly number[], running: readonly number[]): Remedy {
  const elect = remedy`${conditional(reads('fams-ops start --elect-leaders'))} compares the running replicas, and ${conditional(destroys('fams-ops start --elect-leaders --allow data-loss'))} elects the best. Records that it lacks are lost.`;
  if (eligible.length === 0 && running.length > 0) return remedy`If this lasts for a minute, ${elect}`;
  if (awaited.length === 0)
    return remedy`Kafka should elect one of its brokers (${eligible.join(', ')}) shortly. If not, check ${ops.logs('kafka')}.`;
  const start = remedy`Start one of its brokers (${awaited.join(', ')}) with ${ops.start('kafka')} and check ${ops.logs('kafka')}.`;
  return running.length === 0 ? start : remedy`${start} If none can come back soon, ${elect}`;
}
