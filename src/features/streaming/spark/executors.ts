// Finds the executors on a host among the child JVMs of its Spark worker.
import type { ChildJvm, HostFacts } from '../../../model/facts.js';
import { SPARK_WORKER } from './paths.js';
import { sumOf } from '../../../util/collections.js';

export interface SparkExecutor extends ChildJvm {
  readonly appId: string | null;
  readonly cores: number;
  readonly driver: string | null;
  /** The driver's configured web UI port. The actual port is higher if this one was in use. */
  readonly driverUiPort: number | null;
}

const MAIN_CLASS = 'org.apache.spark.executor.CoarseGrainedExecutorBackend';

export const sparkExecutorsOnHost = ({ services }: Pick<HostFacts, 'services'>): readonly SparkExecutor[] =>
  (services[SPARK_WORKER]?.children ?? [])
    .filter((child) => child.arguments.includes(MAIN_CLASS))
    .map((child) => ({
      ...child,
      appId: optionValue(child, '--app-id'),
      cores: Number(optionValue(child, '--cores') ?? 0),
      driver: /@([^:/]+)/.exec(optionValue(child, '--driver-url') ?? '')?.[1] ?? null,
      driverUiPort: uiPortOf(child),
    }));

export const coresOfApp = (hosts: Iterable<HostFacts>, appId: string): number =>
  sumOf(
    [...hosts].flatMap(sparkExecutorsOnHost).filter((executor) => executor.appId === appId),
    ({ cores }) => cores,
  );

function uiPortOf({ arguments: args }: ChildJvm): number | null {
  const property = '-Dspark.ui.port=';
  const given = args.find((arg) => arg.startsWith(property));
  return given === undefined ? null : Number(given.slice(property.length));
}

function optionValue({ arguments: args }: ChildJvm, name: string): string | null {
  const at = args.indexOf(name);
  return at < 0 ? null : (args[at + 1] ?? null);
}
