// A consumer that keeps its state and loses its offsets counts its input twice.
import type { ClusterMetadata, GroupWithOffsets } from '../../model/observed.js';
import { applicationComponentOf } from '../../model/queries/applications.js';
import { isStateTopicName, ownersOf } from '../../model/queries/state-topics.js';
import { FEATURES } from '../../registry/plan.js';
import type { ClusterObservation } from '../../run/observe.js';

export function stateNotesOf(
  group: GroupWithOffsets,
  metadata: Pick<ClusterMetadata, 'topics'>,
  { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>,
): readonly string[] {
  const topics = metadata.topics.map(({ name }) => name).filter((name) => isStateTopicName(name) && ownersOf(name, [group]).length > 0);
  const hasFiles = resolved.deploymentRecord.deployments.some(
    (one) =>
      one.component === applicationComponentOf(group.name) &&
      FEATURES.some((feature) => feature.hasRoleState?.(one, resolved.cluster, facts)),
  );
  const twice = 'or what it reads again is counted twice';
  return [
    ...(topics.length === 0 ? [] : [`By their names, ${topics.join(', ')} have its state. Delete them before it starts again, ${twice}.`]),
    ...(hasFiles ? [`Application ${group.name} has state in files. Run "fams-ops applications reset ${group.name}" too, ${twice}.`] : []),
  ];
}
