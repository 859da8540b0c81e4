import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect, type DetailedPeerCertificate } from 'node:tls';
import {
  connectWithDeadline,
  CHECK_BROKER_REMEDY,
  describeConnectionError,
  requestFailedError,
  type ConnectionFactory,
  type RequestOptions,
} from './dial.js';

/** Returns the server's certificate as PEM, even if expired or untrusted. `clientCert` is for an mTLS listener. Throws WIRE_FAILED. */
export function fetchPeerCertificate(
  dial: ConnectionFactory,
  options: RequestOptions,
  clientCert: { readonly cert?: string; readonly key?: string } = {},
): Promise<string> {
  const wait = { what: 'the server certificate', detail: () => 'connected, no TLS handshake response', todo: CHECK_BROKER_REMEDY };
  return connectWithDeadline(dial, options, wait, async (socket) => {
    const stream = connect({ ...clientCert, socket, rejectUnauthorized: false, minVersion: 'TLSv1.2' });
    try {
      await once(stream, 'secureConnect');
      // The server may still reject the client certificate after the handshake.
      stream.on('error', () => undefined);
      const certificate = stream.getPeerX509Certificate();
      if (certificate === undefined) throw new Error('the server presented no certificate');
      return certificate.toString();
    } finally {
      stream.destroy();
      socket.destroy();
    }
  });
}

/**
 * Returns the certificates that the server sends, as PEM. Throws WIRE_FAILED.
 * @param client the only CA to trust, and the name to verify; if null, any chain is accepted
 */
export function fetchPeerChain(
  dial: ConnectionFactory,
  options: RequestOptions,
  client: { readonly ca: string; readonly name: string } | null = null,
): Promise<string> {
  const wait = { what: 'the TLS handshake', detail: () => 'connected, no response', todo: CHECK_BROKER_REMEDY };
  return connectWithDeadline(dial, options, wait, async (socket) => {
    // Node.js completes the peer's chain from the trusted CAs, so an empty list shows what was really sent.
    const trust = client === null ? { ca: [], rejectUnauthorized: false } : { ca: client.ca, host: client.name, rejectUnauthorized: true };
    const stream = connect({ ...trust, socket, minVersion: 'TLSv1.2' }).on('error', () => undefined);
    try {
      await once(stream, 'secureConnect');
      return withIssuers(stream.getPeerCertificate(true)).join('');
    } catch (error) {
      throw requestFailedError(options.host, `the TLS handshake failed: ${describeConnectionError(error)}`, CHECK_BROKER_REMEDY, error);
    } finally {
      stream.destroy();
      socket.destroy();
    }
  });
}

/** A self-signed certificate is its own issuer. */
function withIssuers(certificate: Partial<DetailedPeerCertificate>): readonly X509Certificate[] {
  const { raw, issuerCertificate: issuer } = certificate;
  if (raw === undefined) return [];
  return [new X509Certificate(raw), ...(issuer === undefined || issuer === certificate ? [] : withIssuers(issuer))];
}
