// provision: brings up Kafka as the inventory describes it, and verifies it.
import { EMPTY_SECURITY_STATE } from '../model/queries/acls.js';
import { kafkaGenerationOf, plannerOf } from '../kafka/index.js';
import { compareSuppliedPasswords, lookUpInPasswordHistory, lostPasswordsSource, usersAndAclsSource } from '../kafka/live.js';
import { componentSpecs } from '../registry/specs.js';
import { AppError } from '../errors/app-error.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { Plan } from '../model/plan/action.js';
import type { ReadResult } from '../model/observed.js';
import type { CredentialsAndAcls } from '../model/acls.js';
import { planProvision, TOPICS_LATER } from '../plan/plan.js';
import { partialGrowthRefusals } from '../plan/quorum-growth.js';
import { checkNoKeylessCompaction } from '../plan/refusals/compaction.js';
import { deployRefusals } from '../plan/refusals/refusals.js';
import { filterComponents, componentTierFilter } from '../plan/component-filter.js';
import { orphanedServiceNotes } from '../plan/orphans.js';
import { undeclaredTopicNotes } from '../plan/topics.js';
import { upgradeNotes } from '../plan/upgrade.js';
import { planUsers, componentUsersIn, withoutAccessChanges, USERS_LATER } from '../plan/users.js';
import { describeClientCaChanges } from '../plan/client-cas.js';
import { passwordHistoryStages } from '../plan/password-history.js';
import { probeClientListeners, protectClients, startProbingClientListeners } from './provision/client-listeners.js';
import { addFinalization } from './provision/finalize.js';
import { deployUnreachablePolicy, verifyDeployedTier, type DeployOptions, type DeployResult } from './provision/result.js';
import type { ObservationWithReadCache, ClusterObservation } from '../run/observe.js';
import { describeDynamicOverrides } from './provision/config-notes.js';
import { withFullDisksRepaired } from './provision/full-disks.js';
import { launchWarnings, withLaunchWarnings } from './provision/launch-warnings.js';
import { withMovedHosts } from './provision/moved-hosts.js';
import { withPendingRemovals } from './provision/pending-removals.js';
import { addPreflightResults, withSharedLimits } from './provision/preflight.js';
import { addUnregisterNodesStage, readRegisteredNodes } from './provision/unregister-nodes.js';
import type { Outcome } from '../run/options.js';
import { reconcile, type Reconciler } from '../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../run/run.js';
import { withParticipants, type ProvisionRequest, type ProvisionParticipant, type ProvisionDecision } from '../run/participants.js';
import { inProvisionOrder, placeStages } from '../plan/provision-order.js';
import { featureResourcesOf } from '../model/feature-resources.js';
import { FEATURES, provisionParticipantsOf } from '../registry/flows.js';
import { hasCertificateUsers } from '../model/queries/users.js';
import {
  newClientCaNotes,
  passwordRefusals,
  revokedCertificateRefusals,
  cutOffCertificateRefusals,
  cutOffTokenRefusals,
  withLostPasswords,
} from '../plan/credentials.js';
import { reserveStage } from '../plan/disks/reserve.js';
import { withRetentionSetFirst } from '../plan/consequences/keep-records.js';
import { isApplication } from '../model/queries/applications.js';
import { emptyRebuildConsequences } from '../plan/last-seen.js';
import { pendingApplicationNotes } from '../plan/pending-applications.js';

export interface ProvisionOptions extends DeployOptions, Omit<ProvisionRequest, 'allow' | 'planOnly'> {
  /** Also raise the feature levels to the defaults of the release. */
  readonly finalize?: boolean;
}

/** `reconcile` does the work: observe, plan, refuse if unsafe, apply, verify. The order of the stages is in src/plan/provision-order.ts. */
export const provision = (options: ProvisionOptions): Promise<Outcome<DeployResult>> =>
  withCommandRun(
    {
      command: 'provision',
      installs: 'storage',
      hostPolicy: deployUnreachablePolicy(options),
      readAhead: startProbingClientListeners,
      subject: [
        ...(options.removeUsers ?? []).flatMap((user) => ['--remove-user', user]),
        ...FEATURES.flatMap((feature) => feature.flagsOf?.(options) ?? []),
        ...(options.finalize === true ? ['--finalize'] : []),
      ],
      validate: (cluster) => requireSupportedFlags(cluster, options),
    },
    { ...options, caRotation: options.caRotation ?? 'renewed' },
    (run) => {
      const participants = provisionParticipantsOf(options);
      const finish = withPendingRemovals(verifyDeployedTier('storage'), options.removeUsers ?? []);
      return withParticipants(run, participants, (current) =>
        reconcile(current, { decide: deciderFor(options, participants), finish }, options),
      );
    },
  );

