// A session on a host, over SSH or local. Every outcome of a command is returned as a value, not thrown.
import type { Duplex } from 'node:stream';
import type { HostName } from './cluster.js';

interface Captured {
  readonly stdout: string;
  readonly stderr: string;
  /** True if either stream exceeded `maxOutput`; the rest was discarded. */
  readonly truncated: boolean;
}

export type ScriptOutcome =
  | ({ readonly kind: 'exit'; readonly code: number; readonly signal?: string } & Captured)
  | ({ readonly kind: 'lost'; readonly reason: string } & Captured)
  /** The connection is up, but the host refuses another channel (its session limit), or the login shell exits with `startupOutput`. */
  | ({ readonly kind: 'refused'; readonly reason: string; readonly startupOutput?: string } & Captured)
  | ({ readonly kind: 'timed-out'; readonly afterMs: number } & Captured)
  | ({ readonly kind: 'aborted' } & Captured);

export interface RunScriptOptions {
  readonly deadlineMs: number;
  readonly signal?: AbortSignal;
  /** Bytes to keep of each of stdout and stderr; 1 MiB by default. */
  readonly maxOutput?: number;
  /** If true, exceeding `maxOutput` aborts the script (outcome `aborted`). Otherwise the excess output is discarded. */
  readonly stopWhenFull?: boolean;
  /** Encoding of stdout. `latin1` maps every byte to one character. */
  readonly encoding?: 'utf8' | 'latin1';
  readonly env?: Readonly<Record<string, string>>;
}

export interface FileUploadOptions {
  /** Hex digest of the local file. The upload is verified against it before it is renamed into place. */
  readonly sha256: string;
  readonly mode: number;
  readonly deadlineMs: number;
  readonly signal?: AbortSignal;
  readonly onProgress?: (sentBytes: number) => void;
}

export interface ScriptOutputChunk {
  readonly stream: 'stdout' | 'stderr';
  readonly bytes: Uint8Array;
}

/** The outcome of a script run with `HostSession.follow`. A lost connection is not an outcome: `follow` throws. */
export type StreamedScriptOutcome =
  { readonly kind: 'exit'; readonly code: number; readonly signal?: string } | { readonly kind: 'aborted' };

export interface StreamScriptOptions {
  readonly signal: AbortSignal;
  readonly env?: Readonly<Record<string, string>>;
  /** Piped to stdin with backpressure. The script must exit on a premature EOF, its only sign that the client has disconnected. */
  readonly input?: AsyncIterable<Uint8Array>;
}

export interface HostSession {
  readonly host: HostName;
  /** `user@host:port`, or `local`. */
  readonly label: string;
  /** With `ssh.runAs`: the user who has logged in and runs sudo. */
  readonly sudoUser?: string | undefined;
  /** The reason the connection was lost; undefined while it is up. */
  readonly lost: string | undefined;
  /** Runs a POSIX shell script. `args` are passed verbatim as `$1`, `$2`, ... */
  run(script: string, args: readonly string[], options: RunScriptOptions): Promise<ScriptOutcome>;
  /** Uploads a file atomically: writes a temporary file, verifies its SHA-256, sets the mode and renames it. Throws AppError. */
  put(from: string, to: string, options: FileUploadOptions): Promise<void>;
  /** Streams the output of a long-running script until it exits, the connection is lost or the signal aborts. */
  follow(
    script: string,
    args: readonly string[],
    options: StreamScriptOptions,
  ): AsyncIterable<ScriptOutputChunk, StreamedScriptOutcome, undefined>;
  /** Opens a connection from the host to `address:port`, tunneled through this session. */
  dial(address: string, port: number, options: { readonly deadlineMs: number; readonly signal?: AbortSignal }): Promise<Duplex>;
  close(): void;
}
