// Exports the Kafka Connect code that does no I/O. See live.ts for the code that connects to the workers.
export { misspelledKeyNotes, unknownClassErrors, validationError } from './config-errors.js';
export { abandonedResourceNotes } from './claims.js';
export { changedKeys, reasonKeyIsManaged } from './connector-config.js';
export { companionTopicsOf, derivedTopicsOf, isReservedTopic, isTopicName, requestedTopicsOf } from './connector-topics.js';
export { isSink } from './connector-type.js';
export {
  CONNECT,
  CONNECT_EXTENSION,
  CONNECT_TOPICS,
  DEFAULT_CONNECT_VERSION,
  pluginBundleName,
  secretsDirOf,
  sinkGroupOf,
} from './names.js';
export { planConnectors, reportedTargetState } from './plan.js';
export { hideSecretProperties, isPlainSecret, looksLikeSecret, plainSecretsIn, withSecretsHidden } from './plain-secrets.js';
export { connectionSettings, withoutOwnConnections } from './plugin-clients.js';
export type { PluginTopic } from './plugins/family.js';
export { packagingOf } from './plugins/registry.js';
export { covers, principalOf, userAclsOf } from './principals.js';
export { planHalts, pluginVersionNotes } from './worker-plan.js';
export { rootCauseOf } from './root-cause.js';
export { reviewConnectors } from './rules/review.js';
export { secretFilesOf } from './secret-files.js';
export { hasUnreadableOffsets, UNREADABLE_OFFSETS } from './offsets.js';
export { connectSpecsFor } from './spec.js';
export { summarizeConnectors, withDeclaredState, type ConnectorSummary } from './health/summary.js';
export { aclsWithout } from './mirror/acls.js';
export { decideFailover } from './mirror/decide.js';
export type { FailoverContext, FailoverDecision, FailoverMode, FailoverReport } from './mirror/decision.js';
export { groupSteps } from './mirror/group-steps.js';
export {
  comparisonsPath,
  isMirrorConnector,
  isSelectedTopic,
  MIRROR_CONNECTOR_CLASS,
  MIRROR_PASSWORD_FILE,
  MIRROR_TOPICS,
  mirrorRecordPath,
} from './mirror/names.js';
export { NO_MIRROR_PLAN, observePair, planMirror, previewMirror, type MirrorPlan } from './mirror/plan.js';
export { planMirrorRemoval, type PlannedStep } from './mirror/plan-steps.js';
export { readStandbyLag, type StandbyLag } from './mirror/standby-lag.js';
export {
  formatComparisons,
  formatMirrorRecord,
  parseComparisons,
  parseMirrorRecord,
  recordedMirrorOf,
  withoutMirrorTopics,
} from './mirror/record.js';
export type { Listener, MirrorSide, Pause, RecordDigest, SideState, Wait } from './mirror/side.js';
export { readMirrorStatus, type MirrorStatus, type StatusRequest } from './mirror/status.js';
export { applyMirrorStep } from './mirror/steps.js';
