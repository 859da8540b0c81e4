// The `plan` parts of the features, and the tables of their action kinds, which the compiler checks for completeness.
import { APPLICATION_CHANGES, APPLICATION_EFFECTS } from '../features/applications/plan/actions.js';
import { applicationsPlan } from '../features/applications/plan/hooks.js';
import { CONNECTOR_CHANGES, CONNECTOR_EFFECTS } from '../features/connect/plan/actions.js';
import { connectPlan } from '../features/connect/plan/hooks.js';
import { MIRROR_CHANGES, MIRROR_EFFECTS, mirrorPlan } from '../features/mirror/plan/hooks.js';
import { HOT_LIST_CHANGES, HOT_LIST_EFFECTS } from '../features/streaming/index.js';
import type { Cluster, HostName } from '../model/cluster.js';

export const FEATURES = [connectPlan, mirrorPlan, applicationsPlan];

/** The history entries of each action kind. */
export const FEATURE_ACTION_CHANGES = { ...CONNECTOR_CHANGES, ...MIRROR_CHANGES, ...APPLICATION_CHANGES, ...HOT_LIST_CHANGES };

/** The effect of each action kind on existing data and on clients. */
export const FEATURE_ACTION_EFFECTS = { ...CONNECTOR_EFFECTS, ...MIRROR_EFFECTS, ...APPLICATION_EFFECTS, ...HOT_LIST_EFFECTS };

export const INTERNAL_FEATURE_TOPICS = FEATURES.flatMap(({ internalTopics = [] }) => internalTopics);

export const isCreatedByFeature = (topic: string, cluster: Cluster): boolean =>
  FEATURES.some((feature) => feature.createsTopic?.(topic, cluster));

export const relocateFeatureRoles = (declared: Cluster, isReachable: (host: HostName) => boolean): Cluster =>
  FEATURES.reduce((cluster, feature) => feature.relocateRoles?.(cluster, isReachable) ?? cluster, declared);
