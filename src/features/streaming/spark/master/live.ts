import type { ComponentRuntime } from '../../../../model/component-runtime.js';
import { querySparkMaster, querySparkMasters, summarizeSparkMasters, type SparkMasterStatusReader } from '../live/masters.js';
import { SPARK_MASTER } from '../paths.js';
import { sparkApplication } from './checks/application.js';
import { sparkCores } from './checks/cores.js';
import { sparkMaster } from './checks/master.js';

/** A restarted master waits up to 60 s for its workers. A standby must first wait for the old master's ZooKeeper session to expire. */
const READY_TIMEOUT_MS = 120_000;
const REQUEST_TIMEOUT_MS = 4000;

export const createSparkMasterRuntime = ({ master }: SparkMasterStatusReader): ComponentRuntime => ({
  name: SPARK_MASTER,
  ready: (resolved) => ({
    waitsFor: 'a Spark master to become active',
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live) => {
      const { active, detail } = summarizeSparkMasters(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS, master));
      return { done: active !== null, detail };
    },
  }),
  stopRisks: () => Promise.resolve({ risks: [], detail: 'running applications continue without a master' }),
  lastToStop: async (resolved, live) => {
    const replies = await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS, master);
    return replies.find(({ answer }) => answer?.status === 'ALIVE')?.host ?? null;
  },
  checks: [sparkMaster, sparkCores, sparkApplication],
});

export const sparkMasterRuntime = createSparkMasterRuntime({ master: querySparkMaster });
