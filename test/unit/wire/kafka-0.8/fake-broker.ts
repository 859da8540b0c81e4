// A fake Kafka broker with scripted responses.
import type { Socket } from 'node:net';
import { ByteReader, ByteWriter } from '../../../../src/wire/bytes.js';
import { FrameDecoder, encodeFrame } from '../../../../src/wire/frames.js';
import { startFakeServer, type FakeServer } from '../../../support/fakes/fake-server.js';

export interface RequestHeader {
  readonly api: number;
  readonly version: number;
  readonly correlationId: number;
}

interface FakeBroker extends FakeServer {
  readonly asked: readonly RequestHeader[];
}

/** Leaves the reader at the body. */
export function readHeader(reader: ByteReader): RequestHeader {
  const header = { api: reader.i16(), version: reader.i16(), correlationId: reader.i32() };
  reader.string16();
  return header;
}

export async function startFakeBroker(onRequest: (socket: Socket, header: RequestHeader) => void): Promise<FakeBroker> {
  const asked: RequestHeader[] = [];
  const server = await startFakeServer((socket) => {
    const decoder = new FrameDecoder(1 << 20);
    socket.on('data', (chunk: Buffer) => {
      for (const body of decoder.push(chunk)) {
        const header = readHeader(new ByteReader(body));
        asked.push(header);
        onRequest(socket, header);
      }
    });
  });
  return { ...server, asked };
}

export function respond(socket: Socket, { correlationId }: RequestHeader, body: Buffer): void {
  socket.write(encodeFrame(new ByteWriter().i32(correlationId).raw(body).toBuffer()));
}
