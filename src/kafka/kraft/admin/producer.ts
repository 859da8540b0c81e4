// The producer of `topics produce` on Kafka 4. It uses the internal listener with the client certificate of fams-ops.
import { brokerAddress } from '../../../cluster/brokers.js';
import type { HostName } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { RecordProducer } from '../../../wire/kafka-4/producer.js';
import { loadAdminCredentials } from './admin-certificate.js';

const CONNECT_MS = 15_000;

export async function openKraftProducer(
  resolved: ResolvedCluster,
  live: LiveCluster,
  { brokers }: ClusterMetadata,
): Promise<RecordProducer> {
  const { openKafkajsProducer } = await import('../../../wire/kafka-4/producer.js');
  const hostOf = (address: string): HostName =>
    resolved.placed.find(({ instance, running }) => [instance.host.address, running?.address].includes(address))?.instance.host.name ??
    address;
  return openKafkajsProducer({
    brokers: brokers.map(brokerAddress),
    dial: async (address, port) => live.dial(hostOf(address), port, CONNECT_MS),
    access: await loadAdminCredentials(resolved, live),
  });
}
