// Sends a request straight to the active controller (KIP-919), which works while no broker runs.
import { AppError } from '../../../errors/app-error.js';
import { portOf, quorumMembersOf } from '../../../model/queries/instances.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { CONTROLLER_LISTENER } from '../config/listeners.js';
import { withNodeConnection, type AdminContext } from './connections.js';
import { readQuorum } from './quorum.js';

/** @throws AppError WIRE_FAILED */
export async function withActiveController<T>(context: AdminContext, talk: (controller: BrokerClient) => Promise<T>): Promise<T> {
  const attempts = quorumMembersOf(context.resolved).map(async ({ instance, running }) => {
    const port = running?.ports[CONTROLLER_LISTENER.port] ?? portOf(instance, CONTROLLER_LISTENER.port);
    // Only the leader describes the quorum.
    await withNodeConnection(context, instance.host.name, port, readQuorum);
    return { host: instance.host.name, port };
  });
  const { host, port } = await Promise.any(attempts).catch(() => {
    throw new AppError('WIRE_FAILED', 'No controller is active', { todo: ['Run "fams-ops verify" to find the cause.'] });
  });
  return withNodeConnection(context, host, port, talk);
}
