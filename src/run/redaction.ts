// Pure: redacts secrets from text and JSON. Errs on the safe side: after a keyword such as "password", the rest of the line is removed.
import { maskSparkSecrets } from '../util/spark-secret.js';

// Patterns for secrets passed as command-line arguments, as they appear in logs, process lists and shell histories.

const BOUNDARY = String.raw`(^|[\s"'\x60(=])`;
/** One shell argument, quoted or not. */
const ARGUMENT = String.raw`(?:"[^"\n]{0,400}"|'[^'\n]{0,400}'|[^\s"'\x60,|;&)]{1,400})`;
/** Separator between an option and its value, including in a JSON array. */
const SEPARATOR = String.raw`(?:[ \t=]{1,8}|["'],[ \t]{0,4}["'])`;
const COMMANDS =
  'sshpass|docker|podman|helm|oc|az|mongo\\w{0,10}|sqlcmd|htpasswd|mysql\\w{0,10}|mariadb\\w{0,10}|keytool|unzip|zip|ldap\\w{0,10}|redis-cli';
/** Excludes port numbers and other options that start with `-p`, such as `-path`. */
const NOT_PASSWORD = String.raw`\d{1,5}(?:[\s"'\x60,)]|$)|(?:ath|ort|id|idfile|rint\w{0,8}|rune|refix|arents|erm|lugin\w{0,8}|rofile\w{0,8}|roject\w{0,8}|arallel\w{0,8}|rotocol|attern|artitions?|roperty|roperties|roducer|ublic|reserve)\b`;

