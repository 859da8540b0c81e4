// Schema of `metrics`.
import { z } from 'zod';
import type { ComponentSpec } from '../../model/component.js';
import { portSchema } from './shared.js';

export function metricsSchema(specs: readonly ComponentSpec[]) {
  const ports = specs
    .flatMap(({ metrics }) => metrics ?? [])
    .toSorted((a, b) => a.port - b.port)
    .map(({ key, port, of }) => [key, portSchema.meta({ description: `Metrics port of ${of}.`, default: port }).optional()] as const);
  return z
    .union([z.boolean(), z.strictObject(Object.fromEntries(ports))])
    .meta({ description: 'Expose JVM and Kafka metrics to Prometheus: true, or a mapping with other ports.', default: false });
}
