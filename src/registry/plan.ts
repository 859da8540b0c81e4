// Registry of what the features contribute without I/O. See "Add a feature" in docs/development/extending.md.
import { codeRecordPath, recordedApplicationsOf } from '../features/applications/model/code-record.js';
import { relocateApplications } from '../features/applications/model/placement.js';
import { APPLICATION_CHANGES, APPLICATION_EFFECTS } from '../features/applications/plan/actions.js';
import {
  applicationsAfterFailover,
  applicationSecretPathsOf,
  applicationSecretVariablesOf,
  applicationStatePathsOf,
  removedApplicationPathsOf,
  withoutApplicationsOnStandby,
} from '../features/applications/plan/hooks.js';
import { backupMonitoring } from '../features/backup/plan/monitoring.js';
import { connectorDeletionBlocker } from '../features/connect/model/connector-topics.js';
import { connectSecretsOf, hideSecretProperties } from '../features/connect/model/plain-secrets.js';
import { CONNECTOR_CHANGES, CONNECTOR_EFFECTS } from '../features/connect/plan/actions.js';
import { connectSpecsFor } from '../features/connect/plan/spec.js';
import { MIRROR_TOPICS } from '../features/mirror/model/names.js';
import { isMirroredTopic, MIRROR_CHANGES, MIRROR_EFFECTS, mirrorStatePathsOf, readMirrorState } from '../features/mirror/plan/hooks.js';
import type { Cluster, Host } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import { isApplication } from '../model/queries/applications.js';
import { HOT_LIST_CHANGES, HOT_LIST_EFFECTS } from '../features/streaming/index.js';
import { monitorVariablesOf } from '../features/monitor/model/settings.js';

/** Each gives a feature's components for a Kafka release. */
export const FEATURE_SPEC_SOURCES = [connectSpecsFor];

/** The files on a host in which features record their state. They are read with the host's facts. */
export const featureStatePathsOf = (cluster: Cluster, host: Host): readonly string[] => [
  ...mirrorStatePathsOf(cluster, host),
  ...applicationStatePathsOf(cluster, host),
  ...(cluster.applications === undefined ? [] : [codeRecordPath(cluster, host)]),
];

/** Like `featureStatePathsOf`, but the facts have only their hashes. */
export const featureSecretPathsOf = applicationSecretPathsOf;

/** The same for a role that is installed, but no longer in the inventory. */
export const removedRoleStatePathsOf = removedApplicationPathsOf;

/** Gives other hosts the roles that can leave an unreachable one. */
export const relocateFeatureRoles = relocateApplications;

/** Takes away the roles that must not run in the state that the hosts report. */
export const withoutSuspendedRoles = withoutApplicationsOnStandby;

/** Whether a role must not run in that state, although it was launched. */
export const isSuspendedRole = (component: string, cluster: Cluster, facts: FactsByHost): boolean =>
  isApplication(component) && readMirrorState(cluster, facts).mirror?.record?.role === 'standby';

/** The roles that were launched on the other cluster of a pair, and should now run on this one. */
export const inheritedRolesOf = applicationsAfterFailover;

/** The roles that a release without a deployment record has launched at some time. */
export const formerlyLaunchedRolesOf = recordedApplicationsOf;

/** The fields of `ResolvedCluster` that come from those files. */
export const readFeatureState = readMirrorState;

/** The history entries of each action kind. */
export const FEATURE_ACTION_CHANGES = { ...CONNECTOR_CHANGES, ...MIRROR_CHANGES, ...APPLICATION_CHANGES, ...HOT_LIST_CHANGES };

/** The effect of each action kind on existing data and on clients. */
export const FEATURE_ACTION_EFFECTS = { ...CONNECTOR_EFFECTS, ...MIRROR_EFFECTS, ...APPLICATION_EFFECTS, ...HOT_LIST_EFFECTS };

/** The topics that features create for themselves, outside `Cluster.topics`. */
export const INTERNAL_FEATURE_TOPICS = MIRROR_TOPICS;

/** Whether a feature creates a topic of this name, so that the inventory need not declare it. */
export const isCreatedByFeature = isMirroredTopic;

/** Why `topics delete` refuses a topic; null if no feature depends on it. */
export const featureDeletionBlocker = connectorDeletionBlocker;

export function featureSecretsOf(cluster: Cluster): ReturnType<typeof connectSecretsOf> {
  const { variables, values } = connectSecretsOf(cluster);
  return { variables: [...variables, ...applicationSecretVariablesOf(cluster), ...monitorVariablesOf(cluster.monitor)], values };
}

/** For the diff of a file in a plan. */
export const hideFeatureSecrets = hideSecretProperties;

/** The features' folders in templates/monitor whose alert rules apply to the cluster. */
export const featureAlertsOf = ({ applications, connect, mirror }: Cluster): readonly string[] => [
  ...(applications ? ['applications'] : []),
  ...(connect ? ['connect'] : []),
  ...(mirror ? ['mirror'] : []),
];

/** The further templates that the flags of `monitor` ask for, and their placeholders. */
export const featureMonitoringOf = backupMonitoring;
