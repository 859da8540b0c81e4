// kafka.leader: no partition is offline.
import { attributeToHostOutage, CLUSTER_FINDING_TARGET, crit, ok, remedy, ops, check } from '../../model/checks/check.js';
import { pluralize } from '../../util/text.js';
import { brokerHosts } from '../../model/queries/instances.js';
import { replicasWithAllRecords } from '../../model/queries/partition-losses.js';
import { activeTopics, partitionStatesOf } from '../../model/queries/topics.js';
import { metadata } from '../live/sources.js';
import { partitionName } from '../../model/plan/replicas.js';

export const OFFLINE_LOG_DIR_HINT = 'A replica is in an offline log directory: see the kafka.log-dirs check.';

export const kafkaLeader = check({
  id: 'kafka.leader',
  title: 'Partitions have leaders',
  needs: { metadata },
  of: 'kafka',
  transient: true,
  explain:
    'Every partition must have a leader, and that leader must be a registered broker. A partition without one cannot be written or ' +
    'read, which is critical. It gets a new leader when a broker from its ISR comes back.',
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
    return offline.map((partition) => {
      const { leader, replicas } = partition;
      const eligible = replicasWithAllRecords(partition);
      const candidates = eligible.length > 0 ? eligible : replicas;
      const message = leader < 0 ? 'has no leader' : `its leader, broker ${leader}, is not registered`;
      const fix =
        partition.offline !== undefined
          ? OFFLINE_LOG_DIR_HINT
          : remedy`Start one of its brokers (${candidates.join(', ')}) with ${ops.start('kafka')} and check ${ops.logs('kafka')}.`;
      return attributeToHostOutage(brokerHosts(candidates, placed), crit(partitionName(partition), leader, message, fix));
    });
  },
});
