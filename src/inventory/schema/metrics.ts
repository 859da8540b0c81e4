// Schema of `metrics`.
import { z } from 'zod';
import type { MetricsPorts } from '../../model/cluster.js';
import { portSchema } from './shared.js';

export const DEFAULT_METRICS_PORTS: MetricsPorts = { broker: 9404, quorum: 9405 };

export const metricsSchema = z
  .union([
    z.boolean(),
    z.strictObject({
      brokerPort: portSchema.meta({ description: 'Metrics port of the brokers.', default: DEFAULT_METRICS_PORTS.broker }).optional(),
      quorumPort: portSchema
        .meta({ description: 'Metrics port of the KRaft controllers or ZooKeeper servers.', default: DEFAULT_METRICS_PORTS.quorum })
        .optional(),
    }),
  ])
  .meta({ description: 'Expose JVM and Kafka metrics to Prometheus: true, or a mapping with other ports.', default: false });
