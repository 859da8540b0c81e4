// Times out a calculator that is waiting for cores, and reports which applications hold them.
import { AppError } from '../../../errors/app-error.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { JobStateReply } from '../../live/job-states.js';
import { coreUsageOf } from '../../spark/master-status.js';
import { querySparkMasters, summarizeSparkMasters, type SparkMasterStatusReader } from '../../live/spark-masters.js';

/** The calculator reports `waiting-for-cores` after 10 s. A killed driver's cores are freed in seconds, or in 30 s on a busy host. */
const CORE_WAIT_TIMEOUT_MS = 45_000;
const REQUEST_TIMEOUT_MS = 4000;

export class SparkCoreWaitTimeout {
  private readonly master: SparkMasterStatusReader['master'];
  private waitingSinceMs: number | null = null;

  constructor(master: SparkMasterStatusReader['master']) {
    this.master = master;
  }

  /** @throws AppError NOT_READY if no calculator is active and one has waited for executor cores for the whole timeout */
  async throwIfExpired(replies: readonly JobStateReply[], resolved: ResolvedCluster, live: LiveCluster, elapsedMs: number): Promise<void> {
    const waiting = replies.find(({ state }) => state?.state === 'waiting-for-cores');
    const anyActive = replies.some(({ state }) => state?.state === 'counting');
    if (waiting === undefined || anyActive) {
      this.waitingSinceMs = null;
      return;
    }
    this.waitingSinceMs ??= elapsedMs;
    if (elapsedMs - this.waitingSinceMs < CORE_WAIT_TIMEOUT_MS) return;
    const usage = await describeCoreUsage(resolved, live, this.master);
    throw new AppError('NOT_READY', `The calculator on ${waiting.host} is waiting for cores: ${usage}.`, {
      where: { host: waiting.host },
      todo: [
        'Stop the application that holds the cores, raise spark.workerCores and spark.workerMemory, or add a worker.',
        'Then rerun the command. The calculator keeps waiting and starts processing as soon as it gets a core.',
      ],
    });
  }
}

async function describeCoreUsage(resolved: ResolvedCluster, live: LiveCluster, master: SparkMasterStatusReader['master']): Promise<string> {
  const { active, detail } = summarizeSparkMasters(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS, master));
  if (active === null) return `no Spark master is active (${detail})`;
  const { offered, used } = coreUsageOf(active);
  const memory = active.workers.filter(({ state }) => state === 'ALIVE').map(({ memoryMb, memoryUsedMb }) => memoryMb - memoryUsedMb);
  const free = memory.length === 0 ? 'no worker is alive' : `no worker has more than ${Math.max(...memory)} MiB free`;
  const apps = active.apps.map(({ id, name, state }) => `${id} (${name}) ${state}`).join(', ');
  const { cores, executorMemory } = resolved.cluster.streaming.calculator;
  return `it requests ${cores} (with ${executorMemory} of memory per executor); ${used} of ${offered} cores are in use and ${free}; applications: ${apps === '' ? 'none' : apps}`;
}
