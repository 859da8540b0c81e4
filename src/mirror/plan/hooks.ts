// The contributions of the mirror to planning. See src/registry/plan.ts.
import type { Cluster, Host } from '../../model/cluster.js';
import type { FactsByHost } from '../../model/facts.js';
import { simpleChange, type ClusterChange } from '../../model/history.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { mirrorResourcesOf } from '../model/claims.js';
import { hasWorkers, type FeatureConnector } from '../model/connect.js';
import { CHECKPOINTS_CONNECTOR, isSelectedTopic, MIRROR_CONNECTOR_CLASS, mirrorRecordPath, RECORDS_CONNECTOR } from '../model/names.js';
import { recordedMirrorOf } from '../model/record.js';
import { DECLARED_BY_PLANNER } from '../../model/plan/effect.js';

export const mirrorStatePathsOf = (cluster: Cluster, host: Host): readonly string[] =>
  hasWorkers(cluster) ? [mirrorRecordPath(cluster, host)] : [];

export function readMirrorState(cluster: Cluster, facts: FactsByHost): Pick<ResolvedCluster, 'mirror' | 'featureResources'> {
  if (!hasWorkers(cluster)) return {};
  const mirror = recordedMirrorOf(cluster, facts);
  const recorded = mirror === undefined ? {} : { mirror };
  return { ...recorded, featureResources: mirrorResourcesOf(recorded) };
}

export const isMirroredTopic = (topic: string, { mirror }: Cluster): boolean => isSelectedTopic(topic, mirror?.topics ?? []);

export const MIRROR_CHANGES = {
  mirror: ({ summary }: ActionOfKind<'mirror'>): readonly ClusterChange[] => simpleChange('mirror', summary.replace(/^mirror, /, '')),
};

export const MIRROR_EFFECTS = { mirror: DECLARED_BY_PLANNER };

const reset = {
  harm: 'copy every record a second time',
  todo: 'To copy a topic anew, delete it on the standby, then run "fams-ops provision".',
};

export const MIRROR_FEATURE_CONNECTORS: readonly FeatureConnector[] = [
  { name: RECORDS_CONNECTOR, feature: 'mirror', className: MIRROR_CONNECTOR_CLASS, reset },
  // The checkpoint connector has a task only once a group reads a mirrored topic.
  { name: CHECKPOINTS_CONNECTOR, feature: 'mirror', mayHaveNoTasks: true, reset },
];
