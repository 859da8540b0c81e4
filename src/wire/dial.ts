// Connection setup, deadlines and cancellation for all protocol clients.
import type { Duplex } from 'node:stream';
import { whenAborted } from '../util/signals.js';
import { AppError, errorMessageOf } from '../errors/app-error.js';

/** Opens a connection to a fixed address, as an SSH-forwarded channel or a socket. */
export type ConnectionFactory = () => Promise<Duplex>;

export interface ServerEndpoint {
  /** Host name to show in error messages. */
  readonly host: string;
  readonly dial: ConnectionFactory;
}

export interface RequestOptions {
  /** Host name to show in error messages. */
  readonly host: string;
  readonly deadlineMs: number;
  readonly signal?: AbortSignal;
}

interface WaitDescription {
  /** What is being waited for, as a noun phrase for the timeout error: `response to ruok`. */
  readonly what: string;
  /** Describes the progress so far, for the timeout error. */
  readonly detail: () => string;
  readonly todo: string;
  /** The time that is left if the deadline has been extended; consulted whenever the timeout expires. */
  readonly remainingMs?: () => number;
}

export const CHECK_ZOOKEEPER_REMEDY = 'Check ZooKeeper on that host with "fams-ops status" and "fams-ops logs zookeeper".';
export const CHECK_BROKER_REMEDY = 'Check the broker on that host with "fams-ops status" and "fams-ops logs kafka".';

const RUN_AGAIN = 'Run the command again.';

export function requestFailedError(host: string, problem: string, todo: string, cause?: unknown): AppError {
  return new AppError('WIRE_FAILED', problem, { where: { host }, todo: [todo], ...(cause !== undefined && { cause }) });
}

export class RequestTimeoutError extends AppError {}

/** Rejects at the deadline or on abort. This does not cancel `work`; the caller must close the connection. */
export async function withRequestTimeout<T>(work: Promise<T>, options: RequestOptions, wait: WaitDescription): Promise<T> {
  const { host, deadlineMs, signal } = options;
  let cleanUp = (): void => undefined;
  const limit = new Promise<never>((_, reject) => {
    const onAbort = (): void => reject(requestAbortedError(signal, host, wait.what));
    const timeoutMessage = (): string => `Timed out after ${deadlineMs} ms waiting for ${wait.what}; last status: ${wait.detail()}`;
    const onTimeout = (): void => {
      const remainingMs = wait.remainingMs?.() ?? 0;
      if (remainingMs > 0) timer = setTimeout(onTimeout, remainingMs);
      else reject(new RequestTimeoutError('WIRE_FAILED', timeoutMessage(), { where: { host }, todo: [wait.todo] }));
    };
    let timer = setTimeout(onTimeout, deadlineMs);
    whenAborted(signal, onAbort);
    if (signal?.aborted) onAbort();
    cleanUp = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
    };
  });
  try {
    return await Promise.race([work, limit]);
  } catch (error) {
    if (error instanceof AppError) throw error;
    const problem = `Failed while waiting for ${wait.what}: ${describeConnectionError(error)}; last status: ${wait.detail()}`;
    throw requestFailedError(host, problem, wait.todo, error);
  } finally {
    cleanUp();
  }
}

/** Connects and runs `use` under one deadline. On failure the connection is closed, even if it opens late; on success `use` owns it. */
export async function connectWithDeadline<T>(
  dial: ConnectionFactory,
  options: RequestOptions,
  wait: WaitDescription,
  use: (stream: Duplex) => Promise<T>,
): Promise<T> {
  let stream: Duplex | undefined;
  let failed = false;
  const connectAndUse = async (): Promise<T> => {
    stream = await dial();
    // Protocol code listens for errors only during an exchange; a later error must not crash the process.
    stream.on('error', () => undefined);
    if (failed) stream.destroy();
    return use(stream);
  };
  try {
    if (options.signal?.aborted) throw requestAbortedError(options.signal, options.host, wait.what);
    const detail = (): string => (stream === undefined ? 'not connected' : wait.detail());
    return await withRequestTimeout(connectAndUse(), options, { ...wait, detail });
  } catch (error) {
    failed = true;
    stream?.destroy();
    throw error;
  }
}

export function requestAbortedError(signal: AbortSignal | undefined, host: string, work: string): AppError {
  const reason: unknown = signal?.reason;
  if (reason instanceof AppError) return reason;
  if (reason instanceof Error && reason.name === 'TimeoutError')
    return requestFailedError(host, `Timed out waiting for ${work}`, RUN_AGAIN, reason);
  return new AppError('INTERRUPTED', `Interrupted while waiting for ${work}`, { where: { host }, todo: [RUN_AGAIN], cause: reason });
}

/** Returns a one-line reason. A failed connect to several addresses is an AggregateError with an empty message. */
export function describeConnectionError(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(describeConnectionError).join(', ');
  // OpenSSL's full message includes memory addresses and source locations.
  if (error instanceof Error && 'library' in error && 'reason' in error) return `TLS failed (${String(error.reason)})`;
  return errorMessageOf(error);
}
