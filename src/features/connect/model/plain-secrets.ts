// Recognises secrets that a config has in plain text, by the key or by the value.
import type { ConnectState, ReportedState, TaskActivity } from './admin.js';
import type { ConnectorConfig } from './settings.js';

const HIDDEN = '[hidden]';

const isReference = (value: string): boolean => /^\$\{[^}]+:[^}]+\}$/.test(value);

/** Whether the value is certainly a password, a key or a URL with one. No inventory may have such a value. */
export const isPlainSecret = (key: string, value: string): boolean =>
  /(password|passwd|secret|secret[._-]?(access[._-]?)?key|api[._-]?key|private[._-]?key|[._-]token|jaas\.config)$/i.test(key)
    ? value !== '' && !isReference(value)
    : /:\/\/[^\s/:@]+:[^\s/@]+@|[?&;]password=[^&;\s]/i.test(value);

/** Matches the end of a key whose words are separated by dots. */
const SECRET_KEY =
  /(^|\.)(pass|pwd|pass\.?phrase|token|user\.?info|credentials?(\.json|\.base64)?|key\.?file|authorization|(account|auth|sas|shared|shared\.access|license|encryption|signing|keystore|master)\.?key|(private\.?key|secret|password|token)\.(base64|pem|json|value|content))$/;

/** The values of such keys that only say where the secret is, or whether there is one. */
const NO_SECRET = /^(|true|false|none|\/[\w./@-]*|([a-z]\w*\.)+[A-Z]\w*)$/;

const SECRET_VALUES = [
  /-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY/,
  /"(private_key|client_secret|refresh_token|password|secret)"\s*:\s*"(?!\$\{)[^"]/i,
  /(^|[?&;,\s])(password|pwd|(access_?|auth_?)?token|api_?key|(client_?)?secret|sig|AccountKey|SharedAccess(Key|Signature))=(?!["']?\$\{)[^&;\s]/i,
  /\b(authorization|x-api-key)"?\s*[:=]\s*"?(?!(\w+ )?\$\{)\w/i,
  /^(Bearer|Basic) [\w+/=.~-]{8,}$/,
  /^jdbc:\w+:\w+:[^\s/@]+\/(?!\$\{)[^\s@]+@/,
  /:\/\/:(?!\$\{)[^\s/@]+@/,
];

export function looksLikeSecret(key: string, value: string): boolean {
  if (isPlainSecret(key, value) || SECRET_VALUES.some((pattern) => pattern.test(value))) return true;
  const words = key.replace(/(?<=[a-z])(?=[A-Z])|[_-]/g, '.').toLowerCase();
  return SECRET_KEY.test(words) && !NO_SECRET.test(value) && !isReference(value);
}

export const plainSecretsIn = (config: ConnectorConfig): readonly string[] =>
  Object.entries(config).flatMap(([key, value]) => (looksLikeSecret(key, value) ? [value] : []));

/** A connector that was configured through REST, or by an earlier fams-ops, can have plain secrets. */
export const withSecretsHidden = (config: ConnectorConfig): ConnectorConfig =>
  Object.fromEntries(Object.entries(config).map(([key, value]) => [key, looksLikeSecret(key, value) ? HIDDEN : value]));

/** For a plugin's message, which may quote the config. */
export const hideSecretsOf = (config: ConnectorConfig, text: string): string =>
  plainSecretsIn(config).reduce((hidden, secret) => hidden.replaceAll(secret, HIDDEN), text);

/** The workers hide only the secrets that they have in files. */
export function withoutSecretsInTraces({ connectors, activity }: ConnectState): ConnectState {
  const hide = (name: string, text: string): string => hideSecretsOf(connectors.find((one) => one.name === name)?.config ?? {}, text);
  const inState = <T extends ReportedState>(name: string, state: T): T => ({ ...state, trace: state.trace && hide(name, state.trace) });
  const inActivity = (task: TaskActivity): TaskActivity => ({
    ...task,
    failure: task.failure && hide(task.connector, task.failure),
    warning: task.warning && hide(task.connector, task.warning),
    rejection: task.rejection && hide(task.connector, task.rejection),
    retrying: task.retrying && { ...task.retrying, trace: hide(task.connector, task.retrying.trace) },
  });
  return {
    connectors: connectors.map((one) => ({ ...inState(one.name, one), tasks: one.tasks.map((task) => inState(one.name, task)) })),
    activity: new Map([...activity].map(([host, read]) => [host, read.ok ? { ...read, value: read.value.map(inActivity) } : read])),
  };
}

/** For the diff of a properties file. */
export const hideSecretProperties = (diff: string): string =>
  diff.replace(/^([ +-])([\w.-]+)=(.*)$/gm, (line, sign: string, key: string, value: string) =>
    looksLikeSecret(key, value) ? `${sign}${key}=${HIDDEN}` : line,
  );
