// The Python of a host, which decides the wheels that it can load.
import { z } from 'zod';
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import type { LiveCluster } from '../../../../model/live.js';
import { minPythonOf } from '../../../streaming/index.js';
import { PROGRAM_PATH, sharedStorageOf, type Application, type Program } from '../../model/settings.js';

export const PYTHON_PROBE_MS = 30_000;
/** That of templates/applications/driver.py. */
export const MIN_PLAIN_PYTHON = '3.8';

const word = z.string().regex(/^\w{1,40}$/);

export const pythonTargetSchema = z.object({
  python: z.string().regex(/^\d+\.\d+\.\d+$/),
  implementation: word,
  /** `cp311`, or `cp313t` for a free-threaded build. */
  abi: word,
  machine: word,
  libc: z.enum(['glibc', 'musl']),
  libcVersion: z.string().regex(/^\d\.\d{1,3}$/),
});

export type PythonTarget = z.output<typeof pythonTargetSchema>;

/** A problem follows the interpreter's name in a message. */
export type HostPython = { readonly target: PythonTarget } | { readonly problem: string };

/** @throws AppError if the host does not answer */
export async function probePython(live: LiveCluster, host: HostName, python: string, searchPath = ''): Promise<HostPython> {
  const session = live.session(host);
  const outcome = await session.run(loadRemoteScript('python'), [python, searchPath], { deadlineMs: PYTHON_PROBE_MS, signal: live.signal });
  return parseHostPython(requireScriptSuccess(session, outcome, 'start Python').stdout);
}

export function parseHostPython(output: string): HostPython {
  if (/^missing$/m.test(output)) return { problem: 'is not installed' };
  const [, python, implementation, abi, machine, libc, libcVersion] =
    /^python (\S+) (\S+) (\S+) (\S+) (\S+) (\d+\.\d+)/m.exec(output) ?? [];
  const { data: target } = pythonTargetSchema.safeParse({ python, implementation, abi, machine, libc, libcVersion });
  const reason = output.replace(/^broken /, '').trim();
  return target === undefined ? { problem: `does not start: ${reason.slice(0, 300) || 'it prints nothing'}` } : { target };
}

export const minorVersionOf = ({ python }: PythonTarget): string => python.split('.', 2).join('.');

export const compareVersions = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

export const describeTarget = (target: PythonTarget): string =>
  `${target.implementation === 'CPython' ? 'Python' : target.implementation} ${minorVersionOf(target)}${target.abi.endsWith('t') ? 't' : ''} ` +
  `on ${target.machine} with ${target.libc} ${target.libcVersion}`;

/** Why the program cannot use it, to follow the interpreter's name; null if it can. @param spark null without PySpark */
export function pythonProblemOf(found: HostPython, spark: string | null): string | null {
  if ('problem' in found) return found.problem;
  const { python } = found.target;
  const [user, oldest] = spark !== null ? ['PySpark', minPythonOf(spark)] : ['fams-ops', MIN_PLAIN_PYTHON];
  return compareVersions(python, oldest) < 0 ? `is Python ${python}, but ${user} needs ${oldest} or later` : null;
}

export const installPythonRemedy = (host: HostName, spark: string | null): string =>
  `Install Python ${spark !== null ? minPythonOf(spark) : MIN_PLAIN_PYTHON} or later on ${host} (apt-get install python3, dnf install python3.12), and set the application's "python" if it has another name or path.`;

/** Where a plain program finds its interpreter. Undefined for PySpark, which has the PATH of a login. */
export const pythonSearchPathOf = (application: Application | undefined): string | undefined =>
  application?.program.kind === 'python' ? (application.env['PATH'] ?? PROGRAM_PATH) : undefined;

/** The host of the driver, then those on which its executors may run. */
export function pythonHostsOf(program: Program, driver: HostName, cluster: Cluster): readonly HostName[] {
  const isDistributed = sharedStorageOf({ program }, cluster) !== undefined;
  const workers = cluster.hosts.filter(({ roles }) => isDistributed && roles.includes('spark-worker'));
  return [...new Set([driver, ...workers.map(({ name }) => name)])];
}
