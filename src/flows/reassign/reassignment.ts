// Partition reassignment for drain and rebalance, which differ only in the set of target brokers.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { brokerRacksOf, maxReplicasPerRack, type BrokerRacks } from '../../model/queries/racks.js';
import { pluralize } from '../../util/text.js';
import { largestReplicaBytes, readReplicaBytes } from '../../kafka/live.js';
import { brokersWithReplicas, registeredBrokerIds, activeTopics, activePartitions } from '../../model/queries/topics.js';
import { DEFAULT_THROTTLE } from '../../model/queries/throttle.js';
import { AppError } from '../../errors/app-error.js';
import { sshLoginTimeSource } from '../../model/checks/check.js';
import type { ActionOfKind, ActionReport } from '../../model/plan/action.js';
import type { HealthVerdict } from '../../model/check.js';
import type { Cluster } from '../../model/cluster.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName, type Reassignment, type ReplicaAssignment } from '../../model/plan/replicas.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { formatDecimalBytes } from '../../util/units.js';
import { planReassignments, type ReassignmentPlan } from '../../plan/replicas/reassignments.js';
import { reassignmentStages, type ReassignmentLimits } from '../../plan/replicas/stages.js';
import type { ClusterReadCache } from '../../verify/reads.js';
import { verdictExitCode } from '../../verify/verdict.js';
import { checkTierHealth, type TierHealth } from '../provision/check-scope.js';
import { planUncleanElections, requireLiveInSyncReplica } from './unclean-election.js';
import type { ClusterChangeOptions } from '../../run/reconcile/locked-run.js';
import type { ClusterObservation } from '../../run/observe.js';
import { successOutcome, type Outcome } from '../../run/options.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../../run/reconcile/reconcile.js';
import type { Run } from '../../run/run.js';
import { checkHealthAfterSettling, waitForClusterToSettle } from '../provision/settle.js';
import { sumOf } from '../../util/collections.js';
import type { LogDirMove } from '../../model/log-dirs.js';
import { decideLogDirMoves, withoutPendingRetirements } from './log-dirs.js';

export interface ReassignOptions extends ClusterChangeOptions, ReassignmentLimits {
  readonly planOnly: boolean;
  /** Ask the running reassignment to stop after its current batch, instead of starting one. */
  readonly stop: boolean;
}

export interface ReassignmentReport extends Reassignment {
  readonly outcome?: ActionReport['outcome'];
}

export interface LogDirMoveReport extends LogDirMove {
  readonly outcome?: ActionReport['outcome'];
}

export interface ReassignResult {
  readonly changes: number;
  readonly actions: readonly ActionReport[];
  readonly notes: readonly string[];
  readonly moves: readonly ReassignmentReport[];
  readonly movedBytes: number;
  /** Lower bound on the bytes that any equivalent plan must copy. */
  readonly leastBytes: number;
  /** Moves between the log directories of a broker, which the three fields above leave out; absent if there are none. */
  readonly logDirMoves?: readonly LogDirMoveReport[];
  /** Null with --plan. */
  readonly verify: (HealthVerdict & { readonly sentence: string }) | null;
}

export interface ReassignmentGoal {
  /** True if the broker may hold replicas after the reassignment. */
  readonly isTarget: (broker: PlacedInstance) => boolean;
  /** Also balance the load across the target brokers, and across the log directories of each. */
  readonly balance: boolean;
  readonly notes: readonly string[];
}

interface ReassignmentDecision extends ReconcileDecision, ReassignmentPlan {}

/** @throws AppError NOT_READY if a target broker is unavailable */
export const decideReassignments =
  ({ isTarget, balance, notes }: ReassignmentGoal, pace: ReassignmentLimits) =>
  async ({ resolved, metadata }: ClusterObservation, { connections, options: { signal } }: Run): Promise<ReassignmentDecision> => {
    if (!metadata.ok) throw new AppError('NOT_READY', `Cannot read the cluster metadata: ${metadata.reason}.`, { todo: [SEE_VERIFY] });
    const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
    const live = { ...connections.live, signal };
    const bytes = largestReplicaBytes(await readReplicaBytes(resolved, live));
    const targets = brokers.filter(isTarget);
    requireRegistered(targets, metadata.value);
    const ids = targets.map(({ instance }) => instance.id);
    const host = targets.map(({ instance }) => instance.host.name).find((name) => connections.live.isReachable(name));
    if (host === undefined) throw new AppError('NOT_READY', 'None of the target brokers is reachable.', { todo: [SEE_VERIFY] });
    const leaving = [...brokersWithReplicas(metadata.value)].filter((id) => !ids.includes(id));
    const afterElection = await planUncleanElections(leaving, { metadata: metadata.value, resolved, live, host });
    const racks = brokerRacksOf(resolved);
    const planned = planReassignments(partitionsOf(afterElection.metadata, bytes), ids, balance, racks);
    const plan = { ...planned, moves: [...planned.moves, ...ongoingReassignments(afterElection.metadata, planned.moves)] };
    requireLiveInSyncReplica(plan.moves, afterElection.metadata);
    const stages = [...afterElection.stages, ...reassignmentStages(plan.moves, host, pace)];
    const planNotes = plan.moves.length === 0 ? [] : [describeCost(plan), ...rackNotes(planned.moves, racks)];
    return { ...plan, stages, notes: [...planNotes, ...notes], refusals: [] };
  };

