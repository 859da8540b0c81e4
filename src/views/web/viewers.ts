// Connected dashboard clients. Each has its own event stream; a slow client is disconnected, so that it never blocks the others.
import type { ServerResponse } from 'node:http';
import { whenAborted } from '../../util/signals.js';
import type { DashboardEvents, DashboardState } from './events.js';

export interface DashboardClientLimits {
  readonly viewers: number;
  /** Maximum unsent bytes per client, excluding the largest pending event. */
  readonly backlogBytes: number;
  readonly heartbeatMs: number;
}

const VIEWER_LIMITS: DashboardClientLimits = { viewers: 32, backlogBytes: 1 << 20, heartbeatMs: 5000 };

/** Delay before a browser reconnects. */
const RETRY_MS = 2000;

export class DashboardClients {
  private readonly limits: DashboardClientLimits;
  private readonly hello: () => DashboardState;
  /** Maps each client's event stream to the size of the largest event written since its send buffer was last empty. */
  private readonly streams = new Map<ServerResponse, number>();
  private readonly heartbeat: NodeJS.Timeout;
  private readonly waiters = new Set<() => void>();

  /** @param hello returns the full state for a new viewer */
  constructor(hello: () => DashboardState, limits: DashboardClientLimits = VIEWER_LIMITS) {
    this.hello = hello;
    this.limits = limits;
    this.heartbeat = setInterval(() => this.broadcast('beat', null), limits.heartbeatMs).unref();
  }

  get count(): number {
    return this.streams.size;
  }

  get full(): boolean {
    return this.streams.size >= this.limits.viewers;
  }

  /** Resolves when a viewer is connected or the signal is aborted. */
  async watched(signal: AbortSignal): Promise<void> {
    if (this.streams.size > 0 || signal.aborted) return;
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        this.waiters.delete(wake);
        signal.removeEventListener('abort', wake);
        resolve();
      };
      this.waiters.add(wake);
      whenAborted(signal, wake);
    });
  }

  /** Takes over a response whose headers have been written. */
  add(response: ServerResponse): void {
    this.streams.set(response, 0);
    for (const wake of this.waiters) wake();
    response.once('close', () => this.streams.delete(response));
    this.write(response, Buffer.from(`retry: ${RETRY_MS}\n${eventText('hello', this.hello())}`));
  }

  broadcast<E extends keyof DashboardEvents>(event: E, of: DashboardEvents[E]): void {
    if (this.streams.size === 0) return;
    const bytes = Buffer.from(eventText(event, of));
    for (const response of this.streams.keys()) this.write(response, bytes);
  }

  close(): void {
    clearInterval(this.heartbeat);
    for (const response of this.streams.keys()) response.end();
  }

  /** Disconnects a client whose backlog exceeds `backlogBytes`. The largest event is not counted, as it alone may exceed the limit. */
  private write(response: ServerResponse, bytes: Buffer): void {
    const largest = Math.max(bytes.length, response.writableLength === 0 ? 0 : (this.streams.get(response) ?? 0));
    this.streams.set(response, largest);
    response.write(bytes);
    if (response.writableLength <= this.limits.backlogBytes + largest) return;
    this.streams.delete(response);
    response.destroy();
  }
}

/** Serialized JSON has no line breaks, so one `data:` line is enough. */
const eventText = <E extends keyof DashboardEvents>(event: E, of: DashboardEvents[E]): string =>
  `event: ${event}\ndata: ${JSON.stringify({ now: Date.now(), of })}\n\n`;
