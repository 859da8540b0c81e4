import type { Cluster } from '../model/cluster.js';
import type { ComponentSpec } from '../model/component.js';

/** The name of the Prometheus JMX exporter's software bundle, and of its install directory. */
export const JMX_EXPORTER = 'jmx-exporter';

/** Relative to the bundle's top-level directory. */
export const jmxExporterJarPath = (version: string): string => `lib/jmx_prometheus_javaagent-${version}.jar`;

export interface MetricsPort {
  /** The key under `metrics` in the inventory. */
  readonly key: 'brokerPort' | 'quorumPort';
  readonly port: number;
}

/** Null if metrics are disabled or the component has no exporter. */
export function metricsPortOf(
  { metrics }: Cluster,
  { tier, formsQuorum }: Pick<ComponentSpec, 'tier' | 'formsQuorum'>,
): MetricsPort | null {
  if (metrics === undefined || tier !== 'storage') return null;
  return formsQuorum ? { key: 'quorumPort', port: metrics.quorum } : { key: 'brokerPort', port: metrics.broker };
}
