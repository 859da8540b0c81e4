/** A timeout that is suspended while the user answers a prompt. */
export class PausableTimeout {
  private readonly ms: number;
  private readonly onTimeout: () => void;
  private timer: NodeJS.Timeout | undefined;
  private pauseCount = 0;
  private cancelled = false;

  constructor(ms: number, onTimeout: () => void) {
    this.ms = ms;
    this.onTimeout = onTimeout;
    this.start();
  }

  /** Suspends the timeout while `work` runs, then restarts it from zero. */
  readonly withoutTimeout = async <T>(work: () => Promise<T>): Promise<T> => {
    this.pauseCount += 1;
    clearTimeout(this.timer);
    try {
      return await work();
    } finally {
      this.pauseCount -= 1;
      this.start();
    }
  };

  cancel(): void {
    this.cancelled = true;
    clearTimeout(this.timer);
  }

  private start(): void {
    if (this.pauseCount === 0 && !this.cancelled) this.timer = setTimeout(this.onTimeout, this.ms);
  }
}
