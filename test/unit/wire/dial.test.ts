// One-line descriptions of connection errors.
import { once } from 'node:events';
import { connect } from 'node:tls';
import { expect, it } from 'vitest';
import { describeConnectionError } from '../../../src/wire/dial.js';
import { startFakeServer } from '../../support/fakes/fake-server.js';

/** The TLS alert that a node sends when it rejects the client certificate. */
const CERTIFICATE_UNKNOWN = Buffer.of(0x15, 0x03, 0x03, 0x00, 0x02, 0x02, 46);

it('describes a TLS failure without the OpenSSL source location', async () => {
  const server = await startFakeServer((socket) => socket.once('data', () => socket.end(CERTIFICATE_UNKNOWN)));
  try {
    const failure: unknown = await once(connect({ socket: await server.dial() }), 'secureConnect').catch((error: unknown) => error);
    expect(describeConnectionError(failure)).toMatch(/^TLS failed \([\w/]+ alert certificate unknown\)$/);
  } finally {
    await server.stop();
  }
});
