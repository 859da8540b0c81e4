// Read-your-writes for KRaft: the controller acknowledges a change before the brokers, which serve the reads, have applied it.
import { AppError } from '../../../errors/app-error.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { withBroker, withAnyBroker, type AdminContext } from './connections.js';
import { readRegisteredBrokers } from './nodes.js';
import { poll } from '../../../util/poll.js';

const POLL_MS = 25;
/** Longer than the broker session timeout, so that by then a broker that is still behind has been fenced. */
const DEADLINE_MS = 30_000;

/** Polls unfenced brokers until `applied` is true on each, or throws WIRE_FAILED. Skips unresponsive brokers: they serve no reads. */
export async function awaitMetadataPropagation(
  context: AdminContext,
  change: string,
  applied: (broker: BrokerClient) => Promise<boolean>,
  onlyBroker?: number,
): Promise<void> {
  const options = { timeoutMs: DEADLINE_MS, intervalMs: POLL_MS, signal: context.live.signal };
  const { brokers } = await withAnyBroker(context, readRegisteredBrokers);
  const wait = async (id: number): Promise<void> => {
    if (await poll(() => withBroker(context, id, applied).catch(() => true), Boolean, options)) return;
    throw new AppError('WIRE_FAILED', `Broker ${id} has not applied ${change} after ${DEADLINE_MS / 1000} s`, {
      todo: ['Run "fams-ops verify" to see why it lags behind the controllers, then run the same command again.'],
    });
  };
  await Promise.all(brokers.filter(({ id, fenced }) => !fenced && id === (onlyBroker ?? id)).map(({ id }) => wait(id)));
}
