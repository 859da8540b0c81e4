// Timeouts and intervals for connecting to a host, in ms. Tests may override them.

export interface ConnectTimeouts {
  /** Timeout for DNS lookup and TCP connect. */
  readonly connectMs: number;
  /** Timeout for handshake and authentication. A server with UseDNS and an unresponsive name server takes 10 s. */
  readonly loginMs: number;
  /** Keepalive interval. The connection is considered lost after three missed replies. */
  readonly keepaliveMs: number;
  /** Timeout for the login shell to run its startup files. */
  readonly readyMs: number;
  /** Base delay before retrying a connection that was dropped during the handshake; grows with each attempt. */
  readonly retryMs: number;
}

export const CONNECT_ATTEMPTS = 3;

export const DEFAULT_CONNECT_TIMEOUTS: ConnectTimeouts = {
  connectMs: 10_000,
  loginMs: 20_000,
  keepaliveMs: 10_000,
  readyMs: 20_000,
  retryMs: 400,
};
