// Exports the Kafka Connect code that does no I/O. See live.ts for the code that connects to the workers.
export { misspelledKeyNotes, unknownClassErrors, validationError } from './config-errors.js';
export { changedKeys, isPlainSecret, reasonKeyIsManaged, withSecretsHidden } from './connector-config.js';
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
export { isSink, principalOf, userAclsOf } from './principals.js';
export { rootCauseOf } from './root-cause.js';
export { secretFilesOf } from './secret-files.js';
export { connectSpecsFor } from './spec.js';
export { summarizeConnectors, type ConnectorSummary } from './health.js';
