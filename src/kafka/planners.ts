// Selects the planning steps of the cluster's Kafka generation.
import type { ResolvedCluster } from '../model/resolved.js';
import { kafkaGenerationOf } from './generations.js';
import { kafka4 } from './kraft/generation.js';
import { kraftPlanner } from './kraft/plan/planner.js';

export type GenerationPlanner = typeof kraftPlanner;

/** For a generation that needs only the shared planners. */
const NO_STEPS: GenerationPlanner = {
  surroundProvision: () => ({ before: [], after: [], notes: [], refusals: [], needsAnotherRound: false }),
  needsQuorumBootstrap: () => false,
  planStorageFormat: () => [],
  withLostVoterIdentity: (action) => action,
  planIdentityRepair: () => ({ before: [], after: [] }),
  replacedHostNotes: () => [],
  writeNodeIdListsLast: (prepare) => [prepare],
  controllersBlockingJoin: () => [],
  planControllerUnblocking: () => [],
  listenerInstallActions: () => [],
  listenerReloadStage: () => ({ id: 'reload', title: '', actions: [], width: 'one', after: [] }),
  planCertificateRenewal: () => ({ stages: [], notes: [], refusals: [] }),
  caChangeOf: () => null,
  planFinalization: () => [],
  unfinalizedNotes: () => [],
  downgradeRefusals: () => [],
  checkVoterEndpointsUnchanged: () => [],
  keepsVoters: () => false,
  planAddressChange: (after) => ({ stages: [], refusals: [], after }),
};

export const plannerOf = ({ cluster }: Pick<ResolvedCluster, 'cluster'>): GenerationPlanner =>
  kafkaGenerationOf(cluster.software.kafka.version) === kafka4 ? kraftPlanner : NO_STEPS;
