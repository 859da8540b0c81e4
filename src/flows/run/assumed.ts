// Resolves the cluster from the inventory alone, before any host is contacted.
import { SPARK_JOBS_BUNDLE } from '../../bundle/jobs-jar.js';
import { JMX_EXPORTER_RELEASE, jmxExporterProduct } from '../../bundle/products/jmx-exporter.js';
import { kafkaProduct } from '../../bundle/products/kafka.js';
import { sparkProduct } from '../../bundle/products/spark.js';
import { JMX_EXPORTER } from '../../cluster/metrics.js';
import type { Cluster } from '../../model/cluster.js';
import type { SoftwareArchiveIdentity } from '../../model/component.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { resolveClusterOffline } from '../../plan/resolve/resolve.js';

export type SoftwareBundleIds = Readonly<Record<string, SoftwareArchiveIdentity>>;

/** Software names and versions from the inventory, which determine the install paths. Digests are left empty. */
export function declaredSoftwareVersions({ software, metrics }: Cluster): SoftwareBundleIds {
  const exporter = {
    name: JMX_EXPORTER,
    version: JMX_EXPORTER_RELEASE.version,
    directory: jmxExporterProduct.directoryOf(JMX_EXPORTER_RELEASE),
  };
  return {
    kafka: { name: kafkaProduct.name, version: software.kafka.version, directory: kafkaProduct.directoryOf(software.kafka), digest: '' },
    spark: { name: sparkProduct.name, version: software.spark.version, directory: sparkProduct.directoryOf(software.spark), digest: '' },
    jobs: { ...SPARK_JOBS_BUNDLE, digest: '' },
    ...(metrics !== undefined && { [JMX_EXPORTER]: { ...exporter, digest: '' } }),
  };
}

const cache = new WeakMap<Cluster, ResolvedCluster>();

/** The result is cached per cluster, because it is needed again for each host whose facts are gathered. */
export function resolveClusterFromInventory(cluster: Cluster): ResolvedCluster {
  const resolved = cache.get(cluster) ?? resolveClusterOffline(cluster, declaredSoftwareVersions(cluster));
  cache.set(cluster, resolved);
  return resolved;
}
