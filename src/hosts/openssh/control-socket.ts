// The equivalents of `ssh -O check` and `ssh -O forward`, which are too frequent to start a process for. See PROTOCOL.mux of OpenSSH.
import { connect } from 'node:net';
import { hasErrorCode } from '../../errors/app-error.js';

const REPLY_MS = 10_000;
const MUX_MSG_HELLO = 1;
const MUX_VERSION = 4;
const MUX_C_OPEN_FWD = 0x10000006;
const MUX_FWD_LOCAL = 1;
const MUX_S_OK = 0x80000001;
const PORT_STREAMLOCAL = 0xfffffffe;
const REQUEST_ID = 1;

/** A master greets each client. False if that cannot be determined, as when this machine is out of file descriptors. */
export function hasNoMaster(socket: string): Promise<boolean> {
  const client = connect({ path: socket, timeout: REPLY_MS });
  return new Promise<boolean>((resolve) => {
    client.once('data', () => resolve(false)).once('timeout', () => resolve(false));
    client.once('end', () => resolve(true)).on('error', (error) => resolve(hasErrorCode(error, 'ENOENT', 'ECONNREFUSED', 'ECONNRESET')));
  }).finally(() => client.destroy());
}

/** Has the master listen on the Unix socket `path`, and forward its connections to the endpoint. */
export function requestForward(socket: string, path: string, address: string, port: number): Promise<void> {
  const client = connect({ path: socket, timeout: REPLY_MS });
  const request = message(MUX_C_OPEN_FWD, REQUEST_ID, MUX_FWD_LOCAL, path, PORT_STREAMLOCAL, address, port);
  client.write(Buffer.concat([message(MUX_MSG_HELLO, MUX_VERSION), request]));
  let received = Buffer.of();
  return new Promise<void>((resolve, reject) => {
    const fail = (): void => reject(new Error(`it did not listen on ${path}`));
    client.on('error', reject).once('timeout', fail).once('end', fail);
    client.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      // The reply follows the master's hello. Each starts with its length, then its type.
      const reply = received.subarray(received.length < 4 ? 4 : 4 + received.readUInt32BE(0));
      if (reply.length < 8) return;
      if (reply.readUInt32BE(4) === MUX_S_OK) resolve();
      else fail();
    });
  }).finally(() => client.destroy());
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

const withLength = (bytes: Buffer): Buffer => Buffer.concat([uint32(bytes.length), bytes]);

const message = (...fields: readonly (number | string)[]): Buffer =>
  withLength(Buffer.concat(fields.map((field) => (typeof field === 'number' ? uint32(field) : withLength(Buffer.from(field))))));