export function reassignReplicas(run: Run, goal: ReassignmentGoal, options: ReassignOptions): Promise<Outcome<ReassignResult>> {
  if (options.stop) return requestReassignmentStop(run);
  let plan: ReassignmentPlan = { moves: [], minBytes: 0 };
  const logDirActions: ActionOfKind<'log-dir-move'>[] = [];
  const decide = async (observation: ClusterObservation, current: Run): Promise<ReconcileDecision> => {
    const admin = run.dependencies.createAdmin(observation.resolved, { ...run.connections.live, signal: current.options.signal });
    const throttled = throttleNotes(options, admin, run.cluster);
    // Later rounds only move replicas between log directories.
    const between = current.hasChanged ? null : await decideReassignments(goal, options)(observation, current);
    // Report the last plan, which is the one made under the lock.
    plan = between ?? plan;
    const within = goal.balance ? await decideLogDirMoves(observation, admin.logDirMoves, options) : NOTHING;
    logDirActions.push(...within.stages.flatMap(({ actions }) => actions).filter((action) => action.kind === 'log-dir-move'));
    const decided = reassignmentsFirst(between ?? NOTHING, within, options.planOnly);
    return decided.stages.length === 0 ? decided : { ...decided, notes: [...decided.notes, ...throttled] };
  };
  return reconcile(run, { decide, finish: (applied, locked) => verifyReassignment(applied, locked, plan, logDirActions) }, options);
}

const NOTHING: ReconcileDecision = { stages: [], notes: [], refusals: [] };

/** Reassignments change what each log directory holds, so the moves within the brokers wait for the next round. A plan shows both. */
function reassignmentsFirst(between: ReconcileDecision, within: ReconcileDecision, planOnly: boolean): ReconcileDecision {
  const notes = [...between.notes, ...within.notes];
  if (between.stages.length === 0) return { ...within, notes };
  if (!planOnly) return { ...within, stages: between.stages, notes, refusals: [] };
  const estimate = within.stages.length === 0 ? [] : ['the moves between log directories will be planned again after the reassignments'];
  const obstacles = within.refusals.map(({ message }) => message);
  return { stages: [...between.stages, ...within.stages], notes: [...notes, ...estimate, ...obstacles], refusals: [] };
}

/** @throws AppError USAGE if a rate was given and this Kafka version cannot enforce it */
function throttleNotes({ throttle }: ReassignmentLimits, admin: KafkaAdmin, { software }: Cluster): readonly string[] {
  if (throttle === null) return [];
  if (admin.throttle !== null)
    return [`replication is throttled to ${formatDecimalBytes(throttle ?? DEFAULT_THROTTLE)}/s per broker (--throttle)`];
  if (throttle === undefined) return [];
  throw new AppError('USAGE', `--throttle requires Kafka 4; Kafka ${software.kafka.version} has no replication throttle.`, {
    todo: ['Omit the flag. On this version, use --batch and --pause-above to limit the load.'],
  });
}

async function requestReassignmentStop(run: Run): Promise<Outcome<ReassignResult>> {
  const { resolved } = await run.observe(run.options);
  await run.dependencies.createAdmin(resolved, { ...run.connections.live, signal: run.options.signal }).requestReassignmentStop();
  const notes = [
    'the running reassignment will stop after its current batch; if none is running, the next one will stop at its first batch',
  ];
  return successOutcome(run.cluster.name, { changes: 0, actions: [], notes, moves: [], movedBytes: 0, leastBytes: 0, verify: null });
}

const SEE_VERIFY = 'Run "fams-ops verify" to diagnose the cluster.';

/** Returns each partition's replicas. During a reassignment it uses the target replicas, as the current list includes old brokers. */
const partitionsOf = (metadata: ClusterMetadata, bytes: ReadonlyMap<string, number>): readonly ReplicaAssignment[] =>
  activePartitions(metadata).map(({ topic, partition, replicas, target }) => ({
    topic,
    partition,
    replicas: target ?? replicas,
    bytes: bytes.get(partitionName({ topic, partition })) ?? 0,
  }));

