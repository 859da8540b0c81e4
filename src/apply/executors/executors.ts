// The production executors: remote scripts for host actions, KafkaAdmin for topics, replicas and users.
import { bundleExecutor } from './bundle.js';
import { replicaCatchUpExecutor } from './catch-up.js';
import { certificateExecutor } from './certificate.js';
import { preferredElectionExecutor } from './elect.js';
import { clusterSettingExecutor, finalizeExecutor } from './cluster-setting.js';
import {
  diskReserveExecutor,
  segmentsDeleteExecutor,
  segmentsExpireExecutor,
  segmentsRestartExecutor,
  topicMetadataExecutor,
} from './disk-space.js';
import type { CoreExecutors } from './executor.js';
import { listenerCertificateExecutor } from './listener-certificate.js';
import { logDirCleanupExecutor } from './log-dir-cleanup.js';
import { logDirMoveExecutor } from './log-dir-move.js';
import { maintenanceExecutor } from './maintenance.js';
import { unregisterNodeExecutor } from './unregister.js';
import { formatStorageExecutor } from './format.js';
import { identityFileExecutor } from './identity.js';
import { dirExecutor, fileExecutor } from './paths.js';
import { reassignExecutor, unthrottleExecutor } from './reassign.js';
import { removeDirExecutor } from './remove.js';
import { replicaDiscardExecutor, replicaSetAsideExecutor } from './replica.js';
import { passwordHistoryExecutor } from './password-history.js';
import { setAsideExecutor } from './set-aside.js';
import { secretExecutor } from './secret.js';
import {
  serviceBootExecutor,
  supervisorRenewalExecutor,
  serviceRestartExecutor,
  serviceStartExecutor,
  serviceStopExecutor,
} from './service.js';
import { electUncleanExecutor } from './elect-unclean.js';
import { topicAlterExecutor, topicCreateExecutor } from './topics.js';
import { topicDeleteExecutor } from './topic-delete.js';
import { scramPlaceholdersExecutor, userAclsExecutor, userQuotaExecutor, userRemoveExecutor, userPasswordExecutor } from './users.js';
import { voterEndpointsExecutor } from './voter-endpoints.js';

export const hostActionExecutors = {
  dir: dirExecutor,
  file: fileExecutor,
  identity: identityFileExecutor,
  bundle: bundleExecutor,
  'service-start': serviceStartExecutor,
  'service-stop': serviceStopExecutor,
  'service-restart': serviceRestartExecutor,
  'service-boot': serviceBootExecutor,
  'service-supervisor': supervisorRenewalExecutor,
  format: formatStorageExecutor,
  'set-aside': setAsideExecutor,
  remove: removeDirExecutor,
  'disk-reserve': diskReserveExecutor,
};

export const allExecutors: CoreExecutors = {
  ...hostActionExecutors,
  'topic-create': { run: (actions, { cluster }) => topicCreateExecutor.run(actions, cluster) },
  'topic-alter': { run: (actions, { cluster }) => topicAlterExecutor.run(actions, cluster) },
  'topic-delete': topicDeleteExecutor,
  'topic-metadata': topicMetadataExecutor,
  'segments-delete': segmentsDeleteExecutor,
  'segments-restart': segmentsRestartExecutor,
  'segments-expire': segmentsExpireExecutor,
  'cluster-setting': clusterSettingExecutor,
  finalize: finalizeExecutor,
  exec: maintenanceExecutor(() => undefined),
  'user-rights': userAclsExecutor,
  'user-remove': userRemoveExecutor,
  'scram-placeholders': scramPlaceholdersExecutor,
  secret: secretExecutor,
  certificate: certificateExecutor,
  'listener-certificate': listenerCertificateExecutor,
  'password-history': passwordHistoryExecutor,
  'user-password': userPasswordExecutor,
  'user-quota': userQuotaExecutor,
  reassign: reassignExecutor,
  'log-dir-move': logDirMoveExecutor,
  'log-dir-cleanup': logDirCleanupExecutor,
  unthrottle: unthrottleExecutor,
  succeed: electUncleanExecutor,
  elect: preferredElectionExecutor,
  'catch-up': replicaCatchUpExecutor,
  'replica-set-aside': replicaSetAsideExecutor,
  'replica-discard': replicaDiscardExecutor,
  forget: unregisterNodeExecutor,
  'voter-endpoints': voterEndpointsExecutor,
};
