// Registry of component runtimes. To add a component, see specs.ts.
import type { ComponentName } from '../model/cluster.js';
import type { ComponentRuntime } from '../model/component-runtime.js';
import { calculatorRuntime, producerRuntime, sparkMasterRuntime, sparkWorkerRuntime } from '../streaming/live.js';
import {
  clientListenerProblem,
  controllerRuntime,
  createAdmin,
  createBrokerRuntime,
  zkBrokerChecks,
  zookeeperRuntime,
} from '../kafka/live.js';

export const componentRuntimes: Readonly<Record<ComponentName, ComponentRuntime>> = {
  zookeeper: zookeeperRuntime,
  controller: controllerRuntime,
  kafka: { ...createBrokerRuntime(createAdmin, zkBrokerChecks), clientProblem: clientListenerProblem },
  'spark-master': sparkMasterRuntime,
  'spark-worker': sparkWorkerRuntime,
  producer: producerRuntime,
  calculator: calculatorRuntime,
};