/** @throws AppError USAGE for a flag that the cluster does not support */
function requireSupportedFlags(cluster: Cluster, options: ProvisionOptions): void {
  const [{ kafka }, { caRotation, finalize }] = [cluster.software, options];
  for (const feature of FEATURES) feature.requireFlags?.(cluster, options);
  const { supports } = kafkaGenerationOf(kafka.version);
  if (finalize === true && !supports.featureLevels)
    throw new AppError('USAGE', `--finalize requires Kafka 4; Kafka ${kafka.version} has no feature levels.`, { todo: ['Omit the flag.'] });
  if (options.newClientCa === true && !hasCertificateUsers(cluster))
    throw new AppError('USAGE', '--new-client-ca requires a user with a certificate; the inventory has none.', {
      todo: ['Omit the flag.'],
    });
  if (caRotation !== 'new' || supports.tls) return;
  throw new AppError('USAGE', `--new-certificates requires Kafka 4; Kafka ${kafka.version} does not use certificates.`, {
    todo: ['Omit the flag. To rotate the Spark secret, run "fams-ops launch --new-secret".'],
  });
}

const deciderFor =
  (
    { planOnly, removeUsers = [], finalize, newClientCa }: ProvisionOptions,
    participants: readonly ProvisionParticipant[],
  ): Reconciler<DeployResult>['decide'] =>
  async (observed, run, probing) => {
    const planned = await withMovedHosts(observed, run.options, (current) =>
      withFullDisksRepaired(current, run, (freed, canProbe) =>
        planKafkaTier(freed, run, probing && canProbe, { participants, removeUsers, warnsAboutLaunch: true }),
      ),
    );
    const caNotes = newClientCa === true ? newClientCaNotes(run.cluster) : [];
    const notes = [...caNotes, ...(planOnly ? await driftNotes(observed) : [])];
    // The notes of a run come with its result, when these comparisons have been made.
    const outdated = planOnly || planned.stages.length === 0 ? [] : [TOPICS_LATER, USERS_LATER];
    const warnings = [...run.warnings, ...(planned.warnings ?? []), ...caNotes];
    const decision = { ...planned, warnings, notes: [...planned.notes.filter((note) => !outdated.includes(note)), ...notes] };
    if (finalize !== true) return decision;
    const finalized = await addFinalization(decision, observed, run);
    return { ...finalized, stages: inProvisionOrder(finalized.stages) };
  };

/** Notes on topics missing from the inventory and on dynamic configs, for --plan only. Applying a plan changes neither. */
async function driftNotes(observed: ObservationWithReadCache): Promise<readonly string[]> {
  const { metadata, resolved } = observed;
  if (!metadata.ok) return [];
  const ofFeatures = new Set(featureResourcesOf(resolved).topics);
  const topics = metadata.value.topics.filter(({ name }) => !ofFeatures.has(name));
  return [...undeclaredTopicNotes(resolved.cluster, { ...metadata.value, topics }), ...(await describeDynamicOverrides(observed))];
}

interface KafkaTierRequest extends Pick<ProvisionRequest, 'removeUsers'> {
  readonly participants: readonly ProvisionParticipant[];
  /** Hosts that the user has declared to be replacement machines. */
  readonly replaced?: readonly HostName[];
  readonly warnsAboutLaunch?: true;
}

