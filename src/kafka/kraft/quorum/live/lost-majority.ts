// Recovery from losing the KRaft quorum. Adding a voter requires a majority, so the new controller takes over the lost voter's directory id
// instead. Its log is empty, so a surviving controller with the metadata wins the election.
import { z } from 'zod';
import { instanceEndpoint, majorityOf } from '../../../../model/queries/instances.js';
import { AppError } from '../../../../errors/app-error.js';
import { requireScriptSuccess, loadRemoteScript } from '../../../../hosts/session/scripts.js';
import type { FactsByHost } from '../../../../model/facts.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { InitialQuorum } from '../../../../model/membership.js';
import type { PlacedInstance } from '../../../../model/resolved.js';
import { CONTROLLER_LISTENER } from '../../config/listeners.js';
import { directoryIdsOf } from '../../directory-ids.js';

/** Time for a JVM to scan the metadata log, which holds up to two weeks of records. */
const READ_TIMEOUT_MS = 300_000;

/** Added to the leader epoch so that none is reused: the lost controllers may have held elections that the survivors never saw. */
export const EPOCH_GAP = 1000;

const quorumStateSchema = z.object({ leaderEpoch: z.int() });
const votersRecordSchema = z.object({
  voters: z.array(
    z.object({ voterId: z.int(), voterDirectoryId: z.string(), endpoints: z.array(z.object({ host: z.string(), port: z.int() })) }),
  ),
});

export interface OnDiskQuorumState {
  readonly epoch: number;
  readonly voters: readonly { readonly id: number; readonly endpoint: string; readonly directoryId: string }[];
}

/** Parses the output of last-voters.sh; null if the controller has no metadata. Throws if it is not in Kafka's format. */
export function parseOnDiskQuorumState(output: string): OnDiskQuorumState | null {
  if (output === '') return null;
  const [first = '', second = ''] = output.split('\n');
  const voters = votersRecordSchema.parse(JSON.parse(second)).voters.map(({ voterId, voterDirectoryId, endpoints: [listener] }) => ({
    id: voterId,
    endpoint: listener === undefined ? '' : `${listener.host}:${listener.port}`,
    directoryId: voterDirectoryId,
  }));
  return { epoch: quorumStateSchema.parse(JSON.parse(first)).leaderEpoch, voters };
}

async function readStoredQuorum({ instance, layout }: PlacedInstance, live: LiveCluster): Promise<OnDiskQuorumState | null> {
  const session = live.session(instance.host.name);
  const { java = '', classPath = '' } = layout.membership?.format.initialQuorum ?? {};
  const args = [java, classPath, ...layout.dataDirs.map(({ path }) => path)];
  const outcome = await session.run(loadRemoteScript('last-voters'), args, { deadlineMs: READ_TIMEOUT_MS, signal: live.signal });
  const { stdout } = requireScriptSuccess(session, outcome, "read the voters from its controller's metadata log");
  try {
    return parseOnDiskQuorumState(stdout);
  } catch (cause) {
    throw new AppError('COMMAND_FAILED', `The metadata log of the controller on ${session.host} lists no voters.`, {
      where: { host: session.host },
      todo: ['Check "fams-ops logs controller" for disk problems.'],
      cause,
    });
  }
}

const readStoredQuorums = async (survivors: readonly PlacedInstance[], live: LiveCluster): Promise<readonly OnDiskQuorumState[]> =>
  (await Promise.all(survivors.map((survivor) => readStoredQuorum(survivor, live)))).filter((quorum) => quorum !== null);

/**
 * The survivors that were replacing a voter, and had not joined when the quorum was lost. They have data but no vote.
 * Empty if the others can elect a leader, which then adds them.
 */
