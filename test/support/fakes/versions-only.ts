// A fake Kafka 4 broker that responds only to ApiVersions.
import type { Duplex } from 'node:stream';
import { ByteReader, ByteWriter } from '../../../src/wire/bytes.js';
import { encodeFrame, FrameDecoder } from '../../../src/wire/frames.js';
import { messageCodecOf } from '../../../src/wire/kafka-4/codec.js';
import { protocolSchemaOf } from '../../../src/wire/kafka-4/schema.js';

const KEY = 18;
const VERSION = 3;

/** Responds to the first request, and to later ones while `answers` returns true. */
export function answerVersions(socket: Duplex, answers: () => boolean = () => true): void {
  const cutter = new FrameDecoder(1 << 20);
  let asked = 0;
  socket.on('data', (chunk: Buffer) => {
    for (const request of cutter.push(chunk)) {
      const reader = new ByteReader(request);
      reader.take(4);
      if (asked++ > 0 && !answers()) continue;
      const answer = new ByteWriter().i32(reader.i32());
      const apiKeys = [{ apiKey: KEY, minVersion: 0, maxVersion: VERSION }];
      messageCodecOf(protocolSchemaOf('ApiVersions', 'Response'), VERSION).write(answer, { errorCode: 0, apiKeys });
      socket.write(encodeFrame(answer.toBuffer()));
    }
  });
}
