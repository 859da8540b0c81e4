// The metrics ports are the same on all hosts, so they must be free on each address that runs an exporter.
import { metricsPortOf, type MetricsPort } from '../../model/queries/metrics.js';
import type { Host } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import { sparkAppPortRange } from '../../registry/streaming.js';
import type { InventoryRuleContext } from './context.js';

interface ServicePlacement {
  readonly i: number;
  readonly host: Host;
  readonly spec: ComponentSpec;
}

type Exporter = ServicePlacement & MetricsPort;

export function checkMetricsPorts(context: InventoryRuleContext): void {
  const { cluster, specs, uniqueHosts, problems, source } = context;
  const services = cluster.hosts.flatMap((host, i) =>
    uniqueHosts.has(i) ? specs.filter(({ name }) => host.roles.includes(name)).map((spec) => ({ i, host, spec })) : [],
  );
  const reported = new Set<string>();
  for (const service of services) {
    const metrics = metricsPortOf(cluster, service.spec);
    if (metrics === null || reported.has(metrics.key)) continue;
    const sameAddress = services.filter(({ host }) => host.address.toLowerCase() === service.host.address.toLowerCase());
    const twin = sameAddress.find(({ i, spec }) => spec === service.spec && i !== service.i);
    if (twin !== undefined) {
      const message = `needs one address per host, but ${problems.label('hosts', service.i)} and ${problems.label('hosts', twin.i)} share one`;
      const hint = 'Give each host its own address, such as 127.0.0.1 and 127.0.0.2 with connection: local, or remove this key.';
      problems.error(['metrics'], message, hint);
      return;
    }
    const [use] = sameAddress.flatMap((other) => conflictingUses({ ...service, ...metrics }, other, context));
    if (use === undefined) continue;
    reported.add(metrics.key);
    const path = source.has(['metrics', metrics.key]) ? ['metrics', metrics.key] : ['metrics'];
    problems.error(path, `port ${metrics.port} is already used ${use}`, `Set metrics.${metrics.key} to another port.`);
  }
}

function conflictingUses(
  exporter: Exporter,
  { i, host, spec }: ServicePlacement,
  { cluster, source, problems }: InventoryRuleContext,
): readonly string[] {
  const { port, key } = exporter;
  const names = Object.entries(host.settings[spec.name]?.ports ?? {}).flatMap(([name, other]) => (other === port ? [name] : []));
  // Equal metrics ports are reported once, at a key that the inventory sets.
  const other = metricsPortOf(cluster, spec);
  if (other?.port === port && source.has(['metrics', key]) && (key > other.key || !source.has(['metrics', other.key])))
    names.push('metrics');
  const uses = names.map((name) => `as the ${name} port of ${spec.name} on ${problems.label('hosts', i)}`);
  if (spec.tier !== 'streaming') return uses;
  const [first, last] = sparkAppPortRange(cluster);
  return port >= first && port <= last ? [...uses, `by Spark applications (ports ${first} to ${last})`] : uses;
}
