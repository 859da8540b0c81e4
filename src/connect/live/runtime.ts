import { errorMessageOf } from '../../errors/reason.js';
import type { ComponentRuntime } from '../../model/component-runtime.js';
import { connectConnectors } from '../checks/connectors.js';
import { connectTasks } from '../checks/tasks.js';
import { connectAccess, connectWorkers } from '../checks/workers.js';
import { mirrorChecks } from '../mirror/checks/mirror.js';
import { CONNECT } from '../names.js';
import { requireHealthy, workerClients } from './admin.js';

/** A worker first loads its plugins and reads its three topics to their end. */
const READY_MS = 300_000;

export const connectRuntime: ComponentRuntime = {
  name: CONNECT,
  ready: (resolved, hosts) => ({
    waitsFor: 'the Connect workers to join their group',
    deadlineMs: READY_MS,
    poll: async (live) => {
      const workers = workerClients(resolved, live).filter(({ instance }) => hosts.includes(instance.host.name));
      const results = workers.map((worker) =>
        requireHealthy(worker).then(
          () => [],
          (error: unknown) => [`${worker.instance.host.name}: ${errorMessageOf(error)}`],
        ),
      );
      const problems = (await Promise.all(results)).flat();
      return { done: problems.length === 0, detail: problems.join('; ') || 'all workers are healthy', left: problems.length };
    },
  }),
  stopRisks: () => Promise.resolve({ risks: [], detail: 'tasks continue from their offsets, on another worker or after the restart' }),
  lastToStop: () => Promise.resolve(null),
  checks: [connectWorkers, connectAccess, connectConnectors, connectTasks, ...mirrorChecks],
};
