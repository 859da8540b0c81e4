// Formats Kafka 4 data directories (writes their ids) before the first start.
import { randomBytes } from 'node:crypto';
import { runUntilFirstFailure, catchAsFailedResult, type ExecutorResult, type ActionExecutor, type ExecutorContext } from './executor.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import type { StorageFormatSpec, KraftStorageRepair } from '../../model/membership.js';
import { writeFiles, runScriptStep, type FileToWrite } from './script-results.js';

/** Generous, because formatting the storage of a controller in the initial quorum has to start a JVM. */
const DEADLINE_MS = 120_000;

export const formatStorageExecutor: ActionExecutor<'format'> = {
  run: (actions, context) => runUntilFirstFailure(actions, (action) => format(action, context)),
};

async function format({ dirs, format: wanted }: ActionOfKind<'format'>, context: ExecutorContext): Promise<ExecutorResult> {
  const { markerFile, lines, initialQuorum, repair } = wanted;
  if (repair !== undefined) return catchAsFailedResult(() => repairKraftStorageFiles(dirs, wanted, repair, context));
  const { java, classPath, config, clusterId, voters } = initialQuorum ?? NO_INITIAL_QUORUM;
  const epoch = String(initialQuorum?.epoch ?? '');
  return runScriptStep(context, `format ${dirs.join(' and ')}`, {
    scripts: ['placing', 'format'],
    args: [markerFile, lines.join('\n'), java, classPath, config, clusterId, voters, epoch, ...dirs],
    deadlineMs: DEADLINE_MS,
  });
}

const NO_INITIAL_QUORUM = { java: '', classPath: '', config: '', clusterId: '', voters: '' };

// Rewrites a damaged meta.properties or quorum-state of a stopped KRaft node. See kafka/kraft/plan/repair.ts.

/** Timeout for reading the whole KRaft metadata log, which needs a JVM start. */
const READ_MS = 300_000;

/** A quorum-state file without a leader or a vote. */
const noElection = (epoch: number): string =>
  `{"leaderId":-1,"leaderEpoch":${epoch},"votedId":-1,"votedDirectoryId":"AAAAAAAAAAAAAAAAAAAAAA","data_version":1}`;

async function repairKraftStorageFiles(
  dirs: readonly string[],
  format: StorageFormatSpec,
  repair: KraftStorageRepair,
  context: ExecutorContext,
): Promise<ExecutorResult> {
  const { voterId, quorumState, epoch = 0 } = repair;
  const files: FileToWrite[] = [];
  for (const dir of dirs) {
    const id = voterId === null ? randomBytes(16).toString('base64url') : await votingDirectoryId(dir, voterId, format, context);
    files.push({ path: `${dir}/${format.markerFile}`, mode: '640', text: [...format.lines, `directory.id=${id}`, ''].join('\n') });
  }
  // Reset quorum-state last. If interrupted, a controller with its old directory id but no recorded vote could vote twice.
  if (quorumState !== null) files.push({ path: quorumState, mode: '640', text: noElection(epoch) });
  return writeFiles(context, files);
}

/** The directory id of this voter in the last voter set of the metadata log in `dir`. */
async function votingDirectoryId(dir: string, voterId: number, format: StorageFormatSpec, context: ExecutorContext): Promise<string> {
  const { initialQuorum, markerFile } = format;
  const { session, signal } = context;
  const args = [initialQuorum?.java ?? '', initialQuorum?.classPath ?? '', dir];
  const { stdout } = await session.run(loadRemoteScript('last-voters'), args, { deadlineMs: READ_MS, ...(signal && { signal }) });
  const voters = stdout.trimEnd().split('\n').at(-1) ?? '';
  const [, id] = new RegExp(String.raw`"voterId":${voterId},"voterDirectoryId":"([\w-]{22})"`).exec(voters) ?? [];
  if (id !== undefined) return id;
  const problem = `Could not read the directory id of controller ${voterId} from its metadata log on ${session.host}.`;
  throw new AppError('COMMAND_FAILED', problem, {
    where: { host: session.host, file: `${dir}/${markerFile}` },
    todo: [
      `Restore ${dir}/${markerFile} from a backup, or bring a majority of the other controllers back online. Then run the same command again.`,
    ],
  });
}
