import { check, facts, crit, ok, warn } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import { groupBy, sumOf } from '../../util/collections.js';
import type { HostFacts } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { heapSizeToKb } from '../../service-files/jvm.js';
import { machineIdOf, instancesPlacedOnHost } from './hosts.js';
import { formatMebibytes } from '../../util/units.js';

const WARN_PERCENT = 75;

export const hostMemoryFits = check({
  id: 'host.memory-fits',
  title: 'JVM heaps fit in memory',
  phase: 'before',
  needs: { facts },
  explain:
    'Adds up the heaps of all JVMs on a machine; hosts with connection: local share one machine. Critical if the total exceeds ' +
    'physical memory. Warns above 75%, because Kafka serves reads from the page cache, which needs the remaining memory.',
  judge: ({ facts }, resolved) => [...groupBy([...facts.values()], machineIdOf).values()].flatMap((hosts) => judgeMachine(hosts, resolved)),
});

function judgeMachine(hosts: readonly HostFacts[], resolved: ResolvedCluster): readonly Finding[] {
  const [first] = hosts;
  if (first === undefined) return [];
  const names = hosts.map((host) => host.host);
  const heaps = sumOf(
    names.flatMap((name) => instancesPlacedOnHost(resolved, name)).flatMap(({ layout }) => layout.heaps),
    (heap) => heapSizeToKb(heap),
  );
  const { totalKb } = first.memory;
  const percent = Math.round((heaps / Math.max(1, totalKb)) * 100);
  const subject = hosts.length > 1 ? `the JVM heaps of ${names.join(', ')}` : 'the JVM heaps';
  const message = `${subject} total ${formatMebibytes(heaps)}, and the machine has ${formatMebibytes(totalKb)} of memory`;
  if (heaps > totalKb) return [crit(first.host, percent, message, 'Configure smaller heaps, or give the host fewer roles.')];
  if (percent > WARN_PERCENT) {
    const fix = 'Configure smaller heaps, or use a host with more memory.';
    return [warn(first.host, percent, `${message}, which leaves little for the page cache`, fix)];
  }
  return [ok(first.host, percent, message)];
}
