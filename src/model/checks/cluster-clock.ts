// The current time by the clocks of the hosts. Commits and transactions carry broker timestamps, and the operator's clock may be off.
import { readableFacts } from './check.js';
import type { FactsByHost } from '../facts.js';
import type { EvidenceReadContext } from '../check.js';

/** The median of the hosts' clocks in epoch ms, because a single host's clock may be wrong. */
export function medianHostTime(hosts: FactsByHost): number {
  const ahead = [...hosts.values()].map(({ clockMs, operatorClockMs }) => clockMs - operatorClockMs).toSorted((a, b) => a - b);
  return Date.now() + (ahead[Math.floor(ahead.length / 2)] ?? 0);
}

export const readClusterTime = async (context: EvidenceReadContext): Promise<number> => medianHostTime(await readableFacts(context));