/** Plans Kafka, runs the preflight checks, and lets the features add their stages. @param probing also run the checks that probe the hosts */
export async function planKafkaTier(
  observed: ObservationWithReadCache,
  run: Run,
  probing: boolean,
  { participants, replaced = [], removeUsers = [], warnsAboutLaunch }: KafkaTierRequest,
): Promise<ProvisionDecision> {
  const [users, probed] = await Promise.all([
    decideUsers(observed, run, removeUsers),
    probeClientListeners(observed),
    readRegisteredNodes(observed),
  ]);
  const usersPlan = replaced.length === 0 ? users : withoutAccessChanges(users);
  const kafka = await addUnregisterNodesStage(decideProvision(probed, run, replaced, usersPlan), observed);
  const unchecked = protectClients(kafka, probed, run.options, 'all');
  const ofBothTiers = probing && warnsAboutLaunch ? withSharedLimits(unchecked, observed) : null;
  const [checked, forLaunch] = await Promise.all([
    addPreflightResults(unchecked, kafkaTierOf(observed), ofBothTiers ?? observed, probing),
    ofBothTiers === null ? [] : launchWarnings(unchecked, ofBothTiers, run),
  ]);
  let decision = withLaunchWarnings(checked, forLaunch);
  for (const participant of participants) decision = await participant.plan(decision, observed, run, probing);
  // With nothing else planned, the run first waits for starting brokers, so that it can compare the topics.
  const reserve = observed.metadata.ok || decision.stages.length > 0 ? [reserveStage(kafkaTierOf(observed), observed.facts)] : [];
  return { ...decision, stages: inProvisionOrder([...decision.stages, ...placeStages('reserve', reserve)]) };
}

/** @throws AppError INVENTORY_INVALID or CERTIFICATE_REFUSED for a credential that cannot be used */
async function decideUsers(observed: ObservationWithReadCache, run: Run, removeUsers: readonly string[]): Promise<Plan> {
  const { resolved, reads } = observed;
  const [security, passwords] = await Promise.all([
    readSecurityState(observed),
    compareSuppliedPasswords(
      resolved,
      (deadlineMs) => run.dependencies.createAdmin(resolved, reads.live, deadlineMs).users,
      run.options.env,
    ),
  ]);
  const state = security.ok ? security.value : null;
  const [refused] = [
    ...passwordRefusals(resolved.cluster, state, passwords),
    ...revokedCertificateRefusals(resolved.cluster, state ?? EMPTY_SECURITY_STATE),
    ...cutOffCertificateRefusals(resolved, state ?? EMPTY_SECURITY_STATE, removeUsers),
    ...cutOffTokenRefusals(resolved.cluster, state ?? EMPTY_SECURITY_STATE, removeUsers),
  ];
  if (refused !== undefined) throw refused;
  const lost = passwords.size > 0 && (state?.managedUsers.length ?? 0) > 0 ? await reads.read(lostPasswordsSource) : null;
  const compared = lost?.ok === true ? withLostPasswords(passwords, lost.value) : passwords;
  const plan = planUsers(resolved, security, removeUsers, await lookUpInPasswordHistory(compared, resolved, reads.live, run.options.env));
  return { ...plan, stages: [...passwordHistoryStages(resolved, observed.facts), ...plan.stages] };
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
): ProvisionDecision {
  const { facts, metadata, resolved } = observation;
  const kafkaTier = kafkaTierOf(observation);
  const own = plannerOf(resolved).surroundProvision(observation);
  const { stages, notes, needsAnotherRound } = planProvision(kafkaTier, facts, metadata, usersPlan.stages);
  // Also report orphaned streaming services, which the next launch will clean up.
  const isStreaming = componentTierFilter(componentSpecs, 'streaming');
  const streaming = orphanedServiceNotes(
    filterComponents(resolved, (component) => isStreaming(component) && !isApplication(component)),
    facts,
  );
  const compaction = checkNoKeylessCompaction(stages, resolved.cluster, hasChanged ? 'TOPIC_FAILED' : 'DATA_REFUSED');
  return {
    stages: inProvisionOrder([
      ...withRetentionSetFirst(describeClientCaChanges(stages, observation), observation),
      ...placeStages('before-services', own.before),
      ...placeStages('after-services', own.after),
    ]),
    notes: [
      ...upgradeNotes(observation),
      ...notes,
      ...usersPlan.notes,
      ...streaming,
      ...pendingApplicationNotes(observation),
      ...own.notes,
    ],
    appliesTier: 'storage',
    consequences: emptyRebuildConsequences(resolved, facts),
    warnings: own.notes,
    needsAnotherRound: needsAnotherRound || own.needsAnotherRound,
    // Topics of a stopped cluster are planned only after it has been started, so a compaction error must then abort the run midway.
    refusals: [...deployRefusals(kafkaTier, observation, replaced), ...own.refusals, ...(hasChanged ? compaction : [])],
    blockers: hasChanged ? [] : [...compaction, ...partialGrowthRefusals(kafkaTier, facts, options?.limit ?? [])],
  };
}

const kafkaTierOf = ({ resolved }: ClusterObservation): ResolvedCluster =>
  filterComponents(resolved, componentTierFilter(componentSpecs, 'storage'));
