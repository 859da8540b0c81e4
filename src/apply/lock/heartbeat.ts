// Renews an acquired cluster lock with a heartbeat to each host, and reports when the majority is lost.
import { toAppError } from '../../errors/app-error.js';
import type { Clock } from '../../util/clock.js';
import type { LockHolder } from './holder.js';
import { acquireHostLock, releaseHostLock, renewHostLock, type HeldLock, type LockHost } from './host-lock.js';

export interface ClusterLock {
  readonly held: boolean;
  /** Locks that other runs hold on a minority of the hosts: left by an earlier run, or held by one that lost the race. */
  readonly others: readonly HeldLock[];
  /** Calls the listener once when this run no longer holds the lock on a majority of hosts; immediately if that is already so. */
  onLost(listener: (reason: string) => void): void;
  /** Never throws: a lock left on an unreachable host expires. */
  release(): Promise<void>;
}

interface AcquiredLock {
  readonly places: readonly LockHost[];
  readonly token: string;
  readonly holder: LockHolder;
  readonly majority: number;
  readonly heartbeatMs: number;
  readonly staleSeconds: number;
  readonly others: readonly HeldLock[];
  readonly clock: Clock;
}

export class HeartbeatLock implements ClusterLock {
  readonly others: readonly HeldLock[];
  private readonly acquired: AcquiredLock;
  private readonly ended = new AbortController();
  private readonly listeners: ((reason: string) => void)[] = [];
  /** Hosts on which the lock was lost, with the reason. */
  private readonly lostHosts = new Map<LockHost, string>();
  private readonly heartbeats: readonly Promise<void>[];
  private lostReason: string | undefined;

  constructor(acquired: AcquiredLock) {
    this.acquired = acquired;
    this.others = acquired.others;
    this.heartbeats = acquired.places.map((place) => this.runHeartbeat(place));
  }

  get held(): boolean {
    return this.lostReason === undefined && !this.ended.signal.aborted;
  }

  onLost(listener: (reason: string) => void): void {
    if (this.lostReason === undefined) this.listeners.push(listener);
    else listener(this.lostReason);
  }

  async release(): Promise<void> {
    this.ended.abort();
    const { places, token } = this.acquired;
    await Promise.all([...this.heartbeats, ...places.map((place) => releaseHostLock(place, token).catch(() => undefined))]);
  }

  private async runHeartbeat(place: LockHost): Promise<void> {
    const { token, heartbeatMs, staleSeconds, clock } = this.acquired;
    // If heartbeats fail, treat this host's lock as lost before it expires and another run can take it over.
    const giveUpMs = staleSeconds * 1000 * 0.8;
    let last = clock.now();
    let { session } = place;
    for (;;) {
      await clock.sleep(heartbeatMs, this.ended.signal);
      if (this.ended.signal.aborted) return;
      if (place.isRebooting?.() === true) {
        // The command that may reboot the host can run for longer than the lock lasts without a heartbeat.
        if (place.session === session) await renewHostLock(place, token).catch(() => false);
        last = clock.now();
        continue;
      }
      const renewal = place.session === session ? renewHostLock(place, token) : this.acquireAgain(place);
      session = place.session;
      const failure = await renewal.then(
        (ours) => (ours ? null : { reason: `it was broken or taken over on ${place.session.host}`, final: true }),
        (error: unknown) => ({ reason: toAppError(error).message, final: place.session.lost !== undefined }),
      );
      if (failure === null) {
        last = clock.now();
      } else if (place.isRebooting?.() !== true && (failure.final || clock.now() - last > giveUpMs)) {
        this.markLost(place, failure.reason);
        return;
      }
    }
  }

  /** A lock from before a reboot counts as stale, so renewing it is not enough. */
  private async acquireAgain(place: LockHost): Promise<boolean> {
    await releaseHostLock(place, this.acquired.token);
    return (await acquireHostLock(place, this.acquired, this.ended.signal)) === null;
  }

  private markLost(place: LockHost, reason: string): void {
    if (this.ended.signal.aborted) return;
    this.lostHosts.set(place, reason);
    const { places, majority } = this.acquired;
    if (this.lostReason !== undefined || places.length - this.lostHosts.size >= majority) return;
    this.lostReason = [...this.lostHosts.values()].join('; ');
    for (const listener of this.listeners) listener(this.lostReason);
  }
}
