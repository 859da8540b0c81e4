// Addresses, directories and environment variables shared by the Spark processes.
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import { instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { tmpDirFlag } from '../../../service-files/jvm.js';
import type { HostDirs } from '../../../service-files/paths.js';
import type { JvmService } from '../../../service-files/jvm-service.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { sparkAuthJavaAgentFlag } from './authentication.js';
import { sparkGenerationOf } from './generations.js';
import { UTF8_JVM_OPTIONS, utf8Environment } from './encoding.js';

export const SPARK_MASTER = 'spark-master';
export const SPARK_WORKER = 'spark-worker';

/** `spark://h1:7077,h2:7077`. Each address must exactly match the one its master was started with, or Akka drops the messages. */
export function masterUrl(resolved: ResolvedInstances): string {
  const masters = instancesOf(resolved, SPARK_MASTER).map((master) => instanceEndpoint(master, 'master'));
  return `spark://${masters.join(',')}`;
}

/** The directory for worker and driver scratch space and the master's recovery state. */
export const sparkScratchDir = (places: HostDirs): string => `${places.base}/spark`;

/** The environment of every Spark service. Executors inherit it from their worker. */
export function sparkEnvironment(
  instance: Instance,
  resolved: ResolvedInstances,
  places: HostDirs,
  sparkHome: string,
): Readonly<Record<string, string>> {
  const { javaOptions, environment } = sparkGenerationOf(resolved.cluster);
  const options = javaOptions(instance.java);
  const commonOptions = [tmpDirFlag(places), sparkAuthJavaAgentFlag(instance, resolved), ...UTF8_JVM_OPTIONS].join(' ');
  // Executors inherit JVM options from the environment. Java 8 needs JAVA_TOOL_OPTIONS; JDK_JAVA_OPTIONS is set too, for our checks.
  const launcher =
    options === null
      ? { JAVA_TOOL_OPTIONS: commonOptions, JDK_JAVA_OPTIONS: commonOptions }
      : { JDK_JAVA_OPTIONS: `${options} ${commonOptions}` };
  return { ...sparkBaseEnvironment(instance, places, sparkHome), ...environment, ...utf8Environment(instance.java), ...launcher };
}

/** Spark's environment variables for paths and addresses, without JVM options. */
export function sparkBaseEnvironment({ host }: Instance, places: HostDirs, sparkHome: string): Readonly<Record<string, string>> {
  return {
    SPARK_HOME: sparkHome,
    SPARK_LOCAL_IP: host.address,
    SPARK_PUBLIC_DNS: host.address,
    SPARK_LOCAL_DIRS: `${sparkScratchDir(places)}/local`,
  };
}

export function sparkLogConfig(component: string, places: HostDirs, { cluster }: ResolvedInstances): Pick<JvmService, 'log4j' | 'log4j2'> {
  const { template, suffix, log4j2 } = sparkGenerationOf(cluster).logging;
  const text = readTemplate(template).replaceAll('${component}', component);
  return { log4j: { path: `${places.conf}/${component}-${suffix}`, text, mode: 0o644 }, ...(log4j2 && { log4j2 }) };
}

export const webUiBindAddress = ({ host }: Instance, { cluster }: ResolvedInstances): string =>
  sparkGenerationOf(cluster).uiBindsAllInterfaces ? '0.0.0.0' : host.address;
