import type { Duplex } from 'node:stream';
import { errorMessageOf } from '../../../../errors/app-error.js';
import type { HostName } from '../../../../model/cluster.js';
import type { Instance } from '../../../../model/component.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ZooKeeperStatus } from '../../../../model/observed.js';
import type { PlacedInstance, ResolvedCluster } from '../../../../model/resolved.js';
import { fetchZooKeeperStatus } from '../../../../wire/zookeeper/four-letter.js';
import { placedInstancesOf, portOf } from '../../../../model/queries/instances.js';
import { ZOOKEEPER } from '../serving.js';

/** Throws on a connection failure or timeout. */
export const queryZooKeeper = (instance: Instance, live: LiveCluster, deadlineMs: number): Promise<ZooKeeperStatus> =>
  queryZkServerStatus({ instance, running: null }, live, deadlineMs);

/** A ZooKeeper server from the inventory, with the config that its process was started with. */
export type ZkServerInstance = Pick<PlacedInstance, 'instance' | 'running'>;

/** Throws on a connection failure or timeout. */
export const queryZkServerStatus = (server: ZkServerInstance, live: LiveCluster, deadlineMs: number): Promise<ZooKeeperStatus> =>
  fetchZooKeeperStatus(() => connectToZkServer(server, live, deadlineMs), {
    host: server.instance.host.name,
    deadlineMs,
    signal: live.signal,
  });

/** Sorted by id. */
export const zookeeperServersOf = ({ placed }: ResolvedCluster): readonly ZkServerInstance[] =>
  placedInstancesOf({ placed }, ZOOKEEPER).toSorted((a, b) => a.instance.id - b.instance.id);

/** Tries the inventory port first, then the port that the process was started with, in case a restart is pending. */
export async function connectToZkServer({ instance, running }: ZkServerInstance, live: LiveCluster, deadlineMs: number): Promise<Duplex> {
  const configuredPort = portOf(instance, 'client');
  const runningPort = running?.ports['client'] ?? configuredPort;
  try {
    return await live.dial(instance.host.name, configuredPort, deadlineMs);
  } catch (error) {
    if (runningPort === configuredPort) throw error;
    return live.dial(instance.host.name, runningPort, deadlineMs);
  }
}

export interface ZkServerReply {
  readonly host: HostName;
  readonly answers: ZooKeeperStatus | null;
  /** The error, if `answers` is null. */
  readonly reason: string;
  /** False if the host is considered down, so there is no point in waiting for the server. */
  readonly reached: boolean;
}

/** Queries all servers concurrently. A failure is returned as a reply, not thrown. */
export function queryEnsemble(
  resolved: ResolvedCluster,
  live: LiveCluster,
  deadlineMs: number,
  query: typeof queryZkServerStatus = queryZkServerStatus,
): Promise<readonly ZkServerReply[]> {
  return Promise.all(
    zookeeperServersOf(resolved).map(async (server): Promise<ZkServerReply> => {
      const host = server.instance.host.name;
      const reached = live.isReachable(host);
      try {
        return { host, reached, answers: await query(server, live, deadlineMs), reason: '' };
      } catch (error) {
        return { host, reached, answers: null, reason: errorMessageOf(error) };
      }
    }),
  );
}
