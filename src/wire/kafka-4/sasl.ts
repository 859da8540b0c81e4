// SASL/PLAIN and SASL/SCRAM (RFC 5802) for connections that carry record batches, which kafkajs does not expose.
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import { defineKafkaApiCall } from './call.js';
import type { KafkaConnection } from './connection.js';
import { saslHandshakeCall } from './handshake.js';
import { protocolErrorName } from './errors.js';
import { bytesField, nullableField, numberField, stringField } from './shape.js';

export const SASL_MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

export interface SaslLogin {
  readonly mechanism: (typeof SASL_MECHANISMS)[number];
  readonly user: string;
  readonly password: string;
}

const saslAuthenticate = defineKafkaApiCall(
  'SaslAuthenticate',
  { authBytes: bytesField },
  { errorCode: numberField, errorMessage: nullableField(stringField), authBytes: bytesField },
);

/** The broker does not know this user or password. */
export class SaslRejectedError extends Error {}

/** Kafka's own limit is 16,384. */
const MAX_ITERATIONS = 1_000_000;

/** Throws if the broker rejects the credentials, or does not prove that it knows them. */
export async function authenticateSasl(connection: KafkaConnection, { mechanism, user, password }: SaslLogin): Promise<void> {
  const { errorCode, mechanisms } = await connection.send(saslHandshakeCall, { mechanism });
  if (errorCode !== 0) throw new Error(`the listener offers ${mechanisms.join(', ') || 'no SASL mechanism'} instead of ${mechanism}`);
  const exchange = async (message: string): Promise<string> => {
    const response = await connection.send(saslAuthenticate, { authBytes: Buffer.from(message) });
    const failure = response.errorMessage ?? `SASL authentication of ${user} failed`;
    if (protocolErrorName(response.errorCode) === 'SASL_AUTHENTICATION_FAILED') throw new SaslRejectedError(failure);
    if (response.errorCode !== 0) throw new Error(failure);
    return response.authBytes.toString();
  };
  if (mechanism === 'PLAIN') {
    await exchange(`\0${user}\0${password}`);
    return;
  }
  const algorithm = mechanism === 'SCRAM-SHA-256' ? 'sha256' : 'sha512';
  const hmac = (key: Buffer, text: string): Buffer => createHmac(algorithm, key).update(text).digest();
  const nonce = randomBytes(18).toString('hex');
  const first = `n=${user.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${nonce}`;
  const challenge = await exchange(`n,,${first}`);
  const [, serverNonce = '', salt = '', iterations] = /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(challenge) ?? [];
  if (!serverNonce.startsWith(nonce) || Number(iterations) > MAX_ITERATIONS) throw new Error('the broker sent an invalid SCRAM challenge');
  const salted = pbkdf2Sync(password, Buffer.from(salt, 'base64'), Number(iterations), algorithm === 'sha256' ? 32 : 64, algorithm);
  const final = `c=biws,r=${serverNonce}`;
  const transcript = `${first},${challenge},${final}`;
  const clientKey = hmac(salted, 'Client Key');
  const signature = hmac(createHash(algorithm).update(clientKey).digest(), transcript);
  const proof = Buffer.from(clientKey.map((byte, i) => byte ^ (signature[i] ?? 0)));
  const verifier = await exchange(`${final},p=${proof.toString('base64')}`);
  if (verifier.split(',')[0] !== `v=${hmac(hmac(salted, 'Server Key'), transcript).toString('base64')}`)
    throw new Error('the broker sent an invalid SCRAM signature');
}
