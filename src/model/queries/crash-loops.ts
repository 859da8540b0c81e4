// The one rule for a crash loop, which `verify` and the monitor apply with their own limits.
import type { HostFacts, ServiceFacts } from '../facts.js';

/** A service whose runs are this short does not work. */
export const FAST_LOOP_SECONDS = 600;
export const SLOW_LOOP_SECONDS = 4 * 3600;
export const RECOVERY_MARGIN_SECONDS = 60;

interface LoopLimits {
  readonly restarts: number;
  /** The least uptime that ends a loop. */
  readonly steadySeconds: number;
  /** After a longer run, `steadySeconds` are enough. */
  readonly longestRunSeconds: number;
}

/** By the host's own clock. An unknown start counts as a recent one. */
export const uptimeSecondsOf = ({ startedAt }: ServiceFacts, { clockMs }: HostFacts): number =>
  startedAt === null ? 0 : (clockMs - Date.parse(startedAt)) / 1000;

/** A service that crashes every few minutes is up most of the time. It has recovered once it has run twice as long as the last time. */
export function isCrashLooping(service: ServiceFacts, host: HostFacts, limits: LoopLimits): boolean {
  const lastRun = service.exit?.seconds ?? Infinity;
  const recovery = lastRun <= limits.longestRunSeconds ? 2 * lastRun + RECOVERY_MARGIN_SECONDS : 0;
  return service.restarts >= limits.restarts && uptimeSecondsOf(service, host) < Math.max(limits.steadySeconds, recovery);
}
