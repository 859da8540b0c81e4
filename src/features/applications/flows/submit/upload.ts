// Puts the files of a submission on the driver's host.
import { AppError } from '../../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { HostSession } from '../../../../model/session.js';
import type { FlowOptions } from '../../../../run/options.js';
import { mainFileNameOf } from '../../model/bundles.js';
import type { Job, JobBundles } from './job.js';

const PREPARE_TIMEOUT_MS = 60_000;
const UNPACK_TIMEOUT_MS = 300_000;
const UPLOAD_TIMEOUT_MS = 60_000;
/** A slow link: 1 Mbit/s. */
const UPLOAD_BYTES_PER_MS = 125;

export interface Upload {
  readonly job: Job;
  readonly bundles: JobBundles;
  readonly submitted: string;
  readonly runId: string;
  /** The jobs jar on the host. */
  readonly jobsJar: string;
  /** By name, for the run directory. They are on no command line, but must have no lasting secrets, because a killed run leaves them. */
  readonly texts: Readonly<Record<string, string>>;
}

export interface Uploaded {
  /** The jar or the script on the host. */
  readonly main: string;
  /** The jars of the Maven packages and of the S3 client. */
  readonly jars: readonly string[];
}

/** Skips the files that the host has. Each bundle becomes PART.tgz in the run directory, and is unpacked there. @throws AppError NOT_READY */
export async function uploadJob(session: HostSession, upload: Upload, { signal, sink }: FlowOptions): Promise<Uploaded> {
  const { job, bundles, submitted, runId, jobsJar, texts } = upload;
  const run = async (name: string, args: readonly string[], deadlineMs: number, purpose: string): Promise<readonly string[]> => {
    const outcome = await session.run(`${loadRemoteScript('placing')}\n${loadRemoteScript(name)}`, args, { deadlineMs, signal });
    return requireScriptSuccess(session, outcome, `${purpose} ${job.name}`).stdout.split('\n').filter(Boolean);
  };
  const cached = (sha256: string, name: string): string => `${submitted}/jars/${sha256.slice(0, 32)}/${name}`;
  const mainName = mainFileNameOf(job.program);
  const jar = job.jar && { ...job.jar, to: cached(job.sha256, mainName) };
  const archives = [...bundles].map(([part, { archive, name, sha256, bytes }]) => ({
    path: archive,
    name,
    sha256,
    bytes,
    to: cached(sha256, `${part}.tgz`),
  }));
  const files = [...(jar ? [jar] : []), ...archives];
  const places = [submitted, job.name, runId, jobsJar, ...files.flatMap(({ to, sha256 }) => [to, sha256])];
  const missing = await run('submit-prepare', places, PREPARE_TIMEOUT_MS, 'prepare the directories for');
  if (missing.includes('outdated'))
    throw new AppError('NOT_READY', `Spark on ${session.host} was launched by an earlier release of fams-ops.`, {
      where: { host: session.host },
      todo: ['Run "fams-ops launch", then submit the application again.'],
    });
  for (const { path, name, sha256, bytes, to } of files.filter((file) => missing.includes(file.to))) {
    sink({ kind: 'note', text: `Uploading ${name} to ${session.host}` });
    await session.put(path, to, { sha256, mode: 0o600, deadlineMs: UPLOAD_TIMEOUT_MS + Math.ceil(bytes / UPLOAD_BYTES_PER_MS), signal });
  }
  const runDir = `${submitted}/run/${runId}`;
  const steps = [...archives.flatMap(({ to }) => ['unpack', to]), ...Object.entries(texts).flatMap((entry) => ['write', ...entry])];
  const jars = steps.length === 0 ? [] : await run('submit-unpack', [runDir, ...steps], UNPACK_TIMEOUT_MS, 'unpack the software of');
  return { main: jar?.to ?? `${runDir}/${bundles.get('code')?.directory ?? ''}/${mainName}`, jars };
}
