// Chooses the checks after a run that changed only Kafka's metadata, such as topics, ACLs or quotas, and touched no host or service.
import { clientListenersSource } from '../../kafka/live.js';
import { facts } from '../../model/checks/check.js';
import type { Action } from '../../model/plan/action.js';
import { isCompacted } from '../../model/queries/topics.js';
import type { ApplyResult } from '../../run/reconcile/reconcile.js';
import type { ClusterReadCache } from '../../verify/reads.js';
import type { CheckSelection } from '../../verify/select-checks.js';
import { changesHost } from './preflight.js';

/** A longer run, such as the creation of thousands of partitions, can change the hosts' free memory, disk space and open files. */
const HOST_EVIDENCE_MAX_AGE_MS = 10_000;

export interface MetadataChangeChecks {
  readonly choice: CheckSelection;
  /** Has what was read of the hosts and their listeners under the lock. Everything that the run can have changed is read again. */
  readonly reads: ClusterReadCache;
}

/** Null if the run changed a host, or nothing. */
export function checksAfterMetadataChange({ lockedPlan, actions }: ApplyResult): MetadataChangeChecks | null {
  if (lockedPlan === undefined || actions.some((action) => action.outcome !== 'skipped' && changesHost(action))) return null;
  // A single pass leaves out the check of the log cleaner.
  const needsCleaner = lockedPlan.stages.some((stage) => stage.late !== undefined || stage.actions.some(changesCompactedTopic));
  return {
    choice: { fast: true, singlePass: !needsCleaner },
    reads: lockedPlan.observation.reads.retain([facts, clientListenersSource], HOST_EVIDENCE_MAX_AGE_MS),
  };
}

const changesCompactedTopic = (action: Action): boolean =>
  (action.kind === 'topic-create' || action.kind === 'topic-alter') && isCompacted(action.topic.config);
