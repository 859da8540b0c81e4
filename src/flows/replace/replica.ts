// replace --replica: has a broker copy one corrupt replica again from an intact one.
import { waitForMaintenanceEnd } from '../../apply/executors/replica.js';
import { interruptedRunError } from '../../apply/wait.js';
import { AppError, throwIfRefused } from '../../errors/app-error.js';
import {
  canReadReplicas,
  findPartition,
  readDamageLog,
  runReplicaScript,
  saveDamageLog,
  scanReplicas,
  suspectsOf,
  unacceptedLosses,
  type ExaminedPartition,
  type Truncation,
} from '../../kafka/live.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import { isCorrupt, parseReplicaName, replicaName, type ScannedReplica } from '../../model/corruption.js';
import type { KafkaAdminFactory } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { PartitionId } from '../../model/plan/replicas.js';
import { brokerHosts, KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { withRetiringDirs } from '../../plan/log-dirs/retirement.js';
import { checkDirsBeforeStart, checkInstanceDirs } from '../../plan/refusals/directories.js';
import { planRestart } from '../../plan/services.js';
import { resolveClusterFromInventory } from '../../run/assumed.js';
import { SKIP_UNREACHABLE } from '../../run/connections.js';
import type { ClusterObservation } from '../../run/observe.js';
import type { Outcome } from '../../run/options.js';
import { withProgressMessage } from '../../run/phase.js';
import type { ClusterChangeOptions } from '../../run/reconcile/locked-run.js';
import { reconcile, type Reconciler } from '../../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../../run/run.js';
import { hostAndComponentFilter, requireHostsInInventory } from '../../run/scope.js';
import { formatList } from '../../util/text.js';
import { verifyDeployedTier, type DeployResult } from '../provision/result.js';
import { decideReplicaRepair } from './replica-decision.js';
import type { ReplicaComparison } from '../../model/incomplete-replicas.js';

export interface ReplaceReplicaOptions extends ClusterChangeOptions {
  readonly planOnly: boolean;
  readonly host: HostName;
  /** `TOPIC-N` */
  readonly replica: string;
}

/** A fetch of several megabytes from a cold disk, over a slow link. */
const FETCH_TIMEOUT_MS = 60_000;

/** @throws AppError USAGE; DATA_REFUSED if another replica is the corrupt one, or none is intact */
export async function replaceReplica(options: ReplaceReplicaOptions): Promise<Outcome<DeployResult>> {
  const { host, planOnly } = options;
  const id = parseReplicaName(options.replica);
  if (id === null)
    throw new AppError('USAGE', `"${options.replica}" is not a partition.`, {
      todo: ['Name the topic and the partition, as in --replica orders-0.'],
    });
  const validate = (cluster: Cluster): void => {
    requireHostsInInventory(cluster, [host]);
    if (!canReadReplicas({ cluster }))
      throw new AppError('USAGE', `--replica needs Kafka 4, but the cluster runs ${cluster.software.kafka.version}.`, {
        todo: [
          `If the disk is failing, replace it and run "fams-ops replace ${host}", which copies all replicas again.`,
          'If segments were deleted, "fams-ops verify --only kafka.corruption" gives the steps.',
        ],
      });
  };
  const subject = [host, '--replica', replicaName(id)];
  return withCommandRun({ command: 'replace', subject, installs: null, validate, hostPolicy: SKIP_UNREACHABLE }, options, async (run) => {
    const failure = run.connections.failures.get(host);
    if (failure !== undefined) throw failure;
    // The host may still be finishing the restart of a run that was killed.
    const waiting = {
      ...run.options,
      clock: run.dependencies.clock,
      resolved: resolveClusterFromInventory(run.cluster),
      live: liveOf(run),
    };
    if (!planOnly) await waitForMaintenanceEnd(host, waiting);
    const createAdmin: KafkaAdminFactory = (resolved, live, deadlineMs = FETCH_TIMEOUT_MS, recent) =>
      run.dependencies.createAdmin(resolved, live, deadlineMs, recent);
    const reconciler = { decide: replicaDecider(id, options), finish: verifyDeployedTier('storage') };
    return reconcile({ ...run, dependencies: { ...run.dependencies, createAdmin } }, reconciler, options);
  });
}

const liveOf = ({ connections, options }: Run): LiveCluster => ({ ...connections.live, signal: options.signal });

function replicaDecider(id: PartitionId, { host, planOnly }: ReplaceReplicaOptions): Reconciler<DeployResult>['decide'] {
  const name = replicaName(id);
  /** A scan reads the whole partition, so the plan under the lock reuses it, unless the topic or its replicas are others by then. */
  const scans = new Map<string, readonly ScannedReplica[]>();
  return async (observation, run) => {
    const { resolved, facts } = observation;
    const live = liveOf(run);
    const admin = run.dependencies.createAdmin(resolved, live);
    const { broker, partition } = requireReplica(host, id, observation);
    throwIfRefused(checkInstanceDirs(resolved, facts, [broker]));
    const { service, dataDirs } = broker.layout;
    const ids = await admin.log.ids();
    const owner = { broker: runningBrokerId(broker), clusterId: ids.cluster ?? '', topicId: ids.topics.get(id.topic) ?? '' };
    const replica = { ...id, ...owner, logDirs: dataDirs.map(({ path }) => path) };
    const [sizeKb = 0, freeKb = 0] = (await runReplicaScript(live.session(host), 'inspect', service.base, replica)).split('\n').map(Number);

    const key = [owner.topicId, ...partition.replicas].join();
    const scan = async (): Promise<readonly ScannedReplica[]> =>
      withLostFiles(await scanReplicas({ admin, resolved }, partition), name, await admin.compareReplicas?.(await admin.metadata()));
    const replicas =
      scans.get(key) ?? (await withProgressMessage(run.options.sink, `Checking every batch of all replicas of ${name}`, scan));
    if (live.signal.aborted) throw interruptedRunError(`while checking the replicas of ${name}`);
    if (!planOnly && !scans.has(key)) await recordDamage(id, replicas, resolved, live);
    scans.set(key, replicas);

    const { reports, kept } = await readDamageLog(broker, live);
    const isReported = reports.some((report) => report.kind !== 'suspect' && replicaName(report) === name);
    const isKept = kept.some((other) => replicaName(other) === name);
    const isLost = replicas.every((other) => isCorrupt(other) || !partition.isr.includes(other.broker));
    const losses = await readLosses(name, replicas, resolved, live);
    const groups = isLost || losses.length > 0 ? ((await admin.groups().catch(() => null))?.groups ?? null) : [];
    const decision = decideReplicaRepair({
      host,
      service,
      replica,
      partition,
      replicas,
      groups,
      isReported,
      isKept,
      losses,
      sizeKb,
      freeKb,
    });
    const restart = planRestart(resolved, facts, hostAndComponentFilter([host], [KAFKA_COMPONENT]), []);
    return { ...decision, blockers: checkDirsBeforeStart(resolved, facts, restart) };
  };
}

/** A scan cannot see that segments are gone: the broker either has them open still, or begins after them. */
function withLostFiles(replicas: readonly ScannedReplica[], name: string, comparison?: ReplicaComparison): readonly ScannedReplica[] {
  return replicas.map((replica) => {
    const lost = comparison?.incomplete.filter((one) => one.broker === replica.broker && replicaName(one) === name) ?? [];
    const failure = replica.failure ?? comparison?.unread.get(replica.host) ?? null;
    return { ...replica, failure, unreadable: [...lost.map(({ from, to }) => ({ from, to: to ?? from + 1 })), ...replica.unreadable] };
  });
}

function requireReplica(
  host: HostName,
  id: PartitionId,
  { resolved, facts, metadata }: ClusterObservation,
): { readonly broker: PlacedInstance; readonly partition: ExaminedPartition } {
  const name = replicaName(id);
  if (!metadata.ok)
    throw new AppError('NOT_READY', `Could not read the cluster metadata: ${metadata.reason}`, {
      todo: ['Run "fams-ops verify", fix the reported problems, then run the same command again.'],
    });
  const partition = findPartition(metadata.value, id);
  if (partition === undefined)
    throw new AppError('USAGE', `The partition ${name} does not exist.`, {
      todo: ['"fams-ops topics" lists the topics and their partitions.'],
    });
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
  if (broker === undefined || !partition.replicas.includes(runningBrokerId(broker)))
    throw new AppError('USAGE', `${host} has no replica of ${name}.`, {
      todo: [
        `Name one of ${formatList(brokerHosts(partition.replicas, resolved.placed))}. The command then says which replicas are corrupt.`,
      ],
    });
  // A directory cannot be emptied before its corrupt replica is replaced.
  return { broker: withRetiringDirs(broker, facts, resolved), partition };
}

async function readLosses(
  name: string,
  replicas: readonly ScannedReplica[],
  resolved: ResolvedCluster,
  live: LiveCluster,
): Promise<readonly Truncation[]> {
  const hosts = replicas.filter(({ failure }) => failure === null).map(({ host }) => host);
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => hosts.includes(instance.host.name));
  const logs = await Promise.all(brokers.map((broker) => readDamageLog(broker, live)));
  const logged = logs.flatMap(({ truncations }) => truncations).filter((truncation) => replicaName(truncation) === name);
  return unacceptedLosses(logged, resolved.cluster);
}

/** Lets `verify` report the damage for as long as it exists. */
async function recordDamage(
  id: PartitionId,
  replicas: readonly ScannedReplica[],
  resolved: ResolvedCluster,
  live: LiveCluster,
): Promise<void> {
  for (const broker of placedInstancesOf(resolved, KAFKA_COMPONENT)) {
    const replica = replicas.find(({ host }) => host === broker.instance.host.name);
    if (replica === undefined || !isCorrupt(replica)) continue;
    const log = await readDamageLog(broker, live);
    await saveDamageLog(broker, live, log, [...log.reports, ...suspectsOf(id, replica)]);
  }
}
