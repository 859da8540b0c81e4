// host.python: can the hosts of the Python applications run them, and load their wheels?
import { check, crit, defineClusterDataSource, brokenShellRemedy, ok, unknown } from '../../../model/checks/check.js';
import { errorReasonOf } from '../../../errors/app-error.js';
import type { Finding } from '../../../model/check.js';
import type { HostName } from '../../../model/cluster.js';
import { applicationComponentOf, isApplication } from '../../../model/queries/applications.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import {
  describeTarget,
  installPythonRemedy,
  minorVersionOf,
  MIN_PLAIN_PYTHON,
  probePython,
  PYTHON_PROBE_MS,
  pythonHostsOf,
  pythonProblemOf,
  pythonSearchPathOf,
  type HostPython,
  type PythonTarget,
} from '../live/software/host-python.js';
import { lockFileOf } from '../live/software/lock-files.js';
import { readWheelLock, type WheelLock } from '../live/software/wheel-lock.js';
import { findForeignWheel } from '../live/software/wheel-tags.js';
import { programBundlesOf } from '../model/bundles.js';
import { findApplication, isPython } from '../model/settings.js';

interface PythonUse {
  readonly application: string;
  readonly python: string;
  /** The release of its PySpark, if it has one. */
  readonly spark: string | null;
  /** Only a program without Spark has one. */
  readonly searchPath?: string | undefined;
  /** The driver's host first. */
  readonly hosts: readonly HostName[];
  /** Null without requirements. */
  readonly lockFile: string | null;
}

export interface PythonEvidence extends PythonUse {
  /** Lacks the unreachable hosts. */
  readonly found: ReadonlyMap<HostName, HostPython | { readonly unread: string }>;
  /** Undefined until the requirements are resolved, and if it is invalid, which fetching the software reports. */
  readonly lock: WheelLock | undefined;
}

const pythonUsesOf = ({ cluster, placed }: ResolvedCluster): readonly PythonUse[] =>
  placed.flatMap(({ instance: { component, host } }) => {
    const application = isApplication(component) ? findApplication(cluster, component) : undefined;
    if (application === undefined || !isPython(application.program)) return [];
    const { name, program } = application;
    const { wheels } = programBundlesOf(component, program, undefined);
    const lockFile = wheels === undefined ? null : lockFileOf(wheels, cluster);
    return [
      {
        application: name,
        python: program.python,
        spark: program.kind === 'pyspark' ? cluster.software.spark.version : null,
        searchPath: pythonSearchPathOf(application),
        hosts: pythonHostsOf(program, host.name, cluster),
        lockFile,
      },
    ];
  });

export const pythonSource = defineClusterDataSource<readonly PythonEvidence[]>({
  id: 'python',
  what: 'the Python of the hosts',
  fix: 'Check that the hosts respond, then try again.',
  deadlineMs: 2 * PYTHON_PROBE_MS,
  read: ({ resolved, live, reachable }) => {
    const probes = new Map<string, Promise<HostPython | { readonly unread: string }>>();
    const probeOnce = async (
      host: HostName,
      { python, searchPath = '' }: PythonUse,
    ): Promise<readonly [HostName, HostPython | { readonly unread: string }]> => {
      const key = `${host} ${python} ${searchPath}`;
      const probe =
        probes.get(key) ?? probePython(live, host, python, searchPath).catch((error: unknown) => ({ unread: errorReasonOf(error) }));
      probes.set(key, probe);
      return [host, await probe];
    };
    return Promise.all(
      pythonUsesOf(resolved).map(async (use) => ({
        ...use,
        found: new Map(await Promise.all(use.hosts.filter((host) => reachable.includes(host)).map((host) => probeOnce(host, use)))),
        lock: use.lockFile === null ? undefined : await readWheelLock(use.lockFile).catch(() => undefined),
      })),
    );
  },
});

export const hostPython = check({
  id: 'host.python',
  title: 'Python fits the Python applications',
  phase: 'before',
  needs: { uses: pythonSource },
  explain:
    `Only the host of a Python application needs Python: what its release of PySpark requires, or ${MIN_PLAIN_PYTHON} or later for ` +
    'type: python. With spark.storage, the Spark workers need it too for PySpark, with ' +
    "the same minor version. It must have the version that the lock file of the application's requirements names, and the wheels must " +
    "be built for the host's architecture and C library.",
  judge: ({ uses }) => uses.flatMap((use) => [...use.found.keys()].map((host) => judgeHost(host, use))),
});

function judgeHost(host: HostName, use: PythonEvidence): Finding {
  const { application, python, hosts, found, lock, lockFile } = use;
  const [driver = host] = hosts;
  const subject = `${host}/${applicationComponentOf(application)}`;
  const own = found.get(host) ?? { unread: 'no read was attempted' };
  if ('unread' in own) return unknown(subject, own.unread, brokenShellRemedy(host));
  const problem = pythonProblemOf(own, use.spark);
  if ('problem' in own || problem !== null) {
    const reason = host === driver ? `${application} is a Python application` : `the executors of ${application} run on every Spark worker`;
    return crit(subject, null, `${python} ${problem ?? ''}; ${reason}`, installPythonRemedy(host, use.spark));
  }
  const { target } = own;
  const ofDriver = found.get(driver);
  if (ofDriver !== undefined && 'target' in ofDriver && minorVersionOf(ofDriver.target) !== minorVersionOf(target)) {
    const message = `${python} is Python ${target.python}, but the driver on ${driver} has ${ofDriver.target.python}`;
    const fix = `PySpark needs the same minor version on both. Install it, and name it in the application's "python", such as python3.12.`;
    return crit(subject, target.python, message, fix);
  }
  const mismatch = lock === undefined ? null : lockMismatchOf(lock, target);
  if (mismatch === null) return ok(subject, target.python, `${python} is ${describeTarget(target)}`);
  const fix = `Delete ${lockFile ?? ''} to resolve the requirements for these hosts. They must share an architecture and a C library.`;
  return crit(subject, target.python, `${python} is ${describeTarget(target)}, but ${mismatch}`, fix);
}

/** Environment markers depend on the version too, so it counts even if every wheel is pure Python. */
function lockMismatchOf({ target, wheels }: WheelLock, own: PythonTarget): string | null {
  if (own.abi !== target.abi || own.implementation !== target.implementation)
    return `the requirements were resolved for ${describeTarget(target)}`;
  const foreign = findForeignWheel(
    wheels.map(({ file }) => file),
    own,
  );
  return foreign === undefined ? null : `the lock file has ${foreign}`;
}
