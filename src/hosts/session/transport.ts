// Transport interface: starts shells on a host and connects to its ports, either over SSH or locally.
import type { Duplex, Readable, Writable } from 'node:stream';

export type ShellExitResult =
  { readonly kind: 'exit'; readonly code: number; readonly signal?: string } | { readonly kind: 'lost'; readonly reason: string };

/** A running START_SHELL_COMMAND in the user's login shell. */
export interface Shell {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves after the shell has exited and all its output has been read. Never rejects. */
  readonly ended: Promise<ShellExitResult | ShellNotStarted>;
  /** Closes the shell without waiting for it to exit. */
  abandon(): void;
}

/** `refused` means that the host is reachable but did not start a shell. */
export interface ShellNotStarted {
  readonly kind: 'refused' | 'lost';
  readonly reason: string;
  /** The output of the command, if it exited before it started /bin/sh. */
  readonly startupOutput?: string;
}

/** sshd frees a session slightly after the client sees it close, so with a low MaxSessions it may briefly refuse the next one. */
export const SESSION_RETRY_DELAYS_MS = [100, 200, 400, 800];

export interface TcpConnectOptions {
  readonly deadlineMs: number;
  readonly signal?: AbortSignal;
}

export interface HostTransport {
  /** `user@host:port`, or `local`. */
  readonly label: string;
  /** The user who has logged in; absent for a local host. */
  readonly user?: string;
  readonly lost: string | undefined;
  /** @param command START_SHELL_COMMAND, or a command that runs it */
  startShell(command: string): Promise<Shell | ShellNotStarted>;
  /** @throws ConnectionFailure */
  connectTo(address: string, port: number, options: TcpConnectOptions): Promise<Duplex>;
  close(): void;
}
