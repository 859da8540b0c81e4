// Plans a host replacement while the metadata quorum is down: the new quorum member is started first to restore it.
import { KAFKA_COMPONENT, majorityOf, quorumMembersOf, instanceHoldsData } from '../../model/queries/instances.js';
import { plannerOf } from '../../kafka/index.js';
import { lostVoterIdentityReader, strandedObserversReader } from '../../kafka/live.js';
import type { HostName } from '../../model/cluster.js';
import type { LiveCluster } from '../../model/live.js';
import type { Action, ReadinessGateRef, Stage } from '../../model/plan/action.js';
import { planQuorum } from '../../plan/plan.js';
import { instanceHasNoData } from '../../plan/refusals/empty-brokers.js';
import { unmanagedDataRefusals } from '../../plan/refusals/data.js';
import { overlappingDirRefusals } from '../../plan/refusals/symlinks.js';
import { AppError, firstNonEmptyRefusals } from '../../errors/app-error.js';
import { reconcile, type ReconcileDecision, type ReconcileOptions, type Reconciler } from '../../run/reconcile/reconcile.js';
import { successOutcome, type Outcome } from '../../run/options.js';
import type { Run } from '../../run/run.js';
import type { ClusterObservation } from '../../run/observe.js';
import { omitOtherEmptyHosts } from './other-empty-hosts.js';

/** If the metadata quorum is down, restores it first, because planning the new broker requires the replica assignments. */
export async function reconcileReplacement<R extends object>(
  run: Run,
  host: HostName,
  replacement: Reconciler<R>,
  options: ReconcileOptions,
): Promise<Outcome<R>> {
  const isDown = needsQuorumRestore(host, await run.observe(run.options));
  const outcome = isDown ? null : await reconcileUnlessQuorumIsLost(run, host, replacement, options);
  if (outcome !== null) return outcome;
  const decide: Reconciler<R>['decide'] = (observation, { connections, options: { signal } }) =>
    decideQuorumRestore(host, observation, { ...connections.live, signal });
  if (options.planOnly) return reconcile(run, { ...replacement, decide }, options);
  await reconcile(run, { restoresQuorum: true, decide, finish: () => successOutcome(run.cluster.name, {}) }, options);
  return reconcile({ ...run, hasChanged: true }, replacement, options);
}

/** Null if the plan was refused, before any change, because the quorum is gone by now: its last member leads for a few more seconds. */
async function reconcileUnlessQuorumIsLost<R extends object>(
  run: Run,
  host: HostName,
  replacement: Reconciler<R>,
  options: ReconcileOptions,
): Promise<Outcome<R> | null> {
  let isLost = false;
  const decide: Reconciler<R>['decide'] = (observation, current, probing) => {
    isLost = current.hasChanged !== true && needsQuorumRestore(host, observation);
    return replacement.decide(observation, current, probing);
  };
  return reconcile(run, { ...replacement, decide }, options).catch((error: unknown) => {
    if (isLost && error instanceof AppError && error.code === 'NOT_READY') return null;
    throw error;
  });
}

/** True if the quorum is down and the new host has an empty quorum member that could restore it. */
function needsQuorumRestore(host: HostName, { resolved, facts, metadata }: ClusterObservation): boolean {
  const member = quorumMembersOf(resolved).find(({ instance }) => instance.host.name === host);
  return !metadata.ok && member !== undefined && instanceHasNoData(member, facts);
}

/** Drops the facts of the members that have data but no vote, so that they do not count towards the majority. */
async function omitStrandedObservers(observation: ClusterObservation, live: LiveCluster): Promise<ClusterObservation> {
  const { resolved, facts } = observation;
  const survivors = quorumMembersOf(resolved).filter((member) => instanceHoldsData(member, facts));
  if (survivors.length < majorityOf(quorumMembersOf(resolved).length)) return observation;
  const observers = await strandedObserversReader(resolved)(survivors, facts, live);
  const omitted = new Set(observers.map(({ instance }) => instance.host.name));
  return { ...observation, facts: new Map([...facts].filter(([name]) => !omitted.has(name))) };
}

/**
 * Plans only the quorum members, then waits for the running brokers to reconnect, because they hold the data to re-replicate.
 * @throws AppError if the disk of a surviving member cannot be read
 */
export async function decideQuorumRestore(host: HostName, observation: ClusterObservation, live: LiveCluster): Promise<ReconcileDecision> {
  const { resolved, facts } = await omitStrandedObservers(omitOtherEmptyHosts(host, observation), live);
  const members = quorumMembersOf(resolved);
  const planned = planQuorum(resolved, facts);
  const hosts = [...facts].filter(([, { services }]) => services.kafka?.state === 'running').map(([name]) => name);
  const brokers: readonly ReadinessGateRef[] = hosts.length === 0 ? [] : [{ component: KAFKA_COMPONENT, hosts }];
  const decision: ReconcileDecision = {
    stages: planned.map((stage, i): Stage => (i === planned.length - 1 ? { ...stage, after: [...stage.after, ...brokers] } : stage)),
    notes: ['the broker will be planned once the metadata quorum is restored'],
    refusals: firstNonEmptyRefusals(
      members.flatMap((member) => unmanagedDataRefusals(member, facts)),
      plannerOf(resolved).checkVoterEndpointsUnchanged(resolved),
      overlappingDirRefusals(resolved.cluster, members, facts),
      plannerOf(resolved).downgradeRefusals(resolved, facts, observation.metadata),
    ),
  };
  const replacement = members.find(({ instance }) => instance.host.name === host);
  const survivors = members.filter((member) => instanceHoldsData(member, facts));
  const readVote = lostVoterIdentityReader(resolved);
  if (decision.refusals.length > 0 || replacement === undefined || readVote === null || survivors.length >= majorityOf(members.length))
    return decision;
  const vote = await readVote(replacement, survivors, facts, live);
  if (!vote.ok) return { ...decision, refusals: [vote.refusal] };
  const applyVote = (action: Action): Action =>
    plannerOf(resolved).withLostVoterIdentity(withQuorumRisk(action, host), replacement, vote.value);
  return { ...decision, stages: decision.stages.map((stage) => ({ ...stage, actions: stage.actions.map(applyVote) })) };
}

/** The plan of a growing quorum has no such risk of its own. */
function withQuorumRisk(action: Action, host: HostName): Action {
  if (action.kind !== 'service-start' || action.host !== host || action.risks.some(({ name }) => name === 'quorum')) return action;
  const detail = `the controller on ${host} takes over a lost voter without its log: metadata stored only on the missing members would be lost`;
  return { ...action, risks: [...action.risks, { name: 'quorum', detail, lasting: true }] };
}
