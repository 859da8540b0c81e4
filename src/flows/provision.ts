// provision: brings up Kafka as the inventory describes it, and verifies it with a console producer and consumer round trip.
import { EMPTY_SECURITY_STATE } from '../cluster/acls.js';
import { kafkaGenerationOf, plannerOf } from '../kafka/index.js';
import { usersAndAclsSource } from '../kafka/live.js';
import { componentSpecs } from '../components/specs.js';
import { withoutMirrorTopics } from '../connect/index.js';
import { AppError } from '../errors/app-error.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { Plan } from '../model/plan/stage.js';
import type { ReadResult } from '../model/read-result.js';
import type { CredentialsAndAcls } from '../model/acls.js';
import { planProvision } from '../plan/plan.js';
import { partialGrowthRefusals } from '../plan/quorum-growth.js';
import { checkNoKeylessCompaction } from '../plan/refusals/compaction.js';
import { deployRefusals } from '../plan/refusals/refusals.js';
import { filterComponents, componentTierFilter } from '../plan/component-filter.js';
import { orphanedServiceNotes } from '../plan/orphans.js';
import { undeclaredTopicNotes } from '../plan/topics.js';
import { upgradeNotes } from '../plan/upgrade.js';
import { planUsers, componentUsersIn } from '../plan/users.js';
import type { PairReader } from './mirror/pair-reader.js';
import { withMirror, type MirrorProvisioner } from './mirror/provision.js';
import { probeClientListeners, protectClients } from './reconcile/client-listeners.js';
import { protectWorkers } from './reconcile/connect-workers.js';
import { addConnectors } from './reconcile/connectors.js';
import { addFinalization } from './reconcile/finalize.js';
import { deployUnreachablePolicy, verifyDeployedTier, type DeployOptions, type DeployResult } from './reconcile/provision-result.js';
import type { ObservationWithReadCache, ClusterObservation } from './run/observe.js';
import { describeDynamicOverrides } from './reconcile/config-notes.js';
import { addPreflightResults } from './reconcile/preflight.js';
import { addUnregisterNodesStage } from './reconcile/unregister-nodes.js';
import type { Outcome } from './run/options.js';
import { reconcile, type ReconcileDecision, type Reconciler } from './reconcile/reconcile.js';
import { withCommandRun, type Run } from './run/run.js';

export interface ProvisionOptions extends DeployOptions {
  /** Users to delete from the cluster after they were removed from the inventory. */
  readonly removeUsers?: readonly string[];
  /** Connectors to delete after they were removed from the inventory. */
  readonly removeConnectors?: readonly string[];
  /** Also raise the feature levels to the defaults of the release. */
  readonly finalize?: boolean;
}

/** `reconcile` does the work (observe, plan, refuse if unsafe, apply, verify), as it does for every command that changes the cluster. */
export const provision = (options: ProvisionOptions): Promise<Outcome<DeployResult>> =>
  withCommandRun(
    {
      command: 'provision',
      installs: 'storage',
      hostPolicy: deployUnreachablePolicy(options),
      subject: [
        ...(options.removeUsers ?? []).flatMap((user) => ['--remove-user', user]),
        ...(options.removeConnectors ?? []).flatMap((name) => ['--remove-connector', name]),
        ...(options.finalize === true ? ['--finalize'] : []),
      ],
      validate: (cluster) => requireSupportedFlags(cluster, options),
    },
    { ...options, caRotation: options.caRotation ?? 'renewed' },
    (run) =>
      withMirror(run, (current, mirror, pair) =>
        reconcile(current, { decide: deciderFor(options, mirror, pair), finish: verifyDeployedTier('storage') }, options),
      ),
  );

/** @throws AppError USAGE for a flag that needs Kafka 4 */
function requireSupportedFlags(
  { software: { kafka }, connect }: Cluster,
  { caRotation, finalize, removeConnectors = [] }: ProvisionOptions,
): void {
  if (removeConnectors.length > 0 && connect === undefined)
    throw new AppError('USAGE', '--remove-connector needs a Connect worker, but no host has the connect role.', {
      todo: ['Remove the connectors first, and the role in a later run.'],
    });
  const { supports } = kafkaGenerationOf(kafka.version);
  if (finalize === true && !supports.featureLevels)
    throw new AppError('USAGE', `--finalize requires Kafka 4; Kafka ${kafka.version} has no feature levels.`, { todo: ['Omit the flag.'] });
  if (caRotation !== 'new' || supports.tls) return;
  throw new AppError('USAGE', `--new-certificates requires Kafka 4; Kafka ${kafka.version} does not use certificates.`, {
    todo: ['Omit the flag. To rotate the Spark secret, run "fams-ops launch --new-secret".'],
  });
}

