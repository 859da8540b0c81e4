import { CLUSTER_FINDING_TARGET, ok, warn, remedy, ops, check } from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { ClusterMetadata, PartitionState } from '../../model/observed.js';
import { activePartitions } from '../../model/queries/topics.js';
import { endOfRunMetadataSource, metadata } from '../live/sources.js';
import { partitionName } from '../../model/plan/replicas.js';

export const kafkaSteady = check({
  id: 'kafka.steady',
  title: 'The cluster is stable while the checks run',
  needs: { metadata, later: endOfRunMetadataSource },
  of: 'kafka',
  transient: true,
  needsExtraReads: true,
  failsInOutage: true,
  disturbedBy: ['restart'],
  explain:
    'Reads the cluster metadata at the start and at the end of the run. If the controller, a leader or an ISR changed in between, the ' +
    'cluster is unstable: a broker is restarting, a session expired, or a replica cannot keep up. That is a warning, except for a preferred ' +
    'leader election. Run the check again, and look at the logs if the changes continue.',
  judge: ({ metadata, later }) => {
    const changes = [
      ...(metadata.controllerEpoch === later.controllerEpoch
        ? []
        : [`the controller (epoch ${String(metadata.controllerEpoch)} to ${String(later.controllerEpoch)})`]),
      ...brokerChanges(metadata, later),
      ...changedPartitions(metadata, later),
    ];
    if (changes.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'the controller, brokers, leaders and ISRs were stable')];
    const fix = remedy`Try again in a minute. If the changes continue, check ${ops.logs('kafka')}, host.service for restarts, and the metadata quorum checks for latency that expires sessions.`;
    return [warn(CLUSTER_FINDING_TARGET, changes.length, `changed during the run: ${formatList(changes)}`, fix)];
  },
});

function brokerChanges(before: ClusterMetadata, after: ClusterMetadata): readonly string[] {
  const ids = ({ brokers }: ClusterMetadata): readonly number[] => brokers.map(({ id }) => id);
  return [
    ...ids(before).flatMap((id) => (ids(after).includes(id) ? [] : [`broker ${id} left`])),
    ...ids(after).flatMap((id) => (ids(before).includes(id) ? [] : [`broker ${id} joined`])),
  ];
}

const isrOf = ({ isr }: PartitionState): string => isr.toSorted((a, b) => a - b).join(',');
const describeState = (state: PartitionState): string => `${state.leader} with ISR ${isrOf(state)}`;

/** Kafka moves leadership back to the preferred replica by itself, up to five minutes after a broker's restart. */
const isSteady = (before: PartitionState, after: PartitionState): boolean =>
  isrOf(before) === isrOf(after) && (before.leader === after.leader || (before.leader !== -1 && after.leader === after.replicas[0]));

/** Ignores topics that were created or deleted between the two metadata reads, because those changes are intentional. */
function changedPartitions(before: ClusterMetadata, after: ClusterMetadata): readonly string[] {
  const laterStates = new Map(activePartitions(after).map((state) => [partitionName(state), state]));
  return activePartitions(before).flatMap((state) => {
    const now = laterStates.get(partitionName(state));
    if (now === undefined || isSteady(state, now)) return [];
    return [`${partitionName(state)} (leader ${describeState(state)}, now ${describeState(now)})`];
  });
}
