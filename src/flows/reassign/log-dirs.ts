// The part of rebalance that works within each broker: it empties the log directories that left the inventory, and evens out the others.
import { refusal, type AppError } from '../../errors/app-error.js';
import type { HealthVerdict, Remedy } from '../../model/check.js';
import { facts as factsSource, ops, remedy } from '../../model/checks/check.js';
import { missingDiskRemedy } from '../../model/checks/log-dirs.js';
import type { HostFacts } from '../../model/facts.js';
import type { LogDirAdmin, LogDirMove, LogDirReplica, LogDirUsage } from '../../model/log-dirs.js';
import { partitionName } from '../../model/plan/replicas.js';
import { isFull } from '../../model/queries/disks.js';
import { flatMapWithFacts, KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../model/queries/instances.js';
import { inventoryDirsOf, MIN_FREE_SHARE, replicaEntriesIn } from '../../model/queries/log-dirs.js';
import type { ObservedCluster, PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { planLogDirMoves } from '../../plan/log-dirs/balance.js';
import { isOwnLogDir, retiringLogDirs } from '../../plan/log-dirs/retirement.js';
import { logDirMoveStages } from '../../plan/log-dirs/stages.js';
import type { ReassignmentLimits } from '../../plan/replicas/stages.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';
import { groupBy, sumOf } from '../../util/collections.js';
import { formatList, pluralize } from '../../util/text.js';
import { formatDecimalBytes } from '../../util/units.js';
import { hostConfig } from '../../verify/checks/config.js';
import { healthVerdictOf } from '../../verify/verdict.js';
import type { ClusterHealth } from '../verify.js';

interface BrokerPlan {
  readonly moves?: readonly LogDirMove[];
  readonly notes?: readonly string[];
  readonly refusals?: readonly AppError[];
}

/** @param admin undefined if this Kafka version cannot move replicas between log directories */
export async function decideLogDirMoves(
  { resolved, facts }: ObservedCluster,
  admin: LogDirAdmin | undefined,
  pace: ReassignmentLimits,
): Promise<ReconcileDecision> {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(
    (broker) => broker.running !== null && new Set([...broker.running.dataDirs, ...inventoryDirsOf(broker)]).size > 1,
  );
  const [first] = brokers;
  if (first === undefined) return { stages: [], notes: [], refusals: [] };
  if (admin === undefined) {
    const note = `Kafka ${resolved.cluster.software.kafka.version} cannot move replicas between the log directories of a broker; that needs Kafka 4`;
    return { stages: [], notes: [note], refusals: [] };
  }
  const plans = await Promise.all(flatMapWithFacts(brokers, facts, (broker, host) => [planBroker(broker, host, resolved, admin)]));
  const moves = plans.flatMap((plan) => plan.moves ?? []);
  return {
    stages: logDirMoveStages(moves, first.instance.host.name, pace),
    notes: [...new Set(plans.flatMap(({ notes = [] }) => notes))],
    refusals: plans.flatMap(({ refusals = [] }) => refusals),
    // A broker puts each replica that it gains meanwhile into the directory with the fewest, which is often the one being emptied.
    needsAnotherRound: true,
  };
}

async function planBroker(broker: PlacedInstance, host: HostFacts, resolved: ResolvedCluster, admin: LogDirAdmin): Promise<BrokerPlan> {
  const id = runningBrokerId(broker);
  const inUse = await admin.contents(id);
  const failed = inUse.find(({ path, isOnline }) => !isOnline || !isOwnLogDir(path, broker, host));
  if (failed !== undefined) {
    const disk = host.dirs[failed.path]?.disk;
    if (disk && isFull(disk) && isOwnLogDir(failed.path, broker, host))
      return {
        refusals: failedDirRefusal(
          host.host,
          failed.path,
          'is full',
          remedy`Run ${ops.provision} to bring it online, then rebalance again.`,
        ),
      };
    const state = failed.isOnline ? 'lacks the identity file of this broker' : 'is offline';
    return { refusals: failedDirRefusal(host.host, failed.path, state, missingDiskRemedy(host.host, failed.path)) };
  }
  const usage = await admin.usage(id);
  const retiring = retiringLogDirs(broker, host, resolved);
  const { moves, stuck } = planLogDirMoves(id, usage, retiring);
  if (stuck.length > 0) return { refusals: noRoomRefusal(host.host, retiring, stuck) };
  const unused = inventoryDirsOf(broker).filter((path) => !inUse.some((dir) => dir.path === path));
  const notes = [
    ...unused.map((path) => `the broker on ${host.host} does not use ${path} yet: run ${ops.provision.fix}, then rebalance again`),
    ...retiring.map((path) => `after rebalance, ${path} holds no replicas: run ${ops.provision.fix} to stop using it`),
    ...sharedDiskNotes(
      host.host,
      usage.filter(({ path }) => !retiring.includes(path)),
    ),
  ];
  return { moves, notes };
}

/** Once a retiring directory is empty, rebalance has succeeded, although the broker's config differs until the next provision. */
export function withoutPendingRetirements({ checks }: HealthVerdict, { resolved, evidence }: ClusterHealth): HealthVerdict {
  const emptied = placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker) => {
    const host = evidence.hosts(factsSource).get(broker.instance.host.name);
    if (host?.ok !== true) return [];
    const retiring = retiringLogDirs(broker, host.value, resolved);
    const isEmptied = retiring.length > 0 && retiring.every((path) => replicaEntriesIn(host.value.dirs[path]).length === 0);
    return isEmptied ? [`${host.value.host}/${KAFKA_COMPONENT}`] : [];
  });
  return healthVerdictOf(checks.filter(({ id, target }) => id !== hostConfig.id || !emptied.includes(target)));
}

const sharedDiskNotes = (host: string, usage: readonly LogDirUsage[]): readonly string[] =>
  [...groupBy(usage, ({ device }) => device).values()]
    .filter((dirs) => dirs.length > 1)
    .map((dirs) => formatList(dirs.map(({ path }) => path)))
    .map((paths) => `${paths} on ${host} share one file system, so no replica moves between them; is a disk not mounted?`);

const failedDirRefusal = (host: string, path: string, state: string, { fix }: Remedy): readonly AppError[] =>
  refusal('DATA_REFUSED', `Cannot move replicas between the log directories on ${host}: ${path} ${state}.`, {
    where: { host, file: path },
    todo: [fix],
  });

function noRoomRefusal(host: string, retiring: readonly string[], stuck: readonly LogDirReplica[]): readonly AppError[] {
  const size = formatDecimalBytes(sumOf(stuck, ({ bytes }) => bytes));
  const problem =
    `Cannot empty ${formatList(retiring)} on ${host}: the other log directories must keep ${MIN_FREE_SHARE * 100}% free, ` +
    `and have no room for ${pluralize(stuck.length, 'replica')} of ${size} (${formatList(stuck.map(partitionName), 3)}).`;
  return refusal('DATA_REFUSED', problem, {
    where: { host },
    todo: [
      `Put ${formatList(retiring)} back into log.dirs, add a directory on another disk or lower a retention, and run ${ops.provision.fix}. Then try again.`,
    ],
  });
}
