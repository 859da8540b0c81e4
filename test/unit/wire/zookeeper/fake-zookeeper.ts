// A fake ZooKeeper server that opens sessions, records requests and sends scripted responses.
import type { Socket } from 'node:net';
import { ByteReader } from '../../../../src/wire/bytes.js';
import { FrameDecoder, encodeFrame } from '../../../../src/wire/frames.js';
import { startFakeServer, type FakeServer } from '../../../support/fakes/fake-server.js';
import { bytesOf } from '../fixture.js';

interface RequestHeader {
  readonly xid: number;
  readonly type: number;
}

interface FakeZooKeeper extends FakeServer {
  readonly asked: readonly RequestHeader[];
}

/** `onRequest` handles the requests after the handshake; `timeoutMs` is the session timeout to grant. */
export async function startFakeZooKeeper(
  onRequest: (socket: Socket, asked: RequestHeader) => void,
  timeoutMs = 10_000,
): Promise<FakeZooKeeper> {
  const asked: RequestHeader[] = [];
  const server = await startFakeServer((socket) => {
    const decoder = new FrameDecoder(1 << 20);
    let opened = false;
    socket.on('data', (chunk: Buffer) => {
      for (const body of decoder.push(chunk)) {
        if (!opened) {
          opened = true;
          socket.write(encodeFrame(connected(timeoutMs)));
          continue;
        }
        const reader = new ByteReader(body);
        const one = { xid: reader.i32(), type: reader.i32() };
        asked.push(one);
        onRequest(socket, one);
      }
    });
  });
  return { ...server, asked };
}

/** The captured connect response with another session timeout. */
function connected(timeoutMs: number): Buffer {
  const bytes = bytesOf('zookeeper/connected');
  bytes.writeInt32BE(timeoutMs, 4);
  return bytes;
}

/** Sends a captured response with the xid of this request. */
export function reply(socket: Socket, { xid }: RequestHeader, fixture: string): void {
  const bytes = bytesOf(`zookeeper/${fixture}`);
  bytes.writeInt32BE(xid, 0);
  socket.write(encodeFrame(bytes));
}
