// Classifies TCP connection failures, using the same categories for direct and SSH-forwarded connections.

type FailureKind =
  | 'unknown-name'
  /** The DNS lookup timed out. */
  | 'slow-name'
  | 'no-route'
  | 'refused'
  /** The connection attempt timed out. */
  | 'silent'
  | 'reset'
  /** Not attempted, because fams-ops already has too many connections open. */
  | 'busy'
  /** The SSH server prohibits TCP forwarding (AllowTcpForwarding, PermitOpen). */
  | 'forbidden'
  /** The underlying SSH connection was lost. */
  | 'link-lost'
  /** The ssh process failed, or the server had no channel for it. */
  | 'client-failed'
  | 'aborted'
  | 'other';

export class ConnectionFailure extends Error {
  override readonly name = 'ConnectionFailure';
  readonly kind: FailureKind;

  constructor(kind: FailureKind, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.kind = kind;
  }
}

const KIND_BY_ERRNO: Readonly<Record<string, FailureKind>> = {
  ENOTFOUND: 'unknown-name',
  EAI_AGAIN: 'unknown-name',
  EAI_FAIL: 'unknown-name',
  EAI_NODATA: 'unknown-name',
  EHOSTUNREACH: 'no-route',
  ENETUNREACH: 'no-route',
  EHOSTDOWN: 'no-route',
  ENETDOWN: 'no-route',
  EADDRNOTAVAIL: 'no-route',
  ECONNREFUSED: 'refused',
  ETIMEDOUT: 'silent',
  ECONNRESET: 'reset',
  EPIPE: 'reset',
};

/** Classifies a node:net error. If several addresses were tried, uses the first one's error. */
export function classifySocketError(error: Error): ConnectionFailure {
  const first = error instanceof AggregateError && error.errors[0] instanceof Error ? error.errors[0] : error;
  const code = 'code' in error ? String(error.code) : '';
  return new ConnectionFailure(KIND_BY_ERRNO[code] ?? 'other', first.message, error);
}

/** Channel open failure reason codes (RFC 4254 section 5.1). */
const ADMINISTRATIVELY_PROHIBITED = 1;
const CONNECT_FAILED = 2;

const KIND_BY_MESSAGE: readonly (readonly [RegExp, FailureKind])[] = [
  [/refused/i, 'refused'],
  [/timed out/i, 'silent'],
  [/unreachable|no route/i, 'no-route'],
  [/name|resolve|address family|unknown host/i, 'unknown-name'],
];

export function classifySshChannelError(error: Error): ConnectionFailure {
  const reason = 'reason' in error ? error.reason : undefined;
  const text = error.message.replace(/^.*Channel open failure: */, '');
  if (reason === undefined) return new ConnectionFailure('link-lost', text, error);
  if (reason === ADMINISTRATIVELY_PROHIBITED) return new ConnectionFailure('forbidden', text, error);
  return reason === CONNECT_FAILED ? classifyConnectFailure(text, error) : new ConnectionFailure('other', text, error);
}

/** @param text the SSH server's system error message. If it is not recognized, "connection refused" is the most likely cause */
export const classifyConnectFailure = (text: string, cause?: Error): ConnectionFailure =>
  new ConnectionFailure(KIND_BY_MESSAGE.find(([pattern]) => pattern.test(text))?.[1] ?? 'refused', text, cause);
