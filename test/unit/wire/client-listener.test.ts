// The listener probe and the credential check against faulty TLS servers. kraft-security.test.ts uses a real broker.
// @module-tag mvn
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { inspect } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { issueCertificate, createCa } from '../../../src/certificates/issue.js';
import { ByteReader, ByteWriter } from '../../../src/wire/bytes.js';
import { encodeFrame, FrameDecoder } from '../../../src/wire/frames.js';
import { verifyCredentials } from '../../../src/wire/kafka-4/verify-credentials.js';
import { messageCodecOf } from '../../../src/wire/kafka-4/codec.js';
import { probeKafkaListener } from '../../../src/wire/kafka-4/listener-probe.js';
import { protocolSchemaOf } from '../../../src/wire/kafka-4/schema.js';
import { startFakeServer, type FakeServer } from '../../support/fakes/fake-server.js';
import { waitUntil } from '../../support/runner/wait-until.js';

const ADDRESS = '127.0.0.1';
const MECHANISM = 'SCRAM-SHA-512';
const [SASL_HANDSHAKE, API_VERSIONS, UNSUPPORTED_SASL_MECHANISM] = [17, 18, 33];
const day = (days: number): Date => new Date(Date.now() + days * 86_400_000);
const [ca, otherCa] = [await createCa(day(-30), day(30)), await createCa(day(-30), day(30))];
const OPTIONS = { host: 'n1', deadlineMs: 60_000 };
const SECURITY = { ca: ca.certificate, address: ADDRESS, mechanism: MECHANISM };
const CREDENTIALS = { user: 'shop', password: 'a-password-to-look-for' };

const servers: FakeServer[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()));
});

function answer(socket: Duplex, mechanisms: readonly string[]): void {
  const decoder = new FrameDecoder(1 << 20);
  socket.on('data', (chunk: Buffer) => {
    for (const request of decoder.push(chunk)) {
      const reader = new ByteReader(request);
      const [key, version] = [reader.i16(), reader.i16()];
      const response = new ByteWriter().i32(reader.i32());
      const apiKeys = [{ apiKey: SASL_HANDSHAKE, minVersion: 0, maxVersion: 1 }];
      const errorCode = mechanisms.includes(MECHANISM) ? 0 : UNSUPPORTED_SASL_MECHANISM;
      if (key === API_VERSIONS)
        messageCodecOf(protocolSchemaOf('ApiVersions', 'Response'), version).write(response, { errorCode: 0, apiKeys });
      else messageCodecOf(protocolSchemaOf('SaslHandshake', 'Response'), version).write(response, { errorCode, mechanisms });
      socket.write(encodeFrame(response.toBuffer()));
    }
  });
}

async function listener({ issuer = ca, address = ADDRESS, days = 10, mechanisms = [MECHANISM], silent = false } = {}): Promise<FakeServer> {
  const { certificate, key } = await issueCertificate(issuer, { name: 'node', address, from: day(-30), until: day(days) });
  const server = await startFakeServer((socket) => {
    const tlsSocket = new TLSSocket(socket, { isServer: true, cert: certificate, key }).on('error', () => undefined);
    if (silent) tlsSocket.resume();
    else answer(tlsSocket, mechanisms);
  });
  servers.push(server);
  return server;
}

const allClosed = ({ open }: FakeServer): Promise<void> =>
  waitUntil('the connection to close', 60_000, () => Promise.resolve(open.size === 0 || 'still open'));

const FAULTS = [
  ['a certificate for another name', { address: '127.0.0.2' }, /altnames/],
  ['a certificate from another CA', { issuer: otherCa }, /unable to verify/],
  ['an expired certificate', { days: -1 }, /expired/],
  ['another SASL mechanism', { mechanisms: ['PLAIN'] }, /offers PLAIN instead|does not support the requested SASL mechanism/],
] satisfies [string, Parameters<typeof listener>[0], RegExp][];

describe('the probe', () => {
  it('accepts a correct listener, and leaves no connection open', async () => {
    const server = await listener();
    await expect(probeKafkaListener(server.dial, OPTIONS, SECURITY)).resolves.toBeUndefined();
    await allClosed(server);
  });

  it.each(FAULTS)('reports %s', async (_, fault, reason) => {
    await expect(probeKafkaListener((await listener(fault)).dial, OPTIONS, SECURITY)).rejects.toThrow(reason);
  });

  it('distinguishes plaintext from TLS', async () => {
    const plain = await startFakeServer((socket) => answer(socket, []));
    servers.push(plain);
    await expect(probeKafkaListener(plain.dial, OPTIONS, null)).resolves.toBeUndefined();
    await expect(probeKafkaListener((await listener()).dial, OPTIONS, null)).rejects.toThrow('the ApiVersions request failed');
  });
});

describe('the credential check', () => {
  it.each(FAULTS)('fails on %s, without the password in its error', async (_, fault, reason) => {
    const server = await listener(fault);
    const error = await verifyCredentials(server.dial, { ...OPTIONS, ...SECURITY }, CREDENTIALS).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: 'WIRE_FAILED' });
    expect(String(error)).toMatch(reason);
    expect(inspect(error, { depth: null })).not.toContain(CREDENTIALS.password);
    await allClosed(server);
  });

  it('times out on an unresponsive broker', async () => {
    const server = await listener({ silent: true });
    await expect(verifyCredentials(server.dial, { ...OPTIONS, ...SECURITY, deadlineMs: 300 }, CREDENTIALS)).rejects.toThrow(
      'SASL authentication of shop',
    );
    await allClosed(server);
  });
});
