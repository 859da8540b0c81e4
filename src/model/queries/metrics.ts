import type { Cluster } from '../cluster.js';
import type { ComponentSpec } from '../component.js';

/** The name of the Prometheus JMX exporter's software bundle, and of its install directory. */
export const JMX_EXPORTER = 'jmx-exporter';

/** Relative to the bundle's top-level directory. */
export const jmxExporterJarPath = (version: string): string => `lib/jmx_prometheus_javaagent-${version}.jar`;

export const BROKER_METRICS = { key: 'brokerPort', port: 9404, of: 'the brokers' };
export const QUORUM_METRICS = { key: 'quorumPort', port: 9405, of: 'the KRaft controllers or ZooKeeper servers' };

export interface MetricsPort {
  /** The key under `metrics` in the inventory. */
  readonly key: string;
  readonly port: number;
}

/** Null if metrics are disabled or the component has no exporter. */
export const metricsPortOf = ({ metrics: ports }: Cluster, { metrics }: Pick<ComponentSpec, 'metrics'>): MetricsPort | null =>
  ports === undefined || metrics === undefined ? null : { key: metrics.key, port: ports[metrics.key] ?? metrics.port };
