// The `flows` parts of the features, and their fields in the data of `status` and of the dashboard.
import {
  applicationHealthOf,
  summarizeApplications,
  type ApplicationHealth,
  type ApplicationSummary,
} from '../features/applications/checks/summary.js';
import { applicationsFlows } from '../features/applications/flows/hooks.js';
import { connectHealthOf, type ConnectHealth } from '../features/connect/checks/overview.js';
import { connectFlows } from '../features/connect/flows/hooks.js';
import { mirrorFlows } from '../features/mirror/flows/hooks.js';
import { readMirrorSummary, type MirrorSummary } from '../features/mirror/flows/summary.js';
import { streamingFlows } from '../features/streaming/flows/hooks.js';
import type { ProvisionParticipant, ProvisionRequest } from '../run/participants.js';
import { isCreatedByFeature } from './plan.js';

export const FEATURES = [connectFlows, mirrorFlows, streamingFlows, applicationsFlows];

/** Each sees the stages of those before it. */
export const provisionParticipantsOf = (request: ProvisionRequest): readonly ProvisionParticipant[] =>
  FEATURES.flatMap((feature) => feature.participantOf?.(request, isCreatedByFeature) ?? []);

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
