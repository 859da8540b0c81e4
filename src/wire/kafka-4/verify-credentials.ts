// Verifies a password or a client certificate on one broker with kafkajs, an independent client. Import it lazily: kafkajs is large.
import { connect, type TLSSocket } from 'node:tls';
import kafkajs from 'kafkajs';
import './kafkajs-warnings.js';
import { errorMessageOf } from '../../errors/app-error.js';
import { connectWithDeadline, CHECK_BROKER_REMEDY, requestFailedError, type ConnectionFactory, type RequestOptions } from '../dial.js';
import type { ClientLogin } from '../../model/acls.js';

interface AuthenticationOptions extends RequestOptions {
  /** The host name or IP address that the broker's TLS certificate must be valid for. */
  readonly address: string;
  /** The cluster's CA certificates, as PEM. */
  readonly ca: string;
}

/** Authenticates with SCRAM-SHA-512 over TLS or with mTLS, then disconnects. @throws AppError WIRE_FAILED, which never contains the password */
export async function verifyCredentials(dial: ConnectionFactory, options: AuthenticationOptions, login: ClientLogin): Promise<void> {
  const { host, address, ca, deadlineMs } = options;
  const [method, user] = 'password' in login ? ['SASL', login.user] : ['mTLS', 'the client certificate'];
  const wait = { what: `${method} authentication of ${user}`, detail: () => 'connected', todo: CHECK_BROKER_REMEDY };
  let tlsSocket: TLSSocket | undefined;
  try {
    await connectWithDeadline(dial, options, wait, async (socket) => {
      const admin = new kafkajs.Kafka({
        clientId: 'fams-ops',
        // This placeholder broker address is never resolved, because the socket factory supplies the connection.
        brokers: ['ssh-channel:0'],
        socketFactory: ({ onConnect }) => {
          tlsSocket = connect(
            {
              ...('key' in login && { key: login.key, cert: login.certificate }),
              socket,
              host: address,
              ca,
              minVersion: 'TLSv1.2',
              rejectUnauthorized: true,
            },
            onConnect,
          );
          return tlsSocket;
        },
        ...('password' in login && { sasl: { mechanism: 'scram-sha-512', username: user, password: login.password } }),
        connectionTimeout: deadlineMs,
        retry: { retries: 0 },
        // Setting a log level is not enough: KAFKAJS_LOG_LEVEL overrides it, and debug lines contain the SCRAM exchange.
        logCreator: () => () => undefined,
      }).admin({ retry: { retries: 0 } });
      try {
        await admin.connect();
      } catch (error) {
        // Omit the cause: only the message of a kafkajs error is known to be free of secrets.
        throw requestFailedError(host, `${method} authentication failed for ${user}: ${errorMessageOf(error)}`, CHECK_BROKER_REMEDY);
      } finally {
        await admin.disconnect();
        socket.destroy();
      }
    });
  } finally {
    // kafkajs stops its timers only on an error event, and they would keep the process alive after a deadline.
    tlsSocket?.destroy(new Error('the authentication attempt has ended'));
  }
}
