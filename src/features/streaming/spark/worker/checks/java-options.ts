import type { ComponentName } from '../../../../../model/cluster.js';
import { check, facts, crit, ok, unknown, remedy, ops, conditional, on, reads } from '../../../../../model/checks/check.js';
import type { Finding } from '../../../../../model/check.js';
import type { HostFacts } from '../../../../../model/facts.js';
import type { PlacedInstance } from '../../../../../model/resolved.js';
import type { SparkGeneration } from '../../../../../model/spark-generation.js';
import { HOT_LIST_JOB } from '../../../../../model/queries/jobs.js';
import { formatList } from '../../../../../util/text.js';
import { sparkGenerationOf } from '../../generations.js';
import { sparkExecutorsOnHost } from '../../executors.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../paths.js';
import { flatMapWithFacts } from '../../../../../model/queries/instances.js';

export const sparkJavaOptions = check({
  id: 'spark.java-options',
  title: 'Spark processes have the required JDK_JAVA_OPTIONS',
  needs: { facts },
  of: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  explain:
    'Spark uses JDK internals that are encapsulated in Java 9 and later. Its processes need options that open those packages, and ' +
    'that make the JVM ignore the obsolete options a Spark 1.3.1 worker passes to its executors. The options are set in ' +
    'JDK_JAVA_OPTIONS, which executors inherit from their worker. This check reads the variable from the running masters, workers, ' +
    'drivers and executors. A missing option is critical: executors fail to start, or jobs fail while running. Java 8 needs no ' +
    'options.',
  judge: ({ facts }, { cluster }, placed) =>
    flatMapWithFacts(placed, facts, (placement, host) => judgeService(placement, host, sparkGenerationOf(cluster).javaOptions)),
});

interface SparkProcess {
  readonly what: string;
  readonly pid: number;
  readonly javaOptions: string | null;
}

function judgeService({ instance }: PlacedInstance, host: HostFacts, javaOptions: SparkGeneration['javaOptions']): readonly Finding[] {
  const { component } = instance;
  const target = `${host.host}/${component}`;
  const service = host.services[component];
  const pid = service?.pid ?? null;
  if (service === undefined || pid === null) return [ok(target, null, 'is not running, so there are no options to check')];
  const inspect = remedy`Run ${on(host.host, reads('ls -l', `/proc/${pid}/exe`))}.`;
  if (service.runtime === null) return [unknown(target, 'could not determine the Java version of the process', inspect)];
  const required = javaOptions(service.runtime);
  if (required === null) return [ok(target, 8, 'runs on Java 8, which needs no options')];
  const executors = component === SPARK_WORKER ? sparkExecutorsOnHost(host) : [];
  const processes: readonly SparkProcess[] = [
    { what: 'the process', pid, javaOptions: service.javaOptions },
    ...executors.map((executor) => ({ what: `the executor for ${executor.appId ?? 'an unknown application'}`, ...executor })),
  ];
  return processes.map((running) => judgeProcess(target, running, required, host.host, component));
}

function judgeProcess(target: string, running: SparkProcess, required: string, host: string, component: ComponentName): Finding {
  const { what, pid, javaOptions } = running;
  const label = `${what} (pid ${pid})`;
  if (javaOptions === null)
    return unknown(target, `could not read the environment of ${label}`, remedy`Run ${on(host, reads('ls -l', `/proc/${pid}/environ`))}.`);
  const actual = javaOptions.split(/\s+/);
  const missing = required.split(' ').filter((option) => !actual.includes(option));
  if (missing.length === 0) return ok(target, 0, `${label} has all required options`);
  const fix = remedy`Run ${ops.launch}. If it reports no changes, run ${conditional(ops.restart(component, host))}.`;
  return crit(target, missing.length, `${label} is missing ${formatList(missing, 2)}`, fix);
}
