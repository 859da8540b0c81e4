import type { ComponentRuntime } from '../../model/component-runtime.js';
import { readJobState, readJobStates, formatJobStateReply, type JobStateReader } from '../live/job-states.js';
import { querySparkMaster, type SparkMasterStatusReader } from '../live/spark-masters.js';
import { calculatorBatch } from './checks/batch.js';
import { calculatorCounts } from './checks/counts.js';
import { calculatorLag } from './checks/lag.js';
import { calculatorSnapshot } from './checks/snapshot.js';
import { SparkCoreWaitTimeout } from './live/core-wait.js';
import { HOT_LIST_JOB } from '../../model/queries/jobs.js';

/** Long enough for the first batch on cold JVMs, plus the 6 s until the lock of a killed driver expires. */
const READY_TIMEOUT_MS = 180_000;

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
        return { done: isProcessing && settled, detail: replies.map(formatJobStateReply).join('; ') };
      },
    };
  },
  // The calculator is always safe to stop: its totals and offsets are stored in the snapshot topic.
  stopRisks: () => Promise.resolve({ risks: [], detail: 'the calculator resumes from its snapshot' }),
  lastToStop: async (resolved, live) => {
    const replies = await readJobStates(resolved, HOT_LIST_JOB, live, job);
    return replies.find(({ state }) => state?.state === 'counting')?.host ?? null;
  },
  checks: [calculatorCounts, calculatorBatch, calculatorLag, calculatorSnapshot],
});

export const calculatorRuntime = createCalculatorRuntime({ job: readJobState, master: querySparkMaster });
