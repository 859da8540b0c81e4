// Exports the Kafka code that does no I/O. See live.ts for the code that connects to a cluster.
export { bootstrapInfoOf, clientPropertiesLines, labelledBootstrapAddresses, type BootstrapInfo } from './client-bootstrap.js';
export { DEFAULT_KAFKA_RELEASE } from './generations.js';
export type { KafkaConfigRules, KafkaGeneration, KafkaRelease } from './generation.js';
export {
  isCheckForKafkaVersion,
  isSupportedKafkaVersion,
  kafkaGenerationOf,
  kafkaGenerations,
  kafkaReleaseOf,
  newestKafkaReleases,
  resolveKafkaVersion,
  SUPPORTED_VERSIONS_HINT,
} from './generations.js';
export { CONTROLLER } from './kraft/controller-spec.js';
export { advertisedClientEndpoints, certificateBootstrapServers, clientPortKey, INTERNAL_LISTENER } from './kraft/config/listeners.js';
export { findDamagedKraftFiles, hasForeignMetaProperties, quorumStatePath, type RepairMethod } from './kraft/damaged-files.js';
export { formerHostnames } from './kraft/quorum/replaced-hosts.js';
export { deployedVersions, featureFloorPath } from './kraft/releases/feature-floor.js';
export {
  clientCaChangeOf,
  clientTruststorePath,
  deployedClientTrust,
  removedClientCas,
  returningClientCas,
  withoutClientCaChanges,
} from './kraft/security/client-trust.js';
export {
  clientCaCertificates,
  deployedListenerCertificate,
  listenerCaFileText,
  missingCaWarnings,
  runningAdvertisedHost,
} from './kraft/security/listener-certificate.js';
export { mtlsClientConfig } from './kraft/security/mtls-client.js';
export { formatPasswordHistory } from './kraft/security/password-history.js';
export {
  deployedPki,
  hasCurrentCertificate,
  hasIncompatibleCertificate,
  isCaExpiring,
  isCaRotationInProgress,
  isSecurityChangeInProgress,
  needsPki,
  newCaValidity,
  planPki,
} from './kraft/security/pki.js';
export { usesRetiredCa } from './kraft/security/retired-ca.js';
export { maxBrokerMessageBytes } from './message-size.js';
export {
  CONTROLLER_CHANGE_SUBJECT,
  diffMetadataSnapshots,
  parseMetadataSnapshot,
  newestSnapshot,
  toMetadataSnapshot,
  type DetectedMetadataChange,
  type MetadataSnapshot,
} from './metadata-diff.js';
export { plannerOf, type GenerationPlanner } from './planners.js';
export { deployedProperties } from './static-config.js';
export { validateChroot, ZK_CHROOT_SCHEMA } from './zk/config/chroot.js';
export { deployedProviderCa, OAUTH_EXTENSION } from './kraft/security/oauth.js';
export { configDefsOf } from './kraft/releases/settings.js';
export { timedFlushConfig } from './flush.js';
