// Registry of component runtimes. See "Add a component" in docs/development/extending.md.
import { anyApplicationRuntime, applicationRuntimeOf } from '../features/applications/live/runtime.js';
import { isApplication } from '../model/queries/applications.js';
import type { ComponentName } from '../model/cluster.js';
import type { ComponentRuntime } from '../model/component-runtime.js';
import { calculatorRuntime, producerRuntime, sparkMasterRuntime, sparkWorkerRuntime } from '../features/streaming/live.js';
import {
  clientListenerProblem,
  controllerRuntime,
  createAdmin,
  createBrokerRuntime,
  zkBrokerChecks,
  zookeeperRuntime,
} from '../kafka/live.js';
import { connectRuntime } from '../features/connect/live/runtime.js';
import { mirrorChecks } from '../features/mirror/checks/mirror.js';

export const componentRuntimes = {
  zookeeper: zookeeperRuntime,
  controller: controllerRuntime,
  kafka: { ...createBrokerRuntime(createAdmin, zkBrokerChecks), clientProblem: clientListenerProblem },
  connect: { ...connectRuntime, checks: [...connectRuntime.checks, ...mirrorChecks] },
  'spark-master': sparkMasterRuntime,
  'spark-worker': sparkWorkerRuntime,
  producer: producerRuntime,
  calculator: calculatorRuntime,
  applications: anyApplicationRuntime,
};

export function runtimeOf(component: ComponentName): ComponentRuntime {
  if (isApplication(component)) return applicationRuntimeOf(component);
  const runtime = Object.values(componentRuntimes).find(({ name }) => name === component);
  if (runtime === undefined) throw new Error(`no runtime is registered for ${component}`);
  return runtime;
}

/** For `status`, and for the risks of stopping Spark. */
export { formatSparkApp, readSparkApps, readSparkStatus, type RunningSparkApp, type SparkStatus } from '../features/streaming/live.js';
