// Entry point for the Kafka code that connects to a cluster. See index.ts for the pure code.
export { externalCluster } from './kraft/admin/external.js';
export { controllerRuntime } from './kraft/quorum/live.js';
export { metadataLogFilesAt } from './kraft/quorum/live/metadata-log.js';
export { addressChangeSource } from './kraft/quorum/live/previous-addresses.js';
export { writeVoterEndpoints } from './kraft/quorum/live/voter-endpoints.js';
export { clientListenersSource, summarizeClientListeners } from './kraft/security/live/client-listeners.js';
export { msBetweenLogTimes } from './live/broker-log-lines.js';
export { createBrokerRuntime } from './live/broker.js';
export { readGroupsWithOffsets, groupNameArgs, type GroupsWithOffsets } from './live/consumer-groups.js';
export { diagnosticQueries, type DiagnosticQuery } from './live/diagnostics.js';
export {
  chooseUncleanLeaders,
  clientListenerProblem,
  createAdmin,
  lostVoterIdentityReader,
  strandedObserversReader,
} from './live/generations.js';
export { readLastSnapshot } from './live/last-snapshot.js';
export { readOffsetSamples, type OffsetSampleWindow } from './live/offset-samples.js';
export { availableMemberHosts, quorumMembers } from './live/quorum.js';
export {
  largestReplicaBytes,
  readBrokerReplicaBytes,
  readReplicaBytes,
  readReplicaBytesByLogDir,
  type ReplicaBytesByLogDir,
} from './live/replica-sizes.js';
export { brokerMetadataResponses, consumerGroupsSource, metadata, registeredNodes, usersAndAclsSource } from './live/sources.js';
export { readGroupsWithStalls } from './live/stalls/read.js';
export { stallRemedy } from './live/stalls/remedy.js';
export { readLogEnd } from './live/log-end.js';
export { readBrokerFiles } from './live/segments.js';
export { readFetchableEndOffsets } from './live/transactions.js';
export { ensembleEndpoints } from './zk/admin/ensemble.js';
export { externalZkCluster } from './zk/admin/external.js';
export { zkBrokerChecks } from './zk/checks/broker-checks.js';
export { zookeeperRuntime } from './zk/zookeeper/live.js';
export { zookeeperStatus } from './zk/zookeeper/live/sources.js';
export { lookUpInPasswordHistory, readPasswordHistory } from './kraft/security/live/password-history.js';
export { compareSuppliedPasswords, readSuppliedPassword, spellingsOf } from './kraft/security/live/supplied-passwords.js';
export { copyAgainRemedy, describeDamage, lostRecordsRemedies } from './checks/corruption-remedies.js';
export { readDamageLog, saveDamageLog, suspectsOf } from './live/corruption/broker-log.js';
export { runReplicaScript, setAsideCommand } from './live/corruption/replica-files.js';
export { findPartition, scanReplicas, scanSubjectOf, type ExaminedPartition } from './live/corruption/replicas.js';
export { scanReplica } from './live/corruption/scan.js';
export { canReadReplicas } from './live/corruption/sources.js';
export { describeLosses, lossRemedy } from './checks/truncation.js';
export { unacceptedLosses, type Truncation } from './live/corruption/truncations.js';
export { lostPasswordsSource } from './kraft/security/live/lost-passwords.js';
export { readSigningKeyStatus } from './kraft/security/live/signing-keys.js';