export async function readStrandedObservers(
  survivors: readonly PlacedInstance[],
  facts: FactsByHost,
  live: LiveCluster,
): Promise<readonly PlacedInstance[]> {
  const replacements = survivors.flatMap((node) => {
    const [directoryId] = directoryIdsOf(node, facts.get(node.instance.host.name)) ?? [];
    const initialVoters = node.layout.membership?.format.initialQuorum?.voters ?? '';
    return directoryId === undefined || initialVoters.includes(directoryId) ? [] : [{ node, directoryId }];
  });
  if (replacements.length === 0) return [];
  // After a power failure, a log may be unreadable until its controller has started. The start then waits for the survivors' own quorum.
  const stored = await readStoredQuorums(survivors, live).catch((error: unknown) => {
    if (error instanceof AppError && error.code === 'COMMAND_FAILED') return [];
    throw error;
  });
  const voterIds = new Set(stored.flatMap(({ voters }) => voters.map(({ directoryId }) => directoryId)));
  const observers = replacements.filter(({ directoryId }) => !voterIds.has(directoryId)).map(({ node }) => node);
  return stored.some(({ voters }) => survivors.length - observers.length < majorityOf(voters.length)) ? observers : [];
}

/** The format parameters with which a new controller takes over the lost voter's identity, or the reason why it cannot. */
export type LostVoterIdentity =
  { readonly ok: true; readonly value: Pick<InitialQuorum, 'voters' | 'epoch'> } | { readonly ok: false; readonly refusal: AppError };

/** `survivors` are the controllers that have run before. Throws an AppError if one of their disks cannot be read. */
export async function readLostVoterIdentity(
  replacement: PlacedInstance,
  survivors: readonly PlacedInstance[],
  facts: FactsByHost,
  live: LiveCluster,
): Promise<LostVoterIdentity> {
  const host = replacement.instance.host.name;
  const identity = lostVoterIdentityOf(replacement, await readStoredQuorums(survivors, live));
  const [directoryId] = directoryIdsOf(replacement, facts.get(host)) ?? [];
  if (!identity.ok || directoryId === undefined || identity.value.voters.includes(directoryId)) return identity;
  const file = `${replacement.layout.dataDirs[0]?.path ?? ''}/meta.properties`;
  const problem = `An earlier run formatted the controller on ${host} to join a working quorum, so it cannot take over the lost voter.`;
  const todo = [`That controller has never started. Delete ${file} on ${host}, then run the same command again.`];
  return { ok: false, refusal: new AppError('DATA_REFUSED', problem, { where: { host, file }, todo }) };
}

/** @param stored the stored quorum of each controller that has metadata */
export function lostVoterIdentityOf({ instance }: PlacedInstance, stored: readonly OnDiskQuorumState[]): LostVoterIdentity {
  const host = instance.host.name;
  const refused = (message: string, ...todo: readonly string[]): LostVoterIdentity => ({
    ok: false,
    refusal: new AppError('DATA_REFUSED', message, { where: { host }, todo }),
  });
  const [latest] = stored.toSorted((a, b) => b.epoch - a.epoch);
  if (latest === undefined)
    return refused(
      'No reachable controller has the cluster metadata. Starting new controllers would lose every topic.',
      'Bring back a host that has a controller disk, then run the same command again.',
      'If you no longer need the data, run "fams-ops destroy --data" and provision again.',
    );
  const lost = latest.voters.find(({ id }) => id === instance.id);
  if (lost === undefined)
    return refused(
      `Controller ${instance.id} on ${host} was not a voter, so it cannot restore the majority.`,
      `Replace one of the lost voters first. The voters are at ${latest.voters.map((voter) => voter.endpoint).join(', ')}.`,
    );
  if (lost.endpoint !== instanceEndpoint(instance, CONTROLLER_LISTENER.port))
    return refused(
      `Controller ${lost.id} is registered in the quorum at ${lost.endpoint}, and its address cannot be changed without a majority.`,
      'Give the new host the address of the lost one, put that address in the inventory, and replace the host at that address.',
    );
  const voters = latest.voters.map((voter) => `${voter.id}@${voter.endpoint}:${voter.directoryId}`).join(',');
  return { ok: true, value: { voters, epoch: latest.epoch + EPOCH_GAP } };
}
