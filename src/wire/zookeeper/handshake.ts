// ZooKeeper session handshake: the first frame in each direction.
//
// ConnectRequest => protocolVersion lastZxidSeen timeOut sessionId passwd readOnly
//   protocolVersion => INT32   lastZxidSeen => INT64   timeOut => INT32 (ms)   sessionId => INT64 (0: new)   passwd => BYTES
//   readOnly => BOOLEAN (whether a read-only server is acceptable). Without it ZooKeeper 3.4 logs a warning about an old client.
// ConnectResponse => protocolVersion timeOut sessionId passwd readOnly
import { ByteReader, ByteWriter, MalformedDataError } from '../bytes.js';

const NEW_SESSION_PASSWORD = Buffer.alloc(16);

export function encodeConnectRequest(sessionTimeoutMs: number): Buffer {
  return new ByteWriter().i32(0).i64(0n).i32(sessionTimeoutMs).i64(0n).bytes32(NEW_SESSION_PASSWORD).bool(false).toBuffer();
}

export interface ZooKeeperSession {
  readonly id: bigint;
  /** Negotiated timeout: the requested value, clamped to the server's limits. */
  readonly timeoutMs: number;
}

export function decodeConnectResponse(bytes: Buffer): ZooKeeperSession {
  const reader = new ByteReader(bytes);
  reader.i32();
  const timeoutMs = reader.i32();
  if (timeoutMs <= 0) throw new MalformedDataError(`invalid session timeout ${timeoutMs} ms`);
  return { timeoutMs, id: reader.i64() };
}
