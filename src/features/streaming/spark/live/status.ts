import type { HostName } from '../../../../model/cluster.js';
import type { FactsByHost } from '../../../../model/facts.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { placedInstancesOf } from '../../../../model/queries/instances.js';
import { coreUsageOf, activeMasterOf } from '../master-status.js';
import { SPARK_MASTER } from '../paths.js';
import { querySparkMasters, type SparkMasterReply } from './masters.js';
import { sparkAppFromExecutors } from './applications.js';

/** The counts come from the active master, and are zero if there is none. */
export interface SparkStatus {
  readonly masters: readonly {
    readonly host: string;
    /** `ALIVE`, `STANDBY` or `RECOVERING`; null if the master did not respond. */
    readonly status: string | null;
    /** Why the master did not respond; empty if it did. */
    readonly reason: string;
  }[];
  readonly workersAlive: number;
  readonly cores: number;
  readonly coresUsed: number;
  readonly applications: readonly {
    readonly id: string;
    readonly name: string;
    readonly state: string;
    readonly coresAsked: number | null;
    /** Registration time, ISO 8601 UTC. */
    readonly since: string | null;
    /** Cores held by the application's executors on the reachable worker hosts. */
    readonly cores: number;
    /** The driver's host; null if no executor identifies it. */
    readonly driver: HostName | null;
  }[];
}

const REQUEST_TIMEOUT_MS = 4000;

/** Returns null if no reachable host has a master installed. */
export async function readSparkStatus(resolved: ResolvedCluster, facts: FactsByHost, live: LiveCluster): Promise<SparkStatus | null> {
  const launched = placedInstancesOf(resolved, SPARK_MASTER).some(({ instance }) => {
    const service = facts.get(instance.host.name)?.services[SPARK_MASTER];
    return service !== undefined && service.state !== 'absent';
  });
  return launched ? statusOf(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS), resolved, facts) : null;
}

function statusOf(replies: readonly SparkMasterReply[], resolved: ResolvedCluster, facts: FactsByHost): SparkStatus {
  const active = activeMasterOf(replies.flatMap(({ answer }) => answer ?? []));
  const { offered, used } = active === null ? { offered: 0, used: 0 } : coreUsageOf(active);
  return {
    masters: replies.map(({ host, answer, reason }) => ({ host, status: answer?.status ?? null, reason })),
    workersAlive: active?.workers.filter(({ state }) => state === 'ALIVE').length ?? 0,
    cores: offered,
    coresUsed: used,
    applications: (active?.apps ?? []).map((app) => {
      const { cores, driver } = sparkAppFromExecutors(app.id, resolved, facts);
      return { ...app, cores, driver };
    }),
  };
}
