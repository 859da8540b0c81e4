// Copies a file host to host with the receiver's own ssh client and keys. Failures are returned, so the caller can fall back to an upload.
import { combineAbortSignals } from '../../util/signals.js';
import type { HostSession, FileUploadOptions, RunScriptOptions } from '../../model/session.js';
import { concatRemoteScripts, loadRemoteScript } from './scripts.js';
import { buildShellStdin } from './shell-text.js';

export interface PeerHost {
  readonly host: string;
  /** Address at which other hosts reach the peer's SSH server. */
  readonly address: string;
  readonly port: number;
}

/** Size of the speed test between two hosts: enough to distinguish a LAN from a slow link, yet quick on both. */
const SAMPLE_BYTES = 2_000_000;
const OUTPUT_TAIL_LENGTH = 100;

/** Speed from `peer` to the session's host in bytes/ms; null if that host cannot log in to `peer`. `deadlineMs` includes the login. */
export async function measurePeerSpeed(peer: PeerHost, session: HostSession, options: RunScriptOptions): Promise<number | null> {
  const args = [peer.address, String(peer.port), peerShellInput('/dev/zero', SAMPLE_BYTES)];
  const { stdout } = await session.run(concatRemoteScripts('peer', 'peer-speed'), args, options);
  const [bytes = 0, began = 0, ended = 0] = stdout.trim().split(' ').map(Number);
  // Accept a short count: the script's `head` may consume the first bytes. The times come from /proc/uptime, in steps of 10 ms.
  return bytes < SAMPLE_BYTES / 2 ? null : bytes / (1000 * Math.max(0.01, ended - began));
}

/** Same guarantees as HostSession.put. Returns false on failure, leaving `to` unchanged. `deadlineMs` is an inactivity timeout. */
export async function fetchFromPeer(
  peer: PeerHost,
  session: HostSession,
  { file, bytes, to }: { readonly file: string; readonly bytes: number; readonly to: string },
  { sha256, mode, deadlineMs, signal, onProgress }: FileUploadOptions,
): Promise<boolean> {
  const stalled = new AbortController();
  const timer = setTimeout(() => stalled.abort(), deadlineMs);
  const args = [to, sha256, mode.toString(8), peer.address, String(peer.port), peerShellInput(file, bytes)];
  let received = 0;
  let output = '';
  try {
    const script = concatRemoteScripts('placing', 'receive', 'peer', 'fetch');
    for await (const chunk of session.follow(script, args, { signal: combineAbortSignals(stalled.signal, signal) })) {
      if (chunk.stream === 'stderr') continue;
      output = (output + Buffer.from(chunk.bytes).toString()).slice(-OUTPUT_TAIL_LENGTH);
      const reported = Number(output.trim().split('\n').at(-1));
      if (!(reported > received && reported <= bytes)) continue;
      received = reported;
      timer.refresh();
      onProgress?.(received);
    }
  } catch {
    // The connection was lost. The caller falls back to a direct upload, which reports the error.
  } finally {
    clearTimeout(timer);
  }
  return output.endsWith('arrived\n');
}

const peerShellInput = (file: string, bytes: number): string =>
  buildShellStdin({ script: loadRemoteScript('peer-give'), args: [file, String(bytes)], input: 'payload' });
