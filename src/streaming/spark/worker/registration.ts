import type { ResolvedInstances } from '../../../model/component.js';
import type { SparkMasterStatus } from '../../../model/streaming.js';
import { instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { SPARK_WORKER } from '../paths.js';

/** The hosts whose worker the master does not list as ALIVE at the expected address and port. */
export const missingSparkWorkers = (resolved: ResolvedInstances, master: SparkMasterStatus): readonly string[] =>
  instancesOf(resolved, SPARK_WORKER)
    .filter((instance) => !aliveWorkerAddresses(master).includes(instanceEndpoint(instance, 'worker')))
    .map(({ host }) => host.name);

/** The `address:port` of each ALIVE worker that is not in the inventory. */
export function unmanagedSparkWorkers(resolved: ResolvedInstances, master: SparkMasterStatus): readonly string[] {
  const expected = instancesOf(resolved, SPARK_WORKER).map((instance) => instanceEndpoint(instance, 'worker'));
  return aliveWorkerAddresses(master).filter((address) => !expected.includes(address));
}

const aliveWorkerAddresses = ({ workers }: SparkMasterStatus): readonly string[] =>
  workers.filter(({ state }) => state === 'ALIVE').map(({ host, port }) => `${host}:${port}`);
