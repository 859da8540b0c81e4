// Runs `verify --watch` and reads its results one by one.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { WatchResult } from '../../../src/flows/watch.js';
import type { Fams } from './fams.js';

export class VerifyWatch {
  private readonly child: ReturnType<Fams['spawn']>;
  private readonly lines: NodeJS.AsyncIterator<string>;
  private readonly ended: Promise<number | null>;
  /** Number of the latest printed result, whether or not it was read. */
  newest = 0;

  /** Polls every second. */
  constructor(fams: Fams, ...args: readonly string[]) {
    this.child = fams.spawn('verify', '--watch', '1', ...args);
    this.ended = new Promise((resolve) => this.child.once('close', resolve));
    const lines = createInterface({ input: this.child.stdout });
    lines.on('line', () => (this.newest += 1));
    this.lines = lines[Symbol.asyncIterator]();
  }

  async next(): Promise<WatchResult> {
    const line = await this.lines.next();
    if (line.done === true) throw new Error('the watch ended');
    return (JSON.parse(line.value) as { result: WatchResult }).result;
  }

  async until(holds: (look: WatchResult) => boolean): Promise<WatchResult> {
    for (;;) {
      const look = await this.next();
      if (holds(look)) return look;
    }
  }

  residentMb(): number {
    return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${String(this.child.pid)}/status`, 'utf8'))?.[1]) / 1024;
  }

  /** Sends Ctrl-C and returns the exit code. */
  stop(): Promise<number | null> {
    this.child.kill('SIGINT');
    return this.ended;
  }
}