/** Reassignments still in progress that `moves` does not supersede. They are added to the plan so that the run waits for them. */
const ongoingReassignments = (metadata: ClusterMetadata, moves: readonly Reassignment[]): readonly Reassignment[] => {
  const planned = new Set(moves.map(partitionName));
  return activeTopics(metadata)
    .flatMap(({ name: topic, partitions }) =>
      partitions.flatMap(({ partition, replicas: from, target: to }) =>
        to === undefined ? [] : [{ topic, partition, from, to, bytes: 0 }],
      ),
    )
    .filter((move) => !planned.has(partitionName(move)));
};

function requireRegistered(brokers: readonly PlacedInstance[], metadata: ClusterMetadata): void {
  const registered = registeredBrokerIds(metadata);
  const unavailable = brokers.filter(({ instance }) => !registered.has(instance.id)).map(({ instance }) => instance.host.name);
  if (unavailable.length === 0) return;
  const host = unavailable.join(', ');
  throw new AppError('NOT_READY', `The broker on ${host} is unavailable and cannot receive replicas. Nothing was changed.`, {
    where: { host },
    todo: [`Start it with "fams-ops start kafka", or drain it first with "fams-ops drain ${unavailable[0] ?? ''}".`],
  });
}

const describeCost = ({ moves, minBytes }: ReassignmentPlan): string =>
  `${formatDecimalBytes(totalBytes(moves))} will be copied (the minimum for any equivalent plan is ${formatDecimalBytes(minBytes)})`;

function rackNotes(moves: readonly Reassignment[], racks: BrokerRacks): readonly string[] {
  if (racks.size === 0) return [];
  const changes = moves.map(({ from, to }) => maxReplicasPerRack(to, racks) - Math.max(1, maxReplicasPerRack(from, racks)));
  const [better, worse] = [changes.filter((change) => change < 0).length, changes.filter((change) => change > 0).length];
  const notes: string[] = [];
  if (better > 0) notes.push(`${pluralize(better, 'partition')} will be spread more evenly over the racks`);
  if (worse > 0)
    notes.push(
      `${pluralize(worse, 'partition')} will have more replicas in one rack than before: the other racks have too few brokers left`,
    );
  return notes;
}

const totalBytes = (moves: readonly Reassignment[]): number => sumOf(moves, ({ bytes }) => bytes);

async function verifyReassignment(
  applied: ApplyResult,
  run: Run,
  plan: ReassignmentPlan,
  logDirActions: readonly ActionOfKind<'log-dir-move'>[],
): Promise<Outcome<ReassignResult>> {
  const { kind, actions, notes } = applied;
  const { cluster, options } = run;
  const outcomes = new Map(actions.map(({ id, outcome }) => [id.replace(/^.*\/kafka\/reassign\//, ''), outcome]));
  const moves = plan.moves.map((move): ReassignmentReport => {
    const outcome = outcomes.get(partitionName(move));
    return outcome === undefined ? move : { ...move, outcome };
  });
  const changes = actions.filter(({ outcome }) => outcome === (kind === 'planned' ? undefined : 'changed')).length;
  const movedBytes = kind === 'planned' ? 0 : totalBytes(moves.filter(({ outcome }) => outcome === 'changed'));
  const movesById = new Map(logDirActions.map(({ id, move }) => [id, move]));
  const logDirMoves = actions.flatMap(({ id, outcome }): readonly LogDirMoveReport[] => {
    const move = movesById.get(id);
    return move === undefined ? [] : [{ ...move, ...(outcome !== undefined && { outcome }) }];
  });
  const result = { changes, actions, notes, moves, movedBytes, leastBytes: plan.minBytes, ...(logDirMoves.length > 0 && { logDirMoves }) };
  if (kind === 'planned') return successOutcome(cluster.name, { ...result, verify: null });
  const judge = (only: readonly string[], reads: ClusterReadCache | null): Promise<TierHealth> =>
    checkTierHealth('storage', run, { fast: true, only }, reads);
  // Leader changes take time to propagate to all brokers.
  const wait = (): Promise<ClusterReadCache | null> =>
    waitForClusterToSettle((only) => judge(only, null), { ...options, clock: run.dependencies.clock, absent: run.skippedHosts.size > 0 });
  const { health, verdict: tierVerdict } = await checkHealthAfterSettling(applied, (reads) => judge([], reads), wait);
  const { verdict, sentence, evidence } = health;
  const exitCode = verdictExitCode(withoutPendingRetirements(tierVerdict, health), evidence.hosts(sshLoginTimeSource));
  return { cluster: cluster.name, ok: exitCode === 0, exitCode, result: { ...result, verify: { ...verdict, sentence } } };
}
