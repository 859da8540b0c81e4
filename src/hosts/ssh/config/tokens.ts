// Expands %-tokens and ${VARIABLES} in ssh_config values.
import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { sshConfigError, type SshDirective } from './directives.js';

export interface SshTokenValues {
  /** Original host name (%n); `host` is the name after HostName substitution (%h). */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly localUser: string;
  readonly home: string;
  /** HostKeyAlias if set, otherwise the original host name (%k). */
  readonly keyName: string;
  readonly jump: string;
}

/** Ignores inherited members such as `constructor`. */
export const variableOf = (env: NodeJS.ProcessEnv, name: string): string | undefined => (Object.hasOwn(env, name) ? env[name] : undefined);

/** @throws AppError for an unknown token or an unset environment variable */
export function expandSshTokens(at: SshDirective, text: string, tokens: SshTokenValues, env: NodeJS.ProcessEnv): string {
  const { name, host, port, user, localUser, home, keyName, jump } = tokens;
  const localHost = hostname();
  const values: Readonly<Record<string, string>> = {
    '%': '%',
    C: createHash('sha1').update(`${localHost}${host}${port}${user}${jump}`).digest('hex'),
    d: home,
    h: host,
    i: String(process.getuid?.() ?? ''),
    j: jump,
    k: keyName,
    L: localHost.split('.')[0] ?? localHost,
    l: localHost,
    n: name,
    p: String(port),
    r: user,
    u: localUser,
  };
  // The length limit keeps a run of unclosed `${` from taking quadratic time.
  return text.replace(/%(.?)|\$\{([^}]{0,256})\}/gs, (token, letter: string | undefined, variable: string | undefined) => {
    const value = variable === undefined ? values[letter ?? ''] : variableOf(env, variable);
    if (value !== undefined) return value;
    const reason = variable === undefined ? `unknown token ${token}` : `environment variable ${variable} is not set`;
    throw sshConfigError(at.file, at.line, `${at.keyword} ${text}: ${reason}`);
  });
}

/** Expands tokens in a shell command. Rejects values with shell metacharacters, since they may come from outside ssh_config. */
export function expandSshCommandTokens(at: SshDirective, text: string, tokens: SshTokenValues): string {
  for (const value of [tokens.name, tokens.host, tokens.user, tokens.keyName, tokens.jump]) {
    if (/^-|[\s'"`$\\;&<>|(){}*?!#]/.test(value))
      throw sshConfigError(at.file, at.line, `refusing to run the command because ${JSON.stringify(value)} is not safe to pass to a shell`);
  }
  // Leave ${VARIABLES} for the shell to expand.
  return text.replace(/%.?/gs, (token) => expandSshTokens(at, token, tokens, {}));
}
