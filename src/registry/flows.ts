// Registry of the features' parts in other commands. See "Add a feature" in docs/development/extending.md.
import {
  applicationHealthOf,
  summarizeApplications,
  type ApplicationHealth,
  type ApplicationSummary,
} from '../features/applications/checks/summary.js';
import { applicationsParticipant } from '../features/applications/flows/launch.js';
import { withLocalJobRisks } from '../features/applications/flows/submit/destroy.js';
import type { BackupFeatures } from '../features/backup/flows/participants.js';
import { connectHealthOf, type ConnectHealth } from '../features/connect/checks/overview.js';
import { connectBackupOf } from '../features/connect/flows/backup.js';
import { abandonedByConnectors } from '../features/connect/flows/destroy.js';
import { connectFlagsOf, connectParticipant, requireConnectFlags } from '../features/connect/flows/provision.js';
import { connectRestoreOf } from '../features/connect/flows/restore.js';
import { samplesParticipant } from '../features/streaming/flows/samples.js';
import { mirrorParticipant, mirrorFlagsOf } from '../features/mirror/flows/provision.js';
import { checkStandbyBeforeRestore } from '../features/mirror/flows/restore.js';
import { readMirrorSummary, type MirrorSummary } from '../features/mirror/flows/summary.js';
import { supplyMirrorStatus } from '../features/mirror/flows/verify.js';
import type { ProvisionParticipant, ProvisionRequest } from '../run/participants.js';
import { INTERNAL_FEATURE_TOPICS, isCreatedByFeature } from './plan.js';
import { checkpointSourcesOf, findUnsavedCheckpoints } from '../features/applications/flows/backup.js';
import { checkpointsOf, isStandby } from '../features/applications/flows/checkpoints.js';
import { failoverParticipantOf } from '../features/applications/flows/failover.js';
import { memberCheckpointsOf } from '../features/applications/flows/failover/member.js';
import { findApplicationOfGroup } from '../features/applications/flows/group-owner.js';
import { planCheckpointRestores } from '../features/applications/flows/restore.js';
import type { FailoverParticipantOf } from '../features/mirror/flows/failover/participant.js';
import { planHeldStarts } from '../features/applications/plan/launch.js';

/** Each sees the stages of those before it. */
export const provisionParticipantsOf = (request: ProvisionRequest): readonly ProvisionParticipant[] => [
  connectParticipant(request, isCreatedByFeature),
  mirrorParticipant(request),
  samplesParticipant,
];

/** Adds the features' risks to the stages of `destroy`. */
export const withFeatureDestroyRisks = withLocalJobRisks;

export const launchParticipantOf = applicationsParticipant;

/** What `start` does with named services whose process is running, but does not work. */
export const featureStartStagesOf = planHeldStarts;

/** The features' flags of `provision`, for the history. */
export const featureFlagsOf = (request: ProvisionRequest): readonly string[] => [...connectFlagsOf(request), ...mirrorFlagsOf(request)];

/** Refuses those flags before any host is contacted, if they do not apply to the cluster. */
export const requireFeatureFlags = requireConnectFlags;

/** Reads the evidence of checks that needs more than the cluster's own connections. */
export const supplyFeatureEvidence = supplyMirrorStatus;

/** The fields of `status`, which the dashboard polls too. */
export interface FeatureStatus {
  /** Null unless the cluster is a primary or a standby. */
  readonly mirror: MirrorSummary | null;
  readonly applications: readonly ApplicationSummary[];
}

export const readFeatureStatus = async (...args: Parameters<typeof readMirrorSummary>): Promise<FeatureStatus> => ({
  mirror: await readMirrorSummary(...args),
  applications: summarizeApplications(args[0].resolved, args[0].facts),
});

/** The dashboard data that comes from the evidence of the checks. */
export type FeatureHealth = ConnectHealth & ApplicationHealth;
export const featureHealthOf = (outcome: Parameters<typeof connectHealthOf>[0]): FeatureHealth => ({
  ...connectHealthOf(outcome),
  ...applicationHealthOf(outcome),
});

/** Notes of `destroy` on what stays outside the hosts. */
export const featureLeftoversOf = abandonedByConnectors;

/** Carries state that belongs with the mirrored topics to the new primary. */
export const failoverFeatureOf: FailoverParticipantOf = (target, source) =>
  failoverParticipantOf(memberCheckpointsOf(target), source === null ? [] : memberCheckpointsOf(source));

export const findGroupOwner = findApplicationOfGroup;

/** Saves and restores state that belongs with the records of topics. */
export const BACKUP_FEATURES: BackupFeatures = {
  internalTopics: INTERNAL_FEATURE_TOPICS,
  backupParticipantOf: connectBackupOf,
  checkpointSourcesOf,
  findUnsavedCheckpoints,
  checkpointRestorerOf: (hosts) => (context) => planCheckpointRestores(isStandby(hosts) ? [] : checkpointsOf(hosts), context),
  restoreParticipantOf: (resolved, live, ids, options) => async (manifest, topics, scope) => {
    const unfinished = topics.filter(({ isFinished }) => !isFinished).map(({ name }) => [name, ids.topics.get(name)] as const);
    const notes = await checkStandbyBeforeRestore(resolved, new Map(unfinished), options);
    const connectors = await connectRestoreOf(resolved, live)(manifest, topics, scope);
    return { ...connectors, notes: [...notes, ...connectors.notes] };
  },
};

/** What the health checks take from the hosts if the inventory is an old one. */
export { otherCodeOf, withDeployedAccess } from '../features/applications/flows/old-copy.js';
export { withInstalledApplications } from '../features/applications/plan/installed.js';
