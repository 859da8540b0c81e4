// Pure: chooses the driver host and cores for a submitted Spark application, or explains why it cannot run.
import { AppError } from '../../../../errors/app-error.js';
import { nearestName } from '../../../../errors/nearest.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import type { FactsByHost, HostFacts } from '../../../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../../../model/resolved.js';
import type { SparkMasterStatus, SparkWorkerInfo } from '../../../../model/streaming.js';
import { heapSizeToKb } from '../../../../service-files/jvm.js';
import { hostDirsOf } from '../../../../service-files/paths.js';
import { placedInstancesOf } from '../../../../model/queries/instances.js';
import { pluralize } from '../../../../util/text.js';
import { sumOf } from '../../../../util/collections.js';

/** Roles whose hosts have Spark and the jobs installed, in order of preference for the driver. */
const DRIVER_ROLES = ['calculator', 'spark-worker', 'spark-master'];

/** As for a declared application: the host also runs Kafka. */
const LOCAL_CORES = 2;

export const hasSparkCluster = ({ hosts }: Cluster): boolean =>
  hosts.some(({ roles }) => roles.some((role) => DRIVER_ROLES.includes(role)));

interface HostSelection {
  readonly on: HostName | null;
  readonly limit: readonly HostName[];
}

const hasSoftware = ({ instance, layout }: PlacedInstance, facts: FactsByHost): boolean =>
  layout.bundles.every(({ dir }) => facts.get(instance.host.name)?.bundles[dir]?.kind === 'ours');

/** @throws AppError USAGE if the host has no Spark role, NOT_READY if Spark is not installed */
export function chooseDriverHost(resolved: ResolvedCluster, facts: FactsByHost, { on, limit }: HostSelection): PlacedInstance {
  const requested = on === null ? limit : [on];
  if (!hasSparkCluster(resolved.cluster)) return chooseLocalHost(resolved, facts, requested);
  const candidates = DRIVER_ROLES.flatMap((role) => placedInstancesOf(resolved, role));
  const names = [...new Set(candidates.map(({ instance }) => instance.host.name))];
  const invalid = requested.find((name) => !names.includes(name));
  if (invalid !== undefined) {
    const suggestion = nearestName(invalid, names);
    throw new AppError('USAGE', `Cannot run the driver on ${invalid}: the host has no Spark role.`, {
      todo: [suggestion === undefined ? `Hosts with a Spark role: ${names.join(', ')}.` : `Did you mean "${suggestion}"?`],
    });
  }
  const allowed = candidates.filter(({ instance }) => requested.length === 0 || requested.includes(instance.host.name));
  const driver = allowed.find((placed) => hasSoftware(placed, facts));
  if (driver !== undefined) return driver;
  const hosts = [...new Set(allowed.map(({ instance }) => instance.host.name))].join(', ');
  throw notReady(`Spark is not installed on ${hosts}.`, ['Run "fams-ops launch" first. "fams-ops status" shows what is running.']);
}

/** The first host that has the cluster's base directory, where `destroy` finds the files of a job. @throws AppError NOT_READY */
function chooseLocalHost({ cluster, placed }: ResolvedCluster, facts: FactsByHost, requested: readonly HostName[]): PlacedInstance {
  const hosts = cluster.hosts.filter(({ name }) => requested.length === 0 || requested.includes(name));
  const [driver] = hosts
    .filter((host) => facts.get(host.name)?.dirs[hostDirsOf(cluster, host).tmp]?.kind === 'dir')
    .flatMap(({ name }) => placed.filter(({ instance }) => instance.host.name === name));
  if (driver !== undefined) return driver;
  const reasons = hosts.map(({ name }) => `${name} ${facts.has(name) ? 'is not provisioned' : 'could not be inspected'}`);
  throw notReady(`No host can run the application: ${reasons.join(', ')}.`, [
    hosts.some(({ name }) => facts.has(name))
      ? 'Run "fams-ops provision" first, or "fams-ops launch" for a host that has only applications.'
      : 'Run "fams-ops check" for the reason, or choose another host with --on HOST.',
  ]);
}

interface ResourceRequest {
  /** Null for all free cores. */
  readonly cores: number | null;
  readonly executorMemory: string;
  readonly usesReceiver: boolean;
}

/**
 * Picks from the currently free cores.
 * @param master null for local mode
 * @throws AppError USAGE if too few are requested, NOT_READY if workers lack cores or memory
 */
