// Connects to a client listener the way an application does.
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import { hasErrorCode } from '../../errors/app-error.js';
import {
  connectWithDeadline,
  describeConnectionError,
  CHECK_BROKER_REMEDY,
  requestFailedError,
  type ConnectionFactory,
  type RequestOptions,
} from '../dial.js';
import { KafkaConnection } from './connection.js';
import { saslHandshakeCall } from './handshake.js';
import { authenticateSasl, SaslRejectedError, type SaslLogin } from './sasl.js';

export interface ListenerSecurity {
  /** The CA certificates that clients trust, as PEM. */
  readonly ca: string;
  /** The host name or IP address that the listener's TLS certificate must be valid for. */
  readonly address: string;
  /** Null for a listener that requires a client certificate, and so must refuse the probe. */
  readonly mechanism: string | null;
}

/** Never authenticates. `security` is null for plaintext. WIRE_FAILED names the failed step. */
export function probeKafkaListener(dial: ConnectionFactory, options: RequestOptions, security: ListenerSecurity | null): Promise<void> {
  let step = security === null ? 'ApiVersions request' : 'TLS handshake';
  const wait = { what: "the listener's response", detail: () => `connected, ${step} pending`, todo: CHECK_BROKER_REMEDY };
  return connectWithDeadline(dial, options, wait, async (socket) => {
    try {
      const connection = new KafkaConnection(security === null ? socket : await handshake(socket, security), options.host);
      step = 'ApiVersions request';
      if (security?.mechanism === null) {
        step = 'test without a client certificate';
        await requireRefusal(connection);
        return;
      }
      await connection.negotiateVersions();
      if (security === null) return;
      step = 'SASL handshake';
      const { errorCode, mechanisms } = await connection.send(saslHandshakeCall, { mechanism: security.mechanism });
      if (errorCode !== 0)
        throw new Error(`the listener offers ${mechanisms.join(', ') || 'no SASL mechanism'} instead of ${security.mechanism}`);
    } catch (error) {
      throw requestFailedError(options.host, `the ${step} failed: ${describeConnectionError(error)}`, CHECK_BROKER_REMEDY, error);
    } finally {
      socket.destroy();
    }
  });
}

/** With TLS 1.3, the client's handshake completes before the server has judged it. Only an alert proves a refusal. */
async function requireRefusal(connection: KafkaConnection): Promise<void> {
  try {
    await connection.negotiateVersions();
  } catch (error) {
    if (
      hasErrorCode(
        error,
        'ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE',
        'ERR_SSL_SSL/TLS_ALERT_BAD_CERTIFICATE',
        'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED',
      )
    )
      return;
    throw error;
  }
  throw new Error('the listener accepted the client');
}

type TlsRequestOptions = RequestOptions & Omit<ListenerSecurity, 'mechanism'>;

/** False only if the broker rejects the login. @throws AppError WIRE_FAILED, which never contains the password */
export function isPasswordAccepted(dial: ConnectionFactory, options: TlsRequestOptions, login: SaslLogin): Promise<boolean> {
  const wait = { what: `SASL authentication of ${login.user}`, detail: () => 'connected', todo: CHECK_BROKER_REMEDY };
  return connectWithDeadline(dial, options, wait, async (socket) => {
    try {
      const connection = new KafkaConnection(await handshake(socket, options), options.host);
      await connection.negotiateVersions();
      await authenticateSasl(connection, login);
      return true;
    } catch (error) {
      if (error instanceof SaslRejectedError) return false;
      throw requestFailedError(options.host, `the login failed: ${describeConnectionError(error)}`, CHECK_BROKER_REMEDY, error);
    } finally {
      socket.destroy();
    }
  });
}

async function handshake(socket: Duplex, { ca, address }: Omit<ListenerSecurity, 'mechanism'>): Promise<Duplex> {
  const stream = connect({ socket, host: address, ca, minVersion: 'TLSv1.2', rejectUnauthorized: true });
  // An error after the handshake must not crash the process.
  stream.on('error', () => undefined);
  await once(stream, 'secureConnect');
  return stream;
}
