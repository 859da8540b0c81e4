import type { ComponentRuntime } from '../../../model/component-runtime.js';
import { readJobState, readJobStates, formatJobStateReply, type JobStateReader, type JobStateReply } from '../live/job-states.js';
import { querySparkMaster, querySparkMasters, summarizeSparkMasters, type SparkMasterStatusReader } from '../spark/live/masters.js';
import { calculatorBatch } from './checks/batch.js';
import { calculatorCounts } from './checks/counts.js';
import { calculatorLag } from './checks/lag.js';
import { calculatorPublish } from './checks/publish.js';
import { calculatorRecords } from './checks/records.js';
import { calculatorSnapshot } from './checks/snapshot.js';
import { HOT_LIST_JOB } from '../../../model/queries/jobs.js';
import { AppError } from '../../../errors/app-error.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { SparkMasterStatus } from '../../../model/streaming.js';
import { coreUsageOf } from '../spark/master-status.js';
import { calculatorLog } from './checks/log.js';
import { calculatorSite } from './checks/site.js';

/** For each step of a start. Long enough on cold JVMs, plus the 6 s until the lock of a killed driver expires. */
const READY_TIMEOUT_MS = 180_000;

/** The steps before the first batch: the JVM starts, it registers with the master, and it gets an executor. */
function startupStepsLeft({ state }: JobStateReply): number {
  if (state === null) return 3;
  if (state.appId === undefined) return 2;
  return state.reason === undefined ? 0 : 1;
}

export const createCalculatorRuntime = ({ job, master }: JobStateReader & SparkMasterStatusReader): ComponentRuntime => ({
  name: HOT_LIST_JOB,
  ready: (resolved, hosts) => {
    const coreWait = new SparkCoreWaitTimeout(master);
    return {
      waitsFor: 'the calculator to process its first batch',
      deadlineMs: READY_TIMEOUT_MS,
      poll: async (live, elapsedMs) => {
        const replies = await readJobStates(resolved, HOT_LIST_JOB, live, job);
        await coreWait.throwIfExpired(replies, resolved, live, elapsedMs);
        const isProcessing = replies.some(({ state }) => state?.state === 'counting' && state.batchTime !== undefined);
        const awaited = replies.filter(({ host }) => hosts.includes(host));
        const settled = awaited.every(({ state }) => state !== null && (state.state === 'counting' || state.state === 'standby'));
        const left = Math.min(...replies.map(startupStepsLeft));
        return { done: isProcessing && settled, left, detail: replies.map(formatJobStateReply).join('; ') };
      },
    };
  },
  // The calculator is always safe to stop: its totals and offsets are stored in the snapshot topic.
  stopRisks: () => Promise.resolve({ risks: [], detail: 'the calculator resumes from its snapshot' }),
  lastToStop: async (resolved, live) => {
    const replies = await readJobStates(resolved, HOT_LIST_JOB, live, job);
    return replies.find(({ state }) => state?.state === 'counting')?.host ?? null;
  },
  checks: [
    calculatorCounts,
    calculatorBatch,
    calculatorLag,
    calculatorSnapshot,
    calculatorRecords,
    calculatorLog,
    calculatorPublish,
    calculatorSite,
  ],
});

export const calculatorRuntime = createCalculatorRuntime({ job: readJobState, master: querySparkMaster });

/** The calculator reports `waiting-for-cores` after 10 s. A killed driver's cores are freed in seconds, or in 30 s on a busy host. */
const CORE_WAIT_TIMEOUT_MS = 45_000;
/** A master drops a worker that was silent for 60 s, as on an overloaded host. The worker registers again at a later heartbeat. */
const WORKER_WAIT_TIMEOUT_MS = 150_000;
const REQUEST_TIMEOUT_MS = 4000;

/** Times out a calculator that is waiting for cores, and reports which applications hold them. */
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
    const { active, detail } = summarizeSparkMasters(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS, this.master));
    const hasWorker = active?.workers.some(({ state }) => state === 'ALIVE') === true;
    if (active !== null && !hasWorker && elapsedMs - this.waitingSinceMs < WORKER_WAIT_TIMEOUT_MS) return;
    // An application is RUNNING once it has been granted cores, so its executor is only slow to start.
    if (hasWorker && active.apps.some(({ id, state }) => id === waiting.state?.appId && state === 'RUNNING')) return;
    const usage = active === null ? `no Spark master is active (${detail})` : describeCoreUsage(resolved, active);
    throw new AppError('NOT_READY', `The calculator on ${waiting.host} is waiting for cores: ${usage}.`, {
      where: { host: waiting.host },
      todo: [
        hasWorker
          ? 'Stop the application that holds the cores, raise spark.workerCores and spark.workerMemory, or add a worker.'
          : 'Run "fams-ops verify --only spark" to see why the master has no worker.',
        'Then rerun the command. The calculator keeps waiting and starts processing as soon as it gets a core.',
      ],
    });
  }
}

function describeCoreUsage(resolved: ResolvedCluster, active: SparkMasterStatus): string {
  const { offered, used } = coreUsageOf(active);
  const memory = active.workers.filter(({ state }) => state === 'ALIVE').map(({ memoryMb, memoryUsedMb }) => memoryMb - memoryUsedMb);
  const free = memory.length === 0 ? 'no worker is alive' : `no worker has more than ${Math.max(...memory)} MiB free`;
  const apps = active.apps.map(({ id, name, state }) => `${id} (${name}) ${state}`).join(', ');
  const { cores, executorMemory } = resolved.cluster.streaming.calculator;
  return `it requests ${cores} (with ${executorMemory} of memory per executor); ${used} of ${offered} cores are in use and ${free}; applications: ${apps === '' ? 'none' : apps}`;
}
