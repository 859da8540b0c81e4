// Validators for the string fields of an inventory. Messages never echo the value, because it might be a misplaced secret.

import { isIP } from 'node:net';
import { isSupportedKafkaVersion, SUPPORTED_VERSIONS_HINT } from '../../kafka/index.js';
import { DAY_MS, DURATION_PATTERN, parseDurationMs } from '../../util/units.js';
import { heapSizeToKb, isHeapSize, MIN_HEAP_KB } from '../../service-files/jvm.js';

export interface FieldValidationError {
  readonly message: string;
  readonly hint?: string;
}

/** Returns undefined if the text is valid. */
export type FieldValidator = (text: string) => FieldValidationError | undefined;

const LABEL = '[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?';
const ADDRESS = new RegExp(`^${LABEL}(?:\\.${LABEL})*$`);
const USER = /^[A-Za-z_][A-Za-z0-9_.-]{0,31}$/;

/** Approximate JSON Schema patterns for editors; the validators are stricter. */
export const FIELD_PATTERNS = {
  cluster: '^[a-z][a-z0-9-]{0,30}$',
  hostName: '^[A-Za-z0-9][A-Za-z0-9._-]*$',
  address: '^[A-Za-z0-9][A-Za-z0-9.-]*$',
  hostPath: '^(~?/[A-Za-z0-9._/+@-]+)$',
  user: USER.source,
  variable: '^[A-Za-z_][A-Za-z0-9_]*$',
  heap: '^[1-9][0-9]*[kKmMgG]$',
  sha256: '^[0-9a-fA-F]{64}$',
  topic: '^[A-Za-z0-9._-]{1,249}$',
  version: '^(0\\.8\\.2\\.[0-2]|4\\.([2-9]|[1-9][0-9]+)\\.[0-9]+)$',
  duration: DURATION_PATTERN,
} as const;

export const patternValidator = (pattern: string, message: string, hint: string): FieldValidator => {
  const regex = new RegExp(pattern);
  return (text) => (regex.test(text) ? undefined : { message, hint });
};

export const validateClusterName = patternValidator(
  FIELD_PATTERNS.cluster,
  'is not a valid cluster name',
  'Use up to 31 lower-case letters, digits and hyphens, starting with a letter.',
);
export const validateHostName = patternValidator(
  FIELD_PATTERNS.hostName,
  'is not a valid host name',
  'Use only letters, digits, dots, hyphens and underscores.',
);
export const validateEnvVarName = patternValidator(
  FIELD_PATTERNS.variable,
  'is not a valid environment variable name',
  'Give the name of the variable that contains the secret, not the secret itself.',
);
export const validateUserName = patternValidator(
  FIELD_PATTERNS.user,
  'is not a valid user name',
  'Use up to 32 letters, digits, dots, hyphens and underscores.',
);
export const validateSha256 = patternValidator(
  FIELD_PATTERNS.sha256,
  'is not a valid SHA-256 checksum',
  'Use the 64 hexadecimal digits that sha256sum prints.',
);
/** Drops the file name that sha256sum prints after the digits. */
export const parseSha256 = (text: string): string =>
  text
    .trim()
    .replace(/(?<=^[0-9a-f]{64})\s+\S+$/i, '')
    .toLowerCase();
/** Extracts the digits from the output of sha512sum or of gpg, which puts the file name first and splits the digits into groups. */
export function parseSha512(text: string): string | null {
  const digits = text.replace(/^[^:]*:|(?<=^\s*[0-9a-f]{128})\s.*/is, '').replace(/\s/g, '');
  return /^[0-9a-f]{128}$/i.test(digits) ? digits.toLowerCase() : null;
}

export const validateSha512: FieldValidator = (text) =>
  text.length > 1000 || parseSha512(text) === null
    ? { message: 'is not a valid SHA-512 checksum', hint: 'Use the 128 hexadecimal digits, or the whole content of the .sha512 file.' }
    : undefined;