export function chooseSparkCoreCount(master: SparkMasterStatus | null, { cores, executorMemory, usesReceiver }: ResourceRequest): number {
  const minimum = usesReceiver ? 2 : 1;
  if (cores !== null && cores < minimum)
    throw new AppError('USAGE', 'The application needs at least 2 cores: its receiver occupies one, leaving none for processing.', {
      todo: ['Use --cores 2 or more.'],
    });
  if (master === null) return cores ?? LOCAL_CORES;
  const memoryMb = Math.ceil(heapSizeToKb(executorMemory) / 1024);
  const offer = availableSparkResources(master, memoryMb);
  if (!offer.fits.ever)
    throw notReady(`No worker has ${executorMemory} of memory for an executor (${formatSparkWorkerCapacity(master)}).`, [
      'Lower --executor-memory, or raise spark.workerMemory and launch again.',
    ]);
  const needed = cores ?? minimum;
  if (needed > offer.allCores) {
    const message = `The application needs ${coresText(needed)}, but the workers have ${offer.allCores} in total (${formatSparkWorkerCapacity(master)}).`;
    const receiverHint = 'A receiver occupies one core. Add workers, or raise spark.workerCores and launch again.';
    throw notReady(message, [usesReceiver ? receiverHint : 'Request fewer cores with --cores.']);
  }
  if (needed <= offer.cores) return cores ?? offer.cores;
  const free = offer.cores === 0 ? 'none are free' : offer.cores === 1 ? 'only 1 is free' : `only ${offer.cores} are free`;
  const problem = offer.fits.now ? free : `no worker has ${executorMemory} of free memory`;
  throw notReady(
    `The application needs ${coresText(needed)}, but ${problem}: ${formatRunningSparkApps(master)} (${formatSparkWorkerCapacity(master)}).`,
    [
      ...(usesReceiver ? ["The application's receiver occupies one core."] : needed > 1 ? ['Request fewer cores with --cores.'] : []),
      'To free resources, run "fams-ops launch --stop calculator", or lower streaming.calculator.cores.',
      'A submitted application ends with Ctrl-C in its "fams-ops submit", and one of the inventory with "fams-ops stop app-NAME". After the loss of a driver\'s host, Spark frees its cores within two minutes.',
    ],
  );
}

/** @throws AppError USAGE if the driver or a worker has a Java version too old for the application's classes */
export function requireJavaVersion(resolved: ResolvedCluster, driver: PlacedInstance, release: number): void {
  const instances = [driver, ...placedInstancesOf(resolved, 'spark-worker')];
  const outdated = instances.find(({ instance }) => instance.java.major < release);
  if (outdated === undefined) return;
  const { host, java } = outdated.instance;
  throw new AppError('USAGE', `The application is compiled for Java ${release}, but ${host.name} has Java ${java.version}.`, {
    where: { host: host.name },
    todo: [`Compile it for Java ${java.major} or older ("javac --release 8" works on all hosts).`],
  });
}

/** @throws AppError HOST_UNFIT if the host has too little available memory for the driver */
export function requireDriverMemory(facts: HostFacts, driverMemory: string): void {
  const { availableKb } = facts.memory;
  if (heapSizeToKb(driverMemory) <= availableKb) return;
  const availableMb = Math.floor(availableKb / 1024);
  throw new AppError('HOST_UNFIT', `${facts.host} has ${availableMb} MiB of memory available, but the driver needs ${driverMemory}.`, {
    where: { host: facts.host },
    todo: ['Lower --driver-memory, or choose another host with --on HOST.'],
  });
}

const coresText = (cores: number): string => pluralize(cores, 'core');
const notReady = (problem: string, todo: readonly string[]): AppError => new AppError('NOT_READY', problem, { todo });

interface AvailableSparkResources {
  /** Free cores on the workers that have enough memory for an executor. */
  readonly cores: number;
  /** Total cores of all live workers, free or in use. */
  readonly allCores: number;
  /** Whether any worker has enough memory for an executor: `now` counts its free memory, `ever` its total memory. */
  readonly fits: { readonly now: boolean; readonly ever: boolean };
}

const liveWorkers = ({ workers }: SparkMasterStatus): readonly SparkWorkerInfo[] => workers.filter(({ state }) => state === 'ALIVE');
const freeMb = ({ memoryMb, memoryUsedMb }: SparkWorkerInfo): number => memoryMb - memoryUsedMb;

/** @param executorMb memory per executor; a worker with less free memory starts none, even if it has free cores */
function availableSparkResources(master: SparkMasterStatus, executorMb: number): AvailableSparkResources {
  const workers = liveWorkers(master);
  const withMemory = workers.filter((worker) => freeMb(worker) >= executorMb);
  return {
    cores: sumOf(withMemory, ({ cores, coresUsed }) => Math.max(0, cores - coresUsed)),
    allCores: sumOf(workers, ({ cores }) => cores),
    fits: { now: withMemory.length > 0, ever: workers.some(({ memoryMb }) => memoryMb >= executorMb) },
  };
}

function formatSparkWorkerCapacity(master: SparkMasterStatus): string {
  const parts = liveWorkers(master).map(
    (worker) =>
      `${worker.host}: ${worker.cores - worker.coresUsed} of ${worker.cores} cores and ${freeMb(worker)} of ${worker.memoryMb} MiB free`,
  );
  return parts.length === 0 ? 'no live workers' : parts.join('; ');
}

/** Lists the applications that hold cores, according to the master's web UI. */
function formatRunningSparkApps({ apps }: SparkMasterStatus): string {
  const parts = apps.map(
    ({ id, name, coresAsked }) => `"${name}" (${id}, ${coresAsked === null ? 'no core limit' : `up to ${coresAsked} cores`})`,
  );
  return parts.length === 0 ? 'no applications are registered' : parts.join(', ');
}
