// Installs a bundle: uploads the archive if the host lacks it, unpacks it next to the target directory and renames it into place.
import { dirname } from 'node:path/posix';
import { AppError } from '../../errors/app-error.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import type { SoftwareInstallPaths } from '../../model/component.js';
import { fetchFromPeer, measurePeerSpeed, type PeerHost } from '../../hosts/session/peer.js';
import { sequentialExecutor, type LocalBundleArchive, type ExecutorResult, type ExecutorContext } from './executor.js';
import { runScriptStep } from './script-results.js';
import { tryJava } from '../../hosts/java-trial.js';

export const UNPACK_MS = 600_000;
/** Time without progress after which an upload fails. */
const STALL_MS = 60_000;
/** Time without progress after which a host-to-host transfer falls back to a direct upload. */
const FETCH_STALL_MS = 10_000;
/** Timeout for one host to log in to another and measure the transfer speed. */
const LOGIN_MS = 5000;

const OTHER_JAVA = "Set java.bundle to an archive for this host's distribution, or install the library that it lacks.";

export const bundleExecutor = sequentialExecutor<'bundle', ExecutorContext>(installBundle);

export async function installBundle(action: ActionOfKind<'bundle'>, context: ExecutorContext): Promise<ExecutorResult> {
  const installed = await uploadAndUnpack(action, context);
  if (installed.result === 'failed') return installed;
  for (const trial of action.javaTrials ?? []) {
    const rejection = await tryJava(context.session, trial, context.signal);
    if (rejection !== null) return unfitJava(context, `rejects the jvmOptions: ${rejection}`, 'Correct jvmOptions in the inventory.');
  }
  return installed;
}

function unfitJava({ session: { host } }: ExecutorContext, problem: string, remedy: string): ExecutorResult {
  const todo = [remedy, 'No service was stopped.'];
  return { result: 'failed', error: new AppError('HOST_UNFIT', `${host}: the Java of java.bundle ${problem}`, { where: { host }, todo }) };
}

async function uploadAndUnpack(action: ActionOfKind<'bundle'>, context: ExecutorContext): Promise<ExecutorResult> {
  const { use } = action;
  const archive = context.bundles[use.bundle.name];
  if (archive === undefined)
    throw new AppError('BUG', `no archive for bundle "${use.bundle.name}"`, {
      todo: ['Run the command again with --debug and report the output.'],
    });
  const remote = `${context.base}/bundles/${use.bundle.name}-${use.bundle.digest.slice(0, 12)}.tgz`;
  const first = await unpack(action, remote, archive.sha256, context);
  if (first.result !== 'not-run') return first;
  await transfer(use, remote, archive, context);
  const second = await unpack(action, remote, '', context);
  if (second.result !== 'not-run') return second;
  throw new AppError('UPLOAD_FAILED', `${remote} on ${context.session.host} disappeared right after the upload.`, {
    where: { host: context.session.host, file: remote },
    todo: ['Check whether someone else is working on that host, then run the same command again.'],
  });
}

export async function transfer(
  use: SoftwareInstallPaths,
  to: string,
  archive: LocalBundleArchive,
  context: ExecutorContext,
): Promise<void> {
  const { session, signal, sharing, onBytes } = context;
  const { sha256, bytes } = archive;
  const { directory } = use.bundle;
  const options = { sha256, mode: 0o644, ...(signal && { signal }) };
  const upload = (onSent?: (sent: number) => void): Promise<void> => {
    const onProgress = (sent: number): void => {
      onSent?.(sent);
      onBytes?.(directory, sent, bytes);
    };
    return session.put(archive.archive, to, { ...options, deadlineMs: STALL_MS, onProgress });
  };
  if (sharing === undefined) return upload();
  const onFetched = (peer: PeerHost, fetched: number): void => onBytes?.(`${directory} from ${peer.host}`, fetched, bytes);
  return sharing.relay.deliver(archive, {
    peer: sharing.peer,
    file: to,
    upload,
    speedFrom: (peer) => measurePeerSpeed(peer, session, { deadlineMs: LOGIN_MS, ...(signal && { signal }) }),
    onWait: (peer) => onFetched(peer, 0),
    fetchFrom: ({ peer, file }) => {
      const onProgress = (fetched: number): void => onFetched(peer, fetched);
      return fetchFromPeer(peer, session, { file, bytes, to }, { ...options, deadlineMs: FETCH_STALL_MS, onProgress });
    },
  });
}

/** Returns `not-run` if the archive must be uploaded first. @param sha256 checksum to verify; empty if the upload just did so */
async function unpack(action: ActionOfKind<'bundle'>, remote: string, sha256: string, context: ExecutorContext): Promise<ExecutorResult> {
  const { bundle, dir, record, digestFile } = action.use;
  const java = action.javaTrials === undefined ? [] : ['bin/java'];
  return runScriptStep(context, `unpack ${bundle.directory} to ${dir}`, {
    scripts: ['bundle'],
    // The base directory is `<home>/.fams-ops/<cluster>`, two levels below the home.
    args: [dirname(dirname(context.base)), dir, bundle.directory, record, digestFile, bundle.digest, remote, sha256, ...java],
    deadlineMs: UNPACK_MS,
    parseOther: (_i, answer) => {
      if (answer === 'need') return { result: 'not-run' };
      const reason = /^cannot-start (.*)/.exec(answer)?.[1];
      return reason === undefined ? undefined : unfitJava(context, `does not start: ${reason.trim()}`, OTHER_JAVA);
    },
  });
}
