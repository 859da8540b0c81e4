// Tracks how far a login got, so that a failure can be explained.
import type { AuthenticationType } from 'ssh2';
import type { HostKeyVerdict } from '../host-keys/known-hosts.js';
import type { AuthAttempt } from '../keys/login-context.js';
import { PENALTY_NOTICE } from './penalty.js';
import type { SshServerMessages } from './server-text.js';

export interface SshLoginProgress {
  /** The first characters that the server sent. */
  head: string;
  hostKey: { readonly blob: Buffer; readonly verdict: HostKeyVerdict } | undefined;
  readonly tried: AuthAttempt[];
  /** Authentication methods that the SSH server still allows; null until it has listed them. */
  allowed: readonly AuthenticationType[] | null;
  /** The first error is the root cause; the rest are consequences. */
  readonly errors: Error[];
  timedOut: boolean;
  /** The key that the server accepted. If set, a later failure is not caused by the key. */
  acceptedKey: string | null;
  readonly serverText: SshServerMessages;
}

export class SshLoginError extends Error {
  override readonly name = 'LoginFailed';
  readonly progress: SshLoginProgress;

  constructor(progress: SshLoginProgress) {
    super('SSH login failed', { cause: progress.errors[0] });
    this.progress = progress;
  }

  /** True if the server dropped the connection before sending its host key, as it does at MaxStartups or during a restart. */
  get isRetryable(): boolean {
    const { head, hostKey, timedOut, errors } = this.progress;
    if (timedOut || hostKey !== undefined) return false;
    if (head !== '' && !hasSshIdentification(head)) return head.includes('MaxStartups') || head.startsWith(PENALTY_NOTICE);
    const [first] = errors;
    return first !== undefined && (/lost before handshake/i.test(first.message) || ('code' in first && first.code === 'ECONNRESET'));
  }
}

/** Other lines may precede the identification string (RFC 4253 section 4.2). */
export const hasSshIdentification = (head: string): boolean => /(^|\n)SSH-/.test(head);
