import type { ComponentRuntime } from '../../../../model/component-runtime.js';
import { querySparkMaster, querySparkMasters, summarizeSparkMasters, type SparkMasterStatusReader } from '../live/masters.js';
import { SPARK_WORKER } from '../paths.js';
import { sparkExecutors } from './checks/executors.js';
import { sparkJavaOptions } from './checks/java-options.js';
import { sparkSecret } from './checks/secret.js';
import { sparkWorkers, missingSparkWorkers } from './checks/workers.js';

const READY_TIMEOUT_MS = 120_000;
const REQUEST_TIMEOUT_MS = 4000;

export const createSparkWorkerRuntime = ({ master }: SparkMasterStatusReader): ComponentRuntime => ({
  name: SPARK_WORKER,
  ready: (resolved, hosts) => ({
    waitsFor: 'the Spark workers to register',
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live) => {
      const { active, detail } = summarizeSparkMasters(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS, master));
      if (active === null) return { done: false, detail };
      const missing = missingSparkWorkers(resolved, active).filter((host) => hosts.includes(host));
      const registration = missing.length === 0 ? 'all workers alive' : `not registered: ${missing.join(', ')}`;
      return { done: missing.length === 0, detail: `${detail}; ${registration}` };
    },
  }),
  // Stopping a worker kills its executors. The calculator job continues on the other workers, or resumes when this worker is back.
  stopRisks: () => Promise.resolve({ risks: [], detail: 'the calculator resumes from its snapshot' }),
  lastToStop: () => Promise.resolve(null),
  checks: [sparkWorkers, sparkExecutors, sparkJavaOptions, sparkSecret],
});

export const sparkWorkerRuntime = createSparkWorkerRuntime({ master: querySparkMaster });