/** Pairs of pattern and replacement. \u0000 is a placeholder for `***`. */
const SECRET_ARGUMENT_PATTERNS: readonly (readonly [RegExp, string])[] = [
  // mysql -pSECRET, sshpass -pSECRET, 7z -pSECRET
  [new RegExp(`${BOUNDARY}(-p)(?!${NOT_PASSWORD})${ARGUMENT}`, 'gm'), '$1$2\u0000'],
  // sshpass -p SECRET, docker login -p SECRET, unzip -P SECRET, ldapsearch -w SECRET, redis-cli -a SECRET; not docker run -p 80:8080
  [
    new RegExp(
      `(\\b(?:${COMMANDS})\\b[^\\n]{0,300}?[\\s"']-{1,2}(?:p|P|w|a|pass)${SEPARATOR}["']?)(?!\\d[\\d:.]{0,30}(?:[\\s"']|$))${ARGUMENT}`,
      'gm',
    ),
    '$1\u0000',
  ],
  // curl -u USER:SECRET, --user, --proxy-user; not docker run -u 1000:1000
  [
    new RegExp(
      `${BOUNDARY}((?:-[uU]|--(?:proxy-)?user|--userpwd)(?:${SEPARATOR})?["']?)([^\\s:"'\\x60]{1,200}:)(?!\\d{1,10}(?:[\\s"']|$))${ARGUMENT}`,
      'gm',
    ),
    '$1$2$3\u0000',
  ],
  // SSHPASS=SECRET, DB_PASS=SECRET
  [new RegExp(`(\\b[A-Z0-9_]{0,64}PASS["']?[ \\t]{0,8}=[ \\t]{0,8})${ARGUMENT}`, 'g'), '$1\u0000'],
  // echo USER:SECRET | chpasswd
  [/(\becho[ \t]+["']?[^\s:]{1,100}:)[^\n|]{1,200}(\|[ \t]*(?:sudo[ \t]+)?chpasswd)/g, '$1\u0000 $2'],
  [new RegExp(`(\\bIDENTIFIED[ \\t]+BY[ \\t]+)${ARGUMENT}`, 'gi'), '$1\u0000'],
];

/** Whether the argument after this option is treated as a secret, regardless of the command. */
const isSecretOption = (arg: string): boolean => /^-[pPw]$/.test(arg);

export const REDACTED = '***';

export interface Redactor {
  readonly text: (text: string) => string;
  /** Redacts all strings in a JSON value, and replaces any value under a key such as "password". */
  readonly value: (value: unknown) => unknown;
}

const SECRET_KEYWORD = String.raw`(?:pass(?:word|wd|phrase|code)|pwd|secret|token|credential|(?:api|access|private)[-_. ]?key|authorization|cookie)`;
/** Matches to the end of the line, including backslash continuations as in a properties file. */
const REST_OF_LINE = String.raw`(?:[^\n\\]|\\[\s\S]?)+`;

/** Patterns and their replacements. Quantifiers are bounded where needed to avoid quadratic matching time on long lines. */
const PATTERNS: readonly (readonly [RegExp, string])[] = [
  [
    /-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----[\s\S]*?(?:-----END [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----|$(?![\s\S]))/g,
    REDACTED,
  ],
  // A private key without its BEGIN line, as at the start of a truncated log.
  [/^[\s\S]*-----END [A-Z0-9 ]{0,40}PRIVATE KEY(?: BLOCK)?-----/, REDACTED],
  // URL userinfo, including a password with an unencoded @.
  [/([a-z][a-z0-9+.-]{0,30}:\/\/)[^/\s"'<>]{1,2000}@/gi, `$1${REDACTED}@`],
  // name = value, name: value, "name": "value", name => value
  [new RegExp(String.raw`(${SECRET_KEYWORD}[\w.-]{0,64}["']?[ \t]*(?:=>|[=:])[ \t]*)${REST_OF_LINE}`, 'gi'), `$1${REDACTED}`],
  [new RegExp(String.raw`(\bpass["']?[ \t]*(?:=>|[=:])[ \t]*)${REST_OF_LINE}`, 'gi'), `$1${REDACTED}`],
  // --name value, and a properties line that uses whitespace as the separator
  [new RegExp(String.raw`(-[\w.-]{0,64}${SECRET_KEYWORD}[\w.-]{0,64}[ \t]+)${REST_OF_LINE}`, 'gi'), `$1${REDACTED}`],
  [new RegExp(String.raw`^([ \t]{0,64}[\w.-]{0,64}${SECRET_KEYWORD}[\w.-]{0,64}[ \t]+)${REST_OF_LINE}`, 'gim'), `$1${REDACTED}`],
  [/(\bBearer[ \t]+)[A-Za-z0-9+/=._~-]+/gi, `$1${REDACTED}`],
  [/(\b(?:Basic|Negotiate)[ \t]+)(?=[A-Za-z]{0,400}[0-9+/=])[A-Za-z0-9+/=]{6,}/g, `$1${REDACTED}`],
  // URL password with an unencoded slash. Does not match host:port.
  [/([a-z][a-z0-9+.-]{0,30}:\/\/[^\s/:@"'<>]{0,400}:)(?!\d{1,5}(?:[/?#\s]|$))[^\s"'<>@]{1,400}@/gi, `$1${REDACTED}@`],
  [/([?&](?:sig|signature|auth|key|X-Amz-(?:Signature|Credential))=)[^&\s"'<>]{1,2000}/gi, `$1${REDACTED}`],
  // Tokens with a well-known prefix, anywhere in the text.
  [
    /\b(?:gh[pousr]_\w{20,255}|github_pat_\w{20,255}|glpat-[\w-]{15,255}|xox[abprs]-[\w-]{10,255}|AKIA[0-9A-Z]{16}|eyJ[\w-]{8,4000}\.[\w-]{8,4000}\.[\w-]{0,4000})/g,
    REDACTED,
  ],
  // PuTTY private key: a line count, followed by that many lines.
  [/(\bPrivate-Lines:[ \t]*)\d{1,4}(?:\r?\n[A-Za-z0-9+/=]{1,100}(?=\r?\n|$))+/g, `$1${REDACTED}`],
  ...SECRET_ARGUMENT_PATTERNS.map(([pattern, replacement]) => [pattern, replacement.replaceAll('\u0000', REDACTED)] as const),
];

const SECRET_KEY = new RegExp(String.raw`${SECRET_KEYWORD}|^pass$`, 'i');
/** Secrets shorter than this are redacted only as whole words; replacing every substring match would destroy most of the text. */
const MIN_SUBSTRING_LENGTH = 4;

/** @param secrets secrets used during this run; they are redacted wherever they occur */
export function createRedactor(secrets: readonly string[]): Redactor {
  const encodings = [...new Set(secrets.filter((secret) => secret !== '').flatMap(encodingsOf))].sort((a, b) => b.length - a.length);
  const literals = encodings.map(
    (form) => new RegExp(form.length < MIN_SUBSTRING_LENGTH ? String.raw`(?<!\w)${escape(form)}(?!\w)` : escape(form), 'g'),
  );
  const text = (input: string): string => {
    const masked = literals.reduce((result, literal) => result.replace(literal, REDACTED), maskSparkSecrets(input));
    return PATTERNS.reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), masked);
  };
  /** Redacts an array item. The array may be a command line, where the preceding option marks an argument as secret. */
  const redactItem = (input: unknown, previous: unknown): unknown => {
    if (typeof input !== 'string' || typeof previous !== 'string' || !previous.startsWith('-')) return value(input);
    if (isSecretOption(previous) && !/^\d+$/.test(input)) return REDACTED;
    const joined = text(`${previous} ${input}`);
    return joined.startsWith(`${previous} `) ? joined.slice(previous.length + 1) : text(input);
  };
  const value = (input: unknown): unknown => {
    if (typeof input === 'string') return text(input);
    if (Array.isArray(input)) return input.map((item: unknown, i) => redactItem(item, input[i - 1]));
    if (typeof input !== 'object' || input === null) return input;
    return Object.fromEntries(Object.entries(input).map(([key, inner]) => [text(key), isSecret(key, inner) ? REDACTED : value(inner)]));
  };
  return { text, value };
}

/** The secret as is, JSON-escaped and URL-encoded. */
const encodingsOf = (secret: string): readonly string[] => [secret, JSON.stringify(secret).slice(1, -1), encodeURIComponent(secret)];

/** A boolean or null under a secret key only shows whether a secret is set, so it is kept. */
const isSecret = (key: string, value: unknown): boolean => SECRET_KEY.test(key) && value !== null && typeof value !== 'boolean';

const escape = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
