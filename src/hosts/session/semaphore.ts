import { whenAborted } from '../../util/signals.js';

interface WaitOptions {
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
}

export class Semaphore {
  private readonly waiting: (() => void)[] = [];
  private free: number;

  constructor(limit: number) {
    this.free = limit;
  }

  /** Resolves to a release function, or to undefined on timeout or abort. */
  acquire({ deadlineMs, signal }: WaitOptions): Promise<(() => void) | undefined> {
    if (this.free > 0) {
      this.free -= 1;
      return Promise.resolve(this.releaser());
    }
    return new Promise((resolve) => {
      const settle = (release: (() => void) | undefined): void => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', giveUp);
        resolve(release);
      };
      const granted = (): void => settle(this.releaser());
      const giveUp = (): void => {
        const at = this.waiting.indexOf(granted);
        if (at >= 0) this.waiting.splice(at, 1);
        settle(undefined);
      };
      const timer = setTimeout(giveUp, deadlineMs);
      whenAborted(signal, giveUp);
      this.waiting.push(granted);
      if (signal?.aborted) giveUp();
    });
  }

  private releaser(): () => void {
    let released = false;
    return () => {
      if (released) return;
      released = true;
      const next = this.waiting.shift();
      if (next === undefined) this.free += 1;
      else next();
    };
  }
}
