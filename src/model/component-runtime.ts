import type { Check } from './check.js';
import type { ComponentName, HostName } from './cluster.js';
import type { Instance } from './component.js';
import type { ReadinessGate, LiveCluster } from './live.js';
import type { ResolvedCluster } from './resolved.js';
import type { Reassignment } from './plan/replicas.js';
import type { Risk } from './plan/action.js';

export interface ComponentRuntime {
  readonly name: ComponentName;
  /** Returns the readiness condition for the instances on `hosts`. It ignores instances on other hosts that are known to be down. */
  ready(resolved: ResolvedCluster, hosts: readonly string[], truncating?: HostName): ReadinessGate;
  /** Why clients cannot use the instance that has just started on this host and is ready; null if they can. */
  readonly clientProblem?: (host: HostName, resolved: ResolvedCluster, live: LiveCluster) => Promise<string | null>;
  /**
   * Reads, before a restart, what the instance must still know after it.
   * @returns a function that says what the restarted instance has lost, or null for nothing; null if there is nothing to compare
   */
  readonly watchRestart?: (host: HostName, resolved: ResolvedCluster, live: LiveCluster) => Promise<(() => Promise<string | null>) | null>;
  /**
   * The risks of stopping this instance now; none if all other instances have fully recovered. `detail` describes the observed state.
   * @param leaving hosts whose instances are removed from the cluster at the same time
   * @param reassigned reassignments that the plan completes before the stop
   */
  stopRisks(
    instance: Instance,
    resolved: ResolvedCluster,
    live: LiveCluster,
    leaving?: readonly HostName[],
    reassigned?: readonly Reassignment[],
    /** Names of partitions to leave out. */
    ignored?: readonly string[],
  ): Promise<{
    readonly risks: readonly Risk[];
    readonly detail: string;
    /** Number of down brokers and lagging replicas. */ readonly left?: number;
  }>;
  /** The host whose instance should be stopped last (the quorum leader or active controller), or null. */
  lastToStop(resolved: ResolvedCluster, live: LiveCluster): Promise<string | null>;
  readonly checks: readonly Check[];
}
