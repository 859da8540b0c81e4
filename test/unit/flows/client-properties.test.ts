// The truststore of backup --command-config, against a TLS server.
// @module-tag openssl
// @module-tag mvn
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { readClientSecurity } from '../../../src/run/external/client-properties.js';
import { BrokerConnectionPool } from '../../../src/wire/kafka-4/broker.js';
import { CompanyCa } from '../../support/fixtures/company-ca.js';
import { dialTcp } from '../../support/fakes/fake-server.js';
import { freePort } from '../../support/runner/ports.js';

it('trusts an issuing CA without its root, as Java does, but no other CA', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'fams-ops-truststore-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [ca, other] = [new CompanyCa(join(dir, 'own')), new CompanyCa(join(dir, 'other'))];
  ca.issue('broker', 'IP:127.0.0.1');
  const port = await freePort('127.0.0.1');
  const server = createServer({ key: ca.read('broker.key'), cert: ca.read('broker.crt') }, (socket) => {
    socket.on('error', () => undefined).once('data', () => socket.end());
  }).listen(port, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const connectTrusting = async (trusted: CompanyCa): Promise<void> => {
    trusted.write('client.properties', `security.protocol=SSL\nssl.truststore.location=${trusted.dir}/intermediate.crt\n`);
    const access = await readClientSecurity(join(trusted.dir, 'client.properties'));
    const options = { host: 'broker', address: '127.0.0.1', access, deadlineMs: 20_000 };
    await new BrokerConnectionPool().withBroker(
      'broker',
      () => dialTcp('127.0.0.1', port),
      options,
      () => Promise.resolve(),
    );
  };
  // The server is not a broker, so a successful handshake ends at the first request.
  await expect(connectTrusting(ca)).rejects.toThrow('no ApiVersions response');
  await expect(connectTrusting(other)).rejects.toThrow('no TLS handshake response');
});
