// Writes new controller endpoints to the metadata log of a stopped cluster. Kafka cannot: UpdateRaftVoter needs a leader, and a candidate
// asks for votes only at the endpoints in its log.
//
// The steps are those of a Raft election: a majority of the voters enters a new epoch, and then the one with the longest log appends a
// record in that epoch. So wherever this is interrupted, no committed record is lost, and no epoch and offset identify two records.
//
// A node keeps its connection to a node id for as long as it is open. If hosts have swapped addresses, a node that starts with the old
// endpoints therefore stays connected to the wrong controller. So brokers forget their leader, and the other voters get the record too,
// in lower epochs, which keeps the order of their logs in an election. That needs all voters: an absent one would drop to the last place.
import { isDeepStrictEqual } from 'node:util';
import { AppError } from '../../../../errors/app-error.js';
import type { MetadataLogLocation, VoterEndpointChange } from '../../../../model/membership.js';
import { majorityOf } from '../../../../model/queries/instances.js';
import { MalformedDataError } from '../../../../wire/bytes.js';
import { encodeVotersBatch, type Voter } from '../../../../wire/kafka-4/metadata-segment.js';
import { CONTROLLER_LISTENER } from '../../config/listeners.js';
import { EPOCH_GAP } from './lost-majority.js';
import { readStoredLog, snapshotsIn, type MetadataLogFiles, type StoredLog } from './metadata-log.js';

type Controller = VoterEndpointChange['controllers'][number];
type ReadController = Controller & { readonly log: StoredLog };
type FilesAt = (location: MetadataLogLocation) => MetadataLogFiles;

/**
 * @param now epoch ms
 * @returns false if the logs already have these endpoints
 * @throws AppError DATA_REFUSED, before any change, if committed metadata could be lost
 */
export async function writeVoterEndpoints({ controllers, brokers }: VoterEndpointChange, filesAt: FilesAt, now: number): Promise<boolean> {
  const reads = await Promise.all(controllers.map((controller) => readController(controller, filesAt)));
  const readable = reads.filter((read) => typeof read !== 'string').toSorted(longestFirst);
  const voters = readable[0]?.log.voters ?? [];
  const voting = readable.filter((controller) => voters.some((voter) => isSameReplica(controller, voter)));
  const [longest] = voting;
  if (longest === undefined || voting.length < majorityOf(voters.length))
    throw noMajorityError([
      ...reads.filter((read) => typeof read === 'string'),
      ...voters
        .filter((voter) => !controllers.some((one) => isSameReplica(one, voter)))
        .map(({ id }) => `the disk of controller ${id} is missing`),
    ]);
  await Promise.all(brokers.map((broker) => requireNoNewerSnapshot(broker, longest, filesAt)));
  const wantedIn = (log: StoredLog): readonly Voter[] => log.voters.map((voter) => withEndpointOf(controllers, voter));
  const hasAllVoters = voting.length === voters.length && voting.every(({ log }) => isDeepStrictEqual(idsOf(log.voters), idsOf(voters)));
  const appending = hasAllVoters ? voting : [longest];
  if (appending.every(({ log }) => isDeepStrictEqual(wantedIn(log), log.voters))) return false;
  const epoch = Math.max(...readable.map(({ log }) => log.epoch)) + EPOCH_GAP;
  for (const controller of readable) await filesAt(controller).fence(controller.log, epoch);
  await Promise.all(brokers.map((broker) => filesAt(broker).forgetLeader(epoch)));
  for (const [rank, { log, ...controller }] of appending.entries())
    await filesAt(controller).append(log, encodeVotersBatch(wantedIn(log), log.end.offset, epoch - rank, now));
  return true;
}

/** @returns the problem if the log is unusable */
async function readController(controller: Controller, filesAt: FilesAt): Promise<ReadController | string> {
  try {
    return { ...controller, log: await readStoredLog(filesAt(controller)) };
  } catch (error) {
    if (error instanceof MalformedDataError) return `the log on ${controller.host} is unusable (${error.message})`;
    throw error;
  }
}

/** As in Raft, a later epoch beats a higher offset. */
const longestFirst = ({ log: a }: ReadController, { log: b }: ReadController): number =>
  b.end.epoch - a.end.epoch || b.end.offset - a.end.offset;

const idsOf = (voters: readonly Voter[]): ReadonlySet<string> => new Set(voters.map(({ id, directoryId }) => `${id} ${directoryId}`));

const isSameReplica = ({ id, directoryId }: Controller, voter: Voter): boolean =>
  id === voter.id && (directoryId === null || directoryId === voter.directoryId);

/** A voter that is left out keeps its endpoint, and reports the new one to the leader when it returns. */
function withEndpointOf(controllers: readonly Controller[], voter: Voter): Voter {
  const controller = controllers.find(({ id }) => id === voter.id);
  if (controller === undefined) return voter;
  return { ...voter, endpoints: [{ listener: CONTROLLER_LISTENER.name, host: controller.address, port: controller.port }] };
}

const noMajorityError = (problems: readonly string[]): AppError =>
  new AppError('DATA_REFUSED', `The metadata log was not changed, because that needs a majority of the voters: ${problems.join('; ')}.`, {
    todo: ['Bring back those controllers with intact disks, list them in the inventory, and run the same command again.'],
  });

async function requireNoNewerSnapshot(broker: MetadataLogLocation, { log }: ReadController, filesAt: FilesAt): Promise<void> {
  const [snapshot] = snapshotsIn(await filesAt(broker).list());
  if (snapshot === undefined || snapshot.offset <= log.end.offset) return;
  const problem = `The broker on ${broker.host} has committed metadata up to offset ${snapshot.offset}, but the logs of the controllers end at ${log.end.offset}.`;
  throw new AppError('DATA_REFUSED', `${problem} They were not changed.`, {
    where: { host: broker.host, file: broker.dir },
    todo: [
      'Give the controllers their latest disks. If the hosts are copies, copy all of them again while the original cluster is stopped.',
    ],
  });
}
