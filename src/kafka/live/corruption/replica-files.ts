// Calls replica.sh, the host's side of replace --replica.
import { AppError } from '../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import { replicaName, type ReplicaLocation } from '../../../model/corruption.js';
import type { HostSession } from '../../../model/session.js';

const DEADLINE_MS = 300_000;
const EXIT_REFUSED = 5;

const STEPS = { inspect: 'inspect', approve: 'release', 'approve-unclean': 'release', discard: 'delete the corrupt files of' } as const;

function argumentsOf(base: string, replica: ReplicaLocation): readonly string[] {
  return [base, replicaName(replica), replica.clusterId, String(replica.broker), replica.topicId, ...replica.logDirs];
}

/** The command for maintenance.sh. */
export const setAsideCommand = (base: string, replica: ReplicaLocation): readonly string[] => [
  ...['sh', '-c', loadRemoteScript('replica'), 'replica.sh', 'set-aside'],
  ...argumentsOf(base, replica),
];

/** @throws AppError DATA_REFUSED if the log directories are not those of this broker */
export async function runReplicaScript(
  session: HostSession,
  verb: keyof typeof STEPS,
  base: string,
  replica: ReplicaLocation,
): Promise<string> {
  const { host } = session;
  const outcome = await session.run(loadRemoteScript('replica'), [verb, ...argumentsOf(base, replica)], { deadlineMs: DEADLINE_MS });
  if (outcome.kind === 'exit' && outcome.code === EXIT_REFUSED)
    throw new AppError('DATA_REFUSED', `Refusing to replace ${replicaName(replica)} on ${host}: ${outcome.stderr.trim()}.`, {
      where: { host },
      todo: [
        `Check that the right disks are mounted on ${host}, and that "fams-ops verify" reports nothing else. Then run the same command again.`,
      ],
    });
  return requireScriptSuccess(session, outcome, `${STEPS[verb]} the replica ${replicaName(replica)}`).stdout;
}
