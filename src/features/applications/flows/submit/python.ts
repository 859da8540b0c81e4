// Checks the Python of the hosts that may run a submitted script.
import { AppError } from '../../../../errors/app-error.js';
import type { HostName } from '../../../../model/cluster.js';
import { minPythonOf } from '../../../streaming/index.js';
import { minorVersionOf, pythonProblemOf, type HostPython } from '../../live/software/host-python.js';

/** @param found by host, the driver's first @throws AppError HOST_UNFIT */
export function requirePython(python: string, spark: string, found: readonly (readonly [HostName, HostPython])[]): void {
  for (const [host, one] of found) {
    const problem = pythonProblemOf(one, spark);
    if (problem !== null)
      throw new AppError('HOST_UNFIT', `${python} on ${host} ${problem}.`, {
        where: { host },
        todo: [
          `Install Python ${minPythonOf(spark)} or later on every Spark worker and on the driver's host (apt-get install python3, dnf install python3.12). Use --python if it has another name or path.`,
        ],
      });
  }
  const [driver, ...workers] = found.flatMap(([host, one]) => ('target' in one ? [{ host, version: minorVersionOf(one.target) }] : []));
  const other = workers.find(({ version }) => version !== driver?.version);
  if (driver === undefined || other === undefined) return;
  throw new AppError('HOST_UNFIT', `${python} is Python ${driver.version} on ${driver.host}, but ${other.version} on ${other.host}.`, {
    where: { host: other.host },
    todo: [
      `PySpark needs the same minor version everywhere. Install it on both hosts and name it, as in --python python${driver.version}.`,
    ],
  });
}
