// Pure: computes the worker resources available to a new Spark application.
import type { SparkMasterStatus, SparkWorkerInfo } from '../../model/streaming.js';
import { sumOf } from '../../util/collections.js';

export interface AvailableSparkResources {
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
export function availableSparkResources(master: SparkMasterStatus, executorMb: number): AvailableSparkResources {
  const workers = liveWorkers(master);
  const withMemory = workers.filter((worker) => freeMb(worker) >= executorMb);
  return {
    cores: sumOf(withMemory, ({ cores, coresUsed }) => Math.max(0, cores - coresUsed)),
    allCores: sumOf(workers, ({ cores }) => cores),
    fits: { now: withMemory.length > 0, ever: workers.some(({ memoryMb }) => memoryMb >= executorMb) },
  };
}

export function formatSparkWorkerCapacity(master: SparkMasterStatus): string {
  const parts = liveWorkers(master).map(
    (worker) =>
      `${worker.host}: ${worker.cores - worker.coresUsed} of ${worker.cores} cores and ${freeMb(worker)} of ${worker.memoryMb} MiB free`,
  );
  return parts.length === 0 ? 'no live workers' : parts.join('; ');
}

/** Lists the applications that hold cores, according to the master's web UI. */
export function formatRunningSparkApps({ apps }: SparkMasterStatus): string {
  const parts = apps.map(
    ({ id, name, coresAsked }) => `"${name}" (${id}, ${coresAsked === null ? 'no core limit' : `up to ${coresAsked} cores`})`,
  );
  return parts.length === 0 ? 'no applications are registered' : parts.join(', ');
}
