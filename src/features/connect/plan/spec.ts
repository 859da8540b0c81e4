// The Kafka Connect worker, in distributed mode.
import { KAFKA_COMPONENT, instanceEndpoint, instancesOf, portOf } from '../../../model/queries/instances.js';
import { kafkaGenerationOf, mtlsClientConfig, type KafkaRelease } from '../../../kafka/index.js';
import type { ComponentSpec, Instance, Layout, PlannedFile, ResolvedInstances } from '../../../model/component.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { jmxExporterLayout } from '../../../service-files/jmx-exporter.js';
import { buildJvmService } from '../../../service-files/jvm-service.js';
import { baseDirLayout, hostDirsOf, planBundleInstall } from '../../../service-files/paths.js';
import { WORKER_KEYS } from '../model/keys.js';
import {
  certificateNameOf,
  CONNECT,
  CONNECT_EXTENSION,
  CONNECT_TOPICS,
  pluginBundleName,
  secretsDirOf,
  WORKER_GROUP,
} from '../model/names.js';
import { patternOfAllFamilies } from '../model/plugins/registry.js';
import { connectorPrincipals, workerAcls } from '../model/principals.js';

/** A worker reads these topics from their start, and a segment is compacted only once it is closed. */
const COMPACTED = { 'cleanup.policy': 'compact', 'segment.bytes': String(32 << 20) };

const spec: ComponentSpec = {
  name: CONNECT,
  title: 'Kafka Connect worker',
  unsupportedHint: 'Remove this section and the connect role. Kafka Connect requires Kafka 4.',
  tier: 'storage',
  needs: [KAFKA_COMPONENT],
  placement: 'explicit',
  section: { key: CONNECT, heap: '512m', ports: { rest: 8083 }, dirs: {}, configDirs: [], config: {} },
  id: null,
  roster: null,
  formsQuorum: false,
  keys: WORKER_KEYS,
  softwareDirs: () => [],
  minJava: 17,
  deployedConfig: null,
  metrics: { key: 'connectPort', port: 9406, of: 'the Kafka Connect workers' },
  acls: workerAcls,
  principals: connectorPrincipals,
  topics: () =>
    Object.values(CONNECT_TOPICS).map((name) => ({ name, partitions: name === CONNECT_TOPICS.offsets ? 3 : 1, config: COMPACTED })),
  layout,
};

export const connectSpecsFor = ({ version }: KafkaRelease): readonly ComponentSpec[] =>
  kafkaGenerationOf(version).supports.acls ? [spec] : [];

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { cluster } = resolved;
  const { host, settings } = instance;
  const dirs = hostDirsOf(cluster, host);
  const install = (name: string, dir = name) => planBundleInstall(name, instance, resolved, `${dirs.bundles}/${dir}`);
  const runtime = install(CONNECT, resolved.bundles[CONNECT]?.directory);
  const extension = install(CONNECT_EXTENSION);
  const plugins = (cluster.connect?.plugins ?? []).map(({ name }) => install(pluginBundleName(name)));
  const exporter = jmxExporterLayout(spec, 'connect/metrics.yaml', instance, resolved);
  const bundles = [runtime, extension, ...plugins, ...exporter.software];
  const { certificate, truststore } = mtlsClientConfig(CONNECT, instance, resolved);
  const restCertificate = `${dirs.conf}/connect-rest.pem`;
  const config = workerConfig(instance, resolved, plugins);
  const classPath = [`${runtime.dir}/libs/*`, `${extension.dir}/*`];
  const { service, files } = buildJvmService(instance, dirs, {
    mainClass: 'fams.connect.Worker',
    flags: [...exporter.flags, '-Dlog4j2.logEventFactory=fams.connect.LogEvents'],
    arguments: [config.path, restCertificate, dirs.run],
    heap: settings.heap,
    configFiles: [config, ...exporter.configFiles],
    log4j: { path: `${dirs.conf}/connect-log4j2.properties`, text: readTemplate('connect/log4j2.properties'), mode: 0o644 },
    log4j2: true,
    classPath,
    cds: { name: CONNECT, classPath },
    software: bundles,
    logs: ['connect.log', 'connect.out'],
    stopMs: 120_000,
  });
  return {
    ports: [{ name: 'rest', address: host.address, port: portOf(instance, 'rest'), admin: true, internal: true }, ...exporter.ports],
    connectsTo: [KAFKA_COMPONENT, CONNECT],
    dirs: [...baseDirLayout(host, dirs), { path: secretsDirOf(cluster, host), mode: 0o700 }],
    dataDirs: [],
    bundles,
    files: [...files, truststore],
    certificates: [
      { ...certificate, address: host.address, derived: { ca: 'Connect REST', path: restCertificate } },
      ...(cluster.connect?.connectors ?? []).map(({ name }) => mtlsClientConfig(certificateNameOf(name), instance, resolved).certificate),
    ],
    service,
    stateFile: null,
    config: null,
    heaps: [settings.heap],
  };
}

function workerConfig(instance: Instance, resolved: ResolvedInstances, plugins: Layout['bundles']): PlannedFile {
  const { cluster } = resolved;
  const { host, settings } = instance;
  const dirs = hostDirsOf(cluster, host);
  const { certificate, truststore } = mtlsClientConfig(CONNECT, instance, resolved);
  return {
    path: `${dirs.conf}/connect.properties`,
    mode: 0o644,
    text: renderProperties({
      // A worker refuses to start with an empty plugin.path.
      template: readTemplate('connect/connect.properties').replace(/^plugin\.path=/m, plugins.length === 0 ? '# $&' : '$&'),
      config: settings.config,
      values: {
        ...CONNECT_TOPICS,
        since: certificate.since,
        until: certificate.until,
        authority: resolved.trust?.authority.name ?? '',
        brokers: instancesOf(resolved, KAFKA_COMPONENT)
          .map((broker) => instanceEndpoint(broker, 'internal'))
          .join(','),
        group: WORKER_GROUP,
        keystore: certificate.path,
        truststore: truststore.path,
        listener: instanceEndpoint(instance, 'rest'),
        plugins: plugins.map(({ dir }) => dir).join(','),
        secrets: secretsDirOf(cluster, host),
        conf: dirs.conf,
        run: dirs.run,
        unfinishedOffset: patternOfAllFamilies('unfinishedOffset'),
        skipWarning: patternOfAllFamilies('skipWarning'),
      },
    }),
  };
}
