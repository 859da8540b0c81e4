import { check, facts, ok, warn, remedy, conditional, on, forHost, changes } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { HostFacts } from '../../model/facts.js';
import type { HostOsLimits } from './read-limits.js';
import { hostOsLimitsSource } from './sources.js';

const MAX_SWAPPINESS = 10;

export const hostSwap = check({
  id: 'host.swap',
  title: 'JVMs are unlikely to be swapped out',
  phase: 'before',
  needs: { facts, limits: hostOsLimitsSource },
  explain: 'A JVM with a swapped-out heap pauses for seconds during garbage collection, long enough for its peers to consider it dead.',
  judge: ({ facts, limits }) =>
    [...facts.values()].flatMap(({ host, memory }) => {
      const hostLimits = limits.get(host);
      return hostLimits === undefined ? [] : [judgeSwap(host, memory, hostLimits)];
    }),
});

function judgeSwap(host: HostName, { swapTotalKb }: HostFacts['memory'], { swappiness }: HostOsLimits): Finding {
  if (swapTotalKb === 0) return ok(host, 0, 'swap is disabled');
  if (swappiness !== null && swappiness <= MAX_SWAPPINESS) return ok(host, swappiness, `vm.swappiness is ${swappiness}`);
  const current = swappiness === null ? 'cannot be read' : `is ${swappiness}`;
  const fix = remedy`Run ${conditional(forHost(host, changes('sysctl vm.swappiness=1')))} or ${on(host, conditional(changes('swapoff -a')))}.`;
  return warn(host, swappiness, `swap is enabled, and vm.swappiness ${current}`, fix);
}
