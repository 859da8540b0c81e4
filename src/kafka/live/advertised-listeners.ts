// Connects to the brokers' advertised listeners directly from the local machine, not through SSH.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../model/queries/instances.js';
import { advertisedAddressOf, clientPorts } from '../../model/queries/client-ports.js';
import { openTcp } from '../../hosts/tcp.js';
import { errorMessageOf } from '../../errors/app-error.js';
import type { AdvertisedAddressTest, ClusterMetadata, RegisteredBroker } from '../../model/observed.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { isInconclusiveError } from '../../hosts/session/inconclusive.js';

/**
 * The broker endpoints that clients use. The metadata lists only the listener that fams-ops connected to, so separate client ports come
 * from the inventory. In that case, brokers outside the inventory are omitted; the kafka.registered check reports them.
 */
export function clientEndpoints({ brokers }: Pick<ClusterMetadata, 'brokers'>, resolved: ResolvedCluster): readonly RegisteredBroker[] {
  const ports = new Map(
    placedInstancesOf(resolved, KAFKA_COMPONENT).map((broker) => [
      runningBrokerId(broker),
      clientPorts(broker).map((port) => advertisedAddressOf(broker, port)),
    ]),
  );
  if ([...ports.values()].every((brokerPorts) => brokerPorts.length === 0)) return brokers;
  return brokers.flatMap((broker) => (ports.get(broker.id) ?? []).map((address) => ({ ...broker, ...address })));
}

/** Opens a TCP connection to each client listener. Throws if a connection cannot even be attempted, which is not the broker's fault. */
export function probeAdvertisedListeners(
  metadata: ClusterMetadata,
  resolved: ResolvedCluster,
  options: { readonly deadlineMs: number; readonly signal: AbortSignal },
): Promise<readonly AdvertisedAddressTest[]> {
  return Promise.all(
    clientEndpoints(metadata, resolved).map(async (broker) => {
      try {
        (await openTcp(broker.host, broker.port, options)).destroy();
        return { ...broker, failure: null };
      } catch (error) {
        if (isInconclusiveError(error)) throw error;
        return { ...broker, failure: errorMessageOf(error) };
      }
    }),
  );
}
