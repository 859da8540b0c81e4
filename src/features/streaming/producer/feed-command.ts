// Builds the command that runs a one-off producer on standard input, using the producer service's config.
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import { sparkDriverJvmFlags } from '../../../service-files/jvm.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { PRODUCER_JOB } from '../../../model/queries/jobs.js';
import { clientConfigFlags } from '../spark/kafka-client.js';
import { sparkGenerationOf } from '../spark/generations.js';
import { UTF8_JVM_OPTIONS } from '../spark/encoding.js';
import { JOBS_JAR, streamingJobsBundle, sparkJarsClasspath } from '../spark/software.js';
import { PRODUCER_HEAP, PRODUCER_MAIN_CLASS, PRODUCER_CONFIG_FILE } from './spec.js';

/** @param rules unless it is null, the first line of the input must have the rules. `plan` sends nothing. */
export function stdinProducerCommand(instance: Instance, resolved: ResolvedInstances, rules: 'send' | 'plan' | null): readonly string[] {
  const { host, java } = instance;
  const jobs = `${streamingJobsBundle(instance, resolved).dir}/${JOBS_JAR}`;
  const { consoleLog, clientFilesOf } = sparkGenerationOf(resolved.cluster);
  return [
    `${java.home}/bin/java`,
    ...sparkDriverJvmFlags(java, PRODUCER_HEAP),
    // The producer prints rejected lines, which may contain non-ASCII text.
    ...UTF8_JVM_OPTIONS,
    // Log warnings to stderr instead of the service's log file.
    consoleLog,
    ...clientConfigFlags(clientFilesOf(PRODUCER_JOB, instance, resolved)),
    ...['-cp', `${jobs}:${sparkJarsClasspath(instance, resolved)}`, PRODUCER_MAIN_CLASS],
    `${hostDirsOf(resolved.cluster, host).conf}/${PRODUCER_CONFIG_FILE}`,
    ...['--from', '-', ...(rules === null ? [] : ['--rules', rules])],
  ];
}
