// The SCRAM credentials that users have had. They are copied from Kafka's metadata log, which drops them after about a week, to a file
// on each controller host. The file has Kafka's own salt and StoredKey, with which a password can be recognised but not used.
import { createHash, createHmac, pbkdf2 } from 'node:crypto';
import { promisify } from 'node:util';
import { SCRAM_SETTINGS } from '../../../model/queries/users.js';
import { PLACEHOLDER_ITERATIONS } from '../../../model/queries/scram-placeholders.js';

export interface StoredCredential {
  readonly user: string;
  readonly iterations: number;
  /** Base64, like `storedKey`. */
  readonly salt: string;
  readonly storedKey: string;
}

const KEY_BYTES = 64;
/** The most that Kafka accepts. */
const MAX_ITERATIONS = 16_384;

const lineOf = ({ user, iterations, salt, storedKey }: StoredCredential): string =>
  `${user} ${SCRAM_SETTINGS.mechanism} ${iterations} ${salt} ${storedKey}\n`;

/** The same credentials give the same text, in any order and with any repetitions. */
export const formatPasswordHistory = (credentials: readonly StoredCredential[]): string =>
  [...new Set(credentials.map(lineOf))].toSorted().join('');

const isPlausible = ({ iterations }: StoredCredential): boolean => iterations > 0 && iterations <= MAX_ITERATIONS;

/** Skips damaged lines. */
export const parsePasswordHistory = (text: string): readonly StoredCredential[] =>
  [...text.matchAll(/^([\w.-]+) SCRAM-SHA-512 (\d{1,5}) ([\w+/=]+) ([\w+/]{86}==)$/gm)]
    .map(([, user = '', iterations, salt = '', storedKey = '']) => ({ user, iterations: Number(iterations), salt, storedKey }))
    .filter(isPlausible);

/** RFC 5802. */
export async function isCredentialOf(password: string, { iterations, salt, storedKey }: StoredCredential): Promise<boolean> {
  const salted = await promisify(pbkdf2)(password, Buffer.from(salt, 'base64'), iterations, KEY_BYTES, 'sha512');
  const clientKey = createHmac('sha512', salted).update('Client Key').digest();
  return createHash('sha512').update(clientKey).digest('base64') === storedKey;
}

export interface LoggedCredentials {
  /** Oldest first. */
  readonly all: readonly StoredCredential[];
  /** Null if the user has none, or if it was deleted. */
  readonly current: StoredCredential | null;
}

const USER_SCRAM_CREDENTIAL_RECORD = 11;
const REMOVE_USER_SCRAM_CREDENTIAL_RECORD = 22;
const SHA_512 = 2;

/** The frame version, the record's type and version, the name as a compact string, and the mechanism. */
const recordStart = (type: number, user: string): Buffer =>
  Buffer.concat([Buffer.of(1, type, 0, user.length + 1), Buffer.from(user), Buffer.of(SHA_512)]);

/** @param log parts of snapshots and log segments, oldest first. Kafka does not compress them */
export function findLoggedCredentials(log: Buffer, user: string): LoggedCredentials {
  const start = recordStart(USER_SCRAM_CREDENTIAL_RECORD, user);
  const removedAt = log.lastIndexOf(recordStart(REMOVE_USER_SCRAM_CREDENTIAL_RECORD, user));
  const all: StoredCredential[] = [];
  let current: StoredCredential | null = null;
  for (let at = log.indexOf(start); at !== -1; at = log.indexOf(start, at + 1)) {
    const credential = readCredential(log.subarray(at + start.length), user);
    if (credential === null) continue;
    const isPassword = credential.iterations !== PLACEHOLDER_ITERATIONS;
    if (isPassword) all.push(credential);
    if (at > removedAt) current = isPassword ? credential : null;
  }
  return { all, current };
}

/** The fields are the salt, the StoredKey and the ServerKey, each after its length plus one, and then the iterations. */
function readCredential(fields: Buffer, user: string): StoredCredential | null {
  const storedKeyAt = fields[0] ?? 0;
  const serverKeyAt = storedKeyAt + 1 + KEY_BYTES;
  const iterationsAt = serverKeyAt + 1 + KEY_BYTES;
  const hasKeys = storedKeyAt > 1 && fields[storedKeyAt] === KEY_BYTES + 1 && fields[serverKeyAt] === KEY_BYTES + 1;
  if (!hasKeys || fields.length < iterationsAt + 4) return null;
  const credential = {
    user,
    iterations: fields.readInt32BE(iterationsAt),
    salt: fields.toString('base64', 1, storedKeyAt),
    storedKey: fields.toString('base64', storedKeyAt + 1, serverKeyAt),
  };
  return isPlausible(credential) ? credential : null;
}
