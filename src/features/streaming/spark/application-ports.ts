// Fixed port ranges for drivers and executors, so that a firewall can allow them. By default, Spark picks random ports.
import type { Cluster } from '../../../model/cluster.js';
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import { portOf } from '../../../model/queries/instances.js';
import { sparkGenerationOf } from './generations.js';
import { DRIVER_UI_PORT } from './section.js';

/** Number of ports reserved on a host for each Spark port property. Each process takes the first free port in the range. */
const RANGE_SIZE = 20;
/** Port properties for the driver and its executors. Each gets its own range, because retrying after a port conflict is slow. */
export const sparkAppPortProperties = ({ spark, software }: Cluster): readonly (readonly [string, string])[] => [
  ...sparkGenerationOf({ software }).programPorts.map((key, i) => [key, String(spark.programPorts + i * RANGE_SIZE)] as const),
  ['spark.port.maxRetries', String(RANGE_SIZE - 1)],
];

/** First and last port (inclusive) that drivers and executors may bind. */
export const sparkAppPortRange = ({ spark, software }: Cluster): readonly [number, number] => [
  spark.programPorts,
  spark.programPorts + sparkGenerationOf({ software }).programPorts.length * RANGE_SIZE - 1,
];

/** If its web UI port is in use, a driver tries the following ports. */
export const driverUiPortRange = (first: number): readonly [number, number] => [first, first + RANGE_SIZE - 1];

/** The first web UI port that an application's driver tries: one above the calculator's port, which must stay free. */
export function sparkDriverUiPort({ host }: Instance, { instances }: ResolvedInstances): number {
  const calculator = instances.find((instance) => instance.host.name === host.name && instance.settings.ports['driverWeb'] !== undefined);
  return (calculator === undefined ? DRIVER_UI_PORT : portOf(calculator, 'driverWeb')) + 1;
}