export const validateKafkaVersion: FieldValidator = (text) => {
  if (isSupportedKafkaVersion(text)) return undefined;
  const isTooOld = /^(?:[1-3]\.\d+|4\.[01])\.\d+$/.test(text);
  return {
    message: isTooOld ? 'is too old: KRaft clusters need Kafka 4.2.0 or later' : 'is not a supported Kafka version',
    hint: SUPPORTED_VERSIONS_HINT,
  };
};

const IPV4 = /^(?:(?:0|[1-9]\d?|1\d\d|2[0-4]\d|25[0-5])\.){3}(?:0|[1-9]\d?|1\d\d|2[0-4]\d|25[0-5])$/;

export const INVALID_ADDRESS = 'is not a valid address';

export const validateAddress: FieldValidator = (text) => {
  if (/^\[.*\](?::\d+)?$|^[0-9a-fA-F]*:[0-9a-fA-F:.]*:[0-9a-fA-F:.]*$/.test(text))
    return {
      message: 'is an IPv6 address',
      hint: 'Use an IPv4 address or a host name. fams-ops does not support IPv6 addresses for listeners.',
    };
  if (/^[a-z]+:\/\//i.test(text)) return { message: 'is a URL', hint: 'Use only the host name or IP address.' };
  if (/^[^\s@]+@\S+$|^[^\s:]+:\d+$/.test(text))
    return {
      message: 'must not include a user or port',
      hint: 'Set the SSH user and port separately: { address: HOST, ssh: { user: USER, port: PORT } }. Service ports go under ports:.',
    };
  if (/[,;]/.test(text)) return { message: 'contains multiple addresses', hint: 'Use a list: [192.168.1.1, 192.168.1.2].' };
  if (/^(?:\d{1,3}\.){3}\d{1,3}\/\d{1,2}$/.test(text))
    return { message: 'is a network, not a host address', hint: 'List the address of each host.' };
  if (/^(?:\d{1,3}\.){3}\d{1,3}-[\d.]+$/.test(text))
    return { message: 'is an address range', hint: 'List each address: [192.168.1.1, 192.168.1.2, 192.168.1.3].' };
  if (text.length > 253 || !ADDRESS.test(text))
    return { message: INVALID_ADDRESS, hint: 'Use a host name or an IPv4 address (letters, digits, dots and hyphens only).' };
  if (/^[\d.]+$/.test(text) && !IPV4.test(text))
    return { message: 'is not a valid IPv4 address', hint: 'Use four numbers from 0 to 255, separated by dots.' };
  if (text === '0.0.0.0') return { message: 'is the wildcard address', hint: 'Use the address at which the other hosts reach this host.' };
  return undefined;
};

export const validateCidrOrHost: FieldValidator = (text) => {
  const [start = '', bits, ...rest] = text.split('/');
  const version = isIP(start);
  const maxBits = version === 4 ? 32 : 128;
  if (bits !== undefined) {
    const isValid = version !== 0 && rest.length === 0 && /^\d{1,3}$/.test(bits) && Number(bits) <= maxBits;
    return isValid ? undefined : { message: 'is not a valid network', hint: 'Use CIDR notation, such as 10.0.0.0/8.' };
  }
  return version === 6 ? undefined : validateAddress(text);
};

/** Brokers and quorum members listen on IPv4 only. */
export const validateClientNetwork: FieldValidator = (text) =>
  isIP(text.split('/')[0] ?? '') === 4
    ? validateCidrOrHost(text)
    : { message: 'is not an IPv4 network', hint: 'Use CIDR notation, such as 10.0.0.0/8.' };

/** Accepts an absolute or `~/` path, limited to characters that are safe in the Kafka 0.8 start scripts and in properties files. */
export const validateHostPath: FieldValidator = (text) => {
  const path = text.startsWith('~/') ? text.slice(1) : text;
  if (!path.startsWith('/')) return { message: 'is not an absolute path', hint: 'Start the path with "/".' };
  const char = /[^A-Za-z0-9._/+@-]/u.exec(path)?.[0];
  if (char !== undefined)
    return {
      message: `contains the unsupported character ${quoteForMessage(char)}`,
      hint: 'Use only letters, digits and . _ - + @. Other characters break start scripts and properties files.',
    };
  if (/\/\/|\/\.\.?(?:\/|$)/.test(path))
    return { message: 'is not a normalized path', hint: 'Remove "//", "/./" and "/../" from the path.' };
  if (/^\/+$/.test(path)) return { message: 'is the root directory', hint: 'Use a dedicated directory.' };
  return path.length > 255 ? { message: 'is too long', hint: 'Use at most 255 characters.' } : undefined;
};

/** Accepts any printable character, because a local path never reaches a shell or script. */
export const validateLocalPath: FieldValidator = (text) => {
  const fault = validatePlainText(text);
  if (fault) return fault;
  return /^~?\/./.test(text) ? undefined : { message: 'is not an absolute path', hint: 'Start the path with "/" or "~/".' };
};

/** Accepts `auto`, a path (relative to the inventory) or a URL. */
export const validateArchiveSource: FieldValidator = (text) => {
  const fault = validatePlainText(text);
  if (fault) return fault;
  if (text.trim() === '') return { message: 'is empty', hint: 'Use auto, or the path or URL of an archive.' };
  if (!/^[A-Za-z][A-Za-z0-9+.-]*:\/\//.test(text)) return undefined;
  if (!/^https?:/i.test(text) || !URL.canParse(text)) return { message: 'is not a supported URL', hint: 'Use an http:// or https:// URL.' };
  const { username, password } = new URL(text);
  return username || password
    ? { message: 'contains credentials', hint: 'The inventory must not contain secrets. Download the archive and use its local path.' }
    : undefined;
};

export const validateJavaArchiveSource: FieldValidator = (text) =>
  ['', 'auto'].includes(text.trim())
    ? { message: 'names no archive', hint: "Use the path or URL of a vendor's tar.gz, or omit the key to use the host's own Java." }
    : validateArchiveSource(text);

export const validateHeap: FieldValidator = (text) => {
  if (!isHeapSize(text)) return { message: 'is not a valid heap size', hint: 'Use JVM notation, such as 512m or 2g.' };
  if (heapSizeToKb(text) < MIN_HEAP_KB)
    return { message: 'is too small for a JVM heap', hint: 'Use at least 32m; 256m or more is typical.' };
  return undefined;
};

export const validateDuration: FieldValidator = (text) => {
  const ms = parseDurationMs(text);
  if (!(ms > 0)) return { message: 'is not a valid duration', hint: 'Use a number with a unit, such as 500ms, 5s, 2m or 1h.' };
  return ms > DAY_MS ? { message: 'is longer than a day', hint: 'Use at most 24h.' } : undefined;
};

export const validateTopicName: FieldValidator = (text) =>
  new RegExp(FIELD_PATTERNS.topic).test(text) && text !== '.' && text !== '..'
    ? undefined
    : { message: 'is not a valid topic name', hint: 'Use 1 to 249 letters, digits and . _ - ("." and ".." are not allowed).' };

/** Accepts a single line of text that can be encoded as UTF-8. */
export const validatePlainText: FieldValidator = (text) => {
  const isValid = !/[\p{Cc}\p{Cs}\u2028\u2029]/u.test(text);
  return isValid ? undefined : { message: 'contains a control character or line break', hint: 'Use a single line of plain text.' };
};

/** Makes text safe for a message: quotes it, escapes control characters and truncates it. */
export function quoteForMessage(text: string): string {
  const cut = text.slice(0, 60).replace(/[\uD800-\uDBFF]$/, '');
  return JSON.stringify(cut + (cut.length < text.length ? '...' : '')).replace(
    /[\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
