// Runs a command as a process that can be killed at any file write or request, with its own wall clock.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { InterceptedDirectory } from './file-system.js';
import type { Transport } from './memory-admin.js';

export interface Interruptions {
  /** From this write or request on, every call fails. */
  readonly killAt?: number | undefined;
  /** This request takes effect, but its response is lost. */
  readonly timeoutAt?: number | undefined;
  /** Called with the number of each request, before it is served. */
  readonly beforeRequest?: (count: number) => void;
}

export class SimulatedProcess {
  private readonly controller = new AbortController();
  readonly signal = this.controller.signal;
  hasTimedOut = false;
  private readonly interruptions: Interruptions;
  private calls = 0;
  private requests = 0;
  private hasExited = false;

  constructor(interruptions: Interruptions) {
    this.interruptions = interruptions;
  }

  readonly send: Transport = (handle) =>
    Promise.resolve().then(() => {
      this.enter(true);
      this.requests += 1;
      this.interruptions.beforeRequest?.(this.requests);
      const response = handle();
      if (this.requests !== this.interruptions.timeoutAt) return response;
      this.hasTimedOut = true;
      throw new Error('the request timed out');
    });

  async run<T>(directory: InterceptedDirectory, wallClock: () => number, command: () => Promise<T>): Promise<T> {
    const realClock = Date.now;
    directory.guard = (isWrite) => this.enter(isWrite);
    Date.now = wallClock;
    try {
      return await command();
    } finally {
      this.hasExited = true;
      Date.now = realClock;
      directory.closeFiles();
      // The next run would see that the holder is dead, but here it has the same pid.
      if (this.signal.aborted && existsSync(directory.path))
        for (const name of readdirSync(directory.path)) if (name.startsWith('.lock-')) rmSync(join(directory.path, name));
    }
  }

  private enter(isKillPoint: boolean): void {
    if (isKillPoint && !this.hasExited && (this.calls += 1) === this.interruptions.killAt) this.controller.abort(new Error('killed'));
    if (this.signal.aborted || this.hasExited) throw new Error('killed');
  }
}