const deciderFor =
  (
    { planOnly, removeUsers = [], removeConnectors = [], finalize }: ProvisionOptions,
    mirror: MirrorProvisioner,
    pair: PairReader,
  ): Reconciler<DeployResult>['decide'] =>
  async (observed, run, probing) => {
    const decision = await (planOnly ? decidePlan : planKafkaWithPreflight)(observed, run, probing, [], {
      users: removeUsers,
      connectors: removeConnectors,
    });
    const mirrored = await mirror.add(decision, observed, run, () => pair.read(observed, run));
    return finalize === true ? addFinalization(mirrored, observed, run) : mirrored;
  };

/** Adds notes on topics missing from the inventory and on dynamic configs, for --plan only. Applying a plan changes neither. */
async function decidePlan(...args: Parameters<typeof planKafkaWithPreflight>): Promise<ReconcileDecision> {
  const [observed, run] = args;
  const decision = await planKafkaWithPreflight(...args);
  const { metadata } = observed;
  if (!metadata.ok) return decision;
  const notes = [
    ...decision.notes,
    ...undeclaredTopicNotes(run.cluster, withoutMirrorTopics(metadata.value, observed.resolved)),
    ...(await describeDynamicOverrides(observed)),
  ];
  return { ...decision, notes };
}

/**
 * Plans the Kafka tier from the observation and adds the preflight results.
 * @param probing also run the preflight checks that probe the hosts
 * @param replaced hosts that the user has declared to be replacement machines
 */
export async function planKafkaWithPreflight(
  observed: ObservationWithReadCache,
  run: Run,
  probing: boolean,
  replaced: readonly HostName[] = [],
  removed: Readonly<Record<'users' | 'connectors', readonly string[]>> = { users: [], connectors: [] },
): Promise<ReconcileDecision> {
  const [security, probed] = await Promise.all([readSecurityState(observed), probeClientListeners(observed)]);
  const plan = planUsers(observed.resolved, security, removed.users);
  const kafka = await addUnregisterNodesStage(decideProvision(probed, run, replaced, plan), observed);
  const connectors = await addConnectors(kafka, observed, run, { validates: probing, toRemove: removed.connectors });
  const decision = protectWorkers(connectors, observed);
  return addPreflightResults(protectClients(decision, probed, run.options, 'all'), kafkaTierOf(observed), observed, probing);
}

/** Reads the SCRAM users and ACLs. A cluster without brokers has none yet. */
async function readSecurityState({ resolved, metadata, reads }: ObservationWithReadCache): Promise<ReadResult<CredentialsAndAcls | null>> {
  if (resolved.cluster.access === 'open' && componentUsersIn('storage', resolved).length === 0) return { ok: true, value: null };
  if (!metadata.ok) return metadata;
  return metadata.value.brokers.length === 0 ? { ok: true, value: EMPTY_SECURITY_STATE } : reads.read(usersAndAclsSource);
}

export function decideProvision(
  observation: ClusterObservation,
  { hasChanged, options }: Partial<Pick<Run, 'hasChanged' | 'options'>> = {},
  replaced: readonly HostName[] = [],
  usersPlan: Plan = { stages: [], notes: [] },
): ReconcileDecision {
  const { facts, metadata, resolved } = observation;
  const kafkaTier = kafkaTierOf(observation);
  const own = plannerOf(resolved).surroundProvision(observation);
  const { stages, notes, needsAnotherRound } = planProvision(kafkaTier, facts, metadata, usersPlan.stages);
  // Also report orphaned streaming services, which the next launch will clean up.
  const streaming = orphanedServiceNotes(filterComponents(resolved, componentTierFilter(componentSpecs, 'streaming')), facts);
  const compaction = checkNoKeylessCompaction(stages, resolved.cluster, hasChanged ? 'TOPIC_FAILED' : 'DATA_REFUSED');
  return {
    stages: [...own.before, ...stages, ...own.after],
    notes: [...upgradeNotes(observation), ...notes, ...usersPlan.notes, ...streaming, ...own.notes],
    needsAnotherRound: needsAnotherRound || own.needsAnotherRound,
    // Topics of a stopped cluster are planned only after it has been started, so a compaction error must then abort the run midway.
    refusals: [...deployRefusals(kafkaTier, observation, replaced), ...own.refusals, ...(hasChanged ? compaction : [])],
    blockers: hasChanged ? [] : [...compaction, ...partialGrowthRefusals(kafkaTier, facts, options?.limit ?? [])],
  };
}

const kafkaTierOf = ({ resolved }: ClusterObservation): ResolvedCluster =>
  filterComponents(resolved, componentTierFilter(componentSpecs, 'storage'));
