import { errorMessageOf } from '../../../errors/app-error.js';
import { ops } from '../../../model/checks/remedy.js';
import type { ComponentRuntime } from '../../../model/component-runtime.js';
import { connectConnectors } from '../checks/connectors.js';
import { connectRecords } from '../checks/records.js';
import { connectTasks } from '../checks/tasks.js';
import { connectAccess, connectWorkers } from '../checks/workers.js';
import { CONNECT } from '../model/names.js';
import { requireHealthy, workerClients } from './admin.js';
import type { WorkerClient } from './worker.js';

/** A worker first loads its plugins and reads its three topics to their end. */
const READY_MS = 300_000;

/** One line for each worker that is not healthy. */
async function healthProblems(workers: readonly WorkerClient[]): Promise<readonly string[]> {
  const results = workers.map((worker) =>
    requireHealthy(worker).then(
      () => [],
      (error: unknown) => [`${worker.host}: ${errorMessageOf(error)}`],
    ),
  );
  return (await Promise.all(results)).flat();
}

export const connectRuntime: ComponentRuntime = {
  name: CONNECT,
  ready: (resolved, hosts) => ({
    waitsFor: 'the Connect workers to join their group',
    deadlineMs: READY_MS,
    poll: async (live) => {
      const problems = await healthProblems(workerClients(resolved, live).filter((worker) => hosts.includes(worker.host)));
      return { done: problems.length === 0, detail: problems.join('; ') || 'all workers are healthy', left: problems.length };
    },
  }),
  async stopRisks({ host }, resolved, live, leaving = []) {
    const workers = workerClients(resolved, live);
    const own = workers.filter((worker) => worker.host === host.name);
    const others = workers.filter((worker) => ![host.name, ...leaving].includes(worker.host));
    const [ownProblems, problems] = await Promise.all([healthProblems(own), healthProblems(others)]);
    if (others.length === 0 || problems.length < others.length || ownProblems.length > 0)
      return { risks: [], detail: 'tasks continue from their offsets, on another worker or after the restart' };
    const detail = `it is the only Connect worker that works (${problems.join('; ')})`;
    const lasting = others.every((worker) => !live.isReachable(worker.host));
    return {
      risks: [{ name: 'downtime', detail, lasting, remedy: `Repair the other workers first; see ${ops.logs(CONNECT).fix}.` }],
      detail,
    };
  },
  /** A worker that is broken restarts first, because the restart may repair it. */
  async lastToStop(resolved, live) {
    const workers = workerClients(resolved, live);
    const problems = await Promise.all(workers.map((worker) => healthProblems([worker])));
    return workers.findLast((_, i) => problems[i]?.length === 0)?.host ?? null;
  },
  checks: [connectWorkers, connectAccess, connectConnectors, connectTasks, connectRecords],
};
