// Runs the read-only script that reports the process limits of a host and starts its Java.
import { heapSizeToKb } from '../../service-files/heap.js';
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import { requireScriptSuccess } from '../../hosts/session/script-outcome.js';
import type { HostFacts } from '../../model/facts.js';
import type { LiveCluster } from '../../model/live.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { HostOsLimits } from './host-limits.js';
import { instancesPlacedOnHost } from './hosts.js';
import { parseHostOsLimits } from './parse-limits.js';

export const OS_LIMITS_READ_TIMEOUT_MS = 40_000;

/** Throws if the host does not respond or its output is malformed. */
export async function readHostOsLimits(facts: HostFacts, resolved: ResolvedCluster, live: LiveCluster): Promise<HostOsLimits> {
  const heaps = instancesPlacedOnHost(resolved, facts.host).flatMap(({ layout }) => layout.heaps);
  const largest = heaps.reduce((max, heap) => (heapSizeToKb(heap) > heapSizeToKb(max) ? heap : max), heaps[0] ?? '16m');
  const directories = [
    ...new Set(instancesPlacedOnHost(resolved, facts.host).flatMap(({ layout }) => layout.dataDirs.map(({ path }) => path))),
  ];
  const args = [facts.java?.home ?? '', largest, ...directories];
  const session = live.session(facts.host);
  const outcome = await session.run(loadRemoteScript('reach-limits'), args, { deadlineMs: OS_LIMITS_READ_TIMEOUT_MS, signal: live.signal });
  const { stdout } = requireScriptSuccess(session, outcome, 'report its process limits');
  const limits = parseHostOsLimits(stdout, directories);
  if (limits === null) throw new Error(`unexpected output: ${stdout.slice(0, 200)}`);
  return limits;
}
