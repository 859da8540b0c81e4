// Registry of the software that components run. See "Add a component" in docs/development/extending.md.
import { moduleSource, sparkJobsSource } from '../bundle/jobs-jar.js';
import { obtainBundle, productSource, type SoftwareSource } from '../bundle/obtain.js';
import { identifyJmxExporterBundle, JMX_EXPORTER_RELEASE, jmxExporterProduct } from '../bundle/products/jmx-exporter.js';
import { kafkaProduct } from '../bundle/products/kafka.js';
import { sparkProduct } from '../bundle/products/spark.js';
import { BROKER_TOOLS } from '../model/broker-tools.js';
import type { Cluster } from '../model/cluster.js';
import { sparkGenerationOf } from '../features/streaming/index.js';
import { connectSoftware, connectLockFilesOf } from '../features/connect/live/software/sources.js';
import { javaProduct } from '../bundle/products/java.js';
import { javaBundleNameOf } from '../model/queries/java.js';
import { applicationSoftware } from '../features/applications/live/software/sources.js';
import { OAUTH_EXTENSION } from '../kafka/index.js';

/** Only the software that a layout names is obtained. */
export const softwareSourcesOf = (cluster: Cluster): readonly SoftwareSource[] => [
  productSource(kafkaProduct, cluster.software.kafka),
  moduleSource('broker', BROKER_TOOLS),
  productSource(sparkProduct, cluster.software.spark),
  sparkJobsSource(sparkGenerationOf(cluster).jobs),
  ...connectSoftware(cluster),
  ...applicationSoftware(cluster),
  ...javaSoftware(cluster),
  ...(cluster.oauth === undefined ? [] : [moduleSource('oauth', { name: OAUTH_EXTENSION, version: '1', directory: OAUTH_EXTENSION })]),
  ...(cluster.metrics === undefined
    ? []
    : [{ ...productSource(jmxExporterProduct, JMX_EXPORTER_RELEASE), identify: identifyJmxExporterBundle }]),
];

/** One bundle for each archive that a host's `java.bundle` names. Its version is unknown until the archive is read. */
export function javaSoftware({ hosts }: Cluster): readonly SoftwareSource[] {
  const archives = new Map(hosts.flatMap(({ java: { bundle } }) => (bundle === undefined ? [] : [[javaBundleNameOf(bundle), bundle]])));
  return [...archives].map(([name, archive]) => ({
    release: { name, version: '', directory: name },
    obtain: async (options) => ({ ...(await obtainBundle(javaProduct, { ...archive, version: '' }, options)), name }),
  }));
}

/** By bundle name, for the SBOM. */
export const featureLockFilesOf = connectLockFilesOf;
