// Chooses the leaders for an unclean leader election on Kafka 4, from each replica's log end offset and last leader epoch.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../../model/queries/instances.js';
import { toAppError } from '../../../errors/app-error.js';
import { createUncleanLeaderChooser, logEndUnavailableError } from '../../live/unclean-election.js';
import { readBrokerListing } from '../../live/replica-comparison/listing.js';
import { loadAdminCredentials } from './admin-certificate.js';
import { withBroker } from './connections.js';
import { readLogEndOffsets } from './records.js';
import { requireScriptSuccess, loadRemoteScript } from '../../../hosts/session/scripts.js';
import type { LiveCluster } from '../../../model/live.js';
import type { PlacedInstance } from '../../../model/resolved.js';

const REQUEST_TIMEOUT_MS = 6000;

export const chooseKraftUncleanLeaders = createUncleanLeaderChooser(async (id, partitions, resolved, live) => {
  const name = `broker ${id}`;
  const context = { resolved, live, deadlineMs: REQUEST_TIMEOUT_MS, access: () => loadAdminCredentials(resolved, live) };
  const placed = placedInstancesOf(resolved, KAFKA_COMPONENT).find((broker) => runningBrokerId(broker) === id);
  if (placed === undefined) throw logEndUnavailableError(name, 'it is not in the inventory');
  const reading = Promise.all([
    withBroker(context, id, (broker) => readLogEndOffsets(broker, partitions)),
    readLeaderEpochs(placed, live),
    readBrokerListing(placed, live),
  ]);
  const [ends, epochs, { replicas }] = await reading.catch((error: unknown) => {
    throw logEndUnavailableError(name, toAppError(error).message);
  });
  return new Map(
    [...ends].map(([partition, end]) => {
      if (!end.ok) throw logEndUnavailableError(name, `${end.reason} for ${partition}`);
      const start = replicas.get(partition.replace('/', '-'))?.first ?? 0;
      return [partition, { start, end: end.value, epoch: lastRecordEpoch(epochs.get(partition) ?? [], end.value) }];
    }),
  );
});

// Reads the leader epochs of a broker's replicas from their leader-epoch-checkpoint files. The protocol reports them for leaders only.

export interface EpochEntry {
  readonly epoch: number;
  readonly startOffset: number;
}

/** Leader epoch entries by `topic/partition`, oldest first. */
export type LeaderEpochs = ReadonlyMap<string, readonly EpochEntry[]>;

const DEADLINE_MS = 60_000;
const MAX_OUTPUT = 64 << 20;

async function readLeaderEpochs({ instance, layout }: PlacedInstance, live: LiveCluster): Promise<LeaderEpochs> {
  const session = live.session(instance.host.name);
  const dirs = layout.dataDirs.map(({ path }) => path);
  const options = { deadlineMs: DEADLINE_MS, signal: live.signal, maxOutput: MAX_OUTPUT };
  const outcome = await session.run(loadRemoteScript('leader-epochs'), dirs, options);
  return parseLeaderEpochs(requireScriptSuccess(session, outcome, 'read the leader epochs of its replicas').stdout);
}

export function parseLeaderEpochs(listing: string): LeaderEpochs {
  const epochs = new Map<string, EpochEntry[]>();
  for (const line of listing.split('\n')) {
    const [, topic, partition, epoch, startOffset] = /\/([^/]+)-(\d+)\/leader-epoch-checkpoint:(\d+) (\d+)$/.exec(line) ?? [];
    if (topic === undefined || partition === undefined) continue;
    const name = `${topic}/${partition}`;
    const entries = epochs.get(name) ?? [];
    epochs.set(name, entries);
    entries.push({ epoch: Number(epoch), startOffset: Number(startOffset) });
  }
  return epochs;
}

/** Leader epoch of a replica's last record, or -1. Skips epochs that start at `end` (no records), unless retention emptied the log. */
export const lastRecordEpoch = (entries: readonly EpochEntry[], end: number): number =>
  (entries.findLast(({ startOffset }) => startOffset < end) ?? (end > 0 ? entries[0] : undefined))?.epoch ?? -1;
