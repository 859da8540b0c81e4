import type { Feature } from '../../../feature.js';
import type { Cluster } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { simpleChange, type ClusterChange } from '../../../model/history.js';
import type { ActionOfKind } from '../../../model/plan/action.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { mirrorResourcesOf } from '../model/claims.js';
import { hasWorkers } from '../model/connect.js';
import { isSelectedTopic, MIRROR_TOPICS, mirrorRecordPath } from '../model/names.js';
import { recordedMirrorOf } from '../model/record.js';
import { DECLARED_BY_PLANNER } from '../../../model/plan/effect.js';

export const mirrorPlan: Feature['plan'] = {
  statePathsOf: (cluster, host) => (hasWorkers(cluster) ? [mirrorRecordPath(cluster, host)] : []),
  readState: readMirrorState,
  internalTopics: MIRROR_TOPICS,
  createsTopic: (topic, { mirror }) => isSelectedTopic(topic, mirror?.topics ?? []),
};

export function readMirrorState(cluster: Cluster, facts: FactsByHost): Pick<ResolvedCluster, 'mirror' | 'featureResources'> {
  if (!hasWorkers(cluster)) return {};
  const mirror = recordedMirrorOf(cluster, facts);
  const recorded = mirror === undefined ? {} : { mirror };
  return { ...recorded, featureResources: mirrorResourcesOf(recorded) };
}

export const MIRROR_CHANGES = {
  mirror: ({ summary }: ActionOfKind<'mirror'>): readonly ClusterChange[] => simpleChange('mirror', summary.replace(/^mirror, /, '')),
};

export const MIRROR_EFFECTS = { mirror: DECLARED_BY_PLANNER };
