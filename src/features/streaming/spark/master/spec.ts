import type { Instance, Layout, ResolvedInstances } from '../../../../model/component.js';
import type { StreamingComponentSpec } from '../../../../model/spark-generation.js';
import { instanceEndpoint, instancesOf, portOf } from '../../../../model/queries/instances.js';
import { JIT_C1_ONLY_FLAG } from '../../../../service-files/jvm.js';
import { baseDirLayout, hostDirsOf } from '../../../../service-files/paths.js';
import { buildJvmService } from '../../../../service-files/jvm-service.js';
import { sparkSecretFileOf, uiAllowListFile, uiOverviewFlags } from '../authentication.js';
import { sparkLogConfig, webUiBindAddress, sparkScratchDir, sparkEnvironment, SPARK_MASTER, SPARK_WORKER } from '../paths.js';
import { perSparkRelease } from '../releases.js';
import { sparkInventorySection } from '../section.js';
import { sparkGenerationOf } from '../generations.js';
import { streamingJobsBundle, sparkInstallDirs, sparkCdsArchive, sparkJarsClasspath, sparkBundle } from '../software.js';
import { sparkAppPortRange } from '../application-ports.js';

export const sparkMasterSpec: StreamingComponentSpec = {
  name: SPARK_MASTER,
  title: 'Spark master',
  needs: ['zookeeper'],
  placement: 'first',
  section: sparkInventorySection({ master: 7077, masterWeb: 8080 }),
  softwareDirs: sparkInstallDirs,
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host, settings } = instance;
  const places = hostDirsOf(resolved.cluster, host);
  const software = sparkBundle(instance, resolved);
  const jobs = streamingJobsBundle(instance, resolved);
  const recovery = `${sparkScratchDir(places)}/recovery`;
  const config = { ...settings.config, ...recoveryConfig(resolved, recovery), 'spark.master.rest.enabled': 'false' };
  const { hostOption } = sparkGenerationOf(resolved.cluster);
  const port = portOf(instance, 'master');
  const cds = sparkCdsArchive(instance, resolved);
  const { service, files } = buildJvmService(instance, places, {
    mainClass: 'org.apache.spark.deploy.master.Master',
    flags: [JIT_C1_ONLY_FLAG, ...uiOverviewFlags(resolved), ...Object.entries(config).map(([key, value]) => `-D${key}=${value}`)],
    arguments: [hostOption, host.address, '--port', String(port), '--webui-port', String(portOf(instance, 'masterWeb'))],
    heap: settings.heap,
    configFiles: [uiAllowListFile(instance, resolved)],
    ...sparkLogConfig(SPARK_MASTER, places, resolved),
    classPath: cds?.classPath ?? [sparkJarsClasspath(instance, resolved)],
    cds,
    software: [software, jobs],
    environment: sparkEnvironment(instance, resolved, places, software.dir),
    logs: ['spark-master.log', 'spark-master.out'],
    stopMs: 30_000,
  });
  return {
    ports: [
      { name: 'master', address: host.address, port },
      { name: 'masterWeb', address: webUiBindAddress(instance, resolved), port: portOf(instance, 'masterWeb'), webUi: true, admin: true },
    ],
    // The driver of a submitted application may run on this host and read from the brokers.
    portRanges: [sparkAppPortRange(resolved.cluster)],
    connectsTo: ['zookeeper', SPARK_WORKER, 'kafka'],
    runsApplications: true,
    dirs: [...baseDirLayout(host, places), { path: sparkScratchDir(places), mode: 0o700 }, { path: recovery, mode: 0o700 }],
    dataDirs: [],
    // The jobs jar is needed for the Java agent and for drivers of submitted applications.
    bundles: [software, jobs],
    files,
    secret: sparkSecretFileOf(instance, resolved),
    service,
    stateFile: null,
    config: null,
    heaps: [settings.heap],
  };
}

/**
 * A single master recovers from local disk within seconds. Several masters elect a leader through ZooKeeper; failover waits up to 40 s for
 * the old session to expire. Each Spark shared secret has its own recovery state; otherwise, after the secret changes, the master would
 * wait a minute for old workers that can no longer authenticate. So has each release, because the state is serialized Java objects.
 */
function recoveryConfig(resolved: ResolvedInstances, directory: string): Readonly<Record<string, string>> {
  const mode = 'spark.deploy.recoveryMode';
  const secretId = resolved.secret.slice(0, 16);
  if (instancesOf(resolved, SPARK_MASTER).length === 1)
    return { [mode]: 'FILESYSTEM', 'spark.deploy.recoveryDirectory': perSparkRelease(`${directory}/${secretId}`, resolved.cluster) };
  const servers = instancesOf(resolved, 'zookeeper').map((server) => instanceEndpoint(server, 'client'));
  return {
    [mode]: 'ZOOKEEPER',
    'spark.deploy.zookeeper.url': servers.join(','),
    'spark.deploy.zookeeper.dir': `/fams-ops/${resolved.cluster.name}/spark/${secretId}`,
  };
}
