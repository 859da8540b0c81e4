// Distinguishes failures of fams-ops's own connection from failures of the service being checked.
import { AppError } from '../../errors/app-error.js';
import type { ErrorCode } from '../../errors/codes.js';
import { ConnectionFailure } from '../ssh/socket-failure.js';

/** Local resource exhaustion (errno names), then the SSH server's reason codes for refusing a channel (RFC 4254 section 5.1). */
const EXHAUSTION_CODES = ['EMFILE', 'ENFILE', 'ENOBUFS', 'ENOMEM'];
const UNKNOWN_CHANNEL_TYPE = 3;
const RESOURCE_SHORTAGE = 4;
const CONNECTION_ERROR_CODES: readonly ErrorCode[] = ['HOST_LOST', 'INTERRUPTED'];
const MAX_CAUSE_DEPTH = 8;

/** True if the error does not show that the service is down: SSH connection lost, forwarding prohibited, out of resources, or Ctrl-C. */
export function isInconclusiveError(error: unknown): boolean {
  let cause: unknown = error;
  for (let depth = 0; depth < MAX_CAUSE_DEPTH && cause instanceof Error; depth += 1) {
    if (cause instanceof ConnectionFailure) return isInconclusiveFailure(cause);
    if (cause instanceof AppError && CONNECTION_ERROR_CODES.includes(cause.code)) return true;
    cause = cause.cause;
  }
  return false;
}

function isInconclusiveFailure({ kind, cause }: ConnectionFailure): boolean {
  switch (kind) {
    case 'busy':
    case 'client-failed':
    case 'forbidden':
    case 'link-lost':
    case 'aborted':
      return true;
    case 'other':
      return cause instanceof Error && (isOutOfResources(cause) || isChannelRefused(cause));
    case 'unknown-name':
    case 'slow-name':
    case 'no-route':
    case 'refused':
    case 'silent':
    case 'reset':
      return false;
  }
}

const isOutOfResources = (error: Error): boolean => 'code' in error && EXHAUSTION_CODES.includes(String(error.code));
const isChannelRefused = (error: Error): boolean =>
  'reason' in error && (error.reason === UNKNOWN_CHANNEL_TYPE || error.reason === RESOURCE_SHORTAGE);
