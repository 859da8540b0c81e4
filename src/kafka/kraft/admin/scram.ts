// Manages SASL/SCRAM credentials. Passwords are salted and hashed locally and never sent to a broker.
import { pbkdf2, randomBytes } from 'node:crypto';
import { promisify } from 'node:util';
import { SCRAM_SETTINGS } from '../../../model/queries/users.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { brokerErrorOf } from '../../../wire/kafka-4/errors.js';
import type { ScramCredential, CredentialsAndAcls, PasswordLogin } from '../../../model/acls.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { readAcls } from './acls.js';
import { bytesField, numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';
import { PLACEHOLDER_ITERATIONS, separatePlaceholders } from '../../../model/queries/scram-placeholders.js';

const SHA_512 = 2;
const MECHANISMS: Readonly<Record<number, string>> = { 1: 'SCRAM-SHA-256', [SHA_512]: 'SCRAM-SHA-512' };
const HASH_BYTES = 64;
const SALT_BYTES = 24;

const describeCall = defineKafkaApiCall(
  'DescribeUserScramCredentials',
  { users: nullableField(structArray({ name: stringField })) },
  {
    ...ERROR_FIELDS,
    results: structArray({
      user: stringField,
      ...ERROR_FIELDS,
      credentialInfos: structArray({ mechanism: numberField, iterations: numberField }),
    }),
  },
);

export async function readScramCredentials(broker: BrokerClient): Promise<readonly ScramCredential[]> {
  const response = await broker.send(describeCall, { users: null });
  throwOnErrorCode(broker, 'Could not describe the SCRAM credentials', response);
  return response.results.flatMap(({ user, credentialInfos, ...result }) => {
    throwOnErrorCode(broker, `Could not describe the SCRAM credentials of ${user}`, result, ['RESOURCE_NOT_FOUND']);
    return credentialInfos
      .toSorted((a, b) => a.mechanism - b.mechanism)
      .map(({ mechanism, iterations }) => ({ user, mechanism: MECHANISMS[mechanism] ?? `Unknown(${mechanism})`, iterations }));
  });
}

export async function readCredentialsAndAcls(broker: BrokerClient): Promise<CredentialsAndAcls> {
  const [credentials, acls] = await Promise.all([readScramCredentials(broker), readAcls(broker)]);
  return { ...separatePlaceholders(credentials), ...acls };
}

const alterCall = defineKafkaApiCall(
  'AlterUserScramCredentials',
  {
    deletions: structArray({ name: stringField, mechanism: numberField }),
    upsertions: structArray({
      name: stringField,
      mechanism: numberField,
      iterations: numberField,
      salt: bytesField,
      saltedPassword: bytesField,
    }),
  },
  {
    results: structArray({ user: stringField, ...ERROR_FIELDS }),
  },
);

/** Creates the user or changes its password. An open connection stays authenticated until connections.max.reauth.ms. */
export async function upsertScramCredential(broker: BrokerClient, { user, password }: PasswordLogin): Promise<void> {
  const salt = randomBytes(SALT_BYTES);
  const { iterations } = SCRAM_SETTINGS;
  const saltedPassword = await promisify(pbkdf2)(password, salt, iterations, HASH_BYTES, 'sha512');
  const credential = { mechanism: SHA_512, iterations, salt, saltedPassword };
  const { results } = await broker.send(alterCall, { deletions: [], upsertions: [{ name: user, ...credential }] });
  for (const result of results) throwOnErrorCode(broker, `Could not set the password of user ${user}`, result);
}

/** No password is known for the random bytes that stand in for the salted password. */
export async function upsertScramPlaceholders(broker: BrokerClient, users: readonly string[]): Promise<void> {
  const upsertions = users.map((name) => ({
    name,
    mechanism: SHA_512,
    iterations: PLACEHOLDER_ITERATIONS,
    salt: randomBytes(SALT_BYTES),
    saltedPassword: randomBytes(HASH_BYTES),
  }));
  const { results } = await broker.send(alterCall, { deletions: [], upsertions });
  for (const result of results) throwOnErrorCode(broker, `Could not set the placeholder credential of user ${result.user}`, result);
}

/** @returns whether the credential existed */
export async function deleteScramCredential(broker: BrokerClient, user: string): Promise<boolean> {
  const { results } = await broker.send(alterCall, { deletions: [{ name: user, mechanism: SHA_512 }], upsertions: [] });
  for (const result of results)
    throwOnErrorCode(broker, `Could not delete the SCRAM credentials of user ${user}`, result, ['RESOURCE_NOT_FOUND']);
  return results.every((result) => brokerErrorOf(result) === null);
}
