// The planning steps that only KRaft needs.
import type { ObservedCluster, ResolvedCluster } from '../../../model/resolved.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { Stage } from '../../../model/plan/action.js';
import { keepsVoters } from '../quorum/moved-nodes.js';
import { checkVoterEndpointsUnchanged } from '../quorum/moved-voters.js';
import { downgradeRefusals } from '../releases/feature-floor.js';
import { isSecurityChangeInProgress } from '../security/pki.js';
import { planAddressChange } from './address-change.js';
import { planFeatureFloor, planFinalization, unfinalizedNotes } from './feature-levels.js';
import { needsQuorumBootstrap, planStorageFormat, withLostVoterIdentity } from './format.js';
import {
  leavesReloadUnfinished,
  listenerCaRecordActions,
  listenerCleanupStages,
  listenerInstallActions,
  listenerReloadStage,
} from './listener-certificates.js';
import { caChangeOf, reviewListenerCertificates } from './listener-review.js';
import { planIdentityRepair } from './repair.js';
import { controllersBlockingJoin, planControllerUnblocking, replacedHostNotes, writeNodeIdListsLast } from './replaced-hosts.js';
import { securityNotes } from './security-notes.js';
import { reviewClientTrust } from '../security/client-trust.js';
import { reviewProviderCa, tokenClaimNotes } from '../security/oauth.js';
import { flatMapWithFacts } from '../../../model/queries/instances.js';

/** The stages before and after those that provision plans for every generation. */
function surroundProvision(observed: ObservedCluster) {
  const { resolved, facts } = observed;
  const reviews = [reviewListenerCertificates(resolved, facts), reviewClientTrust(resolved.trust), reviewProviderCa(resolved.trust)];
  return {
    before: planFeatureFloor(observed),
    after: listenerCleanupStages(resolved, facts),
    notes: [...securityNotes(resolved, facts), ...tokenClaimNotes(resolved, facts), ...reviews.flatMap(({ notes }) => notes)],
    refusals: reviews.flatMap(({ refusals }) => refusals),
    needsAnotherRound: isSecurityChangeInProgress(resolved) || leavesReloadUnfinished(resolved, facts),
  };
}

/** Loads the files of `tls` into the running brokers in `resolved`, and changes nothing else. */
function planCertificateRenewal(resolved: ResolvedCluster, facts: FactsByHost) {
  const { placed, trust } = resolved;
  const reload = listenerReloadStage(placed, facts, trust, false);
  const records = flatMapWithFacts(placed, facts, (broker, host) => listenerCaRecordActions(broker, host, trust));
  const stages: readonly Stage[] = [reload, { id: 'prepare', title: 'Record the CA', actions: records, width: 'all', after: [] }];
  return {
    stages: stages.filter(({ actions }) => actions.length > 0),
    ...reviewListenerCertificates(resolved, facts, 'certificates'),
  };
}

export const kraftPlanner = {
  surroundProvision,
  needsQuorumBootstrap,
  planStorageFormat,
  withLostVoterIdentity,
  planIdentityRepair,
  replacedHostNotes,
  writeNodeIdListsLast,
  controllersBlockingJoin,
  planControllerUnblocking,
  listenerInstallActions,
  listenerReloadStage,
  planCertificateRenewal,
  caChangeOf,
  planFinalization,
  unfinalizedNotes,
  downgradeRefusals,
  checkVoterEndpointsUnchanged,
  keepsVoters,
  planAddressChange,
};
