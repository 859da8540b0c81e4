// Chooses the leaders for an unclean leader election on Kafka 4, from each replica's log end offset and last leader epoch.
import { KAFKA_COMPONENT, runningBrokerId } from '../../../model/queries/brokers.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { toAppError } from '../../../errors/app-error.js';
import { createUncleanLeaderChooser, logEndUnavailableError } from '../../live/unclean-election.js';
import { loadAdminCredentials } from './admin-certificate.js';
import { lastRecordEpoch, readLeaderEpochs } from './leader-epochs.js';
import { withBroker } from './connections.js';
import { readLogEndOffsets } from './records.js';

const REQUEST_TIMEOUT_MS = 6000;

export const chooseKraftUncleanLeaders = createUncleanLeaderChooser(async (id, partitions, resolved, live) => {
  const name = `broker ${id}`;
  const context = { resolved, live, deadlineMs: REQUEST_TIMEOUT_MS, access: () => loadAdminCredentials(resolved, live) };
  const placed = placedInstancesOf(resolved, KAFKA_COMPONENT).find((broker) => runningBrokerId(broker) === id);
  if (placed === undefined) throw logEndUnavailableError(name, 'it is not in the inventory');
  const reading = Promise.all([withBroker(context, id, (broker) => readLogEndOffsets(broker, partitions)), readLeaderEpochs(placed, live)]);
  const [ends, epochs] = await reading.catch((error: unknown) => {
    throw logEndUnavailableError(name, toAppError(error).message);
  });
  return new Map(
    [...ends].map(([partition, end]) => {
      if (!end.ok) throw logEndUnavailableError(name, `${end.reason} for ${partition}`);
      return [partition, { end: end.value, epoch: lastRecordEpoch(epochs.get(partition) ?? [], end.value) }];
    }),
  );
});
