// Reads the on-disk size of each replica from the broker hosts. A host that cannot be read is reported as such.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../model/queries/instances.js';
import { readReplicaBytesByLogDir, type ReplicaBytesByLogDir } from '../../kafka/live.js';
import { errorReasonOf } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { LiveCluster } from '../../model/live.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { ReadResult } from '../../model/observed.js';

export interface BrokerReplicaSizes {
  readonly broker: number;
  readonly host: HostName;
  /** Replica size on disk, keyed by `topic/partition`. */
  readonly bytes: ReadResult<ReadonlyMap<string, number>>;
}

export interface BrokerLogDirUsage extends BrokerReplicaSizes {
  /** Replica sizes by Kafka log directory; empty if the host could not be read. */
  readonly dirs: ReplicaBytesByLogDir;
}

/** Never rejects. Includes stopped brokers whose hosts are reachable. */
export const readReplicaSizes = (resolved: ResolvedCluster, live: LiveCluster): Promise<readonly BrokerLogDirUsage[]> =>
  Promise.all(
    placedInstancesOf(resolved, KAFKA_COMPONENT).map(async (placed): Promise<BrokerLogDirUsage> => {
      const host = placed.instance.host.name;
      const broker = runningBrokerId(placed);
      try {
        const dirs = await readReplicaBytesByLogDir(placed, live);
        return { broker, host, dirs, bytes: { ok: true, value: new Map([...dirs.values()].flatMap((replicas) => [...replicas])) } };
      } catch (error) {
        return { broker, host, dirs: new Map(), bytes: { ok: false, reason: errorReasonOf(error) } };
      }
    }),
  );
