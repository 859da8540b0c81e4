// Runs a TLS handshake in memory, so that OpenSSL validates a chain (path lengths, name constraints, critical extensions) before a broker has it.
import { once } from 'node:events';
import { duplexPair, type Duplex } from 'node:stream';
import { connect, TLSSocket } from 'node:tls';
import { errorReasonOf } from '../errors/app-error.js';
import type { CertificateDefect } from '../model/pki.js';

const DEADLINE_MS = 30_000;

/** @param keystore PEM: the private key and the chain. @returns null if a client that trusts only `root` accepts it for `name` */
export async function trialHandshake(keystore: string, root: string, name: string): Promise<CertificateDefect | null> {
  const [near, far] = duplexPair();
  const streams: Duplex[] = [near, far];
  try {
    const client = connect({ socket: near, host: name, ca: root, rejectUnauthorized: true });
    streams.push(client);
    streams.push(new TLSSocket(far, { isServer: true, key: keystore, cert: keystore }));
    for (const stream of streams) stream.on('error', () => undefined);
    await once(client, 'secureConnect', { signal: AbortSignal.timeout(DEADLINE_MS) });
    return null;
  } catch (error) {
    return {
      reason: `a TLS client rejects its chain (${errorReasonOf(error)})`,
      remedy: 'Ask your CA for a corrected certificate. "openssl verify -purpose sslserver" shows which certificate is at fault.',
    };
  } finally {
    for (const stream of streams) stream.on('error', () => undefined).destroy();
  }
}
