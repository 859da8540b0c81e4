// Connections to a running cluster, and gates that poll it until a condition holds.
import type { Duplex } from 'node:stream';
import type { HostName } from './cluster.js';
import type { HostSession } from './session.js';

export interface GatePollResult {
  readonly done: boolean;
  readonly detail: string;
  /** Set if the condition is not met and further waiting is pointless. */
  readonly giveUp?: boolean;
  /** Number of items that the readiness check still waits for. Its timeout restarts whenever this number decreases. */
  readonly left?: number;
}

export interface ReadinessGate {
  /** The awaited condition, as a noun phrase for messages: `a majority of the controllers`. */
  readonly waitsFor: string;
  readonly deadlineMs: number;
  /** @param elapsedMs time since the wait began */
  poll(live: LiveCluster, elapsedMs: number): Promise<GatePollResult>;
}

/** Access to the running cluster through the host sessions of a run. */
export interface LiveCluster {
  readonly signal: AbortSignal;
  /** False if connecting to the host failed. It then counts as down for the rest of the run. */
  isReachable(host: HostName): boolean;
  /** Throws AppError HOST_UNREACHABLE for a host without a session. */
  session(host: HostName): HostSession;
  /** Opens a TCP connection to `port` at the address of `host`. */
  readonly dial: (host: HostName, port: number, deadlineMs: number) => Promise<Duplex>;
  /** Replaces the host's session with a new one. Throws if the host cannot be reached. */
  readonly reconnect?: (host: HostName) => Promise<void>;
  /** Runs `work`, during which an outage of this host does not count as losing its part of the cluster lock. */
  readonly duringReboot?: <T>(host: HostName, work: () => Promise<T>) => Promise<T>;
}
