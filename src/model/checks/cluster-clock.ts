// The current time by the clocks of the hosts. Commits and transactions carry broker timestamps, and the operator's clock may be off.
import { facts } from './check.js';
import type { FactsByHost } from '../facts.js';
import type { EvidenceReadContext } from '../check.js';

/** The median of the hosts' clocks in epoch ms, because a single host's clock may be wrong. */
export function medianHostTime(hosts: FactsByHost): number {
  const ahead = [...hosts.values()].map(({ clockMs, operatorClockMs }) => clockMs - operatorClockMs).toSorted((a, b) => a - b);
  return Date.now() + (ahead[Math.floor(ahead.length / 2)] ?? 0);
}

export async function readClusterTime(context: EvidenceReadContext): Promise<number> {
  const reads = await Promise.all([...context.each(facts)].map(async ([host, read]) => ({ host, read: await read })));
  return medianHostTime(new Map(reads.flatMap(({ host, read }) => (read.ok ? [[host, read.value] as const] : []))));
}
