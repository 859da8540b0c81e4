// @module-tag mvn
import { Duplex } from 'node:stream';
import { expect, it } from 'vitest';
import { ByteWriter } from '../../../src/wire/bytes.js';
import { encodeFrame } from '../../../src/wire/frames.js';
import { KafkaConnection } from '../../../src/wire/kafka-4/connection.js';

/** Negotiates with a broker that responds in these chunks. */
function negotiate(...chunks: readonly Buffer[]): Promise<void> {
  const stream = new Duplex({
    read: () => undefined,
    write: () => {
      for (const chunk of chunks) stream.emit('data', chunk);
    },
  });
  return new KafkaConnection(stream, 'broker').negotiateVersions();
}

it('takes the bytes of a TLS alert for one only at the start of a response', async () => {
  const alert = Buffer.of(0x15, 0x03, 0, 0);
  // An ApiVersions response without APIs, whose throttle time looks like an alert.
  const response = encodeFrame(new ByteWriter().i32(1).i16(0).uvarint(1).raw(alert).uvarint(0).toBuffer());
  const at = response.indexOf(alert);
  await expect(negotiate(response.subarray(0, at), response.subarray(at))).resolves.toBeUndefined();
  await expect(negotiate(alert)).rejects.toThrow('this port requires TLS');
});
