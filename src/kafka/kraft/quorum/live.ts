// Runtime behaviour of the KRaft controllers: readiness, safe stops and checks.
import type { ComponentRuntime } from '../../../model/component-runtime.js';
import type { HostName } from '../../../model/cluster.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { quorumStatus, quorumStopRisks } from '../../../model/queries/quorum.js';
import { kafkaAddresses } from '../checks/addresses.js';
import { kafkaDynamicConfig } from '../checks/dynamic-config.js';
import { kafkaFeatures } from '../checks/features.js';
import { kafkaListenerCertificate } from '../checks/listener-certificate.js';
import { kafkaThrottle } from '../checks/throttle.js';
import { kafkaClientListener } from '../checks/client-listener.js';
import { kafkaLogins } from '../checks/logins.js';
import { kafkaRecords } from '../checks/records.js';
import { kafkaOAuth } from '../checks/oauth.js';
import { kafkaLogDirs } from '../checks/log-dirs.js';
import { kafkaTransactions } from '../checks/transactions.js';
import { kafkaUsers } from '../checks/users.js';
import { kafkaCertificates } from '../checks/certificates.js';
import { controllerDeparted } from '../checks/departed.js';
import { controllerQuorum } from '../checks/quorum.js';
import { controllerReplaced } from '../checks/replaced.js';
import { controllerQueries, pollAllControllers, whyQuorumIsUnknown, type ControllerQueries } from './live/controllers.js';
import { CONTROLLER } from '../controller-spec.js';
import { CONTROLLER_LABELS, toQuorumMembers } from './live/voters.js';
import { kafkaClientCertificates } from '../checks/client-certificates.js';

/** A controller with a new disk takes up to 30 s to join the quorum. */
const READY_TIMEOUT_MS = 120_000;
const REQUEST_TIMEOUT_MS = 4000;

/** Whether a second controller is being added to the one on `host`. Its restart is then the same outage as it was without the second. */
function isFirstOfTwo(resolved: ResolvedCluster, host: HostName): boolean {
  const controllers = placedInstancesOf(resolved, CONTROLLER);
  return (
    controllers.length === 2 &&
    controllers.some(({ instance, running }) => instance.host.name === host && running?.quorumMembers.size === 1)
  );
}

export const createControllerRuntime = (reads: ControllerQueries): ComponentRuntime => ({
  name: CONTROLLER,
  ready: (resolved, hosts) => ({
    waitsFor: 'a majority of the controllers',
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live) => quorumStatus(toQuorumMembers(await pollAllControllers(resolved, live, REQUEST_TIMEOUT_MS, reads)), hosts),
  }),
  stopRisks: async ({ host }, resolved, live, leaving = []) => {
    const replies = await pollAllControllers(resolved, live, REQUEST_TIMEOUT_MS, reads);
    const detail = whyQuorumIsUnknown(replies);
    if (detail !== null) return { risks: [{ name: 'quorum', detail, lasting: false }], detail };
    return quorumStopRisks(toQuorumMembers(replies), host.name, {
      named: CONTROLLER_LABELS,
      behind: null,
      alone: isFirstOfTwo(resolved, host.name),
      leaving,
    });
  },
  lastToStop: async (resolved, live) =>
    toQuorumMembers(await pollAllControllers(resolved, live, REQUEST_TIMEOUT_MS, reads)).find(({ leads }) => leads)?.host ?? null,
  // Most of these checks also cover brokers. New addresses, duplicate ids and expired certificates can break the quorum, so they come first.
  checks: [
    kafkaAddresses,
    controllerReplaced,
    kafkaCertificates,
    controllerQuorum,
    controllerDeparted,
    kafkaFeatures,
    kafkaLogDirs,
    kafkaDynamicConfig,
    kafkaThrottle,
    kafkaUsers,
    kafkaClientListener,
    kafkaLogins,
    kafkaRecords,
    kafkaOAuth,
    kafkaListenerCertificate,
    kafkaClientCertificates,
    kafkaTransactions,
  ],
});

export const controllerRuntime = createControllerRuntime(controllerQueries);
