// Status reads from the simulated services, which are also recorded as the operator's observations.
import type { ControllerQueries } from '../../src/kafka/kraft/quorum/live/controllers.js';
import type { JobStateReader, JobStateReply } from '../../src/features/streaming/live/job-states.js';
import type { SparkMasterStatusReader } from '../../src/features/streaming/spark/live/masters.js';
import type { ZooKeeperRuntimeDeps } from '../../src/kafka/zk/zookeeper/live.js';
import type { HostName } from '../../src/model/cluster.js';
import type { Operator } from './operator.js';
import { simulateRequest } from './reach.js';

export function simulatedReads(operator: Operator): ZooKeeperRuntimeDeps & ControllerQueries & SparkMasterStatusReader & JobStateReader {
  const { world, looks, cluster } = operator;
  const ask = (host: HostName): Promise<void> => simulateRequest(operator, host);
  return {
    queryServer: async ({ instance: { host } }) => {
      let answers = null;
      try {
        await ask(host.name);
        answers = world.zookeeper.answers(host.name);
      } finally {
        const observed = answers && { serves: answers.mode !== null, leads: answers.mode === 'leader' };
        looks.sawVoter(host.name, 'zookeeper', observed, world.time.now());
      }
      if (answers === null) throw new Error('connection refused');
      return answers;
    },
    controller: async ({ instance: { host, id } }) => {
      const { controllers } = world;
      const reply = { host: host.name, id, reached: true, quorum: null };
      let answers = false;
      try {
        await ask(host.name);
        answers = controllers.answers(host.name);
      } catch {
        // Treated like a refused connection.
      }
      const quorum = answers ? controllers.quorumOf(host.name) : null;
      const observed = answers ? { serves: controllers.serving(host.name), leads: quorum !== null } : null;
      looks.sawVoter(host.name, 'controller', observed, world.time.now());
      if (quorum !== null)
        for (const { name } of cluster.hosts) if (controllers.serving(name)) looks.heardOf(name, 'controller', world.time.now());
      return {
        ...reply,
        responded: answers,
        quorum,
        reason: quorum !== null ? '' : answers ? 'not the active controller' : 'connection refused',
      };
    },
    // In the simulation, no host leaves the inventory while its controller is running.
    active: () => Promise.resolve(null),
    master: async ({ host }) => {
      await ask(host.name);
      const masters = world.jobs.ready('spark-master');
      if (!masters.includes(host.name)) throw new Error('connection refused');
      const isActive = masters[0] === host.name;
      const workers = isActive ? world.jobs.ready('spark-worker') : [];
      const now = world.time.now();
      if (isActive) looks.sawServing(host.name, 'spark-master', now);
      for (const worker of workers) looks.sawServing(worker, 'spark-worker', now);
      return {
        url: `spark://${host.address}:7077`,
        status: isActive ? 'ALIVE' : 'STANDBY',
        apps: [],
        workers: workers.map((worker) => ({
          host: cluster.hosts.find(({ name }) => name === worker)?.address ?? worker,
          port: 7078,
          cores: 4,
          coresUsed: 0,
          memoryMb: 4096,
          memoryUsedMb: 0,
          state: 'ALIVE',
        })),
      };
    },
    job: async ({ instance: { component, host } }): Promise<JobStateReply> => {
      const nothing = { host: host.name, state: null, reason: 'no state reported yet' };
      try {
        await ask(host.name);
      } catch {
        return { ...nothing, reason: 'no response' };
      }
      const ready = world.jobs.ready(component);
      const process = world.machine(host.name).processOf(component);
      if (!ready.includes(host.name) || process === null) return nothing;
      looks.sawServing(host.name, component, world.time.now());
      const first = ready[0] === host.name;
      const state = component === 'producer' ? 'producing' : first ? 'counting' : 'standby';
      const now = '2026-01-01T00:00:00Z';
      return { host: host.name, reason: '', state: { state, pid: process.pid, at: now, ...(first && { batchTime: now }) } };
    },
  };
}
